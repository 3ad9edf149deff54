#!/bin/bash
# An RBD pool on a real Ceph: from `pool add` to a created VM, snapshots, storage moves, a drain, a power cut and lost OSDs.
# node3 runs Ceph, so the VMs stay on the other two hosts.
#
#   rbd_pool.sh [PART...]    parts: up add create import change snapshots killed frozen backup move failover lost key late space remove leave join
#                            Each needs those before it.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-rbd}
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "$0")/../common/lib.sh"
# shellcheck source=tests/lab/cases/common/ceph_lib.sh
source "$CASES/common/ceph_lib.sh"
# shellcheck source=tests/lab/cases/common/disks_lib.sh
source "$CASES/common/disks_lib.sh"

POOL=rbd://hactl-pool-fast/vms
ADD=(pool add fast --rbd vms)
FILES=(--conf /root/ceph.conf --keyring /root/libvirt.keyring)
WRITER_PACE=hactl.records=10
WHOLE_RUN=$(($# == 0))
cleanup() { ((!WHOLE_RUN)) || lab down; }

ceph() { ceph_on node3 ceph "$@"; }
rbd() { ceph_on node3 rbd --pool vms "$@"; }
caps() { expect 0 ceph auth caps client.libvirt mon "$1" osd "$2"; }
save() { on node1 sh -c "cat >/root/$1"; } # FILE
refused() {                                # STATUS TEXT ARGUMENT...
    expect "$1" hactl "${@:3}"
    expect_err "$2"
    say "$(<"$WORK/err")"
}
type_remedy() { expect 0 on node3 env CEPH_CONF=/var/tmp/ceph/conf sh -c "$(cut -d "'" -f 2 "$WORK/err")"; }
has_no_trace() { on "$1" sh -c '! ls /etc/ceph/hactl-pool-* && ! virsh secret-list | grep hactl-pool'; }
pool_json() { hactl pool list --json | jq -e --arg key "$POOL" ".pools[] | select(.name == \$key) | $1"; }
is_usable() { pool_json '[.nodes[] | select(.state == "ok" or .state == "slow")] | length == 3'; }
is_lost_on() { pool_json ".nodes[] | select(.node == \"$1\") | .state == \"lost\" and (.reason | test(\"$2\"))"; }
has_problem() { { hactl status --json || true; } | jq -e --arg id "$1" 'any(.problems[]; .id == $id or .kind == $id)'; }
check_finds() { { hactl check --json || true; } | jq -e --arg id "$1" --arg text "$2" 'any(.findings[]; .id == $id and (.detail | test($text)))' >/dev/null; }
image_in_ceph() { hactl vm devices "$1" | awk -v disk="$2" '$1 == disk' | grep -o "$POOL/[^ ]*" | sed 's|.*/||'; } # VM DISK
content() { rbd export --no-progress "$1" - | tr -d '\0' | sort; }                                                 # IMAGE[@SNAPSHOT]
assert_rbd_records() {                                                                                             # DISK...
    local disk
    acknowledged writer >"$WORK/acknowledged"
    for disk; do
        content "$(image_in_ceph writer "$disk")" >"$WORK/written"
        [[ -s $WORK/acknowledged && ! $(comm -23 "$WORK/acknowledged" "$WORK/written") ]] || broken "$disk has lost acknowledged writes"
    done
}
writing_boots() { lab ticks report --json | jq '[.guests[] | select(.name == "writer") | .boot_ids[] | select(.records.last > .records.first)] | length'; }
more_boots_wrote() { (($(writing_boots) > $1)); }

part_up() {
    lab down
    HACTL_LAB_HOST_DISK_MIB=3072 lab up --hosts "$HOSTS" --package "$(package)" --also ceph-mon --also ceph-osd --also ceph-mgr --also virtinst --also cloud-image-utils
    until_true 120 "every hactld reports and one leads" hactl_ready
    expect 0 ceph_up node3 10.73.0.3
    expect 0 hactl group set default only_on=node1,node2 only_on_strength=hard storage_loss_delay_s=20
}

part_add() {
    local host key
    ceph config generate-minimal-conf | sed 's/$/\r/' | save ceph.conf
    ceph auth get client.libvirt 2>/dev/null | save libvirt.keyring
    key=$(ceph auth get-key client.libvirt)
    printf '[client.libvirt]\nkey = %s\n' "$(on node3 ceph-authtool --gen-print-key)" | save wrong.keyring
    printf '[client.libvirt]\nkey = %s\n' "$({ printf '\2\0\0\0\0\0\0\0\0\0\40\0' && head -c 32 /dev/urandom; } | base64 -w 0)" | save newer.keyring
    refused 5 "rejects the key" "${ADD[@]}" --conf /root/ceph.conf --keyring /root/wrong.keyring
    refused 5 "type aes" "${ADD[@]}" --conf /root/ceph.conf --keyring /root/newer.keyring
    refused 5 "not the keyring" "${ADD[@]}" --conf /root/ceph.conf --keyring /root/ceph.conf
    refused 5 "no pool named vm;" pool add fast --rbd vm "${FILES[@]}"
    caps 'allow r' 'profile rbd'
    refused 5 "may not blocklist" "${ADD[@]}" "${FILES[@]}"
    caps 'profile rbd' 'profile rbd-read-only'
    refused 5 "may not write" "${ADD[@]}" "${FILES[@]}"
    type_remedy
    on node2 mv /usr/bin/rbd /usr/bin/rbd.away
    refused 5 "node2.*ceph-common" "${ADD[@]}" "${FILES[@]}"
    on node2 mv /usr/bin/rbd.away /usr/bin/rbd
    for host in $(hosts); do expect 0 has_no_trace "$host"; done

    expect 0 hactl "${ADD[@]}" "${FILES[@]}"
    expect_out "pool fast added"
    until_true 60 "every host can use the pool" is_usable
    refused 5 "already the pool fast" pool add twice --rbd vms "${FILES[@]}"
    expect 0 on node2 hactl "${ADD[@]}"
    expect 0 check_lacks Ceph
    hactl export | save manifest.yaml
    expect 0 hactl diff -f /root/manifest.yaml
    expect 0 hactl report --output /root/report.tar.gz
    on node1 sh -c 'mkdir /tmp/report && tar -C /tmp/report -xf /root/report.tar.gz'
    for host in $(hosts); do
        expect 1 on "$host" sh -c "{ cibadmin -Q; journalctl; } >/tmp/seen; grep -rlaF -f - /tmp/seen /etc/ceph /var/lib/hactl /run/hactl /var/log \$(ls -d /tmp/report)" <<<"$key"
    done
}

part_create() {
    local disk
    lab guest image "$WORK/web1.qcow2"
    save cloud.img <"$WORK/web1.qcow2"
    printf '#cloud-config\npassword: secret\n' | save user.yaml
    expect 0 hactl vm create web1 --image /root/cloud.img --cloud-init /root/user.yaml --disk 32M --disk 8M --memory 32M --vcpu 1
    lab wait guest web1
    expect 0 hactl migrate web1
    expect 0 hactl volume list
    expect_out "$POOL/web1-vda-.* 32 MiB *web1 *$(vm_node web1)"
    disk=$POOL/$(image_in_ceph web1 vda)
    refused 5 "is used by" volume remove "$disk" --yes
    refused 5 "used by web1" pool remove fast
    expect 0 hactl vm stop web1 --force
    expect 0 hactl vm remove web1 --remove-disks --yes
    [[ ! $(rbd ls) ]] || fail "images are left: $(rbd ls)"
}

# virt-v2v replays its recorded output, as in import_ova.sh.
part_import() {
    tar -C "$CASES/../../unit/support/imports" -c . |
        on node1 sh -ec 'cd /root; tar -x; mkdir bin; mv virt-v2v bin; ln -s /bin/true bin/nbdkit; ln -s /bin/true bin/nbdcopy'
    lab guest image "$WORK/dc1.qcow2" --name dc1
    save dc1.qcow2 <"$WORK/dc1.qcow2"
    expect 0 on node1 qemu-img convert -O vhdx /root/dc1.qcow2 /root/dc1.vhdx
    expect 0 on node1 env PATH=/root/bin:/usr/sbin:/usr/bin REPLAY=/root/debian12 REPLAY_CASE=disk \
        hactl vm import /root/dc1.vhdx --network br-guest --memory 32M --start
    lab wait guest dc1
    [[ $(rbd ls) == dc1-* ]] || fail "the imported disk is not in Ceph: $(rbd ls)"
    expect 0 hactl migrate dc1
    expect 0 hactl vm stop dc1 --force
    expect 0 hactl vm remove dc1 --remove-disks --yes
    [[ ! $(rbd ls) ]] || fail "images are left: $(rbd ls)"
}

part_change() {
    writer_xml writer '' | save writer.xml
    expect 0 hactl vm add --xml /root/writer.xml
    expect 0 hactl vm stop writer --force
    expect 0 hactl vm disk add writer 8M
    expect 0 hactl vm disk add writer 8M
    expect 0 hactl vm disk grow writer vda 12M
    expect 0 hactl vm disk grow writer vda 12M
    lab ticks reset
    expect 0 hactl vm start writer
    await_writes writer
    expect 0 hactl vm disk grow writer vda 16M
    [[ $(rbd info --format json "$(image_in_ceph writer vda)" | jq .size) == $((16 << 20)) ]] || fail "the image has not grown"
    assert_rbd_records vda vdb
}

# The second rollback of a revert fails.
break_rollback() {
    on "$1" sh -c 'cat >/usr/local/sbin/rbd && chmod +x /usr/local/sbin/rbd' <<'SCRIPT'
#!/bin/sh
case "$*" in *rollback*-vdb-*) echo 'rbd: rollback failed' >&2 && exit 5 ;; esac
exec /usr/bin/rbd "$@"
SCRIPT
}
snapshot_content() { content "$(hactl snapshot list writer --json | jq -r --arg disk "$1" '.snapshots[0].disks[] | select(.disk == $disk) | .overlay | sub(".*/"; "")')"; }
assert_reverted() {
    local disk
    for disk in vda vdb; do
        cmp <(content "$(image_in_ceph writer "$disk")") <(snapshot_content "$disk") || broken "$disk is not as in the snapshot"
    done
}
start_was_refused() { on "$ADMIN" crm_mon -1 | grep 'revert of its disks is unfinished'; }

part_snapshots() {
    local host image
    acknowledged writer >"$WORK/before"
    expect 0 hactl snapshot create writer first
    [[ ! $(comm -23 "$WORK/before" <(snapshot_content vda)) ]] || broken "the snapshot lacks earlier writes"
    (($(comm -3 <(snapshot_content vda) <(snapshot_content vdb) | wc -l) <= 1)) || broken "the snapshot's disks are of different ages"
    await_writes writer
    expect 0 hactl migrate writer
    expect 0 hactl snapshot create writer second
    expect 0 hactl snapshot rescan writer
    expect_out "is up to date: its snapshots are first, second"
    # The list is then as after the restore of an older definition: it lacks one of Ceph's snapshots, and has a deleted one.
    expect 0 hactl snapshot create writer gone
    for image in $(rbd ls --long | grep -o '^[^ ]*@hactl-gone-[^ ]*'); do expect 0 rbd snap rm --no-progress "$image"; done
    expect 0 hactl snapshot delete writer first --keep-files
    expect 0 hactl snapshot rescan writer
    expect_out "was updated: its snapshots are first, second$"
    expect 0 hactl snapshot list writer
    expect_out "^first  *20[0-9-]* [0-9:]*  *complete  *unknown "
    expect_out "^second .* complete  *running "
    refused 5 "has snapshots" storage move writer --to /srv/vms

    for host in node1 node2; do break_rollback "$host"; done
    refused 1 "cannot start" snapshot revert writer first --force --yes
    refused 5 "snapshot revert writer first --force" vm start writer
    refused 5 "snapshot revert writer first --force" snapshot delete writer first
    refused 5 "snapshot revert writer first --force" snapshot delete writer first --keep-files
    until_true 30 "the interrupted revert is a problem" has_problem snapshot-unfinished
    expect 0 on "$ADMIN" crm_resource --resource writer --meta --set-parameter target-role --parameter-value Started
    until_true 60 "the resource agent refuses the start" start_was_refused
    for host in node1 node2; do
        expect 1 on "$host" pgrep -f -- '-name guest=writer,'
        on "$host" rm /usr/local/sbin/rbd
    done
    expect 0 hactl snapshot revert writer first --force --yes
    expect_out "is running"
    expect 0 hactl vm stop writer --force
    expect 0 hactl snapshot revert writer first --yes
    assert_reverted
    [[ $(snapshots_of writer) == first && $(rbd ls --long | grep -c @) == 2 ]] || fail "the later snapshot is left: $(rbd ls --long)"
    lab ticks reset
    expect 0 hactl vm start writer
    await_writes writer
    expect 0 hactl snapshot delete writer first
    [[ $(rbd ls --long) != *@* ]] || fail "Ceph still has snapshots: $(rbd ls --long)"
    assert_rbd_records vda vdb
}

# The worker dies between the snapshots of the two disks.
part_killed() {
    local host
    host=$(vm_node writer)
    mark_ticks
    on "$host" sh -c 'cat >/usr/local/sbin/rbd && chmod +x /usr/local/sbin/rbd' <<'SCRIPT'
#!/bin/sh
case "$*" in *create*-vdb-*) kill -KILL $PPID && exit 1 ;; esac
exec /usr/bin/rbd "$@"
SCRIPT
    refused 3 interrupted snapshot create writer half
    on "$host" rm /usr/local/sbin/rbd
    await_writes writer
    until_true 60 "the half snapshot is deleted" hactl snapshot delete writer half
    [[ $(rbd ls --long) != *@* ]] || fail "Ceph still has snapshots: $(rbd ls --long)"
    await_writes writer
    assert_no_restart
}

part_frozen() {
    lab guest xml agent1 --disk none --agent yes | save agent1.xml
    expect 0 hactl vm add --xml /root/agent1.xml
    expect 0 hactl vm stop agent1 --force
    expect 0 hactl vm disk add agent1 8M
    expect 0 hactl vm start agent1
    until_true 120 "the guest agent responds" on "$(vm_node agent1)" virsh domtime agent1
    expect 0 hactl snapshot create agent1 quiet
    expect_out "filesystems frozen"
    expect 0 on "$(vm_node agent1)" virsh domtime agent1 # a frozen guest's agent refuses it
    expect 0 hactl vm stop agent1 --force
    expect 0 hactl snapshot delete agent1 quiet
    expect 0 hactl vm remove agent1 --remove-disks --yes
}

part_backup() {
    local state disk
    on node1 mkdir -p /srv/vms/backup
    expect 0 hactl config set backup-dir /srv/vms/backup
    for state in running stopped; do
        [[ $state == running ]] || expect 0 hactl vm stop writer
        acknowledged writer >"$WORK/before"
        expect 0 hactl vm backup writer
        expect 0 hactl vm restore writer --as copy
        for disk in vda vdb; do
            [[ -s $WORK/before && ! $(comm -23 "$WORK/before" <(content "$(image_in_ceph copy "$disk")")) ]] ||
                broken "$disk of the $state VM's backup lacks acknowledged writes"
        done
        expect 0 hactl vm remove copy --remove-disks --yes
    done
    expect 0 hactl vm start writer
    await_writes writer
}

part_move() {
    local image
    mark_ticks
    expect 0 hactl pool add nas --dir /srv/squash
    expect 0 hactl storage move writer vda --to nas
    expect_out "kept as $POOL/writer-vda-.*moved-"
    refused 5 "one snapshot cannot include both" snapshot create writer mixed
    await_writes writer
    expect 0 hactl storage move writer --to fast
    until_true 60 "another host can take it" hactl migrate writer
    assert_no_restart
    expect 0 hactl vm stop writer
    expect 0 hactl storage move writer vdb --to nas
    expect 0 hactl storage move writer --to fast
    expect 0 hactl vm start writer
    await_writes writer
    assert_rbd_records vda vdb
    for image in $(rbd ls | grep moved); do expect 0 hactl volume remove "$POOL/$image" --yes; done
    [[ $(rbd ls | wc -l) == 2 ]] || fail "these are not the VM's two images: $(rbd ls)"
    expect 0 hactl pool remove nas
}

part_failover() {
    local host boots took_ms ADMIN=node3
    mark_ticks
    host=$(vm_node writer)
    expect 0 hactl drain "$host"
    assert_no_restart
    expect 0 hactl undrain "$host"
    until_true 120 "the VM is at rest" at_rest writer
    await_writes writer
    host=$(vm_node writer) boots=$(writing_boots)
    lab power off "$host" --hold
    until_true 180 "the guest writes again" more_boots_wrote "$boots"
    took_ms=$(lab ticks report --json | jq '.now_ms - ([.guests[] | select(.name == "writer") | .boot_ids[].first_ms] | max)')
    say "the recovered guest's first writes were complete $took_ms ms after its start"
    ((took_ms <= 10000 * $(slowness))) || fail "that is more than 10 s"
    [[ $(on "$(other_than "$host" node3)" sh -c 'journalctl; cat /var/log/pacemaker/pacemaker.log') == *"broke the RBD lock of the fenced host $host"* ]] ||
        fail "the resource agent has not broken the lock"
    expect 0 ceph osd blocklist ls
    ! grep ':0/0 ' "$WORK/out" || fail "a whole host is blocklisted"
    lab power on "$host"
    await_rejoined
    until_true 60 "every host can use the pool" is_usable
    assert_rbd_records vda vdb
    assert_once
}

part_lost() {
    local host ADMIN=node3
    host=$(vm_node writer)
    mark_ticks
    on "$host" nft 'add table inet osds; add chain inet osds out { type filter hook output priority 0; }; add rule inet osds out tcp dport 6800-7568 drop'
    until_true 60 "$host has lost the pool, although the monitor answers" is_lost_on "$host" "no response"
    until_true 240 "the VM runs on the other host" rests_on writer "$(other_than "$host" node3)"
    until_true 120 "the guest writes again" wrote_more writer "$(acknowledged writer | wc -l)"
    await_rejoined
    on "$host" nft flush ruleset
    until_true 90 "every host can use the pool" is_usable
    assert_rbd_records vda vdb
    assert_once
}

part_key() {
    mark_ticks
    printf '[client.libvirt]\nkey = %s\ncaps mon = "profile rbd"\ncaps osd = "profile rbd pool=vms"\n' "$(on node3 ceph-authtool --gen-print-key)" >"$WORK/new"
    expect 0 ceph auth import -i - <"$WORK/new"
    until_true 60 "the probe names the key" is_lost_on node1 "rejects the key"
    check_finds rbd-login "rejects the key" || fail "check does not name the key"
    save new.keyring <"$WORK/new"
    expect 0 hactl "${ADD[@]}" --keyring /root/new.keyring
    until_true 60 "every host can use the pool" is_usable
    until_true 60 "the VM migrates with the new key" hactl migrate writer
    await_writes writer
    assert_no_restart
    caps 'profile rbd' 'profile rbd-read-only'
    check_finds rbd-login "may not write" || fail "check does not name the missing capability"
    caps 'profile rbd' 'profile rbd pool=vms'
    expect 0 ceph_on node3 rados --pool vms rm "hactl-pool-$(on node1 sed -n 's/^secret = //p' /etc/ceph/hactl-pool-fast.conf)"
    refused 5 "hactl ${ADD[*]} --force" "${ADD[@]}"
    expect 0 hactl "${ADD[@]}" --force
}

# As a host that has just joined, it has neither the file nor the key.
part_late() {
    on node3 sh -c 'rm /etc/ceph/hactl-pool-fast.conf /var/lib/hactl/named-pools/fast; virsh -q secret-list | while read -r uuid _; do virsh -q secret-undefine "$uuid"; done'
    expect 0 has_no_trace node3
    on node3 systemctl restart hactld
    until_true 90 "node3 has fetched the key" on node3 test -e /etc/ceph/hactl-pool-fast.conf
    until_true 60 "every host can use the pool" is_usable
}

part_space() {
    expect 0 pool_json '.named.free_bytes == null'
    ceph auth get-or-create mgr.a mon 'allow profile mgr' osd 'allow *' | on node3 sh -c 'cat >>/var/tmp/ceph/keys'
    expect 0 on node3 systemd-run --unit mgr ceph-mgr -c /var/tmp/ceph/conf -f -i a
    until_true 180 "the free space is known" pool_json '.named | .free_bytes > 0 and .size_bytes > .free_bytes'
    expect 0 hactl volume list
    expect_out "pool fast: .* MiB of .* free"
    refused 5 "not enough space" vm disk add writer 1T
    until_true 120 "pool check finds nothing" hactl pool check # the manager takes a core while it starts
    on node3 systemctl kill --signal KILL mgr
}

part_remove() {
    local host
    remove_vm writer
    expect 0 hactl pool remove fast
    for host in $(hosts); do expect 0 has_no_trace "$host"; done
    [[ $(rbd ls | wc -l) == 2 ]] || broken "removing the pool has deleted images"
    on node1 sh -c 'cp /root/ceph.conf /etc/ceph/ceph.conf && cp /root/new.keyring /etc/ceph/ceph.client.libvirt.keyring'
    printf 'version: 1\npools:\n  fast:\n    rbd: vms\n' | save pools.yaml
    expect 0 hactl apply -f /root/pools.yaml
    until_true 60 "every host can use the pool" is_usable
}

part_leave() {
    expect 0 hactl group set default only_on=
    expect 0 hactl drain node2
    expect 0 hactl node remove node2
    until_true 60 "node2 has deleted the key" has_no_trace node2
}

part_join() {
    expect 0 hactl node add node2=10.71.0.2
    expect 0 on node2 hactl join node1
    until_true 120 "node2 is a member again" hactl_ready
    until_true 90 "every host can use the pool" is_usable
    expect 0 hactl vm create web2 --image /root/cloud.img --disk 32M --memory 32M --vcpu 1
    [[ $(vm_node web2) == node2 ]] || expect 0 hactl migrate web2 --to node2
}

(($#)) || set -- up add create import change snapshots killed frozen backup move failover lost key late space remove leave join
for part; do
    say "$part"
    "part_$part"
done
