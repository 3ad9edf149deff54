#!/bin/bash
# A snapshot merge or a storage move saturates a host's storage link. The storage still makes progress, so no VM is restarted, and no host is fenced.
#   top (the default)  The merge of the top layer has many requests in flight, behind which no probe passes within the storage loss delay.
#                      One large write of another VM takes longer than that delay too.
#   inner              An inner merge has one request in flight. Probes take several times their usual timeout, and the pool is slow.
#   move               The same as top, with a storage move of the running VM within the pool.
#   hang               The link is cut during the merge of the top layer, and the VMs are recovered in the usual time.
# shellcheck source=tests/lab/cases/common/storage_hangs_lib.sh
source "$(dirname "$0")/../common/storage_hangs_lib.sh"
# shellcheck source=tests/lab/cases/common/disks_lib.sh
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=()
PART=${1:-top}
DELAY_S=30 # the default of storage_loss_delay_s

qemu_io() { on "$host" virsh qemu-monitor-command "$1" --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"$2\""; } # VM COMMAND
is_fenced() { ! (assert_not_fenced); }
holds_or_fenced() { (($(on "$ADMIN" du -m "/srv/vms/$1" | cut -f 1) >= $2)) || is_fenced; } # IMAGE MIB
is_slow() { hactl pool list | grep -E '^file:/srv/vms .* slow'; }
remove_images() { on node1 sh -c 'rm -rf /srv/vms/moved /srv/vms/merged* /srv/vms/.merged* /srv/vms/neighbor.raw'; }
is_over_or_fenced() { ((SECONDS >= $1)) || is_fenced; } # TIME
restart_has_begun() { events_since "$FIRST_EVENT" | jq -e 'any(.[]; .kind == "move-begun")'; }

# FUSE passes on 2 to 4 MiB of the merge's requests at once, so at 2 Mbit/s a probe is sometimes answered in time.
outlast_full_queue() {
    until_true 120 "the I/O of neighbor waits behind the copy" hangs neighbor
    until_true 90 "the delay has passed" is_over_or_fenced $((SECONDS + DELAY_S))
    assert_not_fenced
    ! restart_has_begun >/dev/null || broken "a VM is restarted although its storage makes progress"
    lab shape "$host" storage 2mbit
}

outlast_large_write() {
    local begun_s took_s
    until_true 180 "the merge has begun" holds_or_fenced merged.qcow2 2
    begun_s=$SECONDS
    assert_not_fenced
    expect 0 qemu_io neighbor 'aio_write -q -P 2 32M 12M'
    until_true 300 "the large write has ended" holds_or_fenced neighbor.raw 13
    took_s=$((SECONDS - begun_s))
    assert_not_fenced
    say "the large write took $took_s s"
    ((took_s > DELAY_S + 15)) || fail "that is too short to be taken for a hang"
    said " lost: " >/dev/null || fail "no probe has timed out, so the link was not saturated"
    [[ $PART != inner ]] || until_true 60 "the pool is shown as slow" is_slow

    lab heal
    wait "$job" || fail "'hactl ${copy[*]}' has failed: $(<"$WORK/job")"
    until_true 60 "every host reaches the pools" hosts_reach_pools
    assert_not_fenced
    STARTS=0
}

recover_from_hang() {
    local cut_ms took_ms vm
    lab cut "$host" storage
    cut_ms=$(lab ticks now)
    until_true 90 "a restart has begun" restart_has_begun
    took_ms=$(($(lab ticks now) - cut_ms))
    say "the restart began $took_ms ms after the cut"
    ((took_ms <= DELAY_S * 1000 + 10000 * $(slowness))) || fail "that is more than the delay and 10 s"
    for vm in merged neighbor; do until_true 120 "$vm runs elsewhere" runs_elsewhere "$vm" "$host"; done
    say "both VMs run elsewhere $(($(lab ticks now) - cut_ms)) ms after the cut"

    lab heal
    ! wait "$job" || fail "the deletion claims to have succeeded: $(<"$WORK/job")"
    until_true 120 "$host has its mounts again" on "$host" sh -c 'mount -a -t glusterfs; mountpoint -q /srv/vms && mountpoint -q /srv/squash'
    until_true 60 "every host reaches the pools" hosts_reach_pools
    until_true 120 "the deletion is repeated" hactl snapshot delete merged before
    STARTS=1
}

[[ $PART =~ ^(top|inner|move|hang)$ ]] || fail "there is no part $PART"
# shellcheck disable=SC2119 # its argument is not the part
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
if [[ $PART == move ]]; then
    expect 0 on "$host" mkdir /srv/vms/moved
    copy=(storage move merged --to /srv/vms/moved --remove-source)
else
    expect 0 hactl snapshot create merged before
    copy=(snapshot delete merged before)
fi
expect 0 qemu_io merged 'write -f -P 1 32M 31M'
[[ $PART != inner ]] || expect 0 hactl snapshot create merged after
lab watch start
lab watch reset
SINCE=$(lab ticks now)
FIRST_EVENT=$(last_event)

lab shape "$host" storage "$([[ $PART == inner ]] && echo 2mbit || echo 512kbit)"
hactl "${copy[@]}" >"$WORK/job" 2>&1 &
job=$!
[[ $PART == inner ]] || outlast_full_queue
if [[ $PART == hang ]]; then recover_from_hang; else outlast_large_write; fi
assert_once
for vm in merged neighbor; do
    assert_births "$vm" "$STARTS"
    await_writes "$vm"
    assert_records "$vm" vda
    remove_vm "$vm"
done
say "each VM was restarted $STARTS times, and no write was lost"
assert_clean
remove_images
