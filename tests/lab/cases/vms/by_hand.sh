#!/bin/bash
# What admins do with virsh past the cluster: a start of what runs elsewhere, a migration to a host in standby, libvirt's autostart on a host that comes back, a snapshot before the host is lost.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1)
SNAPSHOT=/srv/shared/vm1.snapshot

cleanup() {
    on node1 rm -f "$SNAPSHOT"
    [[ -z ${resting-} ]] || on node1 crm_standby -N "$resting" -D
}
create() { lab guest xml vm1 | on "$1" virsh -q create /dev/stdin; } # HOST
create_as() { lab guest xml vm1 | sed "/<uuid>/d; s/<name>vm1/<name>$2/" | on "$1" virsh -q create /dev/stdin; } # HOST NAME: libvirt gives it a uuid of its own
autostarts() { [[ $(on "$1" virsh -q list --all --autostart --name) == "${2-}" ]]; } # HOST [VM]
disk_is() { [[ $(on "$(vm_node vm1)" virsh -q domblklist vm1) == *" $1" ]]; } # PATH
definition_has() { hactl export --definitions /tmp/exported >/dev/null && on "$ADMIN" grep -qF "$1" /tmp/exported/vm1.xml; }
runs_elsewhere() { vm_json --arg not "$1" 'any(.vms[]; .name == "vm1" and .state == "running" and .node != $not)'; }

begin
home=$(vm_node vm1)
ADMIN=$(other_than "$home")

expect 1 create "$ADMIN"
expect_err "$home"
expect 1 create_as "$ADMIN" vm1
expect_err "$home"
expect 1 create_as "$ADMIN" copy1
expect_err "a disk of the cluster VM vm1"
say "virsh create on $ADMIN: refused, with another uuid and another name too, and the reason names $home"

on "$home" sh -c 'virsh dumpxml vm1 >/tmp/vm1.xml && virsh -q define /tmp/vm1.xml && virsh -q autostart vm1' >/dev/null
until_true 60 "libvirt's autostart is taken away" autostarts "$home"
say "libvirt's autostart of vm1 on $home is taken away"

# ---- Pacemaker misses it where it was, and may start it nowhere else ----
resting=$(other_than "$home" "$ADMIN")
on "$ADMIN" crm_standby -N "$resting" -v on
mark_ticks
lab wait guest vm1
on "$home" timeout 60 virsh -q migrate --live --p2p vm1 "qemu+tcp://$resting/system"
until_true 30 "hactl sees vm1 on $resting" runs_elsewhere "$home"
until_true 120 "vm1 leaves $resting, which is in standby" eval 'runs_elsewhere "$resting" && all_run'
assert_no_restart
assert_once
on "$ADMIN" crm_standby -N "$resting" -D
resting=
assert_clean
home=$(vm_node vm1)
ADMIN=$(other_than "$home")
say "virsh migrate to a host in standby: vm1 goes on, live, to where it may be"

# ---- its host is lost just after a snapshot, and with an autostart that nobody saw ----
on "$home" virsh -q snapshot-create-as vm1 --disk-only --no-metadata --diskspec "vda,snapshot=external,file=$SNAPSHOT" >/dev/null
until_true 60 "the definition follows the snapshot" definition_has "$SNAPSHOT"
on "$home" systemctl stop hactld
on "$home" virsh -q autostart vm1 >/dev/null
autostarts "$home" vm1 || fail "the autostart is not set"
mark_ticks
lab wait guest vm1
lab power off "$home"
until_true 180 "vm1 runs elsewhere" runs_elsewhere "$home"
lab wait guest vm1 --timeout 120
disk_is "$SNAPSHOT" || fail "vm1 was started from the disk of before the snapshot"
until_true 240 "$home is back" hactl_ready
until_true 60 "the autostart is taken away on the host that came back" autostarts "$home"
assert_once
assert_births vm1 1
say "$home lost its power: vm1 runs from its newest image, and did not start again with the host"

on "$(vm_node vm1)" virsh -q blockcommit vm1 vda --active --pivot --wait >/dev/null
until_true 60 "the definition follows the commit" eval '! definition_has "$SNAPSHOT"'
on "$home" virsh -q undefine vm1
assert_clean
say "blockcommit: the next start finds the first image again"
