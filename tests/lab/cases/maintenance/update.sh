#!/bin/bash
# `hactl update`: every host gets a newer hactl and a package that asks for a reboot, the leader's host too, and no VM notices more than with a
# drain. Then a package that fails, and a host that comes back without its storage: the update stands still there, and goes on after the mending.
source "$(dirname "$0")/../common/update_lib.sh"

boots() { on "$1" stat -c %Y /run/systemd/system; }

begin node3
expect 0 hactl drain node3
drained_gap=$(longest_gap)
expect 0 hactl undrain node3 --return

begin
prepare_hosts
publish 2.0 'touch /run/reboot-required; echo lab-thing >>/run/reboot-required.pkgs'
newer=$(publish_hactl)
expect 0 hactl update --dry-run
expect_out "updated last because it is the leader"
first_leader=$(leader)
declare -A before
for host in $(hosts); do before[$host]=$(boots "$host"); done
declare -A home
for vm in "${VMS[@]}"; do home[$vm]=$(vm_node "$vm"); done
expect 0 hactl update --wait=no
until_true 1500 "all hosts are updated" update_is ended
[[ $(hactl update list --json | jq -r '.updates[-1].hosts | length') == "$HOSTS" ]] || fail "not all hosts were updated: $(hactl update show)"
for host in $(hosts); do
    [[ $(version_on "$host" lab-thing) == 2.0 ]] || fail "$host has version $(version_on "$host" lab-thing)"
    [[ $(version_on "$host" hactl) == "$newer" ]] || fail "$host has hactl $(version_on "$host" hactl), not $newer"
    [[ $(boots "$host") != "${before[$host]}" ]] || fail "$host has not rebooted"
done
until_true 120 "all VMs run" all_run
for vm in "${VMS[@]}"; do [[ $(vm_node "$vm") == "${home[$vm]}" ]] || fail "$vm is on $(vm_node "$vm"), and was on ${home[$vm]}"; done
assert_no_restart
assert_once
assert_clean
gap=$(longest_gap)
((gap <= drained_gap * 4 + 500)) || fail "the longest interruption was $gap ms, with a drain $drained_gap ms"
expect 0 hactl update show
expect_out "lab-thing: 1.0 -> 2.0"
say "three hosts updated and rebooted, $first_leader among them, which led: no restart, longest interruption $gap ms, with a drain $drained_gap ms"
say "it took $(hactl update list --json | jq '.updates[-1] | .ended_s - .id') s"

publish 3.0 'echo "this package is broken" >&2; exit 1'
expect 3 hactl update --hosts node2 --timeout 10m
expect_err "this package is broken"
all_run >/dev/null || fail "a VM does not run"
publish 3.1
on node2 sh -c 'apt-get -qq update; apt-get -qq -y install lab-thing' >"$WORK/out" 2>&1 || fail "node2 can't be mended: $(<"$WORK/out")"
expect 0 hactl update --timeout 10m
[[ $(version_on node2 lab-thing) == 3.1 ]] || fail "node2 has version $(version_on node2 lab-thing)"
say "a package that fails: the update stood still, and went on when it was mended"

vm=${VMS[0]}
[[ $(vm_node "$vm") == node2 ]] || expect 0 hactl migrate "$vm" --to node2
expect 0 hactl update --hosts node2 --reboot=always --wait=no
until_true 300 "node2 is off" is_off node2
lab cut node2 storage
until_true 1200 "the update stands still" update_is halted
hactl update list --json | jq -e '.updates[-1].hosts[-1].halted | test("storage")' >/dev/null || fail "it does not name the storage: $(hactl update show)"
all_run >/dev/null || fail "a VM does not run"
lab heal node2
expect 0 hactl update --timeout 10m
until_true 120 "all VMs run" all_run
[[ $(vm_node "$vm") == node2 ]] || fail "$vm did not come home to node2"
assert_no_restart
assert_once
assert_clean
say "a host without its storage: the update stood still, named it, and went on after the mending"
