#!/bin/bash
# A library that the agent needs is gone, as half-way through an upgrade: the VMs run on, their host is not fenced, and hactl says what is wrong. When it is
# back, all goes on by itself. Before that, the agent is too slow for its timeout, as on an overloaded host.
source "$(dirname "$0")/../common/lib.sh"

LIBRARY=/usr/lib/x86_64-linux-gnu/libssh.so.4
AGENT=/usr/lib/hactl/ocf-vm
LOG=/var/log/pacemaker/pacemaker.log
pacemaker_says() { on node3 tail -n "+$KNOWN" "$LOG" | grep -qE "$1"; }
is_told() { hactl status | grep -q "resource agent cannot run on the host"; }
no_agent_is_stopped() { ! on node3 pgrep --runstates T --exact ocf-vm; }
is_off() { hactl vm list --json | jq -e '.vms[] | select(.name == "vm1") | .state == "stopped"'; }

begin node3
booted=$(on node3 stat -c %Y /proc/1)
KNOWN=$(on node3 sed -n '$=' "$LOG")
on node3 sh -c "cat >$AGENT.slow && chmod +x $AGENT.slow && ln $AGENT $AGENT.real && mv $AGENT.slow $AGENT" <<END
#!/bin/sh
[ "\$1" != monitor ] || kill -STOP \$\$
exec $AGENT.real "\$@"
END
until_true 120 "a monitor has run out of time" pacemaker_says 'vm[1-6]_monitor.*(about to time out|timed out)'
on node3 mv "$AGENT.real" "$AGENT"
until_true 120 "no monitor hangs any more" no_agent_is_stopped
! pacemaker_says 'vm[1-6]_monitor.*timed out' || fail "a monitor timed out"
assert_no_restart
say "an agent that does not answer in time restarts no VM"

on node3 mv "$LIBRARY" "$LIBRARY.away"
until_true 120 "hactl says that the agent can't run" is_told
until_true 60 "Pacemaker has asked for the VMs meanwhile" pacemaker_says 'vm[1-6]_monitor.*cannot open shared object'
! pacemaker_says 'Result of monitor operation for vm[1-6].*(error|not running)' || fail "a monitor failed"
assert_no_restart
say "hactl status names it, and no monitor failed"

on node1 crm_resource --resource vm1 --meta --set-parameter target-role --parameter-value Stopped
until_true 60 "Pacemaker stops vm1" pacemaker_says 'local execution of stop operation for vm1'
on node3 mv "$LIBRARY.away" "$LIBRARY"
until_true 60 "vm1 is off" is_off
[[ $(on node3 stat -c %Y /proc/1) == "$booted" ]] || fail "node3 was fenced"
expect 0 hactl vm start vm1
expect 0 hactl migrate vm2 --to node1
say "the stop waited for the library, and all goes on"
