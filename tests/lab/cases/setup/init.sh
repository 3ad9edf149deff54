#!/bin/bash
# Three hosts as the distribution's packages leave them, each with a cluster of its own, become one by the README's commands; a VM
# then moves live, and its memory can't be read on the way.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-init}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

NODES=(node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3)
MARK=hactl.recorder= # in the memory of every tiny guest: its command line
conf() { on "$1" cat /etc/corosync/corosync.conf; }
property() { on node1 crm_attribute -t "${2:-crm_config}" -n "$1" -G -q; }
refused() { # STATUS TEXT ARGUMENT...
    local status=$1 text=$2
    shift 2
    expect "$status" hactl "$@"
    expect_err "$text"
}
runs_trial() { # HOST: one cluster of three, and nobody else in it
    [[ $(on "$1" corosync-quorumtool -s) == *"Expected votes:   3"* && $(on "$1" crm_node -l | grep -c .) == 3 ]]
}
marks_on_the_way() { # COMMAND...: how often the guest's mark passes node1's cable while it runs
    local status=0 pid
    "$CASES/../lab" exec switch socat -u -b 262144 INTERFACE:node1-cluster CREATE:"$WORK/way" >/dev/null 2>&1 & # the program itself, to be ended by its id
    pid=$!
    until_true 10 "the capture begins" test -e "$WORK/way"
    "$@" >/dev/null || status=$?
    kill "$pid"
    wait "$pid" || true
    ((status == 0)) || fail "'$*' ended with $status"
    [[ -s $WORK/way ]] || fail "the capture is empty"
    { grep -ao -- "$MARK" "$WORK/way" || true; } | wc -l
}

lab down >/dev/null
lab up --hosts 3 --plain --package "$(package)"

refused 2 "is not in the list of hosts" init node2=10.71.0.2 node3=10.71.0.3
refused 2 "same address" init node1=10.71.0.1 node2=10.71.0.1
refused 5 "no interface of this host has the address" init node1=10.71.0.9 node2=10.71.0.2
refused 5 "is an address of this host" init node1=10.71.0.1 node2=10.73.0.1
refused 5 "create a cluster first" invite
expect 0 hactl init --name trial "${NODES[@]}" --dry-run
expect_out "cluster_name: trial"
expect_out "path to node3 (10.71.0.3): 1500 bytes"
[[ $(conf node1) != *trial* ]] || fail "--dry-run wrote corosync.conf"
until_true 60 "Pacemaker takes a resource" on node1 cibadmin -C -o resources \
    -X "<primitive id='kept' class='ocf' provider='pacemaker' type='Dummy'/>"
until_true 10 "it is on the disk" on node1 grep -q kept /var/lib/pacemaker/cib/cib.xml
refused 5 "1 resource (kept)" init --name trial "${NODES[@]}"
on node1 cibadmin -D -o resources -X "<primitive id='kept'/>"
until_true 10 "it is gone from the disk" on node1 sh -c '! grep -q kept /var/lib/pacemaker/cib/cib.xml'
say "what can't be a cluster is refused, and a cluster with resources stays; --dry-run writes nothing"

expect 0 hactl init --name trial "${NODES[@]}"
expect_out "they are running the cluster 'trial'"
on node1 hactl invite >"$WORK/invitation"
head -c 300 "$WORK/invitation" | expect 2 on node2 hactl join -
expect_err "invalid cluster invitation"
expect 0 on node2 hactl join node1
expect_out "migrated to node1 and back, encrypted"
expect 0 on node3 hactl join - <"$WORK/invitation"
expect_out "migrated to node2 and back, encrypted"
for host in node1 node2 node3; do
    until_true 30 "$host is in the one cluster" runs_trial "$host"
done
[[ $(conf node1) == "$(conf node3)" ]] || fail "node3 has another corosync.conf than node1"
[[ $(on node2 stat -c %a /etc/corosync/authkey) == 400 ]] || fail "others can read the key"
until_true 120 "three nodes are online and one leads" hactl_ready
[[ $(property last-lrm-refresh) ]] || fail "nothing made the new hosts' Pacemaker read the cluster's properties"
say "joined by ssh and by a pipe: one cluster, and guests move between all"

lab shape node1 cluster 50mbit # the capture misses nothing
lab guest xml vm1 --kind tiny --disk none | on node1 virsh create /dev/stdin >/dev/null
marks=$(marks_on_the_way on node1 virsh migrate --live --p2p --tls vm1 qemu+tls://10.71.0.2/system tcp://10.71.0.2)
((marks == 0)) || fail "the guest's memory was read $marks times on the way"
marks=$(marks_on_the_way on node2 virsh migrate --live --p2p vm1 qemu+tls://10.71.0.1/system tcp://10.71.0.1)
((marks > 0)) || fail "without encryption the capture does not find it either: it proves nothing"
on node1 virsh destroy vm1 >/dev/null
say "a VM moved live, and its memory was not seen on the way; without encryption it is"

expect 0 hactl pki renew
expect_out "migrated to node3 and back, encrypted"
expect 0 hactl init --timeout 120s
[[ $(property migration-limit) == 2 && $(property resource-stickiness rsc_defaults) == 1000 ]] || fail "the settings are not there"
on node1 crm_attribute -n migration-limit -v 5
until_true 30 "an admin's own value stays" sh -c "'$CASES/../lab' exec node1 hactl init | grep -q 'migration-limit=5 (recommended: 2)'"
refused 5 "already belongs to the cluster 'trial'" init --name other "${NODES[@]}"
say "settings written once, an admin's own stay, a host with a cluster is left alone"
