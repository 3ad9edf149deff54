#!/bin/bash
# `hactl shutdown` is canceled. Then the leader, on which it was typed, dies in the middle of it and never returns. At last it is called on two
# hosts without quorum, one of which has no hactld.
source "$(dirname "$0")/../common/power_off_lib.sh"

VMS=(t1a t1b t2a t3a)
cleanup() { lab down; }

begin_tiers nbd
expect 0 hactl disarm --for 30m
hactl shutdown --within 10m --yes >"$WORK/follow" 2>&1 &
follower=$!
until_true 60 "the shutdown has reached the stubborn guest" grep -q "stopping tier 2" "$WORK/follow"
expect 0 hactl shutdown --cancel
wait "$follower" && fail "the command that followed a canceled shutdown ended with 0"
cat "$WORK/follow"
until_true 60 "the cluster is still disarmed" status_says "hactl arm"
expect 0 hactl arm
until_true 120 "the shutdown is over" phase_is none
until_true 60 "all VMs run" all_run
watched
[[ $(for vm in "${VMS[@]}"; do births "$vm"; done | xargs) == "0 0 0 1" ]] || fail "not exactly t3a was started again"
assert_nothing_left
say "canceled: the VM that had stopped runs again, and the others ran on ($SECONDS s)"

lab wait guest t3a
lost=$(leader)
mapfile -t left < <(hosts | grep -vx "$lost")
ADMIN=${left[0]}
began=$SECONDS
expect 0 on "$lost" hactl shutdown --within 90s --yes --wait=no --json
expect_out '"state" *: "stopping"'
lab power off "$lost" --hold
until_true 180 "the other hosts are off" all_off "${left[@]}"
took=$((SECONDS - began))
((took <= 90)) || fail "the hosts were off after $took s, not within 90 s"
assert_no_fencing
say "the leader died: the others were off after $took s of 90 s, and fenced nobody"

mark_ticks
for host in "${left[@]}"; do lab power on "$host"; done
until_true 180 "the cluster waits for $lost" status_says "minutes for $lost"
assert_no_fencing
expect 0 hactl shutdown --resume
until_true 180 "the shutdown is over" phase_is none
until_true 60 "all VMs run" all_run
shutdown_events
grep -q "$lost bmc set" "$POWER_LOG" || fail "the VMs started although $lost was not fenced"
watched
assert_never_twice
assert_order born_ms t1 t2 t3
assert_nothing_left
say "--resume: the missing host was fenced, and the VMs started in order ($SECONDS s)"

for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
lab cut "${left[0]}" cluster
for host in "${left[@]}"; do until_true 60 "$host has no quorum" eval "! quorate_on $host"; done
until_true 30 "hactld knows that" eval 'hactl status --json | jq -e ".quorate | not"'
expect 8 hactl shutdown --yes
expect_err 'add --force'
lab service "${left[1]}" stop hactld
began=$SECONDS
on "${left[1]}" /usr/share/hactl/nut/shutdown 80s &
expect 0 hactl shutdown --within 80s --yes --force
expect_err 'this host alone'
until_true 180 "both hosts are off" all_off "${left[@]}"
took=$((SECONDS - began))
((took <= 83)) || fail "the hosts were off after $took s, not within 80 s"
say "without quorum, with and without hactld: both hosts were off after $took s of 80 s"
