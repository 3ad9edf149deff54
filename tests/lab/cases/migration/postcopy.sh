#!/bin/bash
# Post-copy through hactl, with a fault at each step. machines.sh has the same with KVM and the distribution's user for QEMU.
#   postcopy.sh [PART...]
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-postc}
# shellcheck source=tests/lab/cases/common/mover_lib.sh
source "$(dirname "$0")/../common/mover_lib.sh"

VMS=(big)
guest_of() { lab guest xml big --kind tiny --fill 64 --off 1 | with_postcopy; }
cleanup() { lab down; }

# The first pass would outlast the policy's deadline, so hactl switches to post-copy.
begin_postcopy() {
    expect 0 on "$ADMIN" crm_attribute --name hactl-migration-hurried --update "like=never-throttle deadline_s=$((15 + 3 * $(slowness)))"
    begin_copy --policy hurried
    until_true 60 "the migration is in post-copy" domain_is "$TO" 'running (post-copy)'
}
is_restarted() { # WHAT
    until_true 180 "$1: the VM is restarted" restarted big
    ends_on any 1 "$1"
    events_since "$FIRST_EVENT" | jq -e 'all(.[]; .kind != "move-landed")' >/dev/null || fail "$1: the events report a success"
}
arrives() { # WHAT
    speed_up
    ends_on "$TO" 0 "$1"
}

part_plain() {
    begin_postcopy
    expect 5 hactl migrate cancel big
    arrives "post-copy"
    went_by encrypted
}
# The outage outlasts libvirt's keepalive, and the minute after which hactl may replace the connection.
part_network() {
    local end
    begin_postcopy
    on "$FROM" ip rule add ipproto tcp to "$(on "$FROM" getent hosts "$TO" | cut -d " " -f 1)" priority 100 blackhole
    end=$((SECONDS + 95))
    until_true 120 "the outage is over" has_passed "$end"
    on "$FROM" ip rule del priority 100
    arrives "an outage of the migration network"
}
has_passed() { ((SECONDS >= $1)); }
remedy() { hactl status --json | jq -er '.problems[] | select(.kind == "vm-postcopy-broken") | .commands[-1]'; }
libvirtd_pid() { on "$TO" systemctl show --value --property MainPID libvirtd; }
part_broken() {
    local pid
    begin_postcopy
    pid=$(libvirtd_pid)
    expect 0 on "$FROM" virsh domjobabort big --postcopy
    if [[ $(on "$TO" virsh --version) == 11.[23].* ]]; then # it cannot resume
        until_true 60 "status has a remedy" remedy
        expect 0 on "$TO" sh -c "$(remedy)"
        is_restarted "the connection broken"
    else
        arrives "the connection broken"
    fi
    [[ $(libvirtd_pid) == "$pid" ]] || fail "libvirtd of $TO has crashed"
}
part_probes() {
    begin_postcopy
    reprobe "$TO"
    fail_probe "$TO"
    reprobe
    domain_is "$TO" 'running (post-copy)' || fail "post-copy has not outlasted the probes"
    arrives "probes in post-copy"
}
part_mover() {
    begin_postcopy
    signal_mover KILL
    arrives "the mover killed"
}
part_libvirtd() {
    local side
    for side in FROM TO; do
        choose_hosts
        begin_postcopy
        lab service "${!side}" kill libvirtd
        speed_up # QEMU completes the migration alone
        lab service "${!side}" start libvirtd
        arrives "libvirtd of $side killed"
    done
}
part_qemu() {
    local side
    for side in FROM TO; do
        choose_hosts
        begin_postcopy
        kill_qemu "${!side}"
        is_restarted "QEMU of $side killed"
    done
}
part_power() {
    local side
    for side in FROM TO; do
        choose_hosts
        begin_postcopy
        lab power off "${!side}" --hold
        is_restarted "$side without power"
    done
}

(($#)) || set -- plain probes mover libvirtd broken network qemu power
encrypt_migrations
run_parts "$@"
