#!/bin/bash
# A VM that a probe found running takes changes of its definition without a restart, and starts from the overlay after a snapshot.
# A definition that cannot follow is a critical problem with an event.
source "$(dirname "$0")/../common/lib.sh"

POOL=/srv/shared
cleanup() {
    local host
    for host in $(hosts); do on "$host" rm -f /etc/hactl/migrate.d/10-refuse || true; done
}
xml() { lab guest xml "$1" --kind tiny --off 1 | on "$ADMIN" sh -c "cat >/tmp/$1.xml"; }
at_rest() { vm_json --arg vm "$1" 'any(.vms[]; .name == $vm and .state == "running" and .move.state == "none")'; }
probed() { on "$ADMIN" cibadmin --query --xpath "//lrm_rsc_op[@id='$1_last_failure_0' and @operation='monitor' and @rc-code='0']"; }
has_event() { events_since "$FIRST_EVENT" | jq -e --arg vm "$1" --arg text "$2" 'any(.[]; .vm == $vm and (tostring | contains($text)))'; }
domain_id() { on "$(vm_node "$1")" virsh domid "$1"; }
snapshot() { # VM OVERLAY
    on "$ADMIN" rm -f "$2"
    expect 0 on "$(vm_node "$1")" virsh snapshot-create-as "$1" --disk-only --no-metadata --diskspec "vda,file=$2"
}
settled() { # VM: Pacemaker has the record that used to cause the restart
    until_true 120 "a probe has found $1" probed "$1"
    until_true 120 "$1 is at rest" at_rest "$1"
    expect 0 on "$ADMIN" crm_resource --wait
}
same_guest() { # VM ID
    expect 0 on "$ADMIN" crm_resource --wait
    [[ $(domain_id "$1") == "$2" ]] || broken "$1 was restarted"
}
follows() { # VM
    local id top=$POOL/$1-top.qcow2
    id=$(domain_id "$1")
    snapshot "$1" "$top"
    until_true 60 "the definition of $1 follows" has_event "$1" "changed the disks of the running VM"
    same_guest "$1" "$id"
    expect 0 hactl vm restart "$1" --force
    until_true 120 "$1 runs again" at_rest "$1"
    expect 0 on "$(vm_node "$1")" virsh domblklist "$1"
    expect_out "$top"
}
changes() { # VM COMMAND...
    local vm=$1 id
    shift
    id=$(domain_id "$vm")
    expect 0 "$@"
    same_guest "$vm" "$id"
}
reprobe() {
    expect 0 on "$ADMIN" crm_resource --refresh --resource "$1" --node "$(vm_node "$1")"
    settled "$1"
}
stale() { hactl status --json | jq -e 'any(.problems[]; .kind == "definition-stale" and .severity == "critical")'; }
set_image() { # VM OLD NEW
    on "$ADMIN" env EDITOR="sed -i s,$2,$3," hactl vm edit "$1" --allow-local-disk
}

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin

xml taken
expect 0 on "$ADMIN" virsh create /tmp/taken.xml
expect 0 hactl vm add --from-libvirt taken
settled taken
changes taken hactl vm set taken --memory 8M
reprobe taken
expect 0 hactl group create found
changes taken hactl group add found taken
reprobe taken
# Both in one write, which is a patch.
on "$ADMIN" sh -c "hactl export | sed 's/group: found/group: default/; s,sha256: .*,xml: /tmp/taken.xml,' >/tmp/both.yaml"
changes taken hactl apply -f /tmp/both.yaml
expect 0 hactl events -n 5
expect_out "group found -> default, new definition"
reprobe taken
follows taken
say "taken over while running: vm set and a new group restart nothing, and the definition follows a snapshot"

lab guest xml moved --kind tiny --off 1 --disk nas | on "$ADMIN" sh -c 'cat >/tmp/moved.xml'
expect 0 on "$ADMIN" virsh create /tmp/moved.xml
expect 0 hactl vm add --from-libvirt moved
settled moved
on "$ADMIN" mkdir -p /srv/vms/found
changes moved hactl storage move moved --to /srv/vms/found --remove-source
say "neither does a storage move, which changes the definition without the leader"

xml refused
expect 0 hactl vm add --xml /tmp/refused.xml
on "$(vm_node refused)" sh -c 'mkdir -p /etc/hactl/migrate.d; cat >/etc/hactl/migrate.d/10-refuse; chmod +x /etc/hactl/migrate.d/10-refuse' <<'HOOK'
#!/bin/sh
[ "$1" != before ] || { echo "a backup runs" >&2; exit 1; }
HOOK
expect 0 on "$ADMIN" crm_attribute --name hactl-moves --update pacemaker # a failed mover leads to no probe
if hactl migrate refused >"$WORK/out" 2>&1; then fail "the hook did not refuse the move"; fi
cleanup
settled refused
expect 0 on "$ADMIN" crm_attribute --name hactl-moves --delete
follows refused
say "after a failed move: the definition follows a snapshot"

on "$ADMIN" qemu-img create -q -f qcow2 "$POOL/refused-other.qcow2" 1M
expect 0 set_image refused refused-top refused-other
snapshot refused "$POOL/refused-second.qcow2"
until_true 90 "status shows that the definition cannot follow" stale
until_true 60 "an event names the overlay" has_event refused "vda=$POOL/refused-second.qcow2"
expect 5 hactl vm restart refused --force
expect_err "outdated disk images"
expect 0 set_image refused refused-other refused-second
until_true 60 "the problem is gone" eval '! stale'
say "a definition that cannot follow is critical, has an event, and is corrected with vm edit"

assert_once
drop_vms
drop_groups
on "$ADMIN" sh -c "rm -rf /srv/vms/found $POOL/taken-top.qcow2 $POOL/refused-*.qcow2"
