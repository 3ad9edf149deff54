#!/bin/bash
# `hactl undrain` ends an admin's standby while Pacemaker migrates the host's VMs. No guest is restarted.
# shellcheck source=/dev/null
source "$(dirname "$0")/lib.sh"
VMS=(tiny1 tiny2 tiny3)
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
leads() { [[ $(leader) == "$1" ]]; }
has_begun() { on node1 cibadmin -Q --xpath "//lrm_rsc_op[@operation='migrate_to' and @op-status='-1']" || ! all_on node1; }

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
    [[ $(standby node1) == off ]] || fail "node1 is still in standby"
    expect 0 on node1 crm_resource --wait
    for host in node2 node3; do lab service "$host" start hactld; done
    until_true 120 "all VMs run" all_run
    assert_once
    for vm in "${VMS[@]}"; do assert_births "$vm" 0; done
    assert_clean
    say "reports from the targets: $reports; no guest was restarted"
done
