#!/bin/bash
# 'hactl vm stop' of a VM that is being migrated holds up no recovery: its guest shuts down before Pacemaker is told.
#   stop_moving.sh [queued|queued_host|copying|arrived]...
# shellcheck source=tests/lab/cases/common/mover_lib.sh
source "$(dirname "$0")/../common/mover_lib.sh"

# The guest of big needs longer to shut down than any part waits for a recovery.
VMS=(big small ahead1 ahead2)
guest_of() {
    case $1 in
    big) lab guest xml big --kind tiny --fill 24 --off 250 ;;
    small) lab guest xml small --kind tiny --off 1 ;;
    *) lab guest xml "$1" --kind tiny --fill 16 --off 1 ;;
    esac
}
cleanup() { hactl vm stop --force big >/dev/null && hactl vm remove big >/dev/null; }

move_is() { vm_json --arg state "$1" 'any(.vms[]; .name == "big" and .move.state == $state)'; }
was_asked() { on "$1" test -e /run/hactl/off/big; } # HOST
crash_small() { kill_qemu "$(vm_node small)" small; }
lose_host() { lab power off "$TO" --hold; }

# recovers_beside HOST FAULT: the guest of big is shutting down on HOST, and small is recovered from FAULT meanwhile.
recovers_beside() {
    until_true 60 "the guest is asked on $1" was_asked "$1"
    "$2"
    until_true 60 "small is recovered" restarted small
    domain_is "$1" running || fail "small was recovered only after the guest of big was off"
    [[ $(on "$ADMIN" crm_resource --meta -r big --get-parameter target-role) != Stopped ]] ||
        fail "Pacemaker was told to stop big while its guest was running"
    speed_up
    expect 0 hactl vm stop --force big
    assert_once
    assert_births big 0
    lab power on "$TO"
    await_rejoined
    expect 0 hactl undrain "$FROM"
    expect 0 hactl vm start big
    until_true 180 "all VMs run" all_run
    lab wait guest big
    expect 0 on "$ADMIN" crm_resource --cleanup --resource small # a third crash would ban it from its host
    assert_clean
}

stop_queued() {
    put_on ahead1 "$FROM"
    put_on ahead2 "$FROM"
    put_on small "$TO"
    mark_ticks
    slow_down 1mbit
    expect 0 hactl drain "$FROM" --wait=no
    until_true 60 "another VM is being migrated" moving ahead1
    move_is pinned >/dev/null || fail "big is not queued"
    expect 0 hactl vm stop big --wait=no
}
part_queued() {
    stop_queued
    recovers_beside "$FROM" crash_small
    say "stopped in the queue: a crashed VM did not wait"
}
part_queued_host() {
    stop_queued
    recovers_beside "$FROM" lose_host
    say "stopped in the queue: a failover did not wait"
}
part_copying() {
    begin_copy
    expect 0 hactl vm stop big --wait=no
    recovers_beside "$FROM" crash_small
    say "stopped during the copy: a crashed VM did not wait"
}
part_arrived() {
    arrive_unknown
    expect 0 hactl vm stop big --wait=no
    signal_mover CONT
    recovers_beside "$TO" crash_small
    say "stopped before the adoption: a crashed VM did not wait"
}

(($#)) || set -- queued copying arrived queued_host
run_parts "$@"
