#!/bin/bash
# Two hosts with busy guests, one idle: balance says what it would move, moves just that, and then nothing more; the guests wait less for their CPU. A group that
# forbids it, and load that is even, move nothing. HACTL_BALANCE_QUIET_S: how long nothing more may move.
source "$(dirname "$0")/../common/lib.sh"

VMS=(busy1 busy2 busy3 busy4 busy5 busy6)
QUIET_S=${HACTL_BALANCE_QUIET_S:-330}

property() { on node1 crm_attribute -n "$1" "${@:2}" >/dev/null; }
plan_of() { jq -c '[.moves[] | {vm, from, to}] | sort' "$1"; }
vm_loads() { hactl vm list --json | jq -r '.vms[] | select(.state == "running") | "\(.node) \(.cpu_permille // 0)"'; }
node_loads() { vm_loads | awk '{ sum[$1] += $2 } END { for (n in sum) print n, sum[n] }' | sort; }
# The busiest host's load over the mean of all, in percent.
skew() { node_loads | awk -v hosts="$HOSTS" '{ sum += $2; if ($2 > max) max = $2 } END { if (sum) printf "%d\n", 100 * max * hosts / sum; else print 0 }'; }
landed_since() { events_since "$1" | jq -r '[.[] | select(.kind == "move-landed")] | length'; }

# Guests of the two busy hosts share one CPU of the machine, those of the idle one have another.
cramp() {
    local host cpu=0
    for host in $(hosts); do
        [[ $host != node3 ]] || cpu=1
        on "$host" sh -c 'for pid in $(pidof qemu-system-x86_64); do taskset -acp "$1" "$pid" >/dev/null; done' cramp "$cpu"
    done
}
# How long the guests' processors were ready and got no CPU, so far, in ms: it is what KVM tells a guest as its steal time.
waited_ms() {
    local host
    for host in $(hosts); do
        on "$host" sh -c 'for pid in $(pidof qemu-system-x86_64); do cat /proc/"$pid"/task/*/schedstat; done'
    done | awk '{ ns += $2 } END { printf "%d\n", ns / 1000000 }'
}
steal() { # Returns: ms a second, over 20 s
    local from
    cramp
    from=$(waited_ms)
    sleep 20 # the span that is measured
    echo $((($(waited_ms) - from) / 20))
}

# hactl balances only where VMs may run short of CPU, so each hactld is told that its host has one core.
CPUS=/sys/devices/system/cpu/online
in_hactld() { on "$1" sh -c 'exec nsenter -m -t "$(systemctl show --value -p MainPID hactld)" "$@"' nsenter "${@:2}"; } # HOST COMMAND...
cleanup() {
    local host
    for host in $(hosts); do in_hactld "$host" umount "$CPUS"; done
}

begin
property hactl-balance-level -v off
for vm in "${VMS[@]}"; do
    expect 0 hactl vm stop "$vm"
    expect 0 hactl vm remove "$vm"
    lab guest xml "$vm" --busy 20 | on node1 sh -c "cat >/tmp/$vm.xml"
    expect 0 hactl vm add --xml "/tmp/$vm.xml"
    lab wait guest "$vm"
done
for pair in busy1:node1 busy2:node1 busy3:node1 busy4:node2 busy5:node2 busy6:node2; do
    [[ $(vm_node "${pair%:*}") == "${pair#*:}" ]] || expect 0 hactl migrate "${pair%:*}" --to "${pair#*:}"
done
until_true 60 "all VMs run" all_run
mark_ticks

on node1 sh -c 'echo 0 >/srv/shared/one-core'
for host in $(hosts); do in_hactld "$host" mount --bind /srv/shared/one-core "$CPUS"; done

# Not before the load is known.
measured() { hactl balance --dry-run --json >"$WORK/plan" && jq -e '.moves | length == 2' "$WORK/plan"; }
expect 0 hactl group set default balance=never
expect 0 hactl balance --dry-run --json
jq -e '.moves == []' "$WORK/out" >/dev/null || fail "a group that forbids it, and yet: $(<"$WORK/out")"
say "balance=never: no move"
expect 0 hactl group set default balance=auto
until_true 400 "balance would move two" measured
say "$SECONDS s; before: $(node_loads | xargs), the busiest at $(skew) % of the mean"

before=$(steal)
first=$(last_event)
expect 0 hactl balance --dry-run --json
plan_of "$WORK/out" >"$WORK/wanted"
expect 0 hactl balance
expect_out "balance: done"
until_true 120 "all moves are over" all_run
events_since "$first" | jq -c '[.[] | select(.kind == "move-begun") | {vm, from, to}] | sort' >"$WORK/moved"
cmp -s "$WORK/wanted" "$WORK/moved" || fail "moved $(<"$WORK/moved"), planned $(<"$WORK/wanted")"
assert_no_restart
for host in node1 node2 node3; do [[ $(vms_on "$host" | wc -l) == 2 ]] || fail "$host has $(vms_on "$host" | xargs)"; done
after=$(steal)
((after * 4 < before * 3)) || fail "the guests waited $before ms a second for their CPU, and wait $after ms now"
say "moved as planned: $(<"$WORK/moved"); the guests wait $after ms a second for their CPU, $before before"

# By itself now, as aggressive as it goes.
property hactl-balance-level -v aggressive
calm_from=$(last_event)
begun=$SECONDS
calm() { [[ $(landed_since "$calm_from") == 0 ]] || fail "moved again: $(events_since "$calm_from")"; ((SECONDS - begun >= QUIET_S)); }
until_true $((QUIET_S + 60)) "time passes" calm
say "after: $(node_loads | xargs), the busiest at $(skew) % of the mean; nothing more moved in $QUIET_S s"
assert_no_restart
assert_clean
property hactl-balance-level -D
