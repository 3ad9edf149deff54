#!/bin/bash
# A host whose Pacemaker and file systems hang is still powered off by its deadline. PATH has only stand-ins for what could do that.
#   test_host_off.sh SOURCE_DIR
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

for tool in bash timeout sleep grep; do ln -s "$(command -v "$tool")" "$dir/"; done
stand_in() { # NAME SCRIPT
    printf '#!/bin/sh\necho "%s $*" >>"%s/calls"\n%s\n' "$1" "$dir" "$2" >"$dir/$1"
    chmod +x "$dir/$1"
}
hang="while [ -e '$dir/calls' ]; do sleep 0.1; done"
stand_in systemctl "[ \"\$1\" = --no-block ] || $hang"
stand_in sync "$hang"
stand_in corosync-cpgtool 'echo pacemakerd'
stand_in poweroff :

PATH=$dir "$1/packaging/host-off" 10 together >"$dir/out"
calls=$(grep -E '^(systemctl|poweroff)' "$dir/calls" | paste -sd ';')
wanted='systemctl stop pacemaker.service;systemctl --no-block poweroff;systemctl --force poweroff;poweroff --force --no-sync --no-wtmp'
[[ $calls == "$wanted" ]] || { echo "FAILED: the calls were: $calls" >&2 && exit 1; }
grep -q 'Pacemaker did not stop in time' "$dir/out"
grep -q 'not waiting any longer' "$dir/out"
