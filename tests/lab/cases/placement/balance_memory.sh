#!/bin/bash
# Something else on a host grows until a guest's memory is paged out. hactl migrates that guest, and neither a small one nor a
# larger one that uses nothing, and the guest gets its speed back.
#
# The lab's hosts share a kernel, so each gets a memory cgroup for its guests and the growing service, and a /proc/meminfo that
# shows this cgroup. The guests' memory is in files, which takes the place of swap space.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-memory}
source "$(dirname "$0")/../common/lib.sh"

HOST_MIB=2048 FILL_MIB=256 SHORT_MIB=32
SPAN_S=30 CALM_S=90
OBSERVED_S=300 # until a VM may be moved automatically
LAB_DIR=${WHOLE%/*} RAM=/var/lib/libvirt/qemu/ram
V1=$(findmnt -n -t cgroup -O memory -o TARGET || true)
METER=''

cleanup() {
    local host
    [[ ! $METER ]] || kill "$METER"
    lab down >/dev/null
    for host in $(hosts); do [[ ! $V1 ]] || find "$(group_of "$host")" -depth -type d -exec rmdir {} +; done
}
guest_of() {
    case $1 in
        reader) lab guest xml "$1" --kind light --disk none --memory $((2 * FILL_MIB)) | sed "s|</cmdline>| hactl.sweep=$FILL_MIB&|" ;;
        empty) lab guest xml "$1" --kind tiny --disk none --memory $((3 * FILL_MIB)) ;;
        small) lab guest xml "$1" --kind tiny --disk none ;;
    esac | sed "s|<vcpu>|<memoryBacking><source type='file'/><access mode='shared'/></memoryBacking>&|"
}

# ---- a host's own memory ----

host_group() { echo "$(findmnt -n -t cgroup2 -o TARGET | head -n 1)/hactl-lab-$HACTL_LAB_PREFIX-$1"; }
group_of() {
    if [[ $V1 ]]; then
        echo "$V1$(sed -n 's/^[0-9]*:memory://p' /proc/$$/cgroup)/hactl-lab-$HACTL_LAB_PREFIX-$1"
    else
        echo "$(host_group "$1")/machine.slice"
    fi
}
# The kernel counts cached pages that no process maps as available. Here those are the pages that it has read ahead in the guests' files.
unmapped_bytes() { # GROUP
    awk '$1 == "cache" || $1 == "file" { n += $2 } $1 ~ /^(shmem|mapped_file|file_mapped)$/ { n -= $2 } END { printf "%.0f\n", (n > 0 ? n : 0) }' "$1/memory.stat"
}
write_meminfo() { # HOST GROUP. In place, because the file is mounted.
    local used
    if [[ $V1 ]]; then read -r used <"$2/memory.usage_in_bytes"; else read -r used <"$2/memory.current"; fi
    used=$((used - $(unmapped_bytes "$2")))
    printf 'MemTotal: %10d kB\nMemAvailable: %10d kB\n' $((HOST_MIB << 10)) $(((HOST_MIB << 10) - (used >> 10))) 1<>"$LAB_DIR/disk/shared/meminfo-$1"
}
limit_memory() { # HOST
    local group
    group=$(group_of "$1")
    if [[ $V1 ]]; then
        mkdir -p "$group"
        echo "${HOST_MIB}M" >"$group/memory.limit_in_bytes"
        head -n 1 "$(host_group "$1")/system.slice/libvirtd.service/cgroup.procs" >"$group/cgroup.procs"
    else
        on "$1" sh -c "systemctl start machine.slice && systemctl set-property --runtime machine.slice MemoryMax=${HOST_MIB}M"
    fi
    write_meminfo "$1" "$group"
    on "$1" mount --bind "/srv/shared/meminfo-$1" /proc/meminfo
}
# A host's own disk is in memory, so nothing could be paged out to it.
add_paging_device() { # HOST
    local device
    mkfs.ext4 -q -O ^has_journal -E lazy_itable_init=1 "$LAB_DIR/paging-$1" 2G >/dev/null
    device=$(losetup --find --show --direct-io=on "$LAB_DIR/paging-$1")
    on "$1" sh -c "mknod /dev/paging b $(stat -c '%Hr %Lr' "$device") && mkdir -p $RAM && mount /dev/paging $RAM && chown libvirt-qemu: $RAM"
    losetup --detach "$device" # takes effect when the host ends
}
meter() {
    local host
    local -A groups=()
    for host in $(hosts); do groups[$host]=$(group_of "$host"); done
    while sleep 1; do for host in "${!groups[@]}"; do write_meminfo "$host" "${groups[$host]}"; done; done
}

# A file in a tmpfs stays in memory.
grow_service() { # HOST
    local group mib
    group=$(group_of "$1")
    on "$1" sync --file-system "$RAM"
    mib=$(awk '/^MemAvailable/ { print int($2 / 1024) }' "$LAB_DIR/disk/shared/meminfo-$1")
    mib=$((mib + SHORT_MIB + $(awk '$1 == "mapped_file" || $1 == "file_mapped" { print int($2 / 1048576) }' "$group/memory.stat") - FILL_MIB))
    mkdir -p "$group/service" "$LAB_DIR/disk/service"
    mount -t tmpfs -o "size=${HOST_MIB}m" tmpfs "$LAB_DIR/disk/service"
    (echo "$BASHPID" >"$group/service/cgroup.procs" && exec fallocate -l "${mib}M" "$LAB_DIR/disk/service/memory")
}

# ---- the case ----

ticks() { lab ticks report --json | jq -e '.guests[] | select(.name == "reader") | .ticks'; }
ticks_per_minute() { # the guest ticks after it has read some of its pages
    local from begun=${EPOCHREALTIME/./}
    from=$(ticks)
    sleep "$SPAN_S" # the span that is measured
    echo $((($(ticks) - from) * 60000000 / (${EPOCHREALTIME/./} - begun)))
}
moved() { events_since "$FIRST_EVENT" | jq -r '[.[] | select(.kind == "move-begun") | .vm] | join(" ")'; }
has_landed() { events_since "$FIRST_EVENT" | jq -e 'any(.kind == "move-landed")'; }

VMS=()
begin
for host in $(hosts); do
    limit_memory "$host"
    add_paging_device "$host"
done
meter &
METER=$!
expect 0 on node1 crm_attribute --name hactl-balance-level --update off
expect 0 hactl drain node2 node3
VMS=(empty reader small)
add_vms
for vm in "${VMS[@]}"; do lab wait guest "$vm" --timeout 240; done
for host in node2 node3; do expect 0 hactl undrain "$host"; done
mark_ticks
unhindered=$(SPAN_S=$((OBSERVED_S - 2 * SPAN_S)) ticks_per_minute)

grow_service node1
before=$(ticks_per_minute)
say "the guest ticked $unhindered times a minute, and $before times beside the service"
expect 0 on node1 crm_attribute --name hactl-balance-level --delete
until_true 600 "a VM has left" has_landed
events_since "$FIRST_EVENT" | jq -er '.[].sentence | select(contains("of memory")) | "   " + .' || fail "no event names memory"
sleep "$CALM_S" # the span in which nothing more may move
after=$(ticks_per_minute)
[[ $(moved) == reader ]] || fail "these VMs were moved: $(moved)"
((after * 10 > before * 12)) || fail "the guest ticked $before times a minute, and ticks $after times now"
say "memory: only the guest that uses it was moved, and it ticks $after times a minute now"
assert_no_restart
assert_clean
