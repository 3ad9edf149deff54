#!/bin/bash
# A VM's systemd scope gets the CPU weight of its tier, which never shows in libvirt's XML. These hosts may have no CPU
# controller, so `machines.sh weight` measures the effect, and tries a definition's own value at a start.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm3 vm4)
scope_of() { on "$(vm_node "$1")" sh -c "grep -o -m 1 'machine-qemu[^/]*' /proc/\$(cat /run/libvirt/qemu/$1.pid)/cgroup"; }
weight_is() { [[ $(on "$(vm_node "$1")" systemctl show --property CPUWeight --value "$(scope_of "$1")") == "$2" ]]; }
reported() { hactl vm show "$1" --json | jq -e "[.. | objects | select(.cpu_weight == $2) | .cpu_weight_state] == [\"$3\"]"; }
await_weight() { # VM WEIGHT
    until_true 60 "the scope of $1 has the weight $2" weight_is "$1" "$2"
    until_true 60 "vm show reports the weight $2 of $1" reported "$1" "$2" "$STATE"
}
await_none() {
    local vm
    for vm in "${VMS[@]}"; do
        until_true 60 "vm show reports no weight of $vm" reported "$vm" 100 default
        weight_is "$vm" '[not set]' || fail "$vm has a weight, although all VMs are in one tier"
    done
}
# Without a CPU controller libvirt refuses <shares>, so this does what it would: in its status file, and to the scope.
give_shares() { # VM SHARES
    local host
    host=$(vm_node "$1")
    lab service "$host" stop libvirtd
    on "$host" sed -i "s|</vcpu>|&<cputune><shares>$2</shares></cputune>|" "/run/libvirt/qemu/$1.xml"
    lab service "$host" start libvirtd
    until_true 60 "vm show reports the shares of $1" reported "$1" "$2" definition
    on "$host" systemctl set-property --runtime "$(scope_of "$1")" "CPUWeight=$2"
}
warnings() { on "$1" journalctl --unit hactld --quiet "_PID=$(on "$1" systemctl show --property MainPID --value hactld)" | grep -c 'CPU weight' || true; }

begin
STATE=ineffective
! on node1 grep -qw cpu /sys/fs/cgroup/cgroup.controllers || STATE=tier
await_none
expect 0 hactl group create db tier=1
expect 0 hactl group add db vm3
await_weight vm3 400
await_weight vm4 100
expect 0 hactl vm show vm3
expect_out 'CPU weight.* 400 (from its group'
expect 0 hactl group set db tier=5
await_weight vm3 25
say "the weight follows the tier"

expect 0 hactl migrate vm3
await_weight vm3 25
expect 0 on "$(vm_node vm3)" virsh dumpxml vm3
! grep -q '<shares>' "$WORK/out" || fail "the weight is in the live XML"
vm_json 'all(.vms[]; .differs == null and (.definition_waits | not))' >/dev/null || fail "the weight counts as a change"
say "it follows a migration, and leaves no trace in the XML"

host=$(vm_node vm3)
lab service "$host" stop hactld
ADMIN=$(other_than "$host")
until_true 120 "the tier is changed without hactld on $host" hactl group set db tier=3
lab service "$host" start hactld
await_rejoined
await_none
expect 0 hactl group set db tier=2
await_weight vm3 200
assert_no_restart
say "it is removed when all VMs are in one tier again, also by a new hactld"

expect 0 hactl group create web after=db
expect 0 hactl group add web vm4
expect 0 hactl vm stop vm3
expect_err "run 'hactl vm stop vm4'"
expect 0 hactl vm start vm4
expect_err "run 'hactl vm start vm3'"
expect 0 hactl vm start vm3
await_weight vm3 200
for host in $(hosts); do (($(warnings "$host") <= 1)) || fail "hactld on $host repeats its warning about CPU weights"; done
say "it is set after a start"

give_shares vm4 200
expect 0 hactl group set web tier=5
expect 0 hactl group set db tier=1
await_weight vm3 400
weight_is vm4 200 || fail "the tier has replaced the VM's own weight"
expect 0 hactl group set db tier=5
until_true 60 "vm3 has no weight" weight_is vm3 '[not set]'
weight_is vm4 200 || fail "the VM's own weight was removed"
expect 0 hactl vm restart vm4 --force
say "a VM's own weight is left alone"

drop_groups
await_none
assert_clean
