# shellcheck shell=bash
# A cloud image, built once from Debian's packages: GRUB, the generic kernel, cloud-init and sshd.

cloud_image() { # prints its path
    local dir
    # shellcheck source=tests/lab/machine/image.sh
    source "$LAB_HOME/machine/image.sh"
    dir=$LAB_CACHE/cloud-$(declare -f cloud_install | sha256sum | cut -c1-12)
    mkdir -p "$LAB_CACHE"
    (
        flock 9
        [[ -d $dir ]] || image_step "$dir" cloud_install "builds a cloud image, once (about 4 minutes" >&2
    ) 9>"$LAB_CACHE/cloud.lock" || exit
    echo "$dir/debian.qcow2"
}

cloud_install() {
    local root=$1/root raw=$1/raw mirror
    # shellcheck disable=SC2016
    mirror=$(apt-get indextargets --format '$(SITE) $(RELEASE)' 'Created-By: Packages' 'Origin: Debian' | awk '$2 !~ /-/ { print $1; exit }')
    debootstrap trixie "$root" "$mirror"
    apt-config dump | grep -E '^Acquire::https?::' >"$root/etc/apt/apt.conf.d/90lab" || true # a proxy, if there is one
    printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
    echo '/dev/vda1 / ext4 defaults 0 1' >"$root/etc/fstab"
    image_chroot "$root" apt-get install -y --no-install-recommends -o Dpkg::Options::=--force-unsafe-io \
        linux-image-amd64 grub-pc-bin cloud-init cloud-guest-utils netplan.io openssh-server sudo dbus e2fsprogs zstd ifupdown-
    image_chroot "$root" apt-get clean
    systemctl --root="$root" enable systemd-networkd
    rm -f "$root"/usr/sbin/policy-rc.d "$root"/etc/ssh/ssh_host_* "$root"/etc/{hostname,resolv.conf,apt/apt.conf.d/90lab}
    : >"$root/etc/machine-id"
    printf '%s\n' 'linux (hd0,1)/vmlinuz root=/dev/vda1 ro console=ttyS0' 'initrd (hd0,1)/initrd.img' boot >"$root/tmp/grub.cfg"
    image_chroot "$root" grub-mkimage -O i386-pc -p /boot/grub -c /tmp/grub.cfg -o /tmp/core.img biosdisk part_msdos ext2 linux boot
    truncate -s 2G "$root/tmp/raw"
    image_chroot "$root" sfdisk -q /tmp/raw <<<'2048,,L,*'
    mv "$root/tmp/raw" "$raw"
    mke2fs -q -F -t ext4 -E offset=1048576 -d "$root" "$raw" 2047M
    dd if="$root/usr/lib/grub/i386-pc/boot.img" of="$raw" bs=440 count=1 conv=notrunc
    dd if="$root/tmp/core.img" of="$raw" seek=1 conv=notrunc
    qemu-img convert -f raw -O qcow2 "$raw" "$1/debian.qcow2"
    rm -rf "$root" "$raw"
}
