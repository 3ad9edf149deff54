#!/bin/bash
# Three hosts in two sites: the command and the manifest, a group that is apart by site, a migration that stays in its site, the drain
# of a site, and hardware alerts from a whole site. No VM is restarted.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1 vm2)
cleanup() {
    drop_groups
    hactl node set node1 node2 node3 --site= >/dev/null
}
guest_of() { lab guest xml "$1" --kind tiny --off 1; }
sites() { hactl node list --json | jq -r '[.nodes[] | .site // "-"] | join(" ")'; }
shown() { sed 's/^/      /' "$WORK/out" "$WORK/err"; }
put_on() { # VM HOST
    [[ $(vm_node "$1") == "$2" ]] || expect 0 hactl migrate "$1" --to "$2"
    until_true 60 "the migration of $1 is over" all_run
}
is_on() { [[ $(vm_node "$1") == "$2" ]] && all_run; }

begin
put_on vm1 node1
put_on vm2 node3

expect 2 hactl node set node1 --site 'rack a'
expect 0 hactl node set node1 node2 --site Rack-A
hactl export >"$WORK/cluster.yaml"
grep -q 'site: rack-a' "$WORK/cluster.yaml" || fail "the export has no site"
printf 'version: 1\nhosts:\n  node3: {site: rack-b}\n' | expect 0 hactl apply -f -
[[ $(sites) == "rack-a rack-a rack-b" ]] || fail "the sites are $(sites)"
expect 0 hactl node list
shown

expect 0 hactl group create db affinity=apart affinity_strength=hard apart_by=site
expect 0 hactl group add db vm1 vm2
on "$ADMIN" crm_verify -L || fail "crm_verify rejects the constraints"
expect 5 hactl node set node1 --site rack-b
expect_err 'would share site rack-b'
shown
expect 5 hactl drain --site rack-a
expect_err 'cannot drain site rack-a'
expect_err 'suspend-rules'
shown
expect 0 hactl group set db affinity_strength=soft
expect 0 hactl migrate vm1
until_true 60 "vm1 has stayed in its site" is_on vm1 node2
put_on vm2 node1
say "the hard rule refuses what would break it, and a migration stays in its site"

expect 0 hactl drain --site rack-a --dry-run --json
jq -e '[.moves[].to] == ["node3", "node3"]' "$WORK/out" >/dev/null || fail "the plan is $(<"$WORK/out")"
expect 0 hactl drain --site RACK-A
expect_out 'measured'
shown
all_on node3 || fail "node3 has only $(vms_on node3 | xargs)"
expect 0 hactl undrain --site rack-a --return
shown
until_true 60 "vm1 is home" is_on vm1 node2
until_true 60 "vm2 is home" is_on vm2 node1
say "the site was drained, and its VMs have returned"

expect 0 hactl alert raise node1 --component 'power supply 1' --severity warning --text 'feed A is lost'
expect 0 hactl alert raise node2 --component 'power supply 1' --severity warning --text 'feed A is lost'
until_true 120 "the VMs have left the site" all_on node3
until_true 60 "the migrations are over" all_run
expect 0 hactl events
expect_out 'all hosts of site rack-a raised hardware alerts'
shown
expect 0 hactl alert clear node1
expect 0 hactl alert clear node2
drop_groups
expect 0 hactl node set node1 node2 node3 --site=
[[ $(sites) == "- - -" ]] || fail "the sites are $(sites)"
assert_no_restart
assert_clean
say "the site was left when both its hosts had lost a power supply"
