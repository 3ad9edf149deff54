#!/bin/bash
# The packaged Ansible role and example playbook, run by ansible-playbook on node1, against hosts without hactl: two hosts form a cluster,
# a third is added later, and repeated runs change nothing.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-ansible}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/repository.sh"
cleanup() { lab down >/dev/null; }

SITE=/root/site
VNC_PASSWORD=vNc5ecrt
put() { on node1 sh -c "cat >$SITE/$1"; } # FILE
play() { # STATUS ARGUMENT...
    local status=$1 began=$SECONDS
    shift
    expect "$status" on node1 env -C "$SITE" LC_ALL=C.UTF-8 ANSIBLE_PIPELINING=true ANSIBLE_GATHERING=explicit \
        ansible-playbook -vvv --diff -i inventory.yml playbook.yml "$@" </dev/null
    cat "$WORK/out" "$WORK/err" >>"$WORK/all"
    say "ansible-playbook $*: $(changes) changes in $((SECONDS - began)) s"
}
changes() { sed -n 's/^node[0-9] *: ok=[0-9]* *changed=\([0-9]*\) .*/\1/p' "$WORK/out" | awk '{ sum += $1 } END { print NR ? sum : "no" }'; }
expect_changes() { [[ $(changes) == "$1" ]] || fail "$(changes) changes instead of $1: $(grep -E '^(TASK|changed)' "$WORK/out")"; }
inventory() { # NUMBER...: of the hosts
    local n
    printf 'hactl:\n  hosts:\n'
    for n; do printf '    node%s: {hactl_addresses: [10.71.0.%s]}\n' "$n" "$n"; done
    cat <<EOF
  vars:
    ansible_user: root
    ansible_python_interpreter: /usr/bin/python3
    hactl_cluster_name: trial
    hactl_package_file: "{{ '' if inventory_hostname == 'node3' else '$REPOSITORY/hactl.deb' }}"
    hactl_manifest: "{{ playbook_dir }}/cluster.yaml"
    hactl_manifest_files: ["{{ playbook_dir }}/xml"]
    hactl_fence_devices:
EOF
    for n; do
        cat <<EOF
      n$n:
        agent: fence_ipmilan
        hosts: [node$n]
        parameters: {ip: 10.73.0.20$n, username: lab, lanplus: 1, cipher: 3}
        password: fencing
EOF
    done
}
identity() { on node1 sh -c 'cksum /etc/corosync/authkey; systemctl show -p MainPID corosync pacemaker'; }
devices() { hactl fence list --json | jq '.devices | length'; }
has_group() { hactl group show "$1" >/dev/null 2>&1; }

deb=$(package)
lab down >/dev/null
lab up --hosts 3 --plain --package "$deb" --also ansible-core --also python3-apt
cp "$deb" "$WORK/repository/hactl.deb"
prepare_hosts
on node1 cp -r /usr/share/hactl/ansible "$SITE"
for host in $(hosts); do expect 0 on "$host" dpkg --purge hactl; done
expect 0 on node1 env -C "$SITE" LC_ALL=C.UTF-8 ansible-inventory -i inventory.yml --graph </dev/null
expect_out node3
inventory 1 2 | put inventory.yml
on node1 mkdir "$SITE/xml"
lab guest xml vm1 --kind tiny --disk none | sed "s|</devices>|<graphics type='vnc' listen='127.0.0.1' passwd='$VNC_PASSWORD'/>&|" | put xml/vm1.xml
printf 'vms:\n  vm1: {group: web, running: no, xml: xml/vm1.xml}\n' | on node1 sh -c "cat >>$SITE/cluster.yaml"

play 0 --check
expect_out "node2 would become a member"
on node2 test ! -e /usr/bin/hactl -a ! -e /etc/hactl/fence || fail "check mode has changed node2"

play 0
HOSTS=2 until_true 120 "two hosts are online" hactl_ready
[[ $(devices) == 2 ]] || fail "the cluster has $(devices) fence devices"
vm_json '.vms[0] | .name == "vm1" and .group == "web"' >/dev/null || fail "the manifest was not applied"
before=$(identity)
play 0
expect_changes 0

inventory 1 2 3 | put inventory.yml
on node1 sed -i 's/^groups:/&\n  db: {tier: 1}/' "$SITE/cluster.yaml"
play 0 --check
expect_out "node3 would become a member"
expect_out "fence device n3 would be added"
expect_out "groups.db"
! has_group db || fail "check mode has applied the manifest"
play 2 --limit node3
expect_out "no host in this run is a member"
play 2 --extra-vars hactl_cluster_name=other
expect_out "is not named 'other'"

play 0
until_true 120 "three hosts are online" hactl_ready
[[ $(devices) == 3 ]] || fail "the cluster has $(devices) fence devices"
has_group db || fail "the changed manifest was not applied"
play 0
expect_changes 0
[[ $(identity) == "$before" ]] || fail "the cluster was restarted, or has another key"

# The BMCs' password is an ordinary word, so only its use as a value counts.
on node1 hactl invite | sed -n 's/^key=//p' | cut -c 1-40 >"$WORK/secrets"
[[ -s $WORK/secrets ]] || fail "the invitation has no key to search for"
printf '%s\n' "$VNC_PASSWORD" '"fencing' "'fencing" '+fencing' '=fencing' >>"$WORK/secrets"
for host in $(hosts); do on "$host" journalctl --no-pager --grep '^Invoked with' >>"$WORK/all"; done
! grep -F -f "$WORK/secrets" "$WORK/all" >"$WORK/found" || fail "Ansible has printed or logged a secret: $(cut -c 1-300 "$WORK/found")"
! grep -F 'DEPRECATION' "$WORK/all" || fail "the role uses something that is deprecated"
say "no secret is in Ansible's output or in the hosts' journals"
