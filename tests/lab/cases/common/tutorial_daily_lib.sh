# shellcheck shell=bash
# The commands that follow the tutorial, on its whole machines: with NFS, KVM, AppArmor and libvirt's TLS. Sourced by tutorial.sh.

timed() { # HOST COMMAND...
    local began=$SECONDS
    echo "$1# ${*:2}"
    expect 0 on "$@" </dev/null
    cat "$WORK/out"
    say "($((SECONDS - began)) s)"
}

# Runs on the host that does not have the VM.
console_connects() {
    local keys session status=0
    mkfifo "$WORK/keys"
    exec {keys}<>"$WORK/keys"
    on "$1" script -qec 'hactl vm console web1' /dev/null <&"$keys" >"$WORK/console" 2>&1 &
    session=$!
    wait_for 60 "virsh has the terminal" on "$1" sh -c 'stty -a <"/proc/$(pgrep -n -f "^virsh.* console")/fd/0" | grep -q -- " -echo "'
    printf '\035' >&"$keys"
    wait "$session" || status=$?
    exec {keys}>&-
    ((status == 0)) || fail "the console ended with $status: $(<"$WORK/console")"
    grep -aq "^Connected.* on $(vm_node web1)" "$WORK/console" || fail "the console was not connected: $(<"$WORK/console")"
}

# The guest must not notice any of it, except the revert.
daily_work() {
    local from to host booted
    from=$(vm_node web1) && to=$(other_than "$from") && booted=$(boots)
    expect 0 on "$from" virsh dominfo web1
    expect_out 'Security label: *libvirt-.*enforcing'
    timed "$to" hactl snapshot create web1 first
    timed "$to" hactl vm disk add web1 100M
    timed "$to" hactl vm disk grow web1 vda +100M
    timed "$to" hactl vm nic add web1 br-guest
    timed "$to" hactl snapshot create web1 second
    timed "$to" hactl snapshot create web1 third
    timed "$from" hactl snapshot delete web1 third # on the host that made the overlays
    console_connects "$to"
    timed "$to" hactl migrate web1 --to "$to"
    timed "$from" hactl snapshot delete web1 first # below another snapshot, on a host that got the chain by migration
    timed "$from" hactl snapshot delete web1 second
    timed "$to" hactl migrate web1 --to "$from"
    expect 0 on "$from" ls /srv/hactl/nas
    ! grep snap- "$WORK/out" || fail "overlays are left"
    has_booted "$booted" || broken "web1 was restarted"

    timed "$to" hactl snapshot create web1 fourth
    timed "$to" hactl snapshot revert web1 fourth --yes
    wait_for 60 "the guest runs after the revert" has_booted $((booted + 1))
    timed "$from" hactl pool add squashed --nfs storage:/srv/squash
    timed "$from" hactl vm disk add web1 50M --pool squashed
    for host in $(hosts); do
        expect 0 on "$host" journalctl --dmesg --no-pager
        ! grep -E 'apparmor="DENIED".*name="/srv/' "$WORK/out" || fail "AppArmor denied access to a pool on $host"
    done
}
