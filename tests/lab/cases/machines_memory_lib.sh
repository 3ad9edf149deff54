# shellcheck shell=bash
# The part `memory` of machines.sh: something else on a host grows until a guest is swapped out, and hactl migrates that guest.

MEMORY_SPAN_S=60

memory_scope() { echo "/sys/fs/cgroup/machine.slice/machine-qemu*$1.scope"; }
memory_counters() { # VM: the time for which it has stalled in ms, and its page faults that needed the disk
    on "$(vm_node "$1")" sh -c "cd $(memory_scope "$1") && cat memory.pressure memory.stat" |
        awk -F '[ =]' '$1 == "some" { ms = $NF / 1000 } $1 == "pgmajfault" { faults = $2 } END { printf "%d %d\n", ms, faults }'
}
memory_stalls() { # VM: the same within MEMORY_SPAN_S
    { memory_counters "$1" && sleep "$MEMORY_SPAN_S" && memory_counters "$1"; } | xargs | awk '{ print $3 - $1, $4 - $2 }'
}
memory_moved() { events_since "$FIRST_EVENT" | jq -r '[.[] | select(.kind == "move-begun") | .vm] | join(" ")'; }
memory_landed() { events_since "$FIRST_EVENT" | jq -e 'any(.kind == "move-landed")'; }

# Files in a ramfs cannot be swapped out.
memory_fill() { # VM
    on "$FROM" sh -e <<END
fallocate -l 1G /swap && chmod 600 /swap && mkswap -q /swap && swapon /swap
mkdir -p /run/hog && mount -t ramfs hog /run/hog
grow() { dd if=/dev/zero of=/run/hog/file bs=1M count="\$1" oflag=append conv=notrunc status=none; }
grow "\$(awk '/^MemAvailable/ { print int(\$2 / 1024) - 250 }' /proc/meminfo)"
while [ "\$(cat $(memory_scope "$1")/memory.swap.current)" -lt $((48 << 20)) ]; do grow 8; done
END
}

part_memory() {
    local stalled faults stalls_now faults_now
    DISK[mem1]=nas
    expect 0 on "$ADMIN" crm_attribute --name hactl-balance-level --update off
    begin nfs1 # small and idle: moving it would not help
    FILL_MIB=128 SWEEP_MIB=128 begin nfs1 mem1
    memory_fill mem1
    read -r stalled faults < <(memory_stalls mem1)
    hactl explain "$FROM" | grep memory
    expect 0 on "$ADMIN" crm_attribute --name hactl-balance-level --delete
    until_true 1200 "a VM has left" memory_landed
    events_since "$FIRST_EVENT" | jq -er '.[].sentence | select(contains("of memory")) | "   " + .' || fail "no event names memory"
    read -r stalls_now faults_now < <(memory_stalls mem1)
    say "in $MEMORY_SPAN_S s the VM stalled for $stalled ms with $faults major page faults, and now for $stalls_now ms with $faults_now"
    ((faults_now * 2 < faults && stalls_now <= stalled)) || fail "the VM is no better off"
    [[ $(memory_moved) == mem1 ]] || fail "these VMs were moved: $(memory_moved)"
    on "$FROM" sh -c 'umount /run/hog && swapoff /swap && rm /swap'
    assert_intact 0
}
