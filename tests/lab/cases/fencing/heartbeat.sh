#!/bin/bash
# A host that the others hear no longer, and can't fence, still writes to storage: it is called isolated, and an admin's word that it is off
# is refused. When its power is off it is called dead, and the word is taken.
source "$(dirname "$0")/../common/lib.sh"

VMS=()
sign_is() { hactl node list --json | jq -e --arg node "$1" --arg sign "$2" '.nodes[] | select(.name == $node and .state == "unclean" and .heartbeat == $sign)'; }
has_file() { on node1 test -s "/srv/shared/.hactl-heartbeat/$1"; }
said() { events_since "$FIRST_EVENT" | jq -e --arg text "$1" 'any(.[]; (.text // "") | contains($text))'; }
cleanup() { on node1 crm_attribute -n hactl-heartbeat -D; }

begin
on node1 crm_attribute -n hactl-heartbeat -v /srv/shared
for host in $(hosts); do until_true 60 "$host writes its heartbeat" has_file "$host"; done
for host in node1 node2; do lab cut "$host" storage; done # their way to the BMCs
lab cut node3 cluster
until_true 90 "node3 is seen to live" sign_is node3 isolated
expect 5 hactl fence confirm node3 --yes
expect_err "wrote a heartbeat to file:/srv/shared"
said "the host must still be fenced" || fail "no event says that node3 lives"
say "cut off and not fenced: isolated, and not taken for off"

lab power off node3 --hold
until_true 60 "node3 is seen to be dead" sign_is node3 dead
expect 0 hactl fence confirm node3 --yes
say "without power: dead, and the admin is believed"
for host in node1 node2; do lab heal "$host"; done
lab heal
lab power on node3
until_true 180 "all hosts are back" hactl_ready
hactl failover show node3 --json | jq -e '.heartbeat | startswith("isolated")' >/dev/null || fail "the record of node3 does not say that it lived: $(hactl failover show node3)"
