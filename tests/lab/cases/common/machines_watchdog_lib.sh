# shellcheck shell=bash
# Parts of machines.sh: watchdog fencing with the real sbd and QEMU's emulated i6300esb. sbd runs only inside the machines.
# shellcheck disable=SC2034

SBD_DISK=/dev/disk/by-id/dm-uuid-mpath-360000000000000000e00000000010002
SLOWNESS_S=30 # what an emulated host may need beyond the computed time, for Pacemaker and the fence agents

power_loss() { hactl node list --json | jq -er --arg node "$1" ".nodes[] | select(.name == \$node) | .$2"; }
all_fenced_by() { hactl node list --json | jq -e --arg way "$1" 'all(.nodes[]; .power_loss == $way)'; }
no_watchdog_problem() { hactl status --json | jq -e 'all(.problems[]; .kind != "watchdog")'; }

watchdog_command() { # WAY ARGUMENT...: no VM is interrupted, no host is reset, and the VM is back on its host
    local boots
    boots=$(for host in $(hosts); do boot_id "$host"; done)
    expect 0 hactl fence watchdog "${@:2}"
    sed 's/^/   | /' "$WORK/out"
    [[ $(for host in $(hosts); do boot_id "$host"; done) == "$boots" ]] || fail "a host was reset"
    until_true 120 "hactl says that a power loss means: $1" all_fenced_by "$1"
    until_true 120 "sbd matches the CIB" no_watchdog_problem
    until_true 120 "both hosts are in service" in_service
    all_on "$FROM" || fail "the VM has not returned to $FROM"
    assert_intact 0
}

# lose HOW COMMAND...: the VM's host fails, and nobody types anything until the VM runs on the other one.
lose() {
    local how=$1 computed_s failed_ms fenced_s last_s way
    computed_s=$(power_loss "$FROM" power_loss_recovery_s) way=$(power_loss "$FROM" power_loss)
    failed_ms=$(on "$TO" date +%s%3N) SINCE=$(lab ticks now)
    "${@:2}"
    until_true 900 "lun1 has been restarted" restarted lun1
    until_true 300 "lun1 runs on $TO" all_on "$TO"
    fenced_s=$(hactl failover list --json | jq -er --argjson at "$failed_ms" '(.failovers[-1].fenced_ms - $at) / 1000 | round') ||
        fail "the failover does not say when $FROM was fenced"
    last_s=$(guest_json lun1 "(.gaps | max_by(.length_ms).at_ms - $SINCE) / 1000 | round")
    say "$how ($way): the old copy ended after $last_s s, $FROM counted as fenced after $fenced_s s" \
        "(computed: at most $computed_s s), the guest ran again after $(restarted_after_s lun1 "$SINCE") s"
    ((last_s < fenced_s)) || broken "$FROM counted as fenced while its VM was still running"
    ((fenced_s <= computed_s + SLOWNESS_S)) || fail "fencing took much longer than hactl had computed"
    mend
    assert_intact 1
}

pull_cord() {
    begin lun1
    lose "cord pulled" lab power off "$FROM" --cord
}

# The worst kind of freeze: the cluster's daemons and sbd stand still, and the VM goes on writing.
# shellcheck disable=SC2016
freeze_host() {
    begin lun1
    lose "host frozen" on "$FROM" sh -c 'kill -STOP $(pidof sbd corosync pacemakerd hactld)'
}

# In a tie the quorum server votes for the host with the lower node ID.
cut_host() {
    begin lun1
    [[ $FROM == node2 ]] || { expect 0 hactl migrate lun1 --to node2 && begin lun1; }
    lose "host cut off" lab cut "$FROM" cluster
}

# All of sbd's waits grow with the token.
add_server() {
    expect 0 hactl init --token 8000ms
    for host in $(hosts); do expect 0 on "$host" apt-get -qq install -y corosync-qdevice; done
    expect 0 hactl quorum server add 10.73.0.100
}

part_watchdog_on() {
    begin lun1
    if ! hactl quorum status --json | grep -q 10.73.0.100; then
        all_fenced_by only-bmc >/dev/null || fail "a BMC alone must not count as surviving a power loss"
        expect 5 hactl fence watchdog enable
        expect_err 'hactl quorum server add'
        add_server
    fi
    expect 5 hactl fence watchdog enable
    expect_err 'only one link'
    watchdog_command watchdog enable --force
    expect 5 hactl disarm --for 5m
}

# The job loses its terminal, then its worker while a host is drained. The other host resumes it, and restarts its own services.
part_watchdog_job() {
    begin lun1
    local VICTIM=$FROM pid
    if ! hactl quorum status --json | grep -q 10.73.0.100; then add_server; fi
    job_start sbd 5 hactl fence watchdog enable --force --watchdog-timeout 60s
    until_true 900 "a host is drained" job_stands sbd
    job_hang_up sbd
    pid=$(job_pid sbd) || fail "the job has ended: $(on "$VICTIM" cat /run/sbd.out)"
    on "$VICTIM" kill -KILL "$pid"
    until_true 120 "status says that fencing is off" job_problem sbd '.text | contains("watchdog fencing is off")'
    job_remedy sbd
    until_true 120 "the watchdog fences" all_fenced_by watchdog
    until_true 120 "both hosts are in service" in_service
    until_true 120 "all jobs have ended" no_open_jobs
    assert_intact 0
}

part_watchdog_cord_bmc() { pull_cord; }

# From here on only the watchdog can fence.
part_watchdog_alone() { # [WAY]
    expect 0 hactl fence remove n1
    expect 0 hactl fence remove n2
    until_true 120 "the watchdog alone covers both hosts" all_fenced_by "${1:-watchdog}"
}

part_watchdog_cord() { pull_cord; }
part_watchdog_freeze() { freeze_host; }
part_watchdog_cut() { cut_host; }

part_watchdog_test() {
    local boot
    begin lun1
    ADMIN=$FROM boot=$(boot_id "$TO")
    expect 0 hactl drain "$TO"
    expect 0 hactl fence test "$TO" --watchdog --yes --timeout 20m
    say "$(<"$WORK/out")"
    has_rebooted "$TO" "$boot" || fail "$TO was not reset"
    expect 0 hactl undrain "$TO"
    assert_intact 0
}

# As with an outdated package list. On Debian 12 the agent is already installed.
refuse_without_agent() {
    expect 0 on node1 sh -c 'mv /srv/mirror/fence-agents-sbd_*.deb /srv'
    expect 5 hactl fence watchdog enable --disk "$SBD_DISK"
    expect_err 'cannot install the package fence-agents-sbd'
    all_fenced_by watchdog >/dev/null || fail "the refused command has changed how the hosts are fenced"
    expect 0 on node1 sh -c 'mv /srv/fence-agents-sbd_*.deb /srv/mirror'
}

part_watchdog_disk() {
    begin lun1
    expect 5 hactl fence watchdog enable --disk "${SBD_DISK%2}1"
    expect_err "is a VM's disk"
    on node1 test -e /usr/sbin/fence_sbd || refuse_without_agent
    watchdog_command disk enable --disk "$SBD_DISK"
    expect 105 on "$ADMIN" crm_attribute --name stonith-watchdog-timeout --query
    expect 0 hactl fence watchdog enable --dry-run
    [[ $(grep -c 'no change' "$WORK/out") == 2 ]] || fail "a second run would restart hosts: $(<"$WORK/out")"
}

# The agent is installed, but fails on every host.
part_watchdog_device() {
    local host
    for host in $(hosts); do expect 0 on "$host" sed -i '1a raise SystemExit(1)' /usr/sbin/fence_sbd; done
    expect 0 on "$ADMIN" crm_resource --resource hactl-fence-sbd --meta --set-parameter target-role --parameter-value Stopped
    expect 0 on "$ADMIN" crm_resource --wait --timeout 10m
    expect 1 hactl fence watchdog enable
    expect_err 'fence device does not start'
    for host in $(hosts); do expect 0 on "$host" sed -i 2d /usr/sbin/fence_sbd; done
    expect 0 hactl fence watchdog enable
    all_fenced_by disk >/dev/null || fail "the repeated command has not repaired the fence device"
}

# As a host that was reinstalled: Pacemaker relies on its sbd from the moment it joins.
purge_sbd() {
    expect 0 on "$TO" sh -c 'systemctl stop pacemaker && systemctl stop corosync && apt-get -qq purge -y sbd && rm -r /etc/systemd/system/sbd.service.d'
}
join_again() { # [OPTION]
    expect 0 on "$TO" hactl join "$FROM" --wait=no "$@"
    expect_out 'enabled: sbd'
    until_true 600 "$TO is back" hactl_ready
    until_true 120 "$TO can be fenced through the disk" all_fenced_by disk
    until_true 120 "sbd matches the CIB" no_watchdog_problem
}
part_watchdog_join() {
    begin lun1
    ADMIN=$FROM
    expect 0 hactl drain "$TO"
    purge_sbd
    join_again
    purge_sbd
    # A watchdog that has run since the boot holds its module until a V stops it.
    expect 0 on "$TO" sh -c 'printf V | tee /dev/watchdog[0-9] && modprobe --remove --all i6300esb iTCO_wdt'
    expect 5 on "$TO" hactl join "$FROM" --wait=no
    expect_err 'no hardware watchdog'
    join_again --allow-softdog
    expect 0 on "$TO" cat /sys/class/watchdog/watchdog0/{identity,state}
    expect_out 'Software Watchdog'
    expect_out '^active'
    expect 0 hactl undrain "$TO"
    assert_intact 0
}

# A host whose sbd is still armed when the other one leaves would reset instead of powering off.
is_off() { [[ $(lab status | awk -v host="$1" '$1 == host { print $2 }') == off ]]; }
part_watchdog_shutdown() {
    local host
    begin lun1
    expect 0 hactl shutdown --within 8m --yes --wait=no
    for host in $(hosts); do until_true 600 "$host has powered off" is_off "$host"; done
    say "both hosts were off after $(seconds_since "$SINCE") s"
    mend
    assert_intact 1
}

part_watchdog_off() {
    begin lun1
    expect 5 hactl fence watchdog disable
    expect_err 'no other fence device'
    add_bmcs
    # Starting the fence agents takes all of an emulated host, whose libvirt then responds too late for a drain.
    expect 0 on "$ADMIN" crm_resource --wait --timeout 10m
    until_true 300 "$TO can take all VMs" can_drain
    watchdog_command only-bmc disable
    for host in $(hosts); do expect 1 on "$host" pidof sbd; done
    expect 0 hactl drain "$TO"
    expect 5 hactl fence watchdog enable --force --dry-run
    expect_out '^  lun1: '
    expect 0 hactl undrain "$TO"
}

watchdog_steps() {
    local step
    for step in "$@"; do
        say "$(date +%T) watchdog_$step"
        "part_watchdog_$step"
    done
}

# Each of the three parts below leaves what the next one needs. On other machines this sets it up.
need_watchdog() { # WAY OPTION...
    ! all_fenced_by "$1" >/dev/null || return 0
    if ! hactl quorum status --json | grep -q 10.73.0.100; then add_server; fi
    expect 0 hactl fence watchdog enable "${@:2}"
    part_watchdog_alone "$1"
}
part_watchdog() { watchdog_steps on cord_bmc alone cut freeze; }
part_sbd_disk() {
    need_watchdog watchdog --force
    watchdog_steps disk cut cord freeze test
}
part_sbd_hosts() {
    if all_fenced_by watchdog >/dev/null; then watchdog_steps disk; fi
    need_watchdog disk --disk "$SBD_DISK"
    watchdog_steps join shutdown device off
}
