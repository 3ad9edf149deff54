#!/bin/bash
# `fence test` and `update --through-fencing` notice a device that logs in but cannot switch, and two PDUs fence only together.
# The lab has one outlet for each host, so two devices switch the same one.
source "$(dirname "$0")/../common/lib.sh"

# shellcheck disable=SC2034 # begin's
VMS=(vm3)
cleanup() { lab down; }
feeds_remedy() { { hactl status --json || true; } | jq -r '.problems[] | select(.kind == "fence-feeds") | .commands[]' | grep .; }
switched() { on node1 sh -c 'cat /srv/shared/switched && rm /srv/shared/switched' | xargs; }

begin
for host in $(hosts); do
    on "$host" sh -c 'cat >/usr/sbin/fence_labpdu && chmod 755 /usr/sbin/fence_labpdu' <<'END'
#!/bin/sh
[ $# = 0 ] || exec /usr/sbin/fence_ipmilan "$@"
input=$(cat)
echo "$input" | sed -nE 's/^action=(on|off|reboot)$/\1/p' >>/srv/shared/switched
echo "$input" | /usr/sbin/fence_ipmilan
END
done
for pdu in pdu-a pdu-b; do
    expect 0 hactl fence add $pdu --agent=fence_labpdu --host=node3 ip=outlet-node3 username=lab lanplus=1 cipher=3 password=- <<<fencing
done
until_true 60 "status warns of the two PDUs" feeds_remedy
expect 5 hactl fence combine pdu-a pdu-c
expect 5 hactl fence combine pdu-a fence-node2
expect_err 'no host is fenced by two'
remedy=$(feeds_remedy)
expect 0 hactl fence combine pdu-a pdu-b
expect 0 on node1 sh -c "$remedy"
expect_out 'fence node3 only together'
until_true 60 "the warning has ended" eval '! feeds_remedy'

# A lab host boots in a second, and a real one long after its fencing has been confirmed.
on node3 sh -c 'mkdir -p /etc/systemd/system/corosync.service.d && printf "[Service]\nExecStartPre=sleep 15\n" >/etc/systemd/system/corosync.service.d/slow.conf'
expect 0 hactl drain node3
expect 0 hactl fence test node3 --yes
expect_out 'fenced by device fence-node3 in'
await_rejoined

for setting in privlvl=user power_timeout=2 pcmk_reboot_retries=1; do
    expect 0 on node1 crm_resource --resource fence-node3 --set-parameter "${setting%=*}" --parameter-value "${setting#*=}"
done
expect 0 on node1 crm_resource --wait
expect 1 hactl fence test node3 --yes
expect_err 'device fence-node3 failed, and the host was fenced by device pdu-a and pdu-b'
[[ $(switched) == 'off off on on' ]] || fail "an outlet was switched on before both were off"
say "$(tail -n 1 "$WORK/err")"
until_true 120 "node3 has booted" on node3 systemctl is-active pacemaker
await_rejoined

expect 0 hactl undrain node3
! hactl update --hosts node3 --command true --reboot=always --through-fencing --timeout 10m >"$WORK/out" 2>&1 || fail "the update has succeeded"
expect_out 'fence device fence-node3 failed'
expect 0 hactl update --timeout 10m
say "an update halts at that device, and can be continued"

# Two admins change the devices at the same time. Each device gets its level.
fence_add() { on "$1" hactl fence add "pdu-$1" --agent=fence_labpdu --host=node3 ip=outlet-node3 username=lab lanplus=1 cipher=3 password=- <<<fencing; }
fence_add node1 >"$WORK/first" 2>&1 &
expect 0 fence_add node2
wait $! || fail "$(<"$WORK/first")"
! grep 'levels were not updated' "$WORK/first" "$WORK/err" || fail "the levels were not updated"
for pdu in pdu-node1 pdu-node2; do expect 0 on node1 cibadmin --query --xpath "//fencing-level[@devices='hactl-fence-$pdu']"; done
for pdu in pdu-node1 pdu-node2; do expect 0 hactl fence remove $pdu; done

expect 0 hactl fence combine --undo pdu-a
until_true 60 "status warns again" feeds_remedy
assert_no_restart
assert_once
