#!/bin/bash
# The time that a migration has: an earlier version's timeout is raised under running VMs, and a deadline that the memory cannot make is refused.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1)
CONF=/etc/hactl/hactl.conf
cleanup() {
    on node1 crm_attribute --name hactl-migration-default --delete >/dev/null 2>&1 || true
    on node1 sh -c "[ ! -e $CONF.case ] || mv $CONF.case $CONF" || true
}
old_timeouts() { on "$ADMIN" cibadmin -Q -o resources | grep -c 'timeout="1800s"' || true; }
raised() { (($(old_timeouts) == 0)); }
plan() { hactl drain node1 --dry-run 2>&1 | tr -s ' \n' ' ' || true; }
refused() { plan | grep -q 'of memory at 1 MiB/s takes at least .* deadline of its migration policy is 30 s.*raise or remove deadline_s'; }
planned() { plan | grep -q 'vm1 node1 node[0-9] live'; }

begin node1
on "$ADMIN" cibadmin --modify --xml-text '<op id="hactl-vm-op.migrate_to.vm1" timeout="1800s"/>' --scope resources
on "$ADMIN" cibadmin --modify --xml-text '<op id="hactl-op-migrate_to.default" timeout="1800s"/>' --scope resources
until_true 90 "the leader has raised the timeouts" raised
say "the timeout of migrate_to was raised"

on node1 sh -c "cp $CONF $CONF.case && printf '\n[migration]\nhost_mibps=1\n' >>$CONF"
on "$ADMIN" crm_attribute --name hactl-migration-default --update deadline_s=30
until_true 60 "the drain's plan refuses vm1" refused
say "$(plan)"
expect 5 hactl migrate vm1 --to node2 --check
expect_out "takes at least"
if hactl migrate vm1 --to node2 2>"$WORK/err"; then fail "a migration that cannot make its deadline was not refused"; fi
expect_err "raise or remove"

on "$ADMIN" crm_attribute --name hactl-migration-default --update deadline_s=7200
until_true 60 "a longer deadline lets vm1 go" planned
cleanup
expect 0 hactl migrate vm1 --to node2
assert_no_restart
assert_clean
