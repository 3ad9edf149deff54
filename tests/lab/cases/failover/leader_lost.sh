#!/bin/bash
# The CIB loses the leader's term. The leader's host loses power: idle, then in the middle of a drain. Then its hactld hangs in the middle of one: alive, in the group, and silent.
source "$(dirname "$0")/../common/lib.sh"

# As when Pacemaker replaces the CIB with the copy of a host that was cut off.
begin
term() { hactl status --json | jq .term; }
lost=$(term)
if ((lost > 1)); then
    on "$ADMIN" cibadmin --modify --xml-text "<nvpair id='hactl-term' value='$((lost - 1)):$(leader)'/>"
else # a CIB from before the first term has none
    on "$ADMIN" cibadmin --delete --xml-text "<nvpair id='hactl-term'/>"
fi
expect 0 hactl group create after-rollback
expect 0 hactl group delete after-rollback
(($(term) > lost)) || fail "the leader has term $(term), and had $lost before"
events_since "$FIRST_EVENT" | jq -e 'any(.[]; tostring | contains("after-rollback"))' >/dev/null || fail "the new term's events are lost"
say "the CIB has lost term $lost: the leader works on under term $(term)"

begin
old=$(leader)
ADMIN=$(other_than "$old")
say "$old leads; its power goes"
begun=$(now_ms)
lab power off "$old" --hold
new_leader() { local l; l=$(leader) && [[ -n $l && $l != "$old" ]]; }
until_true 30 "another leads" new_leader
took=$(($(now_ms) - begun))
say "$(leader) leads after $took ms"
detection=$(($(totem_ms token) + $(totem_ms consensus))) # the lab's token grows on a busy machine
((took < detection + 5500)) || fail "a new leader took $took ms, of which corosync needs $detection ms"
events_since "$FIRST_EVENT" | jq -e 'all(.[]; .kind != "move-begun")' >/dev/null || fail "the change of leader moved VMs"
lab power on "$old"
until_true 180 "$old is back" hactl_ready

begin
old=$(leader)
ADMIN=$(other_than "$old")
source_node=$(printf '%s\n' node1 node2 node3 | grep -vx "$old" | tail -n 1)
begin "$source_node"
old=$(leader)
[[ $old != "$source_node" ]] || fail "the leader is on the node to be drained"
lab shape "$source_node" cluster 100mbit
expect 0 hactl drain "$source_node" --wait=no
wait_moving
survivors=$(hactl vm list --json | jq -r --arg dead "$old" '.vms[] | select(.node != $dead) | .name')
lab power off "$old" --hold
say "$old, which led, loses power in the middle of the drain of $source_node"
lab heal
until_true 240 "the drain goes on to its end" drained "$source_node"
until_true 120 "all VMs run" all_run
for vm in $survivors; do assert_no_restart "$vm"; done
assert_clean
say "the drain completed under $(leader); only VMs on the dead host restarted"
lab power on "$old"

begin
old=$(leader)
source_node=$(other_than "$old")
begin "$source_node"
old=$(leader)
[[ $old != "$source_node" ]] || fail "the leader is on the node to be drained"
ADMIN=$source_node
lab shape "$source_node" cluster 100mbit
expect 0 hactl drain "$source_node" --wait=no
wait_moving
on "$old" systemctl kill --kill-who=main --signal=STOP hactld
begun=$(now_ms)
lab heal
until_true 60 "another leads" new_leader
new=$(leader)
say "hactld of $old, which led, hangs: $new leads after $(($(now_ms) - begun)) ms"
until_true 120 "the drain goes on to its end" drained "$source_node"
expect 0 hactl undrain "$source_node"
on "$old" systemctl kill --kill-who=main --signal=CONT hactld
until_true 60 "$old reports again" hactl_ready
assert_no_restart
assert_clean
say "the drain completed under $new, no restart; $old follows"
