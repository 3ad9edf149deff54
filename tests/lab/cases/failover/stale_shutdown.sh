#!/bin/bash
# The shutdown request of a Pacemaker that has ended does not stop the next one, whether corosync stays or leaves too.
# It is left behind by a race when all daemons of a host end at once, so the case writes it as the DC does.
source "$(dirname "$0")/../common/lib.sh"

VMS=(tiny1)
guest_of() { lab guest xml "$1" --kind tiny --off 0; }

has_request() { on "$1" attrd_updater --query --name shutdown --node node2 | grep 'value="[1-9]'; } # HOST
no_request() { ! has_request node1 && ! has_request node3; }
leave_request() {
    lab service node2 stop pacemaker
    expect 0 on node1 attrd_updater --name shutdown --node node2 --update "$EPOCHSECONDS"
    until_true 30 "node3 has the request" has_request node3
}
# Another host's request has Pacemaker write all that it holds.
assert_stays() {
    local controller
    until_true 120 "node2 has joined" hactl_ready
    controller=$(on node2 pidof pacemaker-controld)
    lab service node3 restart pacemaker
    until_true 120 "node3 has joined" hactl_ready
    lab wait cluster --timeout 120
    [[ $(on node2 pidof pacemaker-controld) == "$controller" ]] || fail "Pacemaker on node2 was shut down"
}

begin node1
leave_request
lab service node2 start pacemaker
assert_stays
say "Pacemaker started again, and stayed"

leave_request
lab service node2 stop corosync
until_true 60 "the request is withdrawn" no_request
lab service node2 start corosync
lab service node2 start pacemaker
assert_stays
say "corosync and Pacemaker started again, and stayed"

on node3 systemctl kill --signal=STOP hactl-guard
lab service node2 restart pacemaker
on node3 systemctl kill --signal=CONT hactl-guard
until_true 120 "node2 has joined" hactl_ready
say "a guard that does not answer does not prevent the start"
assert_no_restart
assert_not_fenced
