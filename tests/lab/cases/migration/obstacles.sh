#!/bin/bash
# A constraint, a hook or a backup holds up a migration. hactl names the obstacle, and goes on by itself when it has gone.
#   obstacles.sh [constraint|hook|retry|failing|balance|busy]...
source "$(dirname "$0")/../common/lib.sh"
# shellcheck source=tests/lab/cases/common/hook_lib.sh
source "$(dirname "$0")/../common/hook_lib.sh"

# shellcheck disable=SC2034
VMS=(db bal1 bal2)
guest_of() { lab guest xml "$1" --kind tiny --off 1 --memory 512; }

cleanup() {
    allow || true
    on "$ADMIN" cibadmin --delete --xpath "//rsc_location[@id='test-db']" >/dev/null 2>&1 || true
    on node3 virsh domjobabort db >/dev/null 2>&1 || true
    hactl alert clear node3 >/dev/null 2>&1 || true
}
rests() { vm_json "any(.vms[]; .name == \"db\" and .state == \"running\" and .move.state == \"none\" and $1)"; } # CONDITION
count_events() { events_since "$FIRST_EVENT" | jq "map(select($1)) | length"; }                                 # CONDITION
told() { (($(count_events "$1") > 0)); }                                                                        # CONDITION
has_problem() { # ID TEXT
    local json
    json=$(hactl status --json || true)
    jq -e --arg id "$1" --arg text "$2" 'any(.problems[]; .kind == $id and (tostring | contains($text)))' <<<"$json"
}

part_constraint() {
    local host
    on "$ADMIN" cibadmin --create --scope constraints --xml-text "<rsc_location id='test-db' rsc='db' node='node3' score='5000'/>"
    until_true 30 "the constraint rules node2 out" eval '! hactl migrate db --to node2 --dry-run'
    expect 5 hactl migrate db --to node2
    grep -q test-db "$WORK/out" "$WORK/err" || fail "the refusal does not name the constraint"

    expect 0 hactl alert raise node3 --severity critical
    until_true 90 "db has been evacuated" rests '.node != "node3"'
    until_true 30 "a problem names the constraint" has_problem move-held test-db
    host=$(vm_node db)
    expect 0 hactl drain "$host"
    until_true 30 "db has left $host too" rests ".node != \"node3\" and .node != \"$host\""

    expect 0 hactl alert clear node3
    until_true 90 "db has followed its constraint" rests '.node == "node3"'
    assert_clean
    say "a preference gives way to an evacuation and a drain, and then holds again"
}

part_hook() {
    veto node3
    expect 3 hactl drain node3
    has_problem move-blocked "a backup is running" >/dev/null || fail "no problem names the hook's refusal"
    expect 0 hactl drain node3 --dry-run
    expect_out backup
    allow
    until_true 120 "the drain has gone on by itself" drained node3

    veto node1
    veto node2
    expect 3 hactl undrain node3 --return
    allow
    until_true 120 "the return has gone on by itself" all_on node3
    (($(count_events '.kind == "drain-done"') == 1)) || fail "the drain's end was not reported exactly once"
    say "a drain and a return go on when a hook no longer refuses"
}

part_retry() {
    local foreign='.kind == "move-begun" and .vm == "db" and .reason == "admin"' begun
    veto node3
    on "$ADMIN" cibadmin --create --scope constraints --xml-text "<rsc_location id='test-db' rsc='db' node='node2' score='5000'/>"
    until_true 60 "the hook has refused Pacemaker's migration" told '.kind == "move-failed" and .vm == "db"'
    expect 3 hactl drain node3
    begun=$(count_events "$foreign")
    allow
    until_true 120 "the drain has gone on by itself" drained node3
    told '.kind == "move-landed" and .vm == "db" and .reason == "drain"' || fail "the drain did not migrate db"
    ((begun <= 2)) || fail "Pacemaker began the migration of db $begun times"
    until_true 90 "db has followed its constraint" rests '.node == "node2"'
    until_true 30 "no VM is being migrated" all_run
    assert_clean
    say "a drain gets its turns although Pacemaker would retry a migration of its own"
}

part_failing() {
    veto node3
    on "$ADMIN" cibadmin --create --scope constraints --xml-text "<rsc_location id='test-db' rsc='db' node='node3' score='-INFINITY'/>"
    until_true 60 "the hook has refused Pacemaker's migration" told '.kind == "move-failed" and .vm == "db"'
    expect 0 hactl alert raise node3 --severity critical
    until_true 30 "hactld has told the resource agent" on node3 test -e /run/hactl/failing
    until_true 120 "db has left the failing host" rests '.node != "node3"'
    expect 0 hactl alert clear node3
    until_true 30 "hooks can refuse again" on node3 test ! -e /run/hactl/failing
    say "a hook keeps no VM on failing hardware, even if Pacemaker begins the migration"
}

part_balance() {
    veto node3
    hactl balance --by memory >/dev/null 2>&1 || true # how it ends is judged by the events
    until_true 60 "a balancing move has failed" told '.kind == "move-failed" and .reason == "balance"'
    until_true 60 "no VM is being migrated" all_run
    allow
    expect 0 hactl balance --by memory
    until_true 60 "a balancing move has completed" told '.kind == "move-landed" and .reason == "balance"'
    say "balancing works again after a failure"
}

part_busy() {
    local begun
    begin_backup node3 db
    expect 3 hactl drain node3
    begun=$(count_events '.kind == "move-begun" and .vm == "db"')
    ((begun <= 2)) || fail "the migration of db was begun $begun times during its backup"
    expect 0 on node3 virsh domjobabort db
    until_true 90 "the drain has gone on by itself" drained node3
    say "a drain waits for a backup that has only just begun"
}

(($#)) || set -- constraint hook retry failing balance busy
for part; do
    begin node3
    "part_$part"
    assert_no_restart
    cleanup
done
