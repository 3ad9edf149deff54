# shellcheck shell=bash
# A whole machine: a QEMU process in software emulation, reached by ssh. These functions replace their namesakes in
# lib/host.sh and lib/bmc.sh, so that power, the BMCs and `install` are the same code for both kinds of host.

# Network N is 10.(70+N).0.0/16, on the machine's card N.
MACHINE_NETWORKS=(admin cluster guest storage)
# Both leave out what is expensive to emulate and makes no difference to hactl.
MACHINE_CPU=EPYC,+svm,+npt,-smap,-xsave,-xsaveopt,-xsavec,-xgetbv1,-avx,-avx2,-fma,-f16c,-pclmulqdq,-aes
MACHINE_KERNEL_OPTIONS='mitigations=off norandmaps init_on_alloc=0 randomize_kstack_offset=off preempt=none'

machine_number() { if [[ $1 == storage ]]; then echo 100; else node_number "$1"; fi; }

# A pid that was given out again does not have the machine's disk in its command line.
host_running() { [[ -s $LAB_DIR/run/$1.pid ]] && grep -qsF "$LAB_DIR/disk/$1.qcow2" "/proc/$(<"$LAB_DIR/run/$1.pid")/cmdline"; }
machine_off() { ! host_running "$1"; }

host_power_on_locked() {
    local name=$1 number n args
    ! host_running "$name" || return 0
    number=$(machine_number "$name")
    # shellcheck disable=SC2054
    args=(-name "$name" -nodefaults -display none -machine q35 -accel tcg,tb-size=512 -cpu "$MACHINE_CPU" -smp 1
        -pidfile "$LAB_DIR/run/$name.pid" -uuid "$(printf '6d616368-696e-4573-8000-%012d' "$number")"
        -kernel "$LAB_IMAGES/vmlinuz" -initrd "$LAB_IMAGES/initrd.img"
        -append "root=/dev/vda ro console=ttyS0 $MACHINE_KERNEL_OPTIONS lab.name=$name lab.number=$number"
        -chardev "file,id=console,path=$LAB_DIR/log/$name.console,append=on" -serial chardev:console
        -drive "file=$LAB_DIR/disk/$name.qcow2,if=virtio,cache=unsafe" -device virtio-rng-pci)
    for n in "${!MACHINE_NETWORKS[@]}"; do
        args+=(-device "pcie-root-port,id=port$n,chassis=$((n + 1))"
            -netdev "tap,id=net$n,ifname=$name-${MACHINE_NETWORKS[n]},script=no,downscript=no"
            -device "virtio-net-pci,bus=port$n,netdev=net$n,romfile=,mac=$(printf '52:54:00:00:%02x:%02x' "$n" "$number")")
    done
    if [[ $name == storage ]]; then
        args+=(-m 1024)
    else
        # shellcheck disable=SC2054
        args+=(-m 3072 -device i6300esb -action watchdog=reset
            -chardev "socket,id=bmc,host=127.0.0.1,port=$((9100 + number)),reconnect=1"
            -device ipmi-bmc-extern,id=bmc0,chardev=bmc -device isa-ipmi-kcs,bmc=bmc0)
    fi
    spawn "$LAB_DIR/log/$name" nice -n "$LAB_NICE" nsenter --net="$(ns_path switch)" -- qemu-system-x86_64 "${args[@]}"
    wait_until 60 host_running "$name" || die "$name does not start: see $LAB_DIR/log/$name"
    # Where the kernel schedules by session, a process's own nice value counts only within its session.
    ((LAB_NICE == 0)) || [[ ! -e /proc/self/autogroup ]] || echo "$LAB_NICE" >"/proc/$(<"$LAB_DIR/run/$name.pid")/autogroup"
    power_note "$name" on
}

host_power_off_locked() {
    if host_running "$1"; then
        power_note "$1" off
        kill -KILL "$(<"$LAB_DIR/run/$1.pid")"
        wait_until 60 machine_off "$1" || die "the QEMU process of $1 does not end"
    fi
    rm -f "$LAB_DIR/run/$1.pid"
    machine_ssh "$1" -O exit 2>/dev/null || true
}

machine_ssh() { # NAME SSH-ARGUMENT...: a login takes seconds in emulation, so one connection is kept open
    ns_run switch ssh -F none -i "$LAB_IMAGES/key" -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
        -o LogLevel=error -o KexAlgorithms=curve25519-sha256 -o ConnectTimeout=30 -o ServerAliveInterval=10 -o ServerAliveCountMax=9 \
        -o ControlMaster=auto -o ControlPersist=600 -o ControlPath="$LAB_DIR/run/$1.ssh" "root@10.70.0.$(machine_number "$1")" "${@:2}"
}

host_run() {
    local name=$1
    shift
    host_running "$name" || die "$name is off"
    machine_ssh "$name" "LANG=C.UTF-8 exec ${*@Q}"
}

host_exec() {
    lab_load
    (($# > 1)) || die "exec: say where and what, e.g. 'lab exec node1 crm_mon -1'"
    case $1 in
        switch | recorder) ns_run switch "${@:2}" ;;
        storage) host_run "$@" ;;
        server) server_exec "${@:2}" ;;
        *) need_node "$1" && host_run "$@" ;;
    esac
}

machine_booted() {
    [[ $(host_run "$1" systemctl is-system-running --wait 2>/dev/null </dev/null) =~ running|degraded ]] || { sleep 3 && false; }
}
machine_await() { wait_until "$2" machine_booted "$1" || die "$1 has not booted after $2 s: see $LAB_DIR/log/$1.console"; }

host_log() {
    local host=${1-} name=${2-pacemaker}
    lab_load
    need_node "$host"
    case $name in
        corosync | hactld) host_run "$host" journalctl --quiet --output=short-precise --unit="$name" ;;
        libvirt) host_run "$host" journalctl --quiet --output=short-precise --unit=libvirtd ;;
        pacemaker) host_run "$host" cat /var/log/pacemaker/pacemaker.log ;;
        boot) cat "$LAB_DIR/log/$host.console" ;;
        *) die "log: unknown log '$name'" ;;
    esac
}

# The BMCs are on the admin network, so a host that has lost its storage network can still fence. The same BMC is the host's /dev/ipmi0.
bmc_address() { printf '10.70.0.%d\n' $((200 + $(node_number "$1"))); }
bmc_system_interface() { echo "  serial 15 127.0.0.1 $((9100 + $(node_number "$1"))) codec VM"; }
