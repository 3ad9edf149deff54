# shellcheck shell=bash
# What the cases of hosts that are shut down share.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

longest_gap() { lab ticks report --json --since "$SINCE" | jq '[.guests[].worst_gap_ms] | max | ceil'; }
leaving_seen_on() { on "$1" hactl status | grep -q "$2: the host has been shutting down"; }
is_off() { hactl node list --json | jq -e --arg node "$1" 'any(.nodes[]; .name == $node and .state == "offline")'; }
back_in_service() { hactl_ready && hactl node list --json | jq -e 'all(.nodes[]; .drain == "none" and (.standby | not))'; }

# Reboots node3 as an admin types it, and waits until the cluster is whole again.
reboot_node3() {
    on node3 systemctl --no-block reboot
    for host in node1 node2; do until_true 60 "$host says that node3 is being shut down" leaving_seen_on "$host" node3; done
    until_true 600 "node3 is off" is_off node3
    until_true 300 "node3 is back in service by itself" back_in_service
    until_true 180 "all VMs run" all_run
    assert_clean
    assert_once
}
