#!/bin/bash
# packaging/repository: plain hosts install hactl from it by the admin guide's commands, and `hactl update` brings them its next version.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-apt}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/repository.sh"

export GNUPGHOME=$WORK/gnupg
export DPKG_DEB_COMPRESSOR_TYPE=gzip DPKG_DEB_COMPRESSOR_LEVEL=1 # xz would take a minute
# shellcheck disable=SC2034 # add_vms reads it
VMS=(vm3)
SUFFIX=+deb13
[[ $HACTL_LAB_RELEASE == trixie ]] || SUFFIX=+deb12
cleanup() {
    gpgconf --kill all
    lab down >/dev/null
}

repository() { "$CASES/../../../packaging/repository" "$1@hactl.invalid" "$WORK/apt" "$WORK/$2"; } # KEY PACKAGES
upload() { tar -C "$WORK/apt/public" -c . | on node1 sh -c "rm -rf $REPOSITORY && mkdir $REPOSITORY && tar -C $REPOSITORY -x"; }
guide() { sed -n '/^### Install from an apt repository/,/^### /s/^    //p' "$CASES/../../../docs/admin-guide.md" | sed "s|https://[^ ]*|file:$REPOSITORY|"; }
all_have() { for host in $(hosts); do [[ $(version_on "$host" hactl) == "$1$SUFFIX" ]] || fail "$host has hactl $(version_on "$host" hactl)"; done; }

mkdir -m 700 "$GNUPGHOME"
for key in publisher other; do expect 0 gpg --batch --passphrase '' --quick-generate-key "$key@hactl.invalid" ed25519 sign; done
for release in bookworm trixie; do
    deb=$(package "$release")
    version=$(dpkg-deb --field "$deb" Version)
    mkdir -p "$WORK"/{first,next}/"$release"
    cp "$deb" "${deb%/*}"/hactl-cockpit_*.deb "$WORK/first/$release"
    for deb in "$WORK/first/$release"/*.deb; do
        rm -rf "$WORK/tree"
        dpkg-deb --raw-extract "$deb" "$WORK/tree"
        sed -i 's/^Version: .*/&.1/' "$WORK/tree/DEBIAN/control"
        expect 0 dpkg-deb -Znone --build "$WORK/tree" "$WORK/next/$release"
    done
done
expect 1 repository nobody first
expect_err "no secret key"
expect 1 repository publisher nothing
expect_err "exactly one package"
expect 0 repository publisher first

# The hosts reach no mirror, so they keep hactl's dependencies.
lab down >/dev/null
lab up --hosts "$HOSTS" --plain --package "$(package)"
upload
for host in $(hosts); do
    expect 0 on "$host" sh -ec "dpkg --purge hactl; rm /etc/apt/sources.list; $(guide)"
done
all_have "$version"
expect 0 hactl init --name prod --token "$((3000 * $(slowness)))ms" node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3
for host in node2 node3; do expect 0 on "$host" hactl join node1; done
until_true 240 "all hosts have joined" hactl_ready
lab outlets add
add_vms
lab wait guest vm3
mark_ticks
say "three hosts have installed $version$SUFFIX, and are a cluster"

expect 0 repository other next
upload
expect 3 hactl update --timeout 10m
all_have "$version"
say "a repository with another key halts the update"

expect 0 repository publisher next
upload
expect 0 hactl update --timeout 15m
all_have "$version.1"
assert_no_restart
assert_once
expect 1 repository publisher first
expect_err "has a later version"
say "hactl update has installed the next version, and the VM kept running"
