#!/bin/bash
# Two hosts as the distribution leaves them become a cluster by the README's commands and nothing else. Right after the first VM one of
# them is rebooted: the VM moves live, and a VM that is not the cluster's is shut down in good order. Stopping the distribution's own
# unit for VMs stops none of the cluster's.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-first}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

HOSTS=2
VMS=(web1)
guest_xml() { lab guest xml "$1" --kind tiny --disk none "${@:2}"; }
runs_on() { [[ $(vm_node web1) == "$1" ]]; }
add_device() { # HOST NUMBER
    expect 0 hactl fence add "$1-bmc" --agent=fence_ipmilan --host="$1" "ip=10.73.0.20$2" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
}
is_back() { hactl_ready && on node2 systemctl is-active --quiet hactl-handover; }

lab down >/dev/null
lab up --hosts 2 --plain --package "$(package)"
expect 0 hactl init --name prod node1=10.71.0.1 node2=10.71.0.2
expect 0 on node2 hactl join node1
for host in node1 node2; do on "$host" sh -c 'umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
add_device node1 1
add_device node2 2
until_true 120 "two hosts are online and one leads" hactl_ready
for host in node1 node2; do
    on "$host" hactl check --json >"$WORK/check" || true
    jq -e 'any(.findings[]; .id == "libvirt-guests" or .id == "handover") | not' "$WORK/check" >/dev/null ||
        fail "$host, before the first VM: $(jq -c '.findings[] | {id, detail, fix}' "$WORK/check")"
done

guest_xml web1 | on node2 sh -c 'cat >/tmp/web1.xml'
expect 0 on node2 hactl vm add --xml /tmp/web1.xml
until_true 120 "web1 runs" all_run
runs_on node2 || expect 0 hactl migrate web1 --to node2
until_true 60 "web1 runs on node2" runs_on node2
guest_xml own1 --off 1 | on node2 virsh create /dev/stdin >/dev/null
lab wait guest web1
lab wait guest own1
mark_ticks
on node2 systemctl --no-block reboot
until_true 300 "web1 has left node2" runs_on node1
until_true 300 "node2 is back" is_back
assert_no_restart web1
assert_once
assert_births web1 0
on node2 journalctl -b -1 -u libvirt-guests >"$WORK/guests" || fail "node2 has no journal of its last boot"
grep -q 'Shutdown of guest own1 complete' "$WORK/guests" || fail "own1 was not shut down in good order: $(<"$WORK/guests")"
! grep -q web1 "$WORK/guests" || fail "libvirt-guests touched web1: $(<"$WORK/guests")"
say "the first reboot moved the VM live, and shut down the one that is not the cluster's"

mark_ticks
on node1 systemctl disable --now libvirt-guests
[[ $(on node1 virsh domstate web1) == running ]] || fail "stopping libvirt-guests stopped web1"
assert_no_restart
on node1 systemctl enable --now libvirt-guests
say "libvirt-guests was stopped on a host with VMs of the cluster: they run on"
