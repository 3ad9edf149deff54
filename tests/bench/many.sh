# shellcheck shell=bash
# A thousand stopped VMs, and whether Pacemaker has suffered: for the benches of a large cluster.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"
source "$BENCH/../lab/lib/many.sh"
HOSTS=(node1 node2 node3)

dc_idle() { on node1 sh -c 'crmadmin --status "$(crmadmin -D | sed "s/.*: //")"' 2>&1 | grep -q S_IDLE; }
cib_version() { on node1 cibadmin -Q --xpath /cib --no-children; }
# Pacemaker does nothing, and the CIB has not changed for two seconds.
at_rest() {
    local seen
    seen=$(cib_version)
    sleep 2
    dc_idle && [[ $(cib_version) == "$seen" ]]
}

# pacemaker_count PATTERN: so many lines of the logs of all hosts that run.
pacemaker_count() {
    local host
    for host in "${HOSTS[@]}"; do on "$host" cat /var/log/pacemaker/pacemaker.log 2>/dev/null || true; done | grep -Ec "$1" || true
}
daemons_killed() { pacemaker_count ' pacemakerd .*Respawning'; }
clients_evicted() { pacemaker_count 'Evicting client'; }
checks_missed() { pacemaker_count 'unresponsive to (ipc|IPC)'; }

hactld_kib() { # the most that any hactld has resident
    local host
    for host in "${HOSTS[@]}"; do
        on "$host" sh -c 'awk "/^VmRSS/ { print \$2 }" "/proc/$(cat /run/hactl/hactld.pid)/status"'
    done | sort -n | tail -n 1
}

# The machine cannot run so many guests, so a script stands in for the resource agent of the added VMs.
# The part that Pacemaker starts, which paces it, stays the real one.
AGENT=/usr/lib/hactl/ocf-vm
stand_in() { # HOST
    on "$1" sh -c "cp $AGENT $AGENT.real && cat >$AGENT.new && chmod +x $AGENT.new && mv $AGENT.new $AGENT" <<EOF
#!/bin/sh
case \$OCF_RESOURCE_INSTANCE:\$1 in
    many*:start) : >"/run/\$OCF_RESOURCE_INSTANCE" ;;
    many*:stop) rm -f "/run/\$OCF_RESOURCE_INSTANCE" ;;
    many*:monitor) [ -e "/run/\$OCF_RESOURCE_INSTANCE" ] || exit 7 ;;
    *) exec $AGENT.real "\$@" ;;
esac
EOF
}
