# shellcheck shell=bash
# Disk images of the whole machines: Debian as a host, and as a storage server. Built once from outside, in the lab's cache.
# The installed trees are named by their package lists and the images by what is done to a tree, so that a changed
# setting does not install Debian again.

IMAGE_BASE='linux-image-amd64 dbus libpam-systemd openssh-server sudo nfs-common bridge-utils zstd'
IMAGE_HOST='open-iscsi multipath-tools jq strace lvm2 virtinst cloud-image-utils virtnbdbackup'
IMAGE_STORAGE='nfs-kernel-server tgt corosync-qnetd nfs-ganesha nfs-ganesha-vfs samba'
# Not installed, but apt finds them in a host. The pattern matches nothing on Debian 12.
IMAGE_MIRROR='sbd corosync-qdevice cifs-utils dlm-controld gfs2-utils ocfs2-tools ?exact-name(fence-agents-sbd)'

# What hactl's package depends on and recommends, with its libraries: installing it in a machine then needs no mirror.
image_needs() {
    sed -n '/^Package: hactl$/,/^Description/p' "$LAB_HOME/../../debian/control" | tr -d '\n' |
        sed 's/.*Depends: .{shlibs:Depends}, .{misc:Depends},//; s/Recommends:/,/; s/\(Suggests\|Description\):.*//'
    echo ', libjson-glib-1.0-0, libyaml-0-2, libprotobuf-c1, libvotequorum8'
}

image_dir() { # RELEASE: print the directory with host.raw, storage.raw, vmlinuz, initrd.img and key; made if it is not there
    local trees images
    trees=$LAB_CACHE/machine-$1-$({ echo "$IMAGE_BASE $IMAGE_HOST $IMAGE_STORAGE $IMAGE_MIRROR" && image_needs &&
        declare -f image_install image_chroot; } | sha256sum | cut -c1-12)
    images=$trees/images-$({ declare -f image_pack && cat "$LAB_HOME/machine/first-boot"; } | sha256sum | cut -c1-12)
    [[ -d $images ]] || LAB_PREFIX=machines image_locked "$trees" "$images" "$1" >&2
    echo "$images"
}

image_locked() { # a lock of its own: the fast labs must not wait for these minutes
    mkdir -p "$LAB_CACHE"
    (
        flock 9
        [[ -d $1 ]] || image_step "$1" image_install "installs $3 for the machines, once (about 7 minutes" \
            "$(image_needs)" "$IMAGE_BASE" "$IMAGE_HOST" "$IMAGE_STORAGE" "$IMAGE_MIRROR" "$3"
        [[ -d $2 ]] || image_step "$2" image_pack "makes the machines' disk images, once (a minute" "$1" "$LAB_HOME/machine/first-boot"
    ) 9>"$LAB_CACHE/machine.lock" || exit
}

image_step() { # DIR FUNCTION WHAT ARG...: FUNCTION fills DIR, which replaces its older versions
    local dir=$1 log=$LAB_CACHE/machine-${2#image_}.log old
    say "lab: $3; log: $log)"
    for old in "${dir%-*}"-*; do
        grep -qsF "$old/" /proc/[0-9]*/cmdline || rm -rf "$old" # unless a machine was booted from it
    done
    mkdir -p "$dir.new"
    # In a mount namespace of its own nothing stays mounted, whatever happens.
    if ! unshare --mount --propagation private bash -euc "$(declare -f "$2" image_chroot); $2 \"\$@\"" - \
        "$dir.new" "${@:4}" >"$log" 2>&1; then
        rm -rf "$dir.new"
        die "the machines' images can't be built: $(tail -n 3 "$log")"
    fi
    mv "$dir.new" "$dir"
}

image_chroot() { # ROOT COMMAND...
    mount -t proc proc "$1/proc"
    DEBIAN_FRONTEND=noninteractive LC_ALL=C TMPDIR=/tmp chroot "$@"
    umount "$1/proc"
}

image_install() {
    local host=$1/host storage=$1/storage needs=$2 base=$3 for_host=$4 for_storage=$5 for_mirror=$6 release=$7 sources
    # shellcheck disable=SC2016
    sources=$(apt-get indextargets --format 'deb $(SITE) $(RELEASE) main' 'Created-By: Packages' 'Origin: Debian' | sort -u |
        sed -E "s/ (bookworm|trixie)/ $release/")
    debootstrap "$release" "$host" "$(awk -v release="$release" '$3 == release { print $2; exit }' <<<"$sources")"
    echo "$sources" >"$host/etc/apt/sources.list"
    apt-config dump | grep -E '^Acquire::https?::' >"$host/etc/apt/apt.conf.d/90lab" || true # a proxy, if there is one
    echo force-unsafe-io >"$host/etc/dpkg/dpkg.cfg.d/lab"
    printf '#!/bin/sh\nexit 101\n' >"$host/usr/sbin/policy-rc.d" # nothing is started here
    chmod 755 "$host/usr/sbin/policy-rc.d"
    echo '/dev/vda / ext4 errors=remount-ro 0 1' >"$host/etc/fstab"
    image_chroot "$host" apt-get update
    # shellcheck disable=SC2086
    image_chroot "$host" apt-get install -y $base
    image_chroot "$host" apt-get clean
    echo update_initramfs=no >"$host/etc/initramfs-tools/update-initramfs.conf" # all machines boot this initrd
    cp -a "$host" "$storage"
    # shellcheck disable=SC2086
    image_chroot "$storage" apt-get install -y --no-install-recommends $for_storage
    image_chroot "$host" apt-get satisfy -y "$needs"
    # shellcheck disable=SC2086
    image_chroot "$host" apt-get install -y --no-install-recommends $for_host
    image_chroot "$host" apt-get clean
    # shellcheck disable=SC2086
    image_chroot "$host" apt-get install -y --no-install-recommends --download-only $for_mirror
    mkdir "$host/srv/mirror"
    mv "$host"/var/cache/apt/archives/*.deb "$host/srv/mirror/"
    (cd "$host/srv/mirror" && dpkg-scanpackages . >Packages)
}

# Every setting made here is listed in README.md, "How a machine differs from a stock installation".
image_pack() {
    local to=$1 trees=$2 first_boot=$3 name root lun
    cp -L "$trees/host/vmlinuz" "$trees/host/initrd.img" "$to/"
    ssh-keygen -q -t ed25519 -N '' -C lab -f "$to/key"
    for name in host storage; do
        root=$to/$name
        cp -a "$trees/$name" "$root"
        rm -rf "$root"/usr/sbin/policy-rc.d "$root"/etc/dpkg/dpkg.cfg.d/lab "$root"/etc/ssh/ssh_host_* "$root"/etc/{hostname,resolv.conf} \
            "$root"/var/lib/dbus/machine-id "$root"/var/lib/apt/lists/*_* "$root"/var/cache/apt/*.bin
        : >"$root/etc/machine-id"
        install -D -m 600 "$to/key.pub" "$root/root/.ssh/authorized_keys"
        install -m 600 "$to/key" "$root/root/.ssh/id_ed25519"
        echo 'StrictHostKeyChecking accept-new' >"$root/root/.ssh/config"
        install -m 755 "$first_boot" "$root/usr/local/sbin/first-boot"
        printf '%s\n' '[Unit]' DefaultDependencies=no 'ConditionPathExists=!/etc/hostname' After=systemd-remount-fs.service \
            'Before=sysinit.target systemd-udev-trigger.service networking.service' \
            '[Service]' Type=oneshot ExecStart=/usr/local/sbin/first-boot \
            '[Install]' WantedBy=sysinit.target >"$root/etc/systemd/system/first-boot.service"
        systemctl --root="$root" enable first-boot.service
        systemctl --root="$root" mask apt-daily.timer apt-daily-upgrade.timer man-db.timer e2scrub_all.timer fstrim.timer
        if [[ $name == host ]]; then
            printf 'Optimize=%s\n' no-expr-simplify compress-fast no-minimize no-diff-encode >>"$root/etc/apparmor/parser.conf"
            echo 'deb [trusted=yes] file:/srv/mirror ./' >"$root/etc/apt/sources.list"
        else
            systemctl --root="$root" disable nfs-ganesha.service smbd.service nmbd.service # cases start them
            mkdir -p "$root"/srv/{vms,squash,luns}
            chown 64055:64055 "$root/srv/squash" # libvirt-qemu, the same on every Debian host
            printf '%s 10.73.0.0/16(rw,sync,no_subtree_check%s)\n' /srv/vms ,no_root_squash /srv/squash '' >"$root/etc/exports"
            mkdir -p "$root/etc/nfs.conf.d"
            printf '[nfsd]\nlease-time=180\n' >"$root/etc/nfs.conf.d/lab.conf"
            for lun in 1 2; do truncate -s 64M "$root/srv/luns/$lun"; done
            printf '%s\n' '<target iqn.2025-01.invalid.hactl:lab>' 'backing-store /srv/luns/1' 'backing-store /srv/luns/2' '</target>' \
                >"$root/etc/tgt/conf.d/lab.conf"
        fi
        mke2fs -q -F -t ext4 -d "$root" "$to/$name.raw" 12G
        rm -rf "$root"
    done
}
