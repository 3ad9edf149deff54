#!/bin/bash
# After a power failure one host stays dark together with its BMC. No VM starts until an admin follows the advice of `status`.
source "$(dirname "$0")/../common/lib.sh"

# jq 1.6 succeeds on empty input, even with -e.
from_status() { { hactl status --json || true; } | jq -r "$@" | grep .; }
problem_of() { from_status --arg node "$1" '.problems[] | select(.subject == $node) | .commands[] | select(contains("confirm"))'; }
has_dc() { from_status 'select(.quorate and all(.nodes[] | select(.name != "node3"); .state == "online")) | .leader // empty'; }

# shellcheck disable=SC2034 # begin's
VMS=(vm3)
begin
on node1 crm_resource --resource fence-node3 --set-parameter pcmk_reboot_timeout --parameter-value 8s
lab power off node3 --cord &
lab power off node2 --hold &
lab power off node1 --hold
wait
for host in node1 node2; do lab power on "$host"; done
until_true 180 "two hosts have formed the cluster" has_dc
until_true 120 "status asks for a confirmation" problem_of node3
[[ ! $(vm_node vm3) ]] || broken "vm3 has started, although node3 is not fenced"
expect 0 on node1 sh -c "$(problem_of node3) --yes"
until_true 120 "vm3 runs" vm_json 'any(.vms[]; .name == "vm3" and .state == "running")'
until_true 60 "status no longer asks" eval '! problem_of node3'
say "a host that was not seen since a cold start can be confirmed, and the VM then starts"
