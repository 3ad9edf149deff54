#!/bin/bash
# A VM starts on a host that has cached the size and content of its image. QEMU must see what the previous host wrote since.
# GlusterFS trusts its cache for a second by default, and here for ten minutes. A migration is not protected, so status warns.
source "$(dirname "$0")/lib.sh"
source "$CASES/disks_lib.sh"

# shellcheck disable=SC2034 # begin reads it
VMS=()
POOL=/srv/cached
RECORDS_PER_CLUSTER=128 # of a qcow2 file

warns() { hactl status --json | jq -e --arg pool "$POOL " '[.problems[] | select(.kind == "gluster-cache")] | length > 0 and all(.text | contains($pool))'; }
unmount() { for host in $(hosts); do on "$host" umount --lazy --quiet "$POOL" || true; done; }
cleanup() { unmount; }

begin
for host in $(hosts); do
    on "$host" sh -c "mkdir -p $POOL && mount -t glusterfs -o attribute-timeout=600 /etc/glusterfs/vms.vol $POOL"
done
make_image node1 "$POOL/cached.qcow2" qcow2
make_image node1 "$POOL/cached.raw" raw
add_writer node1 cached "$(disk_xml "$POOL/cached.qcow2" qcow2 vda)$(disk_xml "$POOL/cached.raw" raw vdb)"
await_writes cached
home=$(vm_node cached)
for host in $(hosts | grep -vx "$home"); do
    on "$host" sh -c "head -c 1M $POOL/cached.qcow2 $POOL/cached.raw >/dev/null"
done
until_true 120 "the qcow2 file has grown" wrote_more cached $(($(acknowledged cached | wc -l) + RECORDS_PER_CLUSTER))
until_true 90 "status warns of the mount" warns
expect 0 hactl vm stop cached --force
expect 0 hactl drain "$home"
expect 0 hactl vm start cached
await_writes cached
assert_records cached vda vdb
say "no acknowledged write is lost to another host's cache"

expect 0 hactl undrain "$home"
remove_vm cached
on node1 rm "$POOL/cached.qcow2" "$POOL/cached.raw"
unmount
assert_clean
