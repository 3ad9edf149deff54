#!/bin/bash
# After a failover has violated a hard rule, Pacemaker moves nothing. The leader repairs the rule as soon as a host has the memory,
# and the resource agent refuses a migration to a full host. An evacuation, and a drain with --suspend-rules, override the rule live.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm3 vm4 vm5)
violated() { { hactl status --json || true; } | jq -r '.problems[].kind' | grep -x rule-violated; }
stickiness_is() { [[ $(on node1 crm_resource --resource vm5 --meta --get-parameter resource-stickiness) == "$1" ]]; }
repaired() { all_run && [[ $(vms_on node3) ]] && ! violated; }

begin
for n in 1 2 3; do [[ $(vm_node "${VMS[n - 1]}") == "node$n" ]] || expect 0 hactl migrate "${VMS[n - 1]}" --to "node$n"; done
until_true 60 "the VMs are at rest" all_run
expect 0 hactl group create web affinity=apart affinity_strength=hard
expect 0 hactl group add web "${VMS[@]}"
expect 0 on node1 sh -c 'cibadmin -Q -o resources | sed s/\"60000\"/\"1000\"/ | cibadmin --replace -o resources --xml-pipe'
until_true 120 "the leader has converted the stickiness of an earlier version" stickiness_is 60000

lab power off node3 --hold
until_true 120 "status reports the violation" violated
expect 0 on node1 crm_attribute --utilization --node node3 --name memory --update 16
lab wait guest vm5
mark_ticks
lab power on node3
await_rejoined
expect 0 on node1 crm_resource --wait
[[ ! $(vms_on node3) ]] || fail "a VM was moved to the full host"
until_true 60 "the agent knows that node3 is full" on node1 grep 'vm3.node3.*memory' /run/hactl/refused
expect 0 on node1 crm_resource --move --resource vm3 --node node3
until_true 60 "the agent has refused" on node1 grep 'migrate_to.*vm3.*memory' /var/log/pacemaker/pacemaker.log
expect 0 on node1 crm_resource --clear --resource vm3
from=$(vm_node vm4)
for host in $(hosts); do on "$host" sh -c 'systemctl stop hactld && rm -f /run/hactl/refused'; done
expect 0 on node1 crm_resource --move --resource vm4 --node node3
until_true 60 "the agent has refused without hactld" on "$from" grep 'migrate_to.*vm4.*needs 96 MiB' /var/log/pacemaker/pacemaker.log
expect 0 on node1 crm_resource --clear --resource vm4
for host in $(hosts); do on "$host" systemctl start hactld; done
say "no VM moves to a full host, neither for the rule nor for an admin's constraint"

expect 0 on node1 crm_attribute --utilization --node node3 --name memory --delete
until_true 180 "the rule holds again" repaired
expect 0 hactl explain "$(vms_on node3)"
expect_out 'anti-affinity'
assert_no_restart
say "the leader has repaired the rule by a live migration"

vm=$(vms_on node3)
overridden() { all_run && [[ ! $(vms_on node3) ]] && violated; }
expect 0 hactl capacity
expect_out 'would share a host'
expect 0 hactl alert raise node3 --severity critical
until_true 120 "$vm has left the failing host" overridden
expect 0 hactl explain "$vm"
expect_out 'overrides the hard anti-affinity of group web'
expect 0 hactl whatif 'power off node1'
expect 0 hactl alert clear node3
until_true 180 "the rule holds after the repair of node3" repaired
say "an evacuation has overridden the rule"

expect 3 hactl drain node3
expect_out 'suspend-rules'
expect 0 hactl drain node3 --suspend-rules
until_true 60 "status reports the violation" overridden
expect 0 hactl undrain node3 --return
until_true 180 "the rule holds after the drain" repaired
assert_no_restart
assert_once
drop_groups
assert_clean
say "a drain has kept the rule, and overridden it with --suspend-rules"
