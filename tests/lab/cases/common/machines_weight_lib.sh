# shellcheck shell=bash
# The part `weight` of machines.sh: CPU weights on a host with one core and a CPU controller.

# A guest whose boot sector is an endless loop.
add_busy_vm() { # VM GROUP [XML]
    on node1 sh -c "{ printf '\353\376' && head -c 508 /dev/zero && printf '\125\252'; } >/srv/vms/$1.img && truncate -s 1M /srv/vms/$1.img"
    on "$ADMIN" sh -c "cat >$1.xml" <<EOF
<domain type='kvm'>
  <name>$1</name>
  <memory unit='MiB'>16</memory>
  <vcpu>1</vcpu>
  ${3-}
  <os><type arch='x86_64' machine='pc-i440fx-7.2'>hvm</type></os>
  <devices>
    <disk type='file'><driver name='qemu' type='raw' cache='none'/><source file='/srv/vms/$1.img'/><target dev='vda'/></disk>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
</domain>
EOF
    expect 0 hactl vm add --xml "$1.xml" --stopped
    expect 0 hactl group add "$2" "$1"
}
remove_busy_vm() {
    expect 0 hactl vm stop "$1" --force
    expect 0 hactl vm remove "$1"
    on node1 rm "/srv/vms/$1.img"
}

kernel_weight() { on node1 sh -c "cat \"/sys/fs/cgroup\$(grep -o '/.*\.scope' /proc/\$(cat /run/libvirt/qemu/$1.pid)/cgroup)/cpu.weight\""; }
has_weight() { # VM WEIGHT STATE
    vm_json "any(.vms[]; .name == \"$1\" and .cpu_weight == $2 and .cpu_weight_state == \"$3\")" && [[ $(kernel_weight "$1") == "$2" ]]
}
cpu_ticks() { on node1 sh -c "cat /proc/\$(cat /run/libvirt/qemu/$1.pid)/stat" | sed 's/.*) //' | awk '{ print $12 + $13 }'; }

part_weight() {
    local high low
    mend
    expect 0 hactl group create high tier=1 only_on=node1 only_on_strength=hard start_s=600
    expect 0 hactl group create low tier=5 only_on=node1 only_on_strength=hard start_s=600
    add_busy_vm own1 high '<cputune><shares>70</shares></cputune>'
    add_busy_vm low1 low
    add_busy_vm high1 high

    expect 0 hactl vm start own1 --timeout 15m
    until_true 300 "own1 has its own weight" has_weight own1 70 definition
    expect 0 hactl vm start low1 --timeout 15m
    until_true 300 "low1 has the weight of tier 5" has_weight low1 25 tier
    has_weight own1 70 definition >/dev/null || fail "own1 has lost its own weight"
    remove_busy_vm own1

    expect 0 hactl vm start high1 --timeout 15m
    until_true 300 "high1 has the weight of tier 1" has_weight high1 400 tier
    high=$(cpu_ticks high1) low=$(cpu_ticks low1)
    sleep 60
    high=$(($(cpu_ticks high1) - high)) low=$(($(cpu_ticks low1) - low))
    say "CPU time in a minute: $high ticks for tier 1, $low for tier 5"
    ((low > 0 && high > 4 * low)) || fail "tier 1 has not got clearly more CPU time than tier 5"

    remove_busy_vm high1
    remove_busy_vm low1
    expect 0 hactl group delete high
    expect 0 hactl group delete low
}
