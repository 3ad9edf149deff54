#!/bin/bash
# Three plain hosts become a cluster, it grows to four hosts and shrinks to two, by the commands that hactl and the admin guide name. One
# host leaves in good order, one has burnt down. A VM runs through all of it, and what hactl says on the way is compared with what is so.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-week}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

# shellcheck disable=SC2034 # lib.sh reads it
VMS=(web1)
add_device() { # NUMBER
    expect 0 hactl fence add "n$1" --agent=fence_ipmilan --host="node$1" "ip=10.73.0.20$1" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
}
refused() { # TEXT ARGUMENT...
    local text=$1
    shift
    expect 5 hactl "$@"
    expect_err "$text"
}
same_everywhere() { # HOST...: each runs a cluster of just these, in corosync and in Pacemaker, by one file
    local host
    for host in "$@"; do
        [[ $(on "$host" crm_node --list | awk '{print $2}' | sort | xargs) == "$*" ]] || return 1
        [[ $(on "$host" corosync-quorumtool -s | awk '/^Expected votes/ {print $3}') == "$#" ]] || return 1
        [[ $(on "$host" cat /etc/corosync/corosync.conf) == "$(on "$1" cat /etc/corosync/corosync.conf)" ]] || return 1
    done
    HOSTS=$# hactl_ready
}
no_word_of() { # HOST: nothing of it is left
    ! hactl fence list | grep >/dev/null "$1" && ! on node1 cibadmin --query | grep >/dev/null "uname=\"$1\"" && check_lacks "$1"
}
state_of() { hactl node list --json | jq -r --arg n "$1" '.nodes[] | select(.name == $n) | .state'; }
is_off() { [[ $(state_of "$1") == offline ]]; }
is_dc() { [[ $(dc) == "$1" ]]; }
controller() { on node1 sh -c "kill -$1 \$(pidof pacemaker-controld)"; }
is_on() { [[ $(state_of "$1") == online ]]; }

lab down >/dev/null
lab up --hosts 4 --plain --package "$(package)"
expect 6 hactl status
expect_err "hactl init"
expect 12 hactl check
expect_out "1 error, 0 warnings"
expect 0 hactl init --name prod node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3
until_true 30 "status names the next step, and nothing else" \
    sh -c "'$CASES/../lab' exec node1 hactl status | grep -q \"run 'hactl join node1' on any missing host (node2, node3)\""
expect 10 hactl init --timeout 4s
expect_err "waiting for quorum: this host sees 1 of 3 hosts"
for host in node2 node3; do expect 0 on "$host" hactl join node1; done
until_true 60 "three hosts are one cluster" same_everywhere node1 node2 node3
for host in node1 node2 node3 node4; do on "$host" sh -c 'umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
for n in 1 2 3; do add_device "$n"; done
lab guest xml web1 --kind tiny --disk none | on node1 sh -c 'cat >/tmp/web1.xml'
expect 0 hactl vm add --xml /tmp/web1.xml
lab wait guest web1
mark_ticks
say "three plain hosts are a cluster, and each step was named"

refused "already in the cluster" node add node2=10.71.0.9
expect 0 hactl node add node4=10.71.0.4 --dry-run
expect_out "+        name: node4"
until_true 10 "--dry-run changes nothing" same_everywhere node1 node2 node3
expect 0 on node2 hactl node add node4=10.71.0.4 # on any host
expect_out "hactl join node2"
expect 0 on node4 hactl join node2
add_device 4
until_true 60 "four hosts are one cluster" same_everywhere node1 node2 node3 node4
say "a fourth host came by two commands"

[[ $(vm_node web1) == node3 ]] || expect 0 hactl migrate web1 --to node3
refused "hactl drain node3" node remove node3
expect 0 hactl drain node3
# A removal that gets only halfway: corosync forgets the host, Pacemaker does not.
on node1 sh -c 'mkdir /root/deaf; cat >/root/deaf/crm_node; chmod +x /root/deaf/crm_node' <<'EOF'
#!/bin/sh
[ "$2" != --remove ] && exec /usr/sbin/crm_node "$@"
EOF
# shellcheck disable=SC2016
expect 1 on node1 sh -c 'PATH=/root/deaf:$PATH hactl node remove node3'
expect_err "run this command again"
expect 0 hactl node remove node3
expect_out "removed node3 from Pacemaker"
refused_again=$(hactl node remove node3 2>&1) && fail "a host that has gone can be removed again"
[[ $refused_again == *"has no host node3"* ]] || fail "it says: $refused_again"
until_true 60 "three are left" same_everywhere node1 node2 node4
until_true 30 "nothing is left of node3" no_word_of node3
expect 6 on node3 hactl status
expect_err "not in a cluster yet"
say "a host left in good order"

[[ $(vm_node web1) == node1 ]] || expect 0 hactl migrate web1 --to node1
lab power off node4 --hold
until_true 120 "node4 is fenced" is_off node4
expect 0 hactl node remove node4
expect_out "the host was off"
until_true 60 "two are left" same_everywhere node1 node2
[[ $(on node1 corosync-quorumtool -s) == *2Node* ]] || fail "two hosts, and corosync is not in its mode for two"
lab power on node4
until_true 120 "node4 is on again" on node4 systemctl is-active --quiet corosync
until_true 30 "it stays outside" same_everywhere node1 node2
say "a host that had burnt down is gone, and comes back to no cluster"

refused "systemctl stop hactld pacemaker corosync" node address node2=10.71.0.22
expect 0 hactl drain node2
on node2 systemctl stop hactld pacemaker
until_true 60 "node2 is stopped" is_off node2
until_true 60 "node1 is the DC" is_dc node1
# The command comes before Pacemaker has recorded that corosync is gone too.
controller STOP
on node2 systemctl stop corosync
hactl node address node2=10.71.0.22 >"$WORK/address" 2>&1 &
until_true 20 "the command waits" grep 'to record that a host has left' "$WORK/address"
controller CONT
wait $! || fail "$(<"$WORK/address")"
on node2 sh -c 'ip address flush dev cluster0 && ip address add 10.71.0.22/24 dev cluster0'
expect 0 on node2 hactl join node1
expect 0 hactl undrain node2
until_true 60 "node2 is back" is_on node2
[[ $(on node1 corosync-cmapctl nodelist.node.1.ring0_addr) == *10.71.0.22 ]] || fail "corosync has not node2's new address"
say "a host has another address"

assert_no_restart web1
assert_once
say "the VM ran through all of it"
