#!/bin/bash
# `virsh start` after `hactl vm stop`: status reports it, its remedy keeps the guest running, and an outdated disk is refused.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=()
FILE=/srv/vms/manual-$$.qcow2
cleanup() { for host in $(hosts); do on "$host" virsh undefine manual &>/dev/null || true; done; }
remedy() { hactl status --json | jq -er '.problems[] | select(.kind == "vm-unprotected") | .commands[0]'; }
pacemaker_has_it_on() { on node1 crm_resource --locate --resource manual | grep -w "$1"; }
is_outdated() { ! on node1 virsh start manual 2>"$WORK/err" || broken "virsh has started the VM on the snapshot's base"; grep outdated "$WORK/err"; }

begin
make_image node1 "$FILE" qcow2
add_writer node1 manual "$(disk_xml "$FILE" qcow2 vda | sed "s|type='qcow2'|& cache='none'|")"
on "$(vm_node manual)" virsh dumpxml --migratable manual >"$WORK/manual.xml"

# Pacemaker would choose at most one of these hosts by itself.
for host in node1 node3; do
    expect 0 hactl vm stop manual --force
    expect 0 on "$host" virsh define /dev/stdin <"$WORK/manual.xml"
    until_true 30 "the hook knows that the VM is stopped" on "$host" virsh start manual
    until_true 30 "status reports the VM" remedy
    mark_ticks
    await_writes manual
    expect 0 on node2 sh -c "$(remedy)"
    until_true 60 "Pacemaker has the VM" pacemaker_has_it_on "$host"
    until_true 60 "it can migrate" hactl migrate manual --to node2
    assert_no_restart manual
    assert_once
done
say "the printed command takes the VM over while it runs"

expect 0 hactl snapshot create manual s
expect 0 hactl vm stop manual --force
expect 0 on node1 virsh define /dev/stdin <"$WORK/manual.xml"
until_true 30 "the hook names the outdated disk" is_outdated
expect_err "hactl vm start manual"
expect 0 hactl vm start manual
await_writes manual
assert_records manual vda
say "a definition from before a snapshot does not start"

expect 0 hactl snapshot delete manual s
remove_vm manual
on node1 rm "$FILE"
