#!/bin/bash
# A VM's disk goes from each kind of storage to another, running and off: a qcow2 chain, a device, iSCSI with a password, Ceph. A target that one
# host could not start it from is refused before. After each move the disk holds what it held, and the guest writes to it.
#
#   storage_kinds.sh [PART...]    parts: chain device iscsi ceph busy
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-kinds}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/ceph_lib.sh"

VM=web.example.org
SHARED=/srv/shared
WRITTEN=8192 # the guest writes its counter below it
UUID=5d0c1c4e-7a57-4b0e-9c5e-0f3a6f1b2c7
LOOPS=()
cleanup() {
    local loop
    lab down
    for loop in "${LOOPS[@]}"; do losetup -d "$loop"; done
}

no_copies() { hactl storage list --json | jq -e '.copies == []'; }
moved() { # OPTION...
    expect 0 hactl storage move "$VM" "$@"
    until_true 60 "the copy is forgotten" no_copies
}
refused() { # WHY OPTION...
    expect 5 hactl storage move "$VM" "${@:2}"
    expect_err "$1"
    say "$(<"$WORK/err")"
}
stop() { expect 0 hactl vm stop "$VM" --force; }
start() {
    expect 0 hactl vm start "$VM"
    lab wait guest "$VM"
    mark_ticks
}
# With the definition that its move has left.
goes_on_elsewhere() {
    until_true 60 "another host can take it" hactl migrate "$VM"
    assert_no_restart
    stop
    start
}
# Its disk is a linked clone.
add() { # GUEST_OPTION...
    on node1 sh -c "rm -f $SHARED/a/* $SHARED/b/*; qemu-img create -q -f qcow2 -F raw -b $SHARED/data $SHARED/a/web.qcow2"
    lab guest xml "$VM" --disk shared "$@" | sed "s|<source file='[^']*'|<source file='$SHARED/a/web.qcow2'|; s|type='raw'|type='qcow2' cache='none'|" |
        on node1 sh -c 'cat >/tmp/web.xml'
    expect 0 hactl vm add --allow-local-disk --xml /tmp/web.xml
    start
}
# It ends in a file, which is compared as the guest sees it.
whole() { # FORMAT
    moved --to "$SHARED/b" --allow-local-disk
    assert_no_restart
    assert_once
    stop
    expect 0 on node1 sh -c "qemu-img convert -f $1 -O raw $SHARED/b/* /tmp/seen && cmp -i $WRITTEN /tmp/seen $SHARED/data"
    expect 1 on node1 cmp -n "$WRITTEN" /tmp/seen "$SHARED/data"
    start
    stop
    expect 0 hactl vm remove "$VM"
}
secret() { # HOST UUID USAGE BASE64
    on "$1" virsh -q secret-define /dev/stdin <<<"<secret private='yes'><uuid>$2</uuid>$3</secret>"
    printf %s "$4" | on "$1" virsh -q secret-set-value "$2" --file /dev/stdin
}

part_chain() {
    add
    whole qcow2
    ! on node1 qemu-img info "$SHARED/b/web.qcow2" | grep '^backing file' || fail "the copy is based on something"
    say "a linked clone has become a disk of its own"
}

plug() { on "$1" sh -c "rm -f /dev/sdb; mknod -m 660 /dev/sdb b $(stat -c '%Hr %Lr' "$2")"; } # HOST LOOP
part_device() {
    local name host
    add
    for name in right other; do
        truncate -s 64M "$WORK/$name"
        LOOPS+=("$(losetup --find --show "$WORK/$name")")
    done
    stop
    for host in node1 node2; do plug "$host" "${LOOPS[0]}"; done
    refused "/dev/sdb on node3: No such file" --to /dev/sdb
    plug node3 "${LOOPS[1]}"
    refused "on node3 (.*) is not the same disk" --to /dev/sdb
    plug node3 "${LOOPS[0]}"
    moved --to /dev/sdb
    start
    whole raw
    say "from qcow2 to a device while it was off, and back to a file"
}

part_iscsi() {
    local host iqn=iqn.2026-01.net.hactl:chap usage="<usage type='iscsi'><target>the san</target></usage>"
    local to="iscsi://web@storage/$iqn/1?secret=the san"
    tgt() { on storage env TGT_IPC_SOCKET="${WHOLE%/*}/run/tgtd" tgtadm --lld iscsi "$@"; }
    add
    truncate -s 64M "$WORK/lun"
    tgt --op new --mode target --tid 2 --targetname "$iqn"
    tgt --op new --mode logicalunit --tid 2 --lun 1 --backing-store "$WORK/lun"
    tgt --op new --mode account --user web --password right-password
    tgt --op bind --mode account --tid 2 --user web
    tgt --op bind --mode target --tid 2 --initiator-address ALL
    for host in node1 node2; do secret "$host" "${UUID}1" "$usage" "$(printf right-password | base64)"; done
    refused "node3: .* has no secret" --to "$to"
    secret node3 "${UUID}1" "$usage" "$(printf wrong-password | base64)"
    refused "node3: .*Authentication fail" --to "$to"
    secret node3 "${UUID}1" "$usage" "$(printf right-password | base64)"
    moved --to "$to"
    goes_on_elsewhere
    whole raw
    say "to a LUN behind a password, and back to a file"
}

defined() { on node1 grep -q "$1" "/var/lib/hactl/definitions/$(hactl vm show "$VM" --json | jq -r .definition).xml"; }
image() { echo "rbd://libvirt@node3-storage/vms/$1?secret=${UUID}2"; }
part_ceph() {
    local host key name
    expect 0 ceph_up node3 10.73.0.3
    key=$(ceph_on node3 ceph auth get-key client.libvirt)
    for host in $(hosts); do secret "$host" "${UUID}2" "<usage type='ceph'><name>libvirt</name></usage>" "$key"; done
    for name in one two; do ceph_on node3 rbd create --size 64M "vms/$name"; done
    ceph_on node3 rbd create --size 65M vms/large
    add
    refused "No such file" --to "$(image none)"
    refused "the sizes must match" --to "$(image large)"
    moved --to "$(image one)"
    goes_on_elsewhere
    refused "the target is already the VM's disk" --to "$(image one)" --force
    stop
    moved --to "$(image two)"
    start
    refused "not blank" --to "$(image one)"
    moved --to "$(image one)" --force
    assert_no_restart
    # No overlay says how to log in where it is based.
    expect 0 on "$(vm_node "$VM")" virsh snapshot-create-as "$VM" --disk-only --no-metadata --diskspec "vda,snapshot=external,file=$SHARED/a/overlay"
    until_true 60 "the definition has the overlay" defined overlay
    stop
    start
    expect 0 on "$(vm_node "$VM")" virsh blockpull "$VM" vda --wait
    until_true 60 "the definition needs Ceph no more" eval '! defined rbd'
    whole qcow2
    say "to Ceph, within it while off and running, and back to a file"
}

part_busy() {
    add --writes 32
    on node1 mkdir -p "$SHARED/c"
    moved --to "$SHARED/c" --allow-local-disk --bandwidth 8
    expect_out "restarted with synchronous guest writes"
    whole qcow2
    say "a guest that writes faster than its disk is copied has moved"
}

lab down
lab up --hosts "$HOSTS" --package "$(package)" --also ceph-mon --also ceph-osd
until_true 120 "every hactld reports and one leads" hactl_ready
on node1 sh -c "mkdir $SHARED/a $SHARED/b; head -c 64M /dev/urandom >$SHARED/data"
(($#)) || set -- chain device iscsi ceph busy
for part in "$@"; do "part_$part"; done
