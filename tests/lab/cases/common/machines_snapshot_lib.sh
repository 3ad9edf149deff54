# shellcheck shell=bash
# The part `snapshot` of machines.sh: snapshots, backups and power cuts under AppArmor, on an export with root_squash.
# shellcheck disable=SC2016,SC2034 # scripts for the machines are in single quotes; machines.sh reads the variables

SNAP_BACKUPS=/srv/vms/backups
SNAP_MADE=() # for each backup, its chain and its checkpoint

# snap_back_up KIND [OPTION]: the guest is paused meanwhile, so that the server can keep a copy to compare with.
snap_back_up() {
    local chain
    writes squash1
    expect 0 on "$FROM" virsh suspend squash1
    expect 0 on "$FROM" sh -c 'runuser -u libvirt-qemu -- qemu-img convert -U -T none "$1" /var/tmp/expected && mv /var/tmp/expected "$2" && sync "$2"' - \
        "$(disk_file squash1)" "$SNAP_BACKUPS/expected-${#SNAP_MADE[@]}"
    expect 0 on "$FROM" /usr/share/hactl/backup-vm squash1 $SNAP_BACKUPS "${@:2}"
    expect_out "^$1 backup of squash1"
    chain=$(sed -n 's/.* backup of squash1 in //p' "$WORK/out")
    SNAP_MADE+=("$chain $(on "$FROM" virsh checkpoint-list squash1 --leaves --name | xargs)")
    expect 0 on "$FROM" virsh resume squash1
    until_true 300 "the VM runs" all_run
    say "$1 backup"
}

snap_assert_restores() {
    local n
    for n in "${!SNAP_MADE[@]}"; do
        expect 0 on "$ADMIN" sh -ec 'rm -rf /var/tmp/restored; virtnbdrestore --raw -i "$1" --until "$2" -o /var/tmp/restored
            qemu-img compare /var/tmp/restored/*.qcow2 "$3"' - "${SNAP_MADE[n]% *}" "${SNAP_MADE[n]#* }" "$SNAP_BACKUPS/expected-$n"
    done
    say "${#SNAP_MADE[@]} backups restore to the right bytes"
}

snap_power_cut() { # WHAT; afterwards FROM is the VM's new host
    SINCE=$(lab ticks now)
    lab power off "$FROM" --hold
    await_restarts "$1"
    assert_real squash1 "$TO"
    mend
    begin squash1
}

snap_mib() { on storage du -m "$1" | cut -f 1; }
snap_has_grown() { (($(snap_mib "$1") > 2)); }
# snap_cut_merge IMAGE: of the snapshot b. The slow network keeps the commit from ending before the power cut.
snap_cut_merge() {
    local command
    expect 0 on "$FROM" virsh qemu-monitor-command squash1 --hmp 'qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -f -P 0x0a 24M 32M"'
    expect 0 hactl snapshot create squash1 c
    limit 4mbit storage-storage
    hactl snapshot delete squash1 b >"$WORK/deletion" 2>&1 &
    command=$!
    until_true 300 "the merge has begun" snap_has_grown "$1"
    snap_power_cut "power cut during the deletion of a middle snapshot"
    unlimit
    (($(snap_mib "$1") < 32)) || fail "the merge had ended before the power cut"
    say "$(snap_mib "$1") of 32 MiB had been merged"
    ! wait "$command" || fail "the interrupted deletion has reported success"
}

part_snapshot() {
    local name middle
    begin squash1
    on storage sh -c "rm -rf $SNAP_BACKUPS && mkdir $SNAP_BACKUPS"
    expect 0 hactl snapshot create squash1 a
    middle=$(disk_file squash1)
    snap_back_up full
    expect 0 hactl snapshot create squash1 b
    snap_back_up incremental
    snap_power_cut "power cut with two snapshots"
    expect 0 on "$FROM" virsh qemu-monitor-command squash1 query-named-block-nodes
    ! grep -q virtnbdbackup "$WORK/out" || fail "a bitmap of a lost checkpoint is left in the images"
    snap_back_up full
    snap_cut_merge "$middle"
    expect 0 hactl snapshot delete squash1 b
    snap_back_up full
    expect 0 hactl snapshot create squash1 d
    snap_back_up incremental
    expect 0 on "$FROM" virsh checkpoint-delete squash1 virtnbdbackup.0 # from a backing file, as before a full backup
    for name in a c d; do expect 0 hactl snapshot delete squash1 $name; done
    snap_assert_restores
    assert_intact 0
}
