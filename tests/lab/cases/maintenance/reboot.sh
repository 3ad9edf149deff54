#!/bin/bash
# `reboot` of a host that nobody drained: its VMs leave live, and the host is back in service by itself.
source "$(dirname "$0")/../common/shutdown_lib.sh"

begin node3
expect 0 hactl drain node3
drained_gap=$(longest_gap)
expect 0 hactl undrain node3

begin node3
reboot_node3
assert_no_restart
gap=$(longest_gap)
((gap <= drained_gap * 4 + 500)) || fail "the longest interruption was $gap ms, with a drain $drained_gap ms"
[[ -z $(vms_on node3) ]] || fail "VMs were drawn back to node3: $(vms_on node3)"
say "rebooted undrained: no restart, longest interruption $gap ms, with a drain $drained_gap ms"
