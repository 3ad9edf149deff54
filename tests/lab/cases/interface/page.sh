#!/bin/bash
# The page in the Cockpit of real hosts, before a cluster that lives: a viewer looks, an operator drains and brings home, an administrator changes groups, alerts and sites, a host's power goes, then that of the page's own.
export HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-check}c
source "$(dirname "$(readlink -f "$0")")/../common/lib.sh"
source "$CASES/common/disks_lib.sh"
PAGE=$CASES/../../page
VMS=(vm1 vm2 vm3)

"$PAGE/run" --install
package=$(package)
lab down
lab up --hosts "$HOSTS" --package "$package" --also "$(echo "${package%/*}"/hactl-cockpit_*.deb)" --also cockpit-ws --also cockpit-system --also sudo
until_true 120 "every hactld reports and one leads" hactl_ready
add_vms
until_true 180 "all VMs run" all_run
# Stopped VMs in a named pool, one with a snapshot.
expect 0 hactl pool add vms --dir /srv/vms
for vm in vm8 vm9; do
    make_image node1 "/srv/vms/$vm.qcow2" qcow2
    add_writer node1 "$vm" "$(disk_xml "/srv/vms/$vm.qcow2" qcow2 vda | sed "s|type='qcow2'|& cache='none'|")" --stopped
done
expect 0 hactl snapshot create vm9 first --description '<b>as text</b>'
for host in $(hosts); do
    # shellcheck disable=SC2016
    on "$host" sh -c 'for user in vera:hactl-view otto:hactl-operate anna:sudo; do
            useradd --create-home --shell /bin/bash --groups "${user#*:}" "${user%:*}" && echo "${user%:*}:${user%:*}-page" | chpasswd
        done
        systemctl enable --now cockpit.socket'
done

# An open page runs `hactl status --watch`. While nothing happens, hactld must not feel it.
minute_ms() { # COMMAND...: of hactld's processor time while it runs for a minute beside it
    on node1 sh -c 'spent() { awk "{ print (\$14 + \$15) * 10 }" "/proc/$(pidof hactld)/stat"; }
        before=$(spent); timeout 60 "$@" >/dev/null || true; echo $(($(spent) - before))' sh "$@"
}
alone=$(minute_ms sleep 60) open=$(minute_ms hactl status --watch --changes --brief --json)
say "hactld's processor time in a minute: $alone ms, with a page open $open ms"
((open <= alone + alone / 4 + 100)) || fail "an open page costs hactld $((open - alone)) ms a minute"

# Only the storage network is one that the browser and the hosts both have.
export HACTL_PAGE_ORIGIN=https://10.73.0.1:9090 HACTL_PAGE_NPM=${HACTL_PAGE_NPM:-/var/tmp/hactl-page} HACTL_PAGE_LAB=$CASES/../lab
mark_ticks
lab exec storage node --test "$PAGE/live.test.mjs" || fail "the page does not do what it promises"
assert_once
say "roles, a drain with its progress, groups, alerts, sites, jobs, a lost host and the page's own"
lab down
