#!/bin/bash
# Hosts with a quorum disk, and random faults: never does more than one side run VMs, and one side does whenever that is
# possible. Of four hosts an even half loses the other one first. A lab of its own.
#
#   sudo tests/lab/cases/quorum/qdisk_random.sh --rounds 6              # two hosts, new rounds
#   sudo tests/lab/cases/quorum/qdisk_random.sh --minutes 10            # as many as fit
#   sudo tests/lab/cases/quorum/qdisk_random.sh --rounds 1 --seed 4711  # the same round once more
#   sudo tests/lab/cases/quorum/qdisk_random.sh --hosts 4 --rounds 1
rounds=0 minutes=0 seed=$((SRANDOM % 100000)) hosts=2
while (($#)); do
    case $1 in
        --rounds) rounds=${2:?--rounds needs a number} && shift 2 ;;
        --minutes) minutes=${2:?--minutes needs a number} && shift 2 ;;
        --seed) seed=${2:?--seed needs a number} && shift 2 ;;
        --hosts) hosts=${2:?--hosts is 2 or 4} && shift 2 ;;
        *) sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0" && exit 2 ;;
    esac
done
[[ $rounds$minutes$seed =~ ^[0-9]+$ && $hosts =~ ^[24]$ ]] || { echo "qdisk_random: --rounds, --minutes and --seed take whole numbers, --hosts 2 or 4" >&2 && exit 2; }
((rounds || minutes)) || rounds=4
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}r
# shellcheck source=/dev/null
source "$(dirname "$(readlink -f "$0")")/../common/lose.sh"
# shellcheck source=/dev/null
source "$CASES/../lib/draw.sh"
command -v strace >/dev/null || { echo "strace is missing; run packaging/install-deps" && exit 77; }

HOSTS=$hosts
VMS=(vm1 vm2 vm3)
DISK=/srv/shared/quorum
TRACERS=$WORK/tracers # pids of what keeps the disk from a daemon
mapfile -t ALL_HOSTS < <(hosts)
cleanup() {
    disks_back
    lab down
}

all_vote() {
    local host
    for host in $(hosts); do disk_votes "$host" || return; done
}

# ---- what goes wrong ----

# disk_away HOST ERROR|HANG: its daemon's reads and writes fail, or take longer than anybody waits.
disk_away() {
    local how=error=EIO init pid
    [[ $2 != hang ]] || how=delay_enter=60s
    init=$(<"${WHOLE%/*}/run/$1.pid")
    pid=$(pgrep --ns "$init" --nslist pid -x hactl-qdiskd) || return 0
    strace -qq -f -o /dev/null -e trace=pread64,pwrite64 -e inject="pread64,pwrite64:$how" -p "$pid" </dev/null >/dev/null 2>&1 &
    echo $! >>"$TRACERS"
}
disks_back() {
    local pid
    [[ -e $TRACERS ]] || return 0
    while read -r pid; do kill "$pid" 2>/dev/null || true; done <"$TRACERS"
    rm -f "$TRACERS"
}

# Half of the hosts lose the other half; which ones is drawn.
fault_network() {
    local a b half=("$1") rest=()
    for a in "${ALL_HOSTS[@]}"; do
        [[ $a != "$1" ]] || continue
        if ((${#half[@]} < HOSTS / 2)); then half+=("$a"); else rest+=("$a"); fi
    done
    CUT=yes
    act "${half[*]} and ${rest[*]} lose each other" true
    for a in "${half[@]}"; do for b in "${rest[@]}"; do lab cut "$a" cluster --from "$b"; done; done
}
fault_power() {
    OFF=yes
    act "$1 loses its power" lab power off "$1"
}
fault_disk() {
    local how
    pick how error hang
    LOST+=" $1"
    act "$1 loses the disk ($how)" disk_away "$1" "$how"
}
fault_disks() {
    local host
    for host in "${ALL_HOSTS[@]}"; do fault_disk "$host"; done
}
fault_kill() { act "the daemon of $1 is killed" on "$1" systemctl kill -s KILL hactl-qdiskd; }
fault_stop() { act "the daemon of $1 stands still" on "$1" systemctl kill -s STOP hactl-qdiskd; }
fault_freeze() {
    FROZEN=yes
    act "$1 stands still, with all its VMs" lab freeze "$1"
    wait_drawn 250
    act "and goes on" lab thaw "$1"
}

fault() { # WHAT...
    local what host
    pick what "$@"
    pick host "${ALL_HOSTS[@]}"
    "fault_$what" "$host"
}

# ---- what must be so ----

# Somebody can go on for certain: the hosts hear each other, or whoever is left has the disk.
is_possible() {
    local lost
    lost=$(tr ' ' '\n' <<<"$LOST" | sort -u | grep -c .) || true
    [[ ! $CUT$OFF$FROZEN ]] || ((lost == 0)) || { [[ ! $OFF$FROZEN ]] && ((lost == 1)); }
}
all_tick_now() { lab ticks report --json | jq -e --argjson n "${#VMS[@]}" '[.guests[] | select(.last_seen_ms_ago < 1000)] | length == $n'; }

# "RING QUORATE", as corosync on HOST has it.
ring_of() { timeout 5 "$CASES/../lab" exec "$1" corosync-quorumtool -s 2>/dev/null | awk '/^Ring ID:/ { ring = $3 } /^Quorate:/ { print ring, $2 }'; }
# Two rings that are quorate at one moment: the first one was so before and after the second one was asked. While corosync
# makes a new ring the tool names the old one by the new one's first member: two of the old number are the old ring.
is_old() { [[ ${1% *} == *".$RING" ]]; }
no_two_quorate() {
    local a=${ALL_HOSTS[0]} b first second
    for b in "${ALL_HOSTS[@]:1}"; do
        first=$(ring_of "$a") second=$(ring_of "$b")
        [[ $first == *" Yes" && $second == *" Yes" && ${first% *} != "${second% *}" && $(ring_of "$a") == "$first" ]] || continue
        ! is_old "$first" || ! is_old "$second" || continue
        broken "$a is quorate in ring ${first% *}, and $b in ring ${second% *}"
    done
}

# By those that have a Pacemaker.
nobody_fenced() {
    local host
    for host in $(hosts); do ! on "$host" timeout 5 crm_mon -1 2>/dev/null | grep -qE 'UNCLEAN|[Ff]encing.*pending' || return; done
}

# Those that lost run their VMs on until they are fenced.
has_recovered() {
    local host seen
    for host in $(hosts); do
        seen=$(timeout 5 "$CASES/../lab" exec "$host" crm_mon -1 2>/dev/null) || continue
        ! grep -q 'partition with quorum' <<<"$seen" || grep -qE 'UNCLEAN|[Ff]encing.*pending' <<<"$seen" || return 0
    done
    return 1
}

watch_quorum() { # SECONDS
    local end=$((SECONDS + $1))
    while ((SECONDS < end)); do
        [[ $FROZEN ]] || no_two_quorate # a corosync that stood still keeps its old word until it goes on
        sleep 0.5
    done
}

mend() {
    local host
    disks_back
    for host in $(hosts); do lab thaw "$host"; done
    lab heal
    for host in $(hosts); do lab power on "$host"; done
    until_true 60 "no host is being fenced" nobody_fenced
    await_rejoined
    for host in $(hosts); do on "$host" systemctl start hactl-qdiskd; done
    await_hosts
    until_true 90 "the disk votes on all hosts" all_vote
    until_true 180 "all VMs run" all_run
    assert_once
}

round() { # SEED
    CUT='' OFF='' FROZEN='' LOST=''
    draw_from $((($1 * 2654435761 >> 7) & 0x7fffffff)) # seeds side by side would draw the same fault
    begin
    set_up
    RING=$(ring_of "${ALL_HOSTS[0]}")
    RING=${RING% *} RING=${RING#*.}
    acts_begin
    if ((HOSTS == 4)); then
        fault network
        draw 2
        ((DRAWN)) || fault kill stop
    else
        fault network network power disk disks kill stop freeze
        wait_drawn 60
        draw 3
        ((DRAWN)) && fault network power disk disks kill stop freeze
    fi
    watch_quorum 20
    if is_possible; then
        until_true 180 "one side runs all VMs" eval 'has_recovered && all_tick_now'
        say "one side runs all VMs"
    fi
    assert_once
    mend
}

set_up() {
    local host
    for host in $(hosts); do
        on "$host" grep -q 'model: hactl' /etc/corosync/corosync.conf || expect 0 on "$host" hactl quorum disk init "$DISK"
    done
    until_true 60 "the disk votes on all hosts" all_vote
    mark_ticks
    all_tick
}

rounds_run "$0 --hosts $HOSTS" "$rounds" "$minutes" "$seed"
