#!/bin/bash
# A VM that a probe found running is edited while Pacemaker elects a DC, while the DC leaves, and while a host joins.
# Each of these brings back the record of the probe, with which Pacemaker would restart the VM.
source "$(dirname "$0")/../common/lib.sh"

VM=edited MEMORY=20 OVERLAY=/srv/shared/edited-top.qcow2 STOPPED=
# shellcheck disable=SC2016
signal_scheduler() { on "$2" sh -c 'kill "-$0" $(pidof pacemaker-schedulerd)' "$1"; } # SIGNAL HOST
thaw() { [[ ! $STOPPED ]] || signal_scheduler CONT "$STOPPED"; }
cleanup() { thaw || true; }
has_record() { on "$ADMIN" cibadmin --query --xpath "//lrm_resource[@id='$VM']/lrm_rsc_op[$1]"; }
probed() { has_record "@id='${VM}_last_failure_0' and @operation='monitor' and @rc-code='0'"; }
at_rest() { vm_json --arg vm "$VM" 'any(.vms[]; .name == $vm and .state == "running" and .move.state == "none")'; }
has_dc() { [[ $(dc) ]]; }
settle() {
    until_true 120 "there is a DC" has_dc
    expect 0 on "$ADMIN" crm_resource --wait
    until_true 120 "$VM is at rest" at_rest
}
probe_on() { # HOST
    HOST=$1
    [[ $(vm_node "$VM") == "$HOST" ]] || expect 0 hactl migrate "$VM" --to "$HOST"
    settle
    expect 0 on "$ADMIN" crm_resource --refresh --resource "$VM" --node "$HOST"
    until_true 120 "a probe has found $VM" probed
    settle
    ID=$(on "$HOST" virsh domid "$VM")
}
definition() { on "$ADMIN" crm_resource --resource "$VM" --get-parameter definition; }
edit() { hactl vm set "$VM" --memory "${MEMORY}M"; }
begin_edit() {
    BEFORE=$(definition) MEMORY=$((MEMORY + 1)) BEGAN=$SECONDS
    edit >"$WORK/edit" 2>&1 &
    EDIT=$!
}
same_guest() {
    settle
    [[ $(on "$HOST" virsh domid "$VM") == "$ID" ]] || broken "$VM was restarted"
}
is_written() { [[ $(definition) != "$BEFORE" ]]; }
is_held_or_written() { has_record "@op-digest='hactl-reload'" || is_written; }
# Without its scheduler the DC cannot act on the edit before the history is rewritten.
begin_edit_unnoticed() {
    STOPPED=$(dc)
    signal_scheduler STOP "$STOPPED"
    begin_edit
    until_true 60 "the leader has the edit" is_held_or_written
}
end_edit() {
    if ! wait "$EDIT"; then
        ((SECONDS - BEGAN >= 25)) || fail "the edit was refused instead of held: $(<"$WORK/edit")"
        settle
        expect 0 edit
    fi
    cat "$WORK/edit"
    same_guest
    is_written || fail "the edit was lost"
}
# A replacement that changes the nodes section makes every version of Pacemaker hold an election.
elect() {
    on "$ADMIN" cibadmin --query --scope nodes | sed "s/ description=\"[0-9]*\"//; s/<node /<node description=\"$EPOCHSECONDS\" /" |
        on "$ADMIN" cibadmin --replace --scope nodes --xml-pipe
}
is_rewritten() { has_record "@id='${VM}_last_failure_0' and @crm-debug-origin='build_active_RAs'"; }

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
begin
lab guest xml "$VM" --kind tiny --off 1 | on "$ADMIN" sh -c "cat >/tmp/$VM.xml"
expect 0 on "$ADMIN" virsh create "/tmp/$VM.xml"
expect 0 hactl vm add --from-libvirt "$VM"
settle

probe_on "$ADMIN"
begin_edit_unnoticed
elect
until_true 60 "the election has brought the record back" is_rewritten
thaw
end_edit
say "an edit during an election"

GONE=$(dc)
ADMIN=$(other_than "$GONE")
expect 0 hactl drain "$GONE"
[[ $(leader) != "$GONE" ]] || on "$GONE" systemctl restart hactld # a request does not outlive its leader
until_true 120 "every hactld reports and one leads" hactl_ready
probe_on "$ADMIN"
on "$GONE" systemctl stop pacemaker &
LEAVE=$!
begin_edit
wait "$LEAVE"
end_edit
say "an edit while the DC leaves"

probe_on "$(dc)" # a join rewrites the DC's own history
on "$GONE" systemctl --no-block start pacemaker
begin_edit_unnoticed
until_true 120 "the join has brought the record back" is_rewritten
thaw
end_edit
await_rejoined
expect 0 hactl undrain "$GONE"
say "an edit while a host joins"

probe_on "$(vm_node "$VM")"
expect 0 on "$ADMIN" crm_resource --resource "$VM" --meta --set-parameter is-managed --parameter-value false
begin_edit
wait "$EDIT" || fail "the edit of an unmanaged VM failed: $(<"$WORK/edit")"
expect 0 on "$ADMIN" crm_resource --wait
elect
until_true 60 "the election has brought the record back" is_rewritten
expect 0 on "$ADMIN" crm_resource --resource "$VM" --meta --delete-parameter is-managed
same_guest
say "an edit while Pacemaker does not manage the VM, with an election before it does again"

probe_on "$HOST"
BEFORE=$(definition) STOPPED=$(dc)
signal_scheduler STOP "$STOPPED"
on "$HOST" rm -f "$OVERLAY"
expect 0 on "$HOST" virsh snapshot-create-as "$VM" --disk-only --no-metadata --diskspec "vda,file=$OVERLAY"
until_true 60 "the definition follows without Pacemaker's scheduler" is_written
elect
until_true 60 "there is a DC" has_dc
thaw
same_guest
say "a snapshot made with virsh is recorded without waiting for the election"

assert_once
drop_vms
on "$HOST" rm -f "$OVERLAY"
