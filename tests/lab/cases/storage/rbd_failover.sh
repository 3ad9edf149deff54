#!/bin/bash
# Failover of a VM on a real Ceph. A client that may not blocklist the failed host cannot write afterwards, and `check` says so beforehand.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/ceph_lib.sh"
source "$CASES/common/disks_lib.sh"

VMS=(rbd1)
UUID=5d0c1c4e-7a57-4b0e-9c5e-0f3a6f1b2c72
DISK="<disk type='network' device='disk'><driver name='qemu' type='raw' cache='none'/><target dev='vda' bus='virtio'/>"
DISK+="<source protocol='rbd' name='vms/rbd1'><host name='node3-storage'/><auth username='libvirt'><secret type='ceph' uuid='$UUID'/></auth></source></disk>"
cleanup() { lab down; }
guest_of() { lab guest xml "$1" --kind tiny --off 1 | sed -e 's|</cmdline>| hactl.records=10&|' -e '/<disk /,/<\/disk>/d' -e "s|</devices>|$DISK&|"; }
findings() { { hactl check --json || true; } | jq -c '[.findings[] | select(.id == "rbd-blocklist")]'; }
writing_boots() { lab ticks report --json | jq '[.guests[].boot_ids[] | select(.records.last > .records.first)] | length'; }
boots_wrote() { (($(writing_boots) == $1)); }
fail_over() {
    local lost
    lost=$(vm_node rbd1) ADMIN=node3
    lab power off "$lost" --hold
    until_true 120 "rbd1 was started elsewhere" on "$(other_than "$lost" node3)" pgrep -f -- '-name guest=rbd1,'
    lab power on "$lost"
    await_rejoined
}

lab down
lab up --hosts "$HOSTS" --package "$(package)" --also ceph-mon --also ceph-osd
until_true 120 "every hactld reports and one leads" hactl_ready
expect 0 ceph_up node3 10.73.0.3
ceph_on node3 rbd create --size 16M vms/rbd1
for host in $(hosts); do
    on "$host" virsh -q secret-define /dev/stdin <<<"<secret private='yes'><uuid>$UUID</uuid><usage type='ceph'><name>libvirt</name></usage></secret>"
    ceph_on node3 ceph auth get-key client.libvirt | on "$host" virsh -q secret-set-value "$UUID" --file /dev/stdin
done
expect 0 hactl group set default only_on=node1,node2 only_on_strength=hard
mark_ticks
add_vms
until_true 120 "the guest writes" boots_wrote 1
[[ $(findings) == '[]' ]] || fail "check objects to 'profile rbd': $(findings)"
[[ ! $(ceph_on node3 ceph osd blocklist ls 2>/dev/null) ]] || fail "check has blocklisted something"
begun=$SECONDS
fail_over
until_true 180 "the guest writes again" boots_wrote 2
say "the guest wrote again $((SECONDS - begun)) s after the power cut"

expect 0 ceph_on node3 ceph auth caps client.libvirt mon 'allow r' osd 'profile rbd'
remedy=$(findings | jq -er '.[0] | select(.detail | test("may not blocklist")) | .fix | split("\u0027")[1]') || fail "check says: $(findings)"
fail_over
until_true 180 "the guest's writes fail" vm_json '.vms[0].state | test("error")'
boots_wrote 2 || fail "the guest writes although check has said that it cannot"
expect 0 on node3 env CEPH_CONF=/var/tmp/ceph/conf sh -c "${remedy/POOL/vms}"
[[ $(findings) == '[]' ]] || fail "the remedy has not helped: $(findings)"
expect 0 hactl vm stop rbd1 --force
expect 0 hactl vm start rbd1
until_true 180 "the guest writes again" boots_wrote 3
say "without the capability the guest cannot write after a failover; check has named that, and its remedy works"

acknowledged rbd1 | sort >"$WORK/acknowledged"
ceph_on node3 rbd export --no-progress vms/rbd1 - | tr -d '\0' | sort >"$WORK/written"
[[ -s $WORK/acknowledged && ! $(comm -23 "$WORK/acknowledged" "$WORK/written") ]] || broken "rbd1 has lost acknowledged writes"
assert_once
