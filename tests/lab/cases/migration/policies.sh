#!/bin/bash
# A guest changes its memory faster than its link carries it. What becomes of its move is its policy's affair.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1 busy)
add_vms() { # busy is another guest than the usual ones
    local vm
    for vm in "${VMS[@]}"; do
        if vm_json --arg vm "$vm" 'any(.vms[]; .name == $vm and .managed)' >/dev/null; then continue; fi
        if [[ $vm == busy ]]; then lab guest xml busy --dirty 40; else lab guest xml "$vm"; fi | on "$ADMIN" sh -c "cat >/tmp/$vm.xml"
        hactl vm add --xml "/tmp/$vm.xml" --wait=no >/dev/null
    done
}
gap_ms() { lab ticks report --json --since "$SINCE" | jq --arg vm "$1" '[.guests[] | select(.name == $vm) | .worst_gap_ms] | max // 0 | floor'; }

begin node1
for host in node1 node2; do lab shape "$host" cluster 60mbit; done

begun=$SECONDS
expect 1 hactl migrate busy --to node2 --policy gentle
took=$((SECONDS - begun))
[[ $(vm_node busy) == node1 ]] || fail "gentle: busy is on $(vm_node busy)"
assert_no_restart
((took < 150 * $(slowness))) || fail "gentle took $took s to give up"
(($(gap_ms busy) < 1500 * $(slowness))) || fail "gentle: the guest was silent for $(gap_ms busy) ms"
assert_clean
say "gentle gives up after $took s, the VM untouched: silent for $(gap_ms busy) ms at most"

mark_ticks
expect 0 hactl migrate busy --to node2 --policy must-finish
[[ $(vm_node busy) == node2 ]] || fail "must-finish: busy is on $(vm_node busy)"
assert_no_restart
assert_once
assert_clean
(($(gap_ms busy) < 30000)) || fail "must-finish: the guest was silent for $(gap_ms busy) ms"
say "must-finish brings it there: silent for $(gap_ms busy) ms"

expect 4 hactl migrate vm1 --to node2 --policy hasty
expect_err "the available policies are default, gentle, fast, must-finish, never-throttle"
expect 4 hactl migrate vm1 --to node2 --transport tunnel
expect_err "xbzrle"
expect 4 hactl migrate vm1 --to node2 --check --policy hasty
if [[ $HACTL_LAB_RELEASE == bookworm ]]; then
    expect 5 hactl migrate vm1 --to node2 --check --transport zstd
    expect_out "zstd needs libvirt 9.4"
    on node1 crm_attribute --name hactl-migration-night --update "transport=zstd"
    expect 5 hactl migrate vm1 --to node2 --policy night
    expect_err "use --transport xbzrle"
    expect 0 hactl group create night migration=night
    expect 0 hactl group add night vm1
    expect 0 hactl migrate vm1 --to node2
    expect 0 hactl migrate vm1 --to node1
    expect 0 hactl group add default vm1
    expect 0 hactl group delete night
    on node1 crm_attribute --name hactl-migration-night --delete
fi
lab heal
expect 0 hactl migrate vm1 --to node2 --transport xbzrle
expect 0 hactl migrate vm1 --to node3 --transport parallel --policy never-throttle
[[ $(vm_node vm1) == node3 ]] || fail "vm1 is on $(vm_node vm1)"
lab wait guest vm1
assert_no_restart
say "other transports carry it too; what there is not is refused with what there is, and a policy that names it gives way"
