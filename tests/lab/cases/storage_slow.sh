#!/bin/bash
# A snapshot merge saturates a host's storage link. Probes take several times their usual timeout, and one large write of another VM
# takes longer than the storage loss delay. The storage still answers, so no VM is restarted, and no host is fenced.
# shellcheck source=tests/lab/cases/storage_hangs_lib.sh
source "$(dirname "$0")/storage_hangs_lib.sh"
# shellcheck source=tests/lab/cases/disks_lib.sh
source "$CASES/disks_lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=()
DELAY_S=30 # the default of storage_loss_delay_s

qemu_io() { on "$host" virsh qemu-monitor-command "$1" --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"$2\""; } # VM COMMAND
holds_or_fenced() { (($(on "$ADMIN" du -m "/srv/vms/$1" | cut -f 1) >= $2)) || ! (assert_not_fenced); } # IMAGE MIB
is_slow() { hactl pool list | grep -E '^file:/srv/vms .* slow'; }
remove_images() { on node1 sh -c 'rm -f /srv/vms/merged* /srv/vms/.merged* /srv/vms/neighbor.raw'; }

begin
remove_images
make_image node1 /srv/vms/merged.qcow2 qcow2
make_image node1 /srv/vms/neighbor.raw raw
add_writer node1 merged "$(disk_xml /srv/vms/merged.qcow2 qcow2 vda)"
add_writer node1 neighbor "$(disk_xml /srv/vms/neighbor.raw raw vda)"
for vm in merged neighbor; do await_writes "$vm"; done
host=$(vm_node merged)
ADMIN=$(other_than "$host")
[[ $(vm_node neighbor) == "$host" ]] || expect 0 hactl migrate neighbor --to "$host"
expect 0 hactl snapshot create merged before
expect 0 qemu_io merged 'write -f -P 1 32M 31M'
# An inner merge has one request in flight. That of the top layer has 16 MiB, behind which no probe would pass this link within the delay.
expect 0 hactl snapshot create merged after
lab watch start
lab watch reset
SINCE=$(lab ticks now)
FIRST_EVENT=$(last_event)

lab shape "$host" storage 2mbit
hactl snapshot delete merged before >"$WORK/deletion" 2>&1 &
deletion=$!
until_true 120 "the merge has begun" holds_or_fenced merged.qcow2 2
begun_s=$SECONDS
assert_not_fenced
expect 0 qemu_io neighbor 'aio_write -q -P 2 32M 12M'
until_true 300 "the large write has ended" holds_or_fenced neighbor.raw 13
took_s=$((SECONDS - begun_s))
assert_not_fenced
say "the large write took $took_s s"
((took_s > DELAY_S + 15)) || fail "that is too short to be taken for a hang"
said " lost: " >/dev/null || fail "no probe has timed out, so the link was not saturated"
until_true 60 "the pool is shown as slow" is_slow

lab heal
wait "$deletion" || fail "the deletion has failed: $(<"$WORK/deletion")"
until_true 60 "every host reaches the pools" hosts_reach_pools
assert_not_fenced
assert_once
for vm in merged neighbor; do
    assert_births "$vm" 0
    await_writes "$vm"
    assert_records "$vm" vda
    remove_vm "$vm"
done
say "no VM was restarted, and no write was lost"
assert_clean
remove_images
