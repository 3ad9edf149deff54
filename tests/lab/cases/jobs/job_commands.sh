#!/bin/bash
# `hactl job` as admins use it: --wait=no, Ctrl-C, following and canceling from another host, the roles, and a cleanup that spares
# files which are not the job's. jobs.sh has the faults.
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
source "$CASES/common/jobs_lib.sh"

VICTIM=node3 VMS=()
DIR=/srv/vms/commands-$$
HOOK=/etc/hactl/migrate.d/10-refuse
cleanup() { for host in $(hosts); do on "$host" rm -f "$HOOK"; done; }
as() { on node2 setpriv --reuid nobody --regid "$1" --clear-groups hactl "${@:2}"; } # GROUP WORD...
newest() { hactl job list --json | jq -er ".jobs[-1] | $1"; }
press_ctrl_c() { on "$VICTIM" sh -c "kill -INT \$(pgrep -P \$(systemctl show --value -p MainPID login-$1))"; }
returns() { # NAME STATUS
    until_true 60 "$1 returns" job_has_returned "$1"
    [[ $(on "$VICTIM" cat "/run/$1.exit") == "$2" ]] || fail "$1 did not end with $2: $(on "$VICTIM" cat "/run/$1.out")"
}
journal_has() { on "$1" journalctl -u hactld --no-pager | grep -F -- "$2"; } # HOST TEXT
assert_canceled() { # ID BY
    local record=".jobs[] | select(.id == \"$1\") | .state == \"cancelled\" and .canceled_by == \"$2\""
    until_true 60 "job $1 is canceled by $2" eval "hactl job list --json | jq -e '$record'"
    until_true 30 "an event names $2" eval "hactl events two | grep 'job $1 .* canceled by $2'"
    until_true 30 "the journal names $2" journal_has node3 "was canceled by $2"
    until_true 30 "the copy has ended" eval 'hactl storage list | grep "no disk is being copied"'
    [[ ! $(on node1 ls "$DIR/b") ]] || fail "the unfinished copy is left"
}
stop_with_volume() { # NAME
    job_start "$1" 4 hactl vm disk add two 1M --pool commands
    until_true 60 "the volume exists" job_pid "$1"
    FILE=$(job_of "$1" '.files[] | select(.disposable) | .path')
}
kill_worker() {
    on "$VICTIM" kill -KILL "$(job_pid "$1")"
    returns "$1" 1
    until_true 60 "$1 is interrupted" job_is "$1" interrupted
}

begin
on node1 mkdir -m 777 "$DIR" "$DIR"/{a,b}
expect 0 hactl pool add commands --dir "$DIR/a" --wait=no --json
id=$(jq -er .job "$WORK/out")
expect 0 as hactl-operate job follow "$id"
expect_out '"commands"'
expect 0 as hactl-view job show "$id"
expect_out "requires the operator role"
expect 0 as hactl-view job follow "$id"
expect_err "requires the operator role"
expect 5 hactl job cancel "$id"
expect 4 hactl job show ../../etc

for disk in vda vdb; do make_image node1 "$DIR/a/$disk" qcow2; done
on node1 qemu-io -c 'write -q -P 1 16M 48M' "$DIR/a/vda"
add_writer node1 two "$(for disk in vda vdb; do disk_xml "$DIR/a/$disk" qcow2 "$disk"; done | sed "s|type='qcow2'|& cache='none'|g")"
await_writes two

say "Ctrl-C leaves a storage move running, and another admin cancels it"
job_start "move$$" 0 hactl storage move two --to "$DIR/b" --bandwidth 1
until_true 60 "the copy makes progress" job_of "move$$" .progress_permille
press_ctrl_c "move$$"
returns "move$$" 130
expect 0 as hactl-view status
expect_out "copying disk vda, [0-9]* %"
id=$(job_of "move$$" .id)
expect 7 as hactl-view job cancel "$id"
expect 5 hactl job resume "$id"
expect 0 on node1 hactl job cancel "$id"
assert_canceled "$id" root@node1

say "an operator cancels a storage move with either command"
for how in job storage; do
    expect 0 hactl storage move two --to "$DIR/b" --bandwidth 1 --wait=no
    id=$(newest .id)
    target=$id
    [[ $how == job ]] || target=two
    expect 0 as hactl-operate "$how" cancel "$target"
    assert_canceled "$id" nobody@node2
    until_true 30 "the journal has the command" journal_has node2 "nobody@node2 (operator): $how cancel $target"
done

say "--wait=no moves all disks, and takes a snapshot"
expect 0 hactl storage move two --to "$DIR/b" --remove-source --wait=no --json
[[ $(jq -r '.disks[].state' "$WORK/out") == copying ]] || fail "it printed $(<"$WORK/out")"
expect 0 on node2 hactl job follow "$(newest .id)"
[[ $(image_of two vdb) == "$DIR"/b/* ]] || fail "the second disk was not moved"
expect 0 hactl snapshot create two s --wait=no --json
expect 0 hactl job follow "$(jq -er .job "$WORK/out")"
expect_out "snapshot s was created"
expect 0 hactl snapshot delete two s

say "a storage move follows a VM that migrates between two disks"
job_start "between$$" 4 hactl storage move two --to "$DIR/a" --remove-source
until_true 120 "the first disk is moved" job_pid "between$$"
[[ $(image_of two vda) == "$DIR"/a/* && $(image_of two vdb) == "$DIR"/b/* ]] || fail "the job does not stand between the disks"
until_true 60 "the migration is accepted" hactl migrate two --to "$(other_than "$(vm_node two)")" --wait=no
on "$VICTIM" kill -CONT "$(job_pid "between$$")"
returns "between$$" 0
[[ $(image_of two vdb) == "$DIR"/a/* ]] || fail "the second disk was not moved"

say "Ctrl-C cancels a new disk"
stop_with_volume "undone$$"
pid=$(job_pid "undone$$")
press_ctrl_c "undone$$"
until_true 30 "the worker has the signal" on "$VICTIM" grep -q '^ShdPnd:.*2$' "/proc/$pid/status"
on "$VICTIM" kill -CONT "$pid"
returns "undone$$" 130
job_is "undone$$" cancelled || fail "the job is $(job_of "undone$$" .state)"
expect 1 on "$VICTIM" test -e "$FILE"

say "a cleanup asks, and keeps another file of the same name, and one that a VM has taken"
stop_with_volume "killed$$"
kill_worker "killed$$"
id=$(job_of "killed$$" .id)
expect 7 as hactl-operate job cancel "$id" --yes
expect 5 hactl job cancel "$id" <<<no
on node1 mv "$FILE" "$FILE.own"
put_decoy node1 "$FILE"
expect 5 hactl job cancel "$id" --yes
assert_decoy node1 "$FILE"
on node1 sh -c "mv $FILE.own $FILE && qemu-img create -q -f qcow2 $FILE 1M"
add_writer node1 taker "$(disk_xml "$FILE" qcow2 vda)" --stopped
expect 0 hactl job cancel "$id" <<<"$id"
expect_out "kept $FILE: it is used by VM taker"

say "the cleanup of a removal spares later disks of the same name"
add_again() {
    add_writer node1 again '' --stopped
    expect 0 hactl vm disk add again 1M --pool commands
}
add_again
job_start "removal$$" 4 hactl vm remove again --remove-disks --yes
until_true 60 "the VM is removed" job_pid "removal$$"
kill_worker "removal$$"
id=$(job_of "removal$$" .id) FILE=$(job_of "removal$$" '.files[] | select(.disposable) | .path')
on node1 mv "$FILE" "$FILE.own"
put_decoy node1 "$FILE"
expect 5 hactl job cancel "$id" --yes
assert_decoy node1 "$FILE"
on node1 rm "$FILE" "$FILE.own"
add_again
expect 0 hactl vm remove again
expect 0 hactl job cancel "$id" --yes
expect 0 on node1 test -s "${FILE%.qcow2}-2.qcow2"

say "the same if the disk was already missing"
add_again
on node1 rm "$FILE"
job_start "missing$$" 4 hactl vm remove again --remove-disks --yes
until_true 60 "the VM is removed" job_pid "missing$$"
kill_worker "missing$$"
put_decoy node1 "$FILE"
expect 0 hactl job cancel "$(job_of "missing$$" .id)" --yes
expect_out "kept $FILE"
assert_decoy node1 "$FILE"

say "jobs on one pool exclude each other, and the repeated command resolves an interrupted one"
job_start "pool$$" 2 hactl pool add commands --dir "$DIR/a"
until_true 60 "the job stands" job_pid "pool$$"
expect 5 hactl pool add commands --dir "$DIR/a"
expect_err "hactl job follow $(job_of "pool$$" .id)"
kill_worker "pool$$"
expect 0 hactl pool add commands --dir "$DIR/a"
job_is "pool$$" 'done' || fail "the first attempt is still open"

say "a drain names the job that runs on its host"
host=$(other_than "$(vm_node two)" node1)
add_writer node1 cold '' --stopped
expect 0 hactl vm disk add cold 64M --pool commands
on node1 qemu-io -c 'write -q -P 1 0 64M' "$(on node1 sh -c "ls $DIR/a/cold*")"
expect 0 on "$host" hactl storage move cold --to "$DIR/b" --bandwidth 1 --wait=no
id=$(newest .id) host=$(newest .node)
for words in "drain $host --dry-run" "update --dry-run" "node show $host" "drain $host"; do
    # shellcheck disable=SC2086 # they are several
    expect 0 hactl $words
    expect_out "storage move cold (job $id)"
done
! grep -q "is empty" "$WORK/out" || fail "$host is called empty: $(<"$WORK/out")"
expect 0 hactl job cancel "$id"
expect 0 hactl undrain "$host"
remove_vm cold

say "whoever follows a drain that is canceled gets status 1"
host=$(vm_node two)
on "$host" sh -ec "mkdir -p ${HOOK%/*}; printf '#!/bin/sh\\nexit 1\\n' >$HOOK; chmod +x $HOOK"
expect 0 hactl drain "$host" --wait=no
hactl job follow "drain:$host" >"$WORK/follow" 2>&1 &
follower=$!
until_true 60 "the follower has begun" grep -q "^following" "$WORK/follow"
expect 0 on node2 hactl job cancel "drain:$host"
status=0
wait "$follower" || status=$?
((status == 1)) || fail "job follow ended with $status: $(<"$WORK/follow")"
expect 1 hactl job follow "drain:$host"
expect_err "canceled by"
on "$host" rm "$HOOK"

say "a drain is in the list"
expect 0 hactl drain "$host" --wait=no
expect 0 as hactl-view job follow "drain:$host"
drained "$host" >/dev/null || fail "the drain has not ended"
hactl job list | tail -n 20
assert_records two vda vdb
assert_no_restart two
for vm in two taker; do remove_vm "$vm"; done
expect 0 hactl pool remove commands
on node1 rm -r "$DIR"
