#!/bin/bash
# A host loses its power, and the file server keeps its image locks for a lease. The VM on NBD runs at once. The others wait, hactl says for which
# file, and each starts within 10 s after its lock has ended: vm7 and vm8 (root_squash) with the lease, vm9 when a live process lets its image go.
source "$(dirname "$0")/../common/lose.sh"

VMS=(vm1)
LOCKED=(vm7 vm8 vm9)
declare -A DISK=([vm7]=nas [vm8]=squash [vm9]=nas) IMAGE
BOUND_MS=10000

add_locked_vms() {
    local vm
    for vm in "${LOCKED[@]}"; do
        lab guest xml "$vm" --kind tiny --off 0 --disk "${DISK[$vm]}" >"$WORK/$vm.xml"
        IMAGE[$vm]=$(grep -o "/srv/[a-z]*/${vm}[^'\"]*" "$WORK/$vm.xml")
        on "$ADMIN" sh -c "cat >/tmp/$vm.xml" <"$WORK/$vm.xml"
        expect 0 hactl vm add --xml "/tmp/$vm.xml" --wait=no
    done
    VMS+=("${LOCKED[@]}")
    until_true 120 "all VMs run" all_run
}
gather_on() {
    local vm
    for vm in "${VMS[@]}"; do [[ $(vm_node "$vm") == "$1" ]] || expect 0 hactl migrate "$vm" --to "$1"; done
}

# A live process takes the byte by which QEMU denies writing to others. QEMU's own locks are shared ones, so this works beside a running VM.
hold() { # HOST FILE
    # shellcheck disable=SC2016
    on "$1" systemd-run --quiet --collect --unit=holder --service-type=forking perl -MFcntl -MPOSIX -e '
        open(my $image, "<", $ARGV[0]) or die $!;
        fcntl($image, 37, my $lock = pack("ssx4qqix4", F_RDLCK, 0, 201, 1, 0)) or die $!; # F_OFD_SETLK
        fork ? POSIX::_exit(0) : sleep' "$2"
}
cleanup() { on "$ADMIN" systemctl stop holder 2>/dev/null; }

runs() { vm_json --arg vm "$1" 'any(.vms[]; .name == $vm and .state == "running" and .node != null)' && [[ $(vm_node "$1") != "$dead" ]]; }
names_lock() { # VM VERB...
    local text
    text=$(hactl "${@:2}" | tr -s ' \n' ' ') || true
    [[ $text == *"waiting for an image lock: ${IMAGE[$1]} is locked"* ]]
}
lease_ended() { ! lab nas holds "$dead"; }
# In the background, so that the time is right whatever the case is waiting for.
note_lease_end() {
    until_true 120 "the lease has ended" lease_ended
    lab ticks now >"$WORK/ended"
}
assert_started_after() { # VM MS: when its lock ended
    local took
    until_true 60 "$1 runs" runs "$1"
    assert_once
    took=$(jq --arg vm "$1" --argjson ended "$2" '[.qemus[] | select(.vm == $vm) | .born_ms] | max - $ended | floor' "$WORK/watch")
    say "$1 was started $took ms after its lock ended"
    ((took <= BOUND_MS * $(slowness))) || fail "that is more than $BOUND_MS ms"
    assert_births "$1" 1
}
nothing_barred() { ! on "$ADMIN" cibadmin -Q -o status | grep >/dev/null 'name="fail-count-vm'; }

begin
dead=$(other_than "$(leader)" "$(dc)")
ADMIN=$(other_than "$dead")
add_locked_vms
gather_on "$dead"
hold "$ADMIN" "${IMAGE[vm9]}"
mark_ticks
lab power off "$dead" --hold
note_lease_end &
noting=$!

until_true 60 "vm1 runs on another host" runs vm1
if lab nas holds "$dead"; then
    say "vm1 runs while the server keeps the locks of $dead"
else
    (($(slowness) > 1)) || fail "vm1 ran only after the lease had ended"
fi
until_true 60 "status names the lock of vm9" names_lock vm9 status
names_lock vm8 status || lease_ended || fail "status does not name the lock of vm8"

wait "$noting"
ended=$(<"$WORK/ended")
assert_started_after vm7 "$ended"
assert_started_after vm8 "$ended"

names_lock vm9 vm show vm9 || fail "vm show does not name the lock: $(hactl vm show vm9)"
names_lock vm9 events || fail "no event names the lock"
[[ $(births vm9) == 0 ]] || broken "vm9 was started although a live process holds its image"
expect 0 on "$ADMIN" systemctl stop holder
ended=$(lab ticks now)
assert_started_after vm9 "$ended"

until_true 60 "no host is barred for any VM" nothing_barred
lab power on "$dead"
assert_clean
