#!/bin/sh
# Debian's package can be made, and has what a host needs.
#   test_packaging_deb.sh SOURCE_DIR BUILD_DIR
set -eu
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
"$1/packaging/deb" "$2" "$dir" >"$dir/path"
dpkg-deb --contents "$(cat "$dir/path")" >"$dir/files"
for file in usr/sbin/hactld usr/bin/hactl usr/lib/ocf/resource.d/hactl/vm systemd/system/hactld.service systemd/sleep.conf.d/hactl.conf \
    usr/share/hactl/ansible/roles/hactl/tasks/main.yml usr/share/doc/hactl/README.md; do
    grep -q "/$file\$" "$dir/files" || {
        echo "FAILED: no $file in the package" >&2
        exit 1
    }
done

# The manual arrives as it was built, with nothing compressed or left out, and Cockpit's link leads to its HTML.
for deb in "$dir"/*.deb; do dpkg-deb --extract "$deb" "$dir/root"; done
diff -r "$2/docs/markdown" "$dir/root/usr/share/doc/hactl" | grep -v "^Only in $dir/" >&2 && exit 1
[ ! -d "$2/docs/html" ] || diff -r "$2/docs/html" "$dir/root/usr/share/cockpit/hactl-manual/"
