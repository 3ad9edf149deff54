#!/bin/bash
# Two hosts lose each other for two minutes while the cluster is disarmed: first with two_node, where both stay quorate, then with a quorum disk, which
# gives one of them its vote. Nobody is fenced, nothing is started anew. A lab of its own.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}2
source "$(dirname "$0")/../common/disarm_lib.sh"

HOSTS=2
VMS=(vm1 vm2 vm3)
DISK=/srv/shared/quorum
cleanup() { lab down; }

quorate_hosts() { for host in $(hosts); do ! quorate_on "$host" || echo "$host"; done; }
wanted_quorate() { [[ $(quorate_hosts | wc -l) == "$1" ]]; }

begin
while_alone() { until_true 60 "both hosts are quorate" wanted_quorate 2; }
replace_switch

for host in $(hosts); do expect 0 on "$host" hactl quorum disk init "$DISK"; done
for host in $(hosts); do until_true 30 "the disk votes on $host" disk_votes "$host"; done
begin
while_alone() { until_true 60 "one host is quorate" wanted_quorate 1; }
replace_switch
for host in $(hosts); do until_true 30 "the disk votes on $host" disk_votes "$host"; done
