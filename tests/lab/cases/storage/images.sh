#!/bin/bash
# Restores, interrupted merges, merges by hand, a second mount and a full pool lose no data and prevent no failover.
#
#   images.sh [PART...]    parts: merge_failover merge_restart restore trail former virsh_merge two_paths dependents full grown twins dollar old_header
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
source "$CASES/common/images_lib.sh"

# shellcheck disable=SC2034 # begin's: each part has a VM of its own
VMS=()
DIR=/srv/vms/images
AGAIN=/srv/hactl/again/images # the same directory

tidy() {
    ADMIN=node1
    remove_vm clone
    remove_vm img
    on node1 sh -c "mkdir -p $DIR && find $DIR -type f ! -path '*heartbeat*' -delete"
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
remedy_of() { hactl status --json | jq -er --arg kind "$1" '.problems[] | select(.kind == $kind and .subject == "img") | .commands[0]'; }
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

qemu_of() { on "$(vm_node img)" cat /run/libvirt/qemu/img.pid; }
runs_anew() { at_rest img && [[ $(qemu_of) != "$1" ]]; }
is_refused() { events_since "$FIRST_EVENT" | grep 'is changing the VM'; }
part_merge_restart() {
    local command qemu
    new_vm $DIR vda
    expect 0 hactl snapshot create img a
    stamp 1
    qemu=$(qemu_of)
    stall_write "$HOME_HOST" before 2
    hactl snapshot delete img a >"$WORK/deletion" 2>&1 &
    command=$!
    until_true 120 "the disk is merged, and not in the definition" write_is_stalled "$HOME_HOST"
    on "$HOME_HOST" kill -KILL "$qemu"
    until_true 120 "the VM is restarted on its overlay" runs_anew "$qemu"
    end_stall "$HOME_HOST"
    stamp 2
    ! wait "$command" || fail "the interrupted deletion has reported success"
    expect 0 hactl vm restart img --force
    assert_stamps vda 1 2
    say "a restart during the write that drops the overlay loses nothing"

    locate
    expect 0 hactl snapshot delete img a
    qemu=$(qemu_of)
    stall_write "$HOME_HOST" before 1
    hactl snapshot create img b >"$WORK/creation" 2>&1 &
    command=$!
    until_true 120 "the command holds the VM" write_is_stalled "$HOME_HOST"
    expect 0 on "$ADMIN" crm_resource --move --resource img --node "$ADMIN"
    until_true 60 "Pacemaker's migration is refused" is_refused
    expect 0 on "$ADMIN" crm_resource --clear --resource img
    until_true 120 "the VM is at rest" rests_on img "$HOME_HOST"
    end_stall "$HOME_HOST"
    wait "$command" || fail "the snapshot has failed: $(<"$WORK/creation")"
    [[ $(qemu_of) == "$qemu" ]] || broken "the refused migration has restarted the VM"
    say "Pacemaker does not migrate a VM that a command is changing"
}

part_trail() {
    new_vm $DIR vda
    save_definition first
    # shellcheck disable=SC2016
    expect 0 on "$HOME_HOST" sh -ec 'virsh snapshot-create-as img s1 --disk-only --no-metadata >&2; begun=$(date +%s%3N)
        timeout 60 sh -c "until test -e $1; do sleep 0.02; done"; echo $(($(date +%s%3N) - begun))' - $DIR/.vda.qcow2.hactl-left
    say "the definition followed a virsh snapshot after $(<"$WORK/out") ms"
    stamp 1
    restore_definition first img
    start_as_advised img
    on node1 mkdir -p $DIR/moved
    expect 0 hactl storage move img --to $DIR/moved --remove-source
    stamp 2
    restore_definition first img
    start_as_advised img
    expect 0 on node1 hactl apply -f /tmp/images/first.yaml --overwrite
    follow_remedy overlay-unknown
    expect 0 hactl vm restart img --force
    assert_stamps vda 1 2
    say "an older definition catches up with a virsh snapshot and a storage move, whether the VM runs or not"
}

has_former() { on "$1" sh -c 'cat /var/lib/hactl/former-disks/*' | grep "^nbd://.*/$2 "; } # HOST VOLUME
part_former() {
    local away volume
    for volume in img img2; do lab guest xml $volume --kind tiny --off 0 >"$WORK/$volume.xml"; done
    expect 0 hactl vm add --xml - <"$WORK/img.xml"
    locate
    away=$(other_than "$HOME_HOST" "$ADMIN")
    save_definition first
    lab service "$away" stop hactld
    expect 0 hactl storage move img --to nbd://storage/img2 --force
    lab service "$away" start hactld
    until_true 60 "the host that was away knows the former disk" has_former "$away" img
    until_true 60 "every hactld reports and one leads" hactl_ready
    stamp 1
    save_definition second
    expect 0 on node1 hactl apply -f /tmp/images/first.yaml --overwrite
    follow_remedy overlay-unknown
    expect 0 hactl vm restart img --force
    restore_definition first img
    start_as_advised img
    expect 0 hactl storage move img --to $DIR
    stamp 2
    restore_definition second img
    start_as_advised img
    assert_stamps vda 1 2
    say "an older definition does not start from a network disk that the VM has left, and catches up"

    expect 0 hactl storage move img --to nbd://storage/img --force --remove-source
    ! has_former "$away" img || fail "the disk in use counts as a former one"
    expect 0 hactl vm restart img --force
    say "the VM starts after a move back to a former disk"
}

asks_for_claim() { { hactl explain img || true; } | grep 'hactl storage claim img'; }
part_twins() {
    local host
    make_image node1 "$LOCAL/twin.qcow2" qcow2
    add_vm img "$(disk_xml "$LOCAL/twin.qcow2" qcow2 vda)" --allow-local-disk
    stamp 1
    save_definition local
    restore_definition local img
    until_true 120 "the VM starts from the only file" rests_on img node1
    make_image node2 "$LOCAL/twin.qcow2" qcow2
    restore_definition local img
    until_true 120 "the start is refused" asks_for_claim
    expect 0 on node1 hactl storage claim img
    expect 0 hactl vm start img
    assert_stamps vda 1
    tidy
    for host in node1 node2; do on "$host" rm "$LOCAL/twin.qcow2"; done
    say "a VM from a manifest does not start while two hosts have its local disk's name"
}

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

    restore_definition one img
    until_true 120 "the start is refused" start_remedy img
    expect 0 hactl vm stop img
    expect 5 hactl snapshot delete img a
    expect_err 'snapshot rescan img'
    expect 0 edit_vm img "/<source /s|$DIR/vda[-.a-z0-9]*|$newest|"
    expect 0 hactl vm start img
    assert_stamps vda 1 2

    restore_definition none img
    expect 0 hactl vm stop img
    expect 5 hactl snapshot create img safe
    expect 5 hactl storage move img --to /srv/vms
    expect_err 'snapshot rescan img'
    expect 0 hactl snapshot rescan img
    expect_out 'its snapshots are a, b'
    expect 0 hactl vm start img
    expect 0 hactl snapshot delete img a
    expect 0 hactl snapshot delete img b

    restore_definition one img
    start_as_advised img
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
    until_true 60 "the overlay is marked as outdated" on node1 sh -c "ls $DIR/.*.hactl-outdated"
    expect 0 hactl vm restart img --force
    on node1 sh -c "rm $DIR/.*.hactl-outdated" # as hactl 0.10.0 left it
    follow_remedy overlay-unknown
    expect 0 hactl vm restart img --force
    assert_stamps vda 1 2
    say "the overlay of a merge by hand is reported while the VM runs, and the remedy lets it start"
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

part_dependents() {
    local image=$LOCAL/based.qcow2
    add_pool again vms
    make_image node1 $DIR/base.qcow2 qcow2
    make_image node1 $DIR/clone.qcow2 qcow2 -F qcow2 -b $AGAIN/base.qcow2
    add_vm clone "$(disk_xml $DIR/clone.qcow2 qcow2 vda | sed 's|</disk>|<readonly/>&|')" --stopped
    expect 5 hactl pool remove again
    expect_err "a disk of clone is based on $AGAIN/base.qcow2"
    on node1 sh -c "cd $DIR && qemu-img convert -O qcow2 clone.qcow2 copy && mv copy clone.qcow2"
    expect 0 hactl pool remove again

    add_pool again vms
    make_image node1 $DIR/linked.qcow2 qcow2 -F qcow2 -b $AGAIN/base.qcow2
    add_vm img "$(disk_xml $DIR/linked.qcow2 qcow2 vda)"
    stamp 1
    expect 5 hactl pool remove again
    expect_err "hactl storage move img --to POOL"
    expect 0 hactl storage move img --to $DIR
    assert_stamps vda 1
    until_true 60 "the pool of the clone's template can be removed" hactl pool remove again
    expect 5 hactl storage move img --to $DIR
    expect_err "vda is already in $DIR; choose another target"
    remove_vm img

    make_image node1 "$image" qcow2
    make_image node1 "$image.clone" qcow2 -F qcow2 -b "$image"
    add_vm img "$(disk_xml "$image" qcow2 vda)" --allow-local-disk
    expect 5 hactl storage move img --to $DIR --remove-source
    expect_err "$image.clone is based on"
    ! hactl migrate img --to node2 --copy-storage >"$WORK/out" 2>&1 || broken "the base of a clone was moved away"
    expect_out "$image.clone is based on .*qemu-img convert"
    until_true 120 "the VM is at rest" rests_on img node1
    on node1 rm "$image.clone"
    expect 0 hactl storage move img --to $DIR --remove-source
    say "neither the removal of a pool nor the move of a running VM's disk takes away a clone's base"
}

part_dollar() {
    # shellcheck disable=SC2016
    local name='$a$$b'
    new_vm $DIR vda
    stamp 1
    expect 0 hactl vm stop img
    expect 0 hactl vm rename img "$name"
    on node1 mkdir -p "$DIR/$name"
    expect 0 hactl storage move "$name" --to "$DIR/$name"
    expect 0 hactl vm rename "$name" img
    expect 0 hactl vm start img
    [[ $(image_of img vda) == "$DIR/$name/vda.qcow2" ]] || fail "the disk has gone to $(image_of img vda)"
    assert_stamps vda 1
    say "a storage move takes a dollar sign in a name or a path literally"
}

read_chain() { expect 0 on "$1" qemu-img info -U --backing-chain "$(image_of img vda)"; } # through the page cache
part_old_header() {
    local name
    new_vm $DIR vda
    for name in a b c; do
        expect 0 hactl snapshot create img $name
        stamp $((16#$name))
    done
    read_chain "$ADMIN"
    expect 0 hactl snapshot delete img a
    read_chain "$(other_than "$HOME_HOST" "$ADMIN")" # where only hactld has read it
    expect 0 hactl vm stop img
    expect 0 hactl vm disk grow img vda +1M
    expect 0 hactl snapshot delete img b
    expect 0 hactl vm start img
    assert_stamps vda 10 11 12
    say "hactl neither caches a header nor trusts a cached one, which a merge on another host may change"
}

part_full() {
    serve_small_export 48M
    add_pool small small
    new_vm $SMALL vda
    expect 0 hactl snapshot create img a
    stamp 1
    fill_small_pool
    expect 5 hactl snapshot revert img a --yes
    expect_err 'not enough free space'
    rests_on img "$HOME_HOST" >/dev/null || broken "the refused revert has stopped the VM"
    assert_stamps vda 1
    free_small_pool
    expect 0 hactl snapshot revert img a --yes
    say "a revert in a full pool is refused before the VM is powered off"

    expect 0 hactl snapshot delete img a
    save_definition first
    fill_small_pool
    expect 0 hactl storage move img --to $DIR --keep-source
    expect 1 on node1 test -s $SMALL/.vda.qcow2.hactl-left
    free_small_pool
    stamp 2
    restore_definition first img
    start_as_advised img
    assert_stamps vda 2
    tidy
    remove_small_pool
    say "an older definition catches up with a move out of a pool that had no room for its record"
}

part_grown() {
    local host qemu
    serve_small_export 48M
    add_pool small small
    new_vm $SMALL vda
    qemu=$(qemu_of)
    for host in $(hosts); do until_true 60 "$host has recorded the pool's size" on "$host" grep "$SMALL" /var/lib/hactl/pools; done
    for host in $(hosts); do lab service "$host" stop hactld; done
    until_true 60 "hactld's records count as outdated" on "$HOME_HOST" sh -c 'find /run/hactl/places-current ! -newermt "17 seconds ago" | grep .'
    mount -o remount,size=96M "$WORK/export"
    on "$HOME_HOST" kill -KILL "$qemu"
    until_true 90 "img is restarted without hactld" on "$HOME_HOST" grep -vx "$qemu" /run/libvirt/qemu/img.pid
    for host in $(hosts); do lab service "$host" start hactld; done
    await_rejoined
    tidy
    remove_small_pool
    say "a pool that is enlarged while hactld is down prevents no recovery"
}

begin
(($#)) || set -- merge_failover merge_restart restore trail former virsh_merge two_paths dependents full grown twins dollar old_header
for part in "$@"; do
    tidy
    "part_$part"
done
tidy
assert_once
assert_clean
