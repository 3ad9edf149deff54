#!/bin/bash
# `hactl update --through-fencing`: each host is rebooted by its own fence device, and comes back to the cluster by itself, however quickly it boots.
source "$(dirname "$0")/../common/update_lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=(vm1 vm2 vm3)
begin
prepare_hosts
publish 2.0 'touch /run/reboot-required'
expect 0 hactl update --hosts node2,node3 --through-fencing --timeout 15m
for host in node2 node3; do
    [[ $(version_on "$host" lab-thing) == 2.0 ]] || fail "$host has version $(version_on "$host" lab-thing)"
    on "$host" systemctl -q is-active pacemaker || fail "Pacemaker does not run on $host"
done
until_true 120 "all VMs run" all_run
assert_no_restart
assert_once
assert_clean
say "two hosts rebooted by their fence devices, and back"
