#!/bin/bash
# A VM's disk goes to another storage while its guest writes: to the end, cancelled, with hactld killed and libvirtd restarted on the way, and with its
# host's power lost in each of the moments of docs/disks.md, "If the host fails during a move". There is always one copy that runs, with all its data, and nothing to clear up.
#
#   storage_move.sh [PART...]    parts: whole cancelled killed lost found starting off
source "$(dirname "$0")/../common/lib.sh"

SHARED=/srv/shared
WRITTEN=8192 # the guest writes below it
cleanup() { for host in $(hosts); do on "$host" rm -f /usr/local/sbin/cibadmin || true; done; }

# shellcheck disable=SC2034 # begin's: this case has a VM of its own
VMS=()
state() { vm_json '.vms[] | select(.name == "web") | .state' -r; }
runs() { [[ $(state) == running ]]; }
image() { # that the next start takes
    local hash
    hash=$(hactl vm show web --json | jq -r .definition)
    on "$ADMIN" grep -o "source file=['\"][^'\"]*" "/var/lib/hactl/definitions/$hash.xml" | head -n 1 | cut -c 14-
}
at() { [[ $(image) == "$1"/* ]]; }
none_left() { # no copy is on its way, no host remembers one, and no half file lies anywhere
    local host
    hactl storage list --json | jq -e '.copies == []' || return 1
    for host in $(hosts); do ! on "$host" sh -c 'ls /var/lib/hactl/disks 2>/dev/null | grep .' || return 1; done
    ! on "$ADMIN" sh -c "find $SHARED -name '.*.hactl-copy' | grep ."
}
files() { on "$ADMIN" find "$SHARED/a" "$SHARED/b" -type f | sort; }
whole() { # the image that the next start takes holds all that was there
    on "$ADMIN" cmp -i "$WRITTEN" "$(image)" "$SHARED/data" || fail "$(image) is not whole"
}
# The counter that the guest writes five times a second.
counter() { on "$ADMIN" od -An -tu8 --endian=big -j 4096 -N 8 "$1" | tr -d ' '; }
has_written() { [[ $(counter "$1") != "$2" ]]; } # IMAGE COUNTER
move() { hactl storage move web --allow-local-disk "$@"; }
copying() { hactl storage list --json | jq -e 'any(.copies[]; .state == "copying" and .done_bytes > 0)'; }
other_dir() { if at "$SHARED/a"; then echo "$SHARED/b"; else echo "$SHARED/a"; fi; }
begin_slowly() { # to the other directory: TO
    TO=$(other_dir) BEFORE=$(files)
    expect 0 move --to "$TO" --bandwidth 4 --wait=no
    until_true 60 "the disk is being copied" copying
}
stayed() { # DIR: as if nobody had begun
    at "$1" || fail "the disk did not stay in $1"
    [[ $(files) == "$BEFORE" ]] || fail "other files than before: $(files)"
}
off_host() { # HOST: its power is lost; hactl is typed elsewhere
    [[ $ADMIN != "$1" ]] || ADMIN=$(other_than "$1")
    lab power off "$1"
}

part_whole() {
    local to
    to=$(other_dir)
    expect 5 hactl storage move web --to "$to"
    expect_err "allow-local-disk"
    expect 0 move --to "$to" --json
    say "moved, and the guest stood still for $(jq '.disks[0].pause_ms' "$WORK/out") ms"
    until_true 60 "the definition names the copy" at "$to"
    until_true 60 "nothing is left" none_left
    whole
    on "$ADMIN" test -e "$(jq -r '.disks[0].source' "$WORK/out")" || fail "the old image is not kept"
    assert_no_restart
    expect 0 move --to "$(other_dir)" --remove-source
    until_true 60 "nothing is left" none_left
    whole
    assert_no_restart
    assert_once
    say "and back, and the old image is removed"
}

part_cancelled() {
    local from
    from=$(dirname "$(image)")
    begin_slowly
    expect 5 move --to "$TO"
    expect_err "is already being moved"
    expect 0 hactl storage cancel web
    until_true 60 "nothing is left" none_left
    stayed "$from"
    whole
    assert_no_restart
    say "cancelled: the disk stays, nothing is left of the copy"
}

part_killed() {
    local node
    node=$(vm_node web)
    [[ $ADMIN != "$node" ]] || ADMIN=$(other_than "$node")
    begin_slowly
    lab service "$node" kill hactld
    until_true 90 "the copy ends without hactld" at "$TO"
    lab service "$node" start hactld
    until_true 60 "nothing is left" none_left
    until_true 60 "every hactld reports and one leads" hactl_ready
    whole
    say "hactld of the VM's host was dead from the middle to the end: the disk has moved"
    begin_slowly
    lab service "$node" kill libvirtd
    lab service "$node" start libvirtd
    on "$node" sh -c "kill -9 \$(pgrep -f '^(/usr/bin/)?hactl __disk run')" # that too
    until_true 120 "the copy is taken up" at "$TO"
    until_true 60 "nothing is left" none_left
    until_true 60 "web runs" runs
    whole
    assert_no_restart
    assert_once
    say "libvirtd restarted, and whoever copied killed: taken up, and moved"
}

left() { runs && [[ $(vm_node web) != "$1" ]]; }
# after_loss NODE DIR: its host was lost; the VM runs elsewhere from its image in DIR.
after_loss() {
    until_true 240 "web runs elsewhere" left "$1"
    at "$2" || fail "it did not start from $2, but from $(image)"
    until_true 120 "every hactld reports and one leads" hactl_ready
    until_true 120 "nothing is left" none_left
    whole
    assert_once
}

part_lost() {
    local node from old
    node=$(vm_node web) from=$(dirname "$(image)")
    [[ $ADMIN != "$node" ]] || ADMIN=$(other_than "$node")
    begin_slowly
    off_host "$node"
    after_loss "$node" "$from"
    stayed "$from"
    say "power lost while the disk was copied: started from the source, the half copy is gone"

    # Pacemaker's tool takes its time, so that the guest stands still between QEMU's switch and the definition's. hactld would see to that, too.
    node=$(vm_node web) from=$(dirname "$(image)")
    [[ $ADMIN != "$node" ]] || ADMIN=$(other_than "$node")
    on "$node" sh -c 'cat >/usr/local/sbin/cibadmin; chmod +x /usr/local/sbin/cibadmin' <<'TOOL'
#!/bin/sh
[ "$1" != --modify ] || sleep 600
exec /usr/sbin/cibadmin "$@"
TOOL
    begin_slowly
    lab service "$node" kill hactld
    switched() { on "$node" virsh domblklist web | grep -q "$TO"; }
    until_true 90 "QEMU has gone over to the copy" switched
    [[ $(on "$node" virsh domstate web | head -n 1) == paused ]] || fail "the guest writes before its definition has changed"
    off_host "$node"
    after_loss "$node" "$from"
    stayed "$from"
    say "power lost after QEMU's switch, before the definition's: started from the source, which has all the guest had written"
    until_true 120 "$node is back" on "$node" true
    on "$node" rm -f /usr/local/sbin/cibadmin

    node=$(vm_node web) old=$(image)
    [[ $ADMIN != "$node" ]] || ADMIN=$(other_than "$node")
    TO=$(other_dir)
    until_true 120 "the guest has booted, and counts from zero again" has_written "$old" "$(counter "$old")"
    expect 0 move --to "$TO" --keep-source --wait=no
    until_true 60 "the definition has changed" at "$TO"
    off_host "$node"
    (($(counter "$(image)") >= $(counter "$old"))) || fail "the copy is older than the source"
    after_loss "$node" "$TO"
    say "power lost after the definition's switch: started from the copy"
}

# What Pacemaker has found running, as after a clean-up, it would restart when its definition changes.
part_found() {
    mark_ticks
    on "$ADMIN" crm_resource --refresh -r web >/dev/null 2>&1
    until_true 60 "Pacemaker has found web" eval 'on "$ADMIN" crm_mon -1 | grep -q "web.*Started"'
    expect 0 move --to "$(other_dir)"
    until_true 60 "nothing is left" none_left
    until_true 60 "web runs" runs
    expect 0 on "$ADMIN" crm_resource --wait --timeout 60s # it would be restarted by then
    assert_no_restart
    whole
    say "moved after a clean-up of Pacemaker's, and not restarted"
}

# The VM runs, and its start lasts until the group's delay is over, as it does for a moment after every failover.
# The guest's boot may outlast that delay, so a restart is recognized by libvirt's ID of the domain.
run_of_web() { echo "$(vm_node web) $(on "$(vm_node web)" virsh -q domid web)"; }
part_starting() {
    local run
    expect 0 hactl group create slow ready=started ready_delay_s=10
    expect 0 hactl group create later after=slow
    expect 0 hactl group add slow web
    expect 0 hactl vm stop web
    expect 0 hactl vm start web --wait=no
    until_true 120 "web runs" vm_json 'any(.vms[]; .name == "web" and .state == "running")'
    run=$(run_of_web)
    expect 0 on "$ADMIN" cibadmin -Q --xpath "//lrm_resource[@id='web']/lrm_rsc_op[@operation='start' and @op-status='-1']"
    expect 0 move --to "$(other_dir)"
    until_true 60 "nothing is left" none_left
    expect 0 on "$ADMIN" crm_resource --wait --timeout 60s
    [[ $(run_of_web) == "$run" ]] || broken "web was restarted"
    lab wait guest web
    whole
    drop_groups
    say "moved while Pacemaker's start was pending, and not restarted"
}

part_off() {
    expect 0 hactl vm stop web
    expect 0 move --to "$(other_dir)"
    until_true 60 "nothing is left" none_left
    whole
    expect 0 hactl vm start web
    until_true 60 "web runs" runs
    lab wait guest web
    expect 0 hactl vm stop web
    # The leader must know that the copy has ended before the command returns.
    expect 0 move --to "$(other_dir)"
    expect 0 hactl vm start web
    until_true 60 "nothing is left" none_left
    whole
    say "moved while it was off, and started at once afterwards"
}

begin
on "$ADMIN" sh -c "rm -rf $SHARED/a $SHARED/b; mkdir $SHARED/a $SHARED/b; head -c 64M /dev/urandom >$SHARED/data; cp $SHARED/data $SHARED/a/web.img"
lab guest xml web --disk shared | sed "s|<source file='[^']*'|<source file='$SHARED/a/web.img'|" | on "$ADMIN" sh -c 'cat >/tmp/web.xml'
expect 0 hactl vm add --allow-local-disk --xml /tmp/web.xml
lab wait guest web
mark_ticks
(($#)) || set -- whole cancelled killed lost found starting off
for part in "$@"; do "part_$part"; done
expect 0 hactl vm stop web
expect 0 hactl vm remove web
on "$ADMIN" rm -rf "$SHARED/a" "$SHARED/b" "$SHARED/data"
