# shellcheck shell=bash
# The part `lvm` of machines.sh: an LVM pool on one iSCSI LUN under multipath. Its steps are parts too, and can be repeated.
# shellcheck disable=SC2016,SC2034 # scripts for the machines are in single quotes; machines.sh reads the variables

LVM_LUN=/dev/disk/by-id/dm-uuid-mpath-360000000000000000e00000000010003
LVM_FILE=/srv/luns/3 # on the storage server
LVM_GROUP=hactl-pool-san
LVM_MIB=512

# ---- what is on the LUN, and what the hosts map ----

# A line "VOLUME FIRST COUNT" for each segment, in sectors of the LUN.
lvm_segments() {
    on "$ADMIN" pvs --devices "$LVM_LUN" --noheadings --nosuffix --units s --segments -o lv_name,pe_start,pvseg_start,pvseg_size,vg_extent_size |
        awk 'NF == 5 { print $1, $2 + $3 * $5, $4 * $5 }'
}
lvm_mapped() { # HOST: the same for its active volumes
    on "$1" dmsetup table | awk '$1 ~ /^hactl--pool--san-/ { sub(/^hactl--pool--san-/, "", $1); sub(/:$/, "", $1); gsub(/--/, "-", $1); print $1, $6, $3 }'
}

lvm_file() { # VOLUME: a device on the storage server that shows the volume's first 16 MiB, which hold the records
    local first count
    read -r _ first count < <(lvm_mapped "$(vm_node lv1)" | grep "^$1 ")
    ((count >= 32768)) || fail "the first segment of $1 is smaller than 16 MiB"
    on storage sh -ec 'losetup --detach-all; losetup --find --show --read-only --offset "$2" "$1"' - "$LVM_FILE" $((first * 512))
}

# Only while no command runs. No sector belongs to two volumes, and every mapping lies in a segment of its own volume.
lvm_assert_apart() {
    local host wrong
    lvm_segments | sort -k2,2n >"$WORK/segments"
    wrong=$(awk '$2 < end { print last, "and", $1 } { end = $2 + $3; last = $1 }' "$WORK/segments")
    [[ -z $wrong ]] || broken "volumes share extents: $wrong"
    for host in "$@"; do
        lvm_mapped "$host" >"$WORK/mapped"
        wrong=$(awk 'FILENAME == ARGV[1] { name[FNR] = $1; from[FNR] = $2; to[FNR] = $2 + $3; next }
            { inside = 0; for (i in name) if (name[i] == $1 && from[i] <= $2 && $2 + $3 <= to[i]) inside = 1; if (!inside) print }' \
            "$WORK/segments" "$WORK/mapped")
        [[ -z $wrong ]] || broken "$host maps space that is not its volume's: $wrong"
    done
}

# The LUN's free space held old data. The guest writes only to the start of its disk.
lvm_assert_zeroed() {
    local dirty
    dirty=$(lvm_segments | grep -v '^hactl-unfinished-' | on storage sh -c 'while read -r name first count; do
        dd if="$1" bs=1M iflag=skip_bytes,count_bytes skip=$((first * 512)) count=$((count * 512)) status=none | grep -qa "old data" && echo "$name"
    done; true' - "$LVM_FILE")
    [[ -z $dirty ]] || fail "these volumes show the LUN's old data: $dirty"
}

lvm_volumes() { hactl volume list --json | jq -e "$@"; }
lvm_only_active_where_used() {
    lvm_volumes --arg host "$(vm_node lv1)" 'all(.volumes[]; .active_on == (if .vm == "lv1" then [$host] else [] end))'
}
lvm_mark() { on "$1" crm_attribute --name hactl-lvm-san --query --quiet; }

# ---- the pool ----

lvm_make_lun() {
    local host
    lab guest xml lun1 --disk iscsi >/dev/null # logs in
    on storage sh -ec '[ ! -e "$1" ] || exit 0
        truncate -s "$2M" "$1"
        yes "old data" | dd of="$1" bs=1M seek=16 count=$(($2 - 17)) iflag=fullblock conv=notrunc status=none
        tgtadm --lld iscsi --op new --mode logicalunit --tid 1 --lun 3 --backing-store "$1"' - "$LVM_FILE" "$LVM_MIB"
    for host in $(hosts); do
        on "$host" test -e "$LVM_LUN" || expect 0 on "$host" iscsiadm -m session --rescan
    done
    for host in $(hosts); do until_true 300 "$host has the LUN" on "$host" test -e "$LVM_LUN"; done
}

lvm_refusals() {
    local path
    path=$(on "$ADMIN" lsblk --inverse --noheadings --list --paths --output NAME "$LVM_LUN" | sed -n 2p)
    expect 5 hactl pool add san --lvm "$path"
    expect_err "single path of a multipath device; use $LVM_LUN"
    on storage sh -c 'printf x | dd of="$1" bs=1 seek=5000000 conv=notrunc status=none' - "$LVM_FILE"
    expect 5 hactl pool add san --lvm "$LVM_LUN"
    expect_err 'holds data'
    expect 0 on "$ADMIN" blkdiscard -fz --length 16M "$LVM_LUN"
}

part_lvm_pool() {
    mend
    lvm_make_lun
    on "$ADMIN" blkid --probe "$LVM_LUN" >/dev/null || lvm_refusals
    expect 0 hactl pool add san --lvm "$LVM_LUN"
    expect_out 'all 2 hosts see the same storage'
}

# ---- volumes, without faults ----

lvm_add_spare() { # NAME: a stopped VM without disks
    vm_json "any(.vms[]; .name == \"$1\")" >/dev/null ||
        echo "<domain type='kvm'><name>$1</name><uuid>$(uuidgen)</uuid><memory unit='MiB'>16</memory>
            <os><type arch='x86_64' machine='pc-i440fx-7.2'>hvm</type></os><devices/></domain>" | hactl vm add --xml - --stopped
}

# A guest makes its whole disk a physical volume. Activating the volume must not bring the guest's group onto the host.
lvm_guest_group() {
    expect 0 on "$ADMIN" sh -ec 'xml="<disk><source dev=\"$1\"/></disk>" hook=/etc/libvirt/hooks/qemu.d/hactl-lvm
        echo "$xml" | $hook spare prepare begin -
        vgcreate --yes --force --config devices/scan_lvs=1 --devices "$1" --physicalextentsize 1M guest "$1"
        lvcreate --config devices/scan_lvs=1 --devices "$1" --activate n --zero n --extents 1 --name root guest
        echo "$xml" | $hook spare release end -
        echo "$xml" | $hook spare prepare begin -
        udevadm settle
        if udevadm info "$1" | grep ID_FS_TYPE || test -e /dev/guest; then exit 1; fi' - "$1"
}

part_lvm_volumes() {
    begin lv1
    [[ $(disk_file lv1) == /dev/* ]] || expect 0 hactl storage move lv1 --to san --remove-source
    expect 0 hactl vm disk grow lv1 vda +4M
    expect 0 hactl migrate lv1 --to "$TO"
    expect 5 hactl volume remove "/dev/$LVM_GROUP/vm-lv1-vda" --yes
    expect_err 'is used by VM lv1'
    lvm_settle
}

part_lvm_unused() {
    local spare=/dev/$LVM_GROUP/vm-spare-vda
    begin lv1
    lab guest image "$WORK/spare.qcow2"
    on "$ADMIN" sh -c 'cat >spare.qcow2' <"$WORK/spare.qcow2"
    expect 0 hactl vm create spare --image spare.qcow2 --disk 20M --pool san --memory 64M --vcpu 1 --network none --stopped
    expect 5 hactl vm disk add spare 1G --pool san
    expect_err 'not enough'
    expect 0 on "$ADMIN" lvchange --activate y --ignoreactivationskip "$spare"
    expect 0 on "$ADMIN" qemu-img compare spare.qcow2 "$spare"
    lvm_guest_group "$spare"
    expect 0 hactl vm remove spare
    expect 5 on "$FROM" hactl volume remove "$spare" --yes
    expect_err "is active on $TO"
    expect 0 on "$TO" dmsetup remove hactl--pool--san-vm--spare--vda
    expect 0 on "$FROM" vgchange --addtag "by-hand-$RANDOM" "$LVM_GROUP"
    expect 0 on "$FROM" hactl volume remove "$spare" --yes
    expect_err 'was changed outside hactl'
    expect 0 hactl events -n 5
    expect_out 'pool san: the volume vm-spare-vda was removed by root'
    lvm_settle
}

# ---- faults ----

# lvm_work HOST SEED [lv1]: changes the pool while $WORK/go-HOST exists. A command may fail, since hosts do.
lvm_work() {
    local ADMIN=$1 name=on-$1 size
    RANDOM=$2
    run() {
        local status=0
        [[ -e $WORK/go-$ADMIN ]] || return 0
        hactl "$@" </dev/null || status=$?
        printf '%(%T)T status %s: hactl %s\n' -1 "$status" "$*"
        ((status == 0)) || sleep 5
    }
    while [[ -e $WORK/go-$ADMIN ]]; do
        size=$((2 + RANDOM % 14))
        if [[ ${3-} ]]; then
            run vm disk grow "$3" vda "+$((1 + RANDOM % 3))M"
            run migrate "$3"
        fi
        [[ ! -e $WORK/go-$ADMIN ]] || lvm_add_spare "$name" || true
        run vm disk add "$name" "${size}M" --pool san
        run vm disk grow "$name" vda "+$((1 + RANDOM % 8))M"
        run vm remove "$name" --remove-disks --yes
    done >>"$WORK/work-$1" 2>&1
}

lvm_remove_orphans() {
    local path
    for path in $(hactl volume list --json | jq -r '[.volumes[] | select(.vm == null and (.path | test("unfinished") | not))][].path'); do
        expect 0 hactl volume remove "$path" --yes
    done
}

lvm_settle() {
    until_true 900 "lv1 runs" all_run
    writes lv1
    BOOTS["lv1"]=$(guest_json lv1 .boots)
    # shellcheck disable=SC2046
    lvm_assert_apart $(hosts)
    lvm_assert_zeroed
    until_true 120 "volumes are active only where their VM runs" lvm_only_active_where_used
    assert_intact 0
}

lvm_is_held_by() { [[ $(lvm_mark "$1") == "held "*" $2" ]]; } # ASKED HOLDER
lvm_await_mark() { # ASKED HOLDER: it is held for seconds only, so a host polls
    on "$1" timeout 600 sh -c 'until crm_attribute --name hactl-lvm-san --query --quiet | grep -q "^held .* $1\$"; do sleep 1; done' - "$2" ||
        fail "$2 never took the lock"
}

# A command and its worker are killed while they have the lock and an unfinished volume. Another host takes over, and removes the volume.
part_lvm_kill() {
    begin lv1
    expect 0 lvm_add_spare spare
    expect 0 on "$FROM" sh -c 'hactl vm disk add spare 8M --pool san & until ls /dev/hactl-pool-san/hactl-unfinished-*; do
        kill -0 $! || exit; sleep 0.1; done 2>/dev/null; kill -KILL $(pgrep -P $!) $!'
    lvm_is_held_by "$TO" "$FROM" || fail "the killed command does not hold the lock: $(lvm_mark "$TO")"
    until_true 120 "$TO has added a disk" hactl vm disk add spare 8M --pool san # the VM's hold ends with the next report
    expect 0 lvm_volumes 'all(.volumes[]; .path | test("unfinished") | not)'
    expect 0 hactl storage move spare --to /srv/vms
    expect_out "kept as /dev/$LVM_GROUP/vm-spare-vda.moved-" # where no older definition finds it
    expect 0 hactl vm remove spare
    lvm_remove_orphans
    lvm_settle
}

lvm_round() {
    local victim=node$((1 + RANDOM % 2)) mover=node$((1 + RANDOM % 2)) aimed=$((RANDOM % 3)) delay=$((20 + RANDOM % 60)) host pids=() seed
    ADMIN=$(other_than "$victim")
    rm -f "$WORK"/work-*
    for host in $(hosts); do
        seed=$RANDOM
        touch "$WORK/go-$host"
        lvm_work "$host" "$seed" "$([[ $host != "$mover" ]] || echo lv1)" &
        pids+=($!)
    done
    sleep "$delay" # the random moment itself
    ((aimed == 0)) || { lvm_await_mark "$ADMIN" "$victim" && sleep $((delay % 5)); }
    SINCE=$(lab ticks now)
    lab power off "$victim"
    rm "$WORK/go-$victim"
    say "$victim lost power; the lock was '$(lvm_mark "$ADMIN")', and lv1 was $(vm_json -r '.vms[] | select(.name == "lv1") | "\(.state) on \(.node)"')"
    until_true 600 "$ADMIN has changed the pool after the fencing" lvm_changed_since "$victim" "$(wc -l <"$WORK/work-$ADMIN")"
    rm "$WORK/go-$ADMIN"
    wait "${pids[@]}"
    grep -HE ' status |^hactl:' "$WORK"/work-* | sed 's/.*work-/   /'
    ! grep 'changed outside hactl' "$WORK"/work-* || broken "the volume group was changed without the lock"
    mend
    for host in $(hosts); do until_true 300 "$host has the LUN" on "$host" test -e "$LVM_LUN"; done
    expect 0 hactl pool add san --lvm "$LVM_LUN" # a change, which removes what is unfinished
    lvm_remove_orphans
    lvm_settle
}
lvm_changed_since() { # VICTIM LINES
    [[ $(fenced_after_s "$1") ]] && tail -n "+$(($2 + 1))" "$WORK/work-$ADMIN" | grep -E 'status 0: hactl vm (disk|remove)'
}

part_lvm_power() {
    local seed=${HACTL_LAB_SEED:-$SRANDOM} round
    say "seed $seed"
    begin lv1
    for ((round = 0; round < ${HACTL_LAB_ROUNDS:-4}; round++)); do
        until_true 900 "both hosts can be fenced" can_fence
        RANDOM=$((seed + round))
        lvm_round
    done
}

part_lvm() {
    part_lvm_pool
    part_lvm_volumes
    part_lvm_unused
    part_lvm_kill
    part_lvm_power
    part_lvm_backup
}
