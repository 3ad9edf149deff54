# shellcheck shell=bash
# Roots: a fresh installation of a release of the distribution for the hosts to start from, and the package laid over it.
# A root is made by debootstrap, once; it is kept with the lab's other programs, and named by what it was made of.

# shellcheck source=tests/lab/lib/release.sh
source "$LAB_HOME/lib/release.sh"

ROOT_EXTRA='systemd-sysv dbus udev kmod procps iproute2 nftables socat openssh-server openssh-client glusterfs-client'

need_release() {
    local release
    for release in "${RELEASES[@]}"; do [[ ${1-} != "$release" ]] || return 0; done
    die "unknown release '${1-}': one of ${RELEASES[*]}"
}

# The release of each host, in turn: LAB_RELEASE is a list with commas.
release_of() {
    local all
    IFS=, read -ra all <<<"$LAB_RELEASE"
    echo "${all[($(node_number "$1") - 1) % ${#all[@]}]}"
}

root_of() { # RELEASE: print the directory of its root; made if it is not there
    local release=$1 deps key dir
    deps=$LAB_HOME/../../packaging/install-deps
    key=$({ echo "$ROOT_EXTRA" && sed -n "/^runtime='/,/^'/p; /^debian1/p" "$deps" && declare -f root_fill && cat "$LAB_HOME/host/qemu"; } | sha256sum | cut -c1-12)
    dir=$LAB_CACHE/root-$release-$key
    [[ -e $dir/usr ]] || with_lock cache root_make "$release" "$dir" "$deps" >&2
    echo "$dir"
}

root_make() {
    local release=$1 dir=$2 deps=$3 log=$LAB_CACHE/root-$1.log
    [[ ! -e $dir/usr ]] || return 0
    say "lab: installs $release for the hosts, once (some minutes; log: $log)"
    root_drop "$LAB_CACHE/root-$release"-*
    mkdir -p "$dir.new"
    # In a mount namespace of its own nothing stays mounted, whatever happens.
    if unshare --mount --propagation private bash -euc "$(declare -f root_fill root_mirror); root_fill \"\$@\"" - \
        "$release" "$dir.new" "$deps" "$ROOT_EXTRA" "$LAB_HOME/host/qemu" >"$log" 2>&1; then
        mv "$dir.new" "$dir"
    else
        rm -rf "$dir.new"
        die "$release can't be installed: $(tail -n 3 "$log")"
    fi
}

root_drop() { # ROOT...: but not those that the hosts of a running lab stand on
    local root
    for root in "$@"; do
        grep -qsF "$root" /proc/[0-9]*/mountinfo || rm -rf "$root"
    done
}

root_mirror() { # where this machine takes its packages from
    # shellcheck disable=SC2016
    apt-get indextargets --format '$(SITE)' 'Created-By: Packages' 2>/dev/null | grep -m1 '/debian/*$' || true
}

root_fill() {
    local release=$1 root=$2 deps=$3 extra=$4 qemu=$5 mirror
    mirror=$(root_mirror)
    debootstrap --variant=minbase "$release" "$root" ${mirror:+"$mirror"}
    apt-config dump | grep -E '^Acquire::https?::' >"$root/etc/apt/apt.conf.d/90lab" || true # a proxy, if there is one
    echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/lab"
    install -m 755 "$deps" "$root/tmp/install-deps"
    printf '#!/bin/sh\nexit 101\n' >"$root/usr/sbin/policy-rc.d" # nothing is started here
    chmod 755 "$root/usr/sbin/policy-rc.d"
    mount -t proc proc "$root/proc"
    # shellcheck disable=SC2086
    DEBIAN_FRONTEND=noninteractive chroot "$root" apt-get install -y -qq --no-install-recommends $extra
    chroot "$root" /tmp/install-deps --runtime
    chroot "$root" dpkg-divert --local --rename /usr/bin/qemu-system-x86_64
    install -m 755 "$qemu" "$root/usr/bin/qemu-system-x86_64"
    chroot "$root" systemctl mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer systemd-modules-load.service
    rm "$root/usr/sbin/policy-rc.d" "$root/tmp/install-deps"
    ln -sf /etc/machine-id "$root/var/lib/dbus/machine-id"
    chroot "$root" apt-get clean
}

# The layer that hactl's package makes over a root: installed as a user does it. Of several packages the first that fits the release.
package_layer() { layer_make "$1" "$1" "${LAB_ALSO[*]}" "${LAB_PACKAGES[@]}"; }

layer_make() { # NAME RELEASE ALSO PACKAGE...: a package is a file, or a name
    local release=$2 layer=$LAB_DISK/package-$1 log=$LAB_DIR/log/package-$1
    mkdir -p "$layer"/{upper,work,root}
    LAB_ALSO=$3 unshare --mount --propagation private bash -euc "$(declare -f package_install); package_install \"\$@\"" - \
        "$(root_of "$release")" "$layer" "${@:4}" >"$log" 2>&1 || die "no package installs on $release: $(tail -n 5 "$log")"
}

package_install() {
    local lower=$1 layer=$2 package one also=()
    shift 2
    mount -t overlay overlay -o "lowerdir=$lower,upperdir=$layer/upper,workdir=$layer/work" "$layer/root"
    mount -t proc proc "$layer/root/proc"
    for one in $LAB_ALSO; do
        [[ $one != */* ]] || { cp "$one" "$layer/root/tmp/" && one=/tmp/${one##*/}; }
        also+=("$one")
    done
    for package in "$@"; do
        [[ $package != */* ]] || { cp "$package" "$layer/root/tmp/hactl.deb" && package=/tmp/hactl.deb; }
        if DEBIAN_FRONTEND=noninteractive chroot "$layer/root" apt-get install -y --no-install-recommends "$package" "${also[@]}"; then
            rm -f "$layer/root/tmp"/*.deb
            return 0
        fi
    done
    return 1
}

# root_within RELEASE DIR COMMAND...: run COMMAND in this directory as on a machine with that release. If this machine has another
# one, COMMAND gets a root of the release, in which it sees DIR, the lab's state and this machine's network. What it installs there is kept.
# It can also read /usr/local and /opt, which hold the compiler and the other tools that are newer than Debian's.
root_within() {
    local release=${1-} dir=${2-} root work
    need_release "$release"
    [[ -d $dir && $# -gt 2 ]] || die "within: give a release, a directory and a command"
    [[ $release != "$(machine_release)" ]] || exec "${@:3}"
    root=$(root_of "$release")
    work=$LAB_CACHE/build-${root##*/root-}
    mkdir -p "$work"/{upper,work,root,tmp}
    chmod 1777 "$work/tmp"
    exec flock "$work/lock" unshare --mount --pid --fork --kill-child --propagation private \
        bash -euc "$(declare -f root_enter); root_enter \"\$@\"" - "$root" "$work" "$(readlink -f "$dir")" "$LAB_STATE" "${@:3}"
}

root_enter() {
    local root=$2/root here=$PWD dir
    mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" "$root"
    mount -t proc proc "$root/proc"
    mount -t tmpfs -o mode=755 tmpfs "$root/run"
    mount --bind "$2/tmp" "$root/tmp"
    for dir in sys dev; do mount --rbind "/$dir" "$root/$dir"; done
    for dir in /usr/local /opt; do [[ ! -d $dir ]] || mount --bind -o ro "$dir" "$root$dir"; done
    for dir in "$3" "$4"; do mkdir -p "$root$dir" && mount --bind "$dir" "$root$dir"; done
    cp /etc/hosts /etc/resolv.conf "$root/etc/"
    cd "$root" || exit
    pivot_root . . # in a chroot no further namespaces could be made
    umount --lazy .
    cd "$here" || exit
    "${@:5}" <&0 & # as process 1, this shell collects the orphans
    wait "$!"
}

# root_package RELEASE DIR [COMMIT]: hactl's package, without its tests. This tree is built incrementally, and a commit only once.
root_package() {
    local release=${1-} to=${2-} commit=${3-} source work
    need_release "$release"
    [[ -d $to ]] || die "package: no directory '$to'"
    source=$(readlink -f "$LAB_HOME/../..")
    work=$LAB_CACHE/package-$release-${commit:-$(sha256sum <<<"$source" | cut -c1-12)}
    mkdir -p "$work"
    (
        flock 9
        [[ $commit && -d $work/out ]] || package_build "$release" "$source" "$work" "$commit"
        cp "$work"/out/*.deb "$to/"
    ) 9>"$work/lock"
    readlink -f "$to/$(basename "$work"/out/hactl_*.deb)"
}

package_build() {
    local release=$1 source=$2 work=$3 commit=$4 pack=$2/packaging/deb tree=$2 compiler=()
    say "lab: builds the package of ${commit:-this tree} for $release (log: $work/log)"
    if [[ $commit ]]; then
        tree=$work/tree
        mkdir -p "$tree"
        git -C "$source" -c safe.directory='*' archive "$commit" | tar -x -C "$tree" ||
            die "commit $commit is not in this checkout's history; fetch it: git fetch --unshallow"
        [[ ! -x $tree/packaging/deb ]] || pack=$tree/packaging/deb
        # Releases up to 1.0 were built with Debian's compiler, and GCC 16 rejects some of them.
        ! git -C "$source" -c safe.directory='*' merge-base --is-ancestor "$commit" 24ab258c || compiler=(CC=/usr/bin/gcc)
    fi
    rm -rf "$work"/out "$work"/new
    # shellcheck disable=SC2016
    (cd "$source" && root_within "$release" . nice env "${compiler[@]}" sh -euc '
        packaging/install-deps --host
        cmake -S "$1" -B "$2/build" -G Ninja -DCMAKE_INSTALL_PREFIX=/usr -DCMAKE_BUILD_TYPE=Release -DHACTL_TESTS=OFF
        cmake --build "$2/build"
        "$3" "$2/build" "$2/new"' - "$tree" "$work" "$pack") >"$work/log" 2>&1 ||
        die "hactl does not build on $release: $(tail -n 5 "$work/log")"
    mv "$work/new" "$work/out"
    [[ ! $commit ]] || rm -rf "$work/tree" "$work/build"
}

host_lower() {
    local release layer
    release=$(release_of "$1")
    layer=$LAB_DISK/package-$release
    [[ $1 != witness ]] || layer=$LAB_DISK/package-witness
    if [[ -d $layer ]]; then printf '%s:' "$layer/upper"; fi
    root_of "$release"
}
