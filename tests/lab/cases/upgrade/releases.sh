#!/bin/bash
# Debian 12 and Debian 13. In a cluster of both, VMs leave the older host live for the newer one, and go back, or the plan says beforehand which can't, and why;
# hactl says which moves may have no way back. In a cluster of Debian 13 alone moves choose zstd where it suits.
#
#   releases.sh [PART...]    parts: both apostrophe model newer disarmed
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}r
source "$(dirname "$0")/../common/lib.sh"

HOSTS=2
VMS=(vm1 vm2 vm3)
cleanup() { lab down; }

cluster_of() { # RELEASE[,RELEASE]
    lab down
    lab up --hosts "$HOSTS" --release "$1" --package "$PACKAGE" --package "$TRIXIE"
    until_true 120 "both hactld report and one leads" hactl_ready
    # shellcheck disable=SC2016
    [[ $(on node2 sh -c '. /etc/os-release; echo "$VERSION_CODENAME"') == trixie ]] || fail "node2 is no Debian 13"
    add_vms
    until_true 180 "all VMs run" all_run
    for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
    mark_ticks
}

# A veth pair says that it has 10 Gbit/s, and this machine is busy. Here the hosts have a slow card, and nothing to do.
seems_slow_and_idle() {
    local host
    for host in $(hosts); do
        on "$host" sh -euc 'echo 1000 >/run/lab/speed; mount --bind /run/lab/speed /sys/class/net/cluster0/speed
            echo "0.00 0.00 0.00 1/99 99" >/run/lab/load; mount --bind /run/lab/load /proc/loadavg'
    done
}
is_counted() { on "$(vm_node "$1")" virsh domstats --dirtyrate "$1" | grep -q megabytes_per_second; }
came_by() { # VM TRANSPORT: its last move
    hactl migrate history "$1" --json >"$WORK/history"
    jq -e --arg transport "$2" '.moves[-1] | .result == "landed" and .transfer.transport == $transport' "$WORK/history" >/dev/null ||
        fail "$1 did not come by $2: $(jq -c '.moves[-1]' "$WORK/history")"
}
moves_by() { # VM TRANSPORT ARGUMENT...
    local to
    to=$(other_than "$(vm_node "$1")")
    expect 0 hactl migrate "$1" --to "$to" "${@:3}"
    [[ $(vm_node "$1") == "$to" ]] || fail "$1 is on $(vm_node "$1")"
    came_by "$1" "$2"
}

# drains HOST: it becomes empty, or keeps what the plan said.
drains() {
    local stay
    expect 0 hactl drain "$1" --dry-run --json
    stay=$(jq -r '[.moves[] | select(.block != "none") | .vm] | join(" ")' "$WORK/out")
    if [[ ! $stay ]]; then
        expect 0 hactl drain "$1"
        [[ -z $(vms_on "$1") ]] || fail "$1 is not empty: $(vms_on "$1")"
        say "$1 is empty: all moved live to the other release"
    else
        expect 3 hactl drain "$1"
        [[ $(vms_on "$1" | xargs) == "$stay" ]] || fail "the plan said that '$stay' stay on $1, and there are: $(vms_on "$1" | xargs)"
        say "$1 keeps $stay, as the plan said: $(hactl explain "${stay%% *}" | head -n 3)"
    fi
    expect 0 hactl undrain "$1"
}

part_both() {
    cluster_of bookworm,trixie
    drains node1
    drains node2
    assert_no_restart
    assert_once

    [[ $(vm_node vm1) == node1 ]] || expect 0 hactl migrate vm1 --to node1
    expect 11 hactl migrate vm1 --to node2 --check
    expect_out "the VM may be unable to migrate back"
    expect 5 hactl migrate vm1 --to node2 --check --transport zstd
    expect_out "zstd needs libvirt 9.4"
    expect 5 hactl migrate vm1 --to node2 --transport zstd
    expect_err "zstd needs libvirt 9.4"
    expect 0 hactl migrate vm1 --to node2
    expect 11 hactl migrate vm1 --to node1 --check
    expect_out "node1 has the older QEMU"
    expect 0 hactl migrate vm1 --to node1
    assert_no_restart
    say "each way back is said to be uncertain, and zstd not to be there"

    expect 0 hactl cpu baseline # as Debian 12 knows processors: Debian 13 knows more
    expect 0 hactl vm set vm1 --cpu=cluster
    expect 0 hactl vm restart vm1
    lab wait guest vm1
    mark_ticks
    expect 0 hactl migrate vm1 --to "$(other_than "$(vm_node vm1)")"
    expect 0 hactl migrate vm1 --to "$(other_than "$(vm_node vm1)")"
    assert_no_restart
    assert_once
    say "a VM with the processor that both have moves both ways"
}

is_behind() { hactl status --json | jq -e 'any(.problems[]; .kind == "cib-behind" and .subject == "node2")'; }
# Pacemaker 3.0.0 rejects a CIB of 2.1.5 that has an apostrophe. The host gets no VM until the printed remedy has been applied.
part_apostrophe() {
    [[ -d ${WHOLE%/*} ]] || cluster_of bookworm,trixie
    expect 0 hactl drain node2
    expect 0 on node2 systemctl stop pacemaker
    expect 0 on node1 crm_resource -r vm1 --meta -p owner -v "the admin's"
    mark_ticks
    expect 0 on node2 systemctl start pacemaker
    until_true 120 "node2 is reported as behind" is_behind
    expect 0 hactl undrain node2
    expect 3 hactl drain node1 --dry-run
    expect_out "outdated configuration"

    expect 0 on node1 sh -c 'cibadmin -Q | grep apos'
    expect_out "admin&apos;s"
    expect 0 on node1 crm_resource -r vm1 --meta -d owner
    expect 0 on node2 systemctl restart pacemaker
    until_true 120 "node2 has caught up" eval 'hactl_ready && ! is_behind'
    expect 0 hactl migrate vm1 --to node2
    assert_no_restart
    assert_once
    assert_not_fenced
    say "a host that rejects the CIB is reported and gets no VM, and the remedy helps"
}

# A VM that takes what its host has, started on the newer one: what the older one lacks is known before anybody moves it.
part_model() {
    cluster_of bookworm,trixie
    lab guest xml model | sed "s|<cpu .*</cpu>|<cpu mode='host-model'/>|" | on node1 sh -c 'cat >/tmp/model.xml'
    expect 0 hactl group create newer only_on=node2
    expect 0 hactl vm add --xml /tmp/model.xml --group newer
    expect 0 hactl group add default model
    [[ $(vm_node model) == node2 ]] || fail "model is on $(vm_node model)"
    lab wait guest model
    mark_ticks
    until_true 60 "the older host says what it lacks" eval 'hactl compat model --node node1 | grep -q "CPU lacks features"'
    expect 5 hactl migrate model --to node1 --check
    expect 5 hactl migrate model --to node1
    expect_err "hactl vm set model --cpu=cluster"
    expect 3 hactl drain node2 --dry-run
    expect_out "CPU lacks features"
    assert_no_restart
    expect 0 hactl vm set model --cpu=cluster
    expect 0 hactl vm restart model
    lab wait guest model
    until_true 60 "it is free to go" eval 'hactl migrate model --to "$(other_than "$(vm_node model)")" --check || (($? == 11))'
    expect 0 hactl migrate model
    assert_once
    say "a host-model VM of the newer release is planned nowhere that it can't go, and the remedy helps"
}

part_newer() {
    cluster_of trixie
    moves_by vm1 plain --policy gentle
    seems_slow_and_idle
    until_true 60 "what vm1 writes is counted" is_counted vm1
    moves_by vm1 zstd --policy gentle
    say "a calm guest on a link of 1 Gbit/s goes by zstd, without being asked"
    moves_by vm2 zstd --transport zstd
    say "and one that is to"
    assert_no_restart
    assert_once
}

has_lead() { (($(epoch "$1") > $(epoch node3) + 50)); }
older_leads() { hactl_ready && [[ $(leader) == node1 ]]; }
# Pacemaker 3 expands an addition to the epoch only on request, which the leader on Debian 12 has to make.
part_disarmed() {
    local host HOSTS=3
    cluster_of bookworm,trixie
    for host in node2 node3; do on "$host" systemctl restart hactld; done
    until_true 60 "node1 leads" older_leads
    expect 0 hactl disarm --for 10m
    lab cut node3 cluster
    for host in node1 node2; do until_true 60 "$host has a lead over node3" has_lead "$host"; done
    ! on node2 grep 'epoch+=' /var/log/pacemaker/pacemaker.log || fail "node2 has taken the addition for a value"
    lab heal
    until_true 120 "all hosts are back" hactl_ready
    expect 0 hactl arm
    assert_no_restart
    assert_not_fenced
    say "while the cluster is disarmed, the hosts of both releases take a lead over one that is cut off"
}

TRIXIE=$(package trixie)
PACKAGE=$(package bookworm)
(($#)) || set -- both apostrophe model newer disarmed
for part in "$@"; do "part_$part"; done
