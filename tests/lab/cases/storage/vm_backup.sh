#!/bin/bash
# `hactl vm backup` and `vm restore`, by the commands of docs/vm-backup.md. Each restore is compared with what the VM had.
#
#   vm_backup.sh [PART...]    parts: up chain damage images restore legacy schedule ended firmware full hang scratch
#                             Each needs `up` and `chain`.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-vmbackup}
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "$0")/../common/lib.sh"
# shellcheck source=tests/lab/cases/common/disks_lib.sh
source "$CASES/common/disks_lib.sh"
# shellcheck source=tests/lab/cases/common/backup_lib.sh
source "$CASES/common/backup_lib.sh"
# shellcheck source=tests/lab/cases/common/images_lib.sh
source "$CASES/common/images_lib.sh"

# shellcheck disable=SC2034 # begin's and lab_up's
VMS=() ALSO=(--also ovmf --also swtpm --also swtpm-tools)
WHOLE_RUN=$(($# == 0))
EXPECTED=/srv/shared/expected
eval "small_$(declare -f cleanup)"
cleanup() { small_cleanup && { ((!WHOLE_RUN)) || lab down; }; }

refused() { # STATUS TEXT ARGUMENT...
    expect "$1" hactl "${@:3}"
    expect_err "$2"
    say "$(<"$WORK/err")"
}
guest_does() { # QEMU_IO_COMMAND: through the guest's device, and in the file to compare with
    expect 0 on "$(vm_node web1)" virsh qemu-monitor-command web1 --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"$1\""
    expect 0 on "$ADMIN" qemu-io -f raw -c "$1" "$EXPECTED"
}
write_more() { guest_does "write -f -P $((1 + RANDOM % 255)) $((8 + RANDOM % 40))M 1536k"; }
backs_up() { # KIND [OPTION...]
    local host
    for host in $(hosts); do # as another VM leaves it in a power cut
        on "$host" sh -c 'for id in $(virsh list --id); do mkdir -p -m 700 "/var/lib/libvirt/qemu/domain-$id-another"; done'
    done
    expect 0 hactl vm backup web1 "${@:2}"
    expect_out "^$1 backup of web1 in "
}
assert_content() { expect 0 on "$ADMIN" runuser -u libvirt-qemu -- qemu-img compare -U "$(file_of_disk "$1" vda)" "${2:-$EXPECTED}"; } # VM [FILE]
assert_restores() { # [FILE [OPTION...]]
    expect 0 hactl vm restore web1 --as copy --pool squash "${@:2}"
    assert_content copy "${1-}"
    expect 0 hactl vm remove copy --remove-disks --yes
}
overdue() { { hactl status --json || true; } | jq -e --arg who "$1" --arg text "${2-}" 'any(.problems[]; .kind == "backup-overdue" and .subject == $who and (.text | test($text)))'; }
has_problem() { { hactl status --json || true; } | jq -e --arg id "$1" 'any(.problems[]; .kind == $id)'; }
tick() { on "$1" systemctl start hactl-backup.service; }
last_chain() { echo "$BACKUPS/web1/$(backups_json web1 '.backups[-1].chain')"; }

part_up() {
    lab down
    begin
    expect 0 hactl pool add squash --dir /srv/squash
    make_image node1 "$EXPECTED" raw
    lab guest xml web1 --kind tiny --disk none --off 0 | on node1 sh -c 'cat >/tmp/web1.xml'
    expect 0 on node1 hactl vm add --xml /tmp/web1.xml --stopped
    expect 0 hactl vm disk add web1 64M
    expect 0 hactl vm start web1
    refused 5 "config set backup-dir" vm backup web1
    expect 0 hactl config set backup-dir "$BACKUPS"
    refused 1 "does not exist" vm backup web1
    expect 0 hactl config set backup-dir /var/tmp
    refused 5 "own disk" vm backup web1
    expect 0 hactl config set backup-dir "$BACKUPS"
    on node1 mkdir "$BACKUPS"
}

part_chain() {
    local first
    ADMIN=$(other_than "$(vm_node web1)")
    mark_ticks
    guest_does 'write -f -P 9 1M 2M'
    backs_up full
    [[ ! -s $WORK/err ]] || fail "it has warned: $(<"$WORK/err")"
    on "$ADMIN" cp "$EXPECTED" "$EXPECTED.first"
    first=$(backups_json web1 '.backups[0].time_s | strflocaltime("%F %T")')
    write_more
    guest_does 'write -f -z 1M 1M'
    backs_up incremental
    expect 0 hactl migrate web1
    write_more
    expect 0 hactl vm backup web1 --json
    jq -e '.vms[0].text | startswith("incremental")' "$WORK/out" >/dev/null || fail "the JSON is $(<"$WORK/out")"
    expect 0 hactl vm verify-backup web1
    assert_restores
    assert_restores "$EXPECTED.first" --at "$first"
    refused 4 "from that time or before" vm restore web1 --as copy --at 2020-01-01
    assert_no_restart
    hactl vm backups
}

part_damage() {
    local file before
    file=$(last_chain)/vda.inc.virtnbdbackup.1.data before=$(on "$ADMIN" ls /srv/squash)
    on "$ADMIN" sh -c "cp $file /tmp/good && printf x | dd of=$file bs=1 seek=70000 conv=notrunc status=none"
    refused 1 "$file is damaged" vm verify-backup web1
    refused 1 "$file is damaged" vm restore web1 --as copy
    on "$ADMIN" rm "$file"
    refused 1 "$file is damaged or missing" vm restore web1 --as copy
    on "$ADMIN" cp /tmp/good "$file"
    [[ $(on "$ADMIN" ls /srv/squash) == "$before" ]] || fail "a failed restore has left a volume"
    assert_restores
}

# A stopped VM, and a running one with a raw disk, are copied with qemu-img.
part_images() {
    write_more
    expect 0 hactl vm stop web1 --force
    backs_up full
    assert_restores
    make_image "$ADMIN" /srv/vms/second.raw raw
    expect 0 on "$ADMIN" qemu-io -f raw -c 'write -P 7 3M 1M' /srv/vms/second.raw
    expect 0 hactl vm start web1
    expect 0 edit_vm web1 "s|</devices>|$(disk_xml /srv/vms/second.raw raw vdb)&|"
    refused 1 "its definition has vda vdb" vm backup web1
    expect 0 hactl vm restart web1 --force
    write_more
    backs_up full
    expect_err "same storage as disk vdb"
    no_backup_job web1 || fail "libvirt's job is left"
    expect 0 hactl vm restore web1 --as copy --pool squash
    assert_content copy
    expect 0 on "$ADMIN" sh -c "runuser -u libvirt-qemu -- qemu-img convert -O raw $(file_of_disk copy vdb) /tmp/vdb && cmp /tmp/vdb /srv/vms/second.raw"
    expect 0 hactl vm remove copy --remove-disks --yes
    expect 0 edit_vm web1 ':a; N; $!ba; s|<disk [^<]*<driver [^<]*<source [^<]*second.raw[^<]*<target [^<]*</disk>||'
    expect 0 hactl vm restart web1 --force
}

identity_of() { on "$(vm_node "$1")" virsh dumpxml "$1" --xpath '//uuid | //mac' | xargs; }
part_restore() {
    local old identity
    backs_up full
    old=$(file_of_disk web1 vda) identity=$(identity_of web1)
    on "$ADMIN" cp "$EXPECTED" "$EXPECTED.saved"
    write_more
    refused 5 "hactl vm stop web1" vm restore web1
    expect 0 hactl vm stop web1 --force
    expect 0 hactl vm restore web1
    expect_out "is stopped; its former disks were kept: $old"
    expect 0 on "$ADMIN" runuser -u libvirt-qemu -- qemu-img compare "$old" "$EXPECTED"
    on "$ADMIN" cp "$EXPECTED.saved" "$EXPECTED"
    assert_content web1
    expect 0 hactl vm start web1
    write_more
    backs_up full

    say "as on a new cluster, which has only the directory"
    expect 0 hactl vm stop web1 --force
    expect 0 hactl vm remove web1 --remove-disks --yes
    expect 0 hactl config unset backup-dir
    expect 0 hactl vm restore web1 --dir "$BACKUPS"
    expect 0 hactl vm restore web1 --dir "$BACKUPS" --as twin
    expect 0 hactl config set backup-dir "$BACKUPS"
    assert_content web1
    expect 0 hactl vm start web1 twin
    [[ $(identity_of web1) == "$identity" ]] || fail "web1 has become $(identity_of web1)"
    [[ ! $(comm -12 <(identity_of twin | xargs -n 1 | grep '[-:]' | sort) <(xargs -n 1 <<<"$identity" | sort)) ]] || fail "twin shares a part of $identity"
    expect 0 hactl vm stop twin --force
    expect 0 hactl vm remove twin --remove-disks --yes
}

part_legacy() {
    for _ in 0 1; do
        write_more
        expect 0 on "$(vm_node web1)" /usr/share/hactl/backup-vm web1 /srv/vms/old/web1
    done
    expect 0 hactl vm backups --dir /srv/vms/old
    expect_out "web1 .* incremental"
    assert_restores "$EXPECTED" --dir /srv/vms/old
}

age_backups() { # HOURS
    # shellcheck disable=SC2016
    on "$ADMIN" bash -c 'for file in "$1"/web1/*/hactl-backup.*; do mv "$file" "${file%.*}.$((${file##*.} - $2 * 3600))"; done' - "$BACKUPS" "$1"
}
part_schedule() {
    local host before
    for host in $(hosts); do
        on "$host" sh -c "sed -i 's|^#textfile=.*|textfile=/run/hactl.prom|' /etc/hactl/hactl.conf && systemctl restart hactld"
    done
    until_true 120 "hactl is ready again" hactl_ready
    host=$(vm_node web1) before=$(backups_json web1 '.backups | length')
    expect 0 hactl config set backup-window "$(date -u -d '+3 hours' +%H:00)-$(date -u -d '+4 hours' +%H:00)"
    age_backups 48
    on "$ADMIN" sh -c "mkdir $BACKUPS/web1/20200101-000000 && echo 'the only copy' >$BACKUPS/web1/20200101-000000/vda.qcow2"
    expect 0 hactl group set default backup_every_h=24 backup_keep=2
    tick "$host"
    until_true 60 "the backup is overdue" overdue web1 "48 hours old"
    expect 1 hactl check --format=nagios
    expect_out backup-overdue
    until_true 60 "the metrics count it" eval 'on "$(leader)" grep -qx "hactl_backups_overdue 1" /run/hactl.prom'
    [[ $(backups_json web1 '.backups | length') == "$before" ]] || fail "a backup was made outside the window"
    expect 0 hactl config unset backup-window
    tick "$host"
    until_true 60 "it is no longer overdue" eval '! overdue web1'
    [[ $(chains_of web1) == 2 ]] || fail "these are not two chains: $(hactl vm backups)"
    assert_decoy "$ADMIN" "$BACKUPS/web1/20200101-000000/vda.qcow2"
    assert_restores

    say "the VM's new host goes on with the chain"
    expect 0 hactl migrate web1
    host=$(vm_node web1) before=$(backups_json web1 '.backups | length')
    tick "$host"
    [[ $(backups_json web1 '.backups | length') == "$before" ]] || fail "a backup was made that was not due"
    age_backups 25
    tick "$host"
    [[ $(backups_json web1 '.backups[-1].kind') == incremental ]] || fail "the timer has not continued the chain: $(hactl vm backups)"

    on "$host" systemctl stop hactl-backup.timer
    until_true 90 "the timer is missed" overdue "$host" "timer is not active"
    expect 0 on "$host" sh -c "$(hactl status --json | jq -r '.problems[] | select(.kind == "backup-overdue") | .commands[0]')"
    until_true 90 "the timer is back" eval "! overdue $host"
    expect 0 hactl group set default backup_every_h=0 backup_keep=0
}

begin_held() { # sets HELD and JOB
    HELD=$(vm_node web1) ADMIN=$(other_than "$HELD")
    hold_backups "$HELD"
    JOB=$(hactl vm backup web1 --wait=no --json | jq -r .job)
    until_true 120 "the backup has begun" backup_is_held "$HELD"
    release_backups "$HELD"
}
part_ended() {
    mark_ticks
    begin_held
    refused 5 "wait for that job" vm backup web1
    expect 0 hactl job cancel "$JOB"
    until_true 60 "libvirt's job has ended" no_backup_job web1
    write_more
    backs_up full

    begin_held
    on "$HELD" systemctl kill --signal KILL --kill-whom main "hactl-job-$JOB.service"
    until_true 60 "libvirt's job has ended with the worker" no_backup_job web1
    write_more
    until_true 60 "the job is a problem" has_problem job-interrupted
    backs_up full
    until_true 60 "the new backup has ended the interrupted job" eval '! has_problem job-interrupted'

    begin_held
    on "$HELD" systemctl --no-block reboot
    until_true 120 "the VM has left" eval "at_rest web1 && ! rests_on web1 $HELD"
    until_true 240 "$HELD is back" eval "hactl node list --json | jq -e 'all(.nodes[]; .state == \"online\" and .agent and .drain == \"none\")'"
    expect 0 hactl job show "$JOB"
    expect_out canceled

    begin_held
    expect 0 hactl alert raise "$HELD" --severity critical
    until_true 120 "the VM was evacuated" eval "at_rest web1 && ! rests_on web1 $HELD"
    expect 1 hactl job follow "$JOB"
    expect_err "being evacuated"
    expect 0 hactl alert clear "$HELD"
    assert_no_restart
    write_more
    backs_up full
    assert_restores
}

VARIABLES=/var/lib/libvirt/qemu/nvram
tpm_was_made() { on "$(vm_node "$1")" grep -q 'Starting vTPM manufacturing' "/var/log/swtpm/libvirt/qemu/$1-swtpm.log"; }
part_firmware() {
    local host
    lab guest xml uefi1 --memory 256 --disk none --bridge none | sed -E '
        s|<kernel>.*|<loader readonly="yes" type="pflash">/usr/share/OVMF/OVMF_CODE_4M.fd</loader><nvram template="/usr/share/OVMF/OVMF_VARS_4M.fd"/>|
        /<cmdline>/d
        s|<memballoon.*|&<tpm model="tpm-tis"><backend type="emulator" version="2.0"/></tpm>|' | on "$ADMIN" sh -c 'cat >/tmp/uefi1.xml'
    expect 0 hactl vm add --xml /tmp/uefi1.xml --stopped
    expect 0 hactl vm disk add uefi1 8M
    expect 0 hactl vm start uefi1
    host=$(vm_node uefi1)
    until_true 60 "the hosts have its firmware state" on "$host" sh -c 'ls /var/lib/hactl/firmware/*'
    expect 0 hactl vm backup uefi1
    expect 0 hactl vm stop uefi1 --force
    expect 0 hactl vm restore uefi1 --as uefi2
    expect 0 hactl vm start uefi2
    ! tpm_was_made uefi2 || fail "the copy has got a new TPM"
    expect 0 on "$(vm_node uefi2)" test -s $VARIABLES/uefi2_VARS.fd
    expect 0 hactl vm restore uefi1
    expect 0 hactl vm start uefi1
    expect 0 hactl vm stop uefi1 uefi2 --force
}

use_small_directory() {
    serve_small_export 64M
    hactl pool show small &>/dev/null || add_pool small small
    expect 0 hactl config set backup-dir "$SMALL"
}
part_full() {
    use_small_directory
    mark_ticks
    backs_up full
    guest_does 'write -f -P 3 8M 48M'
    dd if=/dev/zero of="$WORK/export/filler" bs=1M count=24 status=none
    refused 1 "$SMALL is full" vm backup web1
    no_backup_job web1 || fail "libvirt's job is left"
    [[ $(on "$ADMIN" ls "$SMALL/web1" | wc -l) == 1 ]] || fail "the failed full backup is left: $(on "$ADMIN" ls "$SMALL/web1")"
    expect 0 hactl vm verify-backup web1
    assert_no_restart
}

part_hang() {
    use_small_directory
    on "$ADMIN" rm -rf "$SMALL/filler" "$SMALL/web1"
    mark_ticks
    begin_held
    kill -STOP "$(<"$WORK/server")"
    write_more
    hactl job follow "$JOB" 2>"$WORK/said" && fail "the backup has succeeded"
    until_true 60 "libvirt's job has ended" no_backup_job web1
    kill -CONT "$(<"$WORK/server")"
    say "$(<"$WORK/said")"
    grep -q "has not responded" "$WORK/said" || fail "that is not the reason"
    assert_no_restart
    expect 0 hactl config set backup-dir "$BACKUPS"
    backs_up full
}

part_scratch() {
    guest_does 'write -f -P 4 8M 48M'
    expect 0 on "$(vm_node web1)" mount -t tmpfs -o mode=1777,size=64m scratch /var/tmp
    mark_ticks
    begin_held
    guest_does 'write -f -P 5 8M 48M'
    expect 1 hactl job follow "$JOB"
    expect_err "/var/tmp on the VM's host is filling up"
    until_true 60 "libvirt's job has ended" no_backup_job web1
    until_true 60 "the scratch file is gone" on "$HELD" sh -c '[ -z "$(ls /var/tmp)" ]'
    [[ $(on "$HELD" virsh domstate web1) == running ]] || fail "the VM was paused"
    expect 0 on "$HELD" umount /var/tmp
    assert_no_restart
    backs_up full
    assert_restores
}

(($#)) || set -- up chain damage images restore legacy schedule ended firmware full hang scratch
for part; do
    say "$part"
    "part_$part"
done
