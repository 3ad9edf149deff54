# shellcheck shell=bash
# Steps of `campaign --data` (data.sh): hactl's snapshots. They outlive their step, so that the other steps meet them.

# Snapshots need qcow2 files on shared storage, which the round may not have drawn.
fit_for_snapshots() {
    local raw
    take_edit_back
    [[ ! $(image_of "$VM" vdy) ]] || step_restart
    if [[ $DIR == "$LOCAL" ]]; then
        act "an admin moves all disks to the file server" hactl storage move "$VM" --to /srv/vms/a --remove-source
        [[ $(image_of "$VM" vdb) != /srv/vms/* ]] || DIR=/srv/vms
    fi
    raw=$(image_of "$VM" vdb)
    if [[ $raw == /srv/vms/* ]] && on "$FROM" qemu-img info -U "$raw" | grep -x 'file format: raw' >/dev/null; then
        act "an admin stops it, and converts vdb to qcow2" hactl vm stop "$VM" --force
        expect 0 on "$FROM" qemu-img convert -T none -O qcow2 "$raw" "$raw.qcow2"
        expect 0 edit_vm "$VM" "s|type=.raw.\([^<]*<source file=.\)$raw|type='qcow2'\1$raw.qcow2|"
        expect 0 hactl vm start "$VM"
    fi
    until_true 240 "the VM runs" at_rest "$VM"
    await_writes "$VM"
    # shellcheck disable=SC2034 # hactl reads it
    FROM=$(vm_node "$VM") ADMIN=$(other_than "$FROM")
}
take_snapshot() {
    act "an admin takes snapshot h$((++SERIAL))" hactl snapshot create "$VM" "h$SERIAL"
    await_writes "$VM"
}
# PICKED becomes one of the last three, whether or not it was refused, so that a seed always draws the same.
three_snapshots() {
    for _ in 1 2 3; do take_snapshot; done
    draw 3
    PICKED=h$((SERIAL - DRAWN))
}
# power_cut_in WRITES ARGUMENT...: the VM's host loses its power at one of the command's writes to the CIB.
power_cut_in() {
    local when command
    pick when before after
    draw "$1"
    stall_write "$FROM" "$when" $((DRAWN + 1))
    hactl snapshot "${@:2}" >>"$WORK/log" 2>&1 &
    command=$!
    until_true 120 "the command comes to that write, or ends" eval "write_is_stalled $FROM || ! kill -0 $command"
    act "an admin runs 'snapshot ${*:2}'; $when its write $((DRAWN + 1))" true
    fault_power "$FROM"
    until_true 60 "$FROM is missed" eval '! hactl_ready'
    mend
    end_stall "$FROM"
    wait "$command" || true # it was cut off, or refused
    until_true 240 "the VM runs" at_rest "$VM"
    await_writes "$VM"
    assert_records "$VM" vda vdb
    for command in $(snapshots_of "$VM" '.state != "complete"'); do expect 0 hactl snapshot delete "$VM" "$command"; done
}

step_snapshot_create() {
    fit_for_snapshots
    take_snapshot
    act "and migrates it" hactl migrate "$VM"
}
step_snapshot_delete() {
    fit_for_snapshots
    three_snapshots
    act "and deletes $PICKED" hactl snapshot delete "$VM" "$PICKED"
}
step_snapshot_create_cut() {
    fit_for_snapshots
    power_cut_in 2 create "$VM" "h$((++SERIAL))"
}
step_snapshot_delete_cut() {
    fit_for_snapshots
    three_snapshots
    power_cut_in 4 delete "$VM" "$PICKED"
}
# What was acknowledged after the snapshot is meant to be lost, so the count begins anew.
step_snapshot_revert() {
    local disk
    fit_for_snapshots
    acknowledged "$VM" >"$WORK/in-snapshot"
    take_snapshot
    act "and reverts to it" hactl snapshot revert "$VM" "h$SERIAL" --yes
    until_true 240 "the VM runs" at_rest "$VM"
    for disk in vda vdb; do assert_has_records "$VM" "$disk" "$WORK/in-snapshot"; done
    lab ticks reset
}
