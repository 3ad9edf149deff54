#!/bin/bash
# An admin's standby ends while Pacemaker migrates the host's VMs. No guest is restarted.
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
VMS=(tiny1 tiny2 tiny3)
AGENT=/usr/lib/ocf/resource.d/hactl/vm
HOLD=/run/hold-migrations
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
leads() { [[ $(leader) == "$1" ]]; }
migrates() { on node1 cibadmin -Q --xpath "//lrm_rsc_op[@operation='migrate_to' and @op-status='-1']"; }
has_begun() { migrates || ! all_on node1; }
is_pinned() { on node1 cibadmin -Q --xpath "//rsc_location[@id='hactl-pin-tiny1']"; }
cleanup() { on node1 sh -c "rm -f $HOLD; [ ! -e $AGENT.real ] || mv $AGENT.real $AGENT"; }

# While $HOLD exists, migrate_to stays pending on node1, and libvirt knows nothing of it.
hold_migrations() {
    on node1 sh -c "touch $HOLD && cp $AGENT $AGENT.real && cat >$AGENT.new && chmod +x $AGENT.new && mv $AGENT.new $AGENT" <<END
#!/bin/sh
while [ "\$1" = migrate_to ] && [ -e $HOLD ]; do sleep 0.1; done
exec $AGENT.real "\$@"
END
}

assert_no_restart() {
    [[ $(standby node1) == off ]] || fail "node1 is still in standby"
    expect 0 on node1 crm_resource --wait
    for host in node2 node3; do lab service "$host" start hactld; done
    until_true 120 "all VMs run" all_run
    assert_clean
    assert_once
    for vm in "${VMS[@]}"; do assert_births "$vm" 0; done
    say "$1: no guest was restarted"
}

for reports in yes no; do
    begin node1
    if [[ $reports == no ]]; then # as with a migration that ends between two reports of its target
        for host in node2 node3; do lab service "$host" stop hactld; done
        until_true 60 "node1 leads" leads node1
    fi
    expect 0 on node1 crm_standby -N node1 -v on
    until_true 60 "Pacemaker has begun a migration" has_begun
    if ! hactl undrain node1 >"$WORK/out" 2>"$WORK/err"; then
        expect_err "could restart it"
        expect 0 on node1 crm_resource --wait
        expect 0 hactl undrain node1
    fi
    assert_no_restart "undrain, reports from the targets: $reports"
done

VMS=(tiny1)
begin node1
hold_migrations
expect 0 on node1 crm_standby -N node1 -v on
until_true 60 "the migration is pinned before its target has seen it" is_pinned
expect 0 on node1 crm_standby -N node1 -v off
on node1 rm "$HOLD"
assert_no_restart "standby lifted with crm_standby"

# No pin can hold a VM on a target that is in standby.
begin node1
on node1 touch "$HOLD"
for host in $(hosts); do lab service "$host" stop hactld; done
for host in node3 node1; do expect 0 on node1 crm_standby -N "$host" -v on; done
until_true 60 "Pacemaker has begun the migration to node2" migrates
expect 0 on node1 crm_standby -N node3 -v off
expect 0 on node1 crm_standby -N node2 -v on
for host in $(hosts); do lab service "$host" start hactld; done
until_true 120 "every hactld reports and one leads" hactl_ready
expect 5 hactl undrain node1
expect_err "could restart it"
on node1 rm "$HOLD"
expect 0 on node1 crm_resource --wait
expect 0 hactl undrain node1
assert_no_restart "undrain refused, and its remedy followed"
