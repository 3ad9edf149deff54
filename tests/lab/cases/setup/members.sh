#!/bin/bash
# Hosts are replaced in a cluster with two links: one of three, one of two, and one of two with a quorum disk. Changes that would cost the
# quorum, or that corosync would refuse, are not made. One VM runs through all of it, and node1 never loses its quorum.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-members}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

# shellcheck disable=SC2034 # lib.sh reads it
VMS=(web1)
CONF=/etc/corosync/corosync.conf
DISK=/srv/shared/quorum
links() { echo "node$1=10.71.0.$1,10.73.0.$1"; } # NUMBER
add_device() {                                   # NUMBER
    expect 0 hactl fence add "n$1" --agent=fence_ipmilan --host="node$1" "ip=10.73.0.20$1" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
}
refused() { # TEXT ARGUMENT...: and node1's file is as it was
    local text=$1 before
    shift
    before=$(on node1 cat $CONF)
    expect 5 hactl "$@"
    expect_err "$text"
    [[ $(on node1 cat $CONF) == "$before" ]] || fail "'hactl $*' was refused, but changed corosync.conf"
    say "$(tail -n 1 "$WORK/err")"
}
is() { [[ $(hactl node list --json | jq -r --arg n "$1" '.nodes[] | select(.name == $n) | .state') == "$2" ]]; } # HOST STATE
hosts_are() { [[ $(hactl node list --json | jq -r '[.nodes[].name] | join(" ")') == "$*" ]]; }
link_problems() { hactl status --json | jq -c '[.problems[] | select(.kind == "corosync-link-down") | .subject]' || true; }
link_problems_are() { [[ $(link_problems) == "$1" ]]; }
quorum_losses() { on node1 journalctl -u corosync --no-pager | grep -c 'will NOT provide' || true; }
join() { # HOST
    expect 0 on "$1" hactl join node1 --wait=no
    until_true 90 "$1 has joined" is "$1" online
    until_true 30 "hactld on $1 is ready" on "$1" hactl init --timeout 5s
}
lose() { # HOST
    lab power off "$1" --hold
    until_true 120 "$1 is fenced" is "$1" offline
}
reinstall() { # HOST
    lab power on "$1"
    until_true 120 "$1 has booted" on "$1" systemctl is-active --quiet multi-user.target
    expect 0 on "$1" hactl __leave
}

lab down >/dev/null
lab up --hosts 4 --plain --package "$(package)"
for n in 1 2 3 4; do on "node$n" sh -c 'rm -r /var/log/corosync; umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
refused "different IP families" init node1=10.71.0.1 node2=fd00::2
expect 0 hactl init --name prod --token 6s "$(links 1)" "$(links 2)" "$(links 3)"
expect 0 on node2 hactl join node1 --wait=no
expect 0 on node3 hactl join node1
! grep "hactl join node3" "$WORK/err" || fail "a host that joins tells the members to join it"
until_true 90 "three hosts are one cluster" hactl_ready
for n in 1 2 3; do add_device "$n"; done
expect 0 hactl group create web prefer=node1,node3
lab guest xml web1 --kind tiny --disk none | on node1 sh -c 'cat >/tmp/web1.xml'
expect 0 hactl vm add --xml /tmp/web1.xml --group web
lab wait guest web1
[[ $(vm_node web1) == node1 ]] || expect 0 hactl migrate web1 --to node1
on node1 crm_attribute --node node3 --name hactl-site --update west
mark_ticks
on node1 journalctl -u corosync --no-pager | grep 'will provide service' >/dev/null || fail "corosync does not log its quorum to the journal"
losses=$(quorum_losses)
say "a cluster with two links runs without /var/log/corosync"

lab cut node2 storage
expect 0 hactl init --token 5s
[[ $(on node3 corosync-cmapctl -g runtime.config.totem.consensus) == *"= 6000" ]] || fail "consensus has not followed the token"
link_timeout_is() { [[ $(on node3 corosync-cmapctl -g runtime.config.totem.interface.0.knet_ping_timeout) == *"= $1" ]]; }
until_true 10 "the timeout of the links has followed the token" link_timeout_is 2500
refused "different IP families" node add node4=fd00::4,10.73.0.4
on node1 sh -c 'echo "10.71.0.4 known-here" >>/etc/hosts'
refused "node2: corosync refuses.*known-here" node add node4=known-here,10.73.0.4
until_true 60 "status blames node2 alone for link 1" link_problems_are '["node2"]'
expect 12 hactl check
expect_out "link 1 is down between the host and all others (node1, node3)"
[[ $(grep -c corosync-link-down "$WORK/out") == 1 ]] || fail "check reports the link more than once: $(<"$WORK/out")"
lab heal
until_true 90 "the link is up again" link_problems_are '[]'
say "a dead link was reported, and a bad file reached no host"

lab power off node3 --cord
until_true 60 "node3 is lost" is node3 unclean
refused "hactl fence confirm node3" node replace node3 "$(links 4)"
refused "hactl node replace node3 $(links 4)" node add "$(links 4)"
expect 0 hactl fence confirm node3 --yes
until_true 60 "node3 counts as off" is node3 offline
link_problems_are '[]' || fail "a host that is off is reported as a dead link: $(link_problems)"
expect 0 hactl node replace node3 "$(links 4)" --dry-run
expect_out "+        name: node4"
on node1 sh -c 'mkdir /root/broken && ln -s /bin/false /root/broken/cibadmin'
expect 1 on node1 env PATH=/root/broken:/usr/sbin:/usr/bin hactl node replace node3 "$(links 4)"
expect_err "run this command again"
expect 0 hactl node replace node3 "$(links 4)"
until_true 30 "node4 is listed instead of node3" hosts_are node1 node2 node4
[[ $(on node1 crm_attribute --node node4 --name hactl-site --query --quiet) == west ]] || fail "node4 has not inherited the site"
expect 0 hactl group show web
expect_out "node1, *node4"
! on node1 crm_mon -1 | grep UNCLEAN || fail "Pacemaker wants to fence a host that has not joined yet"
add_device 4
join node4
say "one of three hosts was replaced"

expect 0 hactl node add node5=10.71.0.5,10.73.0.5
expect 0 hactl node add node6=10.71.0.6,10.73.0.6
refused "3 of 6 votes and need 4" node add node7=10.71.0.7,10.73.0.7
on node1 cibadmin --delete --scope status --xml-text '<node_state id="6"/>' # as after a start of the whole cluster without it
# Pacemaker 3 elects a DC after that edit, and a confirmation that arrives meanwhile is not recorded.
until_true 60 "Pacemaker has tried to fence node6" on node1 sh -c 'crm_mon -1 | grep "reboot of node6"'
refused "stonith_admin --confirm node6" node remove node6
expect 0 on node1 stonith_admin --confirm node6
until_true 30 "Pacemaker takes node6 for off" hactl node remove node6 --dry-run
for host in node6 node5 node4; do expect 0 hactl node remove $host; done
until_true 30 "two hosts are left" hosts_are node1 node2
lose node2
refused "1 of 3 votes and need 2" node add "$(links 4)"
expect 0 hactl node replace node2
expect 0 hactl node replace node2 node2=10.71.0.22,10.73.0.22
expect 0 hactl node replace node2 "$(links 4)"
add_device 4
join node4
say "one of two hosts was replaced"

for host in node1 node4; do expect 0 on $host hactl quorum disk init $DISK; done
until_true 60 "the disk votes" disk_votes node1
reinstall node2
lose node4
expect 0 hactl node replace node4 "$(links 2)"
expect_out "hactl quorum disk init $DISK"
join node2
expect 0 on node2 hactl quorum disk init $DISK
until_true 60 "both hosts write to the disk" disk_votes node1
until_true 30 "node2 is listed instead of node4" hosts_are node1 node2
say "one of two hosts with a quorum disk was replaced"

[[ $(quorum_losses) == "$losses" ]] || fail "node1 lost its quorum: $(on node1 journalctl -u corosync --no-pager | grep -B 8 'will NOT provide')"
assert_no_restart web1
assert_once
say "the VM ran through all of it"
