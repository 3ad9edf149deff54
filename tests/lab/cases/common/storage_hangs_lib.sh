# shellcheck shell=bash
# What the cases of hanging storage share. Each adds its own VMs, and removes them again.
# shellcheck source=tests/lab/cases/common/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/lib.sh"

# add_guest NAME [OPTION...]: as `lab guest xml` makes it. Returns when it ticks.
add_guest() {
    lab guest xml "$@" | on "$ADMIN" sh -c "cat >/tmp/$1.xml"
    expect 0 hactl vm add --xml "/tmp/$1.xml"
    lab wait guest "$1"
}
remove_guest() {
    expect 0 hactl vm stop "$1" --force
    expect 0 hactl vm remove "$1"
}

said() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; (.text // "") | contains($text))'; }
hangs() {
    hactl status --json | jq -e --arg vm "$1" \
        'any(.problems[]; .kind == "storage-hangs" and .severity == "critical" and .subject == $vm)'
}
runs_elsewhere() { vm_json --arg vm "$1" --arg host "$2" 'any(.vms[]; .name == $vm and .state == "running" and .node != $host)'; }
hosts_reach_pools() { hactl pool check; }

# born_ms VM: when its last QEMU was started, on the clock of `lab ticks now`. After assert_once.
born_ms() { jq --arg vm "$1" '[.qemus[] | select(.vm == $vm) | .born_ms] | max' "$WORK/watch"; }
