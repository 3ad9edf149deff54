#!/bin/bash
# Network work overruns: `hactl disarm` is extended on hosts without quorum. Their CIB never outranks that of a partition with quorum.
source "$(dirname "$0")/../common/disarm_lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=(vm3)
majority_leads() { (($(epoch node1) > $(epoch node3) + 50)); }
is_over() { ((EPOCHSECONDS > first_end)); }

begin
expect 0 hactl disarm --for 60s
first_end=$((EPOCHSECONDS + 60))
cut_all
for host in $(hosts); do
    expect 0 on "$host" hactl disarm --for 20m
    expect_out 'same command on each other host'
done
until_true 120 "the first period is over" is_over
lab heal node1
lab heal node2
until_true 120 "two hosts have quorum, and a lead over node3" majority_leads
expect 0 on node1 crm_resource --wait
assert_not_fenced
say "after the first period, two hosts have not fenced the third"

expect 0 hactl disarm --for 30m --reason 'with quorum'
for _ in 1 2 3 4 5; do expect 0 on node3 hactl disarm --for "2${RANDOM:0:2}m" --reason alone; done
lab heal
until_true 120 "all hosts are back" hactl_ready
until_true 60 "node3 has the majority's configuration" on node3 sh -c 'hactl status | grep "with quorum"'
expect 0 hactl arm
until_true 60 "all VMs run" all_run
assert_not_fenced
assert_no_restart
assert_once
say "the configuration of the partition with quorum has survived"
