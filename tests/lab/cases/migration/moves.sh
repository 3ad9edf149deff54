#!/bin/bash
# What an admin sees of moves: those under way, the real pause of those that ended, a cancel, hooks that refuse, hang and agree.
source "$(dirname "$0")/../common/lib.sh"

HOOKS=/etc/hactl/migrate.d
cleanup() {
    local host
    for host in $(hosts); do
        on "$host" sh -c "rm -rf $HOOKS /tmp/hook-*; sed -i '/^hook_s=/d' /etc/hactl/hactl.conf" || true
    done
}

# ---- a drain, followed and looked up ----

begin node3
cleanup
lab shape node3 cluster 60mbit
expect 0 hactl drain node3 --wait=no
flowing() { hactl migrate list --json | jq -e 'any(.moves[]; .total_bytes > 0 and .from == "node3" and .state == "moving")'; }
until_true 60 "migrate list shows a move" flowing
expect 0 hactl migrate list
expect_out 'TIME LEFT'
sed 's/^/      /' "$WORK/out"
lab heal node3
expect 0 hactl drain node3
assert_no_restart
hactl migrate history --json | jq '[.moves[] | select(.from == "node3" and .id > '"$FIRST_EVENT"')]' >"$WORK/history"
jq -e 'length == 6 and all(.[]; .result == "landed" and .transfer.seen and .transfer.pause_ms > 0 and .transfer.sent_bytes > 0 and .transfer.amiss == null)' \
    "$WORK/history" >/dev/null || fail "the record of the moves: $(<"$WORK/history")"

# QEMU's pause is part of the silence that the recorder hears.
lab ticks report --json --since "$SINCE" >"$WORK/ticks"
for vm in "${VMS[@]}"; do
    pause=$(jq --arg vm "$vm" '.[] | select(.vm == $vm) | .transfer.pause_ms' "$WORK/history")
    heard=$(jq --arg vm "$vm" '.guests[] | select(.name == $vm) | .worst_gap_ms | floor' "$WORK/ticks")
    say "$vm: pause on record $pause ms, longest silence from outside $heard ms"
    ((pause <= heard + 50)) || fail "the pause on record is longer than the silence was"
done
expect 0 hactl migrate show vm1
expect_out 'Downtime'
sed 's/^/      /' "$WORK/out"
expect 0 hactl migrate stats
expect_out 'node3'
sed 's/^/      /' "$WORK/out"
expect 0 hactl undrain node3
hactl status --json | jq -e '[.problems[] | select(.text | test("may be unreachable since"))] == []' >/dev/null ||
    fail "the network is said not to know a VM: $(hactl status --json | jq -c .problems)"

# ---- a move that is taken back ----

from=$(vm_node vm1)
to=$(other_than "$from" node3)
lab shape "$from" cluster 20mbit
expect 0 hactl migrate vm1 --to "$to" --wait=no
until_true 60 "vm1 is on its way" moving vm1
begun=$(now_ms)
expect 0 hactl migrate cancel vm1
say "cancel: $(tr '\n' ' ' <"$WORK/out")after $(($(now_ms) - begun)) ms"
[[ $(vm_node vm1) == "$from" ]] || fail "vm1 did not stay on $from"
lab heal "$from"
assert_clean
hactl migrate history vm1 --json | jq -e '.moves[-1].result == "cancelled"' >/dev/null || fail "the cancelled move is not on record"
expect 5 hactl migrate cancel vm1
expect_err 'not being migrated'

# ---- a network that does not hear where a VM has gone ----

lab cut "$from" guest --from "$to"
expect 0 hactl migrate vm1 --to "$to"
unheard() { hactl status --json | jq -e 'any(.problems[]; .subject == "vm1" and (.text | test("may be unreachable since it migrated to")))'; }
until_true 60 "status tells that the network does not know vm1" unheard
on "$to" journalctl -u hactld -o cat | grep -q 'announced vm1 on the network again' || fail "vm1 was not announced anew"
lab heal
heard() { ! unheard; }
until_true 90 "the network has heard vm1" heard
assert_no_restart
say "a VM whose new place its old host has not heard is announced anew, and told until it is heard"
expect 0 hactl migrate vm1 --to "$from"

# ---- hooks ----

hook() { # BODY: on every host
    local host
    for host in $(hosts); do
        on "$host" sh -c "mkdir -p $HOOKS; cat >$HOOKS/10-test; chmod +x $HOOKS/10-test; rm -f /tmp/hook-log" <<<"#!/bin/sh
$1"
    done
}
hook 'echo "$1 $HACTL_SIDE $2 $3 $4 $HACTL_RESULT" >>/tmp/hook-log'
expect 0 hactl migrate vm1 --to "$to"
[[ $(on "$from" cat /tmp/hook-log) == "before source vm1 $from $to "$'\n'"after source vm1 $from $to moved" ]] ||
    fail "the source's hook: $(on "$from" cat /tmp/hook-log)"
[[ $(on "$to" cat /tmp/hook-log) == "after target vm1 $from $to moved" ]] || fail "the target's hook: $(on "$to" cat /tmp/hook-log)"
say "a hook that agrees: run before and after, on both hosts"

hook '[ "$1" = before ] || exit 0; echo "a backup of $2 runs" >&2; exit 1'
expect 1 hactl migrate vm1 --to "$from"
expect_err 'a backup of vm1 runs'
[[ $(vm_node vm1) == "$to" ]] || fail "vm1 moved although a hook refused"
hactl migrate history vm1 --json | jq -e '.moves[-1] | .result == "failed" and (.text | test("10-test failed: a backup of vm1 runs"))' >/dev/null ||
    fail "the refusal is not on record"
assert_clean
say "a hook that refuses: the VM stays, its reason is told"

# Pacemaker's own move.
on "$to" rm -f /tmp/hook-log
hook 'echo "$1" >>/tmp/hook-log'
on node1 crm_resource --move -r vm1 -N "$from" >/dev/null 2>&1
moved() { [[ $(vm_node vm1) == "$from" ]]; }
until_true 90 "Pacemaker has moved vm1" moved
on node1 crm_resource --clear -r vm1 >/dev/null 2>&1
on "$to" grep -q before /tmp/hook-log || fail "no hook was run for a move of Pacemaker's"
until_true 60 "all VMs are at rest" all_run
say "a move that Pacemaker begins: hooks are run too"

for host in $(hosts); do on "$host" sh -c 'printf "\n[migration]\nhook_s=2\n" >>/etc/hactl/hactl.conf'; done
hook '[ "$1" = before ] || exit 0; echo "waiting for the SAN" >&2; sleep 6000 & wait'
expect 1 hactl migrate vm1 --to "$to"
expect_err 'timed out after 2 s'
! on "$from" pgrep -f 'sleep 6000' >/dev/null || fail "the hook's child still runs"
assert_clean
say "a hook that hangs: ended with its child, the VM stays"

hook '[ "$1" = before ] || exit 0; echo "never" >&2; exit 1'
expect 0 hactl alert raise "$from" --severity critical --text "test of a rescue"
gone() { [[ -z $(vms_on "$from") ]]; }
until_true 180 "the VMs have left the failing host" gone
overruled() { hactl migrate history vm1 --json | jq -e '.moves[-1] | .result == "landed" and (.transfer.amiss | test("failed: never"))'; }
until_true 60 "the refusal that was passed over is on record" overruled
expect 0 hactl alert clear "$from"
say "a hook that refuses a rescue: noted, and not obeyed"

on node1 sh -c "printf '#!/bin/sh\r\nexit 1\r\n' >$HOOKS/10-test"
hactl check --json >"$WORK/check" || true
jq -e 'any(.findings[]; .id == "migrate-hook")' "$WORK/check" >/dev/null || fail "check does not name a hook with Windows' line ends"
cleanup
assert_no_restart
assert_once
say "what can't be run is named by hactl check"
