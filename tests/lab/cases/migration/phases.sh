#!/bin/bash
# What may fail while a VM moves, in the phases in which it hurts: a QEMU, a host's power, the storage, the connection. Afterwards one copy runs,
# with nothing to clear up by hand; it was started anew only if its guest's host or QEMU had died. postcopy.sh has post-copy.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1)
VM=vm1
at_rest() { vm_json --arg vm "$VM" 'any(.vms[]; .name == $vm and .state == "running" and .move.state == "none")'; }
whole() { # WHAT RESTARTS
    lab heal
    for host in $(hosts); do lab power on "$host"; done
    until_true 240 "every hactld reports and one leads" hactl_ready
    until_true 240 "$VM runs, and is on its way nowhere, after $1" at_rest
    lab wait guest "$VM" --timeout 120 || fail "$VM does not tick after $1"
    assert_once
    (($(restarts "$VM") <= $2)) || broken "$1: $VM was restarted $(restarts "$VM") times, not $2"
    assert_clean
    until_true 120 "the hosts reach each other" open_again
    say "$1: one copy, on $(vm_node "$VM")"
}

# during SIDE PHASE WHAT RESTARTS COMMAND...: the command, when a migration has come to that phase; FROM and TO are its hosts.
during() {
    local side=$1 phase=$2 what=$3 allowed=$4 at
    shift 4
    FROM=$(vm_node "$VM")
    TO=$(other_than "$FROM" "$ADMIN")
    [[ $side == source ]] && at=$FROM || at=$TO
    mark_ticks
    in_phase "$at" "$VM" "$phase" 0 &
    expect 0 hactl migrate "$VM" --to "$TO" --wait=no
    wait $! || fail "the migration did not come to $phase on the $side"
    "$@"
    whole "$what in $phase" "$allowed"
}
# shellcheck disable=SC2016
kill_qemu() { on "$1" sh -c 'kill -KILL "$(cat "/run/libvirt/qemu/$1.pid")"' sh "$VM" || true; } # it may have ended by itself
kill_target() { kill_qemu "$TO"; }
kill_source() { kill_qemu "$FROM"; }
off_target() { lab power off "$TO"; }
off_source() { lab power off "$FROM"; }
no_storage() {
    lab cut "$TO" storage
    until_true 60 "it is noticed" eval 'hactl pool check; (($? != 0))'
}
# The source's end of the connection that carries the guest's memory gets a reset; the target's end gets one when it speaks next.
break_way() {
    on "$TO" nft -f - <<'EOF'
table inet refuse {
    chain input {
        type filter hook input priority 0;
        tcp dport 49152-49215 reject with tcp reset
    }
}
EOF
    until_true 60 "the connection is gone" no_way
    on "$TO" nft delete table inet refuse
}
no_way() { [[ -z $(on "$FROM" ss -Htn state established '( dport >= 49152 and dport <= 49215 )') ]]; }
open_again() { ! hactl status --json | jq -e 'any(.problems[]; .text | test("49152-49215|port 49"))'; } # hosts have tried the ports since

begin node2
for host in $(hosts); do lab shape "$host" cluster 200mbit; done
during source perform3 "the target's QEMU killed" 0 kill_target
during source perform3 "the connection cut" 0 break_way
during source perform3 "the source's QEMU killed" 1 kill_source
during source perform3 "the target without power" 0 off_target
during source perform3 "the source without power" 1 off_source
during target finish3 "the target without power" 1 off_target
during source perform3 "the target without its storage" 0 no_storage

# The target is lost while the guest stands still for the last of its memory, and QEMU hears nobody. Only a guest that
# dirties its memory faster than the link copies it has a long last pass.
VM=dirty1 VMS=(dirty1)
guest_of() { lab guest xml "$1" --dirty 20; }
begin node2
FROM=$(vm_node "$VM")
TO=$(other_than "$FROM" "$ADMIN")
lab shape "$TO" cluster 40mbit
on "$ADMIN" crm_attribute --name hactl-migration-long --update "downtime_ms=30000 downtime_max_ms=30000"
mark_ticks
until_true 30 "the policy is known" hactl migrate "$VM" --to "$TO" --policy long --wait=no
stands_still() { on "$FROM" virsh domstate "$VM" | grep -q paused; }
until_true 60 "the guest stands still" stands_still
lab power off "$TO" --hold
until_true 120 "it runs again, without that host" at_rest
whole "the target without power in the last pass" 1 # nobody can say that it never ran there
on "$ADMIN" crm_attribute --name hactl-migration-long --delete
