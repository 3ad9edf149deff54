# shellcheck shell=bash
# What every case stands on: the lab, hactl in it, a known beginning, and assertions that say what they saw.
#
# A case is a file SUBJECT/NAME.sh that sources this one. It may use the lab as it likes: `begin` mends everything first.
set -euo pipefail

CASES=$(dirname "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")")
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}
# shellcheck source=tests/lab/lib/release.sh
source "$CASES/../lib/release.sh"
HACTL_LAB_RELEASE=$(default_release)
export HACTL_LAB_RELEASE
HOSTS=3
VMS=(vm1 vm2 vm3 vm4 vm5 vm6)
WORK=$(mktemp -d)
ADMIN=node1 # the host on which hactl is typed
# The lab that a case which passed hands on; any other is made anew.
WHOLE=${HACTL_LAB_STATE:-/var/tmp/hactl-lab}/$HACTL_LAB_PREFIX/whole
BEGUN=
trap leave EXIT
trap 'exit 143' TERM # otherwise a case that has timed out ends with status 0, and its hosts' logs are lost

cleanup() { :; } # a case's own
fetch_machine_logs() { # a whole machine's disk is an image, so the machine is asked; one that is off or hangs leaves its console only
    local host
    for host in $(hosts); do
        timeout 120 "$CASES/../lab" exec "$host" tar --create --sparse -C /var/log journal pacemaker libvirt >"${WHOLE%/*}/log/$host.tar" </dev/null ||
            echo "the logs of $host may be incomplete" >&2
    done
}
save_host_logs() { # for tests/run: a cleanup may take the lab down
    [[ ${HACTL_VERDICTS-} && -d ${WHOLE%/*}/disk ]] || return 0
    [[ ! -e ${WHOLE%/*}/machines ]] || fetch_machine_logs
    (cd "${WHOLE%/*}" && find log disk \( -path log -o -path 'disk/node*/upper/var/log' \) -prune -print0 |
        tar --create --zstd --null --files-from - --file "${HACTL_VERDICTS%.verdicts}.hosts.tar.zst" 2>/dev/null) || true # the hosts still write
}
leave() {
    local status=$?
    ((status == 0)) || save_host_logs
    cleanup || true
    rm -rf "$WORK"
    if ((status == 0)) && [[ -d ${WHOLE%/*} ]]; then echo "$HOSTS $HACTL_LAB_RELEASE" >"$WHOLE"; fi
}
handed_on() { grep -qsx "$HOSTS $HACTL_LAB_RELEASE" "$WHOLE"; }

lab() { "$CASES/../lab" "$@"; }
on() { lab exec "$@"; }
hosts() { seq -f 'node%g' "$HOSTS"; }
other_than() { hosts | grep -vxF "$(printf '%s\n' "$@")" | head -n 1; } # HOST...
hactl() { on "$ADMIN" hactl "$@"; }

say() { printf '   %s\n' "$*"; }
fail() {
    printf '   FAILED: %s\n' "$*" >&2
    diagnose >&2 || true
    exit 1
}
# A VM ran twice, lost a write, or was restarted although it was healthy: no second try of the case takes that back (tests/run).
broken() {
    printf 'broken %s\n' "$*" >>"${HACTL_VERDICTS:-/dev/null}"
    fail "$@"
}
# expected_failure FAULT TEXT: the case has met an open fault of tests/suite/faults, and goes on. It no longer counts as passed.
expected_failure() {
    grep -q "^$1 " "$CASES/../../suite/faults" || fail "$2"
    say "EXPECTED FAILURE ($1): $2"
    printf 'expected %s\n' "$1" >>"${HACTL_VERDICTS:-/dev/null}"
}
# Of up to ten VMs that do not run: what libvirt has of them on every host, and what Pacemaker did with them last. The next case may start the lab anew.
diagnose_missing() {
    local vm host
    for vm in $(hactl vm list --json | jq -r '[.vms[] | select(.state != "running")] | sort_by(.wanted != "running")[:10][].name'); do
        for host in $(hosts); do
            printf '%s on %s: %s\n' "$vm" "$host" "$(on "$host" timeout 10 virsh domstate "$vm" --reason 2>&1 | head -n 1)"
            on "$host" grep -aw -- "$vm" /var/log/pacemaker/pacemaker.log | grep -av pacemaker-based | tail -n 30 | cut -c 1-300
        done
    done
}
diagnose() {
    hactl status || true
    hactl events -n 30 || true
    on "$ADMIN" crm_mon -1rf || true
    lab ticks report || true
    diagnose_missing || true
}

now_ms() { echo $(($(date +%s%N) / 1000000)); }

slowness() { cat "${WHOLE%/*}/slowness" 2>/dev/null || echo 1; } # how much more patient a busy machine wants us
# until_true SECONDS WHAT COMMAND...: poll; WHAT is for the failure.
until_true() {
    local begun=$SECONDS end=$((SECONDS + $1 * $(slowness))) what=$2
    shift 2
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < end)) || fail "waited in vain: $what"
        if ((SECONDS - begun < 3)); then sleep 0.2; else sleep 0.5; fi # each look costs CPU time that the hosts need
    done
}

# expect STATUS COMMAND...: run it, output in $WORK/out and $WORK/err.
expect() {
    local wanted=$1 status=0
    shift
    "$@" >"$WORK/out" 2>"$WORK/err" || status=$?
    [[ $status == "$wanted" ]] || fail "'$*' ended with $status, not $wanted: $(cat "$WORK/out" "$WORK/err")"
}
expect_err() { grep -qi -- "$1" "$WORK/err" || fail "the error does not say '$1': $(<"$WORK/err")"; }
expect_out() { grep -qi -- "$1" "$WORK/out" || fail "the output does not say '$1': $(<"$WORK/out")"; }
# check_lacks TEXT: `hactl check` has run to its end, whatever else it found.
check_lacks() {
    local report
    report=$(hactl check) || (($? == 11 || $? == 12)) || return
    [[ $report != *"$1"* ]]
}
check_samples() { "$CASES/../../check-samples" "$1" "${2:-$WORK/out}" || fail "the manual's sample output is outdated"; } # CASE [FILE]

# capture_while TEXT COMMAND...: SEEN is how many packets had TEXT while COMMAND ran; it must succeed.
capture_while() {
    local text=$1
    shift
    coproc CAPTURE { lab exec switch "$CASES/../capture" 600 "$text"; }
    read -r -u "${CAPTURE[0]}" _
    expect 0 "$@"
    echo >&"${CAPTURE[1]}"
    # shellcheck disable=SC2034
    read -r -u "${CAPTURE[0]}" SEEN _
    wait "$CAPTURE_PID" || true
}

# ---- what the cluster says ----

vm_json() { hactl vm list --json | jq -e "$@"; }
vms_on() { hactl vm list --json | jq -r --arg node "$1" '.vms[] | select(.node == $node and .state == "running") | .name'; }
vm_node() { hactl vm list --json | jq -r --arg vm "$1" '.vms[] | select(.name == $vm) | .node // ""'; }
leader() { hactl status --json | jq -r '.leader // ""'; }
dc() { on "$ADMIN" timeout 5 crmadmin -D -q 2>/dev/null | sed 's/.*: //' || true; } # without a DC crmadmin waits for one
epoch() { on "$1" cibadmin --query --xpath /cib --no-children | sed 's/.* epoch="\([0-9]*\)".*/\1/'; }
totem_ms() { on "$ADMIN" corosync-cmapctl -g "runtime.config.totem.$1" | awk '{ print $NF }'; }
quorate_on() { on "$1" corosync-quorumtool -s 2>/dev/null | grep -q '^Quorate: *Yes'; }
disk_votes() { on "$1" hactl quorum check >/dev/null; } # the quorum disk, on this host
all_run() { # every VM that is to run does, and none is on the move
    hactl vm list --json | jq -e --argjson n "${#VMS[@]}" '[.vms[] | select(.managed and .wanted == "running")]
        | length >= $n and all(.[]; .state == "running" and .move.state == "none")'
}
all_on() { [[ -z $(comm -23 <(printf '%s\n' "${VMS[@]}" | sort) <(vms_on "$1" | sort)) ]]; }
constraints_left() { on "$ADMIN" cibadmin -Q -o constraints | grep -v 'id="hactl-probes' | grep -c 'id="hactl-' || true; }
no_constraints() { [[ $(constraints_left) == 0 ]]; }
blocked_left() { on "$ADMIN" crm_mon -1r | grep -cE 'blocked|FAILED' || true; }
nothing_blocked() { [[ $(blocked_left) == 0 ]]; }
standby() { on "$ADMIN" crm_attribute -N "$1" -n standby -G -q 2>/dev/null || echo off; }
events_since() { hactl events --json | jq --argjson id "$1" '[.events[] | select(.id > $id)]'; }
last_event() { hactl events --json | jq '[.events[].id] | max // 0'; }

# ---- what the guests saw ----

mark_ticks() {
    lab watch start
    lab watch reset
    lab ticks reset
    SINCE=$(lab ticks now)
}
restarts() { lab ticks report --json --since "$SINCE" | jq --arg vm "${1-}" '[.guests[] | select($vm == "" or .name == $vm) | .restarts] | add // 0'; }
# None: a guest rebooted by itself, as a starved kernel may.
started_anew() {
    lab watch report --json 2>/dev/null |
        jq -r --argjson since "$SINCE" '[.qemus[] | select((.incoming | not) and .born_ms >= $since) | .vm] | join(" ") | if . == "" then "none" else . end'
}
assert_no_restart() {
    local sum overlap
    sum=$(restarts "${1-}")
    overlap=$(lab ticks report --json --since "$SINCE" | jq --arg vm "${1-}" '[.guests[] | select(($vm == "" or .name == $vm) and .overlap)] | length')
    [[ $sum == 0 ]] || broken "$sum restarts of ${1:-guests} seen from outside; QEMUs started since: $(started_anew)"
    [[ $overlap == 0 ]] || broken "two copies of a guest ticked at once"
}
# The watcher's word, from outside all hosts: no VM had two running copies at any moment, none was started before its fencing.
assert_once() {
    lab watch report --json >"$WORK/watch" || broken "the watcher objects: $(jq -c '{doubles, unfenced, full}' "$WORK/watch")"
}
# fenced_by_outlet HOST: since it last lost its power.
fenced_by_outlet() { awk -v host="$1" '$2 == host { if ($3 == "off") off = 0; if (/outlet set 0/) off = 1 } END { exit !off }' "${WHOLE%/*}/log/power"; }
# births VM: how many QEMUs of it were started (not: arrived) since mark_ticks.
births() { jq --arg vm "$1" --argjson since "$SINCE" '[.qemus[] | select(.vm == $vm and (.incoming | not) and .born_ms >= $since)] | length' "$WORK/watch"; }
assert_births() { # VM N. After assert_once.
    local n
    n=$(births "$1")
    ((n <= $2)) || broken "$1 was started $n times, not $2: $(jq -c --arg vm "$1" '[.qemus[] | select(.vm == $vm)]' "$WORK/watch")"
    ((n == $2)) || fail "$1 was started $n times, not $2"
}
# Since mark_ticks, by the lab's own record of what the BMCs and outlets were told.
assert_not_fenced() {
    local orders
    orders=$(awk -v since="$SINCE" '$1 >= since && $4 == "set"' "${WHOLE%/*}/log/power")
    [[ ! $orders ]] || broken "a host was fenced: $orders"
}
assert_clean() {
    until_true 60 "no hactl- constraint is left" no_constraints
    until_true 60 "nothing is blocked" nothing_blocked
}

start_op() { # VM ATTRIBUTE
    on "$ADMIN" cibadmin --query --xpath "//primitive[@id='$1']/operations/op[@name='start']" | xmllint --xpath "string(/op/@$2)" -
}

# It is refused while a migration of one of the group's VMs is being completed.
set_start_timeout() { # SECONDS [GROUP]
    until_true 120 "group ${2:-default} has start_s=$1" hactl group set "${2:-default}" "start_s=$1"
}

# ---- a known beginning ----

# package [RELEASE]: hactl's package for the hosts. tests/run has built it, in HACTL_PACKAGES/RELEASE. HACTL_PACKAGE names any other.
package() {
    local release=${1:-$HACTL_LAB_RELEASE}
    if [[ ${HACTL_PACKAGE-} && $release == "$HACTL_LAB_RELEASE" ]]; then
        echo "$HACTL_PACKAGE"
    elif [[ ${HACTL_PACKAGES-} ]]; then
        ls "$HACTL_PACKAGES/$release"/hactl_*.deb
    elif [[ $release == "$(machine_release)" ]]; then
        "$CASES/../../../packaging/deb" "${HACTL_BUILD:-$CASES/../../../build/release}" "$WORK"
    else
        mkdir -p "$WORK/$release"
        lab package "$release" "$WORK/$release"
    fi
}
lab_up() { lab up --hosts "$HOSTS" --package "$(package)"; }

hactl_ready() {
    hactl status --json | jq -e --argjson n "$HOSTS" \
        '.quorate and .pacemaker and all(.problems[]; .kind != "pacemaker-awaited" and .kind != "node-pending") and .leader != null and ([.nodes[] | select(.state == "online" and .agent)] | length == $n)'
}

no_fencing_pending() {
    local history
    history=$(on "$ADMIN" stonith_admin --history '*' --output-as=xml) && [[ $history != *'status="pending"'* ]]
}
# The others count a dead host as online until the token has timed out.
ready_on_all() {
    local ADMIN
    for ADMIN in $(hosts); do hactl_ready || return; done
}
# Pacemaker does not call off a fencing when the host returns, so a host can be online shortly before it is power-cycled.
rejoined() { no_fencing_pending && ready_on_all && no_fencing_pending; }
await_rejoined() { until_true 240 "every host is back in the cluster" rejoined; }

# Linux guests take most of a lab's CPU time, so there are only two. A case may have others.
guest_of() { if [[ $1 == vm[3-6] ]]; then lab guest xml "$1" --kind light; else lab guest xml "$1"; fi; }
# A filter for a definition. The hosts share this machine's vm.unprivileged_userfaultfd, which a QEMU that runs as root does not need.
with_postcopy() { sed "s|</domain>|<seclabel type='static' model='dac' relabel='no'><label>+0:+0</label></seclabel>&|"; }
add_vms() {
    local vm
    for vm in "${VMS[@]}"; do
        if vm_json --arg vm "$vm" 'any(.vms[]; .name == $vm and .managed)' >/dev/null; then
            hactl vm start "$vm" --wait=no >/dev/null
            continue
        fi
        guest_of "$vm" | on "$ADMIN" sh -c "cat >/tmp/$vm.xml"
        hactl vm add --xml "/tmp/$vm.xml" --wait=no >/dev/null
    done
}

snapshots_of() { hactl snapshot list "$1" --json | jq -r ".snapshots[] | select(${2:-true}) | .name"; } # VM [CONDITION]
forget_snapshots() { # VM. An earlier release has no such command.
    local name
    for name in $(snapshots_of "$1" 2>/dev/null); do until_true 60 "$name is forgotten" hactl snapshot delete "$1" "$name" --keep-files; done
}

# Cases use the same names for different guests, such as a vm2 with and without records.
drop_other_guests() {
    local stamp=${WHOLE%/*}/guests-by vm
    if [[ -e $stamp && $(<"$stamp") != "$(declare -f guest_of add_vms)" ]]; then
        for vm in $(hactl vm list --json | jq -r '.vms[] | select(.managed) | .name'); do
            expect 0 hactl vm stop "$vm" --force
            forget_snapshots "$vm"
            expect 0 hactl vm remove "$vm"
        done
    fi
    declare -f guest_of add_vms >"$stamp"
}

# What another case had besides.
drop_vms() {
    local vm there
    mapfile -t there < <(hactl vm list --json | jq -r '.vms[] | select(.managed) | .name')
    for vm in "${there[@]}"; do
        [[ " ${VMS[*]} " != *" $vm "* ]] || continue
        expect 0 hactl vm stop "$vm"
        forget_snapshots "$vm"
        expect 0 hactl vm remove "$vm"
    done
}

drop_pools() {
    local pool
    for pool in $(hactl pool list --json | jq -r '.pools[].named.name // empty'); do expect 0 hactl pool remove "$pool"; done
}

drop_groups() {
    local vm group rule there
    for rule in $(hactl rule list --json 2>/dev/null | jq -r '.rules[] | select(.of_group | not) | .name'); do # not in older releases
        expect 0 hactl rule remove "$rule"
    done
    mapfile -t there < <(hactl vm list --json | jq -r '.vms[] | select(.managed and .group != "default") | .name')
    for vm in "${there[@]}"; do expect 0 hactl group add default "$vm"; done
    # One that others wait for goes after them.
    for _ in 1 2 3; do
        for group in $(hactl group list --json | jq -r '.groups[] | select(.name != "default") | .name'); do hactl group delete "$group" >/dev/null 2>&1 || true; done
    done
}

# stray_remove NAME: a resource that a case made itself, if it is there.
stray_remove() {
    on node1 crm_resource --clear -r "$1" >/dev/null 2>&1 || true
    on node1 cibadmin --delete --xpath "//resources/primitive[@id='$1']" >/dev/null 2>&1 || true
}

# restore: what cases change of the cluster and its hosts, as the lab made it.
restore() {
    local host
    stray_remove naive
    until_true 60 "Pacemaker has stopped what is not configured" eval '! on node1 crm_mon -1r | grep ORPHANED'
    for host in $(hosts); do on "$host" virsh -q destroy naive >/dev/null 2>&1 || true; done # a second copy, that nobody manages
    {
        on node1 crm_attribute -n stonith-enabled -v true
        on node1 crm_attribute -n hactl-moves -D
        on node1 cibadmin --delete-all --force --xpath "//constraints/*[starts-with(@id, 'test-')]"
        on node1 cibadmin --modify --xml-text '<op id="hactl-vm-op.migrate_to.vm1" timeout="86400s"/>' --scope resources
        for host in $(hosts); do
            on node1 crm_attribute -z -N "$host" -n memory -D
            on "$host" nft delete table inet refuse
        done
    } >/dev/null 2>&1 || true
}

mounts_answer() { on "$1" sh -c 'findmnt -n -t fuse.glusterfs -o TARGET | xargs -r stat --file-system'; } # HOST

# begin [NODE]: everything on, whole and in service, six VMs running and ticking (all of them on NODE), no trace of a case before.
begin() {
    local node host again=$BEGUN
    if [[ -z $BEGUN ]] && ! handed_on; then
        lab down
        lab_up
    fi
    BEGUN=yes
    rm -f "$WHOLE"
    lab heal
    for host in $(hosts); do lab power on "$host"; done
    for host in $(hosts); do
        for service in libvirtd hactld; do # a host that was dead may be fenced once more as it comes back
            until_true 120 "$service of $host is started" lab service "$host" start "$service"
        done
    done
    until_true 240 "every hactld reports and one leads" hactl_ready
    # After a cut that outlasted the lease, an idle GlusterFS mount fails its next request, and only then connects again.
    for host in $(hosts); do until_true 60 "the mounts of $host answer" mounts_answer "$host"; done
    restore
    for host in $(hosts); do expect 0 hactl undrain "$host"; done # fence devices need hosts in service
    lab wait cluster --timeout 120
    drop_groups
    drop_vms
    [[ $again ]] || drop_other_guests
    [[ $again ]] || drop_pools
    add_vms
    until_true 180 "all VMs run" all_run
    for vm in "${VMS[@]}"; do lab wait guest "$vm"; done # a guest that is moved while its kernel starts may never come up
    if [[ -n ${1-} ]]; then
        for node in $(hosts); do
            [[ $node == "$1" ]] || expect 0 hactl drain "$node"
        done
        until_true 60 "all VMs run on $1" all_on "$1"
        for node in $(hosts); do expect 0 hactl undrain "$node"; done
    fi
    assert_clean
    mark_ticks
    FIRST_EVENT=$(last_event)
}

# wait_moving [VM]: until some migration (of VM) is in flight.
moving() { hactl vm list --json | jq -e --arg vm "${1-}" 'any(.vms[]; ($vm == "" or .name == $vm) and .state == "migrating")'; }
wait_moving() { until_true 60 "a migration is under way" moving "${1-}"; }
# in_phase HOST VM PHASE SIGNAL: to libvirtd of HOST, when a migration of VM has come to PHASE there (host/phase).
in_phase() { on "$1" perl - "$2" "$3" "$4" $((60 * $(slowness))) <"$CASES/../host/phase"; }
# begin_backup HOST VM: a pull backup, as virtnbdbackup and its like have it.
begin_backup() {
    on "$1" sh -c 'cat >/tmp/backup.xml' <<EOF
<domainbackup mode='pull'>
  <server name='localhost' port='10999'/>
  <disks><disk name='vda' backup='yes' type='file'><scratch file='/var/tmp/$2.scratch'/></disk></disks>
</domainbackup>
EOF
    on "$1" virsh backup-begin "$2" --backupxml /tmp/backup.xml
}
drained() { hactl node list --json | jq -e --arg node "$1" 'any(.nodes[]; .name == $node and .drain == "drained")'; }
