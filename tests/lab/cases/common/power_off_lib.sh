# shellcheck shell=bash
# What the cases of `hactl shutdown` share: tiny guests in three tiers, named after their tier.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

STUBBORN=t2a # ignores its power button
POWER_LOG=${WHOLE%/*}/log/power

# begin_tiers DISK [LAB_OPTION...]: a new lab in which VMS run, and the VM `idle` is stopped.
begin_tiers() {
    local vm tier off
    lab down
    lab up --hosts "$HOSTS" --package "$(package)" "${@:2}"
    until_true 240 "every hactld reports and one leads" hactl_ready
    for tier in 1 2 3; do expect 0 hactl group create "t$tier" "tier=$tier"; done
    for vm in "${VMS[@]}"; do
        off=(--off 2)
        [[ $vm != "$STUBBORN" ]] || off=()
        lab guest xml "$vm" --kind tiny --disk "$1" "${off[@]}" | on "$ADMIN" sh -c "cat >/tmp/$vm.xml"
        expect 0 hactl vm add --xml "/tmp/$vm.xml" --group "${vm:0:2}" --wait=no
    done
    lab guest xml idle --kind tiny --disk "$1" | on "$ADMIN" sh -c 'cat >/tmp/idle.xml'
    expect 0 hactl vm add --xml /tmp/idle.xml --stopped
    until_true 180 "all VMs run" all_run
    for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
    mark_ticks
    say "the VMs run after $SECONDS s"
}

is_off() { ! on "$1" true; }
all_off() { for host in "$@"; do is_off "$host" || return 1; done; }
phase_is() { hactl status --json | jq -e --arg phase "$1" '(.shutdown // "none") == $phase'; }
status_says() { hactl status --json | jq -e --arg text "$1" 'any(.problems[]; .kind == "shutdown" and (tostring | contains($text)))'; }
shutdown_events() { hactl events -n 500 | grep 'cluster shutdown'; }

watched() { lab watch report --json >"$WORK/watch" || true; } # it objects to starts that no fencing preceded
assert_never_twice() { jq -e '.doubles == []' "$WORK/watch" >/dev/null || broken "a VM ran twice: $(jq -c .doubles "$WORK/watch")"; }
assert_no_migration() { jq -e 'all(.qemus[]; .incoming | not)' "$WORK/watch" >/dev/null || fail "a VM was migrated"; }
assert_no_fencing() { ! grep -q 'bmc set' "$POWER_LOG" || fail "a host was fenced: $(grep 'bmc set' "$POWER_LOG")"; }
# assert_order born_ms|died_ms TIER...: since mark_ticks, that happened to all VMs of each tier before any VM of the next.
assert_order() {
    local seen wanted
    seen=$(jq -r --arg key "$1" --argjson since "$SINCE" '[.qemus[] | select(.[$key] >= $since)] | sort_by(.[$key]) | .[].vm[0:2]' "$WORK/watch" | uniq | xargs)
    wanted=${*:2}
    [[ $seen == "$wanted" ]] || fail "the order by $1 was '$seen', not '$wanted'"
}
assert_nothing_left() {
    ! on "$ADMIN" cibadmin -Q -o configuration | grep -E 'hactl-property-hactl-shutdown|hactl-parked|maintenance-mode|startup-fencing' || fail "the shutdown left something in the CIB"
    vm_json 'any(.vms[]; .name == "idle" and .wanted == "stopped" and .state != "running")' >/dev/null || fail "a VM that the admin had stopped was started"
}
