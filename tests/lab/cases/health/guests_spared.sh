#!/bin/bash
# Health checks do no harm: a guest that has stopped its agent and still writes keeps its power, and a network probe leaves the timeout of
# the guest agent alone. A panic right after a move is recovered.
source "$(dirname "$0")/../common/lib.sh"

guest_of() { lab guest xml "$1" --agent yes --panic yes | sed 's|<on_crash>destroy<|<on_crash>preserve<|'; }
is() { [[ $(hactl vm show "$1" --json | jq -r '.guest // "-"') == "$2" ]]; }
break_guest() { on recorder bash -c "printf %s $2 >/dev/udp/$(lab guest xml "$1" | sed -n 's/.*hactl.address=\([0-9.]*\).*/\1/p')/7777"; }
born() { assert_once && [[ $(births "$1") == "$2" ]]; }
told() { events_since "$FIRST_EVENT" | jq -e --arg vm "$1" --arg text "$2" 'any(.[]; .vm == $vm and (.text // "" | contains($text)))'; }
cleanup() { for host in $(hosts); do on "$host" ip addr del "10.72.0.1${host#node}/16" dev br-guest 2>/dev/null || true; done; }

VMS=()
begin # without VMs of these names from another case
VMS=(vm1 vm2)
add_vms
for host in $(hosts); do on "$host" ip addr add "10.72.0.1${host#node}/16" dev br-guest; done
expect 0 hactl group create slow health=agent,tcp:80 health_delay_s=10 health_every_s=5 shutdown_s=20 on_unhealthy=restart
expect 0 hactl group create panics health=panic health_delay_s=3600 on_unhealthy=restart
until_true 180 "all VMs run" all_run
expect 0 hactl group add slow vm1
expect 0 hactl group add panics vm2
lab wait guest vm2
until_true 120 "the guest of vm1 is well" is vm1 well
expect 0 on "$(vm_node vm1)" grep '<agentTimeout>' /run/libvirt/qemu/vm1.xml
expect_out '>-2<' # libvirt's default: no limit
say "the TCP probe has found the guest's address, and left the agent's timeout alone"

mark_ticks
break_guest vm1 c
until_true 120 "an event says why vm1 is left alone" told vm1 "still writing to its disks"
born vm1 0 || broken "vm1 was restarted while it wrote to its disk"
say "a guest that has stopped its agent and still writes is not restarted"

expect 0 hactl migrate vm2
break_guest vm2 p
until_true 120 "vm2 is restarted" born vm2 1
say "a panic right after a move is recovered, though health_delay_s is an hour"

for vm in "${VMS[@]}"; do
    until_true 60 "$vm is switched off" hactl vm stop "$vm" --force
    expect 0 hactl vm remove "$vm"
done
