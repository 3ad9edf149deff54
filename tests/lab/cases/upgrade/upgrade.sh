#!/bin/bash
# The first release is upgraded host by host, while it runs VMs: a cluster with groups, rules, a fence device, a drained host and a manifest made by that
# release opens whole in this one; nothing moves, nothing restarts, and the old commands and the old manifest still work. Half-way, with hosts of both
# releases, an old one is drained.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}u
source "$(dirname "$0")/../common/upgrade_lib.sh"

RELEASED=99384ec
VMS=(vm1 vm2 vm3 vm4)
old_export() { on node1 hactl diff -f /root/released.yaml; }

old=$(released_package "$RELEASED")
new=$(package)
schemas "$RELEASED"
lab down
lab up --hosts 3 --package "$old"
until_true 120 "every hactld reports and one leads" hactl_ready
add_vms
until_true 180 "all VMs run" all_run
for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
expect 0 hactl group create db affinity=apart affinity_strength=soft tier=1 alert=evacuate
expect 0 hactl group create web after=db evacuation=live
expect 0 hactl group add db vm1 vm2
expect 0 hactl group add web vm3
expect 0 hactl drain node3
on node1 sh -c 'hactl export >/root/released.yaml'
usage node1 >"$WORK/usage"
until_true 60 "no VM is on the move" all_run
mark_ticks
say "the release runs 4 VMs in 3 groups, with node3 drained"

replace node3 "$new" "$(places)"
drained node3 >/dev/null || fail "node3 is no longer drained"
expect 0 hactl undrain node3
ADMIN=node3
expect 0 hactl drain node2
until_true 60 "no VM is on the move" all_run
[[ -z $(vms_on node2) ]] || fail "node2 is not empty: $(vms_on node2)"
ADMIN=node1
assert_no_restart
say "one host is new: the VMs of an old one left it live"
replace node2 "$new" "$(places)"
expect 0 hactl undrain node2 --return
until_true 60 "no VM is on the move" all_run
replace node1 "$new" "$(places)"

expect 0 old_export
gone=$(comm -23 "$WORK/usage" <(usage node1))
[[ ! $gone ]] || fail "commands and options are gone: $gone"
promised status status
promised vm-list vm list
promised node-list node list
promised group-list group list
promised event-list events
expect 0 hactl group set db tier=2
expect 0 hactl apply -f /root/released.yaml
expect 0 hactl drain node2
until_true 60 "all VMs run" all_run
expect 0 hactl undrain node2 --return
assert_no_restart
assert_once
drop_groups
assert_clean
say "the old manifest, groups and commands work, and nobody restarted"
