#!/bin/bash
# A host is lost, and then all hosts lose their power: what happened that night is still told, the same on every host, and no journal has it twice.
source "$(dirname "$0")/../common/lose.sh"

told() { on "$1" hactl events --since "@$NIGHT_S" --json | jq -c '[.events[] | select(.id > '"$FIRST_EVENT"' and .id <= '"$LAST_EVENT"') | [.id, .kind, .sentence]]'; }
same_everywhere() {
    local host
    for host in $(hosts); do [[ $(told "$host") == "$(told "$ADMIN")" ]] || return 1; done
}
journal() { on "$1" journalctl -u hactld --since "@$NIGHT_S" -o cat --no-pager; }
ended() { failover_told "$1" && hactl failover show "$1" --json | jq -e '.state == "done"'; } # not that of an earlier case

begin
NIGHT_S=$(date +%s)
lost=$(other_than "$ADMIN" "$(leader)")
lose "$lost"
until_true 60 "the failover has ended" ended "$lost"
until_true 240 "$lost is back" hactl_ready
hactl failover show "$lost" --json | jq -S . >"$WORK/before"
LAST_EVENT=$(last_event)
before=$(told "$ADMIN")
[[ $before == *failover-begun* && $before == *failover-done* ]] || fail "the loss of $lost is not told: $before"
until_true 60 "$lost has what was said without it" same_everywhere
sleep 2 # more than the last second may be lost

for host in $(hosts); do lab power off "$host" --hold & done
wait
say "all hosts are without power"
for host in $(hosts); do lab power on "$host" & done
wait
await_rejoined
until_true 180 "all VMs run" all_run

[[ $(told "$ADMIN") == "$before" ]] || fail "before: $before; now: $(told "$ADMIN")"
until_true 60 "every host tells the same" same_everywhere
hactl failover show "$lost" --json | jq -S . | diff "$WORK/before" - || fail "the failover reads differently"
expect 0 hactl events "$lost" --since "@$NIGHT_S"
expect_out "$lost was declared lost"
expect 4 hactl events no-such-thing
say "the events and the failover of before are there, the same on every host"

for host in $(hosts); do
    doubled=$(journal "$host" | grep -E ' was declared lost | was fenced [0-9.]+ s after |failover of |is the leader, term ' | sed 's/^earlier event, from [^:]*:[0-9:]* *//' | sort | uniq -d)
    [[ -z $doubled ]] || fail "the journal of $host has twice: $doubled"
    [[ $host == "$lost" || $(journal "$host" | grep -c "$lost was declared lost") == 1 ]] || fail "the journal of $host does not have the loss of $lost once"
done
say "no journal has an event twice"
assert_clean
