#!/bin/bash
# Restores, interrupted merges, merges by hand, a second mount and a full pool lose no data and prevent no failover.
#
#   images.sh [PART...]    parts: merge_failover restore virsh_merge two_paths full
source "$(dirname "$0")/lib.sh"
source "$CASES/disks_lib.sh"

# shellcheck disable=SC2034 # begin's: each part has a VM of its own
VMS=()
DIR=/srv/vms/images
AGAIN=/srv/hactl/again/images # the same directory
SMALL=/srv/hactl/small

tidy() {
    ADMIN=node1
    remove_vm clone
    remove_vm img
    on node1 sh -c "mkdir -p $DIR && find $DIR -maxdepth 1 -type f -delete"
}
locate() { HOME_HOST=$(vm_node img) ADMIN=$(other_than "$HOME_HOST"); }
add_vm() { # VM DISK_XML [OPTION...]
    lab guest xml "$1" --kind tiny --disk none --off 0 | sed "s|<emulator>.*|&${2//\'qcow2\'/\'qcow2\' cache=\'none\'}|" >"$WORK/xml"
    expect 0 hactl vm add --xml - "${@:3}" <"$WORK/xml"
}
new_vm() { # DIRECTORY TARGET...
    local disk xml=''
    for disk in "${@:2}"; do
        make_image node1 "$1/$disk.qcow2" qcow2
        xml+=$(disk_xml "$1/$disk.qcow2" qcow2 "$disk")
    done
    add_vm img "$xml"
    locate
}
# stamp N [DISK_NUMBER]: 64 KiB of the byte N, at N MiB.
stamp() {
    expect 0 on "$(vm_node img)" virsh qemu-monitor-command img --hmp \
        "qemu-io -d /machine/peripheral/virtio-disk${2:-0}/virtio-backend \"write -f -P $1 ${1}M 64k\""
}
assert_stamps() { # TARGET N...
    local n
    for n in "${@:2}"; do
        on "$(vm_node img)" qemu-io -r -U -t none -c "read -q -P $n ${n}M 64k" "$(image_of img "$1")" || broken "$1 has lost write $n"
    done
}
remedy_of() { { hactl status --json || true; } | jq -er --arg kind "$1" '.problems[] | select(.kind == $kind and .subject == "img") | .commands[0]'; }
follow_remedy() { # PROBLEM
    until_true 120 "status lists $1" remedy_of "$1"
    expect 0 on "$ADMIN" sh -c "$(remedy_of "$1")"
    until_true 120 "$1 has ended" eval "! remedy_of $1"
}

runs_elsewhere() { at_rest img && [[ $(vm_node img) != "$HOME_HOST" ]]; }
part_merge_failover() {
    local command
    new_vm $DIR vda vdb
    expect 0 hactl snapshot create img a
    stamp 1
    stamp 2 1
    stall_write "$HOME_HOST" before 3
    hactl snapshot delete img a >"$WORK/deletion" 2>&1 &
    command=$!
    until_true 120 "the first disk is merged, and the second is not in the definition" write_is_stalled "$HOME_HOST"
    lab power off "$HOME_HOST" --hold
    until_true 180 "the VM fails over" runs_elsewhere
    lab power on "$HOME_HOST"
    ! wait "$command" || fail "the interrupted deletion has reported success"
    until_true 240 "every hactld reports and one leads" hactl_ready
    end_stall "$HOME_HOST"
    follow_remedy snapshot-unfinished
    assert_stamps vda 1
    assert_stamps vdb 2
    say "a VM fails over before its second merged disk is in the definition, and status says how to finish the deletion"
}

restore_definition() {
    remove_vm img
    expect 0 on node1 hactl apply -f "/tmp/images/$1.yaml" --overwrite
}
save_definition() { on node1 sh -c "mkdir -p /tmp/images && cd /tmp/images && rm -rf $1 && hactl export --definitions $1 >$1.yaml"; }
start_is_refused() { { hactl explain img || true; } | grep 'snapshot rescan img'; }
part_restore() {
    local newest
    new_vm $DIR vda
    save_definition none
    expect 0 hactl snapshot create img a
    stamp 1
    save_definition one
    expect 0 hactl snapshot create img b
    stamp 2
    newest=$(image_of img vda)

    restore_definition one
    until_true 120 "the start is refused" start_is_refused
    expect 0 hactl vm stop img
    expect 5 hactl snapshot delete img a
    expect_err 'snapshot rescan img'
    expect 0 edit_vm img "/<source /s|$DIR/vda[-.a-z0-9]*|$newest|"
    expect 0 hactl vm start img
    assert_stamps vda 1 2

    restore_definition none
    expect 0 hactl vm stop img
    expect 5 hactl snapshot create img safe
    expect 5 hactl storage move img --to /srv/vms
    expect_err 'snapshot rescan img'
    expect 0 hactl snapshot rescan img
    expect_out 'its snapshots are a, b'
    expect 0 hactl vm start img
    expect 0 hactl snapshot delete img a
    expect 0 hactl snapshot delete img b

    restore_definition one
    expect 0 hactl vm stop img
    expect 0 hactl snapshot rescan img
    expect 0 hactl vm start img
    assert_stamps vda 1 2
    say "an older definition starts nothing and changes no image until it is brought up to date"
}

part_virsh_merge() {
    new_vm $DIR vda
    expect 0 hactl snapshot create img a
    stamp 1
    expect 0 hactl snapshot delete img a --keep-files
    expect 0 on "$HOME_HOST" virsh blockcommit img vda --active --pivot
    stamp 2
    follow_remedy overlay-unknown
    expect 0 hactl vm restart img --force
    assert_stamps vda 1 2
    say "the overlay of a merge by hand is reported while the VM runs, and the remedy lets it start"
}

add_pool() { # NAME EXPORT
    local host
    for host in $(hosts); do on "$host" sh -c 'cat >/sbin/mount.nfs && chmod 755 /sbin/mount.nfs' <"$CASES/../host/mount.nfs"; done
    expect 0 hactl pool add "$1" --nfs "10.73.0.100:/$2"
}
part_two_paths() {
    local volume=/srv/vms/img-vda.qcow2
    add_pool again vms
    add_vm img '' --stopped
    expect 0 hactl vm disk add img 64M --pool again
    expect 0 hactl snapshot create img a
    make_image node1 $AGAIN/clone.qcow2 qcow2 -F qcow2 -b $volume
    add_vm clone "$(disk_xml $DIR/clone.qcow2 qcow2 vda)" --stopped
    expect 5 hactl snapshot delete img a
    expect_err 'the VM clone'
    expect 0 hactl snapshot delete img a --keep-files
    expect 0 hactl vm remove img --remove-disks --yes
    expect_out 'deleted .*img-vda.snap-'
    expect_out 'kept .*img-vda.qcow2: VM clone uses it'
    expect 0 on node1 rm $volume
    tidy
    expect 0 hactl pool remove again
    say "a clone's base is neither merged into nor deleted under another path"
}

cleanup() {
    [[ ! -s $WORK/server ]] || kill "$(<"$WORK/server")"
    ! mountpoint -q "$WORK/export" || umount --lazy "$WORK/export"
}
serve_small_export() {
    local host rename='s|24010|24019|; s|\bvms\b|small|g'
    mkdir "$WORK/export"
    mount -t tmpfs -o size=48M tmpfs "$WORK/export"
    sed "s|option directory .*|option directory $WORK/export|; $rename" "${WHOLE%/*}/run/nas-vms.vol" >"$WORK/small.vol"
    on storage glusterfsd --volfile="$WORK/small.vol" --pid-file="$WORK/server" --log-file="$WORK/server.log" </dev/null
    for host in $(hosts); do on "$host" sh -c "sed '$rename' /etc/glusterfs/vms.vol >/etc/glusterfs/small.vol"; done
    until_true 30 "the export is served" on storage sh -c 'ss -Hltn sport = :24019 | grep .'
}
part_full() {
    local host
    serve_small_export
    add_pool small small
    new_vm $SMALL vda
    expect 0 hactl snapshot create img a
    stamp 1
    expect 1 dd if=/dev/zero of="$WORK/export/filler" bs=4k
    expect 5 hactl snapshot revert img a --yes
    expect_err 'not enough free space'
    rests_on img "$HOME_HOST" >/dev/null || broken "the refused revert has stopped the VM"
    assert_stamps vda 1
    expect 0 on node1 rm $SMALL/filler # GlusterFS has made a hard link to it
    expect 0 hactl snapshot revert img a --yes
    tidy
    expect 0 hactl pool remove small
    for host in $(hosts); do until_true 60 "$host has unmounted the pool" eval "! on $host grep $SMALL /proc/mounts"; done
    say "a revert in a full pool is refused before the VM is powered off"
}

begin
(($#)) || set -- merge_failover restore virsh_merge two_paths full
for part in "$@"; do
    tidy
    "part_$part"
done
tidy
assert_once
assert_clean
