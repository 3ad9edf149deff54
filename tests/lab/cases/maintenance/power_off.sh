#!/bin/bash
# The UPS reports a low battery to NUT on every host. Twelve VMs in three tiers, and then the hosts, are off within the deadline, although one
# guest ignores its power button. Nothing is migrated and nobody is fenced. Then the hosts boot, one of them late and the file server two
# minutes after them, and the same VMs start in order.
source "$(dirname "$0")/../common/power_off_lib.sh"

VMS=(t{1,2,3}{a,b,c,d})
WITHIN=120
cleanup() { lab down; }

# Each host reads the UPS itself, so that all of them call hactl at once.
set_up_nut() {
    on "$1" sh -e <<EOF
cd /etc/nut
echo MODE=standalone >nut.conf
echo 'ups.status: OL' >ups.dev
printf '[ups]\ndriver = dummy-ups\nport = ups.dev\n' >ups.conf
echo 'LISTEN 127.0.0.1' >upsd.conf
printf '[monitor]\npassword = lab\nupsmon primary\n' >upsd.users
cat >upsmon.conf <<CONF
MONITOR ups@127.0.0.1 1 monitor lab primary
SHUTDOWNCMD "/usr/share/hactl/nut/shutdown ${WITHIN}s"
POLLFREQ 1
POLLFREQALERT 1
FINALDELAY 0
CONF
upsdrvctl start
systemctl reset-failed
systemctl restart nut-server nut-monitor
EOF
}
ups_online() { [[ $(on "$1" upsc ups@127.0.0.1 ups.status) == OL && $(on "$1" upsc -c ups@127.0.0.1) ]]; }
# NUT stays off after the next boot, since nothing recharges this UPS.
battery_low() { on "$1" sh -c "echo MODE=none >/etc/nut/nut.conf; echo 'ups.status: OB LB' >/etc/nut/ups.dev"; }
file_server_off() {
    on storage nft -f - <<<'table inet late { chain input { type filter hook input priority 0; tcp dport { 24010, 24011 } reject with tcp reset; }; }'
}

begin_tiers nas --also nut-server --also nut-client
for host in $(hosts); do set_up_nut "$host" >"$WORK/nut" 2>&1 || fail "NUT does not start on $host: $(<"$WORK/nut")"; done
for host in $(hosts); do until_true 60 "upsmon watches the UPS on $host" ups_online "$host"; done

expect 0 hactl shutdown --within "${WITHIN}s" --dry-run
cat "$WORK/out" "$WORK/err"
check_samples power_off
expect_out '1 *3 *30 s *t3a, t3b, t3c, t3d'
expect 5 hactl shutdown </dev/null
phase_is none >/dev/null || fail "a dry run, or a shutdown that was not confirmed, has begun"

began=$SECONDS
for host in $(hosts); do battery_low "$host"; done
until_true 60 "the shutdown has reached the stubborn guest" status_says "stopping tier 2"
hactl status
expect 5 hactl group create late
expect_err 'shutting down'
until_true $((WITHIN * 2)) "all hosts are off" all_off node1 node2 node3
took=$((SECONDS - began))
((took <= WITHIN)) || fail "the hosts were off after $took s, not within $WITHIN s"
watched
assert_order died_ms t3 t2 t1
assert_no_migration
assert_no_fencing
say "NUT shut the cluster down in $took s of $WITHIN s, in order, without a migration or a fencing"

mark_ticks
file_server_off
began=$SECONDS
lab power on node1
lab power on node2
until_true 180 "the cluster waits for node3" status_says "minutes for node3"
lab power on node3
until_true 180 "the cluster waits for its storage" status_says "/srv/vms is not mounted yet"
hactl status
expect 0 hactl explain t3a
expect_out 'waiting for its storage'
two_minutes_are_over() { ((SECONDS - began >= 120)); }
until_true 130 "two minutes have passed" two_minutes_are_over
vm_json 'all(.vms[]; .wanted == "stopped")' >/dev/null || fail "a VM was started without its storage"
on storage nft delete table inet late
began=$SECONDS
until_true 240 "the shutdown is over" phase_is none
until_true 60 "all VMs run" all_run
say "the VMs ran $((SECONDS - began)) s after the storage had returned"
shutdown_events | tee "$WORK/events"
watched
assert_never_twice
assert_order born_ms t1 t2 t3
for vm in "${VMS[@]}"; do assert_births "$vm" 1; done
assert_no_fencing
assert_nothing_left
say "the slower host was not fenced, and the same VMs started in order"
[[ $(grep -c 'requested by' "$WORK/events") == 1 ]] || fail "the three calls did not make one shutdown"
[[ $(grep 'did not shut down' "$WORK/events" | grep -o 't[123][a-d]' | xargs) == "$STUBBORN" ]] || fail "not exactly $STUBBORN was powered off"
