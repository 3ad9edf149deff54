#!/bin/bash
# Runs the commands of docs/tutorial.md on hosts as the packages leave them, prints a transcript, and compares the sample output with it.
#
#   tutorial.sh              three lab hosts; GlusterFS stands in for NFS
#   tutorial.sh --cloud      the same with a Debian guest that runs cloud-init
#   tutorial.sh --machines   two whole machines with KVM and NFS, without the commands for node3, and then snapshots and disk changes
#
# The hosts stay up if HACTL_LAB_KEEP is set.
#
# A command is an indented line with the prompt nodeN#. Comments steer the case: "lab: allow N" lets the next command exit with N,
# and "lab: count" checks how many have run. If the VM does not start on node1, its host and node1 change places, as the page says.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-tutorial}
source "$(dirname "$0")/../common/lib.sh"
source "$CASES/common/tutorial_daily_lib.sh"
cleanup() { [[ ${HACTL_LAB_KEEP-} ]] || lab down >/dev/null; }

PAGE=$CASES/../../../docs/tutorial.md
# shellcheck disable=SC2034 # all_run counts them
VMS=(web1)
FOR_THE_LAB='s/10\.0\.0\./10.71.0./g; s/username=admin/username=lab/; s/br0/br-guest/'
allowed=0 commands=0 machines='' home=node1 patience=1

up_lab() {
    FOR_THE_LAB+='; s/10\.0\.9\./10.73.0.20/g; s,storage:/srv/vms,storage:/vms,'
    lab up --hosts 3 --plain --package "$(package)" --also virtinst --also cloud-image-utils
    for host in $(hosts); do on "$host" sh -c 'cat >/sbin/mount.nfs && chmod 755 /sbin/mount.nfs' <"$CASES/../host/mount.nfs"; done
}

# An emulated host needs a long token and has no time for sensors (README.md of the lab).
up_machines() {
    HOSTS=2 machines=yes patience=8
    FOR_THE_LAB+='; s/10\.0\.9\./10.70.0.20/g; s/ node3=[0-9.]*/ --token 20000ms/; /node3# \|--host=node3/d; s/--ask-password/& --timeout 10m/'
    lab up --machines --package "$(package)"
    for host in $(hosts); do
        on "$host" sh -c 'umount /srv/vms /srv/squash && sed -i /^storage:/d /etc/fstab && mkdir -p /etc/hactl'
        { echo '[sensors]' && printf '%s=no\n' edac hwmon smartctl ipmi-sel ipmi-sensors redfish; } | on "$host" sh -c 'cat >>/etc/hactl/hactl.conf'
    done
}

has_event() { [[ $(hactl events) == *"$1"* ]]; }
boots() { lab ticks report --json | jq '[.guests[] | select(.name == "web1") | .boots] | add // 0'; }
has_booted() { [[ $(boots) == "$1" ]]; }
wait_for() { # SECONDS WHAT COMMAND...: a command costs an emulated host about a second
    local end=$((SECONDS + $1 * patience))
    until "${@:3}" >/dev/null 2>&1; do
        ((SECONDS < end)) || fail "waited in vain: $2"
        sleep "$patience"
    done
}

cut_power() { # HOST
    ADMIN=$(other_than "$1")
    [[ $(vm_node web1) == "$1" ]] || fail "web1 does not run on $1, as the page says"
    has_booted 1 || fail "web1 has booted $(boots) times before the power cut"
    [[ $machines ]] || lab watch start
    lab power off "$1" --hold # a server takes minutes to boot, and a lab host a second
    wait_for 120 "$1 is fenced" has_event "$1 was fenced"
    wait_for 240 "web1 is recovered" has_event "web1 from $1 was recovered"
    lab power on "$1"
    wait_for 60 "the guest runs again" has_booted 2
}

run_on() { # HOST COMMAND
    local status=0 began=$SECONDS
    echo "$1# $2"
    commands=$((commands + 1))
    [[ $2 != 'ipmitool chassis power off' ]] || { cut_power "$1" && return; }
    on "$1" bash -c "$2" <<<fencing 2>&1 | tee -a "$WORK/transcript" || status=$?
    ((status == 0 || status == allowed)) || fail "it ended with $status"
    say "($((SECONDS - began)) s)"
    allowed=0
    [[ $2 == 'hactl vm create '* ]] || return 0
    home=$(vm_node web1)
    wait_for 60 "the guest runs" has_booted 1
}

lab down >/dev/null
if [[ ${1-} == --machines ]]; then up_machines; else up_lab; fi
if [[ ${1-} == --cloud ]]; then
    source "$CASES/common/tutorial_cloud_lib.sh"
    FOR_THE_LAB+='; s/node3=[0-9.]*/& --token 5s/' # the emulated guest takes both cores
    patience=15
    image=$(lab guest cloud)
    mount -o remount,size=24g "${WHOLE%/*}/disk" # for the page's disk of 20 GiB, which stays sparse
    serve_dhcp
else
    FOR_THE_LAB+='; s/20G --memory 2G/1G --memory 128M --vcpu 1/'
    image=$WORK/web1.qcow2
    lab guest image "$image"
fi
on node1 sh -c 'cat >debian.qcow2 && ssh-keygen -y -f ~/.ssh/id_ed25519 >~/.ssh/id_ed25519.pub' <"$image"
mapfile -t lines < <(sed -e ':a' -e '/\\$/{N; s/\\\n *//; ba}' "$PAGE" | sed "$FOR_THE_LAB")
for line in "${lines[@]}"; do
    line=${line//node1/$'\1'} && line=${line//$home/node1} && line=${line//$'\1'/$home}
    case $line in
        '    node'[1-3]'# '*) run_on "${line:4:5}" "${line#*# }" ;;
        '<!-- lab: allow '*) read -r _ _ _ allowed _ <<<"$line" ;;
        '<!-- lab: rejoined '*) wait_for 240 "$home has rejoined" hactl_ready ;;
        '<!-- lab: count '*) ((commands == 6 + 2 * HOSTS)) || fail "the page needs $commands commands" ;;
    esac
done
wait_for 120 "$home has mounted the pool again" on "$home" mountpoint /srv/hactl/nas
all_run >/dev/null || fail "web1 does not run"
[[ $(lab ticks report --json | jq 'any(.guests[]; .overlap)') == false ]] || broken "two copies of web1 ticked at once"
if [[ $machines ]]; then
    expect 0 on "$(vm_node web1)" sh -c 'findmnt -n -o FSTYPE,OPTIONS /srv/hactl/nas; virsh dumpxml web1'
    expect_out '^nfs4 .*hard'
    expect_out "<domain type='kvm'"
    daily_work
else
    assert_once
    hactl status >>"$WORK/transcript"
    if [[ ${1-} == --cloud ]]; then check_guest; else check_samples tutorial "$WORK/transcript"; fi
fi
