#!/bin/bash
# Two hosts without a quorum device, as docs/failover.md describes them: a split with equal priorities, and a host that boots alone.
source "$(dirname "$0")/../common/lib.sh"

# shellcheck disable=SC2034 # begin's
HOSTS=2 VMS=(vm3 vm4)
cleanup() { lab down; }
tie_remedy() { { hactl check --json || true; } | jq -r '.findings[] | select(.id == "fence-tie") | .fix | split("\u0027")[1]' | grep .; }

begin node1
expect 0 hactl migrate vm4 --to node2
expect 0 on node1 crm_resource --resource fence-node1 --delete-parameter pcmk_delay_base
remedy=$(tie_remedy) || fail "check does not name the tie"
expect 0 on node1 sh -c "$remedy"
! tie_remedy || fail "the remedy has not helped"
expect 0 on node1 crm_resource --wait
lab cut node2 cluster
until_true 120 "both VMs run on node1" all_on node1
assert_no_restart vm3
assert_once
say "in a split with equal priorities, the host whose fencing is delayed survives"

lab power off node2 --cord
lab power off node1 --hold
lab power on node1
until_true 120 "node1 has elected itself" eval 'dc | grep node1'
! quorate_on node1 || fail "node1 has quorum although it has booted alone"
expect 0 on node1 corosync-cmapctl -s quorum.cancel_wait_for_all u8 1
until_true 60 "node2 is confirmed" hactl fence confirm node2 --yes
until_true 180 "both VMs run on node1" all_on node1
say "a host that has booted alone starts the VMs after the manual's commands"
