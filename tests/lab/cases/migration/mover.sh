#!/bin/bash
# Failures during a migration that runs outside Pacemaker's transitions: a part for each row of the table in docs/internals/states.md, "The mover".
# postcopy.sh has the rows about post-copy, and switch_over.sh those about libvirtd.
#   mover.sh [hosts|daemons|admins|probes|PART...]
# shellcheck source=tests/lab/cases/common/mover_lib.sh
source "$(dirname "$0")/../common/mover_lib.sh"

goes_on() {
    is_copying || fail "the migration did not go on"
    speed_up
}

part_source_copying() {
    begin_copy
    lab power off "$FROM" --hold
    ends_on "$TO" 1 "the source lost during the copy"
}
part_source_arrived() {
    arrive_unknown
    lab power off "$FROM" --hold
    ends_on "$TO" 0 "the source lost after the switchover"
}
part_target_copying() {
    put_on small "$TO"
    begin_copy
    lab power off "$TO" --hold
    until_true 60 "the target's other VM is recovered" restarted small
    ends_on "$FROM" 0 "the target lost during the copy"
}
part_target_arrived() {
    arrive_unknown
    lab cut "$TO" cluster
    signal_mover CONT
    until_true 120 "the VM is recovered" restarted big
    ends_on any 1 "the target cut off after the switchover"
}
# The third host is the DC.
part_others() {
    local third
    choose_hosts "$(dc)"
    third=$ADMIN ADMIN=$TO
    put_on small "$third"
    begin_copy
    kill_qemu "$third" small
    until_true 60 "the crashed VM is restarted" restarted small
    guest_of late | on "$ADMIN" sh -c 'cat >/tmp/late.xml'
    expect 0 hactl vm add --xml /tmp/late.xml
    drop_vms
    put_on small "$third"
    lab power off "$third" --hold
    until_true 90 "the third host's VM is recovered" restarted small 2
    goes_on
    ends_on "$TO" 0 "a crash, a new VM and the loss of the DC beside it"
}

part_leader() {
    begin_copy
    local led
    led=$(leader)
    ADMIN=$(other_than "$led")
    lab service "$led" kill hactld
    goes_on
    ends_on "$TO" 0 "the leader killed"
}
part_no_hactld() {
    begin_copy
    every_hactld kill
    goes_on
    ends_on "$TO" 0 "every hactld killed"
}
mover_was_restarted() { [[ $(on "$FROM" systemctl show --value --property NRestarts "$(mover_unit)") == 1 ]]; }
part_mover_killed() {
    begin_copy
    signal_mover KILL
    until_true 30 "systemd has restarted the mover" mover_was_restarted
    goes_on
    ends_on "$TO" 0 "the mover killed during the copy"
    choose_hosts
    arrive_unknown
    signal_mover KILL
    ends_on "$TO" 0 "the mover killed after the switchover"
}
part_nobody_left() {
    arrive_unknown
    every_hactld kill
    signal_mover HUP # systemd takes that for a clean exit
    signal_mover CONT || true
    until_true 90 "the target has adopted the VM" is_located "$TO"
    every_hactld start
    ends_on "$TO" 0 "the mover and every hactld gone after the switchover"
    expect 0 on "$ADMIN" crm_resource --cleanup -r big
}
part_silent_libvirt() {
    arrive_unknown
    lab service "$TO" kill libvirtd
    signal_mover CONT
    until_true 120 "the target has adopted the VM" is_located "$TO"
    lab service "$TO" start libvirtd
    ends_on "$TO" 0 "the target's libvirtd away during the adoption"
}

set_standby() { expect 0 on "$ADMIN" crm_standby -N "$1" -v "$2"; }
part_source_standby() {
    begin_copy
    set_standby "$FROM" on
    until_true 60 "Pacemaker migrates the VM too" on "$ADMIN" cibadmin -Q --xpath "//lrm_resource[@id='big']/*[@operation='migrate_to' and @op-status='-1']"
    goes_on
    ends_on "$TO" 0 "the source in standby during the copy"
    set_standby "$FROM" off
}
is_elsewhere() { domain_is "$FROM" running || domain_is "$ADMIN" running; }
part_target_standby() {
    begin_copy
    set_standby "$TO" on
    ends_on "$FROM" 0 "the target in standby during the copy"
    set_standby "$TO" off
    arrive_unknown
    set_standby "$TO" on
    signal_mover CONT
    until_true 120 "the VM has migrated onward" is_elsewhere
    ends_on any 0 "the target in standby after the switchover"
    set_standby "$TO" off
}
part_target_stops() {
    arrive_unknown
    expect 0 on "$TO" systemctl stop --no-block pacemaker
    until_true 30 "the stop waits" on "$TO" sh -c 'attrd_updater --query --name hactl-stopping | grep value=.1'
    signal_mover CONT
    until_true 120 "the VM has migrated onward" is_elsewhere
    expect 0 on "$TO" systemctl stop pacemaker
    expect 0 on "$TO" systemctl start pacemaker
    ends_on any 0 "Pacemaker stopped on the target after the switchover"
}
is_off() { for host in $(hosts); do ! on "$host" test -e /run/libvirt/qemu/big.pid || return; done; }
starts_again() {
    until_true 120 "the VM is off" is_off
    assert_clean
    expect 0 hactl vm start big
    ends_on any 1 "$1"
}
part_stop() {
    begin_copy
    expect 0 hactl vm stop big
    starts_again "stopped during the copy"
    choose_hosts
    arrive_unknown
    expect 0 on "$ADMIN" crm_resource --meta -r big --set-parameter target-role --parameter-value Stopped
    until_true 60 "Pacemaker has stopped it on the source" is_located ''
    signal_mover CONT
    starts_again "stopped after the switchover"
}
by_pacemaker() { # WHAT
    choose_hosts
    begin_copy
    expect 0 on "$ADMIN" cibadmin -Q --xpath "//rsc_location[@id='hactl-pin-big']"
    goes_on
    ends_on "$TO" 0 "$1"
}
moves_by_hactl() { hactl status --json | jq -e ".moves_by_hactl == $1"; }
part_pins() {
    expect 0 on "$ADMIN" crm_attribute --name hactl-moves --update pacemaker
    until_true 30 "the property is known" moves_by_hactl false
    by_pacemaker "hactl-moves=pacemaker"
    expect 0 on "$ADMIN" cibadmin --create -o constraints -X '<rsc_order id="test-order" first="big" then="small"/>'
    expect 0 on "$ADMIN" crm_attribute --name hactl-moves --delete
    until_true 30 "the property is gone" moves_by_hactl true
    by_pacemaker "a VM in an admin's mandatory order"
    expect 0 on "$ADMIN" cibadmin --delete --xpath "//rsc_order[@id='test-order']"
}

# The mover is killed, so that the mark stays as that of a queued move does.
part_target_down() {
    put_on small "$ADMIN"
    begin_copy
    every_hactld kill
    signal_mover HUP
    on "$FROM" virsh domjobabort big >/dev/null 2>&1 || true # the mover's watchdog may be faster
    until_true 60 "the migration has ended" on "$TO" test ! -e /run/libvirt/qemu/big.pid
    expect 0 on "$TO" systemctl stop pacemaker corosync
    lab power off "$TO" --hold
    expect 0 on "$ADMIN" cibadmin -Q --xpath "//rsc_location[@id='hactl-toward-big']"
    kill_qemu "$FROM"
    until_true 90 "the VM is recovered without hactld" restarted big
    for host in "$FROM" "$ADMIN"; do lab service "$host" start hactld; done
    expect 0 on "$ADMIN" crm_resource --cleanup -r big
    ends_on any 1 "a mark toward a host that was shut down, and no hactld"
}

probe_stalled_target() {
    local pid
    pid=$(on "$TO" systemctl show --value --property MainPID libvirtd)
    on "$TO" kill -STOP "$pid"
    reprobe "$TO"
    on "$TO" kill -CONT "$pid"
}
# With several active hosts, Pacemaker goes by their order. So the VM migrates there and back.
part_silent_target() {
    local home=$FROM
    for TO in "$TO" "$home"; do
        FROM=$(vm_node big)
        begin_copy
        probe_stalled_target
        goes_on
        ends_on "$TO" 0 "a probe while libvirtd of the target is stalled"
    done
}
part_failed_probes() {
    begin_copy
    fail_probe "$ADMIN"
    fail_probe "$TO"
    signal_mover STOP
    goes_on
    until_true 60 "the VM has arrived" has_left
    reprobe "$TO"
    fail_probe "$ADMIN"
    fail_probe "$TO"
    signal_mover CONT
    ends_on "$TO" 0 "failed probes during the copy and after the switchover"
    until_true 60 "the anchor's attribute is deleted" eval "! on $ADMIN cibadmin -Q -o status | grep hactl-released-big"
}
part_early_refresh() {
    arrive_unknown
    reprobe "$FROM"
    expect 105 on "$ADMIN" cibadmin -Q --xpath "//lrm_resource[@id='big']/*[@operation='start' and @rc-code!='0']"
    signal_mover CONT
    ends_on "$TO" 0 "an admin's refresh of the source after the switchover"
}
target_is_probed() { on "$ADMIN" cibadmin -Q --xpath "//node_state[@uname='$TO']//lrm_resource[@id='big']/*[@op-status='0']" &>/dev/null; }
# The start of another resource delays the probe that the mark causes on the target.
part_limited_drain() {
    put_on small "$ADMIN"
    expect 0 on "$ADMIN" crm_attribute --name hactl-probes --update limited
    until_true 120 "the probes are limited" on "$ADMIN" cibadmin -Q --xpath "//rsc_location[@id='hactl-probes']"
    expect 0 on "$ADMIN" crm_resource --meta -r big --set-parameter hactl-probe-on --parameter-value "$FROM"
    expect 0 on "$ADMIN" crm_resource --meta -r big --set-parameter hactl-probe-also --parameter-value "$ADMIN"
    reprobe "$TO"
    ! target_is_probed || fail "the target has been probed"
    expect 0 on "$ADMIN" cibadmin --modify -o configuration -X "<configuration><resources>
        <primitive id='slow' class='ocf' provider='heartbeat' type='Delay'><instance_attributes id='slow-p'>
            <nvpair id='slow-1' name='startdelay' value='$((10 + 5 * $(slowness)))'/><nvpair id='slow-2' name='stopdelay' value='0'/>
            <nvpair id='slow-3' name='mondelay' value='0'/></instance_attributes>
            <operations><op id='slow-start' name='start' interval='0' timeout='600s'/></operations></primitive></resources><constraints>
        <rsc_location id='test-slow' rsc='slow' node='$ADMIN' score='INFINITY'/>
        <rsc_location id='test-ban' rsc='big' node='$ADMIN' score='-INFINITY'/></constraints></configuration>"
    until_true 60 "Pacemaker is busy" on "$ADMIN" cibadmin -Q --xpath "//lrm_resource[@id='slow']/*[@operation='start']"
    slow_down
    mark_ticks
    FIRST_EVENT=$(last_event)
    expect 0 hactl drain "$FROM" --wait=no
    until_true 180 "the memory is being copied" is_copying
    target_is_probed || fail "the migration began before the target's probe had finished"
    probe_stalled_target
    goes_on
    ends_on "$TO" 0 "a drain with limited probes, while libvirtd of the target stalls"
    expect 0 hactl drain "$FROM"
    expect 0 hactl undrain "$FROM"
    expect 0 on "$ADMIN" cibadmin --delete-all --force --xpath "//constraints/*[starts-with(@id, 'test-')] | //primitive[@id='slow']"
    expect 0 on "$ADMIN" crm_attribute --name hactl-probes --update all
    until_true 120 "all hosts are probed again" eval "! on $ADMIN cibadmin -Q -o constraints | grep hactl-probes"
    expect 0 on "$ADMIN" crm_attribute --name hactl-probes --delete
}

declare -A PARTS=(
    [hosts]="source_copying source_arrived target_copying target_arrived others"
    [daemons]="leader no_hactld mover_killed nobody_left silent_libvirt target_down"
    [admins]="source_standby target_standby target_stops stop pins"
    [probes]="silent_target failed_probes early_refresh limited_drain"
)
(($#)) || set -- hosts daemons admins probes
read -ra parts < <(for name; do echo "${PARTS[$name]:-$name}"; done | xargs)
run_parts "${parts[@]}"
