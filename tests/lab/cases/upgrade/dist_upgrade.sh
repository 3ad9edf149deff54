#!/bin/bash
# A cluster with hactl 0.10.0 goes from Debian 12 to 13 host by host, with the commands of docs/upgrading.md, while its VMs run. No VM
# is restarted, no write is lost and no host is fenced. Afterwards a failover works.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}d
source "$(dirname "$0")/../common/upgrade_lib.sh"
source "$CASES/common/disks_lib.sh"

PAGE=$CASES/../../../docs/upgrading.md
VMS=(vm1 writer)
MIRROR=${WHOLE%/*}/disk/shared/mirror # /srv/shared/mirror in the hosts

guest_of() { if [[ $1 == writer ]]; then lab guest xml writer --kind tiny --disk nas --off 1 | sed 's|</cmdline>| hactl.records=10&|'; else lab guest xml "$1"; fi; }

# The hosts reach no mirror, so this machine downloads what apt would install on them.
fill_mirror() { # PACKAGE
    local apt=$WORK/apt
    mkdir -p "$apt"/{lists,parts} "$MIRROR/partial" "$MIRROR"/dists/trixie/main/binary-amd64
    on node1 cat /var/lib/dpkg/status >"$apt/status"
    on node1 cat /etc/apt/sources.list | sed s/bookworm/trixie/ >"$apt/sources.list"
    set -- "$1" -qq -o APT::Sandbox::User=root -o "Dir::State=$apt" -o "Dir::State::status=$apt/status" -o "Dir::Cache=$apt" \
        -o "Dir::Cache::archives=$MIRROR" -o "Dir::Etc::sourcelist=$apt/sources.list" -o "Dir::Etc::sourceparts=$apt/parts" \
        -o Dir::State::lists=lists -o APT::Update::Post-Invoke::= -o APT::Install-Recommends=false
    apt-get "${@:2}" update
    apt-get "${@:2}" --yes --download-only full-upgrade "$1"
    (cd "$MIRROR" && dpkg-scanpackages . >dists/trixie/main/binary-amd64/Packages 2>/dev/null)
}

prepare() { # HOST PACKAGE
    on "$1" sh -c 'cat >hactl_13.deb' <"$2"
    on "$1" sh -e <<'END'
echo 'deb [trusted=yes] file:/srv/shared/mirror bookworm main' >/etc/apt/sources.list
printf '%s;\n' 'APT::Get::Assume-Yes true' 'APT::Install-Recommends false' 'Dpkg::Options:: --force-confold' >/etc/apt/apt.conf.d/91unattended
END
}

boot_id() { on "$1" cat /proc/sys/kernel/random/boot_id; }
has_rebooted() { local now && now=$(boot_id "$1") && [[ $now != "$2" ]]; }

upgrade() { # HOST: the page's commands, in which node3 stands for it
    local command boot
    ADMIN=$(other_than "$1")
    boot=$(boot_id "$1")
    while read -r command; do
        say "$1# $command"
        expect 0 on "$1" env DEBIAN_FRONTEND=noninteractive bash -c "$command" </dev/null
        [[ $command == reboot ]] || continue
        until_true 240 "$1 has rebooted" has_rebooted "$1" "$boot"
        until_true 240 "$1 is back in the cluster" eval "ADMIN=$1 hactl_ready"
    done < <(sed -n "s/node3/$1/g; s/^    $1# //p" "$PAGE")
    on "$1" grep -qx VERSION_CODENAME=trixie /etc/os-release || fail "$1 is not Debian 13"
    until_true 120 "all VMs run" all_run
    assert_no_restart
    assert_not_fenced
    say "$1 has Debian 13; the DC is $(dc), and the VMs are on $(for vm in "${VMS[@]}"; do vm_node "$vm"; done | xargs)"
}
has_left() { at_rest writer && [[ $(vm_node writer) != "$1" ]]; }

lab down
HACTL_LAB_HOST_DISK_MIB=3072 lab up --hosts "$HOSTS" --plain --release bookworm --package "$(HACTL_LAB_RELEASE=bookworm released_package 2a5494c)"
expect 0 hactl init --name prod --token 5000ms node1=10.71.0.1 node2=10.71.0.2 node3=10.71.0.3
for host in node2 node3; do expect 0 on "$host" hactl join node1; done
for n in 1 2 3; do
    expect 0 hactl fence add "n$n" --agent=fence_ipmilan --host="node$n" "ip=10.73.0.20$n" username=lab lanplus=1 cipher=3 --ask-password <<<fencing
done
add_vms
until_true 180 "all VMs run" all_run
for vm in "${VMS[@]}"; do lab wait guest "$vm"; done
mark_ticks
before=$(places)
for host in $(hosts); do replace "$host" "$(package bookworm)" "$before"; done
new=$(package trixie)
fill_mirror "$new"
for host in $(hosts); do
    prepare "$host" "$new"
    upgrade "$host"
done
assert_records writer vda
assert_once

lost=$(vm_node writer)
ADMIN=$(other_than "$lost")
lab power off "$lost" --hold
until_true 240 "writer runs elsewhere" has_left "$lost"
await_writes writer
assert_records writer vda
assert_once
say "on Debian 13 the VM failed over with all its writes"
