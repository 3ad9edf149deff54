#!/bin/bash
# The cluster's network fails for all hosts at once, as with a switch that restarts: no VM stops, none is started twice, and no host is fenced.
source "$(dirname "$0")/../common/lib.sh"

alone() { on "$1" crm_mon -1 | grep -q 'partition WITHOUT quorum'; }
part() { # [COMMAND...]: runs right after the cut
    for host in $(hosts); do lab cut "$host" cluster; done
    "$@"
    for host in $(hosts); do until_true 60 "$host is alone" alone "$host"; done
}
all_but_node3() {
    lab heal node1
    lab heal node2
    until_true 60 "two hosts have quorum" quorate_on node1
}
join() {
    local vm
    lab heal
    until_true 120 "all hosts are back" hactl_ready
    until_true 60 "Pacemaker has acted on the new membership" on "$ADMIN" crm_resource --wait --timeout 30s
    until_true 60 "no fencing is pending" no_fencing_pending
    assert_not_fenced
    until_true 60 "all VMs run" all_run
    assert_once
    for vm in "${VMS[@]}"; do
        assert_births "$vm" 0 # its guest may not tick yet
        assert_no_restart "$vm"
    done
    assert_clean
}

begin
part
expect 8 hactl drain node1
sleep 15 # longer than Pacemaker takes to stop what has lost its quorum
all_but_node3
sleep 2 # its switch port takes longer
join
say "all hosts were alone for over 15 s, and have joined again one after another"

# vm2 has left node3, and node1 has not told Pacemaker of its arrival.
arrived() { on node1 virsh domstate vm2 | grep -q running; }
forgotten() { ! on node3 crm_resource --locate -r vm2 | grep -q node3; }
execd() { on node1 sh -c "kill -$1 \$(pidof pacemaker-execd)"; }
is_idle() { on "$1" crmadmin --status "$1" | grep -q S_IDLE; } # crm_resource --wait would wait for the start that is pending on node1
[[ $(vm_node vm2) == node3 ]] || expect 0 hactl migrate vm2 --to node3
mark_ticks
expect 0 hactl migrate vm2 --to node1 --wait=no
wait_moving vm2
execd STOP
until_true 60 "vm2 has left node3" arrived
until_true 60 "Pacemaker has seen that" forgotten
part execd CONT # after half a minute, pacemakerd would kill it
for host in $(hosts); do until_true 120 "the side of $host has acted" is_idle "$host"; done
join
say "a VM that had just moved was neither restarted nor started beside its running copy"

is_paused() { on "$1" ps -C pacemaker-controld -o stat= | grep -q ^T; }
expect 0 hactl migrate vm2 --to node3
part
sleep 10 # the rest between two pauses
all_but_node3
until_true 10 "node1 waits for node3" is_paused node1
on node1 systemctl kill --signal KILL hactl-guard
until_true 20 "the controller continues without the guard" eval '! is_paused node1'
has_left_node3() { [[ $(vm_node vm2) == node[12] ]]; }
until_true 120 "vm2 has been recovered" has_left_node3
lab heal
await_rejoined
assert_once
say "a host that stays away is fenced"
