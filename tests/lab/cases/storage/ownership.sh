#!/bin/bash
# An image on shared storage stays with QEMU's user whichever copy of its VM ends, and an export with root_squash serves for VMs, the heartbeat
# and storage move. The lab's file server checks permissions only when a file is opened, so the owner itself is watched.
source "$(dirname "$0")/../common/lib.sh"

CLOSED=/srv/squash/closed # root can neither list it nor write to it
qemu() { on "$ADMIN" setpriv --reuid=libvirt-qemu --regid=libvirt-qemu --clear-groups "$@"; }
at_rest() { vm_json 'any(.vms[]; .name == "own" and .state == "running" and .move.state == "none")'; }
live_xml() { on "$(vm_node own)" virsh dumpxml own; }
labelled() { live_xml | grep "<seclabel model='dac' relabel='no'"; }
image() { on "$(vm_node own)" virsh -q domblklist own | awk '$1 == "vda" { print $2 }'; }
owned() { [[ $(qemu stat -c %U "$1") == libvirt-qemu ]]; }
no_copies() { hactl storage list --json | jq -e '.copies == []' && [[ -z $(qemu find /srv/squash /srv/vms -name '.*.hactl-copy' 2>/dev/null) ]]; }
move_to() {
    expect 0 hactl storage move own --to "$1" --remove-source
    until_true 60 "the copy is cleared up" no_copies
}
start_in() { # DIR
    expect 0 hactl vm start own
    [[ $(image) == "$1"/* ]] || fail "it starts from $(image), not from $1"
}

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin
lab guest xml own --kind tiny --off 1 --disk nas | on "$ADMIN" sh -c 'cat >/tmp/own.xml'
expect 0 on "$ADMIN" virsh create /tmp/own.xml
expect 0 hactl vm add --from-libvirt own
until_true 60 "own is at rest" at_rest
expect 0 hactl migrate own
labelled >/dev/null || fail "a VM that was taken over has no label after its first migration"
path=$(image)

# A second copy ends without the migration that libvirt would take as a reason to leave the owner alone.
expect 0 hactl vm stop own
on "$ADMIN" chown root:root "$path"
start_in /srv/vms
owned "$path" || fail "the start did not give the image to QEMU's user"
node=$(vm_node own)
live_xml | sed "s/<name>own</<name>stale</; /<uuid>/d; /<interface/,/<\/interface>/d; /<metadata>/,/<\/metadata>/d" |
    on "$(other_than "$node")" sh -c 'cat >/tmp/stale.xml'
expect 1 on "$(other_than "$node")" virsh create /tmp/stale.xml
owned "$path" || fail "a failed start on another host took the image away"
on "$node" sh -c 'kill -KILL "$(cat /run/libvirt/qemu/own.pid)"'
expect 0 hactl vm stop own
owned "$path" || fail "the end of a killed QEMU took the image away"
start_in /srv/vms
say "the image stays with QEMU's user after a failed start and a killed QEMU"

qemu mkdir -p -m 711 "$CLOSED"
move_to "$CLOSED"
[[ $(image) == "$CLOSED"/* ]] || fail "the disk is in $(image)"
labelled >/dev/null || fail "the copy has no label"
until_true 60 "every host writes its heartbeat there" qemu sh -c "ls $CLOSED/.hactl-heartbeat | wc -l | grep -x $HOSTS"
expect 0 hactl migrate own
expect 0 hactl vm stop own
start_in "$CLOSED"
move_to /srv/vms
say "root_squash: storage move of a running VM in both directions, probe, heartbeat, migration and start"

expect 0 hactl vm stop own
on "$ADMIN" chown root:root "$path"
move_to "$CLOSED"
start_in "$CLOSED"
expect 0 hactl vm stop own
move_to /srv/vms
start_in /srv/vms
say "root_squash: storage move of a stopped VM in both directions"

qemu mkdir -p -m 555 /srv/squash/sealed
if hactl storage move own --to /srv/squash/sealed >"$WORK/out" 2>"$WORK/err"; then fail "a directory that nobody can write to was accepted"; fi
expect_err "root_squash"
expect 0 on "$(vm_node own)" virsh blockcopy own vda /srv/vms/own.copy --transient-job --wait --finish
drop_vms
interrupted() { hactl job list --json | jq -r '.jobs[] | select(.subject == "own" and .state == "interrupted") | .id'; }
id=$(interrupted)
expect 4 hactl job resume "$id"
expect_err "no such VM.*hactl job cancel $id"
expect 0 hactl job cancel "$id"
[[ ! $(interrupted) ]] || fail "the storage move of the removed VM is still listed as interrupted"
say "the failed storage move of a VM that was removed is dismissed as advised"
on "$ADMIN" rm -f /srv/vms/own.copy "$path"
qemu rm -rf "$CLOSED" /srv/squash/sealed
