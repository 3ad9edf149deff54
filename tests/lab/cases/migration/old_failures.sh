#!/bin/bash
# A VM that a hook has refused three times is migrated live all the same when its host reboots or its hardware fails.
#   old_failures.sh [alert|alert_draining|reboot|restart]...
# shellcheck source=tests/lab/cases/common/shutdown_lib.sh
source "$(dirname "$0")/../common/shutdown_lib.sh"
# shellcheck source=tests/lab/cases/common/hook_lib.sh
source "$(dirname "$0")/../common/hook_lib.sh"

# shellcheck disable=SC2034
VMS=(db)
guest_of() { lab guest xml "$1" --kind tiny --off 1; }

cleanup() {
    allow || true
    for host in $(hosts); do hactl alert clear "$host" >/dev/null 2>&1 || true; done
}
given_up() { vm_json 'any(.vms[]; .name == "db" and .move.attempts_failed >= 3)'; }
has_left() { vm_json --arg host "$1" 'any(.vms[]; .name == "db" and .state == "running" and .node != $host and .move.state == "none")'; }
told() { events_since "$FIRST_EVENT" | jq -e "any(.[]; $1)"; } # CONDITION

drain_in_vain() {
    veto node3
    expect 3 hactl drain node3
    given_up >/dev/null || fail "the drain has not given db up"
}
# The hook still refuses, which does not count on failing hardware.
evacuate() { # HOST
    expect 0 hactl alert raise "$1" --severity critical
    until_true 90 "db has left $1" has_left "$1"
    assert_no_restart db
}

part_alert() {
    local host
    expect 0 hactl drain node3
    host=$(vm_node db)
    veto "$host"
    expect 0 hactl undrain node3 --return --wait=no
    until_true 120 "the return has ended without db" told '.kind == "return-done"'
    given_up >/dev/null || fail "the return has not given db up"
    evacuate "$host"
    until_true 30 "the evacuation is reported" told '.kind == "evacuation-done"'
    say "evacuated live after a failed return"
}
part_alert_draining() {
    drain_in_vain
    evacuate node3
    say "evacuated live during a partial drain"
}
part_reboot() {
    drain_in_vain
    allow
    on node3 systemctl --no-block reboot
    until_true 300 "node3 is off" is_off node3
    await_rejoined
    until_true 60 "db runs on another host" has_left node3
    assert_no_restart db
    say "migrated live by a reboot after a partial drain"
}
part_restart() {
    veto node3
    expect 0 hactl drain node3 --restart
    told '.kind == "move-landed" and .mode == "restart" and (.sentence | startswith("restart of db"))' >/dev/null ||
        fail "no event calls it a restart"
    expect 0 hactl migrate history db -n 1
    expect_out restarted
    expect 0 hactl explain db
    expect_out "last restart"
    say "a stop and start is called a restart"
}

(($#)) || set -- alert alert_draining reboot restart
for part; do
    begin node3
    "part_$part"
    cleanup
done
