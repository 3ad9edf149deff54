# shellcheck shell=bash
# For the cases that interrupt a long migration of the VM `big` from FROM to TO. hactl is typed on the third host.
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

VMS=(big small)
guest_of() { if [[ $1 == big ]]; then lab guest xml big --kind tiny --fill 64 --off 1; else lab guest xml "$1" --kind tiny --off 1; fi; }

# Limits only the guests' memory, so that corosync and libvirt are not queued behind it.
slow_down() { # [RATE]
    # shellcheck disable=SC2016
    on "$FROM" sh -ec 'card=$(ip -o route get "$(getent hosts "$1" | cut -d " " -f 1)" | sed "s/.* dev \([^ ]*\).*/\1/")
        echo "$card" >/run/slow-card
        tc qdisc replace dev "$card" root handle 1: htb
        tc class replace dev "$card" parent 1: classid 1:1 htb rate "$2"
        tc filter add dev "$card" parent 1: protocol ip u32 match ip dport 49152 0xffc0 flowid 1:1' sh "$TO" "${1:-2mbit}"
}
speed_up() {
    # shellcheck disable=SC2016
    on "$FROM" sh -c '[ ! -e /run/slow-card ] || { tc qdisc del dev "$(cat /run/slow-card)" root; rm /run/slow-card; }'
}

# With -q, grep would end virsh by SIGPIPE, and so fail the pipeline.
is_copying() { on "$FROM" virsh domjobinfo big | grep '^Memory processed:.* [KM]iB' >/dev/null; }
domain_is() { on "$1" timeout 10 virsh domstate big --reason | grep "^$2" >/dev/null; } # HOST STATE
has_left() { ! on "$FROM" test -e /run/libvirt/qemu/big.pid && domain_is "$TO" running; }
is_located() { [[ $(on "$ADMIN" crm_resource --locate --quiet -r big 2>/dev/null) == "$1" ]]; } # HOST, by Pacemaker
move_is_over() { vm_json 'any(.vms[]; .name == "big" and .move.state == "none")'; }
mover_unit() { echo "hactl-move-$(on "$FROM" sed -n 2p /run/hactl/movers/big)"; }
signal_mover() { on "$FROM" systemctl kill --kill-who=main --signal="$1" "$(mover_unit)"; }
# shellcheck disable=SC2016
kill_qemu() { on "$1" sh -c 'kill -KILL "$(cat "/run/libvirt/qemu/$1.pid")"' sh "${2:-big}"; } # HOST [VM]
every_hactld() { for host in $(hosts); do lab service "$host" "$1" hactld; done; }
put_on() { [[ $(vm_node "$1") == "$2" ]] || until_true 120 "$1 is on $2" hactl migrate "$1" --to "$2"; }

choose_hosts() { # [THIRD]
    [[ ! ${1-} || $(vm_node big) != "$1" ]] || put_on big "$(other_than "$1")"
    FROM=$(vm_node big)
    TO=$(other_than "$FROM" "$@")
    ADMIN=$(other_than "$FROM" "$TO")
}
order_move() { # [OPTION...]
    mark_ticks
    FIRST_EVENT=$(last_event)
    until_true 120 "the migration is accepted" hactl migrate big --to "$TO" --wait=no "$@"
}
begin_copy() { # [OPTION...]
    slow_down
    order_move "$@"
    until_true 60 "the memory is being copied" is_copying
}
# libvirt completes the migration while the mover is frozen, so Pacemaker has not heard of it.
arrive_unknown() {
    begin_copy
    signal_mover STOP
    speed_up
    until_true 60 "the VM has arrived" has_left
    is_located "$FROM" || fail "Pacemaker already knows of the arrival"
}

reprobe() { # [HOST]
    expect 0 on "$ADMIN" crm_resource --refresh --resource big ${1:+--node "$1"}
    expect 0 on "$ADMIN" crm_resource --wait --timeout 120s
}
# The next probe of `big` on HOST fails. The script then puts the agent back.
fail_probe() { # HOST
    local agent=/usr/lib/ocf/resource.d/hactl/vm
    on "$1" sh -ec "cat >$agent.new; chmod +x $agent.new; cp -a $agent $agent.real; mv $agent.new $agent" <<'END'
#!/bin/sh
[ "$1 $OCF_RESOURCE_INSTANCE ${OCF_RESKEY_CRM_meta_interval:-0}" = "monitor big 0" ] || exec "$0.real" "$@"
mv "$0.real" "$0"
exit 1
END
    reprobe "$1"
    expect 0 on "$1" test ! -e "$agent.real"
}

# ends_on HOST|any STARTS WHAT: `big` was started so many times, ran once at any moment, and nothing is left to clean up.
ends_on() {
    local host
    [[ $1 == any ]] || until_true 180 "$3: Pacemaker has the VM on $1" is_located "$1"
    assert_clean
    lab heal
    for host in $(hosts); do lab power on "$host"; done
    for host in $(hosts); do until_true 120 "hactld of $host is started" lab service "$host" start hactld; done
    await_rejoined
    speed_up
    until_true 180 "$3: all VMs run" all_run
    lab wait guest big
    assert_once
    assert_births big "$2"
    (($2)) || assert_no_restart big
    [[ $1 == any || $(vm_node big) == "$1" ]] || fail "$3: the VM runs on $(vm_node big), not on $1"
    say "$3: on $(vm_node big), $2 restarts; $(events_since "$FIRST_EVENT" | jq -r '[.[] | select(.vm == "big") | .kind] | join(" ")')"
}

run_parts() {
    local part
    begin
    for part; do
        choose_hosts
        "part_$part"
    done
}

# As 'hactl init' leaves a cluster. For a case with a lab of its own.
encrypt_migrations() {
    begin
    ! on node1 test -e /etc/pki/qemu/ca-cert.pem || return 0
    expect 0 on node1 hactl pki init
    expect 5 on node2 hactl join node1 # its test migration to node3 fails
    expect 0 on node3 hactl join node1
}
went_by() { hactl migrate show big --json | jq -e --arg way "$1" '.history[-1].transfer.transport | test($way)' >/dev/null || fail "the transport was not '$1'"; }
restarted() { (($(restarts "$1") >= ${2:-1})); } # VM [TIMES]
