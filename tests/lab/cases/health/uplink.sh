#!/bin/bash
# One of a host's two bridges loses its uplink. Only the VMs on that bridge leave, also after the link is back. When the
# other bridge loses its uplink too, its VMs follow. The host's load history outlives a restart of hactld.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-uplink}
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "$0")/../common/lib.sh"

VMS=()
cleanup() { lab down >/dev/null; }

# The network sensor watches physical cards only, so a veth gets the link "device" that they have in sysfs.
add_bridge() { # HOST NAME
    on "$1" sh -es "$2" <<'END'
ip link add "br-$1" type bridge forward_delay 0
ip link add "$1" type veth peer name "$1-switch"
ip link set "$1" master "br-$1" up
ip link set "$1-switch" master br-guest up
ip link set "br-$1" up
mkdir -p /run/sysfs "/run/card-$1"
mountpoint -q /run/sysfs || mount -t sysfs -o ro sysfs /run/sysfs
ln -s "/run/sysfs/class/net/$1"/* "/run/card-$1"
ln -s /run/sysfs/devices/platform "/run/card-$1/device"
mount --bind "/run/card-$1" "/sys/devices/virtual/net/$1"
END
}

add_on_node3() { # VM BRIDGE
    lab guest xml "$1" --kind tiny --bridge "$2" | on node3 sh -c "cat >/tmp/$1.xml"
    expect 0 on node3 hactl vm add --xml "/tmp/$1.xml"
    [[ $(vm_node "$1") == node3 ]] || expect 0 hactl migrate "$1" --to node3
    lab wait guest "$1"
}

has_left() { [[ $(vm_node "$1") =~ ^node[12]$ ]]; }
told() { events_since "$FIRST_EVENT" | jq -e "any(.[]; $1)"; }
watches_links() { hactl health node3 --json | jq -e 'any(.. | objects; .name == "network" and .ok)'; }
alert_has_ended() { hactl alert list --json | jq -e 'any(.alerts[]; .component == "network br-front" and all(.told_by[]; .ended_s != null))'; }
has_load() { on node1 hactl node load node3 --json | jq -e "$1"; }

begin
for host in $(hosts); do
    add_bridge "$host" front
    add_bridge "$host" back
    on "$host" systemctl restart hactld
done
until_true 120 "hactl is ready" hactl_ready
add_on_node3 web br-front
add_on_node3 db br-back
until_true 60 "the links of node3 are watched" watches_links
FIRST_EVENT=$(last_event)
lab ticks reset

on node3 ip link set front-switch down
until_true 120 "web has left" has_left web
until_true 60 "the evacuation has ended" told '.kind == "evacuation-done" and (.alert | test("br-front")) and (.text | test("db .on other networks"))'
lab wait guest web
expect 0 hactl explain db
expect_out 'does not use that network'
on node3 ip link set front-switch up
until_true 60 "the alert has ended" alert_has_ended
[[ $(vm_node db) == node3 ]] || fail "db has left node3, although its bridge has an uplink"
say "only the VM on the bridge without an uplink has left"

on node3 ip link set back-switch down
until_true 120 "db has left" has_left db
on node3 ip link set back-switch up
lab wait guest db
until_true 60 "the alerts are cleared" hactl alert clear node3
expect 0 hactl undrain node3 --return
[[ $(vm_node web) == node3 && $(vm_node db) == node3 ]] || fail "the VMs have not returned"
[[ $(lab ticks report --json | jq '[.guests[].restarts] | add') == 0 ]] || fail "a VM was restarted"
say "the other VM has followed its bridge, and both have returned"

first_s=$(on node1 hactl node load node3 --json | jq '.samples[0].time_s')
on node1 systemctl restart hactld
on node1 grep -q "^$first_s .* node3$" /var/lib/hactl/usage || fail "node1 has not saved the load of node3"
until_true 60 "the history has the load and the migrations" has_load ".samples[0].time_s == $first_s and (.moves | length >= 4)"
expect 0 hactl node load node3
expect_out ' in, '
say "the load history has survived a restart of hactld"
