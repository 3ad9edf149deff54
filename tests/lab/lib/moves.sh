# shellcheck shell=bash
# The rounds of `campaign --moves`. ci has its disk on one host, web in a directory of all, and busy writes faster than a slow link carries.
VMS=(ci web busy)
IMAGE=/var/lib/libvirt/images/ci.img
SHARED=/srv/shared
WRITTEN=8192 # the guests write below it

add_vms() {
    local host vm
    if vm_json 'any(.vms[]; .name == "ci" and .managed)' >/dev/null; then return; fi
    lab guest xml ci --disk local >"$WORK/ci"
    lab guest xml web --disk shared | sed "s|$SHARED/web.img|$SHARED/a/web.img|" >"$WORK/web"
    lab guest xml busy --dirty 40 | with_postcopy >"$WORK/busy"
    for host in $(hosts); do on "$host" rm -f "$IMAGE"; done
    on "$ADMIN" sh -ec "cd $SHARED; rm -rf a b; mkdir a b; head -c 64M /dev/urandom >data; cp data a/web.img; cp data $IMAGE"
    for vm in "${VMS[@]}"; do
        on "$ADMIN" sh -c "cat >/tmp/$vm.xml" <"$WORK/$vm"
        hactl vm add --allow-local-disk --xml "/tmp/$vm.xml" >/dev/null
    done
}
disk_of() { on "$(vm_node "$1")" virsh domblklist "$1" | awk '$1 == "vda" { print $2 }'; }

# ---- a move: from FROM to TO, up to a drawn moment ----

asked() { until_true 120 "hactl takes it: $*" hactl "$@" --wait=no; } # hosts that came back may still be looked at
migrate_and_follow() { until_true 120 "hactl migrates $1" is_taken "arrived $TO $1" hactl migrate "$@" --to "$TO"; } # VM OPTION...
move_ci() {
    lab shape "$TO" cluster 200mbit
    migrate_and_follow ci --copy-storage
    act "ci moves from $FROM to $TO with its disk" true
    wait_drawn 90
}
move_web() {
    local to=$SHARED/a
    [[ $(disk_of web) != "$to"/* ]] || to=$SHARED/b
    TO=$FROM
    asked storage move web --to "$to" --bandwidth 12 --allow-local-disk --remove-source
    act "$FROM copies the disk of web to $to" true
    wait_drawn 60
}
move_busy() {
    lab shape "$TO" cluster 25mbit # at twice that, its dirty pages nearly fit into the longer pause before post-copy
    migrate_and_follow busy --policy never-throttle
    act "busy moves from $FROM to $TO" true
    # shellcheck disable=SC2016
    on "$FROM" timeout $((90 * $(slowness))) \
        sh -c 'while state=$(virsh domstate busy --reason); do case $state in *post-copy*) exit ;; esac; sleep 0.1; done; false' ||
        fail "the migration of busy has not reached post-copy"
    act "and is in post-copy" true
    POSTCOPY_MS=$(lab ticks now)
    wait_drawn 20
}

# ---- what goes wrong, besides that of faults.sh ----

fault_kill_qemu() {
    # shellcheck disable=SC2016
    excusing "$2" "$1" '' act "QEMU of $2 on $1 is killed" on "$1" sh -c 'kill -KILL "$(cat "/run/libvirt/qemu/$1.pid")"' sh "$2"
}
fault_restart_libvirtd() { act "libvirtd of $1 is restarted" on "$1" timeout 120 systemctl restart libvirtd; }
fault_cancel() { act "an admin cancels it" hactl "$([[ $2 == web ]] && echo storage || echo migrate)" cancel "$2"; }

# ---- afterwards ----

# QEMU 7.2 does not take every broken post-copy up again (docs/migration-tuning.md, "Post-copy").
postcopy_remedy() { hactl status --json | jq -er '.problems[] | select(.kind == "vm-postcopy-broken") | .commands[-1]'; }
run_or_told() { all_run || { ((SECONDS > $1)) && postcopy_remedy; }; } # NOT_BEFORE
end_postcopy() {
    local remedy
    until_true 300 "all VMs run, or hactl says what to do" run_or_told $((SECONDS + 90))
    if remedy=$(postcopy_remedy); then act "an admin on $TO: $remedy" on "$TO" sh -c "$remedy"; fi
}
left_over() {
    local host at
    at=$(vm_node ci)
    for host in $(hosts); do
        on "$host" sh -c 'find /var/lib/hactl/disks /var/lib/hactl/carried -type f 2>/dev/null; true' | sed "s/^/$host:/"
        [[ $host == "$at" ]] || ! on "$host" test -e "$IMAGE" || echo "$host:$IMAGE"
    done
    on "$ADMIN" find "$SHARED/a" "$SHARED/b" -type f ! -path "$(disk_of web)"
}
none_left() { [[ -z $(left_over) ]]; }
judge_disks() {
    local vm host
    (until_true 180 "nothing is left of a copy" none_left) || fail "left: $(left_over)"
    for vm in ci web; do
        on "$(vm_node "$vm")" cmp -i "$WRITTEN" "$(disk_of "$vm")" "$SHARED/data" || fail "the disk of $vm is not whole"
    done
    for host in $(hosts); do on "$host" sh -c "rm -f $IMAGE.moved-*"; done
}

round() { # SEED
    local vm what at
    excuses_begin
    claims_begin
    POSTCOPY_MS=''
    draw_from "$1"
    begin
    acts_begin
    pick vm "${VMS[@]}"
    pick what power power kill_qemu kill_libvirtd restart_libvirtd kill_hactld cut_cluster cut_storage cancel
    FROM=$(vm_node "$vm") TO=$(other_than "$FROM") ADMIN=$(other_than "$FROM" "$TO")
    "move_$vm"
    pick at "$FROM" "$TO"
    "fault_$what" "$at" "$vm"
    [[ $what != power ]] || until_true 60 "$at is missed" eval '! hactl_ready'
    wait_drawn 50
    mend
    end_postcopy
    # In post-copy the guest needs both hosts and the link between them.
    [[ ! $POSTCOPY_MS || $what =~ ^(kill_hactld|cut_storage|cancel)$ ]] || excuse busy '' '' "$POSTCOPY_MS"
    judge
    judge_disks
}
