#!/bin/bash
# Hosts have cached the size and content of a VM's images. A start, an offline move and a merge see what another host wrote since, and a
# live migration is refused. GlusterFS trusts its cache for a second by default, and here for ten minutes.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin reads it
VMS=()
POOL=/srv/cached
RECORDS_PER_CLUSTER=128 # of a qcow2 file

warns() { hactl status --json | jq -e --arg pool "$POOL " '[.problems[] | select(.kind == "gluster-cache")] | length > 0 and all(.text | contains($pool))'; }
unmount() { for host in $(hosts); do on "$host" umount --lazy --quiet "$POOL" || true; done; }
cleanup() { unmount; }

mount_pool() { on "$1" sh -c "mkdir -p $POOL && mount -t glusterfs -o attribute-timeout=$2,entry-timeout=$2 /etc/glusterfs/vms.vol $POOL"; }
stamp() { # HOST N
    expect 0 on "$1" virsh qemu-monitor-command victim --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -f -P $2 ${2}M 64k\""
}
has_stamp() { on node1 qemu-io -r -U -t none -c "read -q -P $1 ${1}M 64k" "/srv/vms/$2"; } # N FILE
victim_xml() {
    lab guest xml victim --kind tiny --disk none --off 0 "$@" |
        sed "s|<emulator>.*|&$(disk_xml $POOL/victim.qcow2 qcow2 vda | sed "s|type='qcow2'|& cache='none'|")|"
}
migrate_victim() { on node1 virsh migrate victim qemu+tcp://10.71.0.2/system --live --p2p --bandwidth 1; }
is_sending() { on node1 virsh domjobinfo victim | grep 'Memory processed'; }
is_refused() { events_since "$FIRST_EVENT" | grep 'lacks attribute-timeout=0'; }

begin
for host in $(hosts); do mount_pool "$host" 600; done

make_image node1 $POOL/victim.qcow2 qcow2
victim_xml --memory 40 --fill 32 | on node1 sh -c 'cat >/tmp/victim.xml && virsh -q create /tmp/victim.xml'
lab wait guest victim
expect 1 migrate_victim
expect_err 'lacks attribute-timeout=0'
on node2 chmod -x /usr/sbin/hactl-hook
migrate_victim &
until_true 60 "the target has opened the image" is_sending
on node2 chmod +x /usr/sbin/hactl-hook
expect 0 on node2 stat $POOL/victim.qcow2 # as any monitoring does
stamp node1 1
expect 0 has_stamp 1 victim.qcow2
expect 0 on node1 virsh migrate-setspeed victim 1000
wait $!
stamp node2 2
expect 0 on node2 virsh destroy victim
expect 1 has_stamp 1 victim.qcow2
say "without the guard, a migration loses an acknowledged write"

# The host in $ADMIN caches the image, which then grows.
outdate_cache() { # N
    local home
    expect 0 hactl vm start victim
    home=$(vm_node victim) ADMIN=$(other_than "$home")
    on "$ADMIN" cat "$(image_of victim vda)" >/dev/null
    stamp "$home" "$1"
    expect 0 hactl vm stop victim --force
}
make_image node1 $POOL/victim.qcow2 qcow2
victim_xml >"$WORK/xml"
expect 0 hactl vm add --xml - --stopped <"$WORK/xml"
expect 0 hactl snapshot create victim a
outdate_cache 3
expect 0 hactl snapshot delete victim a
outdate_cache 4
on node1 mkdir -p /srv/vms/uncached
expect 0 hactl storage move victim --to /srv/vms/uncached --remove-source
for n in 3 4; do has_stamp $n uncached/victim.qcow2 || broken "the merge or the move has lost write $n"; done
remove_vm victim
on node1 rm /srv/vms/uncached/victim.qcow2 /srv/vms/.victim.qcow2.hactl-left
say "a merge and a move just after a stop on another host lose nothing"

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
mark_ticks
expect 5 hactl migrate cached --to "$home"
expect_err 'lacks attribute-timeout=0'
expect 0 on "$ADMIN" crm_resource --move --resource cached --node "$home"
until_true 60 "Pacemaker's own migration is refused" is_refused
expect 0 on "$ADMIN" crm_resource --clear --resource cached
until_true 30 "the empty host unmounts the volume" on "$home" umount $POOL
mount_pool "$home" 0
until_true 120 "the VM migrates after the remedy" hactl migrate cached --to "$home"
await_writes cached
assert_records cached vda vdb
assert_no_restart cached
say "no VM migrates to a host that caches, until the remedy has been followed"

remove_vm cached
on node1 rm "$POOL/cached.qcow2" "$POOL/cached.raw"
unmount
assert_clean
