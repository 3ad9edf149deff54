#!/bin/bash
# `hactl update` on a host that runs a Ceph OSD: it waits until Ceph can spare the host, and noout is set for the reboot and cleared afterwards.
# The OSD and the ceph command are stand-ins: this is about hactld's part, across a real reboot.
source "$(dirname "$0")/../common/update_lib.sh"

plan_says() { hactl drain node2 --dry-run --json | jq -e --arg text "$1" '.why // "" | contains($text)'; }
event_says() { events_since "$FIRST_EVENT" | grep -qF "$1"; }
noout_cleared() { on node2 sh -c 'grep -q rm-noout /var/tmp/ceph/flags && test ! -e /var/tmp/ceph/record'; }
cleanup() { on node2 sh -c 'systemctl disable --now lab-osd; rm -rf /usr/local/bin/ceph /usr/local/bin/ceph-osd /var/tmp/ceph'; }

# shellcheck disable=SC2034 # begin's
VMS=(vm1)
begin
on node2 bash -es <<'SCRIPT'
mkdir -p /var/tmp/ceph && touch /var/tmp/ceph/recovering
cp /bin/bash /usr/local/bin/ceph-osd
cat >/usr/local/bin/ceph <<'CEPH'
#!/bin/sh
cd /var/tmp/ceph
case "$1 $2" in
'osd ok-to-stop') [ "$3" = 7 ] && [ ! -e recovering ] || exit 16 ;;
'osd dump') echo '{"osds": [{"osd": 7, "state": ["exists", "up"]}]}' ;;
'osd add-noout' | 'osd rm-noout') echo "$2 $3 $(stat -c %Y /run/systemd/system)" >>flags ;;
'config-key dump') echo "{$(cat record 2>/dev/null)}" ;;
'config-key set') echo "\"$3\": \"$4\"" >record ;;
'config-key rm') rm record ;;
*) exit 22 ;;
esac
CEPH
chmod +x /usr/local/bin/ceph
cat >/etc/systemd/system/lab-osd.service <<'UNIT'
[Service]
ExecStart=/usr/local/bin/ceph-osd -c 'sleep infinity; :' osd --id 7
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --quiet --now lab-osd
SCRIPT

until_true 120 "the plan of a drain warns" plan_says "Do not reboot or power off node2 yet"
expect 0 hactl update --hosts node2 --dry-run
cat "$WORK/out"
expect 0 hactl update --hosts node2 --command true --reboot=always --wait=no
until_true 60 "the update says why it waits" event_says "ceph osd ok-to-stop 7"
on node2 test ! -e /var/tmp/ceph/flags || fail "noout was set although Ceph cannot spare the host"
say "the update waits for Ceph, and says so"

on node2 rm /var/tmp/ceph/recovering
until_true 400 "the update has ended" update_is ended
until_true 120 "noout is cleared" noout_cleared
on node2 cat /var/tmp/ceph/flags >"$WORK/flags"
read -r first _ set_in < <(head -n 1 "$WORK/flags")
read -r _ _ cleared_in < <(grep -m 1 rm-noout "$WORK/flags")
[[ $first == add-noout && $set_in != "$cleared_in" ]] || fail "noout did not span the reboot: $(<"$WORK/flags")"
plan_says "The storage can spare node2" >/dev/null || fail "the plan of a drain still warns"
assert_no_restart
say "noout was set before the reboot, and cleared after it"
