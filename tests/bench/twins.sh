# shellcheck shell=bash
# Two guests alike on two hosts that `hactl init` and `join` have set up. hactl moves the one named ours, and virsh the one named peer.
# shellcheck source=tests/bench/lib.sh
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
OPTIONS=() # of hactl migrate
declare -A ADDRESS=([node1]=10.71.0.1 [node2]=10.71.0.2)

twins_lab() { # RELEASE
    make_package
    lab down >/dev/null 2>&1 || true
    lab up --hosts 2 --plain --release "$1" --package "$PACKAGE" >/dev/null
}

ready() { hactl status --json | jq -e '.quorate and .leader != null and ([.nodes[] | select(.state == "online" and .agent)] | length == 2)'; }

form_cluster() {
    local n
    hactl init --name bench "node1=${ADDRESS[node1]}" "node2=${ADDRESS[node2]}"
    on node2 hactl join node1
    for n in 1 2; do on "node$n" sh -c 'umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
    for n in 1 2; do
        hactl fence add "node$n-bmc" --agent=fence_ipmilan --host="node$n" "ip=10.73.0.20$n" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
    done
    until_true 120 "hactl is ready" ready
}

move_ours() { hactl migrate ours --to "$2" "${OPTIONS[@]}"; } # FROM TO
move_peer() { on "$1" virsh migrate --live --p2p --tls peer "qemu+tls://${ADDRESS[$2]}/system" "tcp://${ADDRESS[$2]}"; }
is_gone() { ! on "$2" virsh domstate "$1"; } # VM HOST

declare -A AT=([peer]=node1)
move_once() { # ours|peer
    local side=$1 from=${AT[$1]} to=node1
    [[ $from == node2 ]] || to=node2
    measure "$side" "move_$side" "$from" "$to"
    [[ $(tail -n 1 "$WORK/$side.restarts") == 0 ]] || die "the guest '$side' was restarted"
    until_true 60 "the guest's memory on $from is free" is_gone "$side" "$from"
    on "$to" virsh domjobinfo "$side" --completed --keep-completed --rawstats | sed -n 's/^downtime: //p' | grep . >>"$WORK/$side.downtime" ||
        die "libvirt on $to has no downtime of '$side'"
    AT[$side]=$to
}

find_ours() { AT[ours]=$(hactl vm list --json | jq -r '.vms[] | select(.name == "ours") | .node'); }

side() { # ours|peer
    jq -nc --argjson total "$(figure "$1" total)" --argjson downtime "$(figure "$1" downtime)" --argjson worst "$(figure "$1" worst)" \
        '{total_ms: $total, downtime_ms: $downtime, interruption_ms: $worst}'
}

compare() { # BENCH MOVES MEMORY_MIB
    local transport
    for _ in $(seq "$2"); do move_once peer && move_once ours; done
    transport=$(hactl migrate history ours --json | jq -r '.moves[-1].transfer.transport')
    case $transport in
        *encrypted) ;;
        null) say "hactl has no record of the transport: the figures count only if the migration was encrypted" ;;
        *) die "hactl's transport was '$transport', which is not encrypted" ;;
    esac
    jq -nc --argjson ours "$(side ours)" --argjson peer "$(side peer)" --argjson n "$2" --argjson mib "$3" --arg transport "$transport" --arg bench "$1" '
        def ratio($key): if $peer[$key] > 0 then $ours[$key] / $peer[$key] * 1000 | round / 1000 else null end;
        {bench: $bench, ratios: {total: ratio("total_ms"), downtime: ratio("downtime_ms"), interruption: ratio("interruption_ms")},
         ours: ($ours + {moves: $n, memory_mib: $mib, transport: $transport}), peer: ($peer + {name: "virsh migrate --live --p2p --tls"})}'
}
