#!/bin/bash
# Four hosts in two sites, with a quorum server. One site loses its power, BMCs included, and every VM runs in the other. Then the link
# between the sites is cut, and exactly one side goes on. sbd cannot run in this lab, so the outlets fence the dark hosts. A lab of its own.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-sites}
source "$(dirname "$0")/../common/lose.sh"

HOSTS=4
VMS=(vm1 vm2 vm3 vm4)
EAST=(node1 node2) WEST=(node3 node4)
cleanup() { lab down >/dev/null; }
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
lab_up() { lab up --hosts "$HOSTS" --witness --package "$(package)"; }

# checked ID...: `hactl check` reports exactly these problems of sites, for both sites.
checked() {
    hactl check --json >"$WORK/check" || true
    jq -r '.findings[] | select(.id | startswith("site-failure")) | "   \(.id): \(.subject): \(.detail) -> \(.fix)"' "$WORK/check"
    for site in east west; do
        [[ $(jq -r --arg site "$site" '[.findings[] | select(.subject == $site and (.id | startswith("site-failure"))) | .id] | sort | join(" ")' \
            "$WORK/check") == "$*" ]] || fail "check does not report exactly '$*' for $site"
    done
}
foretell() { hactl status --json | on "$ADMIN" hactl-sim whatif --from - --json "$@"; }
foretold() { jq -e "$1" "$WORK/out" >/dev/null || fail "whatif does not predict $1: $(<"$WORK/out")"; }
voting() { hactl status --json | jq -e '.votes_needed == 3 and .votes_device == 1'; }
in_site() { for host in "$@"; do vms_on "$host"; done; } # HOST...
all_in() { [[ $(in_site "$@" | wc -l) == "${#VMS[@]}" ]]; }
boots_of() { for host in "$@"; do on "$host" cat /proc/sys/kernel/random/boot_id; done; }
losses_of() { for host in "$@"; do on "$host" grep -c 'Quorum lost' /var/log/pacemaker/pacemaker.log || true; done; }
place() { [[ $(vm_node "$1") == "$2" ]] || expect 0 hactl migrate "$1" --to "$2"; }
spread() { for i in 1 2 3 4; do place "vm$i" "node$i"; done; }
mark() { # HOST...: of the site that is about to be lost
    LOST=$(in_site "$@")
    mark_ticks
    all_tick
    LOST_AT=$(lab ticks now)
}
await_recovery() { # HOST...: of the site that goes on
    until_true 240 "all VMs tick again" recovered
    say "${LOST//$'\n'/ and } run again after $(($(lab ticks now) - LOST_AT)) ms"
    until_true 60 "all VMs run on $*" all_in "$@"
    assert_recovered
}

begin
for host in "${EAST[@]}"; do expect 0 hactl node set "$host" --site east; done
for host in "${WEST[@]}"; do expect 0 hactl node set "$host" --site west; done
spread

# ---- what is missing is named, and so is what hactl cannot know ----
checked site-failure site-failure-fencing site-failure-quorum
expect 1 foretell 'site-power off east'
foretold '.quorate | not'
expect 0 hactl quorum server add witness
lab outlets add
until_true 60 "the quorum server votes" voting
checked site-failure site-failure-fencing # the lab's outlets speak IPMI, so hactl takes them for BMCs
expect 0 hactl capacity --site east
cat "$WORK/out"
expect_out "vm1 .* node[34]"
expect 4 hactl capacity --site north
expect_err "no such site"
expect 1 foretell 'site-power off east'
foretold '.quorate and .unfenced == ["node1", "node2"]'
expect 0 foretell 'fencing bmc outlet' 'site-power off east'
foretold '[.vms[].outcome] == ["restarted", "restarted", "unchanged", "unchanged"]'

# ---- a site goes dark: the one with the lowest node IDs, which the quorum server prefers ----
ADMIN=node3
mark "${EAST[@]}"
before=$(boots_of "${WEST[@]}" && losses_of "${WEST[@]}")
for host in "${EAST[@]}"; do lab power off "$host" --cord & done
wait
await_recovery "${WEST[@]}"
for host in "${EAST[@]}"; do fenced_by_outlet "$host" || fail "$host was not fenced by its outlet"; done
[[ $(boots_of "${WEST[@]}" && losses_of "${WEST[@]}") == "$before" ]] || fail "a host of the other site rebooted, or lost quorum"
say "east lost its power: its outlets fenced it, and every VM runs in west"

for host in "${EAST[@]}"; do lab power on "$host"; done
until_true 240 "all hosts are back" hactl_ready
for host in "${EAST[@]}"; do expect 0 on "$ADMIN" crm_resource --cleanup -r "fence-$host"; done
ADMIN=node1
until_true 60 "the quorum server votes" voting
spread

# ---- the link is cut. Both sites reach the quorum server, and each other's BMCs ----
mark "${WEST[@]}"
before=$(boots_of "${EAST[@]}")
for host in "${EAST[@]}"; do
    for other in "${WEST[@]}"; do lab cut "$host" cluster --from "$other" & done
done
wait
await_recovery "${EAST[@]}"
[[ $(boots_of "${EAST[@]}") == "$before" ]] || fail "west fenced a host of east"
together() { [[ $(on "$1" corosync-quorumtool -s | awk '$1 == "Nodes:" { print $2 }') == 2 ]]; }
for host in "${WEST[@]}"; do
    until_true 180 "$host has booted, and reaches the other host of its site" together "$host"
    ! quorate_on "$host" || broken "both sites have quorum"
done
say "the link was cut: east went on, and west has no quorum after its reboot"

lab heal
until_true 240 "all hosts are back" hactl_ready
until_true 60 "all VMs run" all_run
assert_recovered
