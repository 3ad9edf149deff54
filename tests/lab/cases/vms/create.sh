#!/bin/bash
# `vm create` with the real virt-install: a VM from an image boots and migrates, bad input and Ctrl-C leave nothing behind, and
# `vm remove --remove-disks` deletes only what is the VM's alone.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-create}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/jobs_lib.sh"
HOSTS=2 VICTIM=node1
cleanup() { lab down >/dev/null; }

in_node1() { on node1 sh -ec "cd /root; $1"; }
create() { hactl vm create "$@" --memory 32M --vcpu 1; }
traces() { in_node1 'ls /srv/vms /srv/squash; ls -d /tmp/hactl-seed* 2>/dev/null || :; virsh pool-list --all --name'; }
refused() { # STATUS TEXT ARGUMENT...
    expect "$1" create "${@:3}"
    expect_err "$2"
    [[ $(grep -vc 'waiting for' "$WORK/err") == 1 ]] || fail "not one line: $(<"$WORK/err")"
    [[ $(traces) == "$before" ]] || fail "'vm create ${*:3}' left something behind: $(traces)"
}
no_warning() { ! grep warning "$WORK/err" || fail "there is a warning"; }
gone() { on node1 test ! -e "$1" || fail "$1 still exists"; }
there() { on node1 test -e "$1" || fail "$1 was deleted"; }
# with_copy_hook SHELL ARGUMENT...: vm create, with a qemu-img that runs SHELL after it has copied an image.
with_copy_hook() {
    # shellcheck disable=SC2016
    printf '#!/bin/sh\n/usr/bin/qemu-img "$@" || exit\n[ "$1" != convert ] || { %s; }\n' "$1" |
        in_node1 'mkdir -p hook; cat >hook/qemu-img; chmod +x hook/qemu-img'
    on node1 env PATH=/root/hook:/usr/sbin:/usr/bin hactl vm create "${@:2}" --memory 32M
}

lab down >/dev/null
lab up --hosts "$HOSTS" --package "$(package)" --also virtinst --also cloud-image-utils
until_true 240 "every hactld reports and one leads" hactl_ready
lab guest image "$WORK/web1.qcow2"
in_node1 'cat >cloud.img' <"$WORK/web1.qcow2"
in_node1 'ssh-keygen -q -t ed25519 -N "" -f key; mkdir cd; echo x >cd/x; genisoimage -quiet -o install.iso cd; cp install.iso drivers.iso
    printf "#cloud-config\npassword: secret\n" >good.yaml; printf "#cloud-config\na: [\n" >bad.yaml'
image=(--image /root/cloud.img)

say "bad input"
before=$(traces)
refused 4 "pool add" a "${image[@]}"
expect 0 hactl pool add vms --dir /srv/vms
before=$(traces)
refused 5 "not valid YAML" a "${image[@]}" --cloud-init /root/bad.yaml
refused 5 "private key" a "${image[@]}" --ssh-key /root/key
refused 5 "unknown operating system" a "${image[@]}" --os debian99
refused 5 "br-guest" a "${image[@]}" --network br9
refused 5 "at least --disk 16M" a "${image[@]}" --disk 8M
refused 5 "not enough space" a "${image[@]}" --cloud-init /root/good.yaml --disk 16M --disk 1M --disk 60T
refused 4 "nowhere" a "${image[@]}" --group nowhere
refused 2 "invalid VM name" a/b "${image[@]}"
expect 0 create a "${image[@]}" --ssh-key /root/key.pub --dry-run
expect_out "machine='pc-q35-[0-9]"
for signal in INT TERM; do
    expect 130 with_copy_hook "kill -$signal \$PPID" a "${image[@]}" --disk 16M --disk 1M --cloud-init /root/good.yaml
    expect_err "was not created"
done
[[ $(traces) == "$before" ]] || fail "--dry-run or Ctrl-C left something behind: $(traces)"

say "a second admin takes the name during the copy"
expect 5 with_copy_hook 'hactl vm create a --disk 1M --memory 32M --stopped >&2' a "${image[@]}"
expect_err "already exists"
expect 0 hactl vm remove a --remove-disks --yes
[[ $(traces) == "$before" ]] || fail "a refused VM left something behind: $(traces)"

say "a VM from an image boots and migrates"
expect 0 hactl pool add squash --dir /srv/squash
expect 0 create web1 "${image[@]}" --pool squash --disk 32M --disk 8M --ssh-key /root/key.pub --user anna
no_warning
lab wait guest web1
[[ $(on node1 stat -c %a /srv/squash/web1-seed.iso) == 600 ]] || fail "others can read the seed"
hactl check >"$WORK/check" || true
! grep -e web1 -e /srv/squash "$WORK/check" | grep -iE 'warn|error' || fail "check objects to web1: $(<"$WORK/check")"
expect 0 hactl vm disk add web1 8M --pool squash
[[ $(hactl vm list --pending) != *web1* ]] || fail "web1 waits for a restart after a new disk"
mark_ticks
expect 0 hactl migrate web1
lab wait guest web1
assert_no_restart web1
before=$(traces)
refused 5 "already exists" web1 "${image[@]}" --pool vms

say "installers"
expect 0 create 'R&D 1' --iso /root/install.iso --os win2k22 --drivers /root/drivers.iso --disk 8M --pool vms --json
expect_out '"verb" *: *"vm create"'
expect 0 create second --iso /srv/vms/R_D_1-installer.iso --os linux2022 --disk 8M --pool vms --network none
no_warning
expect 0 hactl migrate 'R&D 1'
[[ -z $(on node1 virsh pool-list --all --name) ]] || fail "virt-install has defined a storage pool"

say "removal"
expect 5 hactl vm remove web1 --remove-disks --yes
expect_err "stop it first"
expect 0 hactl vm stop web1
expect 0 hactl vm stop 'R&D 1' second --force
expect 0 hactl snapshot create web1 first
expect 5 hactl vm remove web1 --remove-disks --yes
expect_err "has snapshots"
expect 0 hactl snapshot delete web1 first
expect 5 hactl vm remove web1 --remove-disks <<<no
there /srv/squash/web1-vda.qcow2
expect 0 hactl vm remove web1 --remove-disks <<<web1
for file in vda.qcow2 vdb.qcow2 vdc.qcow2 seed.iso; do gone "/srv/squash/web1-$file"; done

in_node1 'qemu-img create -q -f qcow2 -F qcow2 -b R_D_1-vda.qcow2 /srv/vms/clone.qcow2'
on node2 virsh define /dev/stdin >/dev/null <<END
<domain type='qemu'><name>outsider</name><memory unit='MiB'>8</memory><os><type>hvm</type></os><devices>
<disk device='cdrom'><source file='/srv/vms/R_D_1-drivers.iso'/><target dev='hda'/></disk></devices></domain>
END
expect 0 hactl vm remove 'R&D 1' --remove-disks --yes
expect_out "installer.iso: VM second uses it"
expect_out "drivers.iso: the libvirt domain outsider on node2 uses it"
expect_out "vda.qcow2: the image /srv/vms/clone.qcow2 uses it"
expect 0 hactl vm remove second --remove-disks --yes
gone /srv/vms/second-vda.qcow2
for file in installer.iso drivers.iso vda.qcow2; do there "/srv/vms/R_D_1-$file"; done

say "without an answer from the cluster the volumes stay"
job_start unsure 6 hactl vm create unsure "${image[@]}" --pool vms --memory 32M
until_true 120 "the job is about to ask the leader" job_pid unsure
expect 0 job_of unsure '.step == "adding the VM to the cluster" and all(.files[]; .disposable | not)'
in_node1 "systemctl stop hactld; kill -CONT $(job_pid unsure)"
until_true 120 "the command returns" job_has_returned unsure
expect 6 in_node1 'cat /run/unsure.out >&2; exit "$(cat /run/unsure.exit)"'
expect_err "may have been added"
there /srv/vms/unsure-vda.qcow2
