#!/bin/bash
# Hanging storage where nothing may be stopped: for all hosts, under on_storage_loss=wait, and when only new connections
# are refused. Then network disks, whose QEMU can be ended: the VMs are restarted elsewhere, and no host is fenced.
# shellcheck source=tests/lab/cases/common/storage_hangs_lib.sh
source "$(dirname "$0")/../common/storage_hangs_lib.sh"

VMS=(vm1) # on NBD
is_well() { ! hangs "$1" && hosts_reach_pools; }
lost_for() { (($(lab ticks now) - lost_ms >= $1 * 1000)); } # SECONDS
refused_because() { [[ $(hactl migrate writer --check 2>&1 | tr -s '\n ' ' ') == *"$1"* ]]; }
assert_untouched() {
    local vm
    assert_once
    for vm in "$@"; do assert_births "$vm" 0; done
    assert_not_fenced
}
anew() {
    mark_ticks
    FIRST_EVENT=$(last_event)
}

begin
add_guest writer --disk nas

anew
for node in $(hosts); do lab cut "$node" storage; done
until_true 90 "it is said that no host reaches the pool" said "no host can access storage file:/srv/vms"
lab heal
until_true 180 "writer goes on" is_well writer
assert_untouched writer vm1
said "reachable again" >/dev/null || fail "no event says that the pool is back"
say "lost for all hosts: nothing was stopped"

expect 0 hactl group create patient on_storage_loss=wait storage_loss_delay_s=20
expect 0 hactl group add patient writer vm1
ADMIN=$(leader)
host=$(other_than "$ADMIN")
[[ $(vm_node writer) == "$host" ]] || expect 0 hactl migrate writer --to "$host"
anew
lab cut "$host" storage
until_true 90 "it is said that writer waits" said "file:/srv/vms: the VM is waiting for it (its group has on_storage_loss=wait)"
until_true 60 "a migration is refused" refused_because "its disk I/O is hanging"
on "$host" systemctl kill --kill-whom=main --signal=STOP hactld
until_true 60 "it stays refused without reports" refused_because "run 'systemctl restart hactld' on that host"
expect 0 on "$host" systemctl restart hactld
until_true 90 "the host reports the hang again" refused_because "its disk I/O is hanging"
lab heal
until_true 180 "writer goes on" is_well writer
assert_untouched writer vm1
say "on_storage_loss=wait: nothing was stopped"
remove_guest writer

host=$(vm_node vm1)
add_guest lun --disk iscsi
[[ $(vm_node lun) == "$host" ]] || expect 0 hactl migrate lun --to "$host"
expect 0 hactl group add patient lun
expect 0 hactl group set patient on_storage_loss=restart
anew
on "$host" nft -f - <<'NFT'
table inet refuse {
    chain out {
        type filter hook output priority 0;
        tcp dport { 3260, 10809 } tcp flags syn reject with tcp reset
    }
}
NFT
until_true 60 "the pool is reported lost" said " lost: "
lost_ms=$(lab ticks now)
until_true 90 "twice the delay has passed" lost_for 40
! said "I/O is hanging" >/dev/null || fail "a VM whose requests complete was taken for hung"
on "$host" nft delete table inet refuse
until_true 60 "every host reaches the pools" hosts_reach_pools
assert_untouched lun vm1
say "new connections refused: nothing was stopped"

anew
lab cut "$host" storage
cut_ms=$(lab ticks now)
for vm in lun vm1; do until_true 90 "$vm runs elsewhere" runs_elsewhere "$vm" "$host"; done
assert_once
assert_not_fenced
for vm in lun vm1; do say "$vm runs elsewhere $(($(born_ms "$vm") - cut_ms)) ms after the cut, with a delay of 20 s"; done
lab heal
assert_clean
remove_guest lun
