#!/bin/bash
# Named placement rules that overlap: refusals, a rule that migrates VMs, a drain, an alert, and a power cut without any hactld.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm3 vm4 vm5 vm6) # db1, db2, app1 and a web server
state_of() { hactl rule list --json | jq -r --arg name "$1" '.rules[] | select(.name == $name) | .state'; }
all_hold() { all_run && hactl rule list --json | jq -e 'all(.rules[]; .state == "holds")' >/dev/null; }
emptied() { all_hold && [[ ! $(vms_on "$1") ]]; }
put_on() { [[ $(vm_node "$1") == "$2" ]] || expect 0 hactl migrate "$1" --to "$2"; }
located() { on node1 crm_resource --locate --quiet --resource "$1" 2>/dev/null; }
recovered() { [[ $(located vm3) == node[12] && $(located vm5) == node[12] ]]; }

begin
put_on vm3 node1
put_on vm4 node1
put_on vm5 node2
put_on vm6 node2
until_true 60 "the VMs are at rest" all_run
mark_ticks
expect 0 hactl group create primaries
expect 0 hactl group create replicas
expect 0 hactl group create web
expect 0 hactl group add primaries vm3
expect 0 hactl group add replicas vm4
expect 0 hactl group add web vm6

expect 5 hactl rule add dbs --apart vm3 vm4 --hard
expect_err 'add --migrate'
expect 0 hactl rule add dbs --apart vm3 vm4 --hard --migrate --dry-run
expect_out 'migrate vm[34] from node1 to'
[[ ! $(state_of dbs) ]] || fail "a dry run has added the rule"
expect 0 hactl rule add dbs --apart vm3 vm4 --hard --migrate
expect_out 'rule dbs holds'
expect 0 hactl rule add shop --together vm5 vm3 --hard --migrate
expect 0 hactl rule add pairs --apart @primaries @replicas
put_on vm6 node3
expect 0 hactl rule add no-gpu --not-on node3 @web --hard --migrate
[[ $(vm_node vm6) != node3 ]] || fail "vm6 is still on node3"
expect 5 hactl rule add wrong --together vm4 vm5
expect_err 'vm3 together with vm5 (rule shop)'
expect 5 hactl migrate vm6 --to node3
expect_err 'rule no-gpu'
until_true 60 "all rules hold" all_hold
expect 0 hactl rule list
cat "$WORK/out"
expect 0 hactl explain vm5
expect_out 'rule shop'
expect 0 hactl export
cp "$WORK/out" "$WORK/cluster.yaml"
expect 0 hactl rule disable pairs
expect 13 hactl diff -f - <"$WORK/cluster.yaml"
expect 0 hactl apply --overwrite -f - <"$WORK/cluster.yaml"
[[ $(state_of pairs) == holds ]] || fail "the manifest has not enabled the rule again"
say "rules were refused, and added with live migrations"

host=$(vm_node vm3)
expect 0 hactl drain "$host"
until_true 60 "all rules hold after the drain" emptied "$host"
expect 0 hactl undrain "$host"
host=$(vm_node vm3)
expect 0 hactl alert raise "$host" --severity critical
until_true 180 "all rules hold after the evacuation" emptied "$host"
expect 0 hactl alert clear "$host"
assert_no_restart
say "a drain and an evacuation have kept all rules"

expect 0 hactl rule disable dbs
expect 0 hactl rule set shop --soft
put_on vm4 node1
[[ $(vm_node vm5) != node3 ]] || put_on vm5 node2
put_on vm3 node3
expect 0 hactl status
expect_out 'violate the soft affinity rule shop'
put_on vm5 node3
expect 0 hactl rule set shop --hard
expect 0 hactl rule enable dbs
put_on vm6 node2
until_true 60 "all rules hold" all_hold
for host in $(hosts); do on "$host" systemctl stop hactld; done
lab power off node3 --hold
until_true 180 "Pacemaker has recovered vm3 and vm5" recovered
[[ $(located vm3) == node2 && $(located vm5) == node2 && $(located vm4) == node1 ]] ||
    fail "the recovery has violated a rule: $(on node1 crm_mon -1)"
say "Pacemaker has kept all rules by itself"

for host in node1 node2; do on "$host" systemctl start hactld; done
lab power on node3
await_rejoined
until_true 120 "all rules hold" all_hold
assert_once
expect 5 hactl group delete web
expect 0 hactl vm stop vm5 --force
expect 0 hactl vm rename vm5 app1
expect 0 hactl rule list
expect_out 'app1, vm3'
expect 0 hactl vm rename app1 vm5
expect 0 hactl vm start vm5
until_true 120 "all rules hold" all_hold
drop_groups
! on node1 cibadmin -Q -o resources | grep hactl-sticky || fail "a VM has kept the stickiness of its rules"
assert_clean
