#!/bin/bash
# What admins and guests ordinarily do, crossed with each phase of a migration, for a drain, an evacuation and balancing.
# Each row judges the guests, the events and the exit statuses. A failed row does not end the case.
#   crossings.sh [--list] [KIND]... [PHASE]... [ACTION]...
# Words of one sort add up, and different sorts narrow the choice: 'crossings.sh drain queued copying crash' runs two rows.
# shellcheck source=tests/lab/cases/common/crossings_lib.sh
source "$(dirname "$0")/../common/crossings_lib.sh"

# The action is done to the VM `big`. STATUS is that of its command and BOOTS is how often big is started, each for the phases
# queued/copying/arrived. EFFECT is what the action does to the move: it `ends` it, may `delay` it, or lets it `go` on.
#    ACTION       STATUS BOOTS  EFFECT STATE    EVENT of big
TABLE=(
    'edit         0/5/5  0/0/0  go     running'
    'hook         0/0/0  0/0/0  delay  running'
    'constraint   0/0/0  0/0/0  delay  running'
    'disk_job     0/5/0  0/0/0  delay  running'
    'drain_target 0/0/0  0/0/0  go     running'
    'alert        0/0/0  0/0/0  go     running'
    'restart      0/5/5  1/0/0  go     running'
    'stop_start   0/0/0  1/1/1  ends   running  start requested'
    'crash        0/0/0  1/1/1  ends   running  the VM crashed'
    'stop         0/0/0  0/0/0  ends   stopped  stop requested'
    'shutdown     0/0/0  0/0/0  ends   stopped  shut down from inside the guest and stays off'
    'reboot       0/0/0  0/0/0  delay  running'
)

# do_ACTION runs in the background. The migration is held in its phase until that has ended or, if it cannot end in that phase,
# until begun_ACTION holds. lift_ACTION removes an obstacle, and undo_ACTION prepares for the next row.

do_edit() { typed vm set big --vcpu 2; }
undo_edit() { [[ $PHASE != queued ]] || until_true 60 "big has one vCPU again" hactl vm set big --vcpu 1; }

do_hook() {
    on "$FROM" sh -ec "mkdir -p ${HOOK%/*}; cat >$HOOK; chmod +x $HOOK" <<'END'
#!/bin/sh
[ "$1 $2" != "before big" ] || { echo "a backup is running" >&2; exit 1; }
END
}
lift_hook() {
    [[ $PHASE != queued || $KIND == evacuation ]] || until_true 60 "an event names the hook" told_of_big "a backup is running"
    [[ $KIND != evacuation ]] || until_true 120 "the hook does not keep big on failing hardware" is_empty "$FROM"
    on "$FROM" rm "$HOOK"
}

do_constraint() {
    on "$ADMIN" cibadmin --create --scope constraints --xml-text "<rsc_location id='test-big' rsc='big' node='$FROM' score='5000'/>"
}
# Without its mark, big would return to the failing host. A drain of the target has to replace that mark.
replace_kept_mark() {
    until_true 60 "a problem names the constraint" is_held_by test-big
    expect 0 typed drain "$TO"
    is_empty "$TO" || fail "'hactl drain $TO' ended with 0, and the host has: $(domains_on "$TO")"
    is_empty "$FROM" || fail "big has returned to failing hardware"
}
# The constraint undoes a balancing move that had begun, and the command has to say so.
await_undone_balance() {
    until_true 180 "the command for the balance has ended" has_ended work
    [[ $(<"$ROW/work.out") == *"will not stay"*test-big* ]] ||
        fail "the command for the balance does not name the constraint: $(<"$ROW/work.out")"
    until_true 120 "Pacemaker has moved big back" told ".kind == \"move-landed\" and .vm == \"big\" and .to == \"$FROM\""
}
lift_constraint() {
    [[ $KIND != balance || $PHASE == queued ]] || await_undone_balance
    [[ $KIND != evacuation ]] || replace_kept_mark
    # Pacemaker would restart a VM whose target changes during its own migration.
    until_true 120 "no VM is being copied" vm_json 'all(.vms[]; .state != "migrating")'
    expect 0 on "$ADMIN" cibadmin --delete --xpath "//rsc_location[@id='test-big']"
}

# libvirt begins no job during the copy.
do_disk_job() {
    if [[ $PHASE == copying ]]; then typed storage move big --to /srv/vms --wait=no; else begin_backup "$AT" big; fi
}
lift_disk_job() { [[ $PHASE == copying ]] || expect 0 on "$AT" virsh domjobabort big; }

do_drain_target() { typed drain "$TO" && domains_on "$TO" >"$ROW/left_on_target"; }
begun_drain_target() { told ".kind == \"drain-begun\" and .node == \"$TO\""; }
undo_drain_target() {
    [[ ! -s $ROW/left_on_target ]] || fail "'hactl drain $TO' ended with 0, and the host had: $(<"$ROW/left_on_target")"
}

do_alert() { typed alert raise "$FROM" --severity critical --component 'memory DIMM 8'; }

do_restart() { typed vm restart big; }

do_stop_start() { typed vm stop big --force && typed vm start big; }
begun_stop_start() { [[ $PHASE == arrived ]] && told_of_big "stop requested"; }

do_crash() { kill_qemu "$AT" && await_event; }
undo_crash() { expect 0 on "$ADMIN" crm_resource --cleanup --resource big; } # a third crash would ban it from its host

do_stop() { typed vm stop big; }
begun_stop() { begun_stop_start; }

# libvirt holds 'virsh shutdown' back during a migration, so QEMU is told to press the power button.
do_shutdown() { on "$AT" virsh qemu-monitor-command big '{"execute": "system_powerdown"}' && await_event; }

do_reboot() { on "$FROM" systemctl --no-block reboot && until_true 60 "$FROM shuts down" is_going_down; }
lift_reboot() {
    until_true 300 "$FROM has booted again" has_rebooted
    await_rejoined
}

run_rows "$@"
