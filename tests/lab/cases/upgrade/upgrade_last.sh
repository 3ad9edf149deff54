#!/bin/bash
# Two hosts with a quorum disk, certificates of hactl's and every key of hactl.conf set get the next release one after the other, while they run VMs: a manifest with
# policies and gradings, a VM with UEFI variables, one that a drain has shut down, and an alert are there as before. Half-way VMs move live to the new host and
# back.
#   upgrade_last.sh [COMMIT]     the release to start from; the last one by default
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}l
source "$(dirname "$0")/../common/upgrade_lib.sh"

RELEASED=${1:-24ab258c}
HOSTS=2
VMS=(vm1 vm2 vm3)
DISK=/srv/shared/quorum
CONF=/etc/hactl/hactl.conf

old=$(released_package "$RELEASED")
new=$(package)
schemas "$RELEASED"
lab down
lab up --hosts "$HOSTS" --package "$old"
until_true 120 "every hactld reports and one leads" hactl_ready

# ---- what a host keeps ----
expect 0 on node1 hactl pki init
expect 0 on node2 hactl join node1
for host in $(hosts); do expect 0 on "$host" hactl quorum disk init "$DISK"; done
for host in $(hosts); do until_true 60 "the disk votes on $host" disk_votes "$host"; done
of_release show "$RELEASED:packaging/hactl.conf" | sed -E 's/^#([a-z0-9_-]+=)/\1/; s/^uri=.*/uri=qemu+tls:\/\/%s\/system/' >"$WORK/conf"
for host in $(hosts); do
    # shellcheck disable=SC2016
    on "$host" sh -c 'cat >"$1" && mkdir -p /var/lib/prometheus/node-exporter && (umask 077 && echo secret-of-the-lab >/etc/hactl/alert-token) &&
        systemctl restart hactld hactl-alertd' sh "$CONF" <"$WORK/conf"
done
until_true 120 "every hactld reports and one leads" hactl_ready
say "certificates, a quorum disk, and $(grep -c = "$WORK/conf") keys of hactl.conf"

# ---- what the cluster keeps ----
# Firmware that halts at once: it needs no package, and its variables are a VM's like any other's.
mkdir -p "$WORK/firmware"
head -c 262144 /dev/zero >"$WORK/firmware/code.fd"
printf '\xf4\xeb\xfd' | dd of="$WORK/firmware/code.fd" bs=1 seek=$((262144 - 16)) conv=notrunc status=none
head -c 65536 /dev/zero >"$WORK/firmware/vars.fd"
for host in $(hosts); do tar -C "$WORK" -c firmware | on "$host" tar -C /srv -x; done
lab guest xml uefi1 --kind tiny --disk none --bridge none | sed -E '
    s|<kernel>.*|<loader readonly="yes" type="pflash">/srv/firmware/code.fd</loader><nvram template="/srv/firmware/vars.fd"/>|' |
    on node1 sh -c 'cat >/tmp/uefi1.xml'
lab guest xml batch1 --kind tiny --disk none --off 1 | on node1 sh -c 'cat >/tmp/batch1.xml'
lab guest xml vm3 --disk nas | on node1 sh -c 'cat >/tmp/vm3.xml'
expect 0 hactl vm add --xml /tmp/vm3.xml --wait=no
add_vms
on node1 sh -c 'cat >/root/released.yaml' <<'YAML'
version: 1
migration_policies:
  gentle: {bandwidth_mibps: 500, downtime_ms: 200, downtime_max_ms: 2000, deadline_s: 600, auto_converge: no}
groups:
  db: {tier: 1, restarts: 1, restart_window_s: 300, migration: gentle, balance: never, alert: report, on_storage_loss: wait}
  web: {after: [db], ready: started, ready_delay_s: 1, prefer: [node2], balance: suggest, evacuation: live-or-restart}
  batch: {evacuation: stop, only_on: [node2], only_on_strength: hard, on_shutdown: stay-off}
health:
  disk: {critical: failing}
  fan: {warning: watch}
  temperature: {failing_after_s: 120}
vms:
  vm1: {group: db}
  vm2: {group: web}
  uefi1: {group: web, xml: /tmp/uefi1.xml}
  batch1: {group: batch, xml: /tmp/batch1.xml}
YAML
until_true 180 "all VMs run" all_run
expect 0 hactl apply -f /root/released.yaml
VMS+=(uefi1 batch1)
until_true 180 "all VMs run" all_run
for vm in vm1 vm2 vm3; do lab wait guest "$vm"; done
expect 0 hactl alert raise node1 --severity info --component 'fan 9' --text 'ticket 4711'
expect 0 hactl drain node2
parked() { vm_json 'any(.vms[]; .name == "batch1" and .state == "stopped")'; }
parked >/dev/null || fail "the drain has not shut batch1 down"
on node1 sh -c 'hactl export --definitions /root/xml >/root/whole.yaml'
usage node1 >"$WORK/usage"
mark_ticks
say "a manifest with all sections, an alert, a VM with UEFI variables, one that is shut down with the drain of node2"

kept() { # what was stored is there, as this host's hactl reads it
    expect 0 hactl diff -f /root/whole.yaml
    expect 0 hactl diff -f /root/released.yaml
    hactl alert list --json | grep -q 'ticket 4711' || fail "the alert is gone"
    for host in $(hosts); do
        until_true 60 "the quorum disk votes on $host" disk_votes "$host"
        on "$host" cat "$CONF" | cmp -s - "$WORK/conf" || fail "$host has another hactl.conf"
        until_true 60 "every service of $host runs" on "$host" systemctl -q is-active hactld hactl-alertd hactl-qdiskd
    done
}

# ---- one host is new ----
replace node2 "$new" "$(places)"
kept
expect 0 hactl undrain node2
VMS=(vm1 vm2 vm3 uefi1 batch1)
until_true 60 "batch1 is started again" all_run
lab wait guest batch1
mark_ticks # that start is none of those that may not be
expect 0 hactl drain node1
[[ -z $(vms_on node1) ]] || fail "node1 is not empty: $(vms_on node1)"
expect 0 hactl undrain node1 --return
until_true 60 "no VM is on the move" all_run
assert_no_restart
say "the VMs moved live from the old release to the new one, and back"

# ---- both are ----
replace node1 "$new" "$(places)"
kept
gone=$(comm -23 "$WORK/usage" <(usage node1))
[[ ! $gone ]] || fail "commands and options are gone: $gone"
promised status status
promised check check
promised vm-list vm list
promised vm vm show uefi1
promised node-list node list
promised group-list group list
promised event-list events
promised fence-list fence list
promised capacity capacity
promised alert-list alert list
promised hardware health
promised quorum quorum status
promised failover-list failover list
promised version version
promised plan drain node1 --dry-run
promised apply diff -f /root/released.yaml
expect 0 hactl apply -f /root/released.yaml
expect_out "nothing to change"
expect 0 hactl drain node1
expect 0 hactl undrain node1 --return
until_true 60 "no VM is on the move" all_run
expect 0 on node1 hactl pki show
expect 0 on node1 systemctl start hactl-certificates # as before each start of libvirtd
expect 0 on node1 test -s /etc/pki/qemu/hactl/dh-params.pem
assert_no_restart
expect 0 hactl vm restart vm3
assert_once
drop_groups # their rules are constraints
assert_clean
say "what was stored, the old commands and their output are whole, and nobody restarted"
