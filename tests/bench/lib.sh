# shellcheck shell=bash
# What the benches in the lab share.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/base.sh"
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-bench}
trap 'bench_end' EXIT

# With autogroups the kernel shares the CPUs among sessions, whatever their nice values: a build at nice 19 in another session would take as
# much as a guest. Off while a bench runs.
AUTOGROUP=/proc/sys/kernel/sched_autogroup_enabled
autogroup_was=$(cat "$AUTOGROUP" 2>/dev/null || true)
[[ $autogroup_was != 1 ]] || echo 0 >"$AUTOGROUP"

bench_end() {
    lab down >/dev/null 2>&1 || true
    [[ $autogroup_was != 1 ]] || echo 1 >"$AUTOGROUP"
    rm -rf "$WORK"
}

lab() { "$BENCH/../lab/lab" "$@"; }
on() { lab exec "$@"; }
hactl() { on node1 hactl "$@"; }

# Asking costs CPU time, which guests that boot on the same cores don't get: while something is measured whose end the recorder or the watcher
# writes down by itself, a bench asks seldom.
PACE_S=0.2
until_true() { # SECONDS WHAT COMMAND...
    local end=$((SECONDS + $1)) what=$2
    shift 2
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < end)) || die "waited in vain: $what"
        sleep "$PACE_S"
    done
}

# HACTL_PACKAGE: one that is there already.
make_package() {
    PACKAGE=${HACTL_PACKAGE-}
    [[ ! $PACKAGE ]] || return 0
    need_build agent/hactld
    PACKAGE=$("$BENCH/../../packaging/deb" "$BUILD" "$WORK")
}

# bench_xml VM: the guest that a bench runs; one that wants another kind defines its own.
bench_xml() { lab guest xml "$1"; }

# recommended_token: the token that hactl recommends, in ms. The lab's own default is more patient.
recommended_token() { sed -nE 's/^#define HA_RECOMMENDED_TOKEN_MS ([0-9]+).*/\1/p' "$BENCH/../../agent/core/model/ha_recommended.h"; }

ready() { hactl status --json | jq -e '.quorate and .pacemaker and all(.problems[]; .kind != "pacemaker-awaited" and .kind != "node-pending") and .leader != null and ([.nodes[] | select(.state == "online" and .agent)] | length == 3)'; }
victim() { # a host that is not the DC
    local dc
    dc=$(on node1 crmadmin -D -q 2>/dev/null | sed 's/.*: //')
    printf 'node3\nnode2\n' | grep -vx "$dc" | head -n 1
}

all_tick() {
    local vm
    for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
}

all_run_on() { hactl vm list --json | jq -e --argjson n "${#VMS[@]}" --arg node "$1" '[.vms[] | select(.node == $node and .state == "running" and .move.state == "none")] | length == $n'; }

# hactl_add HOST: VMS run there. A preference brings them there, as the peer's: a standby of the other hosts would gather the fence devices on HOST too.
hactl_add() {
    local vm
    on node1 cibadmin --create --scope constraints --xml-text "<rsc_location id='bench-start' rsc-pattern='^vm[0-9]' node='$1' score='INFINITY'/>"
    for vm in "${VMS[@]}"; do
        bench_xml "$vm" | on node1 sh -c "cat >/tmp/$vm.xml"
        hactl vm add --xml "/tmp/$vm.xml" --wait=no >/dev/null 2>"$WORK/out" || die "hactl vm add $vm: $(<"$WORK/out")"
    done
    until_true 120 "the VMs run on $1" all_run_on "$1"
    on node1 cibadmin --delete --xml-text '<rsc_location id="bench-start"/>'
    on node1 crm_resource --wait
}

# measure NAME COMMAND...: what it takes, in ms, and what the guests saw, go to $WORK/NAME.*
measure() {
    local name=$1 begun since total
    shift
    lab ticks reset
    since=$(lab ticks now)
    # shellcheck disable=SC2034
    MEASURED_SINCE=$since
    begun=$(now_ms)
    "$@" >"$WORK/out" 2>&1 || die "$name: '$*' failed: $(<"$WORK/out")"
    total=$(($(now_ms) - begun))
    lab ticks report --json --since "$since" >"$WORK/ticks"
    echo "$total" >>"$WORK/$name.total"
    jq '[.guests[].worst_gap_ms] | max' "$WORK/ticks" >>"$WORK/$name.worst"
    jq '[.guests[].restarts] | add' "$WORK/ticks" >>"$WORK/$name.restarts"
    say "$name: $total ms, worst interruption $(tail -n 1 "$WORK/$name.worst") ms, restarts $(tail -n 1 "$WORK/$name.restarts")"
}
figure() { median <"$WORK/$1.$2"; }
