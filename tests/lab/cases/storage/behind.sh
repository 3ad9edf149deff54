#!/bin/bash
# What is done behind a VM's back, while nothing fails: a host mounts its disk, its image is deleted while it runs, a host's next boot would end
# what it needs.
source "$(dirname "$0")/../common/lib.sh"

IMAGE=/srv/shared/web.img
LOOP=
cleanup() {
    on node2 umount /mnt 2>/dev/null || true
    [[ -z $LOOP ]] || on node2 losetup -d "$LOOP" || true
    on node3 systemctl -q enable hactld || true
}
# problem PART: status has it. Its remedy is REMEDY, as typed on the host that it names.
problem() { hactl status --json | jq -e --arg part "$1" 'any(.problems[]; .text | contains($part))'; }
no_problem() { ! problem "$1"; }
remedy() { hactl status --json | jq -r --arg part "$1" 'first(.problems[] | select(.text | contains($part)) | .remedy)'; }
runs() { vm_json 'any(.vms[]; .name == "web" and .state == "running" and .move.state == "none")'; }

refused_everywhere() { [[ $(on node1 crm_mon -1 --show-detail --as-xml | grep -c 'a host writes to its disk') -ge 3 ]]; }

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin
lab guest xml web --kind tiny --off 1 --disk shared | on node1 sh -c 'cat >/tmp/web.xml'
on node1 mkfs.ext4 -q -F "$IMAGE"
expect 0 hactl vm add --allow-local-disk --xml /tmp/web.xml
until_true 60 "web runs" runs

# A rescue that is forgotten.
expect 0 hactl vm stop web
LOOP=$(losetup --find)
on node2 sh -c "mknod -m 660 /dev/loop-control c 10 237; rm -f $LOOP; mknod -m 660 $LOOP b 7 ${LOOP#/dev/loop}; losetup $LOOP $IMAGE && mount $LOOP /mnt"
until_true 60 "status tells of the mount" problem "node2 has $IMAGE mounted at /mnt"
expect 5 hactl vm start web
expect_err "disk in use: .*mounted at /mnt"
on node1 crm_resource --resource web --meta --set-parameter target-role --parameter-value Started >/dev/null
until_true 60 "every host refuses it" refused_everywhere
! runs >/dev/null || fail "it was started while node2 had its disk mounted"
remedy=$(remedy "mounted at /mnt")
[[ $remedy == "on node2: run 'umount /mnt'"* ]] || fail "the remedy is '$remedy'"
on node2 umount /mnt
until_true 120 "it is started as soon as the disk is its own again" runs
until_true 60 "the problem is gone" no_problem "mounted at /mnt"
say "a VM is not started while a host has its disk mounted, and starts by itself after that"

# Somebody clears up.
typed_as_said() { # PART: on the VM's host
    local remedy command
    remedy=$(remedy "$1")
    command=${remedy##*: } # "on HOST: run 'COMMAND'" or "on HOST: ... with this command line: COMMAND"
    [[ $command != "run '"*"'" ]] || command=${command:5:-1}
    say "typed $remedy"
    expect 0 on "$host" sh -c "$command"
    until_true 90 "the problem is gone" no_problem "$1"
}
host=$(vm_node web)
mark_ticks
on "$host" mv "$IMAGE" "$IMAGE.old"
until_true 90 "status tells of the image" problem "$IMAGE was deleted or renamed"
expect 5 hactl migrate web --copy-storage
expect_err "deleted or renamed"
typed_as_said "$IMAGE was deleted or renamed"
assert_once
assert_births web 0
on "$host" rm "$IMAGE"
until_true 90 "status tells of the image" problem "$IMAGE was deleted or renamed"
typed_as_said "$IMAGE was deleted or renamed"
until_true 60 "web runs" runs
on "$host" dumpe2fs -h "$IMAGE" >/dev/null 2>&1 || fail "the image is not what it was"
until_true 60 "it may move again" hactl migrate web --copy-storage --dry-run
assert_once
say "a VM whose image was renamed or deleted gets it back by what status says, and may move again"

on node3 systemctl -q disable hactld
until_true 120 "status tells of the next boot" problem "after the host's next boot, hactld will not start automatically"
on node3 systemctl -q enable hactld
until_true 120 "the problem is gone" no_problem "after the host's next boot"
say "a daemon that would not come back is told of before the boot"
expect 0 hactl vm stop web
expect 0 hactl vm remove web
on node1 rm -f "$IMAGE"
