#!/bin/bash
# What is in a guest's memory, or on its disk, is not to be read on the way, by any transport, once the hosts have certificates. Without them it is: so the
# capture sees. zstd needs HACTL_LAB_RELEASE=trixie.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}k
source "$(dirname "$0")/../common/lib.sh"

HOSTS=2
VMS=(vm1 busy)
add_vms() {
    lab guest xml vm1 | on node1 sh -c "cat >/tmp/vm1.xml"
    lab guest xml busy --dirty 40 | on node1 sh -c "cat >/tmp/busy.xml"
    for vm in "${VMS[@]}"; do hactl vm add --xml "/tmp/$vm.xml" >/dev/null; done
    lab guest xml ci --disk local | on node1 sh -c "cat >/tmp/ci.xml"
    on node2 rm "$IMAGE"
    on node1 sh -c "yes '$ON_DISK' | head -c 4M | dd of=$IMAGE bs=1M seek=8 conv=notrunc status=none"
    expect 0 hactl vm add --allow-local-disk --xml /tmp/ci.xml
}
IMAGE=/var/lib/libvirt/images/ci.img
ON_DISK='only on the disk of ci' # where its guest never reads
PATTERN='Linux version ' # it lies in every guest's memory, and in no other traffic

# seen VM OPTION...: SEEN is how many packets had the pattern while the VM moved.
seen() {
    local vm=$1 to
    shift
    to=$(other_than "$(vm_node "$vm")")
    capture_while "$PATTERN" hactl migrate "$vm" --to "$to" "$@"
}
seen_of_disk() { capture_while "$ON_DISK" hactl migrate ci --to "$(other_than "$(vm_node ci)")" --copy-storage "$@"; }

lab down
lab_up
until_true 120 "every hactld reports and one leads" hactl_ready
add_vms
until_true 180 "all VMs run" all_run
for vm in "${VMS[@]}" ci; do lab wait guest "$vm"; done
mark_ticks

seen vm1
((SEEN > 0)) || fail "the capture sees nothing of a migration that is not encrypted"
say "without certificates: seen in $SEEN packets"
seen_of_disk
((SEEN > 0)) || fail "the capture sees nothing of a disk that is not encrypted"
say "without certificates: the disk seen in $SEEN packets"

expect 0 hactl pki init
expect 0 on node2 hactl join node1
until_true 120 "every hactld reports and one leads" hactl_ready
encrypted() { hactl migrate show "$1" --json | jq -e '.history[-1].transfer.transport | test("encrypted")'; }
ways=(plain xbzrle parallel)
[[ ${HACTL_LAB_RELEASE-} != trixie ]] || ways+=(zstd)
for way in "${ways[@]}"; do
    seen vm1 --transport "$way"
    encrypted vm1 || fail "$way: the record does not say that it was encrypted"
    ((SEEN == 0)) || fail "$way: $SEEN packets had what lies in the guest's memory"
    seen_of_disk --transport "$way"
    ((SEEN == 0)) || fail "$way: $SEEN packets had what lies on the guest's disk"
    say "$way: nothing to be read"
done
for host in $(hosts); do lab shape "$host" cluster 60mbit; done
seen busy --policy never-throttle
((SEEN == 0)) || fail "post-copy: $SEEN packets had what lies in the guest's memory"
say "post-copy: nothing to be read"
assert_no_restart
assert_once
lab down
