#!/bin/bash
# What Pacemaker gets wrong while a VM migrates: each trap reboots a guest under a naive agent (tests/ra/naive, Pacemaker's own failure handling), or starts
# a second copy of it, and does neither under ocf:hactl:vm moved by hactl. Two guests of one kind: `naive` and `vm1`.
source "$(dirname "$0")/../common/lib.sh"

VMS=(vm1)

# ---- the naive guest ----

naive_install() {
    local host
    for host in node1 node2 node3; do
        on "$host" sh -c 'mkdir -p /usr/lib/ocf/resource.d/hactl-test && cat >/usr/lib/ocf/resource.d/hactl-test/vm && chmod 755 /usr/lib/ocf/resource.d/hactl-test/vm' \
            <"$CASES/../../ra/naive/vm"
    done
    # Its definition gets into every host's store the way any does: added to hactl, and taken away again.
    lab guest xml naive | on node1 sh -c 'cat >/tmp/naive.xml'
    expect 0 hactl vm add --xml /tmp/naive.xml --stopped
    HASH=$(hactl vm show naive --json | jq -r .definition)
    expect 0 hactl vm remove naive
}

naive_add() { # TIMEOUT of migrate_to
    on "$ADMIN" cibadmin --modify --allow-create --xml-pipe <<EOF
<configuration><resources>
 <primitive id="naive" class="ocf" provider="hactl-test" type="vm">
  <instance_attributes id="naive-params"><nvpair id="naive-definition" name="definition" value="$HASH"/></instance_attributes>
  <meta_attributes id="naive-meta"><nvpair id="naive-migrate" name="allow-migrate" value="true"/>
   <nvpair id="naive-stickiness" name="resource-stickiness" value="1000"/></meta_attributes>
  <operations><op id="naive-start" name="start" interval="0" timeout="60s"/><op id="naive-stop" name="stop" interval="0" timeout="20s"/>
   <op id="naive-migrate_to" name="migrate_to" interval="0" timeout="$1"/><op id="naive-monitor" name="monitor" interval="10s" timeout="30s"/></operations>
 </primitive></resources></configuration>
EOF
}
nowhere() { [[ -z $(where "$1") ]]; }
naive_remove() {
    stray_remove naive
    until_true 90 "the naive guest is gone" nowhere naive
}

# ---- both alike ----

where() { # the node on which the guest runs, by its hypervisor's word
    local host
    for host in node1 node2 node3; do
        if [[ $(on "$host" virsh domstate "$1" 2>/dev/null) == running ]]; then echo "$host"; fi
    done
}
runs_on() { [[ $(where "$1") == "$2" ]]; }
move() { # GUEST NODE: begin, and come back
    if [[ $1 == naive ]]; then
        on "$ADMIN" crm_resource --move -r naive -N "$2" >/dev/null 2>&1
    else
        expect 0 hactl migrate "$1" --to "$2" --wait=no
    fi
}
migrates() { on "$2" virsh domjobinfo "$1" 2>/dev/null | grep -q 'Outgoing migration'; }
at_rest() {
    on "$ADMIN" timeout 100 crm_resource --wait &&
        { [[ $1 == naive ]] || vm_json 'any(.vms[]; .name == "vm1" and .state == "running" and .move.state == "none")'; }
}
settle() { until_true 200 "$1 is at rest" at_rest "$1"; }
move_and_wait() {
    move "$1" "$2"
    until_true 120 "$1 runs on $2" runs_on "$1" "$2"
    settle "$1"
}
start_at() { # GUEST NODE: it runs and ticks on NODE, with no history that matters
    [[ $(where "$1") == "$2" ]] || move_and_wait "$1" "$2"
    lab wait guest "$1"
    mark_ticks
}
set_off() { # GUEST FROM TO [RATE]: a migration is in flight, slowly
    lab shape "$2" cluster "${4:-30mbit}"
    move "$1" "$3"
    until_true 60 "$1 migrates" migrates "$1" "$2"
}
ticks_of() { lab ticks report --json | jq --arg vm "$1" '.guests[] | select(.name == $vm) | .ticks'; }
two_copies() { lab ticks report --json --since "$SINCE" | jq -e --arg vm "$1" 'any(.guests[]; .name == $vm and .overlap)' >/dev/null; }
ticked_on() { (($(ticks_of "$1") > $2 + 300)); }
verdict() { # GUEST WHAT: sets CAUGHT for the naive guest
    local n copies=''
    lab heal
    settle "$1"
    # Three seconds of ticks after everything is at rest: a reboot that was under way shows itself first.
    until_true 120 "$1 ticks on" ticked_on "$1" "$(ticks_of "$1")"
    n=$(restarts "$1")
    ! two_copies "$1" || copies=', two copies at once'
    if [[ $1 == naive ]]; then
        say "$2: $n restarts$copies under the naive agent"
        CAUGHT=$n$copies
    else
        say "$2: $n restarts$copies under ocf:hactl:vm"
        assert_no_restart vm1
        assert_clean
    fi
}

# ---- the traps ----

# An unrelated change of the CIB during the second migration over the same pair.
trap_write() {
    start_at "$1" node1
    move_and_wait "$1" node2
    move_and_wait "$1" node1
    mark_ticks
    set_off "$1" node1 node2
    on "$ADMIN" crm_attribute -t crm_config -n hactl-test-write -v "$RANDOM"
    verdict "$1" "unrelated write during the second migration over one pair"
}

new_dc() { [[ -n $(dc) && $(dc) != "$1" ]]; }

# The DC's host loses power while migrate_to runs between the two others: the new DC runs it again.
trap_dc() {
    local lost from to
    lost=$(dc)
    read -r from to < <(printf '%s\n' node1 node2 node3 | grep -vx "$lost" | xargs)
    ADMIN=$from
    start_at "$1" "$from"
    set_off "$1" "$from" "$to" 20mbit # still under way when the loss is noticed
    lab power off "$lost"
    until_true 60 "another DC" new_dc "$lost"
    until_true 120 "the migration is over" eval "! migrates $1 $from"
    verdict "$1" "the DC's host powered off during migrate_to"
    lab power on "$lost"
    lab wait cluster --timeout 120
    until_true 120 "every hactld reports" hactl_ready
    ADMIN=node1
}

# An admin puts the target in standby while the VM is on its way there.
trap_standby() {
    start_at "$1" node1
    set_off "$1" node1 node2
    on "$ADMIN" crm_standby -N node2 -v on
    lab heal
    settle "$1"
    on "$ADMIN" crm_standby -N node2 -D # which may send it there again: a second chance to lose it
    verdict "$1" "standby of the target in flight, and its end"
}

# An admin removes the constraint that moves the VM.
trap_unpin() {
    local since
    start_at "$1" node1
    since=$(last_event)
    set_off "$1" node1 node2
    if [[ $1 == naive ]]; then
        on "$ADMIN" crm_resource --clear -r naive >/dev/null 2>&1
    else
        on "$ADMIN" cibadmin --delete --xpath "//rsc_location[@id='hactl-pin-vm1']"
    fi
    verdict "$1" "removal of the pin in flight"
    [[ $1 == naive ]] || events_since "$since" | jq -e 'all(.[]; .kind != "move-failed")' >/dev/null ||
        fail "the migration was reported as failed"
}

# The operation's timeout is reached.
trap_timeout() {
    if [[ $1 == naive ]]; then
        naive_remove
        naive_add 8s
        until_true 60 "the naive guest runs" lab wait guest naive --timeout 2
    fi
    start_at "$1" node1 # first, since this may need a migration that the short timeout would abort
    [[ $1 == naive ]] ||
        expect 0 on "$ADMIN" cibadmin --modify --xml-text '<op id="hactl-vm-op.migrate_to.vm1" timeout="12s"/>' --scope resources
    lab shape node1 cluster 4mbit
    move "$1" node2
    failed() { on "$ADMIN" crm_mon -1rf | grep -q 'migrate_to' || [[ $(restarts "$1") != 0 ]]; }
    until_true 90 "the time is over" failed "$1"
    verdict "$1" "the operation's timeout reached"
    [[ $1 == naive ]] || on "$ADMIN" cibadmin --modify --xml-text '<op id="hactl-vm-op.migrate_to.vm1" timeout="86400s"/>' --scope resources
}

begin
# These traps concern the migrations that Pacemaker carries out. mover.sh has those of the others.
expect 0 on "$ADMIN" crm_attribute --name hactl-moves --update pacemaker
naive_install
naive_add 300s
until_true 90 "the naive guest runs" lab wait guest naive --timeout 2
read -ra traps <<<"${TRAPS:-write dc standby unpin timeout}"
caught=0
for trap_name in "${traps[@]}"; do
    # A trap is a race that Pacemaker has to lose: it may take more than one try to show that there is one.
    for _ in 1 2 3; do
        "trap_$trap_name" naive
        [[ $CAUGHT == 0 ]] || break
    done
    if [[ $CAUGHT == 0 ]]; then say "$trap_name: Pacemaker won three races, the naive agent was not caught this time"; else caught=$((caught + 1)); fi
    "trap_$trap_name" vm1
done
naive_remove
# Which one a machine's pace lets it win, varies. That most of them catch it, does not, or the case has lost its point.
((caught * 2 > ${#traps[@]})) || fail "only $caught of ${#traps[@]} traps caught the naive agent, so the case proves nothing"
