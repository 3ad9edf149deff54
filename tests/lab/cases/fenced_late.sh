#!/bin/bash
# A host hears of its fencing only after it has booted again. Pacemaker and corosync exit there, and the host rejoins by itself.
# shellcheck source=tests/lab/cases/lib.sh
source "$(dirname "$0")/lib.sh"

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
