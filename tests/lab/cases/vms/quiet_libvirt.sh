#!/bin/bash
# libvirtd logs every call that fails. While VMs run, migrate, stop and start, hactl makes it log no error.
source "$(dirname "$0")/../common/lib.sh"

# What libvirtd logs in the lab whoever starts or ends a domain, or closes a connection.
NOT_OURS='End of file while reading data|Unable to open /dev/kvm'
errors() { # since the mark
    local host
    for host in $(hosts); do
        on "$host" journalctl -q -u libvirtd -p err --since "@$mark" -o cat | sed "s/^/$host: /"
    done | grep -Ev "$NOT_OURS" || true
}
assert_quiet() {
    [[ -z $(errors) ]] || fail "libvirtd logged errors $1: $(errors | sort | uniq -c)"
    say "no error $1"
}
# hactld samples every 10 s, and measures the dirty rate of a VM over two samples.
sampled() { ((EPOCHSECONDS - mark > 35)); }

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin
mark=$EPOCHSECONDS
lab guest xml quiet --kind tiny --off 1 --disk nas | on "$ADMIN" sh -c 'cat >/tmp/quiet.xml'
expect 0 hactl vm add --xml /tmp/quiet.xml
until_true 60 "three samples have been taken" sampled
assert_quiet "while a VM started and ran"

expect 0 hactl migrate quiet
expect 0 hactl migrate quiet
assert_quiet "during migrations"

expect 0 hactl vm restart quiet
drop_vms
assert_quiet "during a restart and a stop"
