#!/bin/bash
# A critical temperature that stays empties a host. Two hosts of three that warn at once are held until an admin looks.
source "$(dirname "$0")/../common/alert_lib.sh"

begin_watched
hot_s 5 >/dev/null
SECONDS=0
lab bmc node3 temperature 90
until_true 30 "node3 is degraded" grade_is node3 degraded
until_true 30 "the first VM leaves" leaving
say "a critical temperature that may stand for 5 s: the first VM leaves after $SECONDS s"
until_true 120 "node3 is empty" empty node3
assert_no_restart
cool_again
come_home
say "it has cooled down: the VMs are home, no restart"

lab bmc node3 memory-error &
lab bmc node1 memory-error &
wait
until_true 30 "node3 is failing" grade_is node3 failing
until_true 30 "node1 is failing" grade_is node1 failing
until_true 60 "nothing is under way" eval '! leaving'
left=$(vms_on node3 | wc -l)
sleep 10
[[ $(vms_on node3 | wc -l) == "$left" ]] && ! leaving >/dev/null || fail "VMs leave though two of three hosts warn"
((left > 0)) || fail "node3 was emptied though two of three hosts warned at once"
hactl health node3 >"$WORK/out" || true
expect_out 'common cause'
say "two of three hosts at once: nothing is moved, $left VMs are on node3"
expect 0 hactl alert ack node3
until_true 120 "node3 is empty" empty node3
assert_no_restart
say "an admin has looked: its VMs left"
repaired node1
repaired node3

