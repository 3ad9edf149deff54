#!/bin/bash
# Automatic balancing by disk and network, with guests that take all the bandwidth they get. Nothing moves for a slow storage
# server. A full path or uplink loses one of the two VMs that fill it, and their throughput grows. Then even memory on request.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-links}
source "$(dirname "$0")/../common/lib.sh"

VMS=(disk1 disk2 idle net1 net2)
MBIT=8 PORT=9 SPAN_S=30
OBSERVED_S=330 # until a VM may be moved automatically
CALM_S=180     # longer than hactl takes to call a link saturated

cleanup() { lab down >/dev/null; }
guest_of() {
    case $1 in
        disk*) lab guest xml "$1" --writes 4 ;;
        net*) lab guest xml "$1" --disk none --sends "$PORT" ;;
        *) lab guest xml "$1" --kind light ;;
    esac
}

bytes_of() { # VM...
    local vm
    for vm in "$@"; do on "$(vm_node "$vm")" virsh domstats --block --interface "$vm"; done |
        awk -F = '/\.(rd|wr|tx)\.bytes=/ { sum += $2 } END { printf "%.0f\n", sum }'
}
kib_per_s() { # VM...
    local from begun=$SECONDS
    from=$(bytes_of "$@")
    sleep "$SPAN_S" # the span that is measured
    begun=$((SECONDS - begun))
    echo $((($(bytes_of "$@") - from) / 1024 / begun))
}
moved() { events_since "$FIRST_EVENT" | jq -r '[.[] | select(.kind == "move-begun") | .vm] | join(" ")'; }
has_landed() { events_since "$FIRST_EVENT" | jq -e 'any(.kind == "move-landed")'; }
calls_storage_slow() { hactl status --json | jq -e 'any(.problems[]; .kind == "storage-slow")'; }
only_moved() { # PATTERN SECONDS
    sleep "$2" # the span in which nothing more may move
    [[ $(moved) =~ ^$1$ ]] || fail "these VMs were moved: $(moved)"
}

relieved() { # KIND RESOURCE
    local before after
    kib_per_s "$1"{1,2} >/dev/null # TCP is still adapting to the new limits
    before=$(kib_per_s "$1"{1,2})
    until_true 600 "a VM has left for $2" has_landed
    events_since "$FIRST_EVENT" | jq -er --arg what "$2" '.[].sentence | select(contains($what)) | "   " + .' || fail "no event names $2"
    only_moved "$1[12]" "$CALM_S"
    after=$(kib_per_s "$1"{1,2})
    ((after * 10 > before * 12)) || fail "the guests got $before KiB/s, and get $after KiB/s now"
    say "$2: $(moved) moved once; the guests got $before KiB/s, and get $after KiB/s now"
    FIRST_EVENT=$(last_event)
}

server_link() { # tc's VERB and arguments, for both ends
    on storage tc qdisc "$1" dev storage0 root "${@:2}"
    on switch tc qdisc "$1" dev storage-storage root "${@:2}"
}

# The VMs start on node1, because one that has just migrated is left alone for an hour.
all=("${VMS[@]}") VMS=()
begin
VMS=("${all[@]}")
expect 0 hactl drain node2 node3
add_vms
for vm in "${VMS[@]}"; do lab wait guest "$vm" --timeout 240; done
for host in node2 node3; do expect 0 hactl undrain "$host"; done
mark_ticks
started=$SECONDS

server_link add tbf rate "${MBIT}mbit" burst 32kb latency 300ms
until_true 300 "status calls the storage slow" calls_storage_slow
hactl status | grep -F '[storage-slow]' || true
only_moved '' $((OBSERVED_S + started - SECONDS + 60))
say "a server that is slow for all hosts moves nothing"

for host in $(hosts); do lab shape "$host" storage "${MBIT}mbit"; done
server_link del
relieved disk "disk bandwidth"
! calls_storage_slow >/dev/null || fail "status still blames the server"
assert_no_restart
for vm in disk1 disk2; do expect 0 hactl vm stop "$vm"; done
lab heal
VMS=(idle net1 net2)

# A veth always claims 10 Gbit/s, so each host is shown the speed that its cable is shaped to.
for host in $(hosts); do
    lab shape "$host" guest "${MBIT}mbit"
    on "$host" sh -c "echo $MBIT >/run/speed && mount --bind /run/speed /sys/class/net/guest0/speed"
done
on recorder setsid -f socat -u "TCP-LISTEN:$PORT,fork" OPEN:/dev/null >/dev/null 2>&1
both_send() { (($(on recorder ss -Htn state established sport = ":$PORT" | wc -l) == 2)); }
until_true 60 "both guests send" both_send
relieved net "outbound network bandwidth"
expect 0 hactl explain node1
expect_out "outbound network bandwidth used in the last minute: .* of 1.0 MiB/s"

expect 2 hactl balance --by disk
expect 0 hactl balance --by memory
expect_out "allocated memory"
until_true 120 "a VM has left for even memory" has_landed
for host in $(hosts); do [[ $(vms_on "$host" | wc -l) == 1 ]] || fail "$host has $(vms_on "$host" | xargs)"; done
say "balance --by memory leaves one VM on each host"
assert_no_restart
assert_clean
