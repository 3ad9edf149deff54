# shellcheck shell=bash
# The life of a lab: up, down, status, waiting for it.

TOOLS=(debootstrap tgtd nbdkit glusterfsd ipmi_sim ipmitool busybox jq nft tc ss nsenter unshare journalctl gcc cpio)
LAB_HOSTS_MAX=16

need_tools() {
    local tool missing=()
    for tool in "${TOOLS[@]}"; do command -v "$tool" >/dev/null || missing+=("$tool"); done
    ((${#missing[@]} == 0)) || die "not installed: ${missing[*]} (packaging/install-deps installs what the lab needs)"
}

# A larger lab boots this many hosts at a time: Pacemaker kills its own daemons when they get too little CPU time.
BOOTS_AT_ONCE=5
HOST_MEMORY_MIB=450 # without guests

need_memory() { # HOSTS
    local available_mib
    (($1 > BOOTS_AT_ONCE)) || return 0
    available_mib=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
    ((available_mib >= $1 * HOST_MEMORY_MIB)) ||
        die "up: $1 hosts need $(($1 * HOST_MEMORY_MIB)) MiB of memory, but $available_mib MiB are available; use fewer hosts"
}

life_up() { with_lock life life_up_locked "$@"; }

life_up_locked() {
    local hosts=3 release stock=0 cluster=1 plain=0 witness=0 packages=() also=() wanted one
    release=$(default_release)
    while (($#)); do
        case $1 in
            --hosts) hosts=${2-} && shift ;;
            --release) release=${2-} && shift ;;
            --package)
                one=$(readlink -e "${2-}") || die "up: no package '${2-}'; packaging/deb makes one"
                packages+=("$one") && shift
                ;;
            --also)
                [[ ${2-} ]] || die "up: --also needs a package, by name or as a file"
                also+=("$2") && shift
                ;;
            --witness) witness=1 also+=(corosync-qdevice) ;;
            --stock) stock=1 ;;
            --no-cluster) cluster=0 ;;
            --plain) cluster=0 plain=1 ;;
            *) die "up: unknown option '$1'" ;;
        esac
        shift
    done
    if [[ ! $hosts =~ ^[1-9][0-9]?$ ]] || ((hosts < 2 || hosts > LAB_HOSTS_MAX)); then
        die "up: --hosts is 2 to $LAB_HOSTS_MAX, not '$hosts'"
    fi
    for one in ${release//,/ }; do need_release "$one"; done
    ((!witness)) || [[ ${packages[*]} ]] || die "up: --witness needs --package"
    need_tools
    wanted=$(printf 'LAB_HOSTS=%q LAB_STOCK=%q LAB_CLUSTER=%q LAB_PLAIN=%q LAB_RELEASE=%q' "$hosts" "$stock" "$cluster" "$plain" "$release")
    wanted+=" LAB_WITNESS=$witness LAB_PACKAGES=(${packages[*]@Q}) LAB_ALSO=(${also[*]@Q})"
    if life_complete; then
        [[ $(<"$LAB_DIR/config") == "$wanted" ]] || die "lab '$LAB_PREFIX' is up with other options: $(<"$LAB_DIR/config")"
    else
        life_clear # whatever a killed run left
        need_memory "$hosts"
        mkdir -p "$LAB_DIR"/{run,log,net,root,seed,guests,bmc} "$LAB_DISK" "$LAB_CACHE"
        printf '%s\n' "$wanted" >"$LAB_DIR/config"
        machine_slowness >"$LAB_DIR/slowness"
        mount -t tmpfs -o mode=755,size=50% "lab-$LAB_PREFIX" "$LAB_DISK"
        # shellcheck disable=SC2034 # package_layer has it
        LAB_PACKAGES=("${packages[@]}") LAB_ALSO=("${also[@]}")
        for one in ${release//,/ }; do
            root_of "$one" >/dev/null
            [[ ! ${packages[*]} || -d $LAB_DISK/package-$one ]] || package_layer "$one"
        done
    fi
    lab_load
    ((!witness)) || [[ -d $LAB_DISK/package-witness ]] || witness_layer
    life_start
    touch "$LAB_DIR/ready"
}

life_complete() { # up went through, and the machine was not restarted since
    [[ -e $LAB_DIR/ready ]] && ns_ok switch && ns_ok storage && mountpoint -q "$LAB_DISK"
}

life_boot() { # HOST...
    local host
    for host in "$@"; do supply_restore "$host" && host_power_on "$host"; done
    for host in "$@"; do
        wait_until 120 nas_mounted "$host" 2>/dev/null || die "$host does not mount the file server's exports: see 'lab log $host boot'"
        wait_until 120 host_run "$host" systemctl --quiet is-active basic.target 2>/dev/null || die "$host does not boot: see 'lab log $host boot'"
    done
}

life_start() {
    local hosts first
    if [[ ! -e $LAB_DIR/ready ]]; then
        net_switch_up
        storage_up
        nas_up
        seed_write
        bmc_up
        outlet_up
    fi
    ticks_start
    if ((LAB_WITNESS)); then supply_restore witness && host_power_on witness; fi
    mapfile -t hosts < <(lab_nodes)
    for ((first = 0; first < LAB_HOSTS; first += BOOTS_AT_ONCE)); do life_boot "${hosts[@]:first:BOOTS_AT_ONCE}"; done
    ((!LAB_WITNESS)) || wait_until 120 witness_ready 2>/dev/null || die "the witness does not start its services: see 'lab log witness boot'"
    ((LAB_CLUSTER)) || return 0
    wait_until 300 cluster_online || die "the hosts do not form a cluster: see 'lab log node1 pacemaker' and corosync"
    [[ -e $LAB_DIR/ready ]] || cluster_configure
    wait_until 300 cluster_ready || die "fencing does not start: see 'lab exec node1 crm_mon -1f'"
}

life_down() {
    with_lock life life_clear
    rm -f "$LAB_STATE/.lock/$LAB_PREFIX".*
}

# Everything that bears the prefix, whether or not there is a state directory that knows of it. The machines that could
# power others on go first.
life_clear() {
    local ns
    ns_remove storage
    ns_remove recorder
    for ns in $(seq -f 'node%g' "$LAB_HOSTS_MAX") witness; do
        [[ ! -e $(ns_path "$ns") ]] || host_power_off "$ns"
    done
    ns_remove switch
    while mountpoint -q "$LAB_DISK"; do umount --recursive "$LAB_DISK" || umount --recursive --lazy "$LAB_DISK"; done
    rm -rf "$LAB_DIR"
}

life_status() {
    local host pid
    lab_load
    printf 'lab %s: %s hosts of %s%s%s, state in %s\n' "$LAB_PREFIX" "$LAB_HOSTS" "$LAB_RELEASE" \
        "$( ((LAB_STOCK)) && echo ', stock Pacemaker')" "${LAB_PACKAGES[*]:+, package ${LAB_PACKAGES[*]##*/}}" "$LAB_DIR"
    [[ -e $LAB_DIR/ready ]] || echo "not complete: run 'lab up' again"
    [[ $(lab_slowness) == 1 ]] || echo "this machine was $(lab_slowness) times slower than at rest: the token is $(token_ms) ms"
    printf '%-8s %-6s %-8s %s\n' HOST POWER INIT 'SERVICES (stopped)'
    for host in $(lab_machines); do
        if pid=$(host_init_pid "$host"); then
            printf '%-8s %-6s %-8s %s\n' "$host" on "$pid" "$(host_services "$host" | xargs)"
        else
            printf '%-8s %-6s\n' "$host" off
        fi
    done
    printf 'storage: %s disks; guests known: %s\n' "$(find "$LAB_DISK/luns" -type f | wc -l)" \
        "$(find "$LAB_DIR/guests" -type f -printf '%f ' | xargs)"
    printf 'cuts: %s\n' "$({ net_ports; net_pairs; } | paste -sd, -)"
}

life_install() {
    local package host hosts
    lab_load
    package=$(readlink -e "${1-}") || die "install: no package '${1-}'; packaging/deb makes one"
    hosts=$(lab_nodes)
    [[ ! ${2-} ]] || { need_node "$2" && hosts=$2; }
    for host in $hosts; do
        host_running "$host" || die "install: $host is off; switch it on first: lab power on $host"
        host_run "$host" sh -c 'cat >/tmp/hactl.deb' <"$package"
        host_run "$host" env DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
            -o Dpkg::Options::=--force-confold --allow-downgrades --reinstall /tmp/hactl.deb
    done
}

life_wait() {
    local what=${1-} name='' timeout=120
    shift || true
    lab_load
    if [[ $what == guest ]]; then
        name=${1-}
        [[ -n $name ]] || die "wait guest: which one?"
        shift
    fi
    if [[ ${1-} == --timeout ]]; then timeout=${2:?}; fi
    case $what in
        cluster) wait_until "$timeout" cluster_ready || die "the cluster is not complete after $timeout s" ;;
        guest) wait_until "$timeout" guest_ticks "$name" || die "$name does not tick after $timeout s" ;;
        *) die "wait: cluster or guest NAME" ;;
    esac
}
