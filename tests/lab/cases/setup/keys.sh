#!/bin/bash
# A host that is removed deletes the cluster's secrets. `hactl pki replace` makes saved copies of them useless while a VM runs,
# and a host that was off meanwhile comes back by the command that hactl names. A host that stalls at the switch is not fenced.
#
#   keys.sh [stall]    only the first part
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-keys}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

# shellcheck disable=SC2034 # lib.sh reads it
VMS=(web1)
step() { say "${SECONDS} s: $*"; }
add_device() { # NUMBER
    expect 0 hactl fence add "n$1" --agent=fence_ipmilan --host="node$1" "ip=10.73.0.20$1" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
}
# With node3's saved certificate. The client trusts the old and the current authority, so that only the server can refuse.
connect_as_node3() { # ADDRESS
    on node1 cat /etc/pki/CA/cacert.pem | on node3 sh -c 'cat - /root/saved/old-ca.pem >/root/saved/cacert.pem'
    on node3 virsh --connect "qemu+tls://$1/system?pkipath=/root/saved" hostname
}
secrets_of() {
    on "$1" sh -c 'find /etc/hactl/pki /etc/hactl/fence /etc/pki /etc/corosync/authkey* /var/lib/pacemaker/cib /var/lib/pacemaker/pengine -type f -size +0 2>/dev/null' || true
}
listens() { on "$1" grep -q ':4082 0*:0000 0A' /proc/net/tcp /proc/net/tcp6; } # on port 16514
ring() { on node1 corosync-quorumtool -s | grep '^Ring ID'; }
is_off() { hactl node list --json | jq -e --arg n "$1" 'any(.nodes[]; .name == $n and .state == "offline")'; }
boot_id() { on "$1" cat /proc/sys/kernel/random/boot_id; }
has_rebooted() { # HOST OLD_BOOT_ID
    local now
    now=$(boot_id "$1") && [[ $now != "$2" ]] && on "$1" hactl status --json | jq -e .quorate && hactl_ready
}
# shellcheck disable=SC2016
slow_key() { # HOST DELAY: its corosync takes that much longer to open the key file
    on "$1" sh -c 'systemd-run -q -u slow strace -o /run/slow -p $(pidof corosync) -P /etc/corosync/authkey -e inject=openat:delay_enter=$0' "$2"
    until_true 30 "strace has attached" on "$1" sh -c 'grep "^TracerPid:.[1-9]" /proc/$(pidof corosync)/status'
}
armed() { hactl status --json | jq -e 'all(.problems[]; .kind != "disarmed")' >/dev/null; }
disarmed_for() { hactl status --json | jq -e --arg why "$1" 'any(.problems[]; .kind == "disarmed" and (.text | contains($why)))' >/dev/null; }
interrupted_job() { hactl job list --json | jq -er '[.jobs[] | select(.state == "interrupted")][0].id'; }
unharmed() {
    await_rejoined
    expect 0 on node1 crm_resource --wait
    assert_not_fenced
    assert_no_restart web1
}

lab down >/dev/null
lab up --hosts 3 --plain --package "$(package)" --also strace
expect 0 hactl init --name prod node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3 --token "${HACTL_LAB_TOKEN_MS:-2000}ms"
for host in node2 node3; do expect 0 on "$host" hactl join node1; done
for host in $(hosts); do on "$host" sh -c 'umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
until_true 120 "three hosts are online" hactl_ready
for n in 1 2 3; do add_device "$n"; done
lab guest xml web1 --kind tiny --disk none | on node1 sh -c 'cat >/tmp/web1.xml'
expect 0 hactl vm add --xml /tmp/web1.xml
lab wait guest web1
[[ $(vm_node web1) == node1 ]] || expect 0 hactl migrate web1 --to node1
mark_ticks

ring_before=$(ring)
slow_key node2 100ms
slow_key node3 250ms
expect 0 hactl pki replace
for host in node2 node3; do expect 0 on "$host" sh -c 'systemctl stop slow && grep DELAYED /run/slow'; done
[[ $(ring) == "$ring_before" ]] || fail "corosync's membership changed: $ring_before, then $(ring)"
step "hosts that load the new key late stay in the cluster"
armed || fail "the command has left the cluster disarmed"

slow_key node3 1500ms
expect 0 hactl pki replace
expect 0 on node3 sh -c 'systemctl stop slow && grep DELAYED /run/slow'
unharmed
armed || fail "the command has left the cluster disarmed"
step "a host that is later still is not fenced"

# Only the second reload has the new key. node2 then misses the order to use it.
ring_before=$(ring)
slow_key node2 "$((3 * $(totem_ms token)))ms:when=2"
expect 0 hactl pki replace
expect 0 on node2 sh -c 'systemctl stop slow && grep DELAYED /run/slow'
[[ $(ring) != "$ring_before" ]] || fail "node2 did not drop out of the membership"
unharmed
armed || fail "the command has left the cluster disarmed"
step "nor is one that stalls for longer than the token timeout"

expect 0 hactl disarm --for 20m --reason mine
expect 0 hactl pki replace
disarmed_for mine || fail "the admin's disarm has ended"
expect 0 hactl arm
step "a cluster that the admin has disarmed stays so"

# Its worker is killed when the cluster is disarmed.
# shellcheck disable=SC2016
on node1 sh -c 'hactl pki replace & pid=$!
    while kill -0 $pid && ! cibadmin -Q -o crm_config | grep -q hactl-disarm; do sleep 0.1; done; kill -KILL $(pgrep -P $pid) $pid' || fail "the replacement ended too early"
disarmed_for "hactl pki replace" || fail "status does not name the protection"
until_true 60 "the job counts as interrupted" interrupted_job
expect 0 hactl job resume "$(interrupted_job)" --yes
armed || fail "the resumed job has left the cluster disarmed"
unharmed
step "status names the protection of an interrupted run, and resuming it arms the cluster"
[[ ${1-} != stall ]] || exit 0

on node3 sh -c 'mkdir /root/saved && cp /etc/pki/libvirt/clientcert.pem /etc/pki/libvirt/private/clientkey.pem /root/saved'
on node3 cp /etc/pki/CA/cacert.pem /root/saved/old-ca.pem
listens node3 || fail "node3 does not listen on libvirt's TLS port"
step "three hosts run a VM"

expect 0 hactl node remove node3
expect_out "hactl pki replace"
[[ -z $(secrets_of node3) ]] || fail "node3 still has: $(secrets_of node3)"
until_true 60 "node3 has closed libvirt's TLS port" eval '! listens node3'
expect 0 on node3 virsh list
expect 0 connect_as_node3 10.71.0.2
step "the removed host has deleted its secrets, but a saved certificate still works"

HOSTS=2
until_true 60 "two hosts are online" hactl_ready
hactl invite >"$WORK/invitation"
before=$(secrets_of node2 | grep ^/etc | on node2 xargs sha256sum)
expect 0 hactl pki replace --dry-run
expect_out "node1, node2 would trust"
[[ $(secrets_of node2 | grep ^/etc | on node2 xargs sha256sum) == "$before" ]] || fail "--dry-run changed files"
# Its worker is killed when the first host has its new certificate.
# shellcheck disable=SC2016
on node1 sh -c 'old=$(cat /etc/pki/libvirt/clientcert.pem); hactl pki replace & pid=$!
    while kill -0 $pid && [ "$(cat /etc/pki/libvirt/clientcert.pem)" = "$old" ]; do sleep 0.02; done; kill -KILL $(pgrep -P $pid) $pid' || fail "the replacement ended too early"
expect 0 on node2 hactl pki show
expect_out "run 'hactl pki replace' again"
expect 5 hactl invite
expect 0 hactl migrate web1 --to node2
step "the VM migrates while a replacement is half done"

ring_before=$(ring)
started=$SECONDS
expect 0 hactl pki replace
cat "$WORK/out"
expect_out "migrated to node2 and back, encrypted"
step "the replacement took $((SECONDS - started)) s"
for n in 1 2; do
    since=$EPOCHSECONDS
    expect 1 connect_as_node3 "10.71.0.$n"
    cat "$WORK/err"
    ! grep -q 'Our own certificate' "$WORK/err" || fail "the client did not even try the old certificate"
    until_true 20 "libvirt on node$n logs that it refused" on "node$n" sh -c "journalctl -u libvirtd --since @$since | grep -iE 'TLS|certificate'"
done
expect 0 on node1 virsh --connect qemu+tls://10.71.0.2/system hostname
expect 0 hactl migrate web1 --to node1
[[ $(ring) == "$ring_before" ]] || fail "corosync's membership changed: $ring_before, then $(ring)"
expect 5 on node2 hactl join - <"$WORK/invitation"
expect_err "different corosync key"
step "the old certificate and the old invitation are refused, and the VM migrates"

boot=$(boot_id node2)
on node2 systemctl --no-block reboot
until_true 300 "node2 has rebooted and rejoined" has_rebooted node2 "$boot"
step "a rebooted host rejoins"

on node2 systemctl --no-block poweroff
until_true 120 "node2 is offline" is_off node2
expect 5 hactl pki replace
expect_err "offline hosts (node2)"
expect 0 hactl pki replace --force
expect_out "run 'hactl join node1' on it"
until_true 120 "node2 has powered off" eval '! on node2 true'
lab power on node2
until_true 120 "node1 rejects packets with the old key" on node1 sh -c 'journalctl -u corosync --since -10s | grep -qiE "digest|decrypt"'
is_off node2 >/dev/null || fail "node2 has joined with the old key"
expect 0 on node2 hactl join node1
expect_out "migrated to node1 and back, encrypted"
until_true 120 "node2 is online" hactl_ready
step "the old corosync key no longer works, and 'hactl join' brings the host back"

assert_no_restart web1
assert_once
lab ticks report
