#!/bin/bash
# libvirtd of either host ends in each phase of a migration, also in the last moment, in which libvirt itself would leave two running copies.
source "$(dirname "$0")/../common/lib.sh"

VM=vm1
other() { if [[ $1 == node3 ]]; then echo node2; else echo node3; fi; }
at_rest() { vm_json --arg vm "$VM" 'any(.vms[]; .name == $vm and .state == "running" and .move.state == "none")'; }
is_known() { on node1 crm_resource --locate -r "$VM" 2>/dev/null | grep -q "running on: $(vm_node "$VM")"; } # to Pacemaker
clear_up() { # WHAT
    until_true 120 "$VM runs, and is on its way nowhere, after $1" at_rest
    until_true 60 "Pacemaker knows where $VM runs" is_known
    assert_once
    assert_no_restart "$VM"
    say "$1: one copy, on $(vm_node "$VM")"
}

# hit SIDE PHASE SIGNAL BY: a migration by hactl, or by virsh
hit() {
    local from to at signaller
    from=$(vm_node "$VM")
    to=$(other "$from")
    [[ $1 == source ]] && at=$from || at=$to
    in_phase "$at" "$VM" "$2" "$3" &
    signaller=$!
    if [[ $4 == hactl ]]; then
        expect 0 hactl migrate "$VM" --to "$to" --wait=no
    else
        on "$from" virsh migrate --live --p2p --bandwidth 10 "$VM" "qemu+tcp://$to/system" >/dev/null 2>&1 || true
    fi
    wait "$signaller" || fail "the migration by $4 did not come to $2 on the $1"
    until_true 60 "libvirtd of $at runs again" lab service "$at" start libvirtd
    clear_up "SIG$3 to the $1's libvirtd in $2, moved by $4"
}

begin node3
# Killed in "prepare", before the target's QEMU has begun, libvirt 9.0 keeps a domain there that it can't get rid of: that is not tried.
hit target prepare TERM hactl
for signal in TERM KILL; do
    hit target finish3 "$signal" hactl
    for phase in perform3 perform3_done confirm3; do hit source "$phase" "$signal" hactl; done
done
hit target finish3 TERM virsh

# The target's libvirt stays away: the VM stands still, is named, and nothing writes on both sides.
from=$(vm_node "$VM")
to=$(other "$from")
in_phase "$to" "$VM" finish3 STOP &
expect 0 hactl migrate "$VM" --to "$to" --wait=no
wait $!
lab service "$to" kill libvirtd
held() { hactl status --json | jq -e --arg vm "$VM" 'any(.problems[]; .subject == $vm and (.text | test("paused on .*: its migration was interrupted")))'; }
until_true 90 "hactl status names the VM that is held" held
lab service "$to" start libvirtd
clear_up "libvirtd of the target away for a minute"

# The agent that migrates dies with it.
from=$(vm_node "$VM")
to=$(other "$from")
in_phase "$to" "$VM" finish3 TERM &
expect 0 hactl migrate "$VM" --to "$to" --wait=no
wait $!
on "$from" systemctl kill --signal=KILL 'hactl-move-*'
clear_up "the agent killed in the last moment"
assert_clean
