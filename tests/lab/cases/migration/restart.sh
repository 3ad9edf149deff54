#!/bin/bash
# A VM that can't leave live is to start elsewhere, and its guest takes a minute to shut down. Another host loses its power meanwhile: its VM does not
# wait for that guest. Then the guest is off, and starts elsewhere at once.
source "$(dirname "$0")/../common/lib.sh"
# shellcheck disable=SC2034 # begin's
VMS=(vm1)
PATIENCE_S=60 # from the power button until the guest is off

asked() { vm_json '.vms[] | select(.name == "gpu1") | .shutdown_since_s'; }
runs_on() { [[ $(vm_node "$1") == "$2" ]] && vm_json --arg vm "$1" '.vms[] | select(.name == $vm) | .state == "running"'; }
runs_elsewhere() { runs_on "$1" node1 || runs_on "$1" node2; }
downtime_ms() { # VM: between its last QEMU and the one before
    jq --arg vm "$1" '[.qemus[] | select(.vm == $vm)] | sort_by(.born_ms) | .[-1].born_ms - .[-2].died_ms' "$WORK/watch"
}

begin
expect 0 hactl migrate vm1 --to node3
for host in node2 node3; do # libvirt asks this before it takes a VM
    on "$host" sh -c 'mkdir -p /etc/libvirt/hooks && printf "#!/bin/sh\n[ \"\$1 \$2\" != \"gpu1 migrate\" ]\n" >/etc/libvirt/hooks/qemu && chmod +x /etc/libvirt/hooks/qemu && systemctl restart libvirtd'
done
expect 0 hactl group create gpu evacuation=live-or-restart prefer=node1
lab guest xml gpu1 --kind tiny --bridge none --disk none --off "$PATIENCE_S" | on node1 sh -c 'cat >/tmp/gpu1.xml'
expect 0 hactl vm add --xml /tmp/gpu1.xml --group gpu
until_true 60 "gpu1 runs on node1" runs_on gpu1 node1
mark_ticks

expect 0 hactl drain node1 --wait=no
until_true 180 "its guest is asked to shut down" asked
begun=$(now_ms)
lab power off node3 --hold
until_true 50 "vm1 runs again" runs_elsewhere vm1
asked >/dev/null || fail "gpu1 was off before vm1 ran again: the case shows nothing"
say "vm1 runs again $((($(now_ms) - begun) / 1000)) s after its host lost power, while the guest of gpu1 shuts down"
until_true 180 "gpu1 runs on node2" runs_on gpu1 node2
assert_once
say "gpu1 was off for $(downtime_ms gpu1) ms"
lab power on node3
for host in node2 node3; do on "$host" rm -f /etc/libvirt/hooks/qemu; done
