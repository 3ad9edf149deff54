#!/bin/bash
# Disks and interfaces are added to running and stopped VMs, disks grow, and a VM is renamed. A command that changes a VM keeps it from
# migrating, but not from failing over.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin reads it
VMS=()
POOL=/srv/vms/change
NEW='shop 1'

virsh_at() { on "$(vm_node "$1")" virsh "${@:2}"; } # VM WORD...
capacity() { virsh_at "$1" domblkinfo "$1" "$2" | awk '$1 == "Capacity:" { print $2 / 1048576 }'; }
assert_size() { [[ $(capacity "$1" "$2") == "$3" ]] || fail "$2 of $1 has $(capacity "$1" "$2") MiB, not $3"; }
placement() { virsh_at "$1" dumpxml "$1" | grep -E "<(target dev='[vs]d|mac address|address type)" | tr -d ' '; }
assert_nothing_pending() { hactl vm diff "$1" --json | jq -e '.definition_waits == false and .differs == null' >/dev/null || fail "$(hactl vm diff "$1")"; }
runs_elsewhere() { vm_json --arg node "$1" 'any(.vms[]; .name == "web" and .state == "running" and .node != $node)'; }
files() { on "$ADMIN" ls "$POOL"; }
refused() { # STATUS TEXT WORD...
    expect "$1" hactl "${@:3}"
    expect_err "$2"
}

set_up() {
    on "$ADMIN" mkdir -p "$POOL"
    expect 0 hactl pool add change --dir "$POOL"
    make_image "$ADMIN" "$POOL/system" qcow2
    add_writer "$ADMIN" web "$(disk_xml "$POOL/system" qcow2 vda)"
    await_writes web
    ADMIN=$(other_than "$(vm_node web)")
    mark_ticks
}

running_vm() {
    local before
    expect 0 hactl vm disk add web 32M --pool change
    expect_out "disk vdb .* attached to the running VM"
    assert_nothing_pending web
    expect 0 hactl vm nic add web br-guest --mac 52-54-00-AA-BB-01
    expect 0 hactl vm disk add web 16M --pool change --bus scsi
    expect 0 on "$(vm_node web)" virsh dumpxml web
    [[ $(grep -c "error_policy='stop'" "$WORK/out") == 3 ]] || fail "an attached disk would pass storage errors to the guest: $(grep '<driver' "$WORK/out")"
    expect 0 hactl vm disk grow web vda +16M
    expect 0 hactl vm disk grow web vdb 48M
    assert_size web vda 80
    assert_size web vdb 48
    assert_nothing_pending web
    expect 0 hactl migrate web
    await_writes web
    assert_no_restart
    expect 0 hactl events --vm web
    expect_out "disk vdb was grown from 32 MiB to 48 MiB"
    before=$(placement web)
    expect 0 hactl vm restart web --force
    [[ $(placement web) == "$before" ]] || fail "the addresses have changed: $(diff <(echo "$before") <(placement web))"
    say "a running VM got two disks and an interface, grew, migrated without a restart, and kept its addresses at the next start"
}

bad_input() {
    local before
    before=$(files)
    refused 5 "shrinking it would destroy data" vm disk grow web vda 8M
    refused 4 "choose one of vda, vdb, sda" vm disk grow web vdx 1G
    refused 4 "nowhere" vm disk add web 8M --pool nowhere
    refused 5 "already has an interface" vm nic add web br-guest --mac 52:54:00:aa:bb:01
    on node1 ip link add br-lonely type bridge
    refused 5 "node2 has no bridge named br-lonely" vm nic add web br-lonely
    on node1 ip link del br-lonely
    refused 5 "run 'hactl vm stop web', then 'hactl vm rename web \"shop 1\"'" vm rename web "$NEW"
    [[ $(files) == "$before" ]] || fail "a refused command has left a file: $(files)"
    assert_nothing_pending web
    say "bad input is refused, and changes nothing"
}

# hactld notes the new disk in the running domain some seconds after a storage move.
after_storage_move() {
    local to
    on "$ADMIN" sh -c 'rm -rf /srv/vms/moved && mkdir -p /srv/vms/moved/a /srv/vms/moved/b'
    make_image "$ADMIN" /srv/vms/moved/a/disk qcow2
    add_writer "$ADMIN" moved "$(disk_xml /srv/vms/moved/a/disk qcow2 vda)"
    for to in b a b; do
        expect 0 hactl storage move moved --to "/srv/vms/moved/$to" --remove-source
        expect 0 hactl vm nic add moved br-guest
    done
    assert_nothing_pending moved
    remove_vm moved
    on "$ADMIN" rm -r /srv/vms/moved
    say "an interface was attached right after each of three storage moves"
}

# after_slow_stop VM WORD...: the command follows 'vm stop' while Pacemaker's stop action is held up for some seconds.
after_slow_stop() {
    local host command until_s
    host=$(vm_node "$1")
    on "$host" sh -c 'kill -STOP $(pidof pacemaker-execd)'
    expect 0 hactl vm stop "$1"
    hactl "${@:2}" >"$WORK/after" 2>&1 &
    command=$! until_s=$((SECONDS + 3))
    until_true 30 "three seconds have passed" eval "((SECONDS > $until_s))"
    on "$host" sh -c 'kill -CONT $(pidof pacemaker-execd)'
    wait "$command" || fail "'hactl ${*:2}' did not wait for Pacemaker: $(<"$WORK/after")"
}

right_after_stop() {
    local disk
    make_image "$ADMIN" /srv/vms/quick.qcow2 qcow2
    disk=$(disk_xml /srv/vms/quick.qcow2 qcow2 vda)
    add_writer "$ADMIN" quick "$disk"
    await_writes quick
    after_slow_stop quick vm disk grow quick vda +1M
    expect 0 hactl vm start quick
    await_writes quick
    after_slow_stop quick vm remove quick
    add_writer "$ADMIN" quick "$disk"
    await_writes quick
    remove_vm quick
    on "$ADMIN" rm /srv/vms/quick.qcow2
    say "commands wait for Pacemaker's stop, and a VM that is removed and added again at once starts"
}

pending_change() {
    expect 3 hactl vm disk add web 8M --pool change --bus sata
    expect_out "takes effect at the next start"
    expect 0 hactl vm nic add web br-guest
    expect 0 hactl vm diff web
    expect_out "^+.*bus='sata'"
    ! grep -q '^[-+] *<interface' "$WORK/out" || fail "the attached interface is shown as pending: $(<"$WORK/out")"
    expect 0 hactl vm restart web --force
    assert_size web sdb 8
    say "a SATA disk waited for the next start, and an interface was attached meanwhile"
}

q35_vm() {
    local before
    lab guest xml modern --kind tiny --disk none --off 0 | sed 's/pc-i440fx/pc-q35/' | on "$ADMIN" sh -c 'cat >/tmp/modern.xml'
    expect 0 hactl vm add --xml /tmp/modern.xml
    expect 0 hactl vm disk add modern 8M --pool change
    expect 3 hactl vm nic add modern br-guest
    expect_out "no free PCI slot"
    expect 0 hactl migrate modern
    before=$(placement modern)
    expect 0 hactl vm restart modern --force
    [[ -z $(comm -23 <(sort <<<"$before") <(placement modern | sort)) ]] || fail "addresses have changed: $before, then $(placement modern)"
    [[ $(placement modern | grep -c macaddress) == 2 ]] || fail "the interface is missing after the restart"
    remove_vm modern
    say "a q35 VM used its one spare port, and got the next device at its next start"
}

# A qemu-img that waits keeps the command on ADMIN at work for as long as /tmp/stall exists.
stall_command() {
    # shellcheck disable=SC2016
    on "$ADMIN" sh -ec 'mkdir -p /tmp/slow; rm -f /tmp/slow/waits /tmp/slow/status; touch /tmp/stall
        printf "#!/bin/sh\ntouch /tmp/slow/waits; while [ -e /tmp/stall ]; do sleep 0.2; done; exec /usr/bin/qemu-img \"\$@\"\n" >/tmp/slow/qemu-img
        chmod +x /tmp/slow/qemu-img
        PATH=/tmp/slow:$PATH setsid -f sh -c "hactl vm disk add web 8M --pool change & echo \$! >/tmp/slow/pid; wait \$!; echo \$? >/tmp/slow/status" \
            >/tmp/slow/out 2>&1 </dev/null'
    until_true 60 "the command is at work" on "$ADMIN" test -e /tmp/slow/waits
}

held_vm() {
    local from third before
    from=$(vm_node web) ADMIN=$(other_than "$from") third=$(other_than "$from" "$ADMIN")
    stall_command
    refused 5 "is changing the VM: vm disk add web" migrate web
    refused 5 "is changing the VM" vm disk grow web vda +1M
    expect 5 on "$third" hactl vm nic add web br-guest
    expect_err "a command on $ADMIN is changing the VM"
    refused 5 "is changing the VM" storage move web vda --to /srv/vms
    expect 0 hactl drain "$from" --wait=no
    hactl explain web >"$WORK/out"
    expect_out "vm disk add web"
    [[ $(vm_node web) == "$from" ]] || fail "it has moved while it was held"
    on "$ADMIN" sh -c 'kill -KILL $(cat /tmp/slow/pid); rm /tmp/stall'
    until_true 120 "the drain goes on after the command was killed" drained "$from"
    expect 0 hactl undrain "$from"
    say "a command held the VM against a migration, a drain, a storage move and other commands, until it was killed"

    from=$(vm_node web) ADMIN=$(other_than "$from") before=$(files)
    stall_command
    lab power off "$from"
    until_true 180 "web is recovered while the command holds it" runs_elsewhere "$from"
    await_writes web
    on "$ADMIN" rm /tmp/stall
    until_true 60 "the command ends" on "$ADMIN" test -s /tmp/slow/status
    expect 0 on "$ADMIN" cat /tmp/slow/out
    expect_out "web was started on .* in the meantime"
    [[ $(files) == "$before" ]] || fail "the command has left its volume: $(files)"
    lab power on "$from"
    until_true 240 "every hactld reports and one leads" hactl_ready
    say "a failover did not wait for the command, which then changed nothing"
}

stopped_vm() {
    local home
    expect 0 hactl group create shops
    expect 0 hactl group add shops web
    virsh_at web snapshot-create-as web overlay --disk-only --no-metadata --atomic >/dev/null
    until_true 60 "the definition follows the snapshot" eval 'hactl vm devices web | grep -q system.overlay'
    expect 0 hactl vm disk grow web vda 96M
    home=$(vm_node web)
    virsh_at web dumpxml --inactive --migratable web >"$WORK/web.xml"
    expect 0 hactl vm stop web --force
    expect 0 hactl vm disk grow web vda 128M
    expect 0 hactl vm disk add web 8M --pool change

    on "$home" virsh define /dev/stdin <"$WORK/web.xml" >/dev/null # as 'vm add --from-libvirt' leaves it
    on "$ADMIN" cibadmin --create -o constraints -X "<rsc_location id='own' rsc='web' node='$home' score='INFINITY'/>"
    expect 0 hactl vm rename web "$NEW"
    ! on "$ADMIN" cibadmin -Q -o configuration | grep '[-."]web"' || fail "the old name is still in the CIB"
    expect 0 hactl vm start "$NEW"
    rests_on "$NEW" "$home" >/dev/null || fail "the admin's constraint did not follow"
    # shellcheck disable=SC2016
    vm_json --arg vm "$NEW" '[.vms[] | select(.managed) | [.name, .group]] == [[$vm, "shops"]]' >/dev/null || fail "$(hactl vm list)"
    assert_size "$NEW" vda 128
    assert_size "$NEW" vdc 8
    await_writes web
    acknowledged web >"$WORK/acknowledged"
    [[ -z $(comm -23 "$WORK/acknowledged" <(records_in "$home" "$(image_of "$NEW" vda)")) ]] || broken "acknowledged records are missing"
    expect 0 hactl events --vm "$NEW"
    expect_out "renamed from web"
    on "$ADMIN" cibadmin --delete -X "<rsc_location id='own'/>"
    expect 0 hactl migrate "$NEW"
    say "a stopped VM with a snapshot grew, got a disk and another name, and kept its group, constraint and data"
    home=$(vm_node "$NEW") # libvirt's definition has migrated with it
    remove_vm "$NEW"
    expect 0 on "$home" virsh undefine "$NEW" # it has the UUID of every later case's web
}

# Any firmware in flash memory will do: libvirt keeps a file of variables for it, and hactl replicates that.
uefi_vm() {
    local host first variables=/var/lib/libvirt/qemu/nvram/flash_VARS.fd
    local loader="<loader readonly='yes' type='pflash'>/usr/share/seabios/bios-256k.bin</loader><nvram template='$POOL/variables'/>"
    on "$ADMIN" truncate -s 128K "$POOL/variables"
    make_image "$ADMIN" "$POOL/flash" qcow2
    lab guest xml flash --kind tiny --disk none --off 0 | sed "s|</os>|$loader&|; s|<emulator>.*|&$(disk_xml "$POOL/flash" qcow2 vda)|" |
        on "$ADMIN" sh -c 'cat >/tmp/flash.xml'
    expect 0 hactl vm add --xml /tmp/flash.xml
    first=$(vm_node flash)
    on "$first" sh -c "echo boot-entry | dd of=$variables conv=notrunc status=none"
    virsh_at flash checkpoint-create-as flash monday >/dev/null
    until_true 60 "the checkpoint is replicated" eval "(( \$(on $(other_than "$first") ls /var/lib/hactl/firmware | wc -l) >= 2 ))"
    expect 0 hactl vm stop flash --force
    expect 0 hactl vm rename flash flash2
    expect_out "UEFI variables stay in $variables"
    expect 0 hactl drain "$first"
    expect 0 hactl vm start flash2
    expect 0 hactl undrain "$first"
    on "$(vm_node flash2)" grep -qa boot-entry "$variables" || fail "the UEFI variables were lost"
    expect 0 virsh_at flash2 dumpxml flash2
    expect_out "$variables"
    until_true 60 "the checkpoint is back" virsh_at flash2 checkpoint-info flash2 monday
    remove_vm flash2
    for host in $(hosts); do on "$host" rm -f "$variables"; done
    say "a renamed VM started on another host with its UEFI variables and its checkpoint"
}

begin
set_up
running_vm
bad_input
after_storage_move
right_after_stop
pending_change
q35_vm
held_vm
stopped_vm
uefi_vm
assert_once
expect 0 hactl group delete shops
expect 0 hactl pool remove change
on "$ADMIN" rm -r "$POOL"
assert_clean
