# shellcheck shell=bash
# The part `postcopy` of machines.sh. postcopy.sh has more faults, with emulated guests.

postcopy_remedy() { hactl status --json | jq -er '.problems[] | select(.kind == "vm-postcopy-broken") | .commands[-1]'; }
in_postcopy() { on "$FROM" virsh domstate nfs1 --reason | grep -q post-copy; }
has_arrived() { vm_json --arg to "$TO" 'any(.vms[]; .name == "nfs1" and .node == $to and .state == "running" and .move.state == "none")'; }
arrived_or_told() { has_arrived || { ((SECONDS > $1)) && postcopy_remedy; }; } # NOT_BEFORE
allows_postcopy() { { hactl check --json || true; } | jq -es '.[0] | all(.findings[]; .id != "postcopy")'; } # findings make check fail

# Over the limited link the first pass would outlast the policy's deadline, so hactl switches to post-copy.
# Half of that deadline must suffice for the target to start QEMU.
migrate_until_postcopy() {
    limit 800kbit
    until_true 120 "the migration is accepted" hactl migrate nfs1 --to "$TO" --policy hurried --wait=no
    until_true 600 "the migration is in post-copy" in_postcopy
}

part_postcopy() {
    local host remedy
    for host in $(hosts); do expect 0 on "$host" sysctl vm.unprivileged_userfaultfd=1; done
    until_true 300 "hactl finds that the hosts allow post-copy" allows_postcopy
    printf 'version: 1\nmigration_policies:\n  hurried: {like: never-throttle, deadline_s: 150}\n' | on "$ADMIN" sh -c 'cat >hurried.yaml'
    expect 0 hactl apply -f hurried.yaml
    begin nfs1
    migrate_until_postcopy
    unlimit
    until_true 300 "nfs1 has arrived" has_arrived
    say "post-copy: arrived after $(seconds_since "$SINCE") s, longest gap between ticks $(longest_gap_ms) ms"
    assert_intact 0

    # QEMU 7.2 cannot resume the transfer if its main thread is waiting for guest memory. hactl must then say how to restart the VM.
    begin nfs1
    migrate_until_postcopy
    expect 0 on "$FROM" virsh domjobabort nfs1 --postcopy
    unlimit
    until_true 600 "nfs1 has arrived, or hactl says what to do" arrived_or_told $((SECONDS + 180))
    if has_arrived >/dev/null; then
        say "an interrupted post-copy was resumed"
        assert_intact 0
        return
    fi
    remedy=$(postcopy_remedy)
    ! on "$TO" sh -c 'dmesg | grep -q "rpc-libvirtd.*segfault"' || broken "libvirtd of $TO has crashed"
    expect 0 on "$TO" sh -c "$remedy"
    until_true 600 "nfs1 has been restarted" restarted nfs1
    say "an interrupted post-copy was ended with '$remedy'"
    assert_intact 1
}
