#!/bin/bash
# A VM with failback returns live once its preferred host has been healthy for the delay. An admin's migration is kept, also by the
# next leader.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm3 vm4)
DELAY_S=40
is_on() { all_run && [[ $(vm_node "$1") == "$2" ]]; } # VM HOST
recovered() { [[ ! $(vms_on node3) ]] && all_run; } # in this order: the fencing may fall between the two
explains() { hactl explain "$1" | grep -- "$2"; } # VM TEXT
placed() { on node1 cibadmin -Q -o resources | grep 'name="hactl-placed"' >/dev/null; }
not_placed() { ! placed; }

begin
[[ $(vm_node vm3) == node3 ]] || expect 0 hactl migrate vm3 --to node3
[[ $(vm_node vm4) == node3 ]] || expect 0 hactl migrate vm4 --to node3
until_true 60 "the VMs are at rest" all_run
expect 5 hactl group create web failback=yes
expect_err 'needs preferred hosts'
expect 0 hactl group create web prefer=node3 failback=yes failback_delay_s=${DELAY_S}s
expect 0 hactl group add web "${VMS[@]}"
expect 0 hactl export
expect_out "failback_delay_s: $DELAY_S"
cp "$WORK/out" "$WORK/cluster.yaml"
expect 0 hactl diff -f - <"$WORK/cluster.yaml"
expect 0 hactl migrate vm4 --to node2

lab power off node3 --hold
until_true 120 "vm3 has been recovered" recovered
expect 0 hactl explain vm3
expect_out 'node3 is not online'
lab wait guest vm3
mark_ticks
lab power on node3
until_true 240 "the delay has begun" explains vm3 'node3 has to stay healthy for another'
begun_ms=$(now_ms)
until_true 180 "vm3 has returned" is_on vm3 node3
(($(now_ms) - begun_ms >= (DELAY_S - 10) * 1000)) || fail "vm3 has returned too early"
expect 0 hactl migrate history
expect_out 'vm3 .*node3 *failback'
hactl events --json | jq -e 'any(.events[]; .vm == "vm3" and .failback and .reason == "balance")' >/dev/null ||
    fail "no event names the failback"
say "vm3 has returned live after the delay"

on "$(leader)" systemctl restart hactld
await_rejoined
sleep $((DELAY_S + 15)) # the span in which a failback would begin
is_on vm4 node2 || fail "failback has undone an admin's migration"
explains vm4 'an admin has migrated vm4 to node2'
placed || fail "the admin's migration is not recorded"
expect 0 hactl migrate vm4 --to node3
until_true 60 "the record of the admin's migration is removed" not_placed
assert_no_restart
assert_once
drop_groups
assert_clean
say "the admin's migration of vm4 was kept"
