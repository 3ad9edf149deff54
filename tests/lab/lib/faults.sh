# shellcheck shell=bash
# What a campaign asks of a cluster, and what it breaks. Each act says who does it. Sourced by tests/lab/campaign, which has draw,
# pick, act and the helpers of cases/common/lib.sh, restarts.sh and claims.sh.

# ---- what is asked ----

# ask WHAT COMMAND...: nothing is broken yet, so it must succeed.
ask() {
    act "$@"
    ((ACT_STATUS == 0)) || fail "$1, which is refused before any fault: $(<"$WORK/said")"
}

drain_and_follow() {
    ask "an admin drains $1" is_taken "emptied $1" hactl drain "$1"
    follow "emptied $1" hactl job follow "drain:$1"
}
at_home_on() { hactl vm list --json | jq -r --arg host "$1" '[.vms[] | select(.home == $host) | .name] | join(" ")'; }
# shellcheck disable=SC2016
has_vcpus() { vm_json --arg vm "$1" --argjson n "$2" 'any(.vms[]; .name == $vm and .vcpus == $n)'; }
has_restarts() { hactl group list --json | jq -e --argjson n "$1" 'any(.groups[]; .name == "default" and .restarts == $n)'; }

work() {
    local what host vm
    pick what drain return migrate balance edit policy nothing
    pick host "${ALL_HOSTS[@]}"
    pick vm "${VMS[@]}"
    case $what in
        drain) drain_and_follow "$host" ;;
        return)
            drain_and_follow "$host"
            wait_drawn 100
            ask "and puts it back with its VMs" is_taken "returned $host $(at_home_on "$host")" hactl undrain "$host" --return
            ;;
        migrate)
            [[ $(vm_node "$vm") != "$host" ]] || host=$(other_than "$host")
            ask "an admin migrates $vm to $host" is_taken "arrived $host $vm" hactl migrate "$vm" --to "$host"
            ;;
        balance) ask "an admin balances the cluster" is_taken "balanced $(last_event)" hactl balance ;;
        edit)
            ask "an admin gives $vm another processor" hactl vm set "$vm" --vcpu 2
            until_true 30 "$vm has two vCPUs" has_vcpus "$vm" 2
            ;;
        policy)
            ask "an admin changes a group" hactl group set default "restarts=$((DRAWN + 1))"
            until_true 30 "the group has changed" has_restarts $((DRAWN + 1))
            ;;
        nothing) ask "nobody asks for anything" true ;;
    esac
}

# ---- what goes wrong ----

STORAGE_FAILURES=(cut_storage reset_storage hang_storage hang_storage stale_locks stale_locks)
GUARD_FAILURES=(no_pacemaker no_pacemaker silent_refresh silent_refresh silent_refresh)
FAILURES=(power cord freeze_hactld freeze_libvirtd freeze_corosync kill_hactld kill_libvirtd kill_pacemaker cut_cluster cut_all full_disk
    ban prefer virsh_shutdown virsh_destroy virsh_migrate standby maintenance "${GUARD_FAILURES[@]}" "${STORAGE_FAILURES[@]}")
# What does not fail, and hurts all the same (also lib/wear.sh). A campaign with --failures leaves it out.
WEAR=(switch_over backup managedsave restart_network rename_card upgrade_libvirt upgrade_hactl)

fault() {
    local what host vm
    pick what "${FAILURES[@]}" "${WEAR[@]}"
    pick host "${ALL_HOSTS[@]}"
    pick vm "${VMS[@]}"
    ADMIN=$(other_than "$host")
    "fault_$what" "$host" "$vm"
    BROKEN_BEFORE=yes
}

fault_power() { act "$1 loses its power" lab power off "$1"; }
# The BMC is dead too, so only the outlet can fence the host. After another fault there may be nobody left to do that.
fault_cord() {
    act "the hosts get their outlets as a second fencing level" lab outlets add
    CORD_PULLED=yes
    act "the cord of $1 is pulled" lab power off "$1" --cord
    [[ ${BROKEN_BEFORE-} ]] || until_true 120 "$1 is fenced by its outlet" fenced_by_outlet "$1"
    wait_drawn 150 50
}
mend_cords() {
    [[ ${CORD_PULLED-} ]] || return 0
    expect 0 lab outlets remove
    for host in $(hosts); do expect 0 on "$ADMIN" crm_resource --cleanup -r "fence-$host"; done # its monitor failed meanwhile
}
freeze() { # HOST SERVICE TENTHS
    act "$2 of $1 stands still" on "$1" systemctl kill --kill-who=main --signal=STOP "$2"
    wait_drawn "$3"
    act "and goes on" on "$1" systemctl kill --kill-who=main --signal=CONT "$2"
}
fault_freeze_hactld() { freeze "$1" hactld 400; }
fault_freeze_libvirtd() { freeze "$1" libvirtd 200; }
fault_freeze_corosync() { freeze "$1" corosync 60; } # for Pacemaker the host is lost, as by a cut
fault_kill_hactld() { act "hactld of $1 is killed" lab service "$1" kill hactld; }
fault_kill_libvirtd() { act "libvirtd of $1 is killed" lab service "$1" kill libvirtd; }
fault_kill_pacemaker() { act "pacemaker of $1 is killed" lab service "$1" kill pacemaker; }
# As when sbd waits for its disk. After another fault, the other hosts may not be able to run all VMs.
fault_no_pacemaker() {
    act "Pacemaker of $1 will not start again" on "$1" systemctl mask --quiet pacemaker
    act "$1 loses its power" lab power off "$1"
    [[ ! ${BROKEN_BEFORE-} ]] || return 0
    until_true 120 "$1 is back with corosync" quorate_on "$1"
    until_true 300 "all VMs run without Pacemaker on $1" all_run
}
fault_silent_refresh() {
    local at
    at=$(vm_node "$2") || true
    : "${at:=$1}"
    ADMIN=$(other_than "$at")
    act "libvirtd of $at stands still" on "$at" systemctl kill --kill-who=main --signal=STOP libvirtd
    act "an admin refreshes $2 (crm_resource)" on "$ADMIN" timeout 60 crm_resource --refresh --resource "$2"
    wait_drawn 200 100
    act "and libvirtd goes on" on "$at" systemctl kill --kill-who=main --signal=CONT libvirtd
}
cut_off() { # HOST NETWORK TENTHS [--reset]
    act "$1 is cut off the $2 network${4:+, with resets}" lab cut "$1" "$2" "${@:4}"
    wait_drawn "$3"
    act "and is back in it" lab heal "$1"
}
fault_cut_cluster() { cut_off "$1" cluster 100; }
cut_all() { for host in "${ALL_HOSTS[@]}"; do lab cut "$host" cluster; done; }
fault_cut_all() {
    act "the cluster network fails for all hosts" cut_all
    wait_drawn 150
    act "and is back" lab heal
}
# These two are over long before on_storage_loss may act, so they excuse no restart.
fault_cut_storage() { cut_off "$1" storage 40; }
fault_reset_storage() { cut_off "$1" storage 40 --reset; }
# It ends shortly before, during or after the recovery, which may restart the VMs of that host.
fault_hang_storage() { excusing "${VMS[*]}" "$1" '' hang_storage "$1"; }
hang_storage() {
    act "the storage of $1 hangs" lab cut "$1" storage
    wait_drawn 250 200
    act "and answers again" lab heal "$1"
}
# The host does not boot again, so the file server keeps its locks for the whole lease.
fault_stale_locks() {
    act "$1 loses its power and stays dead" lab power off "$1" --hold
    wait_drawn 250 100
}
fault_full_disk() { act "the disk of $1 is full" on "$1" sh -c 'cat /dev/zero >/var/lib/filler 2>/dev/null; true'; }

fault_ban() { act "an admin bans $2 from $1 (crm_resource)" on "$ADMIN" crm_resource --ban -r "$2" -N "$1"; }
fault_prefer() { act "an admin moves $2 to $1 (crm_resource)" on "$ADMIN" crm_resource --move -r "$2" -N "$1"; }
by_hand() { # VM VERB
    local at
    at=$(vm_node "$1")
    excusing "$1" "$at" '' act "an admin on ${at:-no host}: virsh $2 $1" on "${at:-$ADMIN}" virsh "$2" "$1"
}
fault_virsh_shutdown() { by_hand "$2" shutdown; }
fault_virsh_destroy() { by_hand "$2" destroy; }
fault_virsh_migrate() {
    local at
    at=$(vm_node "$2")
    act "an admin on ${at:-no host}: virsh migrate $2 to $1" on "${at:-$ADMIN}" timeout 60 virsh migrate --live --p2p "$2" "qemu+tcp://$1/system"
}
# libvirtd of either end ends in a drawn phase of a move.
fault_switch_over() {
    local from side phase at signaller
    from=$(vm_node "$2")
    pick side target source
    if [[ $side == target ]]; then pick phase prepare finish3; else pick phase perform3 perform3_done confirm3; fi
    [[ $side == target ]] && at=$1 || at=${from:-$1}
    in_phase "$at" "$2" "$phase" TERM 2>/dev/null &
    signaller=$!
    act "an admin migrates $2 to $1, and libvirtd of $at ends in $phase" hactl migrate "$2" --to "$1" --wait=no
    wait "$signaller" || true # it may be there already, or not be able to move
}
fault_backup() {
    local at
    at=$(vm_node "$2")
    act "a backup of $2 runs on ${at:-no host}" begin_backup "${at:-$ADMIN}" "$2"
    wait_drawn 200
    act "and ends" on "${at:-$ADMIN}" virsh domjobabort "$2"
}
fault_managedsave() {
    local at
    at=$(vm_node "$2")
    # shellcheck disable=SC2016
    excusing "$2" "$at" '' act "an admin on ${at:-no host}: virsh managedsave $2" on "${at:-$ADMIN}" sh -c '
        virsh dumpxml "$1" >/tmp/saved.xml && virsh define /tmp/saved.xml && virsh managedsave "$1"' sh "$2"
}
fault_standby() {
    act "an admin puts $1 in standby (crm_standby)" on "$ADMIN" crm_standby -N "$1" -v on
    wait_drawn 150
    act "and takes it out" on "$ADMIN" crm_standby -N "$1" -D
}
fault_maintenance() {
    act "an admin sets maintenance-mode" on "$ADMIN" crm_attribute -n maintenance-mode -v true
    wait_drawn 150
    act "and ends it" on "$ADMIN" crm_attribute -n maintenance-mode -D
}

# ---- afterwards ----

unmask_pacemaker() {
    on "$1" sh -c '[ ! -L /etc/systemd/system/pacemaker.service ] || { systemctl unmask --quiet pacemaker && systemctl start --no-block pacemaker; }'
}

# Everything that somebody would mend, and what an admin left behind by hand. Only the daemons that the lab keeps dead are started.
mend() {
    local host vm service
    lab heal
    for host in $(hosts); do lab power on "$host"; done
    mend_networks
    for host in $(hosts); do
        on "$host" rm -f /var/lib/filler 2>/dev/null # the host may be fenced just now
        for vm in "${VMS[@]}"; do on "$host" virsh undefine --managed-save "$vm" >/dev/null 2>&1 || true; done
        until_true 120 "Pacemaker may start on $host" unmask_pacemaker "$host"
        for service in pacemaker libvirtd hactld; do
            ! on "$host" test -L "/run/systemd/system/$service.service" 2>/dev/null || lab service "$host" start "$service" >/dev/null 2>&1 || true
        done
    done
    await_rejoined
    mend_cords
    for vm in "${VMS[@]}"; do on "$ADMIN" crm_resource --clear -r "$vm" >/dev/null 2>&1 || true; done
}
