# shellcheck shell=bash
# The table of jobs.sh for the jobs that work on VMs and storage. Only `snap` runs on the host that fails, because snapshots are taken there.
# shellcheck disable=SC2034

LANES=(virtualdomain create import "move grow" "disk_add nic_add" "remove rename" "snapshot_create snapshot_delete snapshot_revert" "pool_add pool_remove report")
POOL=/srv/vms/jobs
WRITER_PACE='hactl.tick=50 hactl.records=2' # a disk is full after three hours
SMALL=(--pool vms --memory 32M --vcpu 1)

as_qemu() { on node1 runuser -u libvirt-qemu -- "$@"; }
exists() { vm_json --arg vm "$1" 'any(.vms[]; .name == $vm and .managed)' >/dev/null; }
new_writer() { # VM HOST DISK...
    local disk xml="<controller type='scsi' model='virtio-scsi'/>"
    for disk in "${@:3}"; do
        as_qemu qemu-img create -q -f qcow2 "/srv/vms/a/$1-$disk.qcow2" 64M
        xml+=$(disk_xml "/srv/vms/a/$1-$disk.qcow2" qcow2 "$disk" | sed "s|type='qcow2'|& cache='none'|")
    done
    add_writer node1 "$1" "$xml"
    await_writes "$1"
    bring "$1" "$2"
}
bring() { # VM HOST
    until_true 180 "$1 runs" at_rest "$1"
    [[ $(vm_node "$1") == "$2" ]] || until_true 120 "$1 migrates to $2" hactl migrate "$1" --to "$2"
}

set_up() {
    HACTL_LAB_HOST_DISK_MIB=3072 lab up --hosts "$HOSTS" --package "$(package)" --also virtinst --also cloud-image-utils
    until_true 240 "every hactld reports and one leads" hactl_ready
    on node1 mkdir -m 777 "$POOL" /srv/vms/{a,b,extra}
    expect 0 hactl pool add vms --dir "$POOL"
    tar -C "$CASES/../../unit/support/imports" -c . | on "$VICTIM" sh -ec 'cd /root; tar -x; mkdir bin; mv virt-v2v bin; ln -s /bin/true bin/nbdkit; ln -s /bin/true bin/nbdcopy
        for n in 1 2; do qemu-img create -q -f vmdk -o subformat=streamOptimized erp-disk$n.vmdk 16M; done; tar -cf erp.ova erp.ovf erp-disk?.vmdk
        qemu-img create -q -f qcow2 cloud.img 16M; ssh-keygen -q -t ed25519 -N "" -f key; sync'
    new_writer mover node1 vda vdb
    new_writer plug node2 vda
    new_writer snap "$VICTIM" vda
    touch "$WORK/remedies"
}

no_temporary_files() { [[ ! $(on "$VICTIM" find /tmp /var/tmp -maxdepth 1 '(' -name 'hactl-import-*' -o -name 'hactl-seed-*' ')') ]]; }
# Every volume belongs to a VM, or a remedy has named it.
check_all() {
    local vm file
    for vm in $(hactl vm list --json | jq -r '.vms[] | select(.managed) | .name'); do hactl vm devices "$vm" --json; done >"$WORK/devices"
    for file in $(on node1 find "$POOL" /srv/vms/{a,b} -type f ! -path '*/.*'); do
        grep -qF "$file" "$WORK/devices" "$WORK/remedies" || fail "hactl has not named $file"
    done
    until_true 60 "the temporary directories are removed" no_temporary_files
    for vm in mover plug; do
        await_writes "$vm"
        assert_no_restart "$vm"
    done
    assert_records mover vda vdb
    assert_records plug vda
}

# ---- new VMs ----

after_new() { # VM STATE
    local file
    exists "$1" || { [[ $2 == cancelled ]] && return; } || fail "$1 was not added"
    for file in $(hactl vm devices "$1" --json | grep -o "$POOL/[^\"]*"); do on node1 test -s "$file" || broken "$1 has lost $file"; done
    expect 0 hactl vm remove "$1" --remove-disks --yes
}
before_create() { WORDS=(hactl vm create "new$ROUND" --image /root/cloud.img --ssh-key /root/key.pub --stopped "${SMALL[@]}"); }
after_create() { after_new "new$ROUND" "$1"; }
before_import() {
    WORDS=(env PATH=/root/bin:/usr/sbin:/usr/bin REPLAY=/root/debian12 REPLAY_CASE=local
        hactl vm import /root/erp.ova --name "erp$ROUND" --network 'VM Network=br-guest' --network DMZ=br-guest "${SMALL[@]}")
}
after_import() { after_new "erp$ROUND" "$1"; }

pacemaker_rests() { [[ $(on node1 crm_simulate -LS --output-as=xml | grep -c '<rsc_action ') == 0 ]]; }
before_virtualdomain() {
    local host vm=stock$ROUND
    lab guest xml "$vm" --kind tiny --disk none --off 0 >"$WORK/stock.xml"
    for host in $(hosts); do on "$host" sh -c "cat >/etc/$vm.xml; sync /etc/$vm.xml /etc" <"$WORK/stock.xml"; done
    on node1 cibadmin --modify --allow-create --xml-text "<configuration><resources><primitive id='$vm.old' class='ocf' provider='heartbeat' type='VirtualDomain'>
        <instance_attributes id='$vm-i'><nvpair id='$vm-c' name='config' value='/etc/$vm.xml'/></instance_attributes>
        <operations><op id='$vm-s' name='start' interval='0' timeout='90s'/></operations></primitive></resources>
        <constraints><rsc_location id='stock-on-node1' rsc='$vm.old' node='node1' score='1000'/></constraints></configuration>"
    lab wait guest "$vm"
    until_true 60 "hactl sees $vm" rests_on "$vm" node1
    until_true 120 "Pacemaker is at rest" pacemaker_rests
    WORDS=(hactl import-virtualdomain)
}
after_virtualdomain() {
    exists "stock$ROUND" || fail "the VM was not imported"
    rests_on "stock$ROUND" node1 >/dev/null || broken "the VM has left node1"
    assert_no_restart "stock$ROUND"
    ! on node1 crm_attribute --query --name stop-orphan-resources &>/dev/null || fail "stop-orphan-resources is still set"
    expect 0 on node1 cibadmin --query --xpath "//rsc_location[@id='stock-on-node1'][@rsc='stock$ROUND']"
    expect 0 on node1 cibadmin --delete --xpath "//rsc_location[@id='stock-on-node1']"
    remove_vm "stock$ROUND"
}

# ---- changes ----

before_move() {
    if [[ $(image_of mover vda) == /srv/vms/a/* ]]; then TARGET=/srv/vms/b; else TARGET=/srv/vms/a; fi
    WORDS=(hactl storage move mover --to "$TARGET" --remove-source)
}
after_move() { [[ $(image_of mover vda) == "$TARGET"/* && $(image_of mover vdb) == "$TARGET"/* ]] || fail "not both disks are in $TARGET"; }

size_mib() { on node1 virsh domblkinfo mover vda | awk '/Capacity/ { print $2 / 1048576 }'; }
before_grow() { SIZE_MIB=$(size_mib) WORDS=(hactl vm disk grow mover vda +1M); }
after_grow() { (($(size_mib) == SIZE_MIB + 1)) || fail "the disk has grown from $SIZE_MIB to $(size_mib) MiB"; }

count() { hactl vm devices plug --json | jq ".$1 | length"; }
after_device() { (($(count "$1") == DEVICES + 1)) || [[ $2 == cancelled && $(count "$1") == "$DEVICES" ]] || fail "the VM has $(count "$1") $1, and had $DEVICES"; }
before_disk_add() { DEVICES=$(count disks) WORDS=(hactl vm disk add plug 1M --pool vms --bus scsi); }
after_disk_add() { after_device disks "$1"; }
before_nic_add() { DEVICES=$(count interfaces) WORDS=(hactl vm nic add plug br-guest); }
after_nic_add() { after_device interfaces "$1"; }

before_remove() {
    expect 0 hactl vm create "old$ROUND" --disk 1M --disk 1M --stopped "${SMALL[@]}"
    WORDS=(hactl vm remove "old$ROUND" --remove-disks --yes)
}
after_remove() {
    [[ $1 == cancelled ]] || ! exists "old$ROUND" || fail "the VM was not removed"
    after_new "old$ROUND" cancelled
}
before_rename() {
    add_writer node1 "old$ROUND" '' --stopped
    WORDS=(hactl vm rename "old$ROUND" "renamed$ROUND")
}
after_rename() { expect 0 hactl vm remove "renamed$ROUND"; }

# ---- snapshots ----

before_snapshot() { # WORD...
    bring snap "$VICTIM"
    [[ $1 == create ]] || expect 0 hactl snapshot create snap s
    WORDS=(hactl snapshot "$@" snap s)
}
after_snapshot() {
    until_true 180 "snap runs" at_rest snap
    [[ ! $(snapshots_of snap '.state == "creating" or .state == "deleting"') ]] || fail "a snapshot is unfinished"
    [[ ! $(snapshots_of snap) ]] || expect 0 hactl snapshot delete snap s
    await_writes snap
    assert_records snap vda
    [[ $FAULT == power ]] || assert_no_restart snap
}
before_snapshot_create() { before_snapshot create; }
after_snapshot_create() { after_snapshot; }
before_snapshot_delete() { before_snapshot delete; }
after_snapshot_delete() {
    [[ ! $(snapshots_of snap) ]] || fail "the snapshot was not deleted"
    after_snapshot
}
before_snapshot_revert() { before_snapshot revert --yes; }
after_snapshot_revert() { # it discards writes and restarts the VM, so the count begins anew
    local vm
    until_true 180 "snap runs" at_rest snap
    for vm in mover plug; do assert_no_restart "$vm" && assert_records "$vm" vda; done
    lab ticks reset
    SINCE=$(lab ticks now)
    after_snapshot
}

# ---- others ----

has_pool() { hactl pool list --json | jq -e 'any(.pools[]; .named.name == "extra")' >/dev/null; }
before_pool_add() {
    ! has_pool || expect 0 hactl pool remove extra
    WORDS=(hactl pool add extra --dir /srv/vms/extra)
}
after_pool_add() { has_pool || fail "the pool was not added"; }
before_pool_remove() {
    has_pool || expect 0 hactl pool add extra --dir /srv/vms/extra
    WORDS=(hactl pool remove extra)
}
after_pool_remove() { ! has_pool || fail "the pool was not removed"; }
before_report() { WORDS=(hactl report "$VICTIM" --since 1m --output "/root/report$ROUND.tar.gz"); }
after_report() { [[ $1 == cancelled ]] || expect 0 on "$VICTIM" tar -tzf "/root/report$ROUND.tar.gz"; }
