#!/bin/bash
# VMs whose libvirt names can't be a resource's: added, grouped, moved, drained, recovered from a lost host and removed by their names.
source "$(dirname "$0")/../common/lib.sh"

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
NAMES=("101-web" "Windows 10" "Büro (2)" "$(printf 'very long %.0s' {1..23})until here") # the last one has as many bytes as there may be
GUESTS=(odd1 odd2 odd3 odd4)                                                              # what they tick as

state_of() { hactl vm list --json | jq -r --arg vm "$1" '.vms[] | select(.name == $vm) | .state'; }
run_all() { hactl vm list --json | jq -e --argjson n "${#NAMES[@]}" '[.vms[] | select(.managed and .state == "running" and .move.state == "none")] | length == $n'; }
runs_elsewhere() { [[ $(state_of "$2") == running && $(vm_node "$2") != "$1" ]]; }

begin
for i in "${!NAMES[@]}"; do
    lab guest xml "${GUESTS[i]}" --kind tiny --off 1 | sed "s|<name>.*</name>|<name>${NAMES[i]}</name>|" | on "$ADMIN" sh -c 'cat >/tmp/odd.xml'
    expect 0 hactl vm add --xml /tmp/odd.xml
    expect_out "${NAMES[i]} was added and is running on"
done
on "$ADMIN" cibadmin -Q --xpath "//primitive[@id='Windows_x0020_10']" >/dev/null || fail "the resource has another id"
for guest in "${GUESTS[@]}"; do lab wait guest "$guest"; done
mark_ticks
say "VMs with a digit in front, a blank, an umlaut and brackets, and one with a long name, are added and run"

from=$(vm_node "Windows 10")
to=$(other_than "$from")
expect 0 hactl migrate "Windows 10" --to "$to"
[[ $(vm_node "Windows 10") == "$to" ]] || fail "it is on $(vm_node "Windows 10"), not on $to"
expect 0 hactl group create pair affinity=together
expect 0 hactl group add pair "Windows 10" "Büro (2)"
expect 0 hactl explain "Büro (2)"
expect 0 hactl drain "$to"
[[ -z $(vms_on "$to") ]] || fail "after the drain there are on $to: $(vms_on "$to")"
expect 0 hactl undrain "$to" --return
until_true 60 "all moves are over" run_all
expect 0 hactl group remove pair "Windows 10" "Büro (2)"
expect 0 hactl group delete pair
assert_no_restart
assert_clean
say "moved, grouped, drained and brought home, live"

lost=$(vm_node "Windows 10")
[[ $lost != "$ADMIN" ]] || ADMIN=$(other_than "$lost")
lab power off "$lost"
until_true 120 "Windows 10 runs on another host" runs_elsewhere "$lost" "Windows 10"
until_true 120 "all run" run_all
assert_once
expect 0 hactl failover list
say "its host was lost: recovered on $(vm_node "Windows 10")"

for name in "${NAMES[@]}"; do
    expect 0 hactl vm stop "$name"
    expect 0 hactl vm remove "$name"
done
! on "$ADMIN" cibadmin -Q -o configuration | grep >/dev/null 'x0020\|x0031\|x00FC' || fail "something of them is left in the configuration"
say "and removed; nothing is left of them"
