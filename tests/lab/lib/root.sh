# shellcheck shell=bash
# Roots: a fresh installation of a release of the distribution for the hosts to start from, and the package laid over it.
# A root is made by debootstrap, once; it is kept with the lab's other programs, and named by what it was made of.

RELEASES=(bookworm trixie)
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

# root_build RELEASE LOG SCRIPT [DIR]: run SCRIPT in a root of the release that has what hactl is built with. This source tree is /src there, DIR is /out, and /build
# is kept for the next time, so that one builds at a time.
root_build() {
    local release=$1 log=$2 script=$3 to=${4-} root work
    root=$(root_of "$release")
    work=$LAB_CACHE/build-${root##*/root-}
    mkdir -p "$work"/{upper,work,root}
    # shellcheck disable=SC2016
    flock "$work/lock" unshare --mount --pid --fork --propagation private bash -euc '
        mount -t overlay overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" "$2/root"
        mount -t proc proc "$2/root/proc"
        mount -t sysfs -o ro sysfs "$2/root/sys"
        mount --rbind /dev "$2/root/dev"
        mkdir -p "$2/root/src" "$2/root/out" "$2/root/build"
        mount --bind "$3" "$2/root/src"
        mount -o remount,bind,ro "$2/root/src"
        if [[ $4 ]]; then mount --bind "$4" "$2/root/out"; fi
        chroot "$2/root" /src/packaging/install-deps --host
        chroot "$2/root" sh -euc "$5"' - "$root" "$work" "$(readlink -f "$LAB_HOME/../..")" "$to" "$script" >"$log" 2>&1
}

# root_package RELEASE DIR: hactl's package for a release other than this machine's.
root_package() {
    local release=${1-} to=${2-} log=$LAB_CACHE/package-${1-}.log
    need_release "$release"
    [[ -d $to ]] || die "package: no directory '$to'"
    to=$(readlink -f "$to")
    say "lab: builds hactl's package for $release (log: $log)"
    root_build "$release" "$log" '
        cmake -S /src -B /build -G Ninja -DCMAKE_INSTALL_PREFIX=/usr -DCMAKE_BUILD_TYPE=Release -DHACTL_TESTS=OFF
        cmake --build /build
        /src/packaging/deb /build /out' "$to" || die "hactl does not build on $release: $(tail -n 5 "$log")"
    ls "$to"/hactl_*.deb
}

# root_check RELEASE: hactl's own tests, but for the lab's, as that release's compiler, libraries and tools have them.
root_check() {
    local release=${1-} log=$LAB_CACHE/check-${1-}.log
    need_release "$release"
    say "lab: builds hactl with its tests on $release, and runs them (log: $log)"
    root_build "$release" "$log" '
        cmake -S /src -B /build/check -G Ninja -DCMAKE_BUILD_TYPE=RelWithDebInfo -DHACTL_WERROR=ON
        cmake --build /build/check -- -k 0
        ctest --test-dir /build/check --label-exclude "lab|long" --parallel 2 --output-on-failure' ||
        die "a test fails on $release: $(grep -A 40 -m 1 -E "tests failed|error:|FAILED:" "$log" || tail -n 5 "$log")"
    grep 'tests passed' "$log"
}

host_lower() {
    local release layer
    release=$(release_of "$1")
    layer=$LAB_DISK/package-$release
    [[ $1 != witness ]] || layer=$LAB_DISK/package-witness
    if [[ -d $layer ]]; then printf '%s:' "$layer/upper"; fi
    root_of "$release"
}
