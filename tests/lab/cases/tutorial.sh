#!/bin/bash
# Runs the commands of docs/tutorial.md on hosts as the packages leave them, and prints a transcript.
#
# A command is an indented line with the prompt nodeN# or all#. The lab has installed hactl and mounted /srv/vms already, so those
# commands are skipped. Comments steer the case: "lab: allow N" lets the next command exit with N, and "lab: lose HOST" cuts its power.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-tutorial}
source "$(dirname "$0")/lib.sh"
cleanup() { lab down >/dev/null; }

PAGE=$CASES/../../../docs/tutorial.md
# shellcheck disable=SC2034 # all_run counts them
VMS=(web1 web2)
FOR_THE_LAB='s/10\.0\.0\./10.71.0./g; s/10\.0\.9\./10.73.0.20/g; s/username=admin/username=lab/; s/BMC-PASSWORD/fencing/; s/type=.kvm./type="qemu"/'
allowed=0 commands=0

run_on() { # HOST COMMAND
    local status=0
    echo "$1# $2"
    on "$1" sh -c "$2" </dev/null 2>&1 || status=$?
    ((status == 0 || status == allowed)) || fail "it ended with $status"
    allowed=0 commands=$((commands + 1))
}

none_on() { all_run >/dev/null && [[ -z $(vms_on "$1") ]]; }
has_event() { [[ $(hactl events) == *"$1"* ]]; }
lose() { # HOST
    all_on "$1" || fail "the VMs do not run on $1, as the page says"
    lab watch start
    lab power off "$1" --hold # a lab host boots in a second, and could be back before its fencing is confirmed
    until_true 120 "$1 is fenced" has_event "$1 was fenced"
    lab power on "$1"
    for vm in "${VMS[@]}"; do until_true 240 "$vm is recovered" has_event "$vm from $1 was recovered"; done
}

lab down >/dev/null
lab up --hosts 3 --plain --package "$(package)"
# shellcheck disable=SC2016
sed -n '/^```xml/,/^```$/{/^```/d; p}' "$PAGE" | sed "$FOR_THE_LAB" | on node1 sh -c 'cat >web1.xml'
mapfile -t lines < <(sed -e ':a' -e '/\\$/{N; s/\\\n *//; ba}' "$PAGE" | sed "$FOR_THE_LAB")
for line in "${lines[@]}"; do
    case $line in
        '    all# '*apt\ * | '    all# '*/etc/fstab | '    all# '*mount\ *) ;;
        '    all# '*) for host in $(hosts); do run_on "$host" "${line#*# }"; done ;;
        '    node'[1-3]'# '*) run_on "${line:4:5}" "${line#*# }" ;;
        '<!-- lab: allow '*) read -r _ _ _ allowed _ <<<"$line" ;;
        '<!-- lab: lose '*) read -r _ _ _ host _ <<<"$line" && lose "$host" ;;
    esac
done
((commands >= 20)) || fail "only $commands commands were found in the page"
until_true 240 "node3 has rejoined" hactl_ready
none_on node3 || fail "the VMs do not run on the other hosts"
assert_once
