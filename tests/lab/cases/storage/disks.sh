#!/bin/bash
# A disk is its identity, not its name: /dev/sdb is the VM's disk on two hosts and another VM's on the third. A template is not written to
# while clones read it, in whatever order they are added.
source "$(dirname "$0")/../common/lib.sh"

LOOPS=()
cleanup() {
    local host loop
    for host in $(hosts); do on "$host" rm -f /dev/sdb || true; done
    for loop in "${LOOPS[@]}"; do losetup -d "$loop" || true; done
}
new_disk() { # NAME CONTENT: LOOP is the device
    truncate -s 16M "$WORK/$1"
    mkfs.ext4 -q -L "$2" "$WORK/$1"
    LOOP=$(losetup --find --show "$WORK/$1")
    LOOPS+=("$LOOP")
}
plug() { # HOST LOOP: it is /dev/sdb there
    local major minor
    read -r major minor < <(stat -c '%Hr %Lr' "$2")
    on "$1" sh -c "rm -f /dev/sdb; mknod -m 660 /dev/sdb b $major $minor"
}
runs_on() { vm_json --arg n "$1" 'any(.vms[]; .name == "web" and .state == "running" and .node == $n)'; }
foreign() { hactl pool list --json | jq -e --arg n "$1" '[.. | objects | select(.node? == $n and .state? == "foreign")] | length > 0'; }

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin
new_disk web-disk web
web=$LOOP
new_disk shop-disk shop
shop=$LOOP
plug node1 "$web"
plug node2 "$shop"
plug node3 "$web"
lab guest xml web --kind tiny --off 1 --disk none |
    sed "s|<devices>|&<disk type='block' device='disk'><driver name='qemu' type='raw' cache='none'/><source dev='/dev/sdb'/><target dev='vda' bus='virtio'/></disk>|" |
    on node1 sh -c 'cat >/tmp/web.xml'
expect 0 hactl vm add --xml /tmp/web.xml
expect_err "by-id"
[[ $(vm_node web) == node1 ]] || expect 0 hactl migrate web --to node1
until_true 60 "web runs on node1" runs_on node1
until_true 60 "node2 is said to have another disk" foreign node2
expect 5 hactl migrate web --to node2
expect_err "the disk is not the same\|foreign"
say "a move to a host whose /dev/sdb is another VM's disk is refused"

[[ $ADMIN != node1 ]] || ADMIN=node3
mark_ticks
lab power off node1
until_true 180 "web runs on node3" runs_on node3
until_true 240 "every hactld reports and one leads" hactl_ready
assert_once
[[ $(births web) -le 1 ]] || broken "web was started $(births web) times"
say "its host was lost: it is recovered where its disk is, and not started on the other"
expect 0 hactl vm stop web
expect 0 hactl vm remove web

clone() { # NAME: a VM whose disk is based on golden's; the lab's directory is not taken for a shared one
    lab guest xml "$1" --kind tiny --off 1 --disk shared | sed "s|type='raw'|type='qcow2'|
        s|<target dev='vda'|<backingStore type='network'><format type='raw'/><source protocol='nbd' name='golden'><host name='storage' port='10809'/></source></backingStore>&|"
}
lab guest xml golden --kind tiny --off 1 | on "$ADMIN" sh -c 'cat >/tmp/golden.xml'
for name in clone1 clone2; do
    clone "$name" | on "$ADMIN" sh -c "cat >/tmp/$name.xml"
    on "$ADMIN" qemu-img create -q -f qcow2 -F raw -b nbd://storage:10809/golden "/srv/shared/$name.img"
done
expect 0 hactl vm add --allow-local-disk --xml /tmp/clone1.xml
expect 0 hactl vm add --allow-local-disk --xml /tmp/clone2.xml
expect 5 hactl vm add --xml /tmp/golden.xml
expect_err "a backing image of clone[12]"
say "two clones of a template run; the template itself is refused"
for name in clone1 clone2; do
    expect 0 hactl vm stop "$name"
    expect 0 hactl vm remove "$name"
done
expect 0 hactl vm add --xml /tmp/golden.xml
expect 5 hactl vm add --allow-local-disk --xml /tmp/clone1.xml
expect_err "uses the backing image .*golden, which is written to by golden"
expect 0 hactl vm stop golden
expect 0 hactl vm remove golden
say "and while the template runs, no clone of it is taken"
