#!/bin/bash
# No copy of a disk loses a write or somebody else's file, and no VM starts from an outdated image.
#
#   disk_safety.sh [PART...]    parts: old_image cancelled attached full stopped cached snapshot roles both_down late_mount
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin's: each part has a VM of its own
VMS=()
IMAGE=$LOCAL/safe.img
SLOW=(--copy-storage --policy slow --wait=no)

tidy() {
    local host
    remove_vm safe
    for host in $(hosts); do on "$host" sh -c "rm -rf $LOCAL/safe* /srv/shared/safe* /srv/vms/safe*"; done
    lab ticks reset
}
local_vm() { # on node1, with 32 MiB behind its records
    make_image node1 "$IMAGE" raw
    on node1 qemu-io -f raw -c 'write -q -P 0x0a 32M 32M' "$IMAGE"
    add_writer node1 safe "$(disk_xml "$IMAGE" raw vda)"
    await_writes safe
}
copying() { on "$1" virsh domjobinfo safe | grep -q '^File processed: *[1-9]'; }
told() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; .sentence | contains($text))'; }
refuses() { ! hactl "${@:2}" >"$WORK/out" 2>&1 && grep -q -- "$1" "$WORK/out"; } # TEXT ARGUMENT...

part_old_image() {
    make_image node2 "$IMAGE" raw
    local_vm
    rests_on safe node1 >/dev/null || fail "it did not start on the host where it was added"
    expect 0 hactl vm stop safe
    expect 5 on node2 hactl storage move safe --to /srv/vms
    expect_err "is on node1"
    expect 0 hactl drain node1
    ! hactl vm start safe --timeout 20 >"$WORK/out" 2>&1 || fail "it started on $(vm_node safe), from another file"
    expect 0 hactl undrain node1
    expect 0 hactl vm start safe
    expect 5 on node2 hactl storage claim safe
    assert_records safe vda

    expect 0 hactl migrate safe --to node3 --copy-storage
    expect_out "$IMAGE.moved-"
    told "$IMAGE.moved-" >/dev/null || fail "no event names the old image"
    expect 0 hactl vm restart safe --force
    until_true 60 "the cluster has recorded node3" has_disk_host safe node3
    await_writes safe
    assert_records safe vda

    expect 0 hactl vm stop safe
    expect 5 on node1 hactl storage claim safe
    expect_err "has no file $IMAGE"
    on node3 cat "$IMAGE" | on node2 sh -c "cat >$IMAGE"
    expect 0 on node2 hactl storage claim safe
    expect 0 hactl vm start safe
    rests_on safe node2 >/dev/null || fail "it does not run on the host that claimed its disk"
    assert_records safe vda
    say "no start from another host's file; the record follows a move, and an admin's claim"
}

part_cancelled() {
    local_vm
    put_decoy node2 "$LOCAL/safe-later.img"
    expect 0 edit_vm safe "s|</devices>|$(disk_xml "$LOCAL/safe-later.img" raw vdb)&|"
    expect 0 hactl migrate safe --to node2 "${SLOW[@]}"
    until_true 60 "its disk is being copied" copying node1
    expect 0 hactl migrate cancel safe
    until_true 60 "it stays" rests_on safe node1
    until_true 60 "the copy is removed" on node2 test ! -e "$IMAGE"
    assert_decoy node2 "$LOCAL/safe-later.img"
    put_decoy node1 "$LOCAL/safe-later.img"
    until_true 30 "a disk that would stay behind is named" refuses "next start, and would not be copied" migrate safe --to node3 --copy-storage --check
    expect 5 hactl storage move safe --to /srv/vms
    expect_err "not attached until its next start"
    assert_records safe vda
    say "a cancelled move removes only its own copy; a disk that only the next start has is named"
}

part_attached() {
    local at to
    lab guest xml safe --kind tiny --off 0 | on node1 sh -c 'cat >/tmp/safe.xml'
    expect 0 hactl vm add --xml /tmp/safe.xml
    at=$(vm_node safe) to=$(other_than "$at")
    put_decoy "$at" "$IMAGE"
    expect 0 on "$at" virsh attach-disk safe "$IMAGE" vdb --live
    until_true 30 "the check names the attached disk" refuses "$IMAGE" migrate safe --check
    expect 5 hactl storage move safe --to /srv/vms
    expect_err "vdb is attached to the running VM"
    expect 0 hactl migrate safe --to "$to" --copy-storage
    assert_decoy "$to" "$IMAGE"
    on "$at" test ! -e "$IMAGE" || fail "the old image has kept its name"
    say "a disk that was attached with virsh is named, and goes along with --copy-storage"
}

# A file system of 100 MiB. The lab's hosts pass no mount on to services that run.
small_pool() { on "$1" sh -c "mkdir -p $LOCAL/safe && mount -t tmpfs -o size=100M,mode=755 small $LOCAL/safe && systemctl restart hactld"; }
part_full() {
    local image=$LOCAL/safe/safe.qcow2
    small_pool node2
    on node3 mkdir "$LOCAL/safe"
    on node1 sh -ec "mkdir $LOCAL/safe; cd $LOCAL/safe; truncate -s 200M raw; qemu-io -f raw -c 'write -q -P 0x0a 16M 184M' raw
        qemu-img convert -c -O qcow2 raw $image; rm raw"
    until_true 60 "every hactld reports and one leads" hactl_ready
    add_writer node1 safe "$(disk_xml "$image" qcow2 vda)"
    refuses "MiB free on the target" migrate safe --to node2 --copy-storage || fail "the lack of room is not named: $(<"$WORK/out")"
    until_true 60 "the check counts what a compressed image holds" refuses "MiB free on the target" migrate safe --to node2 --copy-storage --check
    remove_vm safe

    make_image node2 "$IMAGE" raw
    on node2 qemu-io -f raw -c 'write -q -P 0x0a 16M 48M' "$IMAGE"
    lab ticks reset
    add_writer node2 safe "$(disk_xml "$IMAGE" raw vda)"
    on node2 fallocate -l 60M "$LOCAL/safe/other"
    expect 5 hactl storage move safe --to "$LOCAL/safe" --allow-local-disk
    expect_err "free up space"
    on node2 rm "$LOCAL/safe/other"
    expect 0 hactl storage move safe --to "$LOCAL/safe" --allow-local-disk --bandwidth 1 --wait=no
    until_true 30 "the copy has begun" on node2 sh -c "[ \$(stat -c %b $LOCAL/safe/safe.img) -gt 2048 ]"
    # shellcheck disable=SC2016
    on node2 sh -c 'fallocate -l $(($(df --output=avail "$1" | tail -n 1) - 2400))K "$1/other"' sh "$LOCAL/safe"
    until_true 60 "an event tells why the copy was stopped" told "running out of space"
    on node2 test ! -e "$LOCAL/safe/safe.img" || fail "the unfinished copy is left"
    assert_records safe vda
    on node2 sh -c "umount $LOCAL/safe && systemctl restart hactld"
    until_true 60 "every hactld reports and one leads" hactl_ready
    say "a compressed image is counted by its content, and a copy stops before the pool is full"
}

part_stopped() {
    local from=/srv/shared/safe-a to=/srv/shared/safe-b
    on node1 mkdir "$from" "$to"
    make_image node1 "$from/safe.qcow2" qcow2 -o cluster_size=128k,compression_type=zstd
    on node1 sh -ec "cd $from; qemu-io -c 'write -q -P 0x0a 32M 16M' safe.qcow2; qemu-img bitmap --add safe.qcow2 nightly; chmod 640 safe.qcow2"
    add_writer node1 safe "$(disk_xml "$from/safe.qcow2" qcow2 vda)" --stopped
    expect 0 hactl storage move safe --to "$to" --allow-local-disk --bandwidth 2 --wait=no
    refuses "hactl storage cancel safe" vm start safe --wait=no || fail "a start during the copy is not refused: $(<"$WORK/out")"
    until_true 60 "the event names the old image" told "the old image is $from/safe.qcow2.moved-"
    expect 0 on node1 qemu-img info "$to/safe.qcow2"
    for word in nightly 'cluster_size: 131072' zstd; do expect_out "$word"; done
    [[ $(on node1 stat -c %a "$to/safe.qcow2") == 640 ]] || fail "the copy has another mode"
    expect 0 hactl drain node1
    expect 0 hactl vm start safe # the very same file, on a file system that hactl does not know as shared
    expect 0 hactl undrain node1
    say "a stopped VM is not started during its copy, which keeps bitmaps, layout and mode"
}

# A host that has read a shared image may keep outdated pages of it, also after the VM has written there from another host.
part_cached() {
    local image=/srv/vms/safe.img home away
    make_image node1 "$image" raw
    add_writer node1 safe "$(disk_xml "$image" raw vda | sed "s|<driver|& cache='none'|")"
    home=$(vm_node safe) away=$(other_than "$home")
    await_writes safe
    on "$home" sh -c "cat $image >/dev/null"
    expect 0 hactl migrate safe --to "$away"
    await_writes safe
    expect 0 hactl migrate safe --to "$home"
    await_writes safe
    expect 0 hactl vm stop safe --force
    on "$home" mkdir /srv/vms/safe-b
    expect 0 on "$home" hactl storage move safe --to /srv/vms/safe-b --remove-source
    expect 0 hactl vm start safe
    assert_records safe vda
    say "the disk of a stopped VM is copied from the storage, not from the host's page cache"
}

# hactld notes every 5 s which images a VM runs with. The snapshot comes before it has seen the move.
part_snapshot() {
    local host
    local_vm
    for host in $(hosts); do on "$host" mkdir "$LOCAL/safe-b"; done
    expect 0 on node1 hactl storage move safe --to "$LOCAL/safe-b" --allow-local-disk
    expect 0 on node1 virsh snapshot-create-as safe s1 --disk-only --no-metadata
    until_true 30 "the definition follows the snapshot" told "a snapshot or block job changed the disks"
    await_writes safe
    expect 0 hactl vm restart safe --force
    assert_records safe vda
    say "the definition follows a snapshot right after a storage move"
}

part_roles() {
    local user
    local_vm
    on node2 useradd --groups hactl-view safe-viewer
    on node2 useradd --groups hactl-operate safe-operator
    expect 0 hactl storage move safe --to /srv/vms --bandwidth 1 --wait=no
    expect 0 on node2 runuser -u safe-viewer -- hactl storage list
    expect_out "/srv/vms/safe.img"
    expect 0 on node2 runuser -u safe-viewer -- hactl cpu baseline
    [[ $(<"$WORK/out") == "$(on node2 hactl cpu baseline)" ]] || fail "a viewer is shown another processor than root"
    ! on node2 runuser -u safe-viewer -- hactl storage cancel safe 2>"$WORK/err" || fail "a viewer has cancelled a copy"
    expect_err "requires the operator role"
    expect 0 on node2 runuser -u safe-operator -- hactl storage cancel safe
    for user in safe-viewer safe-operator; do on node2 userdel "$user"; done
    say "a viewer sees copies and the common processor, and an operator cancels a copy"
}

asks() { hactl status | grep -q "hactl storage claim safe"; }
part_both_down() {
    local_vm
    ADMIN=node3
    expect 0 hactl migrate safe --to node2 "${SLOW[@]}"
    until_true 60 "its disk is being copied" copying node1
    lab power off node1 &
    lab power off node2
    wait "$!"
    lab power on node1
    lab power on node2
    until_true 240 "every hactld reports and one leads" hactl_ready
    until_true 240 "status asks which image is the current one" asks
    ! at_rest safe >/dev/null || fail "it was started, though either image may be the current one"
    expect 0 on node1 hactl storage claim safe
    expect 0 hactl vm start safe
    await_writes safe
    assert_records safe vda
    ADMIN=node1
    say "after both hosts lost their power during a move, the VM waits for an admin's choice"
}

part_late_mount() {
    lab guest xml safe --kind tiny --disk nas --off 0 | on node1 sh -c 'cat >/tmp/safe.xml'
    expect 0 hactl vm add --xml /tmp/safe.xml
    expect 0 hactl drain node3
    expect 0 hactl undrain node3
    on node3 sh -c 'systemctl stop hactld && systemctl stop srv-vms.mount && systemctl start hactld'
    until_true 60 "every hactld reports and one leads" hactl_ready
    until_true 30 "node3, without the mount, plans a live move" on node3 hactl drain "$(vm_node safe)" --dry-run
    say "a host that lacks the mount does not take the VM's disk for a local one"
    on node3 systemctl start srv-vms.mount
    until_true 60 "the VM moves to node3" hactl migrate safe --to node3
    expect 0 hactl drain node3
    expect 0 hactl undrain node3
    say "nor does it after the mount has come, without a restart of hactld"
}

begin
on node1 crm_attribute --type crm_config --name hactl-migration-slow --update "like=default bandwidth_mibps=2"
(($#)) || set -- old_image cancelled attached full stopped cached snapshot roles both_down late_mount
for part in "$@"; do
    tidy
    FIRST_EVENT=$(last_event)
    "part_$part"
done
tidy
assert_once
assert_clean
on node1 crm_attribute --type crm_config --name hactl-migration-slow --delete
