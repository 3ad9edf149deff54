#!/bin/bash
# A switch is replaced: the cluster's network is away for all hosts while the cluster is disarmed. Nobody is fenced and no VM is started anew; a host that
# dies meanwhile is recovered when the cluster is armed again, once. It also ends by itself, without a quorum, and what was set before stays.
source "$(dirname "$0")/../common/disarm_lib.sh"

property() { on node1 cibadmin -Q --xpath "//cluster_property_set[@id='cib-bootstrap-options']/nvpair[@name='$1']" 2>/dev/null | sed -n 's/.*value="\([^"]*\)".*/\1/p'; }
unclean() { hactl node list --json | jq -e --arg node "$1" 'any(.nodes[]; .name == $node and .state == "unclean")'; }

# ---- everybody is alone for over two minutes ----
begin
on node1 crm_attribute -n maintenance-mode -v false # Pacemaker's default, written out
expect 0 hactl disarm --for 20m --reason 'new switch, ticket 4711'
expect 5 hactl migrate vm1
expect_err 'disarmed'
expect 5 hactl drain node2
expect 5 hactl vm stop vm1
expect 0 hactl arm
replace_switch

# ---- one host really dies ----
mark_ticks
FIRST_EVENT=$(last_event)
victim=$(vm_node vm1)
ADMIN=$(other_than "$victim")
mapfile -t lost < <(vms_on "$victim")
expect 0 hactl disarm --for 20m
lab power off "$victim" --hold
until_true 60 "$victim is lost" unclean "$victim"
sleep 40 # it is fenced after 5 s otherwise
assert_not_fenced
events_since "$FIRST_EVENT" | jq -e --arg node "$victim" 'any(.[]; .kind == "alarm" and (.text | contains($node)))' >/dev/null || fail "nobody was told of $victim"
for vm in "${lost[@]}"; do [[ $(vm_node "$vm") != "$ADMIN" ]] || fail "$vm was started"; done
expect 5 hactl arm
expect_err 'force'
expect 0 hactl arm --force
until_true 120 "the VMs of $victim run again" all_run
sleep 10
assert_once
for vm in "${VMS[@]}"; do
    wanted=0
    [[ " ${lost[*]} " != *" $vm "* ]] || wanted=1
    assert_births "$vm" "$wanted"
done
say "$victim died meanwhile: its ${#lost[@]} VMs were started elsewhere after the end, once"
lab power on "$victim"
ADMIN=node1

# ---- a host is shut down in order: its guests are asked, and start when the cluster is armed ----
until_true 240 "all hosts are back" hactl_ready
until_true 60 "all VMs run" all_run
mapfile -t here < <(vms_on node3)
[[ ${#here[@]} != 0 ]] || { here=(vm3); expect 0 hactl migrate vm3 --to node3; }
expect 0 hactl disarm --for 20m
on node3 systemctl poweroff
off() { [[ $(lab bmc node3 chassis power status) == *off* ]]; }
until_true 180 "node3 is off" off
lab power on node3
until_true 180 "node3 is back" hactl_ready
for vm in "${here[@]}"; do
    on node3 tail -n 1 "/var/log/libvirt/qemu/$vm.log" | grep -q 'reason=shutdown' || fail "the guest of $vm was cut off: $(on node3 tail -n 2 "/var/log/libvirt/qemu/$vm.log")"
done
expect 0 hactl arm
until_true 120 "all VMs run" all_run
say "node3 was shut down meanwhile: its guests shut down, and started after the end"

# ---- it ends by itself, while nobody has a quorum, and no hactld lives ----
until_true 240 "all hosts are back" hactl_ready
until_true 60 "all VMs run" all_run
mark_ticks
FIRST_EVENT=$(last_event)
expect 0 hactl disarm --for 60s
for host in $(hosts); do lab service "$host" kill hactld; done
cut_all
managed() { ! on "$1" crm_mon -1 | grep >/dev/null 'Resource management is DISABLED'; }
for host in $(hosts); do until_true 120 "$host's Pacemaker has ended it" managed "$host"; done
for host in $(hosts); do lab service "$host" start hactld; done
lab heal
until_true 120 "all hosts are back" hactl_ready
left() { on node1 cibadmin -Q -o crm_config | grep -q hactl-disarm; }
gone() { ! left; }
until_true 60 "no trace of it is left" gone
[[ -z $(property maintenance-mode) || $(property maintenance-mode) == false ]] || fail "maintenance-mode is $(property maintenance-mode)"
until_true 60 "all VMs run" all_run
say "it ended by itself, without quorum and without hactld"

# ---- an admin's own maintenance outlives it ----
on node1 crm_attribute -n maintenance-mode -v true
expect 0 hactl disarm --for 5m
expect 0 hactl arm
[[ $(property maintenance-mode) == true ]] || fail "maintenance-mode is $(property maintenance-mode), and was true"
on node1 crm_attribute -n maintenance-mode -D
assert_once
say "maintenance-mode by hand is what it was"
