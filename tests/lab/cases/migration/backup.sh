#!/bin/bash
# A backup of a VM runs when its host is to be emptied: it is named beforehand and waited for, and the drain goes on by itself.
source "$(dirname "$0")/../common/lib.sh"

# A plan that leaves a VM where it is ends with a status of its own.
# shellcheck disable=SC2016
foreseen() { { hactl drain node3 --dry-run --json || true; } | jq -es --arg vm "$1" 'any(.. | objects | select(.vm? == $vm); tostring | test("a backup job is running"))'; }
named() { hactl status --json | jq -e --arg vm "$1" 'any(.problems[]; .subject == $vm and (.text | test("a backup")))'; }

begin node3
expect 0 begin_backup node3 vm1
until_true 30 "the plan names the backup" foreseen vm1
expect 3 hactl drain node3 --timeout 10m
named vm1 >/dev/null || fail "status does not name the backup"
[[ $(vms_on node3) == vm1 ]] || fail "others stayed on node3 as well: $(vms_on node3 | xargs)"
expect 0 on node3 virsh domjobabort vm1
until_true 60 "the drain goes on when the backup has ended" drained node3
events_since "$FIRST_EVENT" | jq -e 'all(.[]; .kind != "move-failed")' >/dev/null || fail "an attempt was spent on a VM that could not move"
assert_no_restart
assert_clean
say "the backup was named, waited for, and never disturbed; the drain went on by itself"

expect 0 hactl undrain node3 --return
until_true 120 "the VMs are back on node3" all_on node3
expect 0 begin_backup node3 vm2
until_true 30 "the plan names the backup" foreseen vm2
expect 5 hactl migrate vm2 --to node1
expect_err "a backup job is running"
expect 0 on node3 virsh domjobabort vm2
say "hactl migrate names the backup too"

on node3 journalctl -u libvirtd -o cat --no-pager >"$WORK/libvirtd"
[[ -s $WORK/libvirtd ]] || fail "libvirtd of node3 has no journal"
if grep -E "no domain backup job|disk 'vnet" "$WORK/libvirtd"; then
    fail "hactl makes libvirtd log errors for VMs that are in order"
fi
say "looking for backups leaves no errors in libvirtd's log"
