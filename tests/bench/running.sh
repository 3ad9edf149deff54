# shellcheck shell=bash
# For `scale --running`: what Pacemaker does to a thousand VMs at once, without hactld.

stand_ins_run() { # COUNT
    local host
    [[ $(for host in "${HOSTS[@]}"; do on "$host" ls /run 2>/dev/null || true; done | grep -c '^many') == "$1" ]] && at_rest
}

# The hosts' logs go with the lab.
keep_logs() {
    local host logs
    logs=$(mktemp -d)
    for host in "${HOSTS[@]}"; do
        on "$host" sh -c 'cat /var/log/pacemaker/pacemaker.log; journalctl -u hactld' >"$logs/$host" || say "$host has no log"
    done
    say "the hosts' logs are in $logs"
}
overloaded() { die "Pacemaker was overloaded"; }

# sbd cannot run in a container. Like its watcher, this fetches and evaluates the CIB every few seconds. Once the host has been
# online, it prints for how many seconds that could not be confirmed. It ends with the file $WORK/watching.
sbd_stand_in() { # HOST
    local due=''
    while [[ -e $WORK/watching ]]; do
        if is_online "$1" "$1" >/dev/null 2>&1; then
            [[ ! $due ]] || echo $((SECONDS - due))
            sleep 5
            due=$SECONDS
        else
            on "$1" systemctl --quiet is-active pacemaker 2>/dev/null || due=''
            sleep 1
        fi
    done
}

# paced PART COUNT COMMAND...: until so many stand-ins run, and Pacemaker is at rest.
paced() {
    local begun=$SECONDS host watchers=() took stall
    : >"$WORK/watching"
    for host in "${HOSTS[@]}"; do
        sbd_stand_in "$host" >"$WORK/stalls.$host" &
        watchers+=($!)
    done
    "${@:3}" >/dev/null
    PACE_S=5 until_true 3600 "$1: Pacemaker is at rest" stand_ins_run "$2"
    took=$((SECONDS - begun))
    rm "$WORK/watching"
    wait "${watchers[@]}"
    stall=$(sort -n "$WORK"/stalls.* | tail -n 1)
    jq -nc --arg part "$1" --argjson took $took --argjson stall "${stall:-null}" '{"\($part)_s": $took, "\($part)_stall_s": $stall}' >>"$WORK/parts"
    say "$1: $took s, with a stall of $stall s for sbd; so far $(checks_missed) liveness checks were missed and $(daemons_killed) daemons killed"
    (($(daemons_killed) == 0)) || overloaded
}

# Pacemaker keeps the buffers of each liveness check that a daemon has missed.
shm_mib() { for host in "${HOSTS[@]}"; do on "$host" df -m --output=used /dev/shm | tail -n 1; done | sort -n | tail -n 1; }

# As the leader leaves VMs that run, and have never moved: each is probed on one host.
as_if_running() {
    on node1 cibadmin --query --scope resources | awk '
        /<primitive / { many = /id="many/; n += many }
        many && /name="target-role"/ { sub(/"Stopped"/, "\"Started\"") }
        many && /name="hactl-probe-on"/ { sub(/value="[^"]*"/, "value=\"node" n % 3 + 1 "\"") }
        !many && /name="hactl-probe-/ { next }
        { print }' >"$WORK/resources.xml"
}

# The CIB is changed on the hosts' disks, so that Pacemaker meets all VMs at its start.
cold_start() (
    local host
    for host in "${HOSTS[@]}"; do on "$host" systemctl mask --quiet pacemaker; done
    for host in "${HOSTS[@]}"; do lab power off "$host" --hold & done
    wait
    for host in "${HOSTS[@]}"; do
        lab power on "$host"
        until_true 60 "$host has booted" on "$host" systemctl is-active corosync
        on "$host" systemctl unmask --quiet pacemaker
        on "$host" env CIB_file=/var/lib/pacemaker/cib/cib.xml cibadmin --replace --scope resources --xml-pipe <"$WORK/resources.xml"
    done
    for host in "${HOSTS[@]}"; do on "$host" systemctl start pacemaker & done
    wait
)

is_online() { on "${2:-node1}" crm_mon -1 --exclude=all --include=nodes | grep "Online: .* $1 "; } # HOST [ASKED]
# gather_by_hand HOST: the four guests run there.
gather_by_hand() {
    PACE_S=2 until_true 300 "$1 is online" is_online "$1"
    PACE_S=2 until_true 1800 "Pacemaker is at rest" at_rest
    on node1 cibadmin --create --scope constraints --xml-text "<rsc_location id='gather' rsc-pattern='^vm[0-9]' node='$1' score='INFINITY'/>"
    PACE_S=2 until_true 600 "the guests run on $1" eval "[[ \$(on $1 virsh list --name | grep -c .) == 4 ]] && at_rest"
    on node1 cibadmin --delete --xml-text '<rsc_location id="gather"/>'
    PACE_S=2 until_true 600 "Pacemaker is at rest" at_rest
}
