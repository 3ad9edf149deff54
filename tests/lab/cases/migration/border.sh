#!/bin/bash
# VMs leave the cluster for a host that is no member, and come in from it, live: with a disk that both sides reach, and with one that goes along. The
# other host's libvirtd is killed on the way, and the VM's own host loses its power: there is never a second copy.
#
#   border.sh [PART...]    parts: there_and_back disks layout compressed full taken last_moment no_answer coming_in reply_lost coming_slowly interrupt libvirtd cut tls power
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-border}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
cleanup() { lab down >/dev/null; }

OTHER=node3
ADDRESS=10.71.0.3
URI="qemu+ssh://root@$ADDRESS/system?no_verify=1"
IMAGE=/var/lib/libvirt/images/ci.img
WRITTEN=8192 # the guest writes below it
PATTERN='Linux version ' # in every guest's memory, in the image, and in no other traffic

state() { vm_json --arg vm "$1" '.vms[] | select(.name == $vm) | .state' -r; }
runs() { [[ $(state "$1") == running ]] && vm_json --arg vm "$1" '.vms[] | select(.name == $vm) | .managed'; }
unknown() { vm_json --arg vm "$1" 'all(.vms[]; .name != $vm)'; }
there() { [[ $(on "$OTHER" virsh domstate "$1") == running* ]]; }
not_there() { ! on "$OTHER" virsh dominfo "$1" >/dev/null 2>&1; }
host_of() { vm_node "$1"; }
whole_on() { on "$1" cmp -i "$WRITTEN" "$IMAGE" /var/tmp/data || fail "the image on $1 is not whole"; }
is_as_before() { # VM: Pacemaker has it, and knows of no move
    ! on "$ADMIN" cibadmin -Q --xpath "//primitive[@id='$1']/meta_attributes/nvpair[@name='is-managed' or @name='hactl-away']" >/dev/null 2>&1
}
is_settled() { # VM: by the same command again
    { there "$1" && unknown "$1"; } || { runs "$1" && is_as_before "$1"; } || { hactl migrate "$1" --to-uri "$URI" && false; }
}
home() { # VM: back into the cluster, where it has left it
    unknown "$1" >/dev/null || return 0
    expect 0 hactl vm add --from-uri "$URI" "$1"
    until_true 60 "Pacemaker has it" runs "$1"
}
no_notes() { # on no host
    local host
    for host in $(hosts); do ! on "$host" sh -c 'ls /var/lib/hactl/carried 2>/dev/null | grep .' || return 1; done
    ! on "$OTHER" sh -c 'ls -a /var/lib/libvirt/images | grep hactl:'
}
send() { # VM ARGUMENT...: typed where it runs
    ADMIN=$(host_of "$1")
    hactl migrate "$1" --to-uri "$URI" "${@:2}"
}
send_slowly() { # a disk of 64 MiB takes 20 s
    FROM=$(host_of ci)
    ADMIN=$(other_than "$FROM" "$OTHER")
    lab shape "$OTHER" cluster 25mbit
    on "$FROM" hactl migrate ci --to-uri "$URI" --copy-storage >"$WORK/sent" 2>&1 &
    SENDER=$!
    until_true 60 "its disk is being copied" on "$FROM" sh -c "virsh domjobinfo ci | grep -q '^File processed: *[1-9]'"
}

part_there_and_back() {
    local at
    at=$(host_of web) ADMIN=$(other_than "$at" "$OTHER")
    expect 5 hactl migrate web --to-uri "$URI"
    expect_err "the VM is running on $at; run the command on that host"
    expect 2 hactl migrate web --to-uri /nowhere
    expect 2 hactl migrate web --to-uri "$URI" --to node2
    expect 0 hactl vm set web --memory 200M
    expect 0 send web
    expect_err "next start did not go along"
    there web || fail "it does not run on $OTHER"
    until_true 30 "the cluster has forgotten it" unknown web
    hactl events --vm web --json | jq -e 'any(.events[]; .text // "" | contains("'"$ADDRESS"'"))' >/dev/null || fail "no event says where it went"
    assert_no_restart web
    say "out of the cluster, live"
    expect 5 hactl vm add --from-uri "$URI" nobody
    expect 0 hactl vm add --from-uri "$URI" web
    until_true 60 "Pacemaker has it" runs web
    not_there web || fail "$OTHER still has it"
    assert_no_restart web
    assert_once
    say "and back, live, under Pacemaker"
}

part_disks() {
    expect 5 send ci
    until_true 30 "it goes on as before" runs ci
    expect 0 send ci --copy-storage
    there ci || fail "it does not run on $OTHER"
    whole_on "$OTHER"
    no_notes || fail "a note is left"
    expect 0 hactl vm add --from-uri "$URI" --copy-storage --allow-local-disk ci
    until_true 60 "Pacemaker has it" runs ci
    whole_on "$(host_of ci)"
    expect_err "kept on the source host as $IMAGE.moved-"
    on "$OTHER" sh -c "! test -e $IMAGE && rm $IMAGE.moved-*" || fail "the old image on $OTHER was not renamed"
    assert_no_restart ci
    assert_once
    say "out and back with its disk"
}

layout_of() { # HOST FILE
    on "$1" stat -c %a "$2"
    on "$1" qemu-img info -U --output=json "$2" | jq -c '[.["cluster-size"], (.["format-specific"].data | .["extended-l2"], .["lazy-refcounts"])]'
}
run_there() { writer_xml "$1" "$(disk_xml "$2" qcow2 vda)" | on "$OTHER" virsh -q create /dev/stdin >/dev/null; } # VM FILE
take() { hactl vm add --from-uri "$URI" --copy-storage --allow-local-disk "$1"; }

part_layout() {
    local file=$LOCAL/layout.qcow2 before
    make_image "$OTHER" "$file" qcow2 -o cluster_size=128k,extended_l2=on,lazy_refcounts=on
    on "$OTHER" chmod 640 "$file"
    on "$OTHER" qemu-img snapshot -c old "$file"
    before=$(layout_of "$OTHER" "$file")
    run_there layout "$file"
    expect 1 take layout
    expect_err "has internal snapshots"
    on "$OTHER" virsh -q qemu-monitor-command layout --hmp delvm old
    expect 0 take layout
    [[ $(layout_of "$ADMIN" "$file") == "$before" ]] || fail "the copy has $(layout_of "$ADMIN" "$file"), not $before"
    until_true 60 "Pacemaker has it" runs layout
    await_writes layout
    assert_records layout vda
    remove_vm layout
    say "internal snapshots are refused, and the copy has the source's cluster size, features and mode"
}

part_compressed() {
    local file=$LOCAL/small/packed.qcow2
    on "$ADMIN" sh -c "mkdir $LOCAL/small && mount -t tmpfs -o size=100M,mode=755 small $LOCAL/small"
    on "$OTHER" sh -ec "mkdir $LOCAL/small; cd $LOCAL/small; truncate -s 200M raw; qemu-io -f raw -c 'write -q -P 0x0a 16M 184M' raw
        qemu-img convert -c -O qcow2 raw $file; rm raw"
    run_there packed "$file"
    expect 1 take packed
    expect_err "MiB free on the target"
    expect 0 on "$OTHER" virsh destroy packed
    expect 0 on "$ADMIN" umount "$LOCAL/small"
    say "a compressed image is counted by its content"
}

# Somebody else fills the target's file system while the disk is being copied.
fill_during() { # SOURCE TARGET COMMAND...
    local mover status=0
    lab shape "$OTHER" cluster 25mbit
    "${@:3}" >"$WORK/out" 2>"$WORK/err" &
    mover=$!
    until_true 60 "its disk is being copied" on "$1" sh -c "virsh domjobinfo ci | grep -q '^File processed: *[1-9]'"
    # shellcheck disable=SC2016
    on "$2" sh -c 'fallocate -l $(($(df -B1 --output=avail /var/tmp | tail -n 1) - 36 * 1024 * 1024)) /var/tmp/filler'
    wait "$mover" || status=$?
    on "$2" rm /var/tmp/filler
    lab heal
    ((status != 0)) || fail "it succeeded: $(cat "$WORK/out" "$WORK/err")"
    expect_err "nearly full"
    until_true 90 "nothing is left on $2" on "$2" test ! -e "$IMAGE"
}
part_full() {
    ADMIN=$(host_of ci)
    fill_during "$ADMIN" "$OTHER" send ci --copy-storage
    until_true 60 "the cluster has it as before" runs ci
    expect 0 send ci --copy-storage
    fill_during "$OTHER" "$ADMIN" take ci
    expect 0 take ci
    until_true 60 "Pacemaker has it" runs ci
    whole_on "$ADMIN"
    on "$OTHER" sh -c "rm $IMAGE.moved-*"
    assert_no_restart ci
    say "a copy out of the cluster, and one into it, stop before the target is full"
}

# What has the name or the uuid on the other side is another machine, whatever it is.
part_taken() {
    local uuid
    uuid=$(on "$(host_of web)" virsh domuuid web)
    on "$OTHER" sh -c 'cat >/tmp/other.xml' <<EOF
<domain type='qemu'><name>web</name><memory>65536</memory><os><type>hvm</type></os></domain>
EOF
    on "$OTHER" virsh -q define /tmp/other.xml
    expect 5 send web
    expect_err "already has a VM named web"
    on "$OTHER" virsh -q undefine web
    on "$OTHER" sh -c "sed -i 's|<name>web</name>|<name>web2</name><uuid>$uuid</uuid>|' /tmp/other.xml; virsh -q define /tmp/other.xml"
    expect 5 send web
    expect_err "$uuid"
    until_true 30 "it goes on as before" runs web
    on "$OTHER" virsh -q start web2
    expect 5 hactl vm add --from-uri "$URI" web2
    expect_err "web has the same UUID"
    on "$OTHER" sh -c 'virsh -q destroy web2; virsh -q undefine web2'
    is_as_before web || fail "something is left of the refused moves"
    assert_no_restart web
    say "a name and a uuid that are taken there"
}

part_libvirtd() {
    local status=0
    send_slowly
    lab service "$OTHER" kill libvirtd
    wait "$SENDER" || status=$?
    ((status == 5)) || fail "it ended with $status: $(<"$WORK/sent")"
    lab service "$OTHER" start libvirtd
    lab heal
    until_true 60 "the cluster has it as before" runs ci
    until_true 180 "nothing is left there" on "$OTHER" sh -c "! test -e $IMAGE"
    until_true 60 "no note is left" no_notes
    assert_no_restart ci
    whole_on "$FROM"
    say "the other host's libvirtd was killed: the VM stays"
}

# Into the cluster: libvirt alone would let both go on when one of them ends in the last moment.
part_coming_in() {
    local side host killer
    for side in finish3:here perform3_done:there; do
        ADMIN=$(host_of web)
        unknown web >/dev/null || expect 0 hactl migrate web --to-uri "$URI"
        [[ $side == *:here ]] && host=$ADMIN || host=$OTHER
        { in_phase "$host" web "${side%:*}" KILL && until lab service "$host" start libvirtd >/dev/null 2>&1; do sleep 0.2; done; } &
        killer=$!
        hactl vm add --from-uri "$URI" web >"$WORK/taken" 2>&1 || true
        wait "$killer" || fail "no migration came to ${side%:*}"
        until_true 60 "it runs on one side after ${side%:*}: $(<"$WORK/taken")" eval 'there web || on "$ADMIN" virsh domstate web | grep running'
        assert_no_restart web
        assert_once
        say "libvirtd killed in ${side%:*}: $(<"$WORK/taken")"
        if there web; then
            until_true 60 "no half of it is left here" unknown web
            home web
        fi
        until_true 60 "Pacemaker has it" runs web
        not_there web || fail "$OTHER still has it"
    done
}

# The other host has sent all memory and paused the guest, and its libvirtd dies before it has said so. libvirt resumes neither copy.
part_reply_lost() {
    local taker
    expect 0 send web
    lab shape "$OTHER" cluster 100mbit
    hactl vm add --from-uri "$URI" web >"$WORK/taken" 2>&1 &
    taker=$!
    until_true 60 "its memory is being copied" on "$OTHER" sh -c "virsh domjobinfo web | grep -q '^Memory processed: *[1-9]'"
    on "$OTHER" sh -c 'kill -STOP $(pidof virt-ssh-helper)'
    lab heal
    in_phase "$OTHER" web perform3_done KILL || fail "no migration came to its end"
    on "$OTHER" sh -c 'kill -KILL $(pidof virt-ssh-helper)'
    until_true 60 "libvirtd of $OTHER runs" lab service "$OTHER" start libvirtd
    ! wait "$taker" || fail "it came although the reply was lost"
    there web || fail "it is $(on "$OTHER" virsh domstate web --reason) on $OTHER: $(<"$WORK/taken")"
    home web
    assert_no_restart web
    assert_once
    say "the source's reply was lost, and the VM was resumed there"
}

part_coming_slowly() { # with its disk, and the other host's libvirtd ends; then the network
    local taker fault
    ADMIN=$(host_of ci)
    expect 0 hactl migrate ci --to-uri "$URI" --copy-storage
    for fault in libvirtd network; do
        lab shape "$OTHER" cluster 25mbit
        hactl vm add --from-uri "$URI" --copy-storage --allow-local-disk ci >"$WORK/taken" 2>&1 &
        taker=$!
        until_true 60 "its disk is being copied" on "$OTHER" sh -c "virsh domjobinfo ci | grep -q '^File processed: *[1-9]'"
        if [[ $fault == libvirtd ]]; then
            lab service "$OTHER" kill libvirtd
        else
            lab cut "$OTHER" cluster
            until_true 60 "it is missed" on "$ADMIN" sh -c "ss -Htno dst $ADDRESS dport = :22 | grep -q 'timer:(on,.*,[6-9])'"
            lab heal
        fi
        if wait "$taker"; then # a network that is back in time
            [[ $fault == network ]] || fail "it came although libvirtd there was gone"
            break
        fi
        lab heal
        until_true 60 "libvirtd of $OTHER runs" lab service "$OTHER" start libvirtd
        until_true 60 "it runs there as before" there ci
        until_true 60 "nothing is left here" on "$ADMIN" sh -c "! virsh dominfo ci && ! test -e $IMAGE"
        assert_no_restart ci
        assert_once
        say "$fault lost on the way in: $(<"$WORK/taken")"
    done
    ! unknown ci >/dev/null || expect 0 hactl vm add --from-uri "$URI" --copy-storage --allow-local-disk ci
    until_true 60 "Pacemaker has it" runs ci
    whole_on "$(host_of ci)"
    on "$OTHER" sh -c "rm $IMAGE.moved-*"
}

part_interrupt() { # Ctrl-C, which reaches every program of the command
    FROM=$(host_of ci)
    ADMIN=$FROM
    lab shape "$OTHER" cluster 25mbit
    expect 5 on "$FROM" timeout --preserve-status --signal INT 12 hactl migrate ci --to-uri "$URI" --copy-storage
    expect_err "aborted on request"
    lab heal
    until_true 60 "the cluster has it as before" runs ci
    until_true 90 "nothing is left there" on "$OTHER" sh -c "! test -e $IMAGE"
    until_true 60 "no note is left" no_notes
    is_as_before ci || fail "Pacemaker does not have it as before"
    assert_no_restart ci
    say "taken back on the way"
}

part_cut() {
    local status=0
    send_slowly
    lab cut "$OTHER" cluster
    until_true 180 "the command ends" eval '! kill -0 "$SENDER"'
    lab heal
    wait "$SENDER" || status=$?
    ((status == 5)) || fail "it ended with $status: $(<"$WORK/sent")"
    until_true 60 "the cluster has it as before" runs ci
    until_true 180 "nothing is left there" on "$OTHER" sh -c "! test -e $IMAGE"
    until_true 60 "no note is left" no_notes
    not_there ci || fail "half of it runs on $OTHER"
    is_as_before ci || fail "Pacemaker does not have it as before"
    assert_no_restart ci
    assert_once
    whole_on "$FROM"
    say "the network was cut on the way: the VM stays"
}

# Nobody reads on the way what is in the VM's memory and on its disk. The other host gets back the certificates that it deleted when it left.
part_tls() {
    local URI=qemu+tls://$OTHER/system at
    at=$(host_of ci) ADMIN=$at
    expect 0 on "$OTHER" sh -ec 'tar -C / -xpf /var/tmp/tls.tar
        systemctl stop libvirtd.socket libvirtd.service
        systemctl start libvirtd-tls.socket libvirtd.socket libvirtd.service'
    expect 5 hactl migrate ci --to-uri "qemu+tls://$ADDRESS/system"
    expect_err "certificate"
    is_as_before ci || fail "something is left of the refused move"
    capture_while "$PATTERN" hactl migrate ci --to-uri "$URI" --copy-storage
    ((SEEN == 0)) || fail "$SEEN packets on the way out had what is in the guest"
    there ci || fail "it does not run on $OTHER"
    whole_on "$OTHER"
    capture_while "$PATTERN" hactl vm add --from-uri "$URI" --copy-storage --allow-local-disk ci
    ((SEEN == 0)) || fail "$SEEN packets on the way in had what is in the guest"
    until_true 60 "Pacemaker has it" runs ci
    whole_on "$(host_of ci)"
    on "$OTHER" rm "$IMAGE" # it can't be renamed without ssh
    say "out and back by TLS: nothing to be read, and another name than the certificate's is refused"
    ADMIN=$(host_of web)
    capture_while "$PATTERN" hactl migrate web --to-uri "qemu+ssh://root@$ADDRESS/system?no_verify=1"
    ((SEEN > 0)) || fail "the capture sees nothing of a VM that is not encrypted either: it proves nothing"
    home web
    assert_no_restart
    assert_once
}

part_last_moment() {
    local killer
    ADMIN=$(host_of web)
    in_phase "$OTHER" web finish3 KILL &
    killer=$!
    hactl migrate web --to-uri "$URI" >"$WORK/sent" 2>&1 || true
    wait "$killer" || fail "no migration came to its end"
    until_true 60 "libvirtd of $OTHER runs again" lab service "$OTHER" start libvirtd
    until_true 120 "it is clear where it runs" is_settled web
    assert_no_restart web
    assert_once
    say "the other host's libvirtd was killed as it changed over: it runs once, and the cluster knows where"
    home web
}

# Nobody here can know whether the VM was let go there: it stands still here until that host answers.
part_no_answer() {
    local frozen sender status=0
    ADMIN=$(host_of web)
    in_phase "$OTHER" web finish3 STOP &
    frozen=$!
    hactl migrate web --to-uri "$URI" >"$WORK/sent" 2>&1 &
    sender=$!
    wait "$frozen" || fail "no migration came to its end"
    lab cut "$OTHER" cluster
    on "$OTHER" systemctl kill --signal CONT libvirtd
    wait "$sender" || status=$?
    ((status == 5)) || fail "it ended with $status: $(<"$WORK/sent")"
    grep -q "run the same command again (until then, the cluster does not manage the VM)" "$WORK/sent" || fail "it does not say that it is in doubt: $(<"$WORK/sent")"
    expect 5 hactl migrate web --to-uri "$URI"
    expect_err "cannot determine whether the earlier migration to .* completed"
    lab heal
    until_true 120 "it is clear where it runs" is_settled web
    assert_no_restart web
    assert_once
    say "the network was cut as it changed over: it runs once, and the cluster knows where"
    home web
}

part_power() {
    send_slowly
    lab power off "$FROM"
    wait "$SENDER" || true
    lab heal
    until_true 60 "its host is missed" eval '! hactl_ready'
    until_true 240 "its host is back" hactl_ready
    until_true 60 "half of it is gone on $OTHER" not_there ci
    [[ $(state ci) != running ]] || fail "it was started although it may run elsewhere"
    hactl status | grep -q "run 'hactl migrate ci --to-uri" || fail "the status does not say what to do"
    expect 5 hactl migrate ci --to-uri "$URI"
    expect_err "the cluster manages the VM again"
    until_true 120 "it runs" runs ci
    whole_on "$(host_of ci)"
    assert_once
    say "its own host lost its power: it is off until the other host was asked, and then starts from its whole disk"
}

HOSTS=3
lab down >/dev/null
lab_up
until_true 60 "every hactld reports and one leads" hactl_ready
for host in $(hosts); do # who can't reach it can't move anything there
    on "$host" ssh -o StrictHostKeyChecking=no -o BatchMode=yes root@$ADDRESS true || fail "$host has no way to root on $OTHER"
done
(($#)) || set -- there_and_back disks layout compressed full taken last_moment no_answer coming_in reply_lost coming_slowly interrupt libvirtd cut tls power
if [[ " $* " == *" tls "* ]]; then
    expect 0 on node1 hactl pki init
    expect 5 on node2 hactl join node1
    expect_err "If node3 has not run 'hactl join'"
    expect 0 on node3 hactl join node1
    expect 0 on "$OTHER" tar -C / -cf /var/tmp/tls.tar etc/pki etc/libvirt/qemu.conf
    until_true 120 "every hactld reports and one leads" hactl_ready
fi
expect 0 hactl drain "$OTHER"
expect 0 hactl node remove "$OTHER"
HOSTS=2
until_true 60 "two hosts are a cluster" hactl_ready
lab guest xml web | on "$ADMIN" sh -c 'cat >/tmp/web.xml'
lab guest xml ci --disk local | on "$ADMIN" sh -c 'cat >/tmp/ci.xml'
head -c 64M /dev/urandom >"$WORK/data"
printf '%s' "$PATTERN" | dd of="$WORK/data" bs=1M seek=9 conv=notrunc status=none
for host in node1 node2 node3; do on "$host" sh -c "rm -f $IMAGE; cat >/var/tmp/data" <"$WORK/data"; done
on "$ADMIN" cp /var/tmp/data "$IMAGE"
expect 0 hactl vm add --xml /tmp/web.xml
expect 0 hactl vm add --allow-local-disk --xml /tmp/ci.xml
lab wait guest web
lab wait guest ci
mark_ticks
for part in "$@"; do "part_$part"; done
