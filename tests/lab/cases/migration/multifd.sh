#!/bin/bash
# An encrypted guest of 16 GiB, which hactl sends over parallel connections by itself, with a fault at each step.
#   multifd.sh [PART...]
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-multi}
# shellcheck source=tests/lab/cases/common/mover_lib.sh
source "$(dirname "$0")/../common/mover_lib.sh"

VMS=(big)
# It touches 64 MiB of it. The odd size keeps QEMU 7.2 from corrupting an emulated guest.
guest_of() { lab guest xml big --kind tiny --fill 64 --off 1 | sed -E "s|<memory .*</memory>|<memory unit='KiB'>16777224</memory>|; /<currentMemory/d"; }
cleanup() { lab down; }

filter() { on "$TO" nft "table inet refuse { chain input { type filter hook input priority 0; tcp dport 49152-49215 $1; }; }"; } # RULE
unfilter() { on "$TO" nft delete table inet refuse; }
stays() { ends_on "$FROM" 0 "$1"; }

part_plain() {
    order_move
    ends_on "$TO" 0 "no fault"
    went_by 'parallel.*encrypted'
}
# The first connection is the main one, the second and third carry the memory.
part_connecting() {
    local nth
    for nth in 1 2; do
        filter "tcp flags == syn numgen inc mod 1000 $nth reject with tcp reset"
        order_move
        until_true 180 "the migration has failed" move_is_over
        unfilter
        stays "connection $((nth + 1)) refused"
    done
}
is_connecting() { [[ $(on "$FROM" ss -Htn state syn-sent '( dport >= 49152 and dport <= 49215 )') ]]; }
part_cancel_early() {
    filter "tcp flags == syn numgen inc mod 1000 > 1 drop"
    order_move
    until_true 60 "the third connection is being made" is_connecting
    expect 0 hactl migrate cancel big --wait=no
    until_true 60 "the source has heard of it" eval "move_is_over || on $FROM test -e /run/hactl/cancel/big"
    unfilter
    until_true 60 "no connection is being made" eval '! is_connecting'
    stays "canceled while connecting"
}
part_cancel() {
    begin_copy
    expect 0 hactl migrate cancel big
    stays "canceled during the copy"
}
part_reset() {
    begin_copy
    filter "reject with tcp reset"
    until_true 120 "the migration has failed" move_is_over
    unfilter
    stays "the connections reset"
}
part_target() {
    begin_copy
    kill_qemu "$TO"
    stays "the target's QEMU killed"
    begin_copy
    lab power off "$TO" --hold
    stays "the target without power"
}
part_source() {
    arrive_unknown
    lab power off "$FROM" --hold
    ends_on "$TO" 0 "the source without power after the switchover"
}

(($#)) || set -- plain cancel reset target source connecting cancel_early
encrypt_migrations
run_parts "$@"
