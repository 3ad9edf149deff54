# shellcheck shell=bash
# The part `postcopy` of machines.sh. The hosts of the other labs share this machine's kernel, which may not allow post-copy.

postcopy_remedy() { hactl status --json | jq -er '.problems[] | select(.kind == "vm-postcopy-broken") | .commands[-1]'; }
in_postcopy() { on "$FROM" virsh domstate nfs1 --reason | grep -q post-copy; }
has_arrived() { vm_json --arg to "$TO" 'any(.vms[]; .name == "nfs1" and .node == $to and .state == "running" and .move.state == "none")'; }
arrived_or_told() { has_arrived || { ((SECONDS > $1)) && postcopy_remedy; }; } # NOT_BEFORE
allows_postcopy() { { hactl check --json || true; } | jq -es '.[0] | all(.findings[]; .id != "postcopy")'; } # findings make check fail

# The guest dirties its memory faster than the link carries it.
migrate_until_postcopy() {
    limit
    until_true 120 "the migration is accepted" hactl migrate nfs1 --to "$TO" --policy never-throttle --wait=no
    until_true 600 "the migration is in post-copy" in_postcopy
}

part_postcopy() {
    local host remedy
    for host in $(hosts); do expect 0 on "$host" sysctl vm.unprivileged_userfaultfd=1; done
    until_true 300 "hactl finds that the hosts allow post-copy" allows_postcopy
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
    [[ $HACTL_LAB_RELEASE == bookworm ]] || broken "an interrupted post-copy was not resumed"
    remedy=$(postcopy_remedy)
    expect 0 on "$TO" sh -c "$remedy"
    until_true 600 "nfs1 has been restarted" restarted nfs1
    say "an interrupted post-copy was ended with '$remedy'"
    assert_intact 1
}
