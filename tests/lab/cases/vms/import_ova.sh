#!/bin/bash
# What `vm import`, virt-install and virt-v2v produce starts and migrates with the real libvirt. virt-install is the real one.
# virt-v2v replays its recorded output (tests/unit/support/imports), because a conversion takes seven minutes in software emulation.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-importova}
source "$(dirname "$0")/../common/lib.sh"
HOSTS=2
cleanup() { lab down >/dev/null; }

in_node1() { on node1 sh -ec "cd /root; $1"; }
import() { on node1 env PATH=/root/bin:/usr/sbin:/usr/bin REPLAY="/root/$RECORDED" REPLAY_CASE="${CASE:-local}" hactl vm import "$@"; }
traces() { in_node1 'ls -A -I .hactl-heartbeat /srv/vms /srv/squash; ls -d /var/tmp/hactl-import-* 2>/dev/null || :'; }
refused() { # STATUS TEXT ARGUMENT...
    local before
    before=$(traces)
    expect "$1" import "${@:3}"
    expect_err "$2"
    [[ $(traces) == "$before" ]] || fail "'vm import ${*:3}' left something behind: $(traces)"
}
put_image() { # NAME PATH: a disk with the tiny guest
    lab guest image "$WORK/image" --name "$1"
    in_node1 "cat >$2" <"$WORK/image"
}
pack() { # NAME: /root/NAME.ova
    put_image "$1" image
    in_node1 "qemu-img convert -O vmdk -o subformat=streamOptimized image erp-disk1.vmdk
        qemu-img create -q -f vmdk -o subformat=streamOptimized erp-disk2.vmdk 16M; tar -cf $1.ova erp.ovf erp-disk?.vmdk"
}
boots_and_migrates() { # VM
    lab wait guest "$1"
    expect 0 hactl migrate "$1" --to "$(other_than "$(vm_node "$1")")"
    assert_no_restart "$1"
}
live_xml() { on "$(vm_node "$1")" virsh dumpxml "$1"; }
networks=(--network 'VM Network=br-guest' --network DMZ=br-guest)

lab down >/dev/null
HACTL_LAB_HOST_DISK_MIB=3072 lab up --hosts "$HOSTS" --package "$(package)" --also virtinst
until_true 240 "every hactld reports and one leads" hactl_ready
tar -C "$CASES/../../unit/support/imports" -c . | in_node1 'tar -x; mkdir bin; mv virt-v2v bin; ln -s /bin/true bin/nbdkit; ln -s /bin/true bin/nbdcopy'
expect 0 hactl pool add vms --dir /srv/vms
expect 0 hactl pool add squash --dir /srv/squash
mark_ticks

say "an OVA goes to a pool with root_squash, stays stopped, and then starts with its MAC address"
RECORDED=debian12
pack erp
on node1 setpriv --reuid=libvirt-qemu --regid=libvirt-qemu --clear-groups mkdir -m 777 /srv/squash/tmp
refused 5 root_squash /root/erp.ova --pool vms "${networks[@]}" --tmpdir /srv/squash/tmp
CASE=checksum refused 1 "does not match" /root/erp.ova --pool vms "${networks[@]}"
expect 0 import /root/erp.ova --pool squash "${networks[@]}" --memory 32M
expect_out "is stopped"
refused 5 "already exists" /root/erp.ova --pool squash "${networks[@]}"
expect 0 hactl vm start erp
boots_and_migrates erp
grep -q "00:50:56:8a:11:22" <<<"$(live_xml erp)" || fail "erp has lost its MAC address"
hactl events erp | grep -q added || fail "no event says that erp was added"
expect 0 hactl vm stop erp

say "the same with Debian 13's output, and a disk image alone"
RECORDED=debian13
pack crm
expect 0 import /root/crm.ova --name crm --pool vms "${networks[@]}" --memory 32M --start
expect_err "00:50:56:8a:11:22"
boots_and_migrates crm
RECORDED=debian12
put_image dc1 image
in_node1 'qemu-img convert -O vhdx image dc1.vhdx'
CASE=disk expect 0 import /root/dc1.vhdx --pool vms --network br-guest --memory 32M --start
boots_and_migrates dc1

say "virt-install's two definitions with a pool volume: the VM boots from its disk, with the ISO in the drive"
put_image web1 /srv/vms/web1.qcow2
put_image files /srv/vms/erp12-sda
in_node1 'qemu-img create -q -f qcow2 /srv/vms/erp12-sdb 1M; truncate -s 1M /srv/vms/install.iso
    virsh -q pool-create-as images dir --target /srv/vms
    virt-install --name web1 --memory 32 --osinfo debian11 --network bridge=br-guest --graphics none --cdrom /srv/vms/install.iso \
        --disk source.pool=images,source.volume=web1.qcow2,driver.type=qcow2 --print-xml | grep -v -e "<uuid>" -e "<mac " >web1.xml
    printf "version: 1\nvms:\n  web1:\n    xml: web1.xml\n    running: yes\n" >cluster.yaml'
expect 0 hactl vm add --check /root/web1.xml
expect 0 hactl apply -f /root/cluster.yaml
boots_and_migrates web1
grep -q /srv/vms/install.iso <<<"$(live_xml web1)" || fail "web1 has no ISO"
expect 0 hactl apply -f /root/cluster.yaml
expect_out "nothing to change"

say "the domain that virt-v2v -o libvirt defines is taken over, but not while it runs"
in_node1 "sed \"s/'kvm'/'qemu'/; s/>erp12</>files</; s/393216/32768/; s/bridge='[^']*'/bridge='br-guest'/; /vsock\|<mac /d\" \
    debian12/virt-v2v-libvirt.xml | virsh -q define /dev/stdin; virsh -q start files --paused"
expect 5 hactl vm add --from-libvirt files
expect_err "virsh shutdown files"
on node1 virsh -q destroy files
expect 0 hactl vm add --from-libvirt files
boots_and_migrates files
assert_once
