#!/bin/bash
# Memory that `virsh managedsave` or `save` keeps never meets a disk that has gone on.
source "$(dirname "$0")/../common/lib.sh"

cleanup() { on node1 virsh undefine --managed-save old1 >/dev/null 2>&1 || true; }
runs() { [[ -n $(vm_node old1) ]] && vm_json 'any(.vms[]; .name == "old1" and .state == "running")'; }
saved() { on node1 virsh -q list --all --with-managed-save --name | grep -qx old1; }

begin
lab guest xml old1 --kind tiny --off 1 | on node1 sh -c 'cat >/tmp/old1.xml && virsh define /tmp/old1.xml && virsh start old1'
expect 0 on node1 virsh managedsave old1
expect 5 hactl vm add --from-libvirt old1
expect_err "managedsave-remove"
say "a domain whose memory is saved is not handed over"

expect 0 on node1 virsh start old1
expect 0 hactl vm add --from-libvirt old1
until_true 60 "the cluster runs it" runs
expect 0 on node1 virsh managedsave old1
until_true 120 "the cluster starts it anew" runs
until_true 30 "the saved memory is thrown away" eval '! saved'
say "the start that makes saved memory worthless throws it away"

at=$(vm_node old1)
expect 0 on "$at" virsh save old1 /var/tmp/old1.save
until_true 120 "the cluster starts it anew" runs
expect 0 hactl vm stop old1
expect 1 on "$at" virsh restore /var/tmp/old1.save
expect_err "hactl vm start old1"
expect 0 hactl vm start old1
expect 0 hactl vm stop old1
expect 0 hactl vm remove old1
say "a file of virsh save is not restored over the disk that went on"
