#!/bin/bash
# Named pools, from a newcomer's first command on: every failure is one error and is rolled back; a pool survives a reboot, also with
# the server down; and hosts that were off or join later follow the cluster. host/mount.nfs stands in for the NFS client.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-pools}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }

HOSTS=2
VMS=(web1)
SERVER=10.73.0.100
NAS=/srv/hactl/nas
install_client() { on "$1" sh -c 'cat >/sbin/mount.nfs && chmod 755 /sbin/mount.nfs' <"$CASES/../host/mount.nfs"; }
mounted() { on "$1" findmnt -n "$2"; }
state_is() { hactl node list --json | jq -e --arg n "$1" --arg s "$2" 'any(.nodes[]; .name == $n and .state == $s and (.agent or $s != "online"))'; }
setup_problem() { hactl status --json | jq -e --arg n "$1" 'any(.problems[]; .kind == "pool-setup" and .subject == $n)'; }
no_trace_on() { # HOST POOL
    on "$1" sh -c "! ls /etc/systemd/system/ /etc/systemd/system/remote-fs.target.wants/ /var/lib/hactl/named-pools/ /srv/hactl/ 2>/dev/null |
        grep -w $2 && ! systemctl --failed | grep -w $2"
}
markers() { on node1 sh -c 'ls -A /srv/vms /srv/squash | grep -cE "^\.hactl-(pool|test)" || true'; }
refused() { # STATUS TEXT POOL OPTION...: one error, and nothing is left on any host
    local status=$1 text=$2 host before
    shift 2
    before=$(markers)
    expect "$status" hactl pool add "$@"
    expect_err "$text"
    say "$(<"$WORK/err")"
    [[ $(grep -c '^hactl:' "$WORK/err") == 1 ]] || fail "that is more than one error"
    for host in $(hosts); do no_trace_on "$host" "$1" || fail "pool $1 has left something on $host"; done
    [[ $(markers) == "$before" ]] || fail "pool $1 has left a file on the storage"
}
add_device() { # NUMBER
    expect 0 hactl fence add "n$1" --agent=fence_ipmilan --host="node$1" "ip=10.73.0.20$1" username=lab password=@/etc/hactl/fence/bmc lanplus=1 cipher=3
}
boot_id() { on "$1" cat /proc/sys/kernel/random/boot_id; }
has_booted_since() { [[ $(boot_id "$1") == ?*-* && $(boot_id "$1") != "$2" ]] && state_is "$1" online; }
reboot_host() {
    local before
    before=$(boot_id "$1")
    on "$1" systemctl reboot || true
    until_true 180 "$1 is back in the cluster" has_booted_since "$1" "$before"
}
logged_in_order() { # HOST BOOT FIRST SECOND
    on "$1" journalctl --boot="$2" --no-pager -o cat _PID=1 | awk -v a="$3" -v b="$4" '$0 ~ a { first = NR } $0 ~ b { second = NR } END { exit !(first && second > first) }'
}
active_since() { on node2 systemctl show --value -p ActiveEnterTimestampMonotonic "$1"; }
disk_of() { on "$(vm_node "$1")" virsh -q domblklist "$1" | awk '$1 == "vda" { print $2 }'; }

lab down >/dev/null
lab up --hosts 3 --plain --package "$(package)"
for n in 1 2 3; do on "node$n" sh -c 'umask 077; mkdir -p /etc/hactl/fence; echo fencing >/etc/hactl/fence/bmc'; done
expect 0 hactl init --name prod --token 10s node1=10.71.0.1 node2=10.71.0.2
expect 0 on node2 hactl join node1

# ---- what goes wrong ----
install_client node1
refused 5 "node2: .*nfs-common" nas --nfs $SERVER:/vms
install_client node2
install_client node3
refused 1 "node1: .*access denied by server" denied --nfs $SERVER:/other
refused 1 "access denied" denied --nfs $SERVER:/other --path /mnt
[[ $(on node1 stat -c %a /mnt) == 755 ]] || fail "the admin's own directory is gone, or read-only"
on node1 touch /mnt/file
refused 5 "node2: .*not the same storage" split --nfs $SERVER:/split
refused 5 "already a mount point" taken --nfs $SERVER:/vms --path /srv/vms
refused 5 "not empty" crowded --nfs $SERVER:/vms --path /var/log
refused 5 "local file system" mine --dir /var/tmp
on node2 touch /etc/nfs-down
refused 1 "node2: .*did not respond" silent --nfs $SERVER:/vms
on node2 rm /etc/nfs-down
on node1 mkdir /srv/squash/closed 2>/dev/null && fail "root may write to the export with root_squash"
on node1 setpriv --reuid=libvirt-qemu --regid=libvirt-qemu --clear-groups sh -c 'mkdir -m 555 /srv/squash/closed && mkdir -m 755 /srv/squash/open'
refused 5 "chown 64055" closed --dir /srv/squash/closed

# ---- before there is fencing ----
expect 0 hactl pool add nas --nfs $SERVER:/vms --dry-run
no_trace_on node1 nas || fail "the dry run has set the pool up"
begun=$(now_ms)
expect 0 on node2 hactl pool add nas --nfs $SERVER:/vms --options vers=4.2
say "$(($(now_ms) - begun)) ms: $(<"$WORK/out")"
expect 0 hactl pool add nas --nfs $SERVER:/vms/ --options vers=4.2 --json
jq -e '.changed == false' "$WORK/out" >/dev/null || fail "a second 'pool add' claims a change"
expect 5 hactl pool add nas --nfs $SERVER:/squash
expect 0 hactl pool add squashed --dir /srv/squash/open
pools_are_ok() { hactl pool list --json | jq -e '[.pools[] | select(.named.free_bytes > 0 and all(.nodes[]; .state == "ok"))] | length == 2'; }
until_true 60 "both pools are listed with their space" pools_are_ok
hactl pool list
expect 0 hactl pool show nas
expect_out "$SERVER:/vms"
expect 0 hactl pool check
expect 0 hactl events
expect_out "pool nas .* was added by root@node2"

# ---- a VM ----
for n in 1 2; do add_device "$n"; done
lab guest xml web1 --kind tiny --disk squash | on node1 sh -c 'cat >/tmp/web1.xml'
expect 0 hactl vm add --xml /tmp/web1.xml
lab wait guest web1
mark_ticks
expect 2 hactl storage move web1 --to nosuch
expect_err "nas, squashed"
expect 0 hactl storage move web1 --to nas
[[ $(disk_of web1) == "$NAS"/* ]] || fail "the disk is $(disk_of web1)"
expect 5 hactl pool remove nas
expect_err "used by web1"

# ---- reboots ----
[[ $(vm_node web1) == node2 ]] || expect 0 hactl migrate web1 --to node2
reboot_host node2
assert_no_restart web1
logged_in_order node2 -1 "Stopped.*hactl VM handover" "Unmounting.*hactl pool nas" || fail "the pool was not unmounted after the handover"
(($(active_since srv-hactl-nas.mount) > 0 && $(active_since srv-hactl-nas.mount) < $(active_since pacemaker))) || fail "the pool was not mounted before Pacemaker"
say "the VM left before the pool was unmounted, and the pool was back before Pacemaker"
on node2 touch /etc/nfs-down
reboot_host node2
until_true 120 "status names the host without the pool" setup_problem node2
expect 11 hactl pool check
say "$(<"$WORK/out")"
expect 12 hactl check
expect_out "pool-setup"
[[ $(on node2 stat -c %a $NAS) == 555 && -z $(on node2 ls -A $NAS) ]] || fail "the bare mount point is writable, or has files"
say "attributes of the bare mount point: $(on node2 lsattr -d $NAS 2>&1)"
expect 5 hactl migrate web1 --to node2
on node2 rm /etc/nfs-down
until_true 120 "node2 has the pool again" hactl pool check
until_true 60 "the VM can migrate there" hactl migrate web1 --to node2
say "a host that boots while the server is down joins the cluster, and mounts the pool later"

# ---- the manifest ----
hactl export >"$WORK/cluster.yaml"
apply() { on node1 hactl "$@" -f - <"$WORK/cluster.yaml"; }
expect 0 apply diff
sed -i "s|^pools:|&\n  extra: {nfs: '$SERVER:/squash'}|; /^  squashed:/,+1d" "$WORK/cluster.yaml"
lab guest xml web2 --kind tiny --disk squash | sed 's|/srv/squash|/srv/hactl/extra|' | on node1 sh -c 'cat >/tmp/web2.xml'
echo "  web2: {xml: /tmp/web2.xml, running: no}" >>"$WORK/cluster.yaml"
expect 13 apply diff --prune
expect_out "+ pools.extra"
expect_out "- pools.squashed"
expect 0 apply apply --prune
expect 0 apply diff --prune
mounted node2 /srv/hactl/extra >/dev/null || fail "the manifest's pool is not mounted"
expect 0 hactl vm remove web2
say "a manifest added a pool with a VM on it, and pruned another"

# ---- a host that joins, and one that is off ----
expect 0 hactl node add node3=10.71.0.3
expect 5 hactl pool add late --dir /srv/squash/open
expect_err "node3 is offline"
add_device 3
expect 0 on node3 hactl join node1
HOSTS=3
until_true 120 "the new host has both pools" eval "mounted node3 $NAS && mounted node3 /srv/hactl/extra"
on node3 systemctl poweroff || true
until_true 120 "node3 is off" eval "state_is node3 offline && ! on node3 true"
on node2 systemd-run --quiet --service-type=exec --unit=busy --working-directory=/srv/hactl/extra sleep infinity
expect 3 hactl pool remove extra
expect_err "node2: cannot unmount"
on node2 systemctl stop busy
lab power on node3
until_true 180 "node3 is back" state_is node3 online
for host in $(hosts); do until_true 120 "$host has removed the pool" no_trace_on "$host" extra; done
on node1 sh -c 'ls /srv/squash/web2*' >/dev/null || fail "the pool's data is gone"
say "a new host got the pools, and a busy one and one that was off removed a pool later"

on node3 umount $NAS
until_true 60 "hactld has mounted the pool again" mounted node3 $NAS

# ---- a damaged property ----
unmounts() { on node3 journalctl --boot --no-pager -o cat _PID=1 | grep -c "nas.mount: Deactivated" || true; }
before=$(unmounts)
value=$(on node1 crm_attribute --name hactl-pool-nas --query --quiet)
on node1 crm_attribute --name hactl-pool-nas --update "${value/vers=4.2/soft}"
until_true 60 "status names the property" eval 'hactl status | grep hactl-pool-nas'
on node1 crm_attribute --name hactl-pool-nas --update "$value"
until_true 60 "all is well again" hactl pool check
[[ $(unmounts) == "$before" ]] || fail "a damaged property unmounted the pool"
assert_no_restart web1
assert_once
