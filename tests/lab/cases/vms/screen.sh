#!/bin/bash
# The screen of a VM that was created from an ISO opens with the command of docs/create.md. node1 is the workstation.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-screen}
source "$(dirname "$0")/../common/lib.sh"
HOSTS=2
cleanup() { [[ ${HACTL_LAB_KEEP-} ]] || lab down >/dev/null; }

has_viewer() { on node2 virsh qemu-monitor-command app1 '{"execute": "query-vnc"}' | jq -e '.return.clients | length == 1'; }
has_picture() { on node1 grep -q 'FramebufferUpdate' /run/viewer.log; }

lab down >/dev/null
lab up --hosts "$HOSTS" --plain --package "$(package)" --also virtinst --also cloud-image-utils --also netcat-openbsd --also virt-viewer \
    --also xvfb --also xauth
expect 0 hactl init --name prod node1=10.71.0.1 node2=10.71.0.2 --token "$((2000 * $(slowness)))ms"
expect 0 on node2 hactl join node1
lab outlets add
until_true 120 "every hactld reports and one leads" hactl_ready
expect 0 hactl pool add vms --dir /srv/vms
expect 0 on node1 genisoimage -quiet -o /root/install.iso /etc/hostname
expect 0 hactl vm create app1 --iso /root/install.iso --os linux2022 --disk 8M --memory 32M --vcpu 1
[[ $(vm_node app1) == node2 ]] || expect 0 hactl migrate app1 --to node2

command=$(grep '^    virt-viewer ' "$CASES/../../../docs/create.md")
expect 0 on node1 systemd-run -q --uid root -E G_MESSAGES_DEBUG=all sh -c "xvfb-run $command --gtk-vnc-debug >/run/viewer.log 2>&1"
until_true 60 "QEMU has a VNC client" has_viewer
until_true 60 "the viewer has received the screen" has_picture
say "virt-viewer shows the screen of a VM on another host"
