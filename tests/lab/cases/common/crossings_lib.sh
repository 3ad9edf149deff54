# shellcheck shell=bash disable=SC2016,SC2034,SC2119
# For crossings.sh: holds a migration of `big` in a phase, lets a row's action happen, and judges the outcome.
# shellcheck source=tests/lab/cases/common/mover_lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/mover_lib.sh"

KINDS=(drain evacuation balance)
PHASES=(queued copying arrived)
HOOK=/etc/hactl/migrate.d/10-test
OBSTACLE_S=6 # for how long an obstacle stays after big's turn has come

# VMs of one size move in the order of their names. `ahead` keeps big in the queue, and `rest` makes big's move worthwhile for balancing.
VMS=(ahead big rest)
guest_of() { lab guest xml "$1" --kind tiny --fill 16 --off 0; }

# ---- what the hosts and the cluster say ----

typed() { on "$ADMIN" timeout $((400 * $(slowness))) hactl "$@"; }
domains_on() { on "$1" timeout 10 virsh -q list --name 2>/dev/null | sed '/^$/d' || true; } # none while the host is off
is_empty() { [[ -z $(domains_on "$1") ]]; }
row_events() { hactl events --json -n 1000 | jq --argjson id "$FIRST_EVENT" '[.events[] | select(.id > $id)]'; }
told() { row_events | jq -e "any(.[]; $1)" >/dev/null; } # CONDITION
told_of_big() { told ".vm == \"big\" and (.sentence | contains(\"$1\"))"; }
await_event() { until_true 60 "an event says '$EVENT'" told_of_big "$EVENT"; }
copies() { on "$FROM" virsh domjobinfo "$1" | grep '^Memory processed:.* [KM]iB' >/dev/null; }
target_of() { hactl vm list --json | jq -er --arg vm "$1" '.vms[] | select(.name == $vm) | .move.to'; }
boot_id() { on "$FROM" cat /proc/sys/kernel/random/boot_id; }
has_rebooted() {
    local now
    now=$(boot_id) && [[ $now != "$BOOT" ]]
}
is_going_down() { ! on "$FROM" test ! -e /run/hactl/leaving || has_rebooted; }
none_failing() { { hactl health --json || true; } | jq -e 'all(.nodes[]; .grade != "failing" and .grade != "degraded")'; }
is_held_by() { # CONSTRAINT
    { hactl status --json || true; } | jq -e --arg id "$1" 'any(.problems[]; .kind == "move-held" and (tostring | contains($id)))'
}
at_rest() { vm_json 'all(.vms[] | select(.managed); .move.state == "none" and .state == .wanted)'; }

# in_background NAME COMMAND...: its output goes to $ROW/NAME.out, and then its exit status to $ROW/NAME.
in_background() {
    {
        local status=0
        ("${@:2}") >"$ROW/$1.out" 2>&1 || status=$?
        echo "$status" >"$ROW/$1"
    } </dev/null &
}
has_ended() { [[ -s $ROW/$1 ]]; }
if_defined() { if declare -F "$1" >/dev/null; then "$1"; fi; }

# ---- before a row ----

set_limit() { on "$ADMIN" crm_attribute --name migration-limit --update "$1" >/dev/null; }

# Small hosts make these guests count for balancing.
set_up() {
    local host
    begin
    expect 0 hactl group create once on_shutdown=stay-off
    until_true 60 "big is in its group" hactl group add once big
    set_limit 1
    for host in $(hosts); do expect 0 on "$ADMIN" crm_attribute -z -N "$host" -n memory -v 1024; done
}

remove_obstacles() {
    local host
    for host in $(hosts); do
        on "$host" sh -c "rm -f $HOOK /run/slow-card; tc qdisc del dev cluster0 root; virsh domjobabort big
            systemctl kill --signal=CONT 'hactl-move-*'" || true
        hactl alert clear "$host" || true
    done
} >/dev/null 2>&1

cleanup() {
    local host
    [[ $BEGUN ]] || return 0
    remove_obstacles
    set_limit 2
    for host in $(hosts); do on "$ADMIN" crm_attribute -z -N "$host" -n memory -D >/dev/null; done
}

# The VMs that the row needs run on big's host, and the others are stopped.
gather() {
    local vm needed=(big)
    [[ $PHASE != queued ]] || needed+=(ahead)
    [[ $KIND != balance ]] || needed+=(rest)
    for vm in "${VMS[@]}"; do [[ " ${needed[*]} " == *" $vm "* ]] || expect 0 hactl vm stop "$vm" --force; done
    for vm in "${needed[@]}"; do expect 0 hactl vm start "$vm" --wait=no; done
    until_true 120 "the VMs run" at_rest
    for vm in "${needed[@]}"; do lab wait guest "$vm"; done
    choose_hosts
    for vm in "${needed[@]}"; do put_on "$vm" "$FROM"; done
    until_true 120 "the VMs are on $FROM" at_rest
}

# ---- the work that migrates big ----

start_drain() { typed drain "$FROM" && domains_on "$FROM" >"$ROW/left"; }
start_evacuation() { typed alert raise "$FROM" --severity critical; }
start_balance() { typed balance --by memory && { domains_on "$FROM" | grep -x big >"$ROW/left" || true; }; }
is_planned() { hactl balance --by memory --dry-run --json | jq -e 'any(.. | objects; .vm == "big")'; }

# Balancing queues no move behind another one: big waits for the next wave, and goes to the host that ahead does not.
hold_queued() {
    until_true 60 "ahead is being copied" copies ahead
    if [[ $KIND == balance ]]; then
        TO=$(other_than "$FROM" "$(target_of ahead)")
        return
    fi
    until_true 30 "big is queued" vm_json 'any(.vms[]; .name == "big" and .move.state == "pinned")'
    TO=$(target_of big)
    expect 0 hactl vm show big
    expect_out "waiting for a slot"
}
hold_copying() {
    until_true 60 "big is being copied" is_copying
    TO=$(target_of big)
}
# libvirt completes the migration while the mover is frozen, so Pacemaker has not heard of it.
hold_arrived() {
    hold_copying
    MOVER=$(on "$FROM" systemctl show --property MainPID --value "$(mover_unit)")
    ((MOVER > 1)) || fail "big has no mover"
    on "$FROM" sh -c "kill -STOP $MOVER"
    speed_up
    until_true 60 "big has arrived" has_left
    AT=$TO
}
release() {
    if [[ $PHASE == arrived ]]; then on "$FROM" sh -c "kill -CONT $MOVER"; else speed_up; fi || [[ $ACTION == reboot ]]
}

action_has_begun() { has_ended action || { declare -F "begun_$ACTION" && "begun_$ACTION"; }; }
is_reported_done() { told "(.kind == \"drain-done\" or .kind == \"evacuation-done\") and .node == \"$FROM\""; }

assert_not_called_empty() {
    if is_reported_done && ! is_empty "$FROM"; then fail "an event calls $FROM empty, and it has: $(domains_on "$FROM")"; fi
}

lift_obstacle() {
    declare -F "lift_$ACTION" >/dev/null || return 0
    if [[ $ACTION != reboot ]]; then
        until_true 120 "ahead has left" eval "! domains_on $FROM | grep -x ahead"
        sleep "$OBSTACLE_S" # the span in which hactl has to bear the obstacle
        assert_not_called_empty
    fi
    "lift_$ACTION"
}

# ---- the verdict ----

judge_statuses() {
    until_true 400 "the action has ended" has_ended action
    [[ $(<"$ROW/action") == "$STATUS" ]] || fail "the action ended with $(<"$ROW/action"), not $STATUS: $(<"$ROW/action.out")"
    until_true 400 "the command for the $KIND has ended" has_ended work
    [[ ! -s $ROW/left ]] || fail "the command for the $KIND ended with 0, and $FROM had: $(<"$ROW/left")"
    # A drain may report that it is blocked, and balancing gives up a move that is disturbed. Nothing else may fail, or time out.
    local allowed=0
    case $KIND/$PHASE/$EFFECT/$ACTION in
    drain/queued/delay/* | balance/arrived/ends/* | balance/*/reboot) allowed='0|3' ;;
    balance/queued/*/alert | balance/queued/*/*start | balance/queued/*/crash) allowed='0|3' ;; # big may be ready for its turn
    balance/*/constraint) allowed=3 ;;
    balance/queued/*/edit | balance/arrived/*) ;;
    balance/queued/* | balance/copying/ends/* | balance/copying/*/drain_target) allowed=3 ;;
    esac
    [[ $(<"$ROW/work") =~ ^($allowed)$ ]] || fail "the command for the $KIND ended with $(<"$ROW/work"): $(<"$ROW/work.out")"
}

is_balanced() { typed balance --by memory && (($(vms_on "$FROM" | wc -l) <= 1)); }

# A drain and an evacuation finish without an admin. Balancing does when it is asked again.
judge_goal() {
    if [[ $KIND != balance || $ACTION == alert ]]; then
        until_true 180 "$FROM is empty" is_empty "$FROM"
        until_true 120 "an event says that $FROM is empty" is_reported_done
    fi
    until_true 180 "no VM is moving, starting or stopping" at_rest
    assert_not_called_empty
    if [[ $KIND == balance && ! $ACTION =~ ^(alert|reboot|drain_target)$ ]]; then
        until_true 60 "balancing has spread the VMs" is_balanced
        until_true 120 "no VM is moving" at_rest
    fi
    vm_json --arg state "$STATE" 'any(.vms[]; .name == "big" and .state == $state)' >/dev/null || fail "big is not $STATE"
    assert_clean
}

judge_guests() {
    local vm
    [[ $STATE != running ]] || lab wait guest big
    assert_once
    assert_births big "$BOOTS"
    ((BOOTS)) || assert_no_restart big
    for vm in ahead rest; do assert_births "$vm" 0 && assert_no_restart "$vm"; done
    lab ticks report --json --since "$SINCE" | jq -e 'all(.guests[]; .overlap | not)' >/dev/null || broken "two copies of big ticked at once"
}

moves_of_big() { row_events | jq '[.[] | select(.vm == "big" and (.kind | startswith("move-")))]'; }
every_move_has_ended() { moves_of_big | jq -e '(map(select(.kind == "move-begun")) | length) * 2 == length'; }

judge_events() {
    [[ ! $EVENT ]] || await_event
    until_true 30 "each move of big has one beginning and one end" every_move_has_ended
    moves_of_big >"$ROW/moves"
    (($(jq length "$ROW/moves") <= 10)) || fail "big's migration was tried again and again"
    [[ $ACTION =~ ^(crash|shutdown)$ ]] || ! told_of_big "the VM crashed" || fail "an event reports a crash"
    [[ $ACTION == shutdown ]] || ! told_of_big "from inside the guest" || fail "an event reports a shutdown"
    row_events | jq -e --arg node "$FROM" 'map(select(.node == $node and (.kind | test("^(drain|evacuation)-done$")))) | length <= 1' >/dev/null ||
        fail "$FROM was called empty more than once"
    ! grep -q "unknown reason" "$ROW/work.out" || fail "the command for the $KIND does not know why a migration failed: $(<"$ROW/work.out")"
    [[ $EFFECT == ends ]] || return 0
    ! told_of_big "still running on the source" || fail "an event says that big is still running on $FROM"
    [[ $PHASE != copying ]] || jq -e '.[1].kind != "move-landed"' "$ROW/moves" >/dev/null || fail "the interrupted copy is called completed"
}

# ---- the rows ----

put_back() {
    local host
    if_defined "undo_$ACTION"
    [[ $KIND != evacuation && $ACTION != alert ]] || until_true 60 "the alerts are cleared" hactl alert clear "$FROM"
    until_true 60 "no host is failing" none_failing
    for host in "$FROM" "$TO"; do expect 0 hactl undrain "$host"; done
}

in_phase_column() { # A/B/C
    case $PHASE in
    queued) cut -d / -f 1 ;;
    copying) cut -d / -f 2 ;;
    arrived) cut -d / -f 3 ;;
    esac <<<"$1"
}

run_row() { # KIND PHASE LINE
    KIND=$1 PHASE=$2 ROW=$(mktemp -d -p "$WORK")
    read -r ACTION STATUS BOOTS EFFECT STATE EVENT <<<"$3"
    STATUS=$(in_phase_column "$STATUS") BOOTS=$(in_phase_column "$BOOTS")
    gather
    AT=$FROM BOOT=$(boot_id)
    [[ $KIND != balance ]] || until_true 90 "balancing would move big" is_planned
    slow_down 1mbit
    mark_ticks
    FIRST_EVENT=$(last_event)
    in_background work "start_$KIND"
    "hold_$PHASE"
    in_background action "do_$ACTION"
    until_true 120 "the action has taken effect while big is $PHASE" action_has_begun
    assert_not_called_empty
    release
    lift_obstacle
    judge_statuses
    judge_goal
    judge_guests
    judge_events
    put_back
}

# chosen WORD CANDIDATE...: WORD is among ARGUMENTS, or none of the candidates is.
chosen() {
    local other
    [[ " $ARGUMENTS " != *" $1 "* ]] || return 0
    for other in "${@:2}"; do [[ " $ARGUMENTS " != *" $other "* ]] || return 1; done
}

list_rows() {
    local kind phase line
    for kind in "${KINDS[@]}"; do
        for phase in "${PHASES[@]}"; do
            for line in "${TABLE[@]}"; do
                if chosen "$kind" "${KINDS[@]}" && chosen "$phase" "${PHASES[@]}" && chosen "${line%% *}" "${TABLE[@]%% *}"; then
                    echo "$kind $phase $line"
                fi
            done
        done
    done
}

# As a condition, the row would run without errexit.
passes() { # COMMAND...; PASSED is yes or empty
    set +e
    (
        set -e
        "$@"
    )
    # shellcheck disable=SC2181
    if (($? == 0)); then PASSED=yes; else PASSED=''; fi
    set -e
}

run_rows() { # ARGUMENT...
    local word row rows kind phase line begun failed=()
    ARGUMENTS=$*
    for word; do
        [[ " --list ${KINDS[*]} ${PHASES[*]} ${TABLE[*]%% *} " != *" $word "* ]] || continue
        echo "crossings: '$word' selects nothing; choose from: ${KINDS[*]}, ${PHASES[*]}, ${TABLE[*]%% *}" >&2
        exit 2
    done
    mapfile -t rows < <(list_rows)
    if [[ " $ARGUMENTS " == *" --list "* ]]; then
        printf '%s\n' "${rows[@]}" | cut -d ' ' -f 1-3
        trap 'rm -rf "$WORK"' EXIT # no lab was touched, so none is handed on
        return
    fi
    set_up
    PASSED=yes
    for row in "${rows[@]}"; do
        read -r kind phase line <<<"$row"
        [[ $PASSED ]] || { remove_obstacles && set_up; }
        begun=$SECONDS
        passes run_row "$kind" "$phase" "$line"
        [[ $PASSED ]] || failed+=("$kind $phase ${line%% *}")
        say "$kind $phase ${line%% *}: $([[ $PASSED ]] && echo passed || echo FAILED) in $((SECONDS - begun)) s"
    done
    ((${#failed[@]} == 0)) || fail "${#failed[@]} of ${#rows[@]} rows: $(printf '%s; ' "${failed[@]}")"
}
