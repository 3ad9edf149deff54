# shellcheck shell=bash
# What the cases share in which the cluster is disarmed while its network is away.
source "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/lib.sh"

cleanup() { lab heal || true; on node1 hactl arm --force >/dev/null 2>&1 || true; }

alone() { on "$1" crm_mon -1 | grep -qF "Online: [ $1 ]"; }
armed() { hactl status --json | jq -e '.disarmed == null'; }
births_of_all() {
    local vm sum=0
    for vm in "${VMS[@]}"; do sum=$((sum + $(births "$vm"))); done
    echo "$sum"
}
cut_all() {
    for host in $(hosts); do lab cut "$host" cluster; done
    for host in $(hosts); do until_true 60 "$host is alone" alone "$host"; done
}
# When each host has booted, and which processes its daemons are.
lives() {
    local host
    for host in $(hosts); do on "$host" sh -c 'stat -c %Y /run/systemd/system; systemctl show --property MainPID corosync pacemaker hactld hactl-qdiskd'; done
}

while_alone() { :; } # a case's own
# replace_switch: for two minutes no host hears another, and nothing comes of it.
replace_switch() {
    local host before
    before=$(lives)
    expect 0 hactl disarm --for 20m --reason 'new switch, ticket 4711'
    cut_all
    for host in $(hosts); do
        on "$host" hactl status >"$WORK/status"
        grep -q "DISARMED until" "$WORK/status" || fail "$host does not show it"
        grep -q 'ticket 4711' "$WORK/status" || fail "$host does not say why"
    done
    while_alone
    sleep 120
    lab heal
    until_true 120 "all hosts are back" hactl_ready
    expect 0 hactl arm
    until_true 60 "the cluster is armed" armed
    sleep 15 # whatever Pacemaker would do now it has begun by then
    until_true 60 "all VMs run" all_run
    assert_once
    [[ $(births_of_all) == 0 ]] || broken "a VM was started anew"
    assert_no_restart
    assert_not_fenced
    [[ $(lives) == "$before" ]] || fail "a host or a daemon was started anew: $before, and then $(lives)"
    assert_clean
    say "all hosts were alone for two minutes: nobody was fenced, every VM and every daemon ran on"
}
