#!/bin/bash
# Two hosts get a quorum server while a VM runs. A pulled cord and a cut network are then survived by exactly one of them, a lost server
# is reported, a replaced host gets the certificate, and the server is removed again.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-qnetd}
source "$(dirname "$0")/../common/lib.sh"
HOSTS=2
VMS=(vm1)
cleanup() { lab down >/dev/null; }
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
diagnose() {
    hactl status || true
    for host in $(hosts); do on "$host" journalctl -n 30 -o short-precise -u corosync -u corosync-qdevice || true; done
    on witness journalctl -n 30 -o short-precise -u corosync-qnetd || true
}

refused() { # STATUS TEXT ARGUMENT...
    expect "$1" hactl quorum server "${@:3}"
    expect_err "$2"
}
votes() { hactl quorum status --json | jq -e "$1"; }
voting() { hactl quorum check; }
reported() { hactl status --json | jq -e --arg subject "$1" 'any(.problems[]; .kind == "quorum-server" and .subject == $subject)'; }
offline() { hactl node list --json | jq -e --arg node "$1" 'any(.nodes[]; .name == $node and .state == "offline")'; }
runs_on() { [[ $(vms_on "$1") == vm1 ]]; }
# Pacemaker logs every change of quorum that corosync announces.
losses() { on "$1" grep -c 'Quorum lost' /var/log/pacemaker/pacemaker.log || true; }
all_losses() { echo "$(losses node1) $(losses node2)"; }
assert_status_clean() {
    hactl status --json >"$WORK/out" || true
    [[ $(jq 'any(.problems[]; .kind == "quorum-server")' "$WORK/out") == false ]] || fail "status lags behind the command"
}
whole_again() {
    until_true 180 "both hosts are back" hactl_ready
    until_true 60 "the server votes for both" voting
}

lab down >/dev/null
lab up --hosts 3 --plain --witness --package "$(package)" # node3 is a spare
expect 0 hactl init --name trial --token "${HACTL_LAB_TOKEN_MS:-$((2000 * $(slowness)))}ms" node1=10.71.0.1 node2=10.71.0.2
expect 0 on node2 hactl join node1
lab outlets add
add_vms
until_true 120 "vm1 runs" all_run
lab wait guest vm1
mark_ticks
before=$(all_losses)

refused 2 "not an IP address" add root@witness
refused 5 "is the cluster's host node2" add 10.73.0.2
refused 5 "has no quorum server" remove
on node2 mv /usr/sbin/corosync-qdevice-net-certutil /root/
refused 5 "corosync-qdevice is not installed on node2" add witness
on node2 mv /root/corosync-qdevice-net-certutil /usr/sbin/
on witness systemctl stop ssh
on witness rm -r /etc/corosync/qnetd/nssdb # the script creates it
refused 5 "without ssh, save the output" add witness
hactl quorum server add witness --script | on witness sh | on node1 sh -c 'cat >/root/reply'
expect 0 hactl quorum server add witness --reply /root/reply --dry-run
on witness systemctl start ssh
expect 0 hactl quorum server add witness --dry-run
expect_out "+ *algorithm: ffsplit"
votes '.server == null and .needed_votes == 1' >/dev/null || fail "a refusal or --dry-run changed the votes"
say "what cannot work is refused, and --dry-run changes nothing"

expect 0 hactl quorum server add witness
expect_out "witness votes for every host: 3 of 3 votes, 2 needed"
expect 0 hactl quorum server add witness --reply /root/reply
expect 0 voting
expect 5 hactl quorum disk init /srv/shared/quorum
expect_err "uses the quorum server witness"
[[ $(on node1 crm_attribute -n priority-fencing-delay -G -q) == 0 ]] || fail "the fencing delay is still there"
hactl check >"$WORK/out" || true
! grep -E 'corosync-(device|conf|no-two-node|unlike-conf)|quorum-server' "$WORK/out" || fail "check objects to the new configuration"
[[ $(all_losses) == "$before" ]] || fail "adding the server cost the quorum"
assert_no_restart
say "added by ssh, and again without; nobody lost quorum"

# The admin guide's commands for replacing the server's key.
on node2 cp -a /etc/corosync/qdevice/net/nssdb /root/old-key
expect 0 on witness sh -ec "$(sed -n 's/^    server# //p' "$CASES/../../../docs/admin-guide.md")"
expect 0 hactl quorum server add witness
expect 0 voting
swap_key() { on node2 sh -ec 'cd /etc/corosync/qdevice/net; mv nssdb /root/key; mv /root/old-key nssdb; mv /root/key /root/old-key'; }
on node2 systemctl stop corosync-qdevice
swap_key
# It trusts the new server, so that only the server can refuse.
expect 0 on node2 sh -ec 'cd /etc/corosync/qdevice/net; certutil -d nssdb -D -n "QNet CA"
    certutil -d /root/old-key -L -a -n "QNet CA" | certutil -d nssdb -A -a -t CT,c,c -n "QNet CA"'
since=$EPOCHSECONDS
on node2 systemctl start corosync-qdevice
until_true 60 "the server refuses the old key" on witness sh -c "journalctl -u corosync-qnetd --since @$since | grep -i 'Disconnecting client.*cert'"
on node2 systemctl stop corosync-qdevice
swap_key
[[ $(all_losses) == "$before" ]] || fail "replacing the key cost the quorum"
say "the server's key was replaced, and the old one is refused"

until_true 60 "status names node2" reported node2
on node2 systemctl start corosync-qdevice
until_true 60 "the server votes for both" voting
on node2 systemctl stop corosync-qdevice
until_true 60 "status names node2" reported node2
expect 0 hactl quorum server add witness
assert_status_clean

lost=$(vm_node vm1)
ADMIN=$(other_than "$lost")
before=$(losses "$ADMIN")
pulled_ms=$(now_ms)
lab power off "$lost" --cord
until_true 180 "vm1 runs on $ADMIN" runs_on "$ADMIN"
say "the cord of $lost was pulled: vm1 runs on $ADMIN after $(($(now_ms) - pulled_ms)) ms"
fenced_by_outlet "$lost" || fail "$lost was not fenced by its outlet"
[[ $(losses "$ADMIN") == "$before" ]] || fail "the survivor lost its quorum meanwhile"
refused 5 "not all hosts are online" remove
lab power on "$lost"
whole_again
for host in $(hosts); do expect 0 on "$ADMIN" crm_resource --cleanup -r "fence-$host"; done

# Both reach the server, which prefers the lowest node ID.
ADMIN=node1
runs_on node2 || expect 0 hactl migrate vm1 --to node2
before=$(losses node1)
boot=$(on node1 cat /proc/sys/kernel/random/boot_id)
lab cut node2 cluster
until_true 180 "vm1 runs on node1" runs_on node1
until_true 120 "node2 has booted again" on node2 corosync-cfgtool -s
! quorate_on node2 || broken "node2 has quorum while it is cut off"
[[ $(losses node1) == "$before" && $(on node1 cat /proc/sys/kernel/random/boot_id) == "$boot" ]] || fail "node1 did not simply carry on"
lab heal
whole_again
assert_once
say "the network was cut: node1 went on, and node2 got no quorum"

lab wait guest vm1
mark_ticks
before=$(all_losses)
lab power off witness
until_true 60 "status reports the server" reported cluster
expect 11 voting
expect_out "witness is not voting for node1"
votes '.quorate and .votes == 2 and (.server_votes | not)' >/dev/null || fail "the votes are wrong: $(hactl quorum status)"
hactl check >"$WORK/out" || true
expect_out "quorum server witness is not voting"
say "the server is lost: status, check and quorum check say so"

expect 0 hactl quorum server remove --dry-run
expect_out "+ *two_node: 1"
expect 0 hactl quorum server remove
assert_status_clean
until_true 30 "two_node is in effect" votes '.server == null and .expected_votes == 2 and .needed_votes == 1'
for host in $(hosts); do
    on "$host" test ! -e /etc/corosync/qdevice/net/nssdb || fail "$host still has the certificate"
    [[ $(on "$host" systemctl show -P ActiveState,UnitFileState corosync-qdevice | xargs) == "inactive disabled" ]] || fail "corosync-qdevice is left on $host"
done
[[ $(all_losses) == "$before" ]] || fail "a host lost its quorum"
say "removed without the server"

lab power on witness
for host in $(hosts); do until_true 120 "$host reaches the witness" on "$host" ssh witness corosync-qnetd-tool -s; done
expect 0 hactl quorum server add witness
lab power off node2 --hold
until_true 120 "node2 is fenced" offline node2
expect 0 hactl node replace node2 node3=10.71.0.3
expect 0 on node3 hactl join node1
expect_out "started: corosync-qdevice"
until_true 60 "the server votes for node1 and node3" voting
say "node3 has replaced node2, and got the certificate as it joined"

until_true 60 "both hosts report" hactl_ready
expect 0 hactl node add node4=10.71.0.4
expect_out "the quorum server no longer votes"
votes '.quorate and .server == null and .expected_votes == 3' >/dev/null || fail "three hosts have other votes: $(hactl quorum status)"
refused 5 "has 3 hosts" add witness
[[ $(losses node1) == "${before% *}" ]] || fail "node1 lost its quorum"
assert_no_restart
assert_once
say "a third host replaces the server; nobody lost quorum, and vm1 ran throughout"
