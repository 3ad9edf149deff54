#!/bin/bash
# A memory error in a host's event log empties it, live, within seconds. A BMC that refuses the password changes nothing.
source "$(dirname "$0")/../common/alert_lib.sh"

problem() { hactl status --json | jq -e --arg id "$1" 'any(.problems[]; .kind == $id and .subject == "node3")'; }
told() { events_since "$FIRST_EVENT" | jq -e "any(.[]; $1)"; } # CONDITION

begin_watched
FIRST_EVENT=$(last_event)
expect 0 hactl alert raise node3 --severity critical --dry-run --json
[[ $(jq '[.moves[] | select(.block == "none")] | length' "$WORK/out") == 6 ]] || fail "the rehearsal does not move six VMs: $(<"$WORK/out")"

since=$(now_ms)
lab bmc node3 memory-error
until_true 30 "the first VM leaves" leaving
took=$(($(now_ms) - since))
((took < 5000 * $(slowness))) || fail "the first VM left after $took ms"
say "an uncorrectable memory error: the first VM leaves after $took ms"
until_true 120 "node3 is empty" empty node3
until_true 30 "all six run" all_run
say "node3 is empty after $(($(now_ms) - since)) ms"
assert_no_restart
assert_clean
[[ $(standby node3) == off ]] || fail "node3 is in standby, and nobody drained it"
expect 12 hactl health node3
expect_out 'Uncorrectable ECC'
expect 5 hactl alert clear node3
expect_err 'still reports a fault'

until_true 30 "the end of the evacuation names the alert" told '.kind == "evacuation-done" and (.alert | test("Uncorrectable ECC"))'
expect 0 hactl node list
expect_out 'node3  *failing'
expect 0 hactl node show node3 --json
jq -e '.state == "online" and .hardware_grade == "failing" and .evacuation == "done"' "$WORK/out" >/dev/null || fail "node3 is $(<"$WORK/out")"
expect 0 hactl migrate history
expect_out ' hardware '
expect 0 hactl explain "${VMS[0]}"
expect_out 'reason: hardware'
expect_out 'hactl alert clear node3'
expect 5 hactl undrain node3 --return --dry-run
expect_err 'hardware of node3 is failing'
say "status, the history, explain and the events name the hardware"

expect 0 hactl alert mute node3 --for 1h
until_true 30 "status reports the mute" problem alert-muted
hactl check >"$WORK/out" || true
expect_out 'alert-muted'
lab bmc node3 memory-error
until_true 30 "a new error is an event" told '.kind == "alert" and (.text | test("2 times.*muted"))'
expect 0 hactl alert mute node3 --for 20s
on "$(leader)" systemctl restart hactld
until_true 90 "the mute ends by itself" told '.kind == "alert" and (.text | test("mute has expired"))'
until_true 30 "node3 is failing again" grade_is node3 failing
say "a mute hides nothing, and ends by itself under another leader"

repaired node3
come_home
say "repaired: the VMs are home, no restart"

password node2 wrong
until_true 60 "the sensor is shown as broken" sensor_broken node2
grade_is node2 healthy || fail "a BMC that refuses makes node2 $(grade node2)"
password node2 fencing
until_true 90 "the event log of node2 is read again" sensor_ok node2
say "a BMC that refuses the password: a broken sensor, and no grade"
