#!/bin/bash
# Guests that hang: one whose kernel panics, one whose agent hangs, one whose service does not answer are restarted, each once; one whose host has lost the
# guests' network is left alone, and so is one that has never answered.
source "$(dirname "$0")/../common/lib.sh"

# VM -> how its group looks at it
declare -A HEALTH=([vm1]=panic [vm2]=agent [vm3]=tcp:80 [vm4]=http:80/ [vm5]=agent)
SETTINGS="health_delay_s=20 health_every_s=5 health_misses=3 on_unhealthy=restart health_dump=yes"

health_of() { hactl vm show "$1" --json | jq -r '.guest // "-"'; }
is() { [[ $(health_of "$1") == "$2" ]]; }
address_of() { lab guest xml "$1" | sed -n 's/.*hactl.address=\([0-9.]*\).*/\1/p'; }
break_guest() { on recorder bash -c "printf %s $2 >/dev/udp/$(address_of "$1")/7777"; }
births_now() {
    lab watch report --json >"$WORK/watch" || true
    births "$1"
}
born() { [[ $(births_now "$1") == "$2" ]]; }
told() { events_since "$FIRST_EVENT" | jq -e --arg vm "$1" --arg text "$2" 'any(.[]; .vm == $vm and (.text // "" | contains($text)))'; }

begin
for vm in "${!HEALTH[@]}"; do
    expect 0 hactl vm stop "$vm" --force
    expect 0 hactl vm remove "$vm"
    lab guest xml "$vm" --agent "$([[ $vm == vm5 ]] && echo no || echo yes)" --panic yes |
        sed 's|<on_crash>destroy<|<on_crash>preserve<|' | on node1 sh -c "cat >/tmp/$vm.xml"
    # shellcheck disable=SC2086
    expect 0 hactl group create "g$vm" "health=${HEALTH[$vm]}" $SETTINGS
    expect 0 hactl vm add --xml "/tmp/$vm.xml" --group "g$vm" --wait=no
done
for host in $(hosts); do on "$host" ip addr add "10.72.0.1${host#node}/16" dev br-guest 2>/dev/null || true; done
until_true 180 "all VMs run" all_run
for vm in vm1 vm2 vm3 vm4; do until_true 120 "the guest of $vm is well" is "$vm" well; done
until_true 120 "the guest of vm5 is silent" is vm5 silent
expect 2 hactl group set gvm1 health=tcp
expect_err 'tcp:PORT'
mark_ticks
FIRST_EVENT=$(last_event)

expect 0 hactl group set gvm1 on_unhealthy=report
break_guest vm1 p
until_true 120 "vm1 is ill" is vm1 ill
expect 0 on "$(vm_node vm1)" crm_resource --resource vm1 --force-check
[[ $(births_now vm1) == 0 ]] || broken "vm1 was restarted, though its group has its guests only reported"
! told vm1 'be restarted' >/dev/null || fail "an event says that vm1 is started again"
say "vm1, whose kernel panicked, was left as it is"
expect 0 hactl group set gvm1 on_unhealthy=restart
until_true 120 "vm1 was restarted after its panic" born vm1 1
say "and started anew when its group wanted that"

break_guest vm2 a
until_true 120 "vm2 is told as ill" told vm2 'has stopped responding'
until_true 120 "vm2 was restarted for its agent" born vm2 1
told vm2 'restart requested by hactl' >/dev/null || fail "no event says why vm2 was restarted"
told vm2 'saved in /var/lib/hactl/guests/vm2-' >/dev/null || fail "no event says what was kept of vm2"
dumped() { # as QEMU writes it
    local host
    for host in $(hosts); do on "$host" sh -c 'head -qc 16 /var/lib/hactl/guests/vm2-*.dump' 2>/dev/null || true; done | grep -aqE 'makedumpfile|KDUMP'
}
dumped || fail "the memory of vm2 was not written down"
say "vm2, whose agent hung, was restarted, and its console, display and memory were kept"

break_guest vm3 s
until_true 240 "vm3 was restarted for its service" born vm3 1
say "vm3, whose service was gone, was restarted"

victim=$(vm_node vm4)
lab cut "$victim" guest
sleep 60 # four times as long as a guest that hangs is given
lab heal
[[ $(births_now vm4) == 0 ]] || broken "vm4 was restarted, and only its host's network was away"
[[ $(births_now vm5) == 0 ]] || broken "vm5 was restarted, though it has never had an agent"
say "vm4, whose host lost the guests' network, and vm5, which never answered, were left alone"

for vm in vm1 vm2 vm3; do
    until_true 120 "the guest of $vm is well again" is "$vm" well
    [[ $(births_now "$vm") == 1 ]] || fail "$vm was restarted $(births_now "$vm") times"
done
assert_once
for host in $(hosts); do on "$host" ip addr del "10.72.0.1${host#node}/16" dev br-guest 2>/dev/null || true; done
VMS=(vm6)
drop_vms
