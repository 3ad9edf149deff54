# shellcheck shell=bash
# A lab of whole machines (`lab up --machines`): its verbs, its life and its networks. See README.md, "Whole machines".
# The files of this directory are read after lib/, and replace the functions that differ.

machine_main() {
    local verb=$1
    shift
    case $verb in
        up) with_lock life machine_up "$@" ;;
        down | status | install) "life_$verb" "$@" ;;
        exec | power | log) "host_$verb" "$@" ;;
        cut | heal) "machine_$verb" "$@" ;;
        bmc) bmc_verb "$@" ;;
        bmc-power) bmc_power "$@" ;;
        package | within) "root_$verb" "$@" ;;
        guest) machine_guest "$@" ;;
        ticks) [[ ${1-} != stop ]] || die "ticks stop: not available on whole machines. Use 'lab ticks reset'." && ticks_verb "$@" ;;
        server) server_up switch storage "$@" ;;
        wait) machine_wait "$@" ;;
        service) die "service: not available on whole machines. Use 'lab exec HOST systemctl ...'." ;;
        watch) die "watch: not available on whole machines, whose processes can't be seen from outside. 'lab ticks report' shows two copies of a guest." ;;
        freeze | thaw | clock | shape | nas | outlets) die "$verb: not available on whole machines. Use a lab that was started without --machines." ;;
        *) die "unknown verb '$verb' for a lab of whole machines; try 'lab help'" ;;
    esac
}

# One network namespace holds the bridges, the QEMU processes, the BMCs and the recorder.
ns_name() { printf '%s-switch\n' "$LAB_PREFIX"; }
ns_path() { printf '/run/netns/%s-switch\n' "$LAB_PREFIX"; }

machine_up() {
    local package='' hosts=2 other=1 nice=${HACTL_LAB_NICE:-0} release images name
    release=$(default_release)
    while (($#)); do
        case $1 in
            --machines) other=0 ;;
            --plain) ;;
            --release) release=${2-} && shift ;;
            --hosts) [[ ${2-} == [23] ]] || die "up: a lab of whole machines has 2 or 3 hosts, not '${2-}'" && hosts=$2 && shift ;;
            --package) package=$(readlink -e "${2-}") || die "up: no package '${2-}'; packaging/deb makes one" && shift ;;
            *) die "up: option '$1' is not available with --machines" ;;
        esac
        shift
    done
    ((!other)) || die "lab '$LAB_PREFIX' is up with --machines. Run 'lab down' first."
    [[ $nice =~ ^-?[0-9]+$ ]] || die "up: HACTL_LAB_NICE must be a number, not '$nice'"
    [[ -e $LAB_DIR/machines || ! -e $LAB_DIR/config ]] || die "lab '$LAB_PREFIX' is up without --machines. Run 'lab down' first."
    need_release "$release"
    need_tools
    if [[ -e $LAB_DIR/ready ]] && ns_ok switch; then
        lab_load
        [[ $release == "$LAB_RELEASE" ]] || die "lab '$LAB_PREFIX' is up with $LAB_RELEASE. Run 'lab down' first."
        [[ $package == "$LAB_PACKAGE" ]] || die "lab '$LAB_PREFIX' is up with another package. Use 'lab install DEB'."
        for name in $(lab_nodes); do host_power on "$name"; done
        for name in $(lab_nodes); do machine_await "$name" 900; done
        return
    fi
    life_clear
    images=$(image_dir "$release") || exit
    mkdir -p "$LAB_DIR"/{run,log,disk,guests,luns,bmc}
    touch "$LAB_DIR/machines"
    printf 'LAB_HOSTS=%d LAB_RELEASE=%q LAB_IMAGES=%q LAB_PACKAGE=%q LAB_NICE=%q\n' "$hosts" "$release" "$images" "$package" "$nice" >"$LAB_DIR/config"
    lab_load
    machine_networks
    bmc_up
    ticks_start
    for name in storage $(lab_nodes); do
        qemu-img create -q -f qcow2 -F raw -b "$images/${name/node*/host}.raw" "$LAB_DIR/disk/$name.qcow2" || die "no disk for $name"
        host_power_on "$name"
    done
    machine_await storage 900
    machine_each machine_prepare
    touch "$LAB_DIR/ready"
}

machine_each() { # FUNCTION: called with each host's name, all at once
    local host pid pids=() status=0
    for host in $(lab_nodes); do
        "$1" "$host" &
        pids+=($!)
    done
    for pid in "${pids[@]}"; do wait "$pid" || status=1; done
    ((status == 0)) || die "$1 failed on a host"
}

machine_prepare() {
    machine_await "$1" 900
    host_run "$1" sh -ec 'mkdir /srv/vms /srv/squash
        printf "storage:%s %s nfs defaults 0 0\n" /srv/vms /srv/vms /srv/squash /srv/squash >>/etc/fstab
        mount -a 2>&1
        apt-get -qq update 2>&1' >>"$LAB_DIR/log/$1" </dev/null || die "$1 can't mount the NFS exports: see $LAB_DIR/log/$1"
    [[ $LAB_PACKAGE ]] || return 0
    host_run "$1" sh -c 'cat >/tmp/hactl.deb && cd /tmp && DEBIAN_FRONTEND=noninteractive apt install -y ./hactl.deb </dev/null' \
        <"$LAB_PACKAGE" >>"$LAB_DIR/log/$1" 2>&1 || die "the package does not install on $1: $(tail -n 5 "$LAB_DIR/log/$1")"
}

life_clear() {
    ns_remove switch
    rm -rf "$LAB_DIR"
}

life_status() {
    local name
    lab_load
    printf 'lab %s: %s whole machines and a storage server, state in %s\n' "$LAB_PREFIX" "$LAB_HOSTS" "$LAB_DIR"
    [[ -e $LAB_DIR/ready ]] || echo "not complete: run 'lab up --machines' again"
    printf '%-8s %-6s %s\n' HOST POWER QEMU
    for name in $(lab_nodes) storage; do
        if host_running "$name"; then
            printf '%-8s %-6s %s\n' "$name" on "$(<"$LAB_DIR/run/$name.pid")"
        else
            printf '%-8s %s\n' "$name" off
        fi
    done
    printf 'guests known: %s\n' "$(find "$LAB_DIR/guests" -type f -printf '%f ' | xargs)"
    printf 'cuts: %s\n' "$(ns_run switch ip -j link show type tun | jq -r '[.[] | select(.master == null) | .ifname] | join(",")')"
}

machine_wait() {
    case ${1-} in
        guest) life_wait "$@" ;;
        host) lab_load && need_node "${2-}" && machine_await "$2" "${4:-900}" ;;
        *) die "wait: on whole machines, 'host HOST' or 'guest NAME'" ;;
    esac
}

machine_networks() {
    local network name
    ns_add switch
    {
        for network in "${MACHINE_NETWORKS[@]}"; do
            echo "link add $network up type bridge"
            for name in storage $(lab_nodes); do
                echo "tuntap add $name-$network mode tap"
                echo "link set $name-$network master $network up"
            done
        done
        echo 'address add 10.70.0.254/16 dev admin'
        for name in $(lab_nodes); do echo "address add $(bmc_address "$name")/16 dev admin"; done
        echo "address add $RECORDER_ADDRESS/16 dev guest"
    } | ns_run switch ip -batch - || die "the networks can't be set up"
}

# Frames are lost and the link stays up, so connections hang.
machine_cut() {
    lab_load
    need_node "${1-}"
    [[ ${2-} == admin ]] || need_network "${2-}"
    (($# == 2)) || die "cut: option '$3' is not available on whole machines"
    ns_run switch ip link set "$1-$2" nomaster
}

machine_heal() {
    local host network
    lab_load
    (($# == 0)) || need_node "$1"
    for host in ${1-$(lab_nodes)}; do
        for network in "${MACHINE_NETWORKS[@]}"; do ns_run switch ip link set "$host-$network" master "$network"; done
    done
}

ticks_start() {
    ! ticks_answer || return 0
    spawn "$LAB_DIR/log/ticks" nsenter --net="$(ns_path switch)" -- "$(ticks_program)" record "$RECORDER_ADDRESS" "$(ticks_socket)"
    wait_until 10 ticks_answer || die "the recorder does not start: see $LAB_DIR/log/ticks"
}
