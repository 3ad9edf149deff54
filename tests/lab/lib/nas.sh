# shellcheck shell=bash
# The file server: two GlusterFS exports that every host mounts, and that behave like hard NFS mounts.
#
# Requests wait for as long as the server is out of reach, and a process that waits for one can't be killed. The server
# keeps the locks of a host that has gone silent for one lease. libvirt accepts the mounts for live migration.

NAS_EXPORTS=(vms squash) # mounted at /srv/NAME; squash maps root to nobody, as NFS does by default
NAS_ADDRESS=10.73.0.100
QEMU_UID=64055 # libvirt-qemu: Debian gives it the same number on every host

nas_lease_s() { echo "${HACTL_LAB_LEASE_S:-30}"; }
nas_port() { if [[ $1 == vms ]]; then echo 24010; else echo 24011; fi; }

nas_up() {
    local name
    for name in "${NAS_EXPORTS[@]}"; do
        mkdir -p "$LAB_DISK/nas/$name"
        nas_server_volume "$name" >"$LAB_DIR/run/nas-$name.vol"
        spawn "$LAB_DIR/log/nas-$name" nsenter --net="$(ns_path storage)" -- \
            glusterfsd --no-daemon --volfile="$LAB_DIR/run/nas-$name.vol" --log-file=/dev/stderr
    done
    chown "$QEMU_UID:$QEMU_UID" "$LAB_DISK/nas/squash"
    for name in "${NAS_EXPORTS[@]}"; do
        wait_until 30 nas_listens "$name" || die "the file server does not start: see $LAB_DIR/log/nas-$name"
    done
}

nas_listens() { [[ -n $(ns_run storage ss -Hltn sport = ":$(nas_port "$1")") ]]; }

# The lease is TCP's: the server probes every second, and drops a client with its locks when that has not answered for so long.
nas_server_volume() {
    cat <<EOF
volume files
    type storage/posix
    option directory $LAB_DISK/nas/$1
    option health-check-interval 0
    option reserve 0
end-volume
volume permissions
    type features/access-control
    subvolumes files
end-volume
volume locks
    type features/locks
    subvolumes permissions
end-volume
volume $1
    type performance/io-threads
    subvolumes locks
end-volume
volume server
    type protocol/server
    option transport-type tcp
    option transport.address-family inet
    option transport.socket.bind-address $NAS_ADDRESS
    option transport.socket.listen-port $(nas_port "$1")
    option transport.socket.keepalive 1
    option transport.socket.keepalive-time 1
    option transport.socket.keepalive-interval 1
    option transport.socket.keepalive-count 127
    option transport.tcp-user-timeout $(nas_lease_s)
    option root-squash $([[ $1 == squash ]] && echo on || echo off)
    option auth.addr.$1.allow *
    subvolumes $1
end-volume
EOF
}

# No timeout of any kind, and no cache: a write is acknowledged when the server has it.
nas_client_volume() {
    cat <<EOF
volume $1
    type protocol/client
    option transport-type tcp
    option transport.address-family inet
    option remote-host $NAS_ADDRESS
    option remote-port $(nas_port "$1")
    option remote-subvolume $1
    option ping-timeout 0
    option frame-timeout 86400
    option transport.socket.keepalive 0
    option transport.tcp-user-timeout 0
    option filter-O_DIRECT enable
end-volume
EOF
}

# With cached attributes, the target of a migration can miss the end of a qcow2 file that has just grown (docs/storage.md).
nas_seed() { # ROOT: what every host needs to mount the exports when it boots
    local name
    mkdir -p "$1/etc/glusterfs"
    for name in "${NAS_EXPORTS[@]}"; do
        mkdir -p "$1/srv/$name"
        nas_client_volume "$name" >"$1/etc/glusterfs/$name.vol"
        echo "/etc/glusterfs/$name.vol /srv/$name glusterfs _netdev,attribute-timeout=0 0 0" >>"$1/etc/fstab"
    done
}

nas_mounted() { host_run "$1" sh -c "[ \$(grep -c ' fuse.glusterfs ' /proc/mounts) -ge ${#NAS_EXPORTS[@]} ]"; }

# nas_image PATH: an empty image, made by QEMU's user on the first host that reaches the server. One that exists is kept.
nas_image() {
    local host user=root
    [[ $1 != /srv/squash/* ]] || user=libvirt-qemu
    [[ ! -e $LAB_DISK/nas/${1#/srv/} ]] || return 0
    for host in $(lab_nodes); do
        if host_running "$host" && ! net_is_cut "$host" storage && nas_mounted "$host"; then
            host_run "$host" setpriv --reuid="$user" --regid="$user" --clear-groups sh -c "umask 077 && truncate -s ${LUN_MIB}M '$1'"
            return
        fi
    done
    die "no host reaches the file server, so $1 can't be made"
}

nas_verb() {
    lab_load
    case ${1-} in
        holds)
            need_node "${2-}"
            [[ -n $(ns_run storage ss -Htn state established sport = ":$(nas_port vms)" dst "10.73.0.$(node_number "$2")") ]]
            ;;
        *) die "nas: holds HOST" ;;
    esac
}
