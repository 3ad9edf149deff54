#!/bin/bash
# A VM that may not move is shut down with its host and started elsewhere, once. Then all hosts are switched off at once: every VM runs
# once afterwards.
source "$(dirname "$0")/../common/shutdown_lib.sh"

begin node3
expect 0 hactl group create stays evacuation=stop
expect 0 hactl group add stays vm6
reboot_node3
for vm in vm1 vm2 vm3 vm4 vm5; do assert_no_restart "$vm"; done
assert_births vm6 1
say "a VM that may not move was shut down and started elsewhere, once"

begin
for host in $(hosts); do on "$host" systemctl --no-block poweroff; done
for host in $(hosts); do until_true 180 "$host is off" eval "! on $host true"; done
for host in $(hosts); do lab power on "$host"; done
until_true 300 "the cluster is back" back_in_service
until_true 300 "all VMs run" all_run
assert_once
for vm in "${VMS[@]}"; do assert_births "$vm" 1; done
say "all hosts off and on again: every VM runs once"
