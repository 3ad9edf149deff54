#!/bin/bash
# Backups with virtnbdbackup go on across a migration, a restart on another host and a power cut, by the commands of docs/backup.md. Each
# one restores to the right bytes.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}b
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
cleanup() { lab down >/dev/null; }

# shellcheck disable=SC2034 # begin's
VMS=()
IMAGE=/srv/vms/web1.qcow2
STEP=0

lab_up() { lab up --hosts "$HOSTS" --package "$(package)" --also virtnbdbackup; }
checkpoints() { on "$(vm_node web1)" virsh checkpoint-list web1 --name --topological | xargs; }
assert_checkpoints() { [[ $(checkpoints) == "$*" ]] || fail "the checkpoints are '$(checkpoints)', not '$*'"; }
told() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; .sentence | contains($text))'; }

write_more() { # through the guest's device, and the same into a raw file to compare with
    STEP=$((STEP + 1))
    expect 0 on "$(vm_node web1)" virsh qemu-monitor-command web1 --hmp \
        "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -f -P $STEP ${STEP}M 1536k\""
    on "$ADMIN" qemu-io -f raw -c "write -q -P $STEP ${STEP}M 1536k" /srv/shared/expected
}
back_up() { on "$(vm_node web1)" virtnbdbackup -d web1 -l auto -o "/srv/shared/$1"; } # DIRECTORY
assert_restores() {
    on "$ADMIN" rm -rf /tmp/restored
    expect 0 on "$ADMIN" virtnbdrestore -i "/srv/shared/$1" -o /tmp/restored --raw
    expect 0 on "$ADMIN" sh -c 'qemu-img compare /tmp/restored/*.qcow2 /srv/shared/expected'
}

begin
make_image node1 "$IMAGE" qcow2
make_image node1 /srv/shared/expected raw
lab guest xml web1 --kind tiny --disk none --off 0 | sed "s|<emulator>.*|&$(disk_xml "$IMAGE" qcow2 vda | sed "s|type='qcow2'|& cache='none'|")|" |
    on node1 sh -c 'cat >/tmp/web1.xml'
expect 0 hactl vm add --xml /tmp/web1.xml

write_more
expect 0 back_up first
expect 0 hactl migrate web1
assert_checkpoints virtnbdbackup.0
write_more
expect 0 back_up first
expect 0 hactl vm stop web1
assert_restores first
say "full backup, migration, incremental backup"

expect 0 hactl drain node1
expect 0 hactl vm start web1
expect 0 hactl undrain node1
assert_checkpoints virtnbdbackup.0 virtnbdbackup.1
write_more
on node1 mkdir /srv/vms/other
expect 0 hactl storage move web1 --to /srv/vms/other
write_more
expect 0 back_up first
assert_restores first
say "stop, start, storage move, incremental backup"

expect 0 hactl migrate web1
expect 0 back_up second # its first checkpoint has the name of one of the first chain
assert_restores second
assert_checkpoints virtnbdbackup.0
say "a new chain after a migration does not collide with the old bitmaps"

expect 0 hactl migrate web1 # so that the bitmap has been written to the image
write_more
lost=$(vm_node web1)
ADMIN=$(other_than "$lost")
lab power off "$lost"
until_true 240 "an event tells that the next backup must be full" told "its next backup must be a full one"
until_true 60 "it runs again" at_rest web1
assert_checkpoints
write_more
! back_up second >"$WORK/out" 2>&1 || fail "an incremental backup was made from a bitmap that the power cut has spoilt"
for name in $(checkpoints); do
    at=$(vm_node web1)
    on "$at" virsh checkpoint-delete web1 "$name" &>/dev/null || expect 0 on "$at" virsh checkpoint-delete web1 "$name" --metadata
done
expect 0 back_up third
assert_restores third
say "power cut: the incremental backup fails, and a full one succeeds"

backup_vm() { on "$(vm_node web1)" /usr/share/hactl/backup-vm web1 /srv/shared/script "$@"; }
assert_backup() { # KIND OPTION...
    write_more
    expect 0 backup_vm "${@:2}"
    expect_out "^$1 backup of web1"
    assert_restores "$(sed -n 's|.* backup of web1 in /srv/shared/||p' "$WORK/out")"
}
until_true 240 "every hactld reports and one leads" hactl_ready
assert_backup full
expect 0 hactl snapshot create web1 a
assert_backup incremental
for name in $(checkpoints); do expect 0 on "$(vm_node web1)" virsh checkpoint-delete web1 "$name" --metadata; done
assert_backup full
assert_backup incremental
say "the manual's script goes on across a snapshot, and begins anew when the checkpoints are lost"

# As after a start during which a host has joined: the next monitor restores the cluster's copy again.
at=$(vm_node web1)
ADMIN=$(other_than "$at")
expect 0 on "$at" sh -ec 'systemctl stop hactld; rm -f /run/hactl/firmware-current; rm /run/hactl/web1.checkpoints'
expect 0 on "$at" /usr/share/hactl/backup-vm web1 /srv/shared/script --full
expect 0 on "$at" systemctl start hactld
until_true 240 "every hactld reports and one leads" hactl_ready
until_true 60 "the checkpoints are restored" on "$at" test -e /run/hactl/web1.checkpoints
assert_backup incremental
say "an older copy of the checkpoints does not replace a new chain"

expect 0 hactl vm stop web1
expect 0 hactl snapshot delete web1 a --keep-files
expect 0 on "$ADMIN" sh -c 'cat /tmp/restored/*.qcow2 | runuser -u libvirt-qemu -- dd of=/srv/squash/restored.qcow2 bs=1M conv=excl,fsync'
make_image node1 /srv/vms/second.raw raw
expect 0 edit_vm web1 "s|/srv/vms/other/web1[-.a-z0-9]*|/srv/squash/restored.qcow2|; s|</devices>|$(disk_xml /srv/vms/second.raw raw vdb)&|"
expect 0 hactl vm start web1
assert_backup full
assert_backup full
say "a VM runs from its restored disk, and with a raw disk every backup is a full one"

lab guest xml web1 --kind tiny | sed -n '/<disk /,/<\/disk>/ { s/vda/vdc/; p }' | on "$(vm_node web1)" sh -c 'cat >/tmp/disk.xml'
expect 0 on "$(vm_node web1)" virsh attach-device web1 /tmp/disk.xml
expect 1 backup_vm
expect_err 'lacks disk vdc'
say "a backup that leaves out a disk fails"
