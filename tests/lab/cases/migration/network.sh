#!/bin/bash
# What a name does not tell: a bridge whose card is called otherwise, VMs' cards outside a bridge that was made anew, and a
# switch that drops long packets. Each is named with a remedy, which is typed here, and no VM is brought where it has no network.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1 vm2)
HOSTS=2
problem() { hactl status --json | jq -e --arg subject "$1" --arg text "$2" 'any(.problems[]; .subject == $subject and (.text | contains($text)))'; }
remedy() { hactl status --json | jq -r --arg subject "$1" 'first(.problems[] | select(.subject == $subject)) | .remedy'; }
card() { on "$1" ip link set guest0 "${@:2}"; }
cleanup() {
    card node2 master br-guest
    for host in $(hosts); do on "$host" sh -c 'ip link set cluster0 mtu 1500; sed -i /^network=/d /etc/hactl/hactl.conf'; done
} >/dev/null 2>&1

begin node1
card node2 nomaster
until_true 60 "the bridge that leads nowhere is named" problem node2 "br-guest has no uplink"
expect 3 hactl drain node1 --dry-run --json
jq -e 'all(.moves[]; .block == "no-target")' "$WORK/out" >/dev/null || fail "a VM is planned to where it has no network: $(<"$WORK/out")"
expect 0 hactl explain vm1 --node node2
expect_out "no network interface is attached to the bridge"
until_true 60 "capacity counts without that host" eval 'hactl status --json | jq -e ".capacity_down == 2"'
card node2 master br-guest
until_true 60 "the plan takes the host again" eval 'hactl drain node1 --dry-run --json | jq -e "all(.moves[]; .to == \"node2\")"'
say "no VM is planned to a host whose bridge leads nowhere"

# What a restart of the host's network does.
on node1 sh -c 'address=$(ip -o -4 addr show br-guest | awk "{print \$4}"); ip link del br-guest; ip link add br-guest type bridge
    ip link set guest0 master br-guest; ip link set br-guest up; [ -z "$address" ] || ip addr add "$address" dev br-guest'
until_true 60 "both VMs' cards are missed" eval 'problem vm1 "is not attached to bridge br-guest" && problem vm2 "is not attached to bridge br-guest"'
typed=$(remedy vm1)
typed=${typed#"on node1, run '"}
# shellcheck disable=SC2086
on node1 ${typed%%\'*}
until_true 60 "vm1 is reached again" eval '! problem vm1 "is not attached to bridge"'
typed=$(remedy vm2)
typed=${typed##*", or migrate the VM with '"}
# shellcheck disable=SC2086
on node1 ${typed%\'}
until_true 60 "vm2 is reached again" eval '! problem vm2 "is not attached to bridge"'
[[ $(vm_node vm2) == node2 ]] || fail "vm2 is on $(vm_node vm2)"
assert_once
say "cards outside their bridge are named, and both remedies help"

for host in $(hosts); do on "$host" sh -c 'printf "\n[migration]\nnetwork=10.73.0.0/24\n" >>/etc/hactl/hactl.conf'; done
for host in $(hosts); do until_true 60 "$host knows the other's address there" on "$host" grep -q ' 10\.73\.0\.' /run/hactl/routes; done
until_true 60 "no host lacks an address there" check_lacks migration-network
expect 0 hactl migrate vm1
hactl migrate history vm1 --json | jq -e '.moves[-1].transfer.path | startswith("10.73.0.")' >/dev/null ||
    fail "vm1 did not take the network of hactl.conf: $(hactl migrate history vm1 --json | jq -c '.moves[-1].transfer')"
for host in $(hosts); do on "$host" sed -i '/^network=/d' /etc/hactl/hactl.conf; done
say "moves take the network that hactl.conf names"

# The lab's switch passes 1500 bytes: the hosts' cards are set to more.
for host in $(hosts); do on "$host" ip link set cluster0 mtu 9000; done
status=0
on node1 hactl check >"$WORK/out" 2>"$WORK/err" || status=$?
grep -q 'corosync-path' "$WORK/out" || fail "hactl check ($status) does not name the long packets: $(<"$WORK/out")"
for host in $(hosts); do on "$host" ip link set cluster0 mtu 1500; done
until_true 180 "the cluster is whole again" hactl_ready
say "long packets that get lost are named"
