#!/bin/bash
# A cluster with a UEFI VM, a group, a pool and fence devices is rebuilt from its archive on new hosts, by the commands of docs/backup.md.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}r
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

HOSTS=2
VMS=(uefi1)
VARIABLES=/var/lib/libvirt/qemu/nvram/uefi1_VARS.fd

# Firmware that halts at once: it needs no package, and its variables are a VM's like any other's.
mkdir -p "$WORK/firmware"
head -c 262144 /dev/zero >"$WORK/firmware/code.fd"
printf '\xf4\xeb\xfd' | dd of="$WORK/firmware/code.fd" bs=1 seek=$((262144 - 16)) conv=notrunc status=none
head -c 65536 /dev/zero >"$WORK/firmware/vars.fd"
new_hosts() {
    local host
    lab down >/dev/null
    lab up --hosts "$HOSTS" --plain --package "$(package)"
    for host in $(hosts); do tar -C "$WORK" -c firmware | on "$host" tar -C /srv -x; done
    for host in $(hosts); do on "$host" sh -c 'cat >/sbin/mount.nfs && chmod 755 /sbin/mount.nfs' <"$CASES/../host/mount.nfs"; done
}
copy_sum() { on "$1" sh -c 'cat /var/lib/hactl/firmware/* | sha256sum'; }
copy_differs() { [[ $(copy_sum node1) != "$1" && $(copy_sum node1) == "$(copy_sum node2)" ]]; }
has_copy() { on node1 sh -c 'ls /var/lib/hactl/firmware/*'; }
can_fence() { hactl node list --json | jq -e 'all(.nodes[]; (.fence_gap // "none") == "none")'; }

new_hosts
expect 0 hactl init --name prod node1=10.71.0.1 node2=10.71.0.2
expect 0 on node2 hactl join node1
for n in 1 2; do
    on "node$n" sh -c 'umask 077 && mkdir -p /etc/hactl/fence && echo fencing >/etc/hactl/fence/bmc'
done
for n in 1 2; do
    expect 0 hactl fence add "n$n" --agent=fence_ipmilan --host="node$n" ip="10.73.0.20$n" username=lab lanplus=1 cipher=3 password=@/etc/hactl/fence/bmc \
        pcmk_delay_base=node1:5s
done
expect 0 hactl group create db tier=1
expect 0 hactl pool add nas --nfs 10.73.0.100:/vms
lab guest xml uefi1 --kind tiny --disk none --bridge none | sed -E '
    s|<kernel>.*|<loader readonly="yes" type="pflash">/srv/firmware/code.fd</loader><nvram template="/srv/firmware/vars.fd"/>|' |
    on node1 sh -c 'cat >/tmp/uefi1.xml'
expect 0 hactl vm add --xml /tmp/uefi1.xml --group db
until_true 60 "the hosts have its variables" has_copy
before=$(copy_sum node1)
on "$(vm_node uefi1)" sh -c "echo its boot entry | dd of=$VARIABLES conv=notrunc status=none"
until_true 60 "the hosts have its boot entry" copy_differs "$before"

expect 0 hactl export --definitions /tmp/xml
expect_err "hactl backup"
grep -v '^revision' "$WORK/out" >"$WORK/manifest"
on node1 cat /etc/corosync/corosync.conf /etc/hactl/pki/authorities.pem >"$WORK/identity"
expect 0 hactl backup /root/prod.tar.gz
expect 5 hactl backup /root/prod.tar.gz
expect_err "already exists"
[[ $(on node1 stat -c %a /root/prod.tar.gz) == 600 ]] || fail "others can read the archive"
expect 5 hactl restore host /root/prod.tar.gz
expect_err "only a newly installed host"
expect 5 hactl restore cluster /root/prod.tar.gz
expect_err "already has VMs or fence devices"
on node1 cat /root/prod.tar.gz >"$WORK/archive"
say "the archive is made, and is not restored over a cluster that runs"

new_hosts
head -c 2000 "$WORK/archive" | on node1 sh -c 'cat >/root/half.tar.gz'
expect 1 hactl restore host /root/half.tar.gz
expect_err "not a complete hactl backup archive"
for host in $(hosts); do
    on "$host" sh -c 'cat >/root/prod.tar.gz' <"$WORK/archive"
    expect 0 on "$host" hactl restore host /root/prod.tar.gz
done
expect 0 hactl restore cluster /root/prod.tar.gz --stopped
until_true 60 "the VM is known, and stopped" vm_json 'any(.vms[]; .name == "uefi1" and .wanted == "stopped" and .state == "stopped")'
until_true 120 "both hosts can be fenced" can_fence
for host in $(hosts); do until_true 60 "$host has mounted the pool" on "$host" findmnt /srv/hactl/nas; done
until_true 60 "the new file server's lack of the marker is reported" eval 'hactl status | grep "marker file"'
expect 0 hactl pool add nas --nfs 10.73.0.100:/vms
until_true 60 "the pool is usable" hactl pool check
expect 0 hactl vm start uefi1
on "$(vm_node uefi1)" grep -q 'its boot entry' "$VARIABLES" || fail "the VM has the factory's UEFI variables"
expect 0 hactl export --definitions /tmp/xml
grep -v '^revision' "$WORK/out" | cmp -s - "$WORK/manifest" || fail "the cluster is not what it was: $(<"$WORK/out")"
on node2 cat /etc/corosync/corosync.conf /etc/hactl/pki/authorities.pem | cmp -s - "$WORK/identity" || fail "corosync.conf or the authorities differ"
expect 0 hactl fence check
expect 0 hactl migrate uefi1
say "new hosts have the groups, the fence devices, and the VM with its boot entry; it migrates"
