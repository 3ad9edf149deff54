# shellcheck shell=bash
# What the cases of failing hardware share: each host's BMC really has the fault.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

grade() { hactl health --json | jq -r --arg node "$1" '.nodes[] | select(.node == $node) | .grade'; }
grade_is() { [[ $(grade "$1") == "$2" ]]; }
sensor_ok() { hactl health --json | jq -e --arg node "$1" '.nodes[] | select(.node == $node) | any(.sensors[]; .name == "ipmi-sel" and .ok)'; }
sensor_broken() { hactl health --json | jq -e --arg node "$1" '.nodes[] | select(.node == $node) | any(.sensors[]; .name == "ipmi-sel" and (.ok | not))'; }
leaving() { hactl vm list --json | jq -e 'any(.vms[]; .move.state != "none")'; }
empty() { [[ -z $(vms_on "$1") ]]; }
repaired() { # HOST: its log is cleared, as after a new module
    lab bmc "$1" sel clear >/dev/null
    until_true 30 "the alert of $1 can be cleared" hactl alert clear "$1"
    until_true 30 "$1 is healthy" grade_is "$1" healthy
}
hot_s() { # SECONDS: a critical temperature may stand for so long
    printf 'version: 1\nhealth: {temperature: {failing_after_s: %s}}\n' "$1" | lab exec "$ADMIN" hactl apply -f -
}
cool_again() {
    lab bmc node3 temperature 30
    until_true 120 "the alert of node3 can be cleared" hactl alert clear node3
}
password() { on node1 crm_resource --resource "fence-$1" --set-parameter password --parameter-value "$2" >/dev/null; }
cleanup() {
    local host
    [[ $BEGUN ]] || return 0
    password node2 fencing || true
    lab bmc node3 temperature 30 || true
    hot_s 60 >/dev/null || true
    for host in $(hosts); do lab bmc "$host" sel clear >/dev/null || true; done
    for host in $(hosts); do hactl alert clear "$host" >/dev/null 2>&1 || true; done
}

begin_watched() {
    begin node3
    for host in $(hosts); do until_true 60 "the event log of $host is read" sensor_ok "$host"; done
    expect 0 hactl health
    say "six VMs run on node3, every BMC is read"
}
come_home() {
    expect 0 hactl undrain node3 --return
    until_true 120 "all VMs are home" all_on node3
    assert_no_restart
}
