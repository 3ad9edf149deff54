# shellcheck shell=bash
# Hosts: power, commands inside, logs. A host's init is pid 1 of its own PID namespace (see host/init, host/machine).

host_init_pid() { # the pid, if that process is still this host's init
    local pid
    pid=$(cat "$LAB_DIR/run/$1.pid" 2>/dev/null) || return 1
    [[ -n $pid ]] && [[ $(stat -Lc %i "/proc/$pid/ns/net" 2>/dev/null) == "$(stat -c %i "$(ns_path "$1")" 2>/dev/null)" ]] || return 1
    echo "$pid"
}

host_running() { host_init_pid "$1" >/dev/null; }

# A host that is held stays dead until it is switched on by hand: its BMC says that it is on if it was told so, but it does
# not boot. Without that, fencing switches a host that was powered off on again.
host_power() {
    local action=${1-} host=${2-}
    lab_load
    need_node "$host"
    case $action in
        on)
            rm -f "$LAB_DIR/run/$host.hold"
            supply_restore "$host"
            host_power_on "$host"
            ;;
        off)
            case ${3-} in
                --hold) echo 0 >"$LAB_DIR/run/$host.hold" ;;
                --cord) supply_pull_cord "$host" ;;
                ?*) die "power off: unknown option '$3'" ;;
            esac
            host_power_off "$host"
            ;;
        *) die "power: on or off, not '$action'" ;;
    esac
}

# A host that was switched off meanwhile has nothing to thaw.
host_freeze() { host_freezer 1 "$@"; }
host_thaw() { host_freezer 0 "$@"; }
host_freezer() {
    lab_load
    need_node "${2-}"
    ! host_running "$2" || echo "$1" >"$(group_path "$2")/cgroup.freeze"
}

host_power_on() { with_lock "$1" host_power_on_locked "$1"; }
host_power_off() { with_lock "$1" host_power_off_locked "$1"; }

host_power_on_locked() {
    ! host_running "$1" || return 0
    ns_remove "$1" # what a killed command may have left
    net_host_attach "$1"
    host_spawn "$1"
    wait_until 60 host_running "$1" || die "$1 does not start: see $LAB_DIR/log/$1"
    power_note "$1" on
}

# The history of power, for the watcher: "MS HOST off|on", and what its BMC or outlet did or answered: "MS HOST bmc|outlet set|get 0|1".
power_note() { printf '%s %s\n' "$(mono_ms)" "$*" >>"$LAB_DIR/log/power"; }

cpu_program() { lab_program ha-cpu "$LAB_HOME"/cpu/{main.c,ha_cpu.c,ha_cpu.h}; }

host_spawn() {
    local cpu lower
    cpu=$(cpu_program)
    lower=$(host_lower "$1")
    group_make "$1"
    spawn "$LAB_DIR/log/$1" env LAB_NODE="$1" LAB_LOWER="$lower" \
        LAB_HOME="$LAB_HOME" LAB_DIR="$LAB_DIR" LAB_DISK="$LAB_DISK" LAB_CACHE="$LAB_CACHE" LAB_CPU="$cpu" \
        "$LAB_HOME/host/machine" "$1" "$LAB_HOME/host/enter" "$(group_path "$1")" "$(ns_path "$1")"
}

# A control group of its own: it becomes the root of the host's namespace, since two systemds on one root end each other's
# services. libvirt makes scopes only where some controller can be had, hence the second line.
group_path() { printf '%s/hactl-lab-%s-%s\n' "$(findmnt -n -t cgroup2 -o TARGET | head -n 1)" "$LAB_PREFIX" "$1"; }
group_make() {
    local group
    group=$(group_path "$1")
    mkdir -p "$group"
    sed 's/[^ ]*/+&/g' "${group%/*}/cgroup.controllers" >"${group%/*}/cgroup.subtree_control" || true
}
group_gone() {
    local group
    group=$(group_path "$1")
    [[ ! -d $group ]] || { find "$group" -depth -type d -exec rmdir {} + 2>/dev/null || [[ ! -d $group ]]; }
}
group_remove() { wait_until 10 group_gone "$1" || say "lab: $(group_path "$1") can't be removed"; }

# The host's own word: it was shut down, or wants to boot again.
host_ended() {
    lab_load
    need_node "${1-}"
    with_lock "$1" host_ended_locked "$@"
}

host_ended_locked() {
    ! host_running "$1" || return 0 # somebody switched it on already
    host_power_off_locked "$1"
    power_note "$1" off
    [[ $2 != reboot || -e $LAB_DIR/run/$1.hold ]] || host_power_on_locked "$1"
}

host_power_off_locked() {
    local pid
    ! host_running "$1" || power_note "$1" off
    net_host_detach "$1"
    if pid=$(host_init_pid "$1"); then kill -KILL "$pid" 2>/dev/null || true; fi
    ns_remove "$1"
    group_remove "$1"
    rm -f "$LAB_DIR/run/$1.pid"
}

# Until host/init has become systemd, its mount namespace still has this machine's own root.
has_own_root() { grep -qs '^systemd' "/proc/$1/comm"; } # PID
has_booted_or_ended() { has_own_root "$1" || [[ ! -e /proc/$1/ns/net ]]; }

host_enter() { # replaces this process
    local host=$1 pid
    shift
    pid=$(host_init_pid "$host") || die "$host is off"
    if ! has_own_root "$pid"; then
        wait_until 60 has_booted_or_ended "$pid" || die "$host does not boot: see $LAB_DIR/log/$host"
        has_own_root "$pid" || die "$host is off"
    fi
    host_join "$host"
    # A shell waits for the command. nsenter would stop itself when the command is stopped, as systemd does to every process
    # during a shutdown, and nothing would continue it.
    exec nsenter --no-fork --target "$pid" --mount --uts --ipc --net --pid --cgroup -- sh -c '"$@"; exit' lab-exec \
        setpriv --pdeathsig TERM -- env -C /root HOME=/root LANG=C.UTF-8 "$@"
}

# What is run in a host belongs to its control groups too, beside those of its systemd.
host_join() {
    local group
    group=$(group_path "$1")/lab-exec
    mkdir -p "$group" 2>/dev/null && echo "$BASHPID" >"$group/cgroup.procs"
}

host_exec() {
    local host=${1-}
    lab_load
    (($# > 1)) || die "exec: say where and what, e.g. 'lab exec node1 crm_mon -1'"
    shift
    case $host in
        storage | switch | recorder) exec nsenter --net="$(ns_path "$host")" -- "$@" ;;
        server) server_exec "$@" ;;
        *) need_node "$host" && host_enter "$host" "$@" ;;
    esac
}

host_run() { (host_enter "$@"); }

host_service() {
    lab_load
    need_node "${1-}"
    host_enter "$1" /run/lab/home/host/service "${2-}" "${3-}"
}

host_log() {
    local host=${1-} name=${2-pacemaker} disk
    lab_load
    need_node "$host"
    disk=$LAB_DISK/$host/upper
    case $name in
        corosync) cat "$disk/var/log/corosync/corosync.log" ;;
        pacemaker) cat "$disk/var/log/pacemaker/pacemaker.log" ;;
        libvirt) journalctl --quiet --no-pager --output=short-precise --directory="$disk/var/log/journal" --unit=libvirtd ;;
        hactld) journalctl --quiet --no-pager --output=short-precise --directory="$disk/var/log/journal" --unit=hactld ;;
        boot) journalctl --quiet --no-pager --output=short-precise --directory="$disk/var/log/journal" && cat "$LAB_DIR/log/$host" ;;
        *) die "log: unknown log '$name'" ;;
    esac
}

# One word per service, from inside; "off" for a host without power.
host_services() { if host_running "$1"; then host_run "$1" /run/lab/home/host/service list; else echo '-'; fi; }
