#!/bin/bash
# A VM whose disk lies on its host alone moves with it, while its guest writes: by hand, by a drain, with the target's libvirtd killed on the way, and with
# either host's power lost. There is always one copy that runs, from an image that is whole, and nothing to clear up.
#
#   copy_storage.sh [PART...]    parts: moved refused drained network libvirtd target source busy
source "$(dirname "$0")/../common/lib.sh"

IMAGE=/var/lib/libvirt/images/ci.img
WRITTEN=8192 # the guest writes below it
# shellcheck disable=SC2034 # begin's: this case has a VM of its own
VMS=()

state() { vm_json '.vms[] | select(.name == "ci") | .state' -r; }
runs() { [[ $(state) == running ]]; }
runs_on() { runs && [[ $(vm_node ci) == "$1" ]] && vm_json '.vms[] | select(.name == "ci") | .move.state == "none"'; }
alone_on() { # HOST: it has the image, nobody else has one, and no host has a note
    local host
    for host in $(hosts); do
        ! on "$host" sh -c 'ls /var/lib/hactl/carried 2>/dev/null | grep .' || return 1
        if [[ $host == "$1" ]]; then on "$host" test -e "$IMAGE" || return 1; else ! on "$host" test -e "$IMAGE" || return 1; fi
    done
}
whole_on() { on "$1" cmp -i "$WRITTEN" "$IMAGE" /var/tmp/data || fail "the image on $1 is not whole"; }
move() { hactl migrate ci --copy-storage "$@"; }
left() { runs && [[ $(vm_node ci) != "$1" ]]; }
copying() { on "$1" virsh domjobinfo ci | grep -q '^File processed: *[1-9]'; }
other() { other_than "$(vm_node ci)"; }
libvirt_answers() { ! hactl status | grep >/dev/null "cannot connect to libvirt"; }
begin_slowly() { # sets FROM and TO
    until_true 60 "libvirt answers on every host" libvirt_answers
    FROM=$(vm_node ci)
    TO=$(other_than "$FROM")
    [[ $ADMIN != "$FROM" && $ADMIN != "$TO" ]] || ADMIN=$(other_than "$FROM" "$TO")
    expect 0 move --to "$TO" --policy slow --wait=no
    until_true 60 "its disk is being copied" copying "$FROM"
}

tells_its_disk() { hactl migrate ci --to "$TO" --dry-run --copy-storage | grep -q "of disk data will be copied"; }

part_refused() {
    local from
    from=$(vm_node ci) TO=$(other)
    expect 5 hactl migrate ci --to "$TO"
    expect_err "copy-storage"
    until_true 30 "the size of its disk is known" tells_its_disk
    hactl migrate ci --to "$TO" --check --copy-storage >"$WORK/out" || [[ $? == 11 ]] || fail "not to be moved: $(<"$WORK/out")"
    expect_out "disk data is copied first"
    on "$TO" sh -c "echo somebody >$IMAGE"
    expect 1 move --to "$TO"
    expect_err "already has a file $IMAGE"
    [[ $(on "$TO" cat "$IMAGE") == somebody ]] || fail "somebody's file was changed"
    on "$TO" rm "$IMAGE"
    until_true 60 "it is where it was" runs_on "$from"
    alone_on "$from" || fail "something is left of what was refused"
    say "refused without --copy-storage, and where a file is in the way"
}

part_moved() {
    local from to
    from=$(vm_node ci) to=$(other)
    expect 0 move --to "$to"
    until_true 60 "it runs on $to" runs_on "$to"
    until_true 60 "its disk is on $to alone" alone_on "$to"
    on "$from" sh -c "ls $IMAGE.moved-*" >/dev/null || fail "the old image is not kept"
    on "$from" sh -c "rm $IMAGE.moved-*"
    (($(on "$to" stat -c %b "$IMAGE") * 512 <= $(on "$to" stat -c %s "$IMAGE"))) || fail "the copy takes more than it holds"
    assert_no_restart
    whole_on "$to"
    say "moved with its disk, and the guest went on"
}

part_drained() {
    local from
    from=$(vm_node ci)
    [[ $ADMIN != "$from" ]] || ADMIN=$(other_than "$from")
    expect 3 hactl drain "$from"
    expect 0 hactl undrain "$from"
    expect 0 hactl drain "$from" --copy-storage
    until_true 60 "it has left" left "$from"
    until_true 60 "its disk went along" alone_on "$(vm_node ci)"
    expect 0 hactl undrain "$from"
    assert_no_restart
    whole_on "$(vm_node ci)"
    say "drained with its disk"
}

received_mib() { echo $(($(on "$1" cat "/sys/class/net/$2/statistics/rx_bytes") >> 20)); } # HOST CARD
part_network() {
    local from to host storage cluster
    from=$(vm_node ci) to=$(other)
    for host in $(hosts); do on "$host" sh -c 'printf "\n[migration]\nnetwork=10.73.0.0/24\n" >>/etc/hactl/hactl.conf'; done
    until_true 60 "$from knows the address of $to there" on "$from" grep "^$to 10.73.0." /run/hactl/routes
    storage=$(received_mib "$to" storage0) cluster=$(received_mib "$to" cluster0)
    expect 0 move --to "$to"
    storage=$(($(received_mib "$to" storage0) - storage)) cluster=$(($(received_mib "$to" cluster0) - cluster))
    for host in $(hosts); do on "$host" sed -i '/^network=/d' /etc/hactl/hactl.conf; done
    ((storage >= 64 && cluster < 16)) || fail "$storage MiB came over the network for moves, $cluster MiB over the cluster's"
    until_true 60 "its disk is on $to alone" alone_on "$to"
    whole_on "$to"
    say "its disk took the network for moves: $storage MiB there, $cluster MiB on the cluster's"
}

part_libvirtd() {
    begin_slowly
    lab service "$TO" kill libvirtd
    until_true 60 "the copy has ended" eval '! copying "$FROM"'
    lab service "$TO" start libvirtd
    until_true 120 "it stays where it is" runs_on "$FROM"
    until_true 180 "nothing is left on $TO" alone_on "$FROM"
    assert_no_restart
    whole_on "$FROM"
    say "the target's libvirtd was killed: the VM stays, and nothing is left there"
}

part_target() {
    begin_slowly
    lab power off "$TO"
    until_true 180 "it stays where it is" runs_on "$FROM"
    until_true 240 "every hactld reports and one leads" hactl_ready
    until_true 180 "nothing is left on $TO" alone_on "$FROM"
    assert_no_restart
    whole_on "$FROM"
    say "the target lost its power: the VM stays, and nothing is left there"
}

part_source() {
    local mark=newest-$EPOCHSECONDS
    begin_slowly
    on "$FROM" sh -c "printf $mark | dd of=$IMAGE conv=notrunc status=none" # past QEMU, and behind the copy: no other image has it
    lab power off "$FROM"
    until_true 360 "it starts where its disk is" runs_on "$FROM"
    until_true 180 "nothing is left on $TO" alone_on "$FROM"
    whole_on "$FROM"
    [[ $(on "$FROM" head -c "${#mark}" "$IMAGE") == "$mark" ]] || fail "it started from an old image"
    assert_once
    say "its own host lost its power: it waited for that, and started from its whole disk"
}

part_busy() {
    local to host
    expect 0 hactl vm stop ci
    expect 0 hactl vm remove ci
    lab guest xml ci --disk local --writes 32 | on node1 sh -c 'cat >/tmp/ci.xml'
    for host in $(hosts); do on "$host" rm -f "$IMAGE"; done
    on node1 cp /var/tmp/data "$IMAGE"
    expect 0 on node1 hactl vm add --allow-local-disk --xml /tmp/ci.xml
    lab wait guest ci
    mark_ticks
    to=$(other)
    lab shape "$to" cluster 80mbit
    expect 0 move --to "$to" --policy must-finish --timeout $((180 * $(slowness)))
    lab heal
    hactl migrate history ci --json | jq -e '.moves[-1].transfer.transport | test("post-copy") | not' >/dev/null ||
        fail "it wrote to the copy while the old image counted"
    assert_no_restart
    whole_on "$to"
    say "a guest that writes faster than the link carries it has moved"
}

begin
on "$ADMIN" crm_attribute --type crm_config --name hactl-migration-slow --update "like=default bandwidth_mibps=2"
lab guest xml ci --disk local | on "$ADMIN" sh -c 'cat >/tmp/ci.xml'
for host in $(hosts); do on "$host" sh -c "rm -f $IMAGE $IMAGE.moved-*"; done
head -c 64M /dev/urandom >"$WORK/data"
for host in $(hosts); do on "$host" sh -c 'cat >/var/tmp/data' <"$WORK/data"; done
on "$ADMIN" cp /var/tmp/data "$IMAGE"
expect 0 hactl vm add --allow-local-disk --xml /tmp/ci.xml
[[ $(vm_node ci) == "$ADMIN" ]] || fail "it does not run where its disk is"
lab wait guest ci
mark_ticks
(($#)) || set -- refused moved drained network libvirtd target source busy
for part in "$@"; do "part_$part"; done
assert_clean
expect 0 hactl vm stop ci
expect 0 hactl vm remove ci
for host in $(hosts); do on "$host" sh -c "rm -f $IMAGE $IMAGE.moved-* /var/tmp/data"; done
on "$ADMIN" crm_attribute --type crm_config --name hactl-migration-slow --delete
