# shellcheck shell=bash
# Guests of the whole machines: the tiny guest as type='kvm', writing numbered records to a disk on NFS or on iSCSI.

MACHINE_KERNEL=/var/lib/libvirt/boot/tiny
MACHINE_LUNS=2

machine_guest() {
    local verb=${1-}
    shift || true
    case $verb in
        build) guest_build ;;
        xml) machine_guest_xml "$@" ;;
        verify) machine_guest_verify "$@" ;;
        image) guest_image hactl.slow=1 "$@" ;;
        *) die "guest: build, xml NAME, image FILE or verify NAME FILE" ;;
    esac
}

machine_guest_xml() {
    local name=${1-} disk=nas memory=16 fill=0 number kernel host source
    lab_load
    [[ $name =~ ^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,38}$ ]] || die "guest xml: '$name' is not a valid guest name"
    shift
    while (($#)); do
        case $1 in
            --kind) [[ ${2-} == tiny ]] || die "guest xml: whole machines only run --kind tiny" ;;
            --disk) disk=${2:?} ;;
            --memory) memory=${2:?} ;;
            --fill) fill=${2:?} ;;
            *) die "guest xml: option '$1' is not available on whole machines" ;;
        esac
        shift 2
    done
    [[ $memory$fill =~ ^[0-9]+$ ]] || die "guest xml: --memory and --fill take a number of MiB"
    ((fill + 8 <= memory)) || die "guest xml: --memory must be at least 8 MiB more than --fill"
    case $disk in
        nas) source=$(machine_nfs_disk "/srv/vms/$name.qcow2") ;;
        squash) source=$(machine_nfs_disk "/srv/squash/$name.qcow2") ;;
        iscsi) source=$(machine_iscsi_disk "$name") ;;
        /*) source="<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$disk/$name.qcow2'/>" ;;
        *) die "guest xml: on whole machines --disk is nas, squash, iscsi, or the directory that has NAME.qcow2" ;;
    esac
    number=$(guest_number "$name")
    kernel=$(guest_build)/tiny
    for host in $(lab_nodes); do
        host_run "$host" sh -c "cat >$MACHINE_KERNEL" <"$kernel" || die "the guest's kernel can't be copied to $host"
    done
    cat <<END
<domain type='kvm'>
  <name>$name</name>
  <uuid>$(uuid_of "guest/$name")</uuid>
  <memory unit='MiB'>$memory</memory>
  <os>
    <type arch='x86_64' machine='pc-i440fx-7.2'>hvm</type>
    <kernel>$MACHINE_KERNEL</kernel>
    <cmdline>hactl.name=$name hactl.address=10.72.1.$((1 + number)) hactl.recorder=$RECORDER_ADDRESS hactl.off=1 hactl.slow=1 hactl.records=1 hactl.fill=$fill</cmdline>
  </os>
  <features><acpi/><apic/></features>
  <devices>
    $source
      <target dev='vda' bus='virtio'/>
    </disk>
    <interface type='bridge'>
      <mac address='$(printf '52:54:00:68:00:%02x' "$number")'/>
      <source bridge='br-guest'/>
      <model type='rtl8139'/>
      <rom enabled='no'/>
    </interface>
    <serial type='file'><source path='/var/log/libvirt/qemu/$name-serial.log' append='on'/></serial>
    <controller type='usb' model='none'/>
    <memballoon model='none'/>
  </devices>
</domain>
END
}

machine_nfs_disk() { # FILE: created on the server if it is not there, with the owner of its directory
    local empty=$LAB_DIR/disk/empty.qcow2
    [[ -e $empty ]] || qemu-img create -q -f qcow2 "$empty" 64M
    # shellcheck disable=SC2016
    host_run storage sh -ec '[ ! -e "$1" ] || exit 0; umask 077; cat >"$1"; chown --reference="${1%/*}" "$1"' - "$1" <"$empty" ||
        die "$1 can't be created on the storage server"
    echo "<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$1'/>"
}

machine_iscsi_disk() { # NAME: the guest keeps its LUN
    local file=$LAB_DIR/luns/$1 lun
    if [[ ! -e $file ]]; then
        lun=$(($(find "$LAB_DIR/luns" -type f | wc -l) + 1))
        ((lun <= MACHINE_LUNS)) || die "guest xml: all $MACHINE_LUNS LUNs of the storage server are in use"
        ((lun > 1)) || machine_each machine_iscsi_login >&2
        echo "$lun" >"$file"
    fi
    echo "<disk type='block' device='disk'><driver name='qemu' type='raw' cache='none' io='native'/><source dev='$(machine_lun_path "$(<"$file")")'/>"
}

machine_lun_path() { printf '/dev/disk/by-id/dm-uuid-mpath-360000000000000000e00000000010%03x\n' "$1"; } # tgt's WWIDs

machine_iscsi_login() {
    host_run "$1" sh -e >>"$LAB_DIR/log/$1" 2>&1 <<END || die "$1 can't log in to the iSCSI target: $(tail -n 3 "$LAB_DIR/log/$1")"
printf 'defaults {\n    find_multipaths yes\n    no_path_retry queue\n}\n' >/etc/multipath.conf
systemctl restart multipathd
sed -i 's/^node.startup = manual/node.startup = automatic/' /etc/iscsi/iscsid.conf
for portal in 10.73.0.100 10.73.0.101; do iscsiadm -m discovery -t sendtargets -p \$portal; done
iscsiadm -m node --loginall=automatic
END
    wait_until 300 host_run "$1" sh -c "udevadm settle; test -e $(machine_lun_path 1) -a -e $(machine_lun_path 2)" </dev/null ||
        die "the multipath devices do not appear on $1"
}

# verify NAME FILE [HOST]: FILE is the guest's disk on the storage server, or on HOST. Every record that the recorder has seen acknowledged
# must be in it, as written by the boot that acknowledged it. Prints their number.
machine_guest_verify() {
    local name=${1-} file=${2-} work format=raw missing
    lab_load
    [[ $file ]] || die "guest verify: give the guest's name and its disk file on the storage server"
    [[ $file != *.qcow2 ]] || format=qcow2
    work=$LAB_DIR/run/verify-$name
    mkdir -p "$work"
    # The recorder is asked first: the guest may go on writing, but it only appends.
    ticks_ask json 0 | jq -r --arg name "$name" '.guests[] | select(.name == $name) | .boot_ids[] | select(.records)
        | "\(.id) \(range(.records.first; .records.last + 1))"' | sort >"$work/acknowledged"
    [[ -s $work/acknowledged ]] || die "guest verify: $name has not acknowledged any write"
    host_run "${3:-storage}" head -c "$([[ $format == qcow2 ]] && echo 80M || echo 16M)" "$file" </dev/null >"$work/image" || die "guest verify: $file can't be read on ${3:-the storage server}"
    qemu-img convert -f "$format" -O raw "$work/image" "$work/raw"
    tr -d '\0' <"$work/raw" | sort >"$work/written"
    missing=$(comm -23 "$work/acknowledged" "$work/written")
    [[ -z $missing ]] || die "guest verify: $file lacks $(wc -l <<<"$missing") acknowledged records (boot, number): $(head -n 5 <<<"$missing" | paste -sd,)"
    wc -l <"$work/acknowledged"
}
