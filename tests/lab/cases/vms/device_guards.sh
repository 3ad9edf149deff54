#!/bin/bash
# A VM gets no other PCI device than the recorded one, and no LVM pool is added on a DRBD device that could split.
# The hosts have neither: they get a made-up /sys/bus/pci/devices and IOMMU, a loop device named drbd7, and scripts as drbdsetup and lvm.
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
# shellcheck disable=SC2034 # lib.sh reads it
VMS=(tiny1)
PCI=/sys/bus/pci/devices
IOMMU=/sys/kernel/iommu_groups # libvirt 11 accepts no PCI device without one, and /dev/vfio/vfio
SLOT=0000:65:00.0
LOOP=

cleanup() {
    local host
    for host in $(hosts); do
        on "$host" sh -c "umount $PCI $IOMMU; rm -rf /run/pci /run/iommu /dev/vfio /dev/drbd* /usr/local/sbin/drbdsetup /usr/local/sbin/lvm /var/lib/hactl/lvm/old" || true
        lab service "$host" restart hactld
    done
    [[ -z $LOOP ]] || losetup --detach "$LOOP"
}

plug() { # HOST VENDOR DEVICE CLASS DRIVER
    on "$1" sh -c "mkdir -p /run/pci/$SLOT && cd /run/pci/$SLOT && touch config &&
        echo 0x$2 >vendor && echo 0x$3 >device && echo 0x$4 >class && ln -sfn ../$5 driver"
}
with_card() { sed "s|</devices>|<hostdev mode='subsystem' type='pci'><source><address bus='0x65' slot='0' function='0'/></source></hostdev>&|"; }
put_guest() { # VM FILTER
    local host
    lab guest xml "$1" --kind tiny --off 1 | "$2" >"$WORK/vm.xml"
    for host in $(hosts); do on "$host" sh -c "cat >/tmp/$1.xml" <"$WORK/vm.xml"; done
}
stored() { on node1 cat "/var/lib/hactl/definitions/$(hactl vm show "$1" --json | jq -r .definition).xml"; }
recorded() { stored "$1" | xmllint --xpath "string(//*[local-name()='device'][@address='$SLOT']/@id)" -; }
is_recorded() { [[ $(recorded "$1") == "$2" ]]; }
assert_recorded() { until_true 30 "$1 has the record '$2'" is_recorded "$@"; }
has_problem() { hactl status --json | jq -e --arg text "$1" 'any(.problems[]; .text | contains($text))'; }
start_was_refused() { on node1 crm_mon -1rf | grep 'is 1000:0097, but the VM needs'; }
apply_on() { on "$1" hactl apply -f - <<<"version: 1"$'\n'"$2"; } # HOST YAML

begin
for host in $(hosts); do
    on "$host" sh -c "mkdir -p /run/pci && mount --bind /run/pci $PCI"
    on "$host" sh -c "mkdir -p /run/iommu/0 /dev/vfio && mount --bind /run/iommu $IOMMU && touch /dev/vfio/vfio"
    lab service "$host" restart hactld # it has mounts of its own
done
until_true 120 "every hactld reports" ready_on_all

# ---- PCI ----

put_guest early with_card
expect 0 hactl vm add --xml /tmp/early.xml --stopped
expect_err "is not recorded"
plug node1 10de 2204 030000 vfio-pci
plug node2 1000 0097 010700 mpt3sas
expect 0 on node2 env EDITOR="sed -i 's,<devices>,<title>edited</title>&,'" hactl vm edit early
assert_recorded early ""
hactl check >"$WORK/out" || true
expect_out "accept-pci"
expect 5 on node3 hactl vm set early --accept-pci
expect 0 on node1 hactl vm set early --accept-pci
assert_recorded early 10de:2204
expect 0 hactl vm remove early
say "a VM without a record is reported, and gets one only from 'vm set'"

put_guest card with_card
expect 5 on node2 hactl vm add --xml /tmp/card.xml --stopped
expect_err "node1 has 10de:2204, node2 itself uses 1000:0097"
expect 0 on node1 hactl vm add --xml /tmp/card.xml --stopped
assert_recorded card 10de:2204
expect 0 apply_on node2 'vms: {card: {xml: /tmp/card.xml, running: no}}'
expect_out "nothing to change"
put_guest listed with_card
expect 0 apply_on node2 $'groups: {gpu: {only_on: [node1], only_on_strength: hard}}\nvms: {listed: {xml: /tmp/listed.xml, group: gpu, running: no}}'
assert_recorded listed 10de:2204
put_guest edited cat
expect 0 hactl vm add --xml /tmp/edited.xml --stopped
stored edited | with_card | on node1 sh -c 'cat >/tmp/edited.xml'
expect 0 on node1 env EDITOR="cp /tmp/edited.xml" hactl vm edit edited
assert_recorded edited 10de:2204
put_guest taken with_card
expect 0 on node1 virsh define /tmp/taken.xml
expect 0 on node1 hactl vm add --from-libvirt taken --stopped
assert_recorded taken 10de:2204
expect 0 hactl vm remove listed edited taken
until_true 60 "status names the host with the other device" has_problem "is 1000:0097, but the VM needs 10de:2204"
say "'vm add', 'apply' and 'vm edit' record the right device, or refuse"

expect 0 hactl group create wrong only_on=node2 only_on_strength=hard
expect 0 hactl group add wrong card
lab service node2 stop hactld
expect 0 on node1 crm_resource --resource card --meta --set-parameter target-role --parameter-value Started
until_true 60 "node2 refuses the start" start_was_refused
lab service node2 start hactld
until_true 120 "every hactld reports" ready_on_all
expect 0 on node2 hactl vm set card --accept-pci
assert_recorded card 10de:2204,1000:0097
until_true 120 "the start is tried again" eval '! start_was_refused' # libvirt then finds no such device
expect 0 hactl vm stop card --force
expect 0 hactl vm remove card
say "without hactld, a host with another device refuses the start; once the device is accepted, it is tried again"

# ---- DRBD ----

drbd() { # HOST PROTOCOL FENCING
    on "$1" sh -c 'cat >/usr/local/sbin/drbdsetup && chmod +x /usr/local/sbin/drbdsetup' <<END
#!/bin/sh
echo 'resource "r0" { _this_host { volume 0 { device minor 7; } } connection { net { protocol $2; fencing $3; } } }'
END
}
truncate --size 64M "$WORK/lun"
LOOP=$(losetup --find --show "$WORK/lun")
for host in $(hosts); do
    on "$host" sh -c "mknod /dev/drbd7 b $(stat -c '%Hr %Lr' "$LOOP") && mkdir -p /dev/drbd/by-res/r0 &&
        ln -s ../../../drbd7 /dev/drbd/by-res/r0/0 && ln -s /bin/true /usr/local/sbin/lvm"
done
expect 5 hactl pool add mirror --lvm /dev/drbd7 --dry-run
expect_err "cannot read the settings of /dev/drbd7"
for host in $(hosts); do drbd "$host" C resource-and-stonith; done
expect 0 hactl pool add mirror --lvm /dev/drbd7 --dry-run
drbd node3 C dont-care
expect 5 on node1 hactl pool add mirror --lvm /dev/drbd/by-res/r0/0
expect_err "node3: .*r0 has fencing dont-care"
drbd node3 A resource-and-stonith
expect 5 apply_on node1 'pools: {mirror: {lvm: /dev/drbd7}}'
expect_err "node3: .*r0 uses protocol A"
on node3 sh -c 'mkdir -p /var/lib/hactl/lvm && ln -s /dev/drbd7 /var/lib/hactl/lvm/old'
until_true 90 "status reports a pool that exists already" has_problem "pool old can lose writes"
hactl check >"$WORK/out" || true
expect_out "pool old can lose writes"
assert_once
assert_births tiny1 0
say "a DRBD device that could split on one host is refused, and an existing pool is reported"
