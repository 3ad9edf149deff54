#!/bin/bash
# UEFI variables and a TPM's content are with the VM on whichever host starts it, whatever that host had of them before. OVMF counts its boots in a variable (MTC).
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-firmware}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down; }
lab_up() { lab up --hosts "$HOSTS" --package "$(package)" --also ovmf --also swtpm --also swtpm-tools; }

VMS=()
ALL=(node1 node2 node3)
VARIABLES=/var/lib/libvirt/qemu/nvram/uefi1_VARS.fd
TPM_LOG=/var/log/swtpm/libvirt/qemu/uefi1-swtpm.log

domain() {
    lab guest xml uefi1 --memory 256 --disk none --bridge none | sed -E '
        s|<kernel>.*|<loader readonly="yes" type="pflash">/usr/share/OVMF/OVMF_CODE_4M.fd</loader><nvram template="/usr/share/OVMF/OVMF_VARS_4M.fd"/>|
        /<cmdline>/d
        s|<memballoon.*|&<tpm model="tpm-tis"><backend type="emulator" version="2.0"/></tpm>|'
}
boots() { # NODE: how often the VM has booted, by the variables that lie there
    on "$1" cat "$VARIABLES" |
        perl -0777 -ne 'my $most = 0; while (/M\0T\0C\0\0\0(.{4})/gs) { my $n = unpack("V", $1); $most = $n if $n > $most && $n != 0xffffffff } print "$most\n"'
}
has_booted() { [[ $(boots "$1") == "$2" ]]; }
tpms_made() { on "$1" grep -c 'Starting vTPM manufacturing' "$TPM_LOG" || true; }
runs_on() { [[ $(vm_node uefi1) == "$1" ]] && vm_json 'any(.vms[]; .name == "uefi1" and .state == "running")'; }
runs_not_on() { [[ $(vm_node uefi1) != "$1" ]] && vm_json 'any(.vms[]; .name == "uefi1" and .state == "running")'; }
copy() { on "$1" sh -c 'cat /var/lib/hactl/firmware/* | sha256sum'; }
same_copies() { # NODE...: they have one, and the same
    local node first=
    for node in "$@"; do
        on "$node" test -d /var/lib/hactl/firmware || return 1
        [[ -z $first || $(copy "$node") == "$first" ]] || return 1
        first=$(copy "$node")
    done
}
# The copy's beginning says whose files it is made of.
told_by() { on "$1" sh -c 'head -c 64 /var/lib/hactl/firmware/*' | tr '\0' ' ' | grep -q " $1 "; }
at_rest() { on "$1" sh -c "[ \$((\$(date +%s) - \$(stat -c %Y $VARIABLES))) -ge 5 ]"; }
settle() { # NODE: the others know what it has
    until_true 60 "$1 has told of its variables" told_by "$1"
    until_true 60 "OVMF has written its last when it has booted" at_rest "$1"
    until_true 60 "all hosts have the same copy" same_copies "${ALL[@]}"
}

begin
domain | on "$ADMIN" sh -c 'cat >/tmp/uefi1.xml'
expect 0 hactl vm add --xml /tmp/uefi1.xml
first=$(vm_node uefi1)
until_true 120 "OVMF has booted" has_booted "$first" 1
settle "$first"
say "uefi1 booted on $first, and every host has its variables and its TPM's content"

# ---- another host takes it over ----
ADMIN=$(other_than "$first")
lab power off "$first"
until_true 180 "uefi1 runs elsewhere" runs_not_on "$first"
second=$(vm_node uefi1)
until_true 120 "its second boot is counted" has_booted "$second" 2
[[ $(tpms_made "$second") == 0 ]] || fail "$second made a new TPM"
say "$first lost its power: $second started it with what it had written, and with its TPM"

# ---- a live migration takes it along, and the target speaks for it ----
until_true 240 "every hactld reports and one leads" hactl_ready
third=$(other_than "$first" "$second")
expect 0 hactl migrate uefi1 --to "$third"
has_booted "$third" 2 || fail "$third has other variables: $(boots "$third") boots"
settle "$third"
say "it moved live to $third with them"

# ---- the host that was lost has old files, and does not take them ----
has_booted "$first" 1 || fail "$first should have its files of then"
expect 0 hactl vm stop uefi1 --force
for host in "$second" "$third"; do on "$ADMIN" crm_resource --ban -r uefi1 -N "$host" >/dev/null; done
expect 0 hactl vm start uefi1 --wait=no
until_true 120 "uefi1 runs on $first" runs_on "$first"
on "$ADMIN" crm_resource --clear -r uefi1 >/dev/null
until_true 120 "its third boot is counted" has_booted "$first" 3
on "$first" test -e "$VARIABLES.replaced" || fail "the files of then are gone"
[[ $(tpms_made "$first") == 1 ]] || fail "$first made a new TPM"
say "back on $first it has the newest, not what lay there"

unreplicated() { hactl status --json | jq -e 'any(.problems[]; .kind == "firmware-unreplicated" and .subject == "uefi1")'; }
on "$first" sh -c "head -c 500K /dev/urandom >>$VARIABLES"
until_true 60 "status reports the variables that are too large" unreplicated
on "$first" truncate -s -500K "$VARIABLES"
until_true 60 "that problem has ended" eval '! unreplicated'

expect 0 hactl vm stop uefi1 --force
expect 0 hactl vm remove uefi1
assert_clean
