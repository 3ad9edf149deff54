#!/bin/bash
# A host loses its storage: the I/O error is shown within 10 s. After 30 s its VMs start elsewhere, once each, and the others
# notice nothing. When all hosts lose it nothing moves, and the VMs run on when it is back.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1 vm2 vm3)
none_on() { [[ -z $(vms_on "$1") ]]; }
said() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; (.text // "") | contains($text))'; }

begin
host=$(vm_node vm1)
mapfile -t lost < <(vms_on "$host")
lab cut "$host" storage --reset
begun=$(now_ms)
until_true 10 "hactl status shows an I/O error" eval 'hactl status | grep io-error'
say "$host has lost the storage of ${lost[*]}, and status shows the I/O error after $(($(now_ms) - begun)) ms"
until_true 180 "the VMs run elsewhere" eval "none_on $host && all_run"
say "they run elsewhere after $(($(now_ms) - begun)) ms"
(($(now_ms) - begun > 30000)) || fail "that was before the delay was over"
assert_once
for vm in "${VMS[@]}"; do
    wanted=0
    [[ " ${lost[*]} " != *" $vm "* ]] || wanted=1
    assert_births "$vm" "$wanted"
done
said "$host cannot access" || fail "no event names the storage"
expect 11 hactl pool check
expect_out "$host cannot reach"
lab heal
until_true 60 "every host reaches the storage" hactl pool check
assert_clean

mark_ticks
FIRST_EVENT=$(last_event)
for node in $(hosts); do lab cut "$node" storage --reset; done
until_true 120 "it is said that no host reaches the storage" said "no host can access storage"
lab heal
until_true 120 "the guests run on" all_run
assert_once
for vm in "${VMS[@]}"; do assert_births "$vm" 0; done
say "lost everywhere for more than 30 s: nothing was started anew"
