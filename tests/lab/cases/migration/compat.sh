#!/bin/bash
# A move that can't work is refused before the target's QEMU is started: by hactl, and by the agent when Pacemaker begins it. The watcher
# sees every QEMU from outside all hosts.
source "$(dirname "$0")/../common/lib.sh"

HOSTS=2
VMS=(vm1 vm2)
refuse() { on node2 nft -f - <<<'table inet refuse { chain in { type filter hook input priority 0; tcp dport 49152-49215 drop; }; }'; }
rename() { on node2 sh -c "ip link set $1 down && ip link set $1 name $2 && ip link set $2 up"; }
cleanup() {
    on node2 nft delete table inet refuse
    rename br-lan br-guest
    on node2 ip link set guest0 mtu 1500
    on node1 crm_resource --clear -r vm1
    on node1 crm_resource --cleanup -r vm1
} >/dev/null 2>&1

arrivals() { lab watch report --json | jq --argjson since "$SINCE" '[.qemus[] | select(.incoming and .born_ms >= $since)] | length'; }
# says VM STATUS TEXT: what the check ends with, and names.
says() {
    local status=0
    hactl migrate "$1" --to node2 --check >"$WORK/said" 2>&1 || status=$?
    [[ $status == "$2" ]] && tr -s ' \n' ' ' <"$WORK/said" | grep -qF -- "$3"
}
# refused VM TEXT: the check, the plan and the command agree, and nothing was begun.
refused() {
    until_true 90 "the check says '$2'" says "$1" 5 "$2"
    expect 5 hactl migrate "$1" --to node2
    grep -qF -- "$2" "$WORK/err" || fail "hactl migrate does not say '$2': $(<"$WORK/err")"
    hactl explain "$1" --node node2 | tr -s ' \n' ' ' | grep -qF -- "$2" || fail "hactl explain does not say '$2'"
    [[ $(arrivals) == 0 ]] || fail "a QEMU was started on the target"
}

# add_guest NAME SED: a guest whose definition was changed.
add_guest() {
    lab guest xml "$1" | sed "$2" | on node1 sh -c "cat >/tmp/$1.xml"
    expect 0 hactl vm add --xml "/tmp/$1.xml"
    [[ $(vm_node "$1") == node1 ]] || expect 0 hactl migrate "$1" --to node1
    on node1 crm_resource --cleanup -r "$1" -N node2 >/dev/null # Pacemaker may have tried it there
    lab wait guest "$1"
}

begin node1
add_guest sized "s|<mac |<mtu size='1500'/><mac |"
add_guest shown "s|</devices>|<graphics type='vnc' autoport='yes' listen='10.71.0.1'/></devices>|"
until_true 60 "nothing stands in the way of vm1" eval 'says vm1 0 "can migrate live to node2"'
cat "$WORK/said"
mark_ticks

refuse
refused vm1 "node1 cannot reach the migration ports of node2, TCP 49152-49215"
hactl compat | grep -q "cannot reach the migration ports" || fail "the matrix does not say it"
say "shut ports are named, and no VM is sent there"

# Pacemaker asks nobody: the agent knows what hactld knows.
told() { on node1 grep -q "^vm1.*cannot reach the migration ports" /run/hactl/refused; }
until_true 60 "the agent is told" told
before=$(last_event)
on node1 crm_resource --move -r vm1 -N node2 >/dev/null 2>&1 || true
failed() { events_since "$before" | jq -e 'any(.[]; .kind == "move-failed" and .vm == "vm1" and (.text | test("cannot reach the migration ports")))'; }
until_true 90 "Pacemaker's move is refused, with the reason" failed
[[ $(arrivals) == 0 ]] || fail "a QEMU was started on the target"
[[ $(vm_node vm1) == node1 ]] || fail "vm1 is on $(vm_node vm1)"
on node1 crm_resource --clear -r vm1 >/dev/null
on node1 crm_resource --cleanup -r vm1 >/dev/null
on node2 nft delete table inet refuse
assert_no_restart
say "a move that Pacemaker begins is refused in the same words, and the VM runs on"

on node2 ip link set guest0 mtu 1400
refused sized "br-guest has MTU 1400 on node2, but the VM's network interface has MTU 1500"
until_true 60 "a VM without a size is only warned of" eval 'says vm2 11 "a guest that is set to the larger MTU will lose large packets"'
until_true 60 "the agent is told" on node1 grep -q '^sized.*MTU 1400' /run/hactl/refused
on node2 ip link set guest0 mtu 1500
say "a bridge that would lose the VM's packets is named"

# The agent's list is written every 10 s, but it must not refuse what the leader has just allowed.
until_true 90 "the leader allows the migration" hactl migrate sized --to node2 --dry-run
expect 0 hactl migrate sized --to node2
assert_no_restart
assert_once
mark_ticks
say "the VM migrates as soon as the cause is gone"

refused shown "the VM listens on 10.71.0.1, which is another host's address"
say "a console's address that the target lacks is named"

expect 0 begin_backup node1 vm2
refused vm2 "a backup job is running"
expect 0 on node1 virsh domjobabort vm2
say "a backup is named"

until_true 90 "nothing stands in the way any more" eval 'says vm1 0 "estimated migration time"'
expect 0 hactl migrate vm1 --to node2
[[ $(arrivals) == 1 ]] || fail "$(arrivals) QEMUs were started on the target for one move"
assert_no_restart
assert_once
say "what is not named works: $(hactl events --json | jq -r 'last(.events[] | select(.kind == "move-landed")) | "\(.value) ms"')"

# A bridge that is called otherwise on node2.
expect 0 hactl migrate vm1 --to node1
rename br-guest br-lan
until_true 60 "the bridge is missed" says vm1 5 "no bridge br-guest"
printf 'version: 1\nnetworks:\n  node2:\n    br-guest: br-lan\n' | on node1 sh -c 'cat >/tmp/networks.yaml'
expect 0 hactl apply -f /tmp/networks.yaml
until_true 60 "node2 counts again" says vm1 0 "can migrate live to node2"
until_true 60 "the agent knows the name" on node1 grep -q br-lan /var/lib/hactl/networks
mark_ticks
expect 0 hactl migrate vm1 --to node2
grep -q "bridge='br-lan'" <<<"$(on node2 virsh dumpxml vm1)" || fail "vm1 is not on br-lan: $(on node2 virsh domiflist vm1)"
expect 0 hactl vm restart vm1 # it stays where it is
lab wait guest vm1
node=$(vm_node vm1)
grep -q "bridge='$([[ $node == node2 ]] && echo br-lan || echo br-guest)'" <<<"$(on "$node" virsh dumpxml vm1)" || fail "vm1 started on another bridge on $node"
[[ $node == node2 ]] || expect 0 hactl migrate vm1 --to node2
expect 0 hactl migrate vm1 --to node1
grep -q "bridge='br-guest'" <<<"$(on node1 virsh dumpxml vm1)" || fail "vm1 came home with node2's name"
lab wait guest vm1
rename br-lan br-guest
on node1 crm_attribute --name hactl-networks-node2 --delete >/dev/null
assert_once
say "a VM gets each host's own name of its bridge, at a move and at a start"

# The lab's guests are emulated, and so is what its hosts have in common.
expect 0 hactl cpu baseline
cat "$WORK/out"
expect 0 hactl vm set vm2 --cpu=cluster
hactl vm diff vm2 | grep -q '^+.*<model fallback=.forbid.>' || fail "the definition has no such processor: $(hactl vm diff vm2)"
expect 0 hactl vm restart vm2
lab wait guest vm2
expect 0 hactl migrate vm2
assert_once
say "a VM runs, and moves, with the processor that all hosts have"
