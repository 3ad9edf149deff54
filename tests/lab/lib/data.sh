# shellcheck shell=bash
# The rounds of `campaign --data`. Each has a new VM with two disks, on its host or on the file server, and some drawn steps. Afterwards
# the images that it runs from have every write that was acknowledged, and the decoys are intact. A step must succeed, unless it is
# refused for one of the reasons below.
# shellcheck disable=SC2034 # begin reads it
VMS=()
VM=data
STEPS=(edit attach snapshot backup restart move move move_cancelled move_broken drain storage_move storage_move_cancelled storage_move_broken
    storage_move_off failover)
# shellcheck source=/dev/null
source "$CASES/../lib/data_change.sh"
STEPS+=(disk_add disk_grow nic_add rename)
# shellcheck source=/dev/null
source "$CASES/../lib/data_snapshot.sh"
STEPS+=(snapshot_create snapshot_delete snapshot_revert snapshot_create_cut snapshot_delete_cut)
# shellcheck source=/dev/null
source "$CASES/../lib/data_images.sh"
STEPS+=(restore restore restore virsh_merge clone clone_by_second_path full_pool)
# shellcheck disable=SC2016
WITHOUT_LATER=':a; N; $!ba; s|<disk [^<]*<driver [^<]*<source [^<]*/later[^<]*<target [^<]*</disk>||'

# The steps are drawn blindly, so some do not fit the VM as the earlier ones have left it.
REFUSALS=(
    'is not being migrated|migrate cancel .* is already running on|no disk of this VM is being copied' # the copy ended before it was cancelled
    'storage cancel .* too late: disk .* was already moved' # or while it was being cancelled
    'the VM has snapshots' # a copy would lose them
    'is attached to the running VM, but is not in its definition|is in the VM.s definition, but not attached' # by attach or edit
)
act_failed() {
    local refusal
    for refusal in "${REFUSALS[@]}"; do ! grep -qE -- "$refusal" "$WORK/said" || return 0; done
    fail "$1: $(<"$WORK/said")"
}

new_vm() { # in DIR/a, on HOME_HOST
    local host format
    pick DIR "$LOCAL" "$LOCAL" /srv/vms
    pick HOME_HOST "${ALL_HOSTS[@]}"
    pick format raw qcow2
    for host in $(hosts); do
        on "$host" sh -c "rm -rf $LOCAL/a $LOCAL/b && mkdir $LOCAL/a $LOCAL/b"
    done
    # A host may have just booted. Images below its mount point would be on no other host.
    until_true 120 "$HOME_HOST has mounted /srv/vms" on "$HOME_HOST" mountpoint -q /srv/vms
    on "$HOME_HOST" sh -c 'rm -rf /srv/vms/a /srv/vms/b && mkdir /srv/vms/a /srv/vms/b'
    make_image "$HOME_HOST" "$DIR/a/system" qcow2
    make_image "$HOME_HOST" "$DIR/a/second" "$format"
    act "a VM with a qcow2 and a $format disk in $DIR is added on $HOME_HOST" true
    add_writer "$HOME_HOST" "$VM" "$(disk_xml "$DIR/a/system" qcow2 vda)$(disk_xml "$DIR/a/second" "$format" vdb)"
    await_writes "$VM"
    DECOYS=("$HOME_HOST $DIR/b/system")
    draw 2
    if [[ $DIR == "$LOCAL" ]] && ((DRAWN)); then # outdated images of the same names on a third host
        host=$(hosts | grep -vx "$HOME_HOST" | tail -n 1)
        DECOYS+=("$host $DIR/a/second")
        make_image "$host" "$DIR/a/system" qcow2
    fi
    for host in "${DECOYS[@]}"; do put_decoy "${host% *}" "${host#* }"; done
}

# ---- steps: the VM runs on FROM; TO is another host, and ADMIN the third ----

decoy() { # HOST FILE
    on "$1" test ! -e "$2" || return 0
    put_decoy "$1" "$2"
    DECOYS+=("$1 $2")
}
step_edit() {
    decoy "$TO" "$LOCAL/a/later"
    act "an admin adds a disk for the next start, which lies on $TO" edit_vm "$VM" "$WITHOUT_LATER; s|</devices>|$(disk_xml "$LOCAL/a/later" raw vdz)&|"
    EDITED=yes
}
take_edit_back() {
    [[ $EDITED ]] || return 0
    until_true 120 "the edit is taken back" edit_vm "$VM" "$WITHOUT_LATER"
    EDITED=''
}
step_attach() {
    [[ ! $(image_of "$VM" vdy) ]] || return 0
    on "$FROM" truncate -s 8M "$LOCAL/a/attached"
    act "an admin attaches a local disk with virsh" on "$FROM" virsh attach-disk "$VM" "$LOCAL/a/attached" vdy --live
}
is_followed() { hactl export --definitions /tmp/xml >/dev/null && on "$ADMIN" grep -qE "<source file=.$(image_of "$VM" vda)[\"']" "/tmp/xml/$VM.xml"; }
step_snapshot() {
    act "an admin takes a snapshot with virsh" on "$FROM" virsh snapshot-create-as "$VM" "s$((++SERIAL))" --disk-only --no-metadata --atomic
    (until_true 60 "the definition has followed" is_followed) || UNFOLLOWED=yes # goes on, so that the records show what is lost
}
step_backup() {
    act "a backup begins" begin_backup "$FROM" "$VM"
    wait_drawn 10
    act "and ends" on "$FROM" virsh domjobabort "$VM"
}
step_restart() {
    take_edit_back
    act "an admin restarts it" hactl vm restart "$VM" --force
}
step_failover() {
    take_edit_back
    fault_power "$FROM"
    until_true 60 "$FROM is missed" eval '! hactl_ready'
    mend
}

# 16 MiB behind the records make a copy last for some seconds.
ballast() { on "$FROM" virsh qemu-monitor-command "$VM" --hmp 'qemu-io -d /machine/peripheral/virtio-disk1/virtio-backend "write -P 0x0a 48M 16M"' >/dev/null; }
cut_short() { # cancel|break COMMAND_WORD
    local what at
    wait_drawn 50
    if [[ $1 == cancel ]]; then
        act "and cancels it" hactl "$2" cancel "$VM"
        return
    fi
    pick what power kill_libvirtd kill_hactld
    pick at "$FROM" "$TO"
    "fault_$what" "$at"
    [[ $what != power ]] || until_true 60 "$at is missed" eval '! hactl_ready'
    mend
    take_edit_back
}
slow_move() {
    ballast
    lab shape "$TO" cluster 50mbit
    act "an admin moves it from $FROM to $TO" hactl migrate "$VM" --to "$TO" --copy-storage --wait=no
    cut_short "$1" migrate
    lab heal
}
assert_has_left() { # after a command that has to leave FROM without the VM, if it succeeds
    ((ACT_STATUS != 0)) || ! on "$FROM" virsh domstate "$VM" 2>/dev/null | grep -x running >/dev/null ||
        fail "the command has succeeded, but the VM still runs on $FROM"
}
step_move() {
    act "an admin moves it from $FROM to $TO" hactl migrate "$VM" --to "$TO" --copy-storage
    assert_has_left
}
step_move_cancelled() { slow_move cancel; }
step_move_broken() { slow_move break; }
step_drain() {
    act "an admin drains $FROM" hactl drain "$FROM" --copy-storage --timeout 20
    assert_has_left
    expect 0 hactl undrain "$FROM"
}

other_directory() { [[ $(image_of "$VM" vdb) == */a/* ]] && echo "$DIR/b" || echo "$DIR/a"; }
no_copy() { hactl storage list --json | jq -e '.copies == []'; }
slow_storage_move() {
    local to
    to=$(other_directory)
    ballast
    act "an admin moves vdb to $to" hactl storage move "$VM" vdb --to "$to" --allow-local-disk --bandwidth 5 --wait=no
    TO=$FROM
    cut_short "$1" storage
    until_true 180 "the copy is over" no_copy
}
step_storage_move() { act "an admin moves all disks" hactl storage move "$VM" --to "$(other_directory)" --allow-local-disk --remove-source; }
step_storage_move_cancelled() { slow_storage_move cancel; }
step_storage_move_broken() { slow_storage_move break; }
step_storage_move_off() {
    local to
    to=$(other_directory)
    take_edit_back
    act "an admin stops it" hactl vm stop "$VM" --force
    act "moves its disks to $to" on "$FROM" hactl storage move "$VM" --to "$to" --allow-local-disk
    act "and starts it" hactl vm start "$VM"
}

# Where the second disk is.
place() { echo "$([[ $DIR != "$LOCAL" ]] || vm_node "$VM") $(dirname "$(image_of "$VM" vdb)")"; }

round() { # SEED
    local what host before status
    EDITED='' UNFOLLOWED='' SERIAL=0 CLONES=()
    draw_from "$1"
    begin
    acts_begin
    new_vm
    for _ in 1 2 3 4; do
        pick what "${STEPS[@]}"
        FROM=$(vm_node "$VM") TO=$(other_than "$FROM") ADMIN=$(other_than "$FROM" "$TO")
        before=$(place)
        "step_$what"
        status=$ACT_STATUS
        until_true 240 "the VM runs" at_rest "$VM"
        await_writes "$VM"
        [[ $status != 0 || ! ($what == storage_move || ($what == move && $DIR == "$LOCAL")) || $(place) != "$before" ]] ||
            fail "$what has succeeded, but the disk is still at $before"
    done
    assert_records "$VM" vda vdb
    take_edit_back
    act "at last it is restarted" hactl vm restart "$VM" --force # the definition must name the current images too
    until_true 240 "the VM runs" at_rest "$VM"
    await_writes "$VM"
    assert_records "$VM" vda vdb
    for host in "${DECOYS[@]}"; do assert_decoy "${host% *}" "${host#* }"; done
    assert_clones
    assert_once
    [[ ! $UNFOLLOWED ]] || fail "the definition did not follow a snapshot"
    say "$(wc -l <"$WORK/acknowledged") acknowledged records are on both disks, and ${#DECOYS[@]} decoys are intact"
    remove_vm "$VM"
}
