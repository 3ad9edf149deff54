#!/bin/bash
# A cluster with hundreds of stopped VMs: the manifest is applied in steps, Pacemaker probes each VM only where it runs, and no guest suffers from that.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-large}
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
# shellcheck source=/dev/null
source "$CASES/../lib/many.sh"
VMS=(tiny1 tiny2 tiny3)
MANY=420
cleanup() { lab down >/dev/null; }
guest_of() { lab guest xml "$1" --kind tiny --off 1; }

stopped() { hactl vm list --json | jq '[.vms[] | select(.name | startswith("many"))] | length'; }
records() { on node1 cibadmin -Q -o status | grep -c "<lrm_resource id=\"$1" || true; }
limited() { on node1 cibadmin -Q --xpath "//rsc_location[@id='hactl-probes']"; }
probed_where_it_runs() { # VM
    on node1 cibadmin -Q --xpath "//primitive[@id='$1']//nvpair[starts-with(@name, 'hactl-probe-') and @value='$(vm_node "$1")']" &&
        on node1 cibadmin -Q --xpath "//primitive[@id='$1']//nvpair[@name='hactl-probe-on']"
}
settle() {
    local vm
    until_true 120 "all VMs run" all_run
    for vm in "${VMS[@]}"; do until_true 60 "$vm is probed where it runs" probed_where_it_runs "$vm"; done
    until_true 120 "Pacemaker is idle" on node1 crm_resource --wait --timeout=20s
}
refuse_migrations() {
    on "$1" nft 'add table inet refuse; add chain inet refuse input { type filter hook input priority 0; }; add rule inet refuse input tcp dport 49152-49215 reject with tcp reset'
}
failed_on() { on node1 cibadmin -Q --xpath "//lrm_rsc_op[@operation='migrate_to' and @rc-code='1']" || events_since "$FIRST_EVENT" | jq -e 'any(.kind == "move-failed")'; }

begin node3
many_manifest "$MANY" 8 | on node1 sh -c 'cat >/tmp/many.yaml'
# shellcheck disable=SC2016 # for the host's shell
expect 130 on node1 bash -c 'set -m; hactl apply -f /tmp/many.yaml >/tmp/many.out & until grep -qs "VMs left" /tmp/many.out; do kill -0 $! || exit; sleep 0.05; done; kill -INT $!; wait $!'
expect_err "run the same command again"
(($(stopped) > 0 && $(stopped) < MANY)) || fail "$(stopped) of $MANY VMs are there after the interruption"
expect 0 hactl apply -f /tmp/many.yaml
expect 0 hactl diff -f /tmp/many.yaml
expect 0 limited
settle
[[ $(records many) == 0 ]] || fail "Pacemaker has $(records many) records of the stopped VMs"
say "an interrupted apply is completed by the same command, and causes no probe"

expect 0 on node1 cibadmin --delete --xpath "//rsc_defaults/meta_attributes[@id='hactl-shared']"
until_true 60 "the shared defaults are back" on node1 cibadmin -Q --xpath "//meta_attributes[@id='hactl-shared']"
expect 0 hactl drain node3
expect 0 hactl undrain node3
# Pacemaker's controller exits if a refresh removes a fence device that it is just starting.
settle
expect 0 on node1 crm_resource --refresh
until_true 60 "Pacemaker has probed again" eval '[[ $(records tiny) -ge 3 ]]'
settle
assert_no_restart
say "a drain, then a refresh of everything: the VMs are found where they run"

from=$(vm_node tiny1)
for host in $(hosts); do [[ $host == "$from" ]] || refuse_migrations "$host"; done
expect 0 on node1 crm_standby -N "$from" -v on
until_true 120 "Pacemaker's own migration fails" failed_on
for host in $(hosts); do [[ $host == "$from" ]] || on "$host" nft delete table inet refuse; done
until_true 180 "$from is empty" eval '[[ -z $(on "$from" virsh list --name) ]]'
expect 0 hactl undrain "$from"
settle
assert_no_restart
say "a standby whose migrations fail at first: no guest is restarted"

from=$(vm_node tiny1)
to=$(other_than "$from")
expect 0 on "$from" virsh migrate --live --p2p tiny1 "qemu+tcp://$to/system"
until_true 180 "Pacemaker has found tiny1" eval 'on node1 crm_resource --locate -r tiny1 | grep -q "$to"'
settle
assert_no_restart
say "virsh migrate: Pacemaker is made to find the VM"

from=$(vm_node tiny1)
ADMIN=$(other_than "$from")
lab power off "$from"
until_true 180 "tiny1 is recovered" eval '[[ $(restarts tiny1) == 1 ]]'
until_true 240 "$from is back" hactl_ready
# shellcheck disable=SC2034 # lib.sh reads it
ADMIN=node1
settle
[[ $(records many) == 0 ]] || fail "the host that joined has probed $(records many) stopped VMs"
assert_once
say "a failover; the host joins again without probing the stopped VMs"

hactl export | sed '/^  many[0-9]*:/,/^  [^ m]/{/^  [^ m]/!d}' | on node1 sh -c 'cat >/tmp/few.yaml'
expect 0 hactl apply -f /tmp/few.yaml --prune --yes
[[ $(stopped) == 0 ]] || fail "$(stopped) VMs are left after --prune"
expect 0 hactl config set probes all
until_true 60 "the constraint is gone" eval '! limited'
expect 0 hactl config unset probes
until_true 60 "every VM is probed on every host again" eval '[[ $(records tiny) == 9 ]]'
for host in $(hosts); do
    ! on "$host" grep -E 'have it killed|Evicting client' /var/log/pacemaker/pacemaker.log || fail "Pacemaker was overloaded on $host"
done
say "--prune removes them in steps, and hactl-probes=all brings all probes back"
