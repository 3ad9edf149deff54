# shellcheck shell=bash
# A host's power supply: its cord, and the switched outlet of a PDU that the cord is plugged into.
#
# The BMC draws its power from the host, so it is silent while the cord is pulled or the outlet is off. The outlet has power
# of its own. It is a second ipmi_sim, which fence_ipmilan switches, and it reports its own state, not the host's.

outlet_address() { printf '10.73.0.%d\n' $((220 + $(node_number "$1"))); }
outlet_is_on() { [[ ! -e $LAB_DIR/run/$1.outlet-off ]]; }
outlet_answers() { ipmi_tool "$(outlet_address "$1")" -N 1 -R 1 mc info >/dev/null 2>&1; }

outlet_up() {
    local host dir
    for host in $(lab_nodes); do
        dir=$LAB_DIR/bmc/outlet-$host
        mkdir -p "$dir/state"
        ipmi_lan_conf "outlet-$host" "$(outlet_address "$host")" $((20 + $(node_number "$host"))) "outlet-power $host" >"$dir/lan.conf"
        printf 'mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n' >"$dir/commands"
        spawn "$LAB_DIR/log/outlet-$host" nsenter --net="$(ns_path storage)" -- \
            ipmi_sim -n -c "$dir/lan.conf" -f "$dir/commands" -s "$dir/state"
    done
    for host in $(lab_nodes); do
        wait_until 60 outlet_answers "$host" || die "the outlet of $host does not answer: see $LAB_DIR/log/outlet-$host"
    done
}

supply_is_live() { outlet_is_on "$1" && [[ ! -e $LAB_DIR/run/$1.cord ]]; }

# Requests to a BMC without power are dropped, so that a fence agent gets no answer at all, not even a refusal.
supply_apply() {
    local table="ip dark-$1"
    if supply_is_live "$1"; then
        ns_run storage nft "add table $table; delete table $table"
    else
        ns_run storage nft "add table $table { chain input { type filter hook input priority 0; ip daddr $(bmc_address "$1") drop; }; }"
    fi
}

supply_pull_cord() {
    touch "$LAB_DIR/run/$1.cord"
    supply_apply "$1"
}

supply_restore() {
    ! supply_is_live "$1" || return 0
    rm -f "$LAB_DIR/run/$1".{cord,outlet-off}
    supply_apply "$1"
}

outlet_power_get() { if outlet_is_on "$1"; then echo 1; else echo 0; fi; }

# The host boots when its power returns, unless its cord is pulled or it is held.
outlet_power_set() {
    if (($2)); then rm -f "$LAB_DIR/run/$1.outlet-off"; else touch "$LAB_DIR/run/$1.outlet-off"; fi
    supply_apply "$1"
    if (($2)); then bmc_power_set "$1" 1; else host_power_off "$1"; fi
}

outlet_verb() {
    lab_load
    case ${1-} in
        add) outlet_xml | outlet_cib --modify --allow-create --xml-pipe ;;
        remove) outlet_cib --delete-all --force --xpath "//configuration//*[starts-with(@id, 'outlet-node')]" ;;
        *) die "outlets: add or remove" ;;
    esac
}

outlet_cib() { # on the first host that runs
    local host
    for host in $(lab_nodes); do
        host_running "$host" || continue
        host_run "$host" cibadmin "$@"
        return
    done
    die "outlets: all hosts are off"
}

# Without levels, Pacemaker chooses the order, and may spend its whole timeout on a BMC that does not answer.
outlet_xml() {
    local host
    echo '<configuration><resources>'
    for host in $(lab_nodes); do
        fence_parameters "$host" "$(bmc_address "$host")" | fence_primitive "fence-$host" \
            "<nvpair id=\"outlet-$host-bmc-timeout\" name=\"pcmk_reboot_timeout\" value=\"$((10 * $(lab_slowness)))s\"/>"
        fence_parameters "$host" "$(outlet_address "$host")" | grep -v pcmk_delay_base | fence_primitive "outlet-$host"
    done
    echo '</resources><constraints>'
    for host in $(lab_nodes); do fence_elsewhere "fence-$host" "$host" && fence_elsewhere "outlet-$host" "$host"; done
    echo '</constraints><fencing-topology>'
    for host in $(lab_nodes); do
        printf '<fencing-level id="outlet-%s-level-%d" target="%s" index="%d" devices="%s"/>' \
            "$host" 1 "$host" 1 "fence-$host" "$host" 2 "$host" 2 "outlet-$host"
    done
    echo '</fencing-topology></configuration>'
}
