#!/bin/bash
# People who are not root: a viewer looks, an operator does the daily work, and neither more; by hactl and by the bare socket.
source "$(dirname "$(readlink -f "$0")")/../common/lib.sh"

cleanup() { for name in vera oskar ute; do on node1 userdel --remove "$name" 2>/dev/null || true; done; }
begin

user() { # user NAME [GROUP]
    on node1 useradd --create-home "$1"
    [[ -z ${2-} ]] || on node1 usermod --append --groups "$2" "$1"
}
as() { # as USER COMMAND...: Debian's su, with the groups that the user has now
    local name=$1
    shift
    on node1 su - "$name" -c "$(printf '%q ' "$@")"
}
user vera hactl-view
user oskar hactl-operate
user ute
until_true 60 "both sockets are there" on node1 test -S /run/hactl/view.sock -a -S /run/hactl/operate.sock
from=$(vm_node vm1)
to=$(other_than "$from")

as vera hactl status >/dev/null || fail "a viewer can't see the status"
as vera hactl drain "$from" --dry-run >/dev/null || fail "a viewer can't plan"
[[ $(as vera hactl version --json | jq -r '"\(.role) \(.user)"') == "viewer vera" ]] || fail "the viewer is taken for another"
out=$(as vera hactl migrate vm1 --to "$to" 2>&1) && fail "a viewer moves VMs"
[[ $out == *hactl-operate* ]] || fail "the refusal does not name the missing group: $out"

as oskar hactl migrate vm1 --to "$to" >/dev/null || fail "an operator can't move a VM"
[[ $(vm_node vm1) == "$to" ]] || fail "vm1 is not on $to"
on node1 journalctl -u hactld | grep -q "oskar@node1 (operator): migrate vm1 $to: done" || fail "the log does not say who moved vm1"
for words in "vm edit vm1" "export" "group create mine" "vm remove vm1" "config set spare-hosts 2" "config unset spare-hosts"; do
    # shellcheck disable=SC2086
    out=$(as oskar hactl $words 2>&1) && fail "an operator may '$words'"
    [[ $out == *"requires root"* || $out == *"as root"* ]] || fail "'$words' is refused without the reason: $out"
done

expect 2 hactl config set spare-host 2
expect_err "did you mean hactl-spare-hosts"
expect 0 on node2 hactl config set Alert-Decay 5m
[[ $(on node2 crm_attribute --name hactl-alert-decay --query --quiet) == 300 ]] || fail "the setting is not stored as 300"
until_true 30 "a viewer sees the setting" eval '[[ $(as vera hactl config get alert-decay) == 300 ]]'
until_true 30 "an event names the admin" eval 'hactl events | grep "hactl-alert-decay not set -> 300, by root@node2"'
expect 0 on node1 crm_attribute --name hactl-alert-decai --update 60
until_true 30 "the misspelled property is listed" eval 'hactl config list | grep "config unset hactl-alert-decai"'
expect 0 hactl config unset hactl-alert-decai
expect 0 hactl config unset alert-decay
expect 0 hactl config list --json
jq -e 'all(.settings[]; .value == null or (.name | startswith("hactl-alert-deca") | not))' "$WORK/out" >/dev/null ||
    fail "a property is left: $(<"$WORK/out")"
expect 5 hactl config set stop-all-resources yes
expect_err "add --force"
say "only root changes settings, which are checked and recorded"

out=$(as ute hactl status 2>&1) && fail "anybody sees the status"
[[ $out == *hactl-view* ]] || fail "the refusal does not name the group: $out"
for socket in hactld view operate; do
    as ute python3 -c "import socket; socket.socket(socket.AF_UNIX).connect('/run/hactl/$socket.sock')" 2>/dev/null && fail "the kernel lets anybody open $socket.sock"
done
as vera python3 -c "import socket; socket.socket(socket.AF_UNIX).connect('/run/hactl/operate.sock')" 2>/dev/null && fail "the kernel lets a viewer open operate.sock"

assert_clean
