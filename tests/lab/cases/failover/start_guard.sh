#!/bin/bash
# A host without Pacemaker, or with a silent libvirt, neither blocks a start nor lets a VM run twice. No hactld helps.
#
#   start_guard.sh [PART...]    parts: pending cold unseen unfenced silent returned blip
source "$(dirname "$0")/../common/lib.sh"

# shellcheck disable=SC2034 # begin reads it
VMS=(vm3)

everywhere() { for host in $(hosts); do on "$host" "$@"; done; }
set_meta() { expect 0 on node1 crm_resource --resource vm3 --meta --set-parameter "$1" --parameter-value "$2"; }
has_qemu() { on "$1" pgrep -f -- '-name guest=vm3,'; }
runs_beside_node3() { on node1 crm_resource --resource vm3 --locate --quiet | grep 'node[12]' && { has_qemu node1 || has_qemu node2; }; }
is_pending() { on node1 cibadmin --query --xpath "//node_state[@uname='node3'][@in_ccm!='false' and @in_ccm!='0'][@expected='down']"; }
await_start() { # WHAT
    local begun=$SECONDS
    until_true 120 "the VM starts $1" runs_beside_node3
    say "the VM started after $((SECONDS - begun)) s $1"
}
stop_vm() {
    set_meta target-role Stopped
    until_true 120 "the VM is stopped" eval '! has_qemu node1 && ! has_qemu node2 && ! has_qemu node3'
    expect 0 on node1 crm_resource --wait
}
rejoin() {
    assert_once
    mark_ticks
    for host in "$@"; do lab power on "$host"; done
    until_true 120 "node3 may start Pacemaker" on node3 systemctl unmask --quiet pacemaker
    for host in $(hosts); do until_true 120 "$host starts its services" on "$host" systemctl start pacemaker hactld; done
    until_true 240 "all hosts have joined" hactl_ready
    until_true 120 "the VM is at rest" all_run
    assert_not_fenced
    assert_no_restart vm3
}

part_pending() {
    local lost=node1
    stop_vm
    everywhere systemctl stop hactld
    on node3 systemctl mask --quiet pacemaker
    expect 0 on node1 stonith_admin --reboot node3
    until_true 120 "node3 is back without Pacemaker" is_pending
    on node3 systemctl stop hactld
    set_meta target-role Started
    await_start "while node3 has no Pacemaker"
    has_qemu node1 >/dev/null || lost=node2
    lab power off $lost --hold
    until_true 180 "the VM fails over with node3's vote" has_qemu "$(other_than $lost node3)"
    expect 0 on "$(other_than $lost node3)" crm_resource --wait
    rejoin $lost
    say "node3's vote allowed a failover, and node3 joined without being fenced"
}

part_cold() {
    stop_vm
    everywhere systemctl stop hactld pacemaker
    everywhere systemctl restart corosync
    for host in node1 node2; do on "$host" systemctl start pacemaker; done
    until_true 120 "there is a DC" eval 'dc | grep node'
    set_meta target-role Started
    await_start "in a cold start without node3's Pacemaker"
    assert_not_fenced
    expect 1 on node1 sh -c "cibadmin --query | grep '<node_state .*node3.* expected='" # ra_pending_condition relies on that
    rejoin
}

# With a resource that has no start guard, a host that nobody has probed cannot count as offline.
part_unseen() {
    stop_vm
    expect 0 on node1 cibadmin --create --scope resources --xml-text '<primitive id="naive" class="ocf" provider="heartbeat" type="Dummy"/>'
    everywhere systemctl stop hactld pacemaker
    on node3 systemctl mask --quiet pacemaker
    everywhere systemctl restart corosync
    for host in node1 node2; do on "$host" systemctl start pacemaker; done
    until_true 120 "there is a DC" eval 'dc | grep node'
    set_meta target-role Started
    until_true 300 "node3 is fenced" is_pending
    await_start "after node3 was fenced for never having joined"
    rejoin
}

# As if node3 had been lost just after Pacemaker had decided on the start. The lab's NBD disks have no lock.
part_unfenced() {
    rests_on_node3 >/dev/null || expect 0 hactl migrate vm3 --to node3
    assert_clean
    expect 0 hactl disarm --for 10m
    lab cut node3 cluster
    until_true 60 "node3 is lost" eval 'on node1 crm_mon -1 | grep "node3: UNCLEAN"'
    expect 1 on node1 crm_resource --resource vm3 --force-start --force
    grep -q 'waiting for fencing: node3' "$WORK/out" "$WORK/err" || fail "the start has failed otherwise: $(cat "$WORK/out" "$WORK/err")"
    lab heal
    until_true 120 "all hosts have joined" hactl_ready
    expect 0 hactl arm
    assert_once
    assert_births vm3 0
    say "a start is refused while a lost host that may run the VM is not fenced"
}

limit_probes() {
    on node1 crm_attribute --name hactl-probes --update limited
    until_true 120 "the probes are limited" on node1 cibadmin --query --xpath "//rsc_location[@id='hactl-probes']"
    assert_clean
}
refused() { on node1 crm_mon -1f | grep "$1"; }
refresh() { expect 0 on node1 crm_resource --refresh --resource vm3; }
# The probe attributes name other hosts, as they do after a failover without hactld.
part_silent() {
    rests_on_node3 >/dev/null || expect 0 hactl migrate vm3 --to node3
    limit_probes
    everywhere systemctl stop hactld
    set_meta hactl-probe-on node1
    set_meta hactl-probe-also node2
    on node3 sh -c 'systemctl mask --quiet --runtime libvirtd && systemctl stop "libvirtd*"'
    on node1 crm_attribute --name maintenance-mode --update true
    expect 0 on node1 crm_resource --ban --resource vm3 --node node3
    expect 0 on node1 crm_resource --wait
    refresh
    on node1 crm_attribute --name maintenance-mode --delete >/dev/null
    until_true 120 "the start is refused" refused 'node3 has it already'
    expect 0 on node1 crm_resource --wait
    say "the witness on node3 has refused a second copy"

    on node3 systemctl stop hactl-guard
    refresh
    until_true 120 "the start is refused" refused 'may be running on node3'
    expect 0 on node1 crm_resource --wait
    assert_once
    assert_births vm3 0
    say "without a witness or a probe, the start is refused too"

    on node3 sh -c "kill $(has_qemu node3) && systemctl start hactl-guard"
    refresh
    await_start "although libvirt is silent on node3, which is not probed"
    on node3 systemctl unmask --quiet --runtime libvirtd
    lab service node3 start libvirtd
    expect 0 on node1 crm_resource --clear --resource vm3
    rejoin
}
rests_on_node3() { all_run && has_qemu node3; }

# The VM migrates to a host that is not probed, which then fails and returns. Without Debian's patches, Pacemaker 2.1.5
# would take that migration for unfinished. The source is not the DC, whose history is rewritten at a join.
part_returned() {
    local source lost
    ADMIN=$(dc)
    lost=$(other_than "$ADMIN" node1) source=$(other_than "$ADMIN" "$lost")
    [[ $(vm_node vm3) == "$source" ]] || expect 0 hactl migrate vm3 --to "$source"
    limit_probes
    everywhere systemctl --quiet disable --now hactld
    set_meta hactl-probe-on "$source"
    set_meta hactl-probe-also "$ADMIN"
    expect 0 on node1 sh -c "crm_resource --move -r vm3 --node $lost && crm_resource --wait && crm_resource --clear -r vm3"
    lab power off "$lost" --hold
    until_true 180 "the VM has failed over" eval "has_qemu $source || has_qemu $ADMIN"
    expect 0 on node1 crm_resource --wait
    lab wait guest vm3
    mark_ticks
    lab power on "$lost"
    lab wait cluster --timeout 120
    expect 0 on node1 crm_resource --wait
    assert_once
    assert_births vm3 0
    say "the return of a former migration target has not restarted the VM"
    everywhere systemctl --quiet enable hactld
    rejoin
}

epoch() { on "$1" cibadmin --query --local | sed -n '1s/.* epoch="\([0-9]*\)".*/\1/p'; }
# The host returns during its fencing, with more status updates in its CIB than the others have, and then stays off.
part_blip() {
    local lost begun before logged log=/var/log/pacemaker/pacemaker.log
    ADMIN=$(dc)
    lost=$(other_than "$ADMIN" node1)
    [[ $(vm_node vm3) == "$lost" ]] || expect 0 hactl migrate vm3 --to "$lost"
    assert_clean
    everywhere systemctl stop hactld
    expect 0 on node1 sh -c "crm_attribute -n stonith-action -v off && crm_resource -r fence-$lost -p pcmk_delay_base -v 20s && crm_resource --wait"
    before=$(epoch "$ADMIN") logged=$(on "$ADMIN" grep -c '' $log)
    lab cut "$lost" cluster
    until_true 60 "$lost is its own DC" on "$lost" sh -c "crm_mon -1 | grep 'Current DC: $lost .*WITHOUT'"
    expect 0 on "$lost" sh -c "seq 30 | xargs -I N cibadmin --modify --scope status --xml-text '<node_state id=\"${lost#node}\" crm-debug-origin=\"N\"/>'"
    until_true 60 "the majority has raised its epoch" eval "((\$(epoch $ADMIN) > $before))"
    (($(epoch "$lost") == before)) || fail "$lost has raised its epoch without quorum"
    lab heal
    until_true 120 "$lost is fenced" eval "! on $lost true"
    begun=$SECONDS
    until_true 300 "the VM has failed over" eval "has_qemu $ADMIN || has_qemu $(other_than "$ADMIN" "$lost")"
    say "the VM started $((SECONDS - begun)) s after the fencing of a host that had returned"
    expect 1 on "$ADMIN" sh -c "sed 1,${logged}d $log | grep 'Could not sync CIB from $lost'"
    expect 0 on node1 sh -c "crm_attribute -n stonith-action -D && crm_resource -r fence-$lost -d pcmk_delay_base && crm_resource --wait"
    lab wait guest vm3
    rejoin "$lost"
}

(($#)) || set -- pending cold unseen unfenced silent returned blip
for part in "$@"; do
    begin
    "part_$part"
done
