# shellcheck shell=bash
# A server on the storage network that outlives every host, such as a Ceph. It is a root of the release with more packages, and has no init.

SERVER_ADDRESS=10.73.0.254

# server_up NAMESPACE INTERFACE PACKAGE...: it ends with the namespace.
server_up() {
    local layer=$LAB_DISK/package-server release
    lab_load
    (($# > 2)) || die "server: name its packages"
    [[ ! -e $LAB_DIR/run/server.pid ]] || return 0
    release=$(release_of node1)
    layer_make server "$release" "${*:4}" "$3"
    ns_run "$1" ip address add "$SERVER_ADDRESS/24" dev "$2"
    # shellcheck disable=SC2016
    spawn "$LAB_DIR/log/server" nsenter --net="$(ns_path "$1")" -- unshare --mount --propagation private bash -euc '
        mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" "$2/root"
        mount -t proc proc "$2/root/proc"
        for dir in sys dev; do mount --rbind "/$dir" "$2/root/$dir"; done
        echo $$ >"$3"
        exec sleep infinity' - "$(root_of "$release")" "$layer" "$LAB_DIR/run/server.pid"
    wait_until 60 test -s "$LAB_DIR/run/server.pid" || die "the server does not start: see $LAB_DIR/log/server"
}

server_exec() { nsenter --target "$(<"$LAB_DIR/run/server.pid")" --net --mount -- chroot "$LAB_DISK/package-server/root" "$@"; }
