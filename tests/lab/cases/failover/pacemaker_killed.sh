#!/bin/bash
# Pacemaker's CIB manager and controller are killed, on the leader and on another host. Commands wait for them, a drain goes on, and nothing calls a running
# host offline or lost. Whether Pacemaker fences the host first is its own race: then the loss is told, with the VMs that the host ran.
source "$(dirname "$0")/../common/lib.sh"

VMS=(tiny1 tiny2 tiny3)
guest_of() { lab guest xml "$1" --kind tiny --off 0; }

times_off() { grep -c ' off$' "${WHOLE%/*}/log/power" || true; }
replaced() { local pid; pid=$(on "$1" pidof "$2") && [[ $pid != "$3" ]]; } # HOST DAEMON PID
awaits() { on "$1" hactl status --json | jq -e 'any(.problems[]; .kind == "pacemaker-awaited")'; }
draining() { hactl node list --json | jq -e --arg node "$1" 'any(.nodes[]; .name == $node and .drain != "none")'; }
told() { events_since "$FIRST_EVENT" | jq -e "$@"; }
watchers=()
cleanup() { ((${#watchers[@]} == 0)) || kill "${watchers[@]}" 2>/dev/null || true; }

# Every status of every host, as one line each.
watch_status() {
    local host
    for host in $(hosts); do
        while sleep 0.3; do on "$host" hactl status --json 2>/dev/null | jq -c '{self, problems, nodes: [.nodes[] | {name, state}]}' || true; done >"$WORK/status.$host" &
        watchers+=($!)
    done
}

# strike HOST DAEMON...: kill them. Sets what `judge` compares with.
strike() {
    host=$1
    shift
    FIRST_EVENT=$(last_event) offs=$(times_off) ran=$(vms_on "$host") old=$(on "$host" pidof pacemaker-controld)
    mark_ticks
    watch_status
    on "$host" sh -c 'kill -9 $(pidof "$@")' - "$@"
}

judge() { # WHAT
    local vm
    until_true 180 "the controller of $host runs again" replaced "$host" pacemaker-controld "$old"
    until_true 180 "every host has joined" hactl_ready
    until_true 120 "all VMs run" all_run
    cleanup
    watchers=()
    assert_once
    if (($(times_off) > offs)); then
        for vm in $ran; do
            until_true 30 "the recovery of $vm is told" told --arg vm "$vm" 'any(.[]; .kind == "vm-recovered" and .vm == $vm)'
        done
        say "$1: Pacemaker fenced $host, and its loss was told"
        return
    fi
    ! told '.[] | select((.kind | startswith("failover")) or ((.text // "") | test("-> (offline|unclean)")))' || fail "$1: an event calls a running host lost"
    ! grep -hE 'node-offline|node-lost|"state":"(offline|unclean)"' "$WORK"/status.* || fail "$1: the status calls a running host offline"
    assert_no_restart
    say "$1: no host was called offline"
}

begin
for daemon in pacemaker-based pacemaker-controld; do
    for whom in "the leader" "another host"; do
        target=$(leader)
        [[ $whom == "the leader" ]] || target=$(other_than "$target")
        ADMIN=$(other_than "$target")
        expect 0 hactl disarm --for 10m # so that the host is not fenced
        strike "$target" "$daemon"
        expect 0 hactl vm list
        judge "$daemon killed on $whom"
        expect 0 hactl arm
    done
done

ADMIN=$(leader)
source=$(vm_node tiny1)
hactl drain "$source" >"$WORK/drain" 2>&1 &
drain=$!
until_true 60 "the drain has begun" draining "$source"
ADMIN=$source
strike "$(other_than "$source")" pacemaker-based
wait $drain || (($(times_off) > offs)) || fail "the drain failed: $(<"$WORK/drain")"
until_true 180 "$source is empty" drained "$source"
ran="" # they may have been moving
judge "pacemaker-based killed during a drain"
expect 0 hactl undrain "$source"

ADMIN=$(other_than "$(vm_node tiny1)")
strike "$(vm_node tiny1)" pacemaker-controld
judge "pacemaker-controld killed with fencing on"

# A host fails while the leader has no CIB: its CIB manager is killed just before.
ADMIN=$(leader)
lost=$(other_than "$ADMIN")
[[ $(vm_node tiny1) == "$lost" ]] || expect 0 hactl migrate tiny1 --to "$lost"
FIRST_EVENT=$(last_event)
expect 0 hactl disarm --for 10m
on "$ADMIN" sh -c 'kill -9 $(pidof pacemaker-based)'
lab power off "$lost"
until_true 90 "the loss of $lost is told with its VM" told --arg node "$lost" 'any(.[]; .kind == "failover-begun" and .node == $node and (.text | contains("tiny1")))'
expect 0 hactl arm --force
until_true 240 "every host has joined" hactl_ready
until_true 120 "all VMs run" all_run
say "a host that failed meanwhile was told"

# Pacemaker is restarted on the leader, and then stays stopped there.
host=$(leader)
ADMIN=$host FIRST_EVENT=$(last_event)
on "$host" systemctl restart pacemaker
until_true 30 "hactld waits for Pacemaker" awaits "$host"
expect 0 hactl drain "$source" --dry-run
say "a command during the restart of Pacemaker: $(head -n 1 "$WORK/err")"
until_true 120 "every host has joined" hactl_ready
until_true 120 "Pacemaker has probed $host" on "$host" crm_resource --wait --timeout=20s # see docs/limits.md
lab service "$host" stop pacemaker
expect 9 timeout $((15 * $(slowness))) "$CASES/../lab" exec "$host" hactl drain "$source" --dry-run
expect_err "Pacemaker"
expect 0 hactl status
! grep -q 'start corosync' "$WORK/out" || fail "the status asks for corosync to be started: $(<"$WORK/out")"
lab service "$host" start pacemaker
until_true 120 "every host has joined" hactl_ready
! told '.[] | select((.text // "") | test("offline"))' || fail "an event calls a running host offline"
say "a stopped Pacemaker is not waited for"
