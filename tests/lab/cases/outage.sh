#!/bin/bash
# The cluster's network fails for all hosts at once, as with a switch that restarts: no VM stops, none is started twice, and no host is fenced.
source "$(dirname "$0")/lib.sh"

alone() { on "$1" crm_mon -1 | grep -q 'partition WITHOUT quorum'; }
part() {
    for host in $(hosts); do lab cut "$host" cluster; done
    for host in $(hosts); do until_true 60 "$host is alone" alone "$host"; done
}
# The first two hosts that find each other have quorum. Prints the third, if Pacemaker has ordered its fencing because it was not with them yet.
straggler() {
    local fenced
    fenced=$(awk -v since="$SINCE" '$1 >= since && $4 == "set" { print $2 }' "${WHOLE%/*}/log/power" | sort -u)
    [[ $fenced && $fenced != *$'\n'* ]] || return 0
    for host in $(hosts); do on "$host" journalctl -q --since "@$HEALED_S" -t pacemaker-schedulerd || true; done |
        grep -o "$fenced will be fenced: peer is no longer part of the cluster" | sed 's/ .*//; q'
}
no_fencing_pending() { on "$ADMIN" crm_mon -1 --output-as=xml | { ! grep -q '<fence_event .*status="pending"'; }; }
join() {
    local late vm
    local -A home=()
    lab watch report --json >"$WORK/before"
    for vm in "${VMS[@]}"; do home[$vm]=$(jq -r --arg vm "$vm" '[.qemus[] | select(.vm == $vm)][-1].host' "$WORK/before"); done
    HEALED_S=$EPOCHSECONDS
    lab heal
    until_true 120 "all hosts are back" hactl_ready
    until_true 60 "Pacemaker has acted on the new membership" on "$ADMIN" crm_resource --wait --timeout 30s
    until_true 60 "no fencing is pending" no_fencing_pending
    late=$(straggler)
    if [[ $late ]]; then
        expected_failure outage-straggler-fenced "$late was fenced after the network was back"
        await_rejoined
    else
        assert_not_fenced
    fi
    until_true 60 "all VMs run" all_run
    assert_once
    for vm in "${VMS[@]}"; do
        if [[ ${home[$vm]} != "$late" ]]; then
            assert_births "$vm" 0 # its guest may not tick yet
            assert_no_restart "$vm"
        fi
    done
    assert_clean
}

begin
part
expect 8 hactl drain node1
sleep 15 # longer than Pacemaker takes to stop what has lost its quorum
join
say "all hosts were alone for over 15 s, and have joined again"

# vm2 has left node3, and node1 has not told Pacemaker of its arrival.
arrived() { on node1 virsh domstate vm2 | grep -q running; }
forgotten() { ! on node3 crm_resource --locate -r vm2 | grep -q node3; }
execd() { on node1 sh -c "kill -$1 \$(pidof pacemaker-execd)"; }
[[ $(vm_node vm2) == node3 ]] || expect 0 hactl migrate vm2 --to node3
mark_ticks
expect 0 hactl migrate vm2 --to node1 --wait=no
wait_moving vm2
execd STOP
until_true 60 "vm2 has left node3" arrived
until_true 60 "Pacemaker has seen that" forgotten
part
execd CONT
for host in $(hosts); do until_true 120 "the side of $host has acted" on "$host" crm_resource --wait --timeout 30s; done
join
say "a VM that had just moved was neither restarted nor started beside its running copy"
