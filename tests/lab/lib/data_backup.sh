# shellcheck shell=bash
# The rounds of `campaign --backups`: those of data.sh, with backups among the steps. At the end every backup that hactl lists is
# restored, and must have the records that were acknowledged when it began.
# shellcheck disable=SC2034,SC2153 # data.sh shares these variables
# shellcheck source=/dev/null
source "$CASES/common/backup_lib.sh"

ALSO=()
STEPS=(vm_backup vm_backup vm_backup_cut vm_backup_cut vm_backup_stopped vm_restore move failover restart storage_move
    snapshot_create snapshot_delete snapshot_revert)

note_acknowledged() { acknowledged "$VM" >"$WORK/backup-$EPOCHSECONDS" && until_true 5 "the next second has come" eval "((EPOCHSECONDS > $EPOCHSECONDS))"; }
acknowledged_before() { # TIME_S
    local file found
    for file in "$WORK"/backup-*; do ((${file##*-} >= $1)) || found=$file; done
    echo "$found"
}
back_up() {
    note_acknowledged
    act "an admin backs it up" hactl vm backup "$VM"
    say "$(tail -n 1 "$WORK/said")"
}

eval "plain_$(declare -f new_vm)"
new_vm() {
    local keep
    plain_new_vm
    rm -f "$WORK"/backup-*
    pick keep 0 1 2
    expect 0 on "$ADMIN" sh -c "rm -rf $BACKUPS && mkdir -p $BACKUPS/$VM/20200101-000000"
    DECOYS+=("$ADMIN $BACKUPS/$VM/20200101-000000/vda.qcow2")
    put_decoy "$ADMIN" "$BACKUPS/$VM/20200101-000000/vda.qcow2"
    expect 0 on "$ADMIN" install -d -m 777 /srv/vms/restored
    hactl pool show restored &>/dev/null || expect 0 hactl pool add restored --dir /srv/vms/restored
    expect 0 hactl config set backup-dir "$BACKUPS"
    act "its group keeps $keep chains" hactl group set default "backup_keep=$keep"
    back_up
}

step_vm_backup() { back_up; }
step_vm_backup_cut() {
    ballast
    note_acknowledged
    act "an admin begins a backup" hactl vm backup "$VM" --wait=no
    wait_drawn 60
    fault_power "$FROM"
    until_true 60 "$FROM is missed" eval '! hactl_ready'
    mend
}
step_vm_backup_stopped() {
    fit_for_snapshots
    act "an admin stops it" hactl vm stop "$VM" --force
    back_up
    act "and starts it" hactl vm start "$VM"
}
step_vm_restore() {
    local time_s disk
    fit_for_snapshots
    act "an admin stops it" hactl vm stop "$VM" --force
    forget_snapshots "$VM"
    time_s=$(backups_json "$VM" '.backups[-1].time_s')
    act "restores its last backup" hactl vm restore "$VM" --pool restored
    act "and starts it" hactl vm start "$VM"
    until_true 240 "the VM runs" at_rest "$VM"
    for disk in vda vdb; do assert_has_records "$VM" "$disk" "$(acknowledged_before "$time_s")"; done
    lab ticks reset
    DIR=/srv/vms
}

# The last check of a round. These rounds have no clones.
assert_clones() {
    local time_s disk n=0
    back_up
    for time_s in $(backups_json "$VM" '.backups[].time_s'); do
        expect 0 hactl vm restore "$VM" --as copy --pool restored --at "$(date -d "@$time_s" '+%F %T')"
        for disk in vda vdb; do
            records_in "$ADMIN" "$(file_of_disk copy "$disk")" >"$WORK/written"
            [[ -s $(acknowledged_before "$time_s") && ! $(comm -23 "$(acknowledged_before "$time_s")" "$WORK/written") ]] ||
                broken "$disk of the backup from $time_s lacks acknowledged records"
        done
        expect 0 hactl vm remove copy --remove-disks --yes
        n=$((n + 1))
    done
    say "$n backups restore with all their records"
}
