#!/bin/bash
# Two hosts with a quorum disk: either loses its power, they lose each other, the daemon dies or stands still. One side goes on, never
# both, and the one that goes on keeps its quorum all the time. A lab of its own.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}2
source "$(dirname "$0")/../common/lose.sh"

HOSTS=2
VMS=(vm1 vm2 vm3)
DISK=/srv/shared/quorum
cleanup() { lab down; }

other() { other_than "$1"; }
lost_quorum() { on "$1" grep -c 'will NOT provide' /var/log/corosync/corosync.log || true; } # how often
disk_state() { on "$1" hactl quorum status --json | jq -r --arg node "$2" '.nodes[] | select(.node == $node) | .disk_state'; }

begin
for host in $(hosts); do
    expect 0 on "$host" hactl quorum disk init "$DISK"
    expect_out "corosync is using the quorum disk"
done
for host in $(hosts); do until_true 30 "the disk votes on $host" disk_votes "$host"; done
on node1 corosync-quorumtool -s >"$WORK/tool" || true
grep -q 'Expected votes: *3' "$WORK/tool" || fail "corosync does not expect 3 votes: $(<"$WORK/tool")"
[[ $(lost_quorum node1)$(lost_quorum node2) == 00 ]] || fail "a host lost its quorum while the disk was set up"
say "the disk votes on both hosts; nothing was restarted"

# ---- bad input ----
on node1 sh -c 'truncate -s 100K /srv/shared/small; head -c 1M /dev/urandom >/srv/shared/noise'
expect 5 on node1 hactl quorum disk init /srv/shared/small
expect_err "needs 135168"
expect 5 on node1 hactl quorum disk init /srv/shared/noise
expect_err "is not empty"
expect 5 on node1 hactl quorum disk show /srv/shared/noise
expect_err "contains data that is not a quorum disk"
say "a disk that is too small, or not empty, is refused"

# ---- the daemon ----
life() { on node1 systemctl show --property MainPID --value hactl-qdiskd; }
other_life() { now=$(life) && [[ $now != 0 && $now != "$former" ]]; }
next_life() {
    until_true 60 "systemd has begun $former anew" other_life
    former=$now
}
mark_ticks
# Killed, and stopped in the first moment of its next life, before it has set its own timer.
# shellcheck disable=SC2016
former=$(on node1 sh -c 'old=$(systemctl show --property MainPID --value hactl-qdiskd)
    kill -KILL "$old"
    until pid=$(systemctl show --property MainPID --value hactl-qdiskd) && [ "$pid" != 0 ] && [ "$pid" != "$old" ]; do :; done
    kill -STOP "$pid" && echo "$pid"')
next_life
until_true 30 "the disk votes on node1 again" disk_votes node1
on node1 systemctl kill -s STOP hactl-qdiskd
next_life
until_true 30 "the disk votes on node1 again" disk_votes node1
assert_no_restart
[[ $(lost_quorum node1) == 0 ]] || fail "node1 lost its quorum with its daemon, though both hosts are there"
say "killed and frozen, the daemon is back, and nobody noticed"

# ---- power ----
for host in node2 node1; do
    before=$(lost_quorum "$(other "$host")")
    lose "$host"
    [[ $(lost_quorum "$(other "$host")") == "$before" ]] || fail "$(other "$host") lost its quorum when $host lost its power"
    await_hosts
    until_true 60 "the disk votes on $host again" disk_votes "$host"
done
say "either host lost its power: the other kept its quorum, and each VM was started once"

# ---- the network ----
before1=$(lost_quorum node1) before2=$(lost_quorum node2)
mark_ticks
lab cut node2 cluster
one_side() { [[ $(disk_state node1 node1)$(disk_state node2 node2) == *holds* ]]; }
until_true 60 "one side has the disk's vote" one_side
[[ $(disk_state node1 node1) == holds ]] && winner=node1 || winner=node2
ADMIN=$winner
until_true 180 "all VMs run on $winner" all_on "$winner"
! quorate_on "$(other "$winner")" || broken "both sides are quorate"
assert_once
[[ $winner == node1 ]] && before=$before1 || before=$before2
[[ $(lost_quorum "$winner") == "$before" ]] || fail "$winner lost its quorum for a moment"
lab heal
await_hosts
until_true 60 "all VMs run" all_run
assert_once
say "the network was cut: $winner went on with all VMs, the other stopped and was fenced"
