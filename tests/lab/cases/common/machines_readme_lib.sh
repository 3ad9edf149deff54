# shellcheck shell=bash
# Parts of machines.sh: the README's installation with BMCs, the watchdog without a disk, and NFS. Three hosts with the
# recommended token need a core each. With fewer than four cores the token is longer, and there are two hosts and a quorum
# server unless HACTL_LAB_HOSTS is 3.
# The second corosync link is the admin network, so a host that is cut off can still write to its disks.
# shellcheck disable=SC2034

README_FOR_THE_LAB='s/10\.0\.0\./10.71.0./g; s/10\.1\.0\./10.70.0./g; s/10\.0\.9\./10.70.0.20/; s|10.0.3.9:/vms|10.73.0.100:/srv/vms|'
README_FOR_THE_LAB+='; s/username=admin/username=lab/'
((HOSTS == 3)) || README_FOR_THE_LAB+='; s/ node3=[0-9.,]*//'
FEW_CORES=$(($(nproc) < 4))
((!FEW_CORES)) || README_FOR_THE_LAB+='; s/ init / init --token 8s /'
START_WITHIN_S=10 # of the fencing
LEASE_S=180

readme_command() { # BEGINNING
    sed -e ':more' -e '/\\$/ { N; s/\\\n *//; b more }' "$CASES/../../../README.md" |
        sed -n "/^    sudo hactl $1/ { s/ *#.*//; $README_FOR_THE_LAB; s/^ *//; p }" | sed -n 1p | grep . || fail "the README has no 'hactl $1'"
}
type_on() { # HOST COMMAND [STATUS]: that is allowed besides 0
    local status=0 begun=$SECONDS
    echo "$1# $2"
    on "$1" bash -c "$2" <<<fencing 2>&1 || status=$?
    ((status == 0 || status == ${3:-0})) || fail "it ended with $status"
    say "($((SECONDS - begun)) s)"
}

part_readme_up() {
    local host
    lab down
    lab up --machines --hosts "$HOSTS" --package "$(package)"
    for host in $(hosts); do
        on "$host" sh -c 'umount /srv/vms /srv/squash && sed -i /^storage:/d /etc/fstab && mkdir -p /etc/hactl'
        { echo '[sensors]' && printf '%s=no\n' edac hwmon smartctl ipmi-sel ipmi-sensors redfish; } | on "$host" sh -c 'cat >>/etc/hactl/hactl.conf'
    done
}

part_readme_cluster() {
    local host
    type_on node1 "$(readme_command init)"
    ((!FEW_CORES)) || rest_idle_token
    for host in $(hosts | tail -n +2); do type_on "$host" "$(readme_command join)"; done
}

part_readme_server() {
    local host
    ((HOSTS == 2)) || return 0
    for host in $(hosts); do expect 0 on "$host" apt-get -qq install -y corosync-qdevice; done
    type_on node1 'hactl quorum server add 10.73.0.100'
}

part_readme_bmcs() {
    local n
    for n in $(seq "$HOSTS"); do type_on node1 "$(readme_command 'fence add' | sed -E "s/(n|node|\.20)3/\1$n/g")"; done
    ((!FEW_CORES)) || for n in $(seq "$HOSTS"); do monitor_hourly "n$n"; done
}

part_readme_watchdog() {
    type_on node1 "$(readme_command 'fence watchdog')"
    type_on node1 "$(readme_command check)" 11 # warnings
}

# A guest that writes records takes the place of `vm create`, which tutorial.sh --machines covers.
part_readme_vm() {
    type_on node1 "$(readme_command 'pool add')"
    POOL=$(on node1 findmnt -n -o TARGET -t nfs4)
    lab guest xml db1 | sed "s|/srv/vms|$POOL|" >"$WORK/db1.xml"
    expect 0 on "node$HOSTS" sh -c 'cat >db1.xml && virsh define db1.xml && virsh start db1' <"$WORK/db1.xml"
    type_on "node$HOSTS" "$(readme_command 'vm add')"
    type_on node1 "$(readme_command status)"
}

part_readme_drain() {
    type_on node1 "$(readme_command drain | sed "s/node3/node$HOSTS/")"
    type_on node1 "$(readme_command undrain | sed "s/node3/node$HOSTS/")"
}

# In a tie the quorum server votes for node1, so a host that is to be cut off is node2.
begin_readme() { # [HOST]
    VMS=(db1) SINCE=0
    mend
    until_true 600 "db1 runs" all_run
    [[ ! ${1-} || $(vm_node db1) == "$1" ]] || expect 0 hactl migrate db1 --to "$1"
    FROM=$(vm_node db1)
    ADMIN=$(other_than "$FROM")
    until_true 300 "the watchdog covers all hosts" all_fenced_by watchdog
    writes db1
    BOOTS=([db1]=$(guest_json db1 .boots))
    say "the NFS server has: $(on storage sh -c 'cat /proc/fs/nfsd/clients/*/states' | sed -n 's/.*type: \([a-z]*\),.*db1.qcow2.*/\1/p' | sort | xargs)"
    SINCE=$(lab ticks now) SINCE_UNIX_S=$(on "$ADMIN" date +%s)
}

logged() { on "$1" journalctl --quiet --since "@$SINCE_UNIX_S" --output short-unix --grep "$2"; } # HOST PATTERN
logged_at() { logged "$@" | tail -n 1 | cut -d. -f1; }
# The start that begins with the fencing must succeed, long before the lease would have ended.
recovers() { # HOW
    local fenced begun
    until_true 540 "db1 has been restarted" restarted db1
    until_true 300 "db1 runs" all_run
    TO=$(vm_node db1)
    fenced=$(logged_at "$TO" "Peer $FROM was terminated") || fail "$FROM was not fenced"
    begun=$(logged_at "$TO" 'Requesting local execution of start operation for db1') || fail "$TO has logged no start"
    say "$1: the old copy ended after $(guest_json db1 "(.gaps | max_by(.length_ms).at_ms - $SINCE) / 1000 | round") s," \
        "$FROM was fenced after $((fenced - SINCE_UNIX_S)) s, the start began $((begun - fenced)) s later," \
        "and the guest ran after $(restarted_after_s db1 "$SINCE") s"
    ((begun - fenced <= START_WITHIN_S)) || fail "no start succeeded that began within $START_WITHIN_S s"
    mend
    assert_intact 1
}
cut_links() { lab cut "$FROM" cluster && lab cut "$FROM" admin; }

part_readme_cord() {
    until_true 300 "check says that hactl will ask to end the leases" asks_to_end_leases
    begin_readme
    lab power off "$FROM" --cord
    recovers "cord pulled"
}

is_delegated() { on storage sh -c 'cat /proc/fs/nfsd/clients/*/states' | grep 'type: deleg, access: w.*db1.qcow2'; }
# Linux grants a write delegation to an open for writing while nobody has the file open. The client keeps it for a while.
part_readme_delegation() {
    local host image
    begin_readme node1
    image=$(on node1 findmnt -n -o TARGET -t nfs4)/db1.qcow2
    expect 0 hactl vm stop db1 --force
    for host in $(hosts | tail -n +2); do expect 0 hactl drain "$host"; done
    until_true 300 "node1 has a delegation" eval "on node1 sh -c ': <>$image' && is_delegated"
    start_vm db1
    for host in $(hosts | tail -n +2); do expect 0 hactl undrain "$host"; done
}

part_readme_crash() {
    begin_readme
    expect 0 is_delegated
    on "$FROM" systemd-run --quiet --on-active=1 sh -c 'echo c >/proc/sysrq-trigger'
    recovers "kernel panic"
}

part_readme_cut() {
    begin_readme node2
    cut_links
    recovers "cut off for good"
}

part_readme_no_bmc() { expect 0 hactl fence remove n2; }

# The host returns while the others wait for its watchdog, and is declared fenced with its VM running. So the start guard
# waits for the watchdog once more, and by then the host may have booted, which rules out ending its lease.
# A host that returns before the DC has requested its fencing just joins again. So that this request comes in time, the
# host is not the DC: this step follows the one in which it was fenced.
part_readme_blip() {
    begin_readme node2
    cut_links
    until logged "$ADMIN" "Requesting fencing .* $FROM"; do
        (($(seconds_since "$SINCE") < 300)) || fail "the fencing of $FROM was not requested"
    done
    lab heal
    START_WITHIN_S=$LEASE_S recovers "cut off for $(seconds_since "$SINCE") s"
    expect 1 logged "$TO" 'Could not sync CIB'
}

part_readme() {
    local step
    for step in up cluster bmcs server watchdog vm drain cut no_bmc blip cord delegation crash; do
        say "readme_$step"
        "part_readme_$step"
    done
    lab down
}
