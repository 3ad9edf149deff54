#!/bin/bash
# 0.10.0 is upgraded host by host, with a named pool, a VM that has a snapshot and writes records, two sites and limited probes.
# Nothing moves or restarts for the upgrade, and afterwards the old snapshot, rules and manifest work, also in a failover.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}p
source "$(dirname "$0")/../common/upgrade_lib.sh"
source "$CASES/common/disks_lib.sh"

RELEASED=2a5494c
VMS=(db1 db2 snap)
POOL=/srv/vms/pool

stored() { hactl pool list --json | jq -c '[.pools[].named.name | values]' && hactl node list --json | jq -c '[.nodes[].site]' && snapshots_of snap; }
kept() {
    [[ $(stored) == "$before" ]] || fail "the pools, sites and snapshots were '$before', and are '$(stored)'"
    expect 0 hactl diff -f /root/released.yaml
    expect 0 on node1 cibadmin -Q --xpath "//rsc_location[@id='hactl-probes']"
}
moves() { # VM HOST
    [[ $(vm_node "$1") == "$2" ]] || until_true 60 "$2 has probed the pool, and takes $1" hactl migrate "$1" --to "$2" --dry-run
    [[ $(vm_node "$1") == "$2" ]] || expect 0 hactl migrate "$1" --to "$2"
    until_true 60 "$1 is at rest on $2" rests_on "$1" "$2"
}
has_left() { at_rest snap && [[ $(vm_node snap) != "$1" ]]; }
# across ADMIN HOST DIRECTORY: long commands on one release, for a VM on the other
across() {
    moves plain "$2"
    expect 0 on "$1" hactl snapshot create plain s
    expect 0 on "$1" hactl snapshot delete plain s
    expect 0 on "$1" hactl storage move plain --to "$3" --remove-source
    [[ $(image_of plain vda) == "$3/plain.qcow2" ]] || fail "the disk is $(image_of plain vda)"
    assert_records plain vda
}

old=$(released_package "$RELEASED")
new=$(package)
schemas "$RELEASED"
lab down
HACTL_LAB_PROBES=limited lab up --hosts 3 --package "$old"
until_true 120 "every hactld reports and one leads" hactl_ready
on node1 mkdir "$POOL"
expect 0 hactl pool add nas --dir "$POOL"
expect 0 hactl node set node1 node2 --site rack-a
expect 0 hactl node set node3 --site rack-b
expect 0 hactl group create db affinity=apart affinity_strength=soft apart_by=site
for vm in db1 db2; do
    lab guest xml "$vm" --kind tiny --off 1 | on node1 sh -c "cat >/tmp/$vm.xml"
    expect 0 hactl vm add --xml "/tmp/$vm.xml" --group db
done
make_image node1 "$POOL/snap.qcow2" qcow2
add_writer node1 snap "$(disk_xml "$POOL/snap.qcow2" qcow2 vda | sed "s|type='qcow2'|& cache='none'|")"
until_true 120 "all VMs run" all_run
moves snap node1
await_writes snap
acknowledged snap >"$WORK/in-snapshot"
expect 0 hactl snapshot create snap first
until_true 60 "probes are limited" on node1 cibadmin -Q --xpath "//rsc_location[@id='hactl-probes']"
on node1 sh -c 'hactl export --definitions /root/xml >/root/released.yaml'
usage node1 >"$WORK/usage"
before=$(stored)
[[ $before == *nas*rack-b*first ]] || fail "the old release has: $before"
lab watch start
SINCE=$(lab ticks now) # the recorder keeps the records
say "the release runs 3 VMs, with a pool, a snapshot, two sites and limited probes"

replace node2 "$new" "$(places)"
moves snap node2
moves snap node1
kept
say "the VM with the snapshot migrated to the new release, and back"

on node1 mkdir "$POOL-other"
make_image node1 "$POOL/plain.qcow2" qcow2
add_writer node1 plain "$(disk_xml "$POOL/plain.qcow2" qcow2 vda | sed "s|type='qcow2'|& cache='none'|")"
await_writes plain
across node2 node1 "$POOL-other"
across node1 node2 "$POOL"
expect 0 on node2 hactl report node1 --since 1m --output /root/report.tar.gz
remove_vm plain
say "snapshots, storage moves and a report work across the releases"
replace node1 "$new" "$(places)"
replace node3 "$new" "$(places)"
kept
gone=$(comm -23 "$WORK/usage" <(usage node1))
[[ ! $gone ]] || fail "commands and options are gone: $gone"
hactl job list --json | jq -e 'any(.jobs[]; .command == "storage move" and .state == "done")' >/dev/null || fail "node1 has not learned of the earlier jobs"
promised status status
promised vm-list vm list
promised vm vm show snap
promised vm-devices vm devices snap
promised node-list node list
promised group-list group list
promised pool-list pool list
promised snapshot-list snapshot list snap
promised event-list events
promised plan drain --site rack-b --dry-run
assert_no_restart
assert_once

ADMIN=node2
lab power off node1 --hold
until_true 240 "snap runs elsewhere" has_left node1
lab power on node1
until_true 240 "every hactld reports and one leads" hactl_ready
await_writes snap
assert_records snap vda
assert_once
assert_births snap 1
expect 0 hactl snapshot revert snap first --yes
until_true 120 "snap runs" at_rest snap
assert_has_records snap vda "$WORK/in-snapshot"
expect 0 hactl snapshot delete snap first
assert_has_records snap vda "$WORK/in-snapshot"
say "after the upgrade the VM failed over with all its writes, and its old snapshot was reverted to and deleted"
