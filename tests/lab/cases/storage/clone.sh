#!/bin/bash
# A pool that an admin's Filesystem clone mounts. GlusterFS stands in for GFS2; the agent's stop kills whoever still uses the mount.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-clone}
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
# shellcheck disable=SC2034 # lib.sh reads it
VMS=(plain)
cleanup() { lab down >/dev/null; }
guest_of() { lab guest xml "$1" --kind tiny --off 1; }

mounted() { on "$1" mountpoint -q /srv/gfs; }
ours() { on node1 cibadmin -Q -o constraints | grep -c 'id="hactl-clone-' || true; }
has_ours() { [[ $(ours) == "$1" ]]; }
problems() { hactl status --json | jq -r '.problems[] | "\(.kind) \(.subject)"'; }
names() { problems | grep -qx "clone-order $1"; }
idle() { on node1 crm_resource --wait --timeout=20s; }

begin node3
expect 5 hactl pool add gfs --clone fs-clone
expect_err "no clone named fs-clone"
expect 0 on node1 cibadmin --create -o resources --xml-text '<clone id="fs-clone">
    <meta_attributes id="fs-m"><nvpair id="fs-i" name="interleave" value="true"/></meta_attributes>
    <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="fs-p">
        <nvpair id="fs-1" name="device" value="/etc/glusterfs/vms.vol"/><nvpair id="fs-2" name="directory" value="/srv/gfs/"/>
        <nvpair id="fs-3" name="fstype" value="glusterfs"/><nvpair id="fs-4" name="options" value="attribute-timeout=0"/></instance_attributes></primitive></clone>'
for host in $(hosts); do until_true 120 "$host has the mount" mounted "$host"; done
expect 5 hactl pool add gfs --clone fs
expect_err "these mount a file system: fs-clone"
expect 0 hactl pool add gfs --clone fs-clone
expect_out "/srv/gfs"
lab guest xml disk1 --kind tiny --off 1 --disk nas | sed 's,/srv/vms/,/srv/gfs/,' | on node1 sh -c 'cat >/tmp/disk1.xml'
expect 0 hactl vm add --xml /tmp/disk1.xml
until_true 60 "disk1 alone is ordered with the clone" has_ours 1
say "the pool is added, and only the VM that uses it gets the constraint"

expect 0 on node1 cibadmin --create -o constraints --xml-text '<rsc_order id="usual" first="fs-clone" then="disk1"/>'
until_true 60 "the mandatory order is named" names usual
remedy=$(hactl status --json | jq -r '.problems[] | select(.kind == "clone-order") | .commands[-1]')
expect 0 on node1 sh -c "$remedy"
until_true 60 "the problem is gone" eval '! names usual'
say "a mandatory order is reported, and the printed command removes it"

from=$(vm_node disk1)
third=$(other_than "$from")
mark_ticks
expect 0 hactl drain "$third"
until_true 120 "$third has unmounted" eval "! mounted $third"
until_true 120 "Pacemaker is idle" idle
until_true 120 "hactl has noticed the missing mount" eval "hactl pool list | grep foreign"
[[ $(problems) != *storage* ]] || fail "a drained host's missing mount is a problem: $(problems)"
# One transition, in which the clone starts on one host and stops on another.
on node1 sh -c "cibadmin -Q >/tmp/old.xml && cp /tmp/old.xml /tmp/new.xml && export CIB_file=/tmp/new.xml &&
    crm_attribute -N $third -n standby -D && crm_attribute -N $third -n hactl-drain -D && crm_attribute -N $from -n standby -v on &&
    unset CIB_file && crm_diff --no-version -o /tmp/old.xml -n /tmp/new.xml | cibadmin --patch --xml-pipe" >/dev/null
until_true 180 "$from has unmounted" eval "! mounted $from"
until_true 120 "all VMs run" all_run
assert_no_restart
say "the VM migrates live while the clone stops on its host and starts on another"

expect 0 hactl undrain "$from"
until_true 120 "disk1 can migrate back" hactl migrate disk1 --to "$from"
assert_no_restart
say "after an undrain the host takes the VM again"

until_true 120 "hactl has seen all mounts" eval "! hactl pool list | grep foreign"
expect 3 hactl update --hosts "$third" --reboot=never --command 'mv /etc/glusterfs/vms.vol /root' --timeout 10m
expect_err "cannot access storage file:/srv/gfs"
expect 0 on "$third" sh -c 'mv /root/vms.vol /etc/glusterfs && crm_resource --cleanup --resource fs'
expect 0 hactl update --timeout 10m
mounted "$third" || fail "the update has ended before $third had the mount"
assert_no_restart
say "an update halts at a host that can no longer mount the pool"

for host in $(hosts); do lab power off "$host" --hold; done
for host in $(hosts); do lab power on "$host"; done
until_true 300 "all hosts are back" hactl_ready
until_true 300 "all VMs run" eval 'all_run && [[ $(vm_node disk1) ]]'
assert_once
say "after a power cut of all hosts the VM starts once the clone has mounted its pool"

expect 5 hactl pool remove gfs
expect 0 hactl vm stop disk1
expect 0 hactl vm remove disk1
has_ours 0 || fail "constraints are left"
expect 0 hactl pool remove gfs
mounted "$from" || fail "the admin's clone was stopped"
say "the VM and the pool are removed; the clone stays"
