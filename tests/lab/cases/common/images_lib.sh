# shellcheck shell=bash
# Older definitions, a second path to an export, and a pool that can be filled. Sourced after disks_lib.sh.
SMALL=/srv/hactl/small

save_definition() { on node1 sh -c "mkdir -p /tmp/images && cd /tmp/images && rm -rf $1 && hactl export --definitions $1 >$1.yaml"; }
restore_definition() { # NAME VM
    remove_vm "$2"
    expect 0 on node1 hactl apply -f "/tmp/images/$1.yaml" --overwrite --allow-local-disk
}
# The command that the refusal of a start names.
start_remedy() { { hactl explain "$1" || true; } | grep -oE "the definition [^;]*; run '[^']*'" | sed -n "1s/.*'\(.*\)'/\1/p"; }
start_as_advised() { # VM
    until_true 120 "$1 runs, or its start is refused with a remedy" eval "at_rest $1 || start_remedy $1"
    at_rest "$1" >/dev/null || expect 0 on "$ADMIN" sh -c "$(start_remedy "$1")"
    until_true 120 "$1 runs" at_rest "$1"
}

add_pool() { # NAME EXPORT
    local host
    for host in $(hosts); do on "$host" sh -c 'cat >/sbin/mount.nfs && chmod 755 /sbin/mount.nfs' <"$CASES/../host/mount.nfs"; done
    expect 0 hactl pool add "$1" --nfs "10.73.0.100:/$2"
}
cleanup() {
    [[ ! -s $WORK/server ]] || kill "$(<"$WORK/server")"
    ! mountpoint -q "$WORK/export" || umount --lazy "$WORK/export"
}
serve_small_export() { # SIZE
    local host rename='s|24010|24019|; s|\bvms\b|small|g'
    [[ ! -d $WORK/export ]] || return 0
    mkdir "$WORK/export"
    mount -t tmpfs -o "size=$1" tmpfs "$WORK/export"
    sed "s|option directory .*|option directory $WORK/export|; $rename" "${WHOLE%/*}/run/nas-vms.vol" >"$WORK/small.vol"
    on storage glusterfsd --volfile="$WORK/small.vol" --pid-file="$WORK/server" --log-file="$WORK/server.log" </dev/null
    for host in $(hosts); do on "$host" sh -c "sed '$rename' /etc/glusterfs/vms.vol >/etc/glusterfs/small.vol"; done
    until_true 30 "the export is served" on storage sh -c 'ss -Hltn sport = :24019 | grep .'
}
fill_small_pool() { expect 1 dd if=/dev/zero of="$WORK/export/filler" bs=4k; }
free_small_pool() { expect 0 on "$ADMIN" rm $SMALL/filler; } # GlusterFS has made a hard link to it
remove_small_pool() {
    local host
    expect 0 hactl pool remove small
    for host in $(hosts); do until_true 60 "$host has unmounted the pool" eval "! on $host grep $SMALL /proc/mounts"; done
}
