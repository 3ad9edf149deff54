# shellcheck shell=bash
# The rounds of `campaign --rbd`: those of data.sh, with a VM whose disks begin as volumes of an RBD pool. Ceph runs on the lab's server.
# shellcheck disable=SC2034,SC2153 # data.sh shares these variables
# shellcheck source=/dev/null
source "$CASES/common/ceph_lib.sh"

STEPS=(backup restart move move_cancelled move_broken drain failover storage_move storage_move_cancelled storage_move_broken storage_move_off
    disk_add disk_grow rename snapshot_create snapshot_delete snapshot_revert snapshot_create_cut snapshot_delete_cut snapshot_revert_cut)
POOL=rbd://hactl-pool-fast/vms

rbd() { ceph_on server rbd --pool vms "$@"; }
lab_up() {
    lab up --hosts "$HOSTS" --package "$(package)" --also ceph-common
    lab server ceph-mon ceph-osd
    expect 0 ceph_up server 10.73.0.254
}
add_pool() {
    hactl pool show fast &>/dev/null && return
    ceph_on server ceph config generate-minimal-conf | on "$ADMIN" sh -c 'cat >/root/ceph.conf'
    ceph_on server ceph auth get client.libvirt 2>/dev/null | on "$ADMIN" sh -c 'cat >/root/libvirt.keyring'
    expect 0 hactl pool add fast --rbd vms --conf /root/ceph.conf --keyring /root/libvirt.keyring
}
pool_is_usable() { hactl pool list --json | jq -e --arg key "$POOL" '.pools[] | select(.name == $key) | all(.nodes[]; .state == "ok" or .state == "slow")'; }

new_vm() {
    local image
    DIR=/srv/vms
    add_pool
    until_true 120 "every host can use the pool" pool_is_usable
    for image in $(rbd ls); do
        until_true 60 "the snapshots of $image are deleted" rbd snap purge --no-progress "$image"
        until_true 60 "$image is deleted" rbd rm --no-progress "$image"
    done
    until_true 120 "$ADMIN has mounted /srv/vms" on "$ADMIN" mountpoint -q /srv/vms
    on "$ADMIN" sh -c 'rm -rf /srv/vms/a && mkdir /srv/vms/a'
    act "a VM with two RBD volumes is added" true
    add_writer "$ADMIN" "$VM" '' --stopped
    for _ in vda vdb; do expect 0 hactl vm disk add "$VM" 64M --pool fast; done
    expect 0 hactl vm start "$VM"
    await_writes "$VM"
    DECOYS=("server $VM-vda" "server $VM-vdb-000000")
    for image in "${DECOYS[@]}"; do echo 'the only copy' | ceph_on server rbd import --no-progress - "vms/${image#* }"; done
}
assert_decoy() { [[ $(rbd export --no-progress "$2" - | tr -d '\0') == 'the only copy' ]] || broken "the image $2 was deleted, renamed or overwritten"; }

is_in_ceph() { [[ $(image_of "$VM" "$1") == vms/* ]]; } # DISK
other_directory() { is_in_ceph vdb && echo /srv/vms/a || echo fast; }
step_disk_add() { act "an admin adds a disk" hactl vm disk add "$VM" 64M --pool fast; }

fit_for_snapshots() {
    ! on "$FROM" virsh domblklist "$VM" | grep -q /srv/vms/ || act "an admin moves all disks to Ceph" hactl storage move "$VM" --to fast --remove-source
    until_true 240 "the VM runs" at_rest "$VM"
    await_writes "$VM"
}

# The host that rolls back loses its power between the two disks.
step_snapshot_revert_cut() {
    local host command disk
    fit_for_snapshots
    acknowledged "$VM" >"$WORK/in-snapshot"
    take_snapshot
    for host in $(hosts); do
        on "$host" sh -c 'cat >/usr/local/sbin/rbd && chmod +x /usr/local/sbin/rbd && sync /usr/local/sbin/rbd' <<'SCRIPT'
#!/bin/sh
case "$*" in *rollback*-vdb-*) touch /run/rolling-back && exec sleep infinity ;; esac
exec /usr/bin/rbd "$@"
SCRIPT
    done
    hactl snapshot revert "$VM" "h$SERIAL" --yes >>"$WORK/log" 2>&1 &
    command=$!
    until_true 120 "the revert comes to the second disk" rolling_host
    host=$(rolling_host)
    act "and reverts to it; between the disks" true
    fault_power "$host"
    ADMIN=$(other_than "$host")
    until_true 60 "$host is missed" eval '! hactl_ready'
    mend
    wait "$command" || true # it was cut off
    for host in $(hosts); do
        on "$host" rm /usr/local/sbin/rbd
        ! on "$host" pgrep -f -- "-name guest=$VM," || broken "the VM runs on $host from disks of different ages"
    done
    until_true 120 "the revert is repeated" hactl snapshot revert "$VM" "h$SERIAL" --force --yes
    act "and repeats the revert" hactl vm start "$VM"
    until_true 240 "the VM runs" at_rest "$VM"
    for disk in vda vdb; do assert_has_records "$VM" "$disk" "$WORK/in-snapshot"; done
    lab ticks reset
}
rolling_host() {
    local host
    for host in $(hosts); do ! on "$host" test -e /run/rolling-back || { echo "$host" && return; }; done
    return 1
}
