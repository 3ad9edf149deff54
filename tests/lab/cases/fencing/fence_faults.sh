#!/bin/bash
# Fence devices that do not work: `fence add` leaves none behind, one that would report false success is named, hactld does not repeat a
# rejected login, and a host that boots while its fencing fails has its VMs recorded as recovered.
source "$(dirname "$0")/../common/lib.sh"

# Debian 13 has a package for each agent.
[[ $HACTL_LAB_RELEASE == bookworm ]] || lab_up() { lab up --hosts "$HOSTS" --package "$(package)" --also fence-agents-scsi; }
gap_is() { hactl node list --json | jq -e --arg node "$1" --arg gap "$2" 'any(.nodes[]; .name == $node and .fence_gap == $gap)'; }
state_is() { hactl node list --json | jq -e --arg node "$1" --arg state "$2" 'any(.nodes[]; .name == $node and .state == $state)'; }
set_parameter() { on node1 crm_resource --resource fence-node3 --set-parameter "$1" --parameter-value "$2" >/dev/null; }
rejected() { on "$1" test -e "/run/hactl/logins-rejected/$2"; }
failover_ended() { hactl failover list --json | jq -e '.failovers[-1].state | . == "done" or . == "void"'; }
cleanup() { set_parameter password fencing && on node1 crm_resource --cleanup --resource fence-node3 >/dev/null; }

# shellcheck disable=SC2034 # begin's
VMS=(vm1)
begin
[[ $(vm_node vm1) == node3 ]] || expect 0 hactl migrate vm1 --to node3

expect 5 hactl fence add san --agent=fence_scsi --host=node2 devices=/dev/null
expect_err 'needs unfencing'
on node1 cibadmin --create --scope resources --xml-text '<primitive id="hactl-fence-san" class="stonith" type="fence_scsi">
    <instance_attributes id="san"><nvpair id="san-hosts" name="pcmk_host_list" value="node2"/></instance_attributes></primitive>'
until_true 60 "the device of an earlier version is noticed" gap_is node2 ineffective
hactl status >"$WORK/out" || true
expect_out 'fence nothing'
hactl status --json | jq -e 'any(.problems[]; .remedy | contains("hactl fence remove hactl-fence-san"))' >/dev/null || fail "status has no remedy"
expect 0 hactl fence remove hactl-fence-san
until_true 60 "node2 can be fenced again" gap_is node2 none
say "fence_scsi is refused; an existing device is named, and the remedy works"

for host in $(hosts); do on "$host" sh -c 'umask 077; echo wrong >/root/bmc'; done
expect 1 hactl fence add spare --agent=fence_ipmilan --host=node2 ip=bmc-node2 username=lab lanplus=1 cipher=3 password=@/root/bmc
cat "$WORK/err"
expect_err 'was removed again'
if on node1 cibadmin --query --scope resources | grep -q hactl-fence-spare; then fail "the device is still there"; fi
say "a device with a wrong password is removed again"

set_parameter pcmk_reboot_timeout 8s
set_parameter password wrong
until_true 120 "node1 stops logging in to the BMC of node3" rejected node1 fence-node3
until_true 120 "the sensors of node3 stop logging in" rejected node3 @sensors
on node3 hactl fence check >/dev/null || true
hactl status || true
say "a rejected login is recorded, for fencing and for the sensors"

lab power off node3
until_true 60 "node3 is lost" state_is node3 unclean
lab power on node3
until_true 240 "the failover has ended" failover_ended
hactl failover show node3
hactl failover list --json | jq -e '.failovers[-1].state == "done"' >/dev/null || fail "the failover is not recorded as done"
assert_once
say "a host that booted without being fenced: its VM is recorded as recovered"
