#!/bin/bash
# A host hears of its fencing only after it has booted again. Pacemaker and corosync exit there, and the host rejoins by itself.
# If only the DC hears of it, that drops the host's join, and no VM can start until the host has joined again.
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "$0")/../common/lib.sh"

VMS=()
MARK=/run/hactl/pacemaker-again

begin
lab power off node3
lab power on node3
await_rejoined
for round in 1 2 3; do # the two exits race
    on node3 rm -f "$MARK"
    expect 0 on node1 stonith_admin --confirm node3
    until_true 60 "Pacemaker has exited on node3" on node3 test -e "$MARK"
    until_true 60 "Pacemaker runs again" on node3 crm_node --quorum
    await_rejoined
    say "round $round: node3 has rejoined"
done

# Without its fencer, the controller misses the news, as one does that has only just started.
is_pending() { on "$ADMIN" crm_mon -1 | grep -q "$host: pending"; }
named_pending() { hactl status --json | jq -e --arg node "$host" 'any(.problems[]; .kind == "node-pending" and .subject == $node)'; }
ADMIN=$(dc)
host=$(other_than "$ADMIN")
expect 0 on "$host" systemctl stop hactl-guard
fencer=$(on "$host" pidof pacemaker-fenced)
expect 0 on "$host" kill -STOP "$fencer"
expect 0 on "$ADMIN" stonith_admin --confirm "$host"
expect 0 on "$host" kill -KILL "$fencer"
until_true 60 "$host is pending" is_pending
until_true 90 "the status names $host as pending" named_pending
expect 0 on "$host" systemctl restart hactl-guard
until_true 90 "$host causes an election" on "$host" journalctl --boot --quiet --unit hactl-guard --grep 'has dropped this host'
until_true 60 "$host has joined the DC" on "$ADMIN" cibadmin --query --xpath "//node_state[@uname='$host'][@join='member']"
await_rejoined
say "the DC has dropped the join of $host, which has joined again"
