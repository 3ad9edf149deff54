# shellcheck shell=bash
# A repository of packages that all hosts of the lab have, and nothing else to install from. Whoever sources this has on, hosts and fail, and a
# directory $WORK.

REPOSITORY=/srv/shared/packages
mkdir -p "$WORK/repository"

# What lies in $WORK/repository becomes what hosts can install.
send_repository() {
    local deb
    for deb in "$WORK"/repository/*.deb; do
        dpkg-deb --field "$deb"
        printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "${deb##*/}" "$(stat -c %s "$deb")" "$(sha256sum "$deb" | cut -d ' ' -f 1)"
    done >"$WORK/Packages"
    mv "$WORK/Packages" "$WORK/repository/Packages"
    tar -C "$WORK/repository" -c . | on node1 sh -c "rm -rf $REPOSITORY && mkdir -p $REPOSITORY && tar -C $REPOSITORY --no-same-owner -x"
}

# publish VERSION [SCRIPT]: the lab's own package, whose postinst is SCRIPT.
publish() {
    local tree=$WORK/thing
    rm -rf "$tree"
    mkdir -p "$tree/DEBIAN"
    printf 'Package: lab-thing\nVersion: %s\nArchitecture: all\nMaintainer: hactl lab <lab@localhost>\nDescription: a package that there is to update\n' "$1" >"$tree/DEBIAN/control"
    printf '#!/bin/sh\n%s\n' "${2-}" >"$tree/DEBIAN/postinst"
    chmod 0755 "$tree/DEBIAN/postinst"
    dpkg-deb --root-owner-group --build "$tree" "$WORK/repository/lab-thing.deb" >/dev/null
    send_repository
}

# publish_hactl: hactl itself, as it is, with a newer version. Prints it.
publish_hactl() {
    local tree=$WORK/hactl version
    rm -rf "$tree"
    dpkg-deb --raw-extract "$(package)" "$tree"
    version=$(sed -n 's/^Version: //p' "$tree/DEBIAN/control")+lab$EPOCHSECONDS
    sed -i "s/^Version: .*/Version: $version/" "$tree/DEBIAN/control"
    dpkg-deb --root-owner-group -Znone --build "$tree" "$WORK/repository/hactl.deb" >/dev/null
    send_repository
    echo "$version"
}

# The hosts install from there alone, and have its first version.
prepare_hosts() {
    local host
    publish 1.0
    for host in $(hosts); do
        on "$host" sh -c "mkdir -p /root/sources && find /etc/apt/sources.list /etc/apt/sources.list.d -type f -exec mv -t /root/sources {} + ;
            echo 'deb [trusted=yes] file:$REPOSITORY ./' >/etc/apt/sources.list
            rm -f /run/reboot-required*; apt-get -qq update && apt-get -qq -y --allow-downgrades install lab-thing=1.0" >"$WORK/out" 2>&1 ||
            fail "$host can't install from the lab's repository: $(<"$WORK/out")"
    done
}

# shellcheck disable=SC2016
version_on() { on "$1" dpkg-query --show --showformat '${Version}' "$2"; } # HOST PACKAGE
