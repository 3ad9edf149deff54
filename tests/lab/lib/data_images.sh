# shellcheck shell=bash
# Steps of `campaign --data` (data.sh): older definitions, merges with virsh, linked clones and a full pool.
# shellcheck source=/dev/null
source "$CASES/common/images_lib.sh"

virsh_merge() {
    act "and merges vda with virsh" on "$FROM" virsh blockcommit "$VM" vda --shallow --active --pivot
    until_true 60 "the definition has followed" is_followed
}
# The overlay is still there at the next start.
step_virsh_merge() {
    local overlay
    step_snapshot
    await_writes "$VM"
    overlay=$(image_of "$VM" vda)
    virsh_merge
    step_restart
    on "$FROM" rm "$overlay"
}

step_restore() {
    local later overlay=''
    fit_for_snapshots
    pick later snapshot deletion virsh_snapshot virsh_merge move
    case $later in
        snapshot | deletion) take_snapshot ;;
        virsh_merge) step_snapshot && overlay=$(image_of "$VM" vda) ;;
    esac
    act "an admin saves the configuration" save_definition older
    case $later in
        snapshot) take_snapshot ;;
        deletion) act "and deletes h$SERIAL" hactl snapshot delete "$VM" "h$SERIAL" ;;
        virsh_snapshot) step_snapshot ;;
        virsh_merge) virsh_merge ;;
        move) forget_snapshots "$VM" && step_storage_move ;;
    esac
    await_writes "$VM"
    act "restores the configuration, and types what hactl advises" true
    restore_definition older "$VM"
    start_as_advised "$VM"
    [[ ! $overlay ]] || on "$FROM" rm "$overlay"
}

checksum_of() { records_in "$ADMIN" "$1" | sha256sum; }
# clone_from MOUNT: a clone of a snapshot, whose header names its base below MOUNT.
clone_from() {
    local base clone
    fit_for_snapshots
    base=$(image_of "$VM" vda)
    take_snapshot
    clone=${base%/*}/clone$SERIAL
    act "and makes a linked clone of it, by way of $1" make_image "$ADMIN" "$clone" qcow2 -F qcow2 -b "$1${base#/srv/vms}"
    CLONES+=("$clone $(checksum_of "$clone")")
    expect 5 hactl snapshot delete "$VM" "h$SERIAL"
    expect_err "$clone is based on .*'qemu-img convert'"
    draw 2
    ((DRAWN)) || return 0
    act "replaces the clone by a copy, as advised" on "$ADMIN" sh -c "qemu-img convert -T none -O qcow2 $clone $clone.new && mv $clone.new $clone"
    act "and deletes h$SERIAL" hactl snapshot delete "$VM" "h$SERIAL"
}
step_clone() { clone_from /srv/vms; }
step_clone_by_second_path() {
    add_pool again vms
    clone_from /srv/hactl/again
}
assert_clones() {
    local clone
    for clone in "${CLONES[@]}"; do
        until_true 120 "the clone can be read" checksum_of "${clone%% *}" # a host may still be mounting the second path
        [[ $(checksum_of "${clone%% *}") == "${clone#* }" ]] || broken "the clone ${clone%% *} has changed"
    done
}

# shellcheck disable=SC2016 # a variable of jq
has_io_error() { vm_json --arg vm "$VM" 'any(.vms[]; .name == $vm and .state == "io-error")'; }
writes_or_has_io_error() { wrote_more "$VM" "$1" || has_io_error; }
# A write of the guest that meets the full pool pauses it, which hactl shows a moment later. Records from before that may
# still be on their way to the recorder.
resume_after_full_pool() {
    until_true 240 "the guest writes again, or is paused" writes_or_has_io_error $(($(acknowledged "$VM" | wc -l) + 10))
    if has_io_error >/dev/null; then act "resumes the paused VM, as advised" hactl vm resume "$VM"; fi
    until_true 240 "the VM runs" at_rest "$VM"
}
step_full_pool() {
    local command
    fit_for_snapshots
    forget_snapshots "$VM"
    serve_small_export 128M
    add_pool small small
    act "an admin moves vda to a small pool" hactl storage move "$VM" vda --to small --remove-source
    take_snapshot
    pick command "create $VM full" "revert $VM h$SERIAL --yes" "delete $VM h$SERIAL"
    act "the pool is full when the admin runs 'snapshot $command'" fill_small_pool
    # shellcheck disable=SC2086
    expect 5 hactl snapshot $command
    expect_err 'not enough free space\|paused'
    free_small_pool
    resume_after_full_pool
    act "frees up space, and deletes h$SERIAL" hactl snapshot delete "$VM" "h$SERIAL"
    act "and moves vda back" hactl storage move "$VM" vda --to /srv/vms/a --remove-source
    remove_small_pool
}
