#!/bin/sh
# Debian's package can be made, and has what a host needs.
#   test_packaging_deb.sh SOURCE_DIR BUILD_DIR
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
"$1/packaging/deb" "$2" "$dir" >"$dir/path"
dpkg-deb --contents "$(cat "$dir/path")" >"$dir/files"
for file in usr/sbin/hactld usr/bin/hactl usr/lib/ocf/resource.d/hactl/vm systemd/system/hactld.service systemd/sleep.conf.d/hactl.conf \
    usr/share/hactl/ansible/roles/hactl/tasks/main.yml; do
    grep -q "/$file\$" "$dir/files" || {
        echo "FAILED: no $file in the package" >&2
        exit 1
    }
done
