# shellcheck shell=bash
# The parts `nfs3`, `smb`, `cephfs`, `gfs2` and `ocfs2` of machines.sh: a drain and a power cut on each kind of shared file system.
# shellcheck disable=SC2016,SC2034 # scripts for the machines are in single quotes; machines.sh reads the variables

DISK+=([nlm1]=/srv/hactl/nlm [nolock1]=/srv/hactl/nolock [smb1]=/srv/smb [ceph1]=/srv/cephfs [gfs1]=/srv/gfs2 [ocfs1]=/srv/ocfs2)

has_pool() { hactl pool list --json | jq -e --arg name "$1" 'any(.pools[]; .named.name == $name)' >/dev/null; }
install_on_hosts() { # PACKAGE...
    local host pids=()
    for host in $(hosts); do
        on "$host" env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "$@" >"$WORK/apt-$host" 2>&1 </dev/null &
        pids+=($!)
    done
    for host in "${pids[@]}"; do wait "$host" || fail "cannot install $*: $(tail -n 5 "$WORK"/apt-*)"; done
}
mount_by_fstab() { # SOURCE DIRECTORY TYPE OPTIONS
    local host
    for host in $(hosts); do
        expect 0 on "$host" sh -ec 'mkdir -p "$2"; ! mountpoint -q "$2" || umount --lazy "$2"
            sed -i "\, $2 ,d" /etc/fstab; echo "$* 0 0" >>/etc/fstab; mount "$2"' - "$@"
    done
}
# check_says TEXT...: each is a pattern for the report without its line breaks.
check_says() {
    local text
    { hactl check || true; } | tr -s ' \n' ' ' >"$WORK/check"
    for text; do grep -q -- "$text" "$WORK/check" || return; done
}
is_waiting() { { hactl vm show "$1" || true; } | tr -s ' \n' ' ' | grep 'waiting for an image lock'; }

# Afterward FROM and TO have changed places.
drain_once() {
    expect 0 hactl drain "$FROM"
    all_on "$TO" || fail "the drain left VMs on $FROM"
    say "drain: $(seconds_since "$SINCE") s, longest gap between ticks $(longest_gap_ms) ms"
    expect 0 hactl undrain "$FROM"
    assert_intact 0
    ADMIN=$FROM FROM=$TO TO=$ADMIN
    until_true 300 "$TO can take all VMs" can_drain
    until_true 900 "both hosts can be fenced" can_fence
}
is_locked_for() { on "$1" sh -c '! timeout 60 qemu-img check -q "$1" 2>/tmp/said && grep "lock" /tmp/said' - "${DISK[$2]}/$2.qcow2"; } # HOST VM
cut_power() { # The host stays off: by booting it would release its locks.
    SINCE=$(lab ticks now) FIRST_EVENT=$(last_event)
    lab power off "$FROM" --hold
}
recover() {
    await_restarts "power cut"
    [[ $(fenced_after_s "$FROM") ]] || broken "the VMs were restarted although $FROM was not fenced"
    mend
    assert_intact 1
}
drop_pool() { # POOL VM
    expect 0 hactl vm stop "$2" --force
    expect 0 hactl vm remove "$2" --remove-disks --yes
    expect 0 hactl pool remove "$1"
}
drop_mount() { # DIRECTORY
    local host
    for host in $(hosts); do expect 0 on "$host" sh -ec 'sed -i "\, $1 ,d" /etc/fstab; umount --lazy "$1"' - "$1"; done
}

# ---- NFSv3, with and without network locks ----

add_nfs3_pools() {
    expect 0 on storage sh -ec 'for dir in /srv/nlm /srv/nolock; do
        mkdir -p $dir; grep -q $dir /etc/exports || echo "$dir 10.73.0.0/16(rw,sync,no_subtree_check,no_root_squash)" >>/etc/exports
    done; exportfs -r'
    has_pool nlm || expect 0 hactl pool add nlm --nfs storage:/srv/nlm --options vers=3
    has_pool nolock || expect 0 hactl pool add nolock --nfs storage:/srv/nolock --options vers=3,nolock
}

part_nfs3() {
    local booted
    mend
    add_nfs3_pools
    begin nlm1 nolock1
    until_true 300 "check says how long the locks last" check_says '/srv/hactl/nlm on [^:]* uses NFSv3 with network locks' \
        '/srv/hactl/nolock on [^:]* keeps locks local'
    drain_once
    # Debian 13's lockd holds the locks, but answers another host's test of them with "unlocked".
    if ! is_locked_for "$TO" nlm1; then
        expect 0 on "$TO" qemu-img info "${DISK[nlm1]}/nlm1.qcow2" # not a timeout, and not a missing mount
        expect 0 on storage sh -c 'grep ":$(stat -c %i /srv/nlm/nlm1.qcow2) " /proc/locks'
        say "the server does not show the locks of nlm1 to $TO"
        cut_power
        recover
        return
    fi
    cut_power
    until_true 540 "nolock1 has been restarted" restarted nolock1
    until_true 300 "nlm1 waits for its lock" is_waiting nlm1
    ! restarted nlm1 || broken "nlm1 was started although its image was locked"
    booted=$(seconds_since "$SINCE")
    say "$FROM is switched on after $booted s"
    mend
    until_true 540 "nlm1 has been restarted" restarted nlm1
    say "nolock1 ran again after $(restarted_after_s nolock1 "$SINCE") s, and nlm1 after $(restarted_after_s nlm1 "$SINCE") s"
    assert_intact 1
}

# ---- SMB ----

smb_up() {
    expect 0 on storage sh -ec 'mkdir -p /srv/smb
        grep -q "^\[vms]" /etc/samba/smb.conf || printf "[vms]\npath = /srv/smb\nread only = no\n" >>/etc/samba/smb.conf
        id vms || useradd vms
        chown vms /srv/smb
        printf "lab\nlab\n" | smbpasswd -s -a vms
        systemctl restart smbd'
    install_on_hosts cifs-utils
}
SMB_OPTIONS=username=vms,password=lab,uid=libvirt-qemu,gid=libvirt-qemu

part_smb() {
    local host
    mend
    smb_up
    mount_by_fstab //storage/vms /srv/smb cifs "$SMB_OPTIONS,_netdev"
    # When a second host has the image open, as in a migration, the server enforces QEMU's locks against QEMU itself.
    expect 0 on node1 truncate -s 1M /srv/smb/probe
    expect 1 on node2 sh -c 'exec 3</srv/smb/probe; ssh node1 "qemu-io -t none -f raw -c \"write 0 512\" /srv/smb/probe"'
    expect_out 'write failed'
    expect 0 on node1 rm /srv/smb/probe
    expect 5 hactl pool add smb --dir /srv/smb
    expect_err 'nobrl and hard'
    mount_by_fstab //storage/vms /srv/smb cifs "$SMB_OPTIONS,nobrl,hard,_netdev"
    for host in $(hosts); do
        expect 0 on "$host" sh -ec 'echo "shared_filesystems = [\"/srv/smb\"]" >>/etc/libvirt/qemu.conf; systemctl restart libvirtd'
    done
    expect 0 hactl pool add smb --dir /srv/smb
    begin smb1
    until_true 300 "check says how long a failover waits" check_says 'the SMB mount /srv/smb on [^:]*: the server waits'
    drain_once
    cut_power
    recover
    drop_pool smb smb1
    drop_mount /srv/smb
    for host in $(hosts); do
        expect 0 on "$host" sh -ec 'sed -i /^shared_filesystems/d /etc/libvirt/qemu.conf; systemctl restart libvirtd'
    done
}

# ---- CephFS, with the kernel's client ----

cephfs_up() {
    lab server ceph-mon ceph-osd ceph-mds
    on server test -e /var/tmp/ceph/conf || expect 0 ceph_up server 10.73.0.254
    expect 0 on server env CEPH_CONF=/var/tmp/ceph/conf sh -ec '! ceph fs get vms || exit 0
        for pool in data metadata; do ceph osd pool create $pool 8; done
        ceph fs new vms metadata data
        mkdir -p /var/lib/ceph/mds/ceph-a
        ceph auth get-or-create mds.a mon "allow profile mds" osd "allow rwx" mds allow >>/var/tmp/ceph/keys
        ceph-mds -i a </dev/null >/dev/null 2>&1
        ceph fs authorize vms client.hosts / rw'
    until_true 120 "the MDS is active" eval 'ceph_on server ceph mds stat | grep up:active'
}

part_cephfs() {
    mend
    cephfs_up
    mount_by_fstab 10.73.0.254:6789:/ /srv/cephfs ceph "name=hosts,secret=$(ceph_on server ceph auth get-key client.hosts),_netdev"
    expect 0 hactl pool add cephfs --dir /srv/cephfs
    begin ceph1
    until_true 300 "check says how long a failover waits" check_says 'the CephFS mount /srv/cephfs on [^:]*: Ceph keeps'
    drain_once
    expect 0 is_locked_for "$TO" ceph1
    cut_power
    recover
    drop_pool cephfs ceph1
    drop_mount /srv/cephfs
}

# ---- GFS2 and OCFS2, on a LUN, with the admin's clones ----

make_lun() { # NUMBER: prints its device
    local host device=/dev/disk/by-id/dm-uuid-mpath-360000000000000000e0000000001000$1
    lab guest xml lun1 --disk iscsi >/dev/null # logs in
    on storage sh -ec 'tgtadm --lld iscsi --op show --mode target | grep -q "/srv/luns/$1" || {
        truncate -s 512M "/srv/luns/$1"
        tgtadm --lld iscsi --op new --mode logicalunit --tid 1 --lun "$1" --backing-store "/srv/luns/$1"; }' - "$1"
    for host in $(hosts); do on "$host" test -e "$device" || expect 0 on "$host" iscsiadm -m session --rescan; done
    for host in $(hosts); do until_true 300 "$host has the LUN" on "$host" test -e "$device"; done
    echo "$device"
}

has_resource() { on "$ADMIN" cibadmin --query --xpath "//clone[@id='$1']" &>/dev/null; }
add_clone() { # NAME PROVIDER AGENT [PARAMETER=VALUE...]
    local pair parameters=''
    for pair in "${@:4}"; do parameters+="<nvpair id='$1-${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
    has_resource "$1-clone" || expect 0 on "$ADMIN" cibadmin --modify --allow-create --scope configuration --xml-text "<configuration><resources>
        <clone id='$1-clone'><meta_attributes id='$1-meta'><nvpair id='$1-interleave' name='interleave' value='true'/></meta_attributes>
        <primitive id='$1' class='ocf' provider='$2' type='$3'><instance_attributes id='$1-parameters'>$parameters</instance_attributes>
        <operations><op id='$1-start' name='start' interval='0' timeout='180s'/><op id='$1-stop' name='stop' interval='0' timeout='180s'/>
        <op id='$1-monitor' name='monitor' interval='120s' timeout='120s' on-fail='fence'/></operations></primitive></clone></resources>
        <constraints>$([[ $1 == dlm ]] || echo "<rsc_order id='$1-order' first='dlm-clone' then='$1-clone'/>
        <rsc_colocation id='$1-with' rsc='$1-clone' with-rsc='dlm-clone' score='INFINITY'/>")</constraints></configuration>"
}
drop_clone() { # NAME
    expect 0 on "$ADMIN" sh -ec 'crm_resource --resource "$1-clone" --meta --set-parameter target-role --parameter-value Stopped --wait
        cibadmin --delete-all --force --xpath "//constraints/*[starts-with(@id, \"$1-\")]" || true
        cibadmin --delete --xpath "//clone[@id=\"$1-clone\"]"' - "$1"
}

dlm_up() { # PACKAGE: of the file system's tools. Pacemaker starts DLM, so the packages' own services stay off.
    local host
    for host in $(hosts); do expect 0 on "$host" systemctl mask dlm.service o2cb.service ocfs2.service; done
    install_on_hosts dlm-controld "$1"
    # dlm_controld gives udev 10 s for the module's devices, which is too little on an emulated host that has just booted.
    for host in $(hosts); do expect 0 on "$host" sh -c 'echo dlm >/etc/modules-load.d/dlm.conf && sync'; done
    add_clone dlm pacemaker controld
    for host in $(hosts); do until_true 300 "DLM runs on $host" on "$host" dlm_tool status; done
}

# With Debian 13's DLM as it is installed, the file system would hang for ever after the power cut.
refused_until_mended() { # ARGUMENT...
    local host remedy
    for host in $(hosts); do on "$host" sh -c 'rm -f /usr/lib/*/libstonithd.so.26'; done
    expect 5 hactl "$@"
    expect_err dlm_stonith
    remedy=$(tr -s ' \n' ' ' <"$WORK/err" | grep -o "ln -s [^']*" | head -n 1)
    for host in $(hosts); do expect 0 on "$host" sh -c "$remedy && sync"; done
}

cluster_file_system() { # TYPE VM DEVICE
    local host
    add_clone "$1" heartbeat Filesystem "device=$3" "directory=/srv/$1" "fstype=$1"
    for host in $(hosts); do until_true 400 "$host has the mount" on "$host" mountpoint "/srv/$1"; done
    [[ $HACTL_LAB_RELEASE != trixie ]] || refused_until_mended pool add "$1" --clone "$1-clone"
    expect 0 hactl pool add "$1" --clone "$1-clone"
    begin "$2"
    until_true 300 "check says how long a failover waits" check_says "mount /srv/$1 on [^:]*: DLM ends"
    drain_once
    expect 0 on "$TO" crm_resource --wait # standby has stopped the clones there
    expect 0 is_locked_for "$TO" "$2"
    cut_power
    recover
    for host in $(hosts); do until_true 400 "$host has the mount" on "$host" mountpoint "/srv/$1"; done
    drop_pool "$1" "$2"
    drop_clone "$1"
    drop_clone dlm
}

part_gfs2() {
    local device
    mend
    device=$(make_lun 4)
    dlm_up gfs2-utils
    has_resource gfs2-clone || expect 0 on "$ADMIN" mkfs.gfs2 -O -K -p lock_dlm -t prod:vms -j 2 -J 16 "$device"
    cluster_file_system gfs2 gfs1 "$device"
}

part_ocfs2() {
    local device
    mend
    device=$(make_lun 5)
    dlm_up ocfs2-tools
    has_resource ocfs2-clone ||
        expect 0 on "$ADMIN" sh -c 'yes | mkfs.ocfs2 --force --nodiscard --cluster-stack=pcmk --cluster-name=prod -N 2 -J size=16M "$1"' - "$device"
    cluster_file_system ocfs2 ocfs1 "$device"
}
