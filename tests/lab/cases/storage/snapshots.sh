#!/bin/bash
# Snapshots follow a VM through migrations and failovers, revert to the right bytes, and lose no write when they are interrupted.
#
#   snapshots.sh [PART...]    parts: life guards interrupted slow power backups firmware freeze
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"

# shellcheck disable=SC2034 # begin's: each part has a VM of its own
VMS=()
POOL=/srv/squash/snap # root_squash
NVRAM=/var/lib/libvirt/qemu/nvram/snap_VARS.fd

as_qemu() { on "$1" runuser -u libvirt-qemu -- "${@:2}"; }
tidy() {
    local host
    ADMIN=node1
    for host in $(hosts); do end_stall "$host"; done
    remove_vm clone
    remove_vm snap
    as_qemu node1 sh -c "mkdir -p $POOL && rm -f $POOL/* $POOL/.*.hactl-*"
    lab ticks reset
}
locate() { HOME_HOST=$(vm_node snap) ADMIN=$(other_than "$HOME_HOST"); }
disks() { # TARGET...
    local disk
    for disk in "$@"; do
        as_qemu node1 qemu-img create -q -f qcow2 "$POOL/$disk.qcow2" 64M
        disk_xml "$POOL/$disk.qcow2" qcow2 "$disk" | sed "s|type='qcow2'|& cache='none'|"
    done
}
new_vm() {
    add_writer node1 snap "$(disks vda vdb)"
    await_writes snap
    locate
}
add_vm() { # VM, and its XML on standard input
    on node1 sh -c "cat >/tmp/$1.xml"
    expect 0 on node1 hactl vm add --xml "/tmp/$1.xml" "${@:2}"
}
# A byte behind the guest's records tells which step the disk is from.
qemu_io() { on "$(vm_node snap)" virsh qemu-monitor-command snap --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"$1\""; }
stamp() { expect 0 qemu_io "write -f -P $1 32M 1M"; }
assert_stamp() { expect 0 on "$(vm_node snap)" qemu-io -r -U -t none -c "read -P $1 32M 1M" "$(image_of snap vda)"; }
take() { # NAME STAMP
    stamp "$2"
    expect 0 hactl snapshot create snap "$1"
}
assert_list() { [[ $(snapshots_of snap | xargs) == "$*" ]] || fail "the snapshots are '$(snapshots_of snap | xargs)', not '$*'"; }
has_state() { [[ $(snapshots_of snap ".state == \"$2\"") == *"$1"* ]]; }
is_gone() { [[ -z $(snapshots_of snap ".name == \"$1\"") ]] && on "$HOME_HOST" sh -c '! systemctl list-units --no-legend "hactl-job-*" | grep .'; }
# An overlay and its mark count as one.
files() { as_qemu "$(vm_node snap)" ls -A -I .hactl-heartbeat "$POOL" | sed -E 's/^\.(.*)\.hactl-current$/\1/' | sort -u; }
assert_files() { [[ $(files | wc -l) == "$1" ]] || fail "not $1 files: $(files | xargs)"; }
assert_whole() {
    until_true 180 "the VM runs" at_rest snap
    await_writes snap
    assert_records snap vda vdb
}
none_pending() { hactl vm list --pending --json | jq -e '.vms == []'; }
told() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; .sentence | contains($text))'; }
runs_elsewhere() { at_rest snap && [[ $(vm_node snap) != "$HOME_HOST" ]]; }
power_cut() {
    lab power off "$HOME_HOST" --hold # or the VM may restart there, as soon as the boot has freed its lock
    until_true 180 "the VM fails over" runs_elsewhere
    assert_whole
    lab power on "$HOME_HOST"
    until_true 240 "every hactld reports and one leads" hactl_ready
    end_stall "$HOME_HOST"
    locate
}
# stalled WHEN N ARGUMENT...: a snapshot command comes as far as that write to the CIB. Then the admin presses Ctrl-C.
stalled() {
    stall_write "$HOME_HOST" "$1" "$2"
    # shellcheck disable=SC2016
    on "$ADMIN" sh -c 'echo $$ >/run/snap.pid && exec env --default-signal=INT hactl snapshot "$@"' sh "${@:3}" >"$WORK/stalled" 2>&1 &
    local command=$! status=0
    until_true 60 "the command comes to its write $2" write_is_stalled "$HOME_HOST"
    on "$ADMIN" sh -c "kill -INT $(on "$ADMIN" cat /run/snap.pid)"
    wait "$command" || status=$?
    ((status == 130)) || fail "Ctrl-C ended it with $status: $(<"$WORK/stalled")"
}
kill_work() { on "$HOME_HOST" systemctl kill --signal KILL 'hactl-job-*'; }

part_life() {
    new_vm
    mark_ticks
    stamp 1
    expect 0 hactl snapshot create snap a --description "<a> & 'b'"
    expect_err "not frozen"
    take b 2
    expect 0 hactl migrate snap
    take c 3
    take d 4
    stamp 5
    assert_list a b c d
    until_true 30 "no restart is pending" none_pending
    told "snapshot d was created" >/dev/null || fail "no event tells of the snapshot"
    for name in b d a; do expect 0 hactl snapshot delete snap "$name"; done
    expect 0 hactl migrate snap
    assert_stamp 5
    assert_files 4
    assert_whole
    assert_no_restart snap
    until_true 30 "no restart is pending" none_pending
    say "a middle, the newest and the oldest snapshot are deleted between migrations"

    take e 6
    locate
    power_cut
    assert_stamp 6
    expect 5 hactl snapshot revert snap c --yes
    expect 0 hactl snapshot revert snap c --force <<<snap
    assert_stamp 3
    assert_list c
    assert_files 4
    lab ticks reset
    await_writes snap
    expect 0 hactl vm stop snap --force
    expect 0 hactl snapshot create snap f
    expect 0 on node3 hactl snapshot delete snap c
    expect 0 on node2 hactl snapshot delete snap f
    expect 0 hactl vm start snap
    assert_stamp 3
    assert_files 2
    assert_whole
    say "after a failover it reverts to the right bytes, and a stopped VM's snapshots are deleted from any host"
}

part_guards() {
    new_vm
    on "$ADMIN" sh -c 'rm -rf /tmp/old && mkdir /tmp/old && cd /tmp/old && hactl export --definitions xml >cluster.yaml'
    expect 0 hactl snapshot create snap a
    expect 5 hactl snapshot create snap a
    expect 4 hactl snapshot delete snap b
    expect 5 hactl apply -f /tmp/old/cluster.yaml --overwrite
    expect_err "does not list the snapshots"
    expect 5 edit_vm snap '/<source /s|vda.snap-[0-9a-f]*|vda|'
    expect_err "replaces a disk"
    expect 0 edit_vm snap 's|<vcpu>|<title>edited</title>&|'
    expect 5 hactl storage move snap --to /srv/vms
    expect_err "has snapshots"
    expect 5 hactl migrate snap --copy-storage
    on node2 useradd --groups hactl-view snap-viewer
    expect 0 on node2 runuser -u snap-viewer -- hactl snapshot list snap
    expect_out complete
    expect 7 on node2 runuser -u snap-viewer -- hactl snapshot delete snap a
    on node2 userdel snap-viewer

    as_qemu node1 qemu-img create -q -f qcow2 -u -b "$POOL/vda.qcow2" -F qcow2 "$POOL/clone.qcow2" 64M
    writer_xml clone "$(disk_xml "$POOL/clone.qcow2" qcow2 vda)" | add_vm clone --stopped
    expect 5 hactl snapshot delete snap a
    expect_err "the VM clone"
    expect 0 hactl vm stop snap --force
    expect 5 hactl vm remove snap
    expect_err "has snapshots"
    say "no edit, manifest, move or removal loses a snapshot, and a clone's base is not merged into"
}

part_interrupted() {
    new_vm
    mark_ticks
    stalled after 1 create snap a
    kill_work
    end_stall "$HOME_HOST"
    has_state a creating || fail "the snapshot is not listed as being created"
    until_true 60 "the VM migrates all the same" hactl migrate snap
    locate
    expect 5 hactl snapshot create snap b
    expect_err "was interrupted"
    expect 5 hactl vm disk grow snap vda +1M
    expect 0 hactl snapshot delete snap a
    assert_files 2
    until_true 30 "no restart is pending" none_pending
    say "a creation that was killed before the switch is taken back"

    take a 1
    take b 2
    stalled before 1 delete snap a
    expect 5 hactl migrate snap
    expect 5 hactl snapshot create snap c
    end_stall "$HOME_HOST"
    until_true 120 "the deletion ends after Ctrl-C" is_gone a
    stalled before 2 delete snap b
    [[ $(on "$HOME_HOST" virsh domstate snap) == paused ]] || fail "the guest runs on an image that its definition does not name"
    kill_work
    end_stall "$HOME_HOST"
    until_true 120 "the deletion ends after its process was killed" is_gone b
    assert_files 2
    assert_whole
    assert_no_restart snap
    say "a deletion survives Ctrl-C, and a kill while the guest is paused"
}

is_unknown() { vm_json 'any(.vms[]; .name == "snap" and .state == "unknown")'; }
signal_libvirt() { on "$HOME_HOST" systemctl kill --kill-whom main --signal "$1" libvirtd; }
# On slow storage, a command's own calls keep libvirt from responding to hactld in the same way.
part_slow() {
    local command status=0
    new_vm
    take a 1
    expect 0 hactl vm stop snap --force
    signal_libvirt STOP
    until_true 60 "the VM's state is unknown" is_unknown
    hactl snapshot delete snap a >"$WORK/slow" 2>&1 &
    command=$!
    until_true 60 "the command waits or ends" eval "grep -q 'waiting for libvirt' '$WORK/slow' || ! kill -0 $command"
    signal_libvirt CONT
    wait "$command" || status=$?
    ((status == 0)) || fail "the command did not wait for libvirt: $(<"$WORK/slow")"
    expect 0 hactl vm start snap
    assert_stamp 1
    assert_files 2
    say "a command waits for a libvirt that is slow to respond"
}

part_power() {
    new_vm
    take a 1
    stalled before 2 create snap b
    await_writes snap
    power_cut
    expect 0 hactl snapshot delete snap b
    say "a power cut after the switch to the overlays loses no write"

    take b 2
    stalled before 2 delete snap a
    power_cut
    expect 0 hactl snapshot delete snap a
    say "nor does one after an inner commit"

    stamp 3
    stalled before 2 delete snap b
    power_cut
    expect 5 hactl snapshot revert snap b --yes
    expect 0 hactl snapshot delete snap b
    assert_stamp 3
    assert_files 2
    assert_whole
    say "nor one between the pivot and the CIB write"
}

checkpoint() { expect 0 on "$(vm_node snap)" virsh checkpoint-create-as snap "$1"; }
checkpoints() { on "$(vm_node snap)" virsh checkpoint-list snap --name --topological | xargs; }
describe_checkpoints() {
    echo "libvirt now has '$(checkpoints)', and QEMU these bitmaps:"
    on "$(vm_node snap)" virsh qemu-monitor-command snap query-named-block-nodes | jq -c '.return[] | select(."dirty-bitmaps") | [.file, ."dirty-bitmaps"]'
}
assert_dirty() { # CHECKPOINT MIB: what an incremental backup would copy
    local bytes
    bytes=$(on "$(vm_node snap)" virsh checkpoint-dumpxml snap "$1" --size --no-domain | sed -n "s/.*<disk name='vda'.* size='\([0-9]*\)'.*/\1/p")
    [[ $bytes == $(($2 << 20)) ]] || fail "'$bytes' bytes have changed since checkpoint $1, not $2 MiB; $(describe_checkpoints)"
}
part_backups() {
    lab guest xml snap --kind tiny --disk none --off 0 | sed "s|<emulator>.*|&$(disks vda)|" | add_vm snap
    checkpoint first
    expect 0 qemu_io "write 1M 1M"
    expect 0 hactl snapshot create snap a
    checkpoint second
    expect 0 qemu_io "write 2M 1M"
    expect 0 hactl migrate snap
    expect 0 hactl vm stop snap
    expect 0 hactl snapshot create snap b
    expect 0 hactl vm start snap
    expect 0 qemu_io "write 3M 1M"
    expect 0 hactl snapshot create snap c
    expect 0 qemu_io "write 4M 1M"
    expect 0 hactl snapshot delete snap b
    expect 0 hactl snapshot delete snap c
    assert_dirty first 4
    expect 0 hactl vm stop snap
    expect 0 hactl snapshot delete snap a
    expect 0 hactl vm start snap
    assert_dirty first 4
    assert_dirty second 3
    say "checkpoints outlast snapshots, whether the VM runs or not"

    expect 0 hactl snapshot create snap d
    checkpoint third
    ! told "hactl did not request this" || fail "an event blames another tool for a stop"
    FIRST_EVENT=$(last_event)
    expect 0 hactl snapshot revert snap d --yes
    until_true 60 "an event asks for a full backup" told "must be a full one"
    [[ -z $(checkpoints) ]] || fail "the checkpoints $(checkpoints) have outlived a revert"
    checkpoint first
    say "a revert drops them"

    expect 0 hactl snapshot create snap e
    expect 5 hactl vm disk grow snap vda +8M
    expect_err 'first delete the snapshots'
    expect 0 on "$(vm_node snap)" virsh checkpoint-delete snap first --metadata
    expect 0 hactl snapshot revert snap e --yes
    expect 0 hactl snapshot delete snap e
    checkpoint first
    expect 0 hactl vm disk grow snap vda +8M
    say "a merge brings no stale bitmap back, and no disk grows away from its bitmaps"
    remove_vm snap
}

# SeaBIOS stands in for OVMF, and the test for a guest that writes its variables.
# A stop waits for the last change only once the VM's host has shared its files.
has_shared() { on "$1" sh -c "head -qc 64 /var/lib/hactl/firmware/$(on "$1" virsh domuuid snap)" | tr '\0' ' ' | grep " $1 "; }
set_variable() {
    until_true 60 "the VM's host has shared its variables" has_shared "$(vm_node snap)"
    printf %s "$1" | on "$(vm_node snap)" dd of=$NVRAM conv=notrunc,fsync status=none
}
assert_variable() { [[ $(on "$(vm_node snap)" head -c 3 $NVRAM) == "$1" ]] || fail "the UEFI variables are not the $1 ones"; }
part_firmware() {
    on node1 truncate -s 64K /srv/shared/snap-vars
    lab guest xml snap --kind tiny --disk none | sed "s|<emulator>.*|&$(disks vda)|
        s|</os>|<loader readonly='yes' type='pflash'>/usr/share/seabios/bios-256k.bin</loader><nvram template='/srv/shared/snap-vars'/>&|" | add_vm snap
    set_variable old
    expect 0 hactl snapshot create snap a
    set_variable new
    expect 0 hactl snapshot revert snap a --yes
    assert_variable old
    set_variable mid
    expect 0 hactl vm stop snap --force
    expect 0 on node2 hactl snapshot create snap b
    expect 0 hactl vm start snap
    assert_variable mid
    set_variable new
    expect 0 hactl vm stop snap --force
    expect 0 on node3 hactl snapshot revert snap b --yes --start
    assert_variable mid
    say "a revert restores the UEFI variables"
}

# The lab's agent, like the real one, does not tell the time while it is frozen.
is_thawed() { on "$(vm_node snap)" virsh domtime snap; }
part_freeze() {
    lab guest xml snap --disk none --agent yes | sed "s|<emulator>.*|&$(disks vda)|" | add_vm snap
    locate
    until_true 120 "the guest agent responds" is_thawed
    expect 0 hactl snapshot create snap frozen
    expect 0 is_thawed
    expect 0 hactl snapshot create snap plain --no-freeze
    expect 0 on "$HOME_HOST" virsh domfsfreeze snap
    expect 0 hactl snapshot create snap foreign
    expect 1 is_thawed
    expect 0 on "$HOME_HOST" virsh domfsthaw snap
    expect 0 on "$HOME_HOST" virsh qemu-agent-command snap '{"execute":"lab-fail-freeze"}'
    expect 0 hactl snapshot create snap failed
    expect_err "not frozen"
    expect 0 is_thawed
    [[ $(snapshots_of snap .frozen) == frozen ]] || fail "these snapshots count as frozen: $(snapshots_of snap .frozen | xargs)"
    say "the guest is frozen and thawed, also after a freeze that failed; somebody else's freeze is left alone"
}

begin
(($#)) || set -- life guards interrupted slow power backups firmware freeze
for part in "$@"; do
    tidy
    FIRST_EVENT=$(last_event)
    "part_$part"
done
tidy
assert_once
assert_clean
