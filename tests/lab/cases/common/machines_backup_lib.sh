# shellcheck shell=bash
# The parts `backup` and `lvm_backup` of machines.sh: `hactl vm backup` under AppArmor, of an image on an export with root_squash and of a volume.
# shellcheck disable=SC2016,SC2034 # scripts for the machines are in single quotes; machines.sh reads the variables

VM_BACKUPS=/srv/vms/vm-backups

use_backup_dir() {
    expect 0 on "$ADMIN" sh -c "rm -rf $VM_BACKUPS && mkdir -m 700 $VM_BACKUPS"
    expect 0 hactl config set backup-dir $VM_BACKUPS
}
has_backups() { hactl vm backups "$1" --json | jq -e --argjson n "$2" '.backups | length == $n'; } # VM N
# restored_runs_after VM RECORD: the guest continues behind the last record on its disk.
restored_runs_after() {
    local first
    SINCE=$(lab ticks now)
    start_vm "$1"
    until_true 300 "$1 writes" guest_json "$1" '.boot_ids[-1].records.first'
    first=$(guest_json "$1" '.boot_ids[-1].records.first')
    ((first > $2)) || broken "the restored $1 continues with record $first, but $2 had been acknowledged"
    say "the restored $1 continues with record $first; $2 had been acknowledged before the backup"
}

# It ends with new machines, as the cluster of another site.
part_backup() {
    local acknowledged
    begin squash1
    use_backup_dir
    expect 0 hactl group set default backup_every_h=1
    until_true 900 "the timer has made a backup" has_backups squash1 1
    cut_power
    recover
    begin squash1
    acknowledged=$(last_record squash1)
    expect 0 on "$ADMIN" bash -c 'for file in "$1"/squash1/*/hactl-backup.*; do mv "$file" "${file%.*}.$((${file##*.} - 7200))"; done' - $VM_BACKUPS
    until_true 900 "the timer of the VM's new host has made a backup" has_backups squash1 2
    expect 0 hactl group set default backup_every_h=0
    expect 0 hactl vm stop squash1 --force
    expect 0 hactl vm backup squash1
    on "$ADMIN" tar -C $VM_BACKUPS -c . >"$WORK/backups.tar"

    ADMIN=node1
    part_up
    part_cluster
    on storage sh -c "mkdir -m 700 $VM_BACKUPS && tar -C $VM_BACKUPS -x" <"$WORK/backups.tar"
    lab guest xml squash1 --disk squash >/dev/null # puts the guest's kernel on the hosts
    expect 0 hactl pool add squash --dir /srv/squash
    expect 0 hactl vm verify-backup squash1 --dir $VM_BACKUPS
    expect 0 hactl vm restore squash1 --dir $VM_BACKUPS --at "$(hactl vm backups squash1 --dir $VM_BACKUPS --json | jq -r '.backups[1].time_s | strflocaltime("%F %T")')"
    restored_runs_after squash1 "$acknowledged"
    expect 0 hactl vm stop squash1 --force
    expect 0 hactl vm remove squash1 --remove-disks --yes
    expect 0 hactl pool remove squash
    lab ticks reset
}

# Once while it runs, and once stopped, when its volume is inactive.
part_lvm_backup() {
    local acknowledged former
    begin lv1
    use_backup_dir
    acknowledged=$(last_record lv1)
    expect 0 hactl vm backup lv1
    former=$(hactl vm devices lv1 --json | jq -r '.disks[0].source')
    [[ $former == /dev/* ]] || fail "lv1 is on $former"
    expect 0 hactl vm stop lv1 --force
    expect 0 hactl vm restore lv1
    expect 0 hactl vm backup lv1
    expect 0 hactl volume remove "$former" --yes
    former=$(hactl vm devices lv1 --json | jq -r '.disks[0].source')
    expect 0 hactl vm restore lv1
    expect 0 hactl volume remove "$former" --yes
    restored_runs_after lv1 "$acknowledged"
    expect 0 hactl vm stop lv1 --force
    lab ticks reset
}
