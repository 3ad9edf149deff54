#!/bin/bash
# Twenty guests that take long to go off, and whose guest agents hang, are stopped at once: by hactl, with the drain of their host, and by
# Pacemaker alone, while libvirtd stands still for a while. Each goes off by itself; none is switched off.
source "$(dirname "$0")/../common/lib.sh"

# shellcheck disable=SC2034 # begin's: this case needs no other VM
VMS=()
PATIENCE_S=15 # from the power button until a guest is off
mapfile -t SLOW < <(seq -f 'slow%02g' 20)
LOGS=/var/log/libvirt/qemu

count() { hactl vm list --json | jq --arg state "$1" '[.vms[] | select(.managed and .state == $state)] | length'; }
all_are() { [[ $(count "$1") == "${#SLOW[@]}" ]]; }
# How often QEMU ended in this way, over all of them: "shutdown", or "destroyed".
ends() { on node1 sh -c "cat $LOGS/slow*.log" | grep -c "reason=$1" || true; }
assert_ends() { # TIMES: each VM has ended so often, by itself
    [[ $(ends shutdown) == $(($1 * ${#SLOW[@]})) && $(ends destroyed) == 0 ]] ||
        fail "$(ends shutdown) guests went off by themselves, $(ends destroyed) were switched off, after $1 stops of ${#SLOW[@]}"
}

libvirtd_hangs() { # as long as the pause takes, no call is answered
    on node1 systemctl kill --kill-who=main --signal=STOP libvirtd
    sleep 12
    on node1 systemctl kill --kill-who=main --signal=CONT libvirtd
}

begin
on node1 sh -c "rm -f $LOGS/slow*.log"
expect 0 hactl group create slow evacuation=stop only_on=node1 only_on_strength=hard
for vm in "${SLOW[@]}"; do
    lab guest xml "$vm" --kind tiny --bridge none --disk none --off "$PATIENCE_S" --agent hung | on "$ADMIN" sh -c 'cat >/tmp/slow.xml'
    expect 0 hactl vm add --xml /tmp/slow.xml --group slow --wait=no
done
until_true 180 "all run" all_are running

begun=$(now_ms)
expect 0 hactl vm stop "${SLOW[@]}" --wait=no
libvirtd_hangs
until_true 240 "all are off" all_are stopped
assert_ends 1
say "stopped by hactl, libvirtd without an answer for 12 s: all off by themselves after $((($(now_ms) - begun) / 1000)) s"

expect 0 hactl vm start "${SLOW[@]}" --wait=no
until_true 180 "all run again" all_are running
begun=$(now_ms)
expect 0 hactl drain node1
assert_ends 2
say "shut down with the drain of their host: after $((($(now_ms) - begun) / 1000)) s"

expect 0 hactl undrain node1
until_true 180 "all run again" all_are running
begun=$(now_ms)
on node1 crm_standby -N node1 -v on
libvirtd_hangs
until_true 400 "Pacemaker has stopped them" all_are stopped
assert_ends 3
say "stopped by Pacemaker alone, libvirtd without an answer for 12 s: after $((($(now_ms) - begun) / 1000)) s"
drop_vms # while they are off: each would take 15 s to stop again
on node1 crm_standby -N node1 -D >/dev/null
