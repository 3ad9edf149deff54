# shellcheck shell=bash
# The table of jobs.sh for the jobs that exclude each other. Four hosts keep their quorum when one fails while a fifth is being added.
# Watchdog fencing needs whole machines (machines_watchdog_lib.sh).
# shellcheck disable=SC2034

HOSTS=4
WRITER_PACE=hactl.tick=50
LANES=("node_add node_address node_replace node_remove server_add server_remove pki")

set_up() {
    local host
    lab up --hosts "$HOSTS" --plain --witness --package "$(package)"
    expect 0 hactl init --name trial --token "${HACTL_LAB_TOKEN_MS:-$((3000 * $(slowness)))}ms" node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3 node4=10.71.0.4
    for host in node2 node3 node4; do on "$host" hactl join node1 >"$WORK/$host" 2>&1 & done
    wait
    until_true 240 "all hosts have joined" hactl_ready
    lab outlets add
    add_writer node1 vm1 ''
    lab wait guest vm1
    [[ $(vm_node vm1) != "$VICTIM" ]] || expect 0 hactl migrate vm1 --to node1
    on "$VICTIM" sync
}

files_agree() { [[ $(for host in $(hosts); do on "$host" sh -c 'cat /etc/corosync/corosync.conf /etc/corosync/authkey | sha256sum'; done | sort -u | wc -l) == 1 ]]; }
# Pacemaker starts no VM while it wants to fence a host that it has never seen.
none_unclean() { on node1 crm_mon --output-as=xml --exclude=all --include=nodes >"$WORK/nodes" && ! grep 'unclean="true"' "$WORK/nodes"; }
check_interrupted() { until_true 30 "no host is unclean" none_unclean; }
check_all() {
    local host
    check_interrupted
    files_agree || fail "the hosts differ in corosync.conf or its key"
    for host in $(hosts); do
        on "$host" grep -qw "config_version: $(on "$host" corosync-cmapctl -g totem.config_version | cut -d ' ' -f 4)" /etc/corosync/corosync.conf ||
            fail "corosync on $host has not loaded its file"
    done
    until_true 60 "vm1 runs" at_rest vm1
    assert_no_restart vm1
}

configured() { on node1 grep -qw "$1" /etc/corosync/corosync.conf; }
# The fifth host never joins. SPARE is its name while it is configured.
SPARE=''
add_spare() { [[ $SPARE ]] || { remove_server && expect 0 hactl node add node5=10.71.0.5 && SPARE=node5; }; }
remove_spare() { [[ ! $SPARE ]] || { expect 0 hactl node remove "$SPARE" && SPARE=''; }; }
is_configured() { configured "$1" || fail "corosync.conf lacks $1"; }
before_node_add() { remove_spare && remove_server && WORDS=(hactl node add node5=10.71.0.5); }
after_node_add() { is_configured node5 && SPARE=node5; }
before_node_remove() { add_spare && WORDS=(hactl node remove "$SPARE"); }
after_node_remove() {
    ! configured "$SPARE" || fail "$SPARE was not removed"
    SPARE=''
}
before_node_replace() { add_spare && WORDS=(hactl node replace "$SPARE" "spare$ROUND=10.71.0.$((110 + ROUND % 100))"); }
after_node_replace() { after_node_remove && is_configured "spare$ROUND" && SPARE=spare$ROUND; }
before_node_address() { add_spare && WORDS=(hactl node address "$SPARE=10.71.0.$((110 + ROUND % 100))"); }
after_node_address() { is_configured "10.71.0.$((110 + ROUND % 100))"; }

key() { on node1 sha256sum /etc/corosync/authkey; }
before_pki() { remove_spare && remove_server && KEY=$(key) WORDS=(hactl pki replace); }
after_pki() {
    [[ $(key) != "$KEY" ]] || fail "corosync has its old key"
    hactl status --json | jq -e 'all(.problems[]; .kind != "disarmed")' >/dev/null || fail "the cluster is still disarmed"
}

remove_server() { ! configured witness || expect 0 hactl quorum server remove; }
before_server_add() { remove_spare && remove_server && WORDS=(hactl quorum server add witness); }
after_server_add() { until_true 60 "the server votes" hactl quorum check; }
before_server_remove() {
    remove_spare
    configured witness || expect 0 hactl quorum server add witness
    WORDS=(hactl quorum server remove)
}
after_server_remove() { ! configured witness || fail "the server was not removed"; }
