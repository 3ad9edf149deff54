#!/bin/bash
# A start fails when its QEMU has been running for 40 s. The command reports the host on which the VM runs in the end.
# shellcheck source=/dev/null
source "$(dirname "$0")/../common/lib.sh"
# shellcheck disable=SC2034 # lib.sh reads it
VMS=(tiny1)
AGENT=/usr/lib/ocf/resource.d/hactl/vm
FIRST=/srv/shared/slow-start
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
cleanup() { for host in $(hosts); do on "$host" sh -c "rm -f $FIRST && mv $AGENT.real $AGENT"; done; }

begin
for host in $(hosts); do
    on "$host" sh -c "cp $AGENT $AGENT.real && cat >$AGENT.new && chmod +x $AGENT.new && mv $AGENT.new $AGENT" <<END
#!/bin/sh
[ "\$1" = start ] && [ ! -e $FIRST ] || exec $AGENT.real "\$@"
$AGENT.real start || exit
uname -n >$FIRST
sleep 40
exit 1
END
done
guest_of late | on node1 sh -c 'cat >/tmp/late.xml'
expect 0 hactl vm add --xml /tmp/late.xml
first=$(on node1 cat "$FIRST")
last=$(vm_node late)
[[ $last && $last != "$first" ]] || fail "the command did not wait for the start on $first to fail: $(<"$WORK/out")"
expect_out "running on $last"
assert_once
assert_births late 2
expect 0 hactl vm stop late
expect 0 hactl vm remove late
say "the start failed on $first, and 'vm add' returned when the VM ran on $last"

expect 0 hactl group create slow
expect 0 hactl group add slow tiny1
set_start_timeout 300 slow
[[ $(start_op tiny1 timeout) == 300s ]] || fail "start_s has not reached the VM's start operation"
expect 0 hactl migrate tiny1
expect 0 hactl group set slow tier=1
[[ $(start_op tiny1 timeout) == 300s ]] || fail "a migration or a change to the group reset the start timeout"
set_start_timeout 120 slow
[[ $(start_op tiny1 timeout) == 120s ]] || fail "the VM has not got the default start timeout back"
set_start_timeout 300
[[ $(hactl group show default --json | jq .start_s) == 300 ]] || fail "the default group does not show its start_s"
set_start_timeout 120
expect 0 on node1 crm_resource --wait
assert_births tiny1 0
say "start_s restarts nothing, and outlasts other changes to the group"
