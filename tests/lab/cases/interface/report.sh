#!/bin/bash
# The monitoring plugin under NRPE and Zabbix's agent, set up as docs/integration.md says. Then hactl report: a secret is planted in every
# place that can hold one, and the archive is searched for them; hosts that hang, are old or are down do not stop it.
# shellcheck disable=SC2016 # eval expands them
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-report}
source "$(dirname "$0")/../common/upgrade_lib.sh"

PAGE=$CASES/../../../docs/integration.md
put() { on "$1" sh -c "mkdir -p ${2%/*} && umask ${3:-077} && cat >$2"; } # HOST FILE [UMASK]
nrpe() { on node1 /usr/lib/nagios/plugins/check_nrpe -H 127.0.0.1 -t 60 -c check_hactl; }
nrpe_says() { [[ $(nrpe) == "$1"* ]]; }
zabbix_says() { [[ $(on node1 runuser -u zabbix -- zabbix_agentd -t hactl.state) == *"[t|$1]" ]]; }
signal() { on "$1" systemctl kill --kill-who=main --signal="$3" "$2"; } # HOST UNIT SIGNAL

# report STATUS HOST ARGUMENT...: unpacked in $REPORT.
reports=0
report() {
    local status=$1 host=$2 began=$SECONDS file=/root/report$((++reports)).tar.gz
    shift 2
    expect "$status" on "$host" hactl report --output "$file" "$@"
    [[ $(on "$host" stat -c %a "$file") == 600 ]] || fail "others can read the archive"
    REPORT=$WORK/report$reports
    mkdir "$REPORT"
    on "$host" cat "$file" | tar -xz -C "$REPORT" --strip-components=1
    say "report $reports: $(on "$host" stat -c %s "$file") bytes in $((SECONDS - began)) s"
    ! grep -r -F -f "$WORK/secrets" "$REPORT" >"$WORK/found" || fail "the archive has secrets: $(cut -c 1-400 "$WORK/found")"
}
# shellcheck disable=SC2086 # the second argument is a pattern
has() { grep -qs -- "$1" "$REPORT"/$2 || fail "$2 in the archive does not have '$1'"; } # TEXT FILES
no_leftovers() { [[ -z $(on "$1" sh -c 'ls /tmp | grep hactl-report; systemctl list-units --no-legend "hactl-report*"') ]]; }

lab down >/dev/null
lab up --hosts 3 --package "$(package)" --also nagios-nrpe-server --also nagios-nrpe-plugin --also zabbix-agent
until_true 240 "every hactld reports and one leads" hactl_ready

# ---- secrets, all with HUSH in them ----

secret_uuid=5ec2e700-0000-4000-8000-000000000001
chap=$(printf HUSH-libvirt-chap | base64)
for host in $(hosts); do
    echo HUSH-fence-file | put "$host" /etc/hactl/fence/extra
    echo HUSH-on-storage | put "$host" /srv/vms/password
    echo HUSH-alert-token-0123456789 | put "$host" /etc/hactl/alert-token
    echo https://HUSH-host.invalid/hooks/HUSH-webhook | put "$host" /etc/hactl/webhook
    echo 'node.session.auth.password = HUSH-iscsid' | put "$host" /etc/iscsi/iscsid.conf
    printf -- '-----BEGIN PRIVATE KEY-----\nHUSH-tls\n-----END PRIVATE KEY-----\n' | put "$host" /etc/hactl/pki/planted-key.pem
    on "$host" sh -c 'printf "spice_password = \"HUSH-qemu-conf\"\n# was HUSH-comment\n" >>/etc/libvirt/qemu.conf'
    echo "<secret ephemeral='no'><uuid>$secret_uuid</uuid><usage type='iscsi'><target>lun</target></usage></secret>" |
        on "$host" virsh -q secret-define /dev/stdin >/dev/null
    on "$host" virsh -q secret-set-value "$secret_uuid" "$chap" >/dev/null 2>&1
    # As a careless notifier or agent would log them.
    on "$host" systemd-run --quiet --wait --unit=hactl-careless sh -c \
        'cat /etc/hactl/fence/extra /etc/hactl/alert-token /etc/hactl/webhook /etc/hactl/pki/planted-key.pem /etc/libvirt/secrets/*.base64; echo careless'
done
{
    printf '%s\n' HUSH "$chap"
    on node1 base64 -w 40 /etc/corosync/authkey | sed -n 1p
    on node1 od -An -tx1 -N16 /etc/corosync/authkey | tr -d ' '
} >"$WORK/secrets"

on node1 cibadmin --create --scope resources --xml-text "<primitive id='extra' class='stonith' type='fence_ipmilan' description='HUSH-description'>
    <meta_attributes id='e0'><nvpair id='e1' name='target-role' value='Stopped'/></meta_attributes>
    <instance_attributes id='e2'><nvpair id='e3' name='password' value='HUSH-first'/><nvpair id='e4' name='hexadecimal_kg' value='HUSH-kg'/>
    <nvpair id='e5' name='passwd_script' value='cat /srv/vms/password'/><nvpair id='e6' name='pcmk_host_list' value='none'/>
    <nvpair id='e7' name='ip' value='10.73.0.250'/></instance_attributes></primitive>"
on node1 cibadmin --modify --xml-text "<nvpair id='e3' name='password' value='HUSH-second'/>"
on node1 cibadmin --modify --xml-text "<nvpair id='e4' name='hexadecimal_kg' value='HUSH-kg2'/>"
on node1 cibadmin --modify --allow-create --scope configuration --xml-text \
    "<configuration><alerts><alert id='a' path='/bin/true'><recipient id='r' value='HUSH-recipient'/></alert></alerts></configuration>"

lab guest xml vm1 --kind tiny --disk nas | sed -e "s|</devices>|<graphics type='vnc' listen='127.0.0.1' passwd='HUSH-vnc'/>&|" \
    -e "s|</cmdline>| x=HUSH-cmdline&|" -e "s|</os>|<smbios mode='sysinfo'/>&<sysinfo type='smbios'><system><entry name='serial'>HUSH-serial</entry></system>\
<oemStrings><entry>#cloud-config\nHUSH-cloud-init</entry></oemStrings></sysinfo>|" | put node1 /root/vm1.xml
lab guest xml vm2 --kind tiny --disk none | sed "s|</devices>|<graphics type='spice' listen='127.0.0.1' passwd='HUSH-spice'/>&|" | put node1 /root/vm2.xml
expect 0 hactl vm add --xml /root/vm1.xml
expect 0 hactl vm add --xml /root/vm2.xml --stopped
[[ $(vm_node vm1) == node1 ]] || expect 0 hactl migrate vm1 --to node1
on node1 grep -q HUSH-second /var/log/pacemaker/pacemaker.log || fail "Pacemaker has not logged the password, so the search proves nothing"
on node1 grep -q HUSH-cloud-init /var/log/libvirt/qemu/vm1.log || fail "libvirt has not logged the sysinfo, so the search proves nothing"

# ---- monitoring ----

sed -n 's/^    \(command\[.*\)/\1/p' "$PAGE" | put node1 /etc/nagios/nrpe.d/hactl.cfg 022
sed -n 's/^    \(UserParameter=.*\)/\1/p' "$PAGE" | put node1 /etc/zabbix/zabbix_agentd.conf.d/hactl.conf 022
on node1 systemctl restart nagios-nrpe-server
until_true 30 "NRPE says that its user has no access" nrpe_says "HACTL UNKNOWN"
expect 3 nrpe
expect_out "group hactl-view"
on node1 sh -c 'usermod -aG hactl-view nagios && usermod -aG hactl-view zabbix && systemctl restart nagios-nrpe-server'
until_true 120 "NRPE reports the cluster" eval '[[ $(nrpe) == *"| critical=0;"*"hosts_online=3;"*"vms_running=1;"* ]]'
say "$(nrpe)"
on node1 virsh -q suspend vm1
until_true 60 "NRPE reports the paused VM" eval '[[ $(nrpe) == *"WARNING vm1: paused on node1"* ]]'
expect 1 nrpe
check_samples report
until_true 60 "Zabbix's agent reports the warning" zabbix_says 1
on node1 virsh -q resume vm1
[[ $(hactl check --format=nagios) == *"[libvirt-locks]"* ]] || fail "root's check does not cover the configuration"
signal node1 hactld STOP
expect 2 nrpe
signal node1 hactld CONT
expect_out "hactld did not respond within 8 s"
until_true 120 "every hactld reports and one leads" hactl_ready
say "NRPE and Zabbix's agent get the state as their own users"

# ---- reports ----

head -c 600000 /dev/urandom | base64 | tr -d H | on node2 sh -c 'cat >>/var/log/pacemaker/pacemaker.log' # several pieces
report 0 node1
for host in $(hosts); do
    has '^hactl ' "$host/hactl/version.txt"
    has 'vm1' "$host/hactl/events.txt"
    has 'careless' "$host/logs/hactl.journal"
    has 'id="e3" name="password" value="\[removed\]"' "$host/pacemaker/cib.xml"
    has 'id="e3"' "$host/logs/pacemaker.log"
    has 'passwd="\[removed\]"' "$host/definitions/vm2.*.xml"
    has 'ring0_addr' "$host/corosync/corosync.conf"
    until_true 30 "nothing is left on $host" no_leftovers "$host"
done
has 'name="password"' '*/pacemaker/inputs/*.xml'
has 'starting up' node1/logs/qemu/vm1.log
jq -e '.vms | length == 2' "$REPORT/node2/hactl/status.json" >/dev/null || fail "status.json is damaged"
inputs=("$REPORT"/*/pacemaker/inputs/*.xml)
expect 0 crm_simulate --xml-file "${inputs[-1]}" --run
expect 5 hactl report --output /root/report1.tar.gz
say "three hosts are in the archive, and none of the secrets"

expect 0 lab install "$(released_package f817999)" node3
until_true 120 "node3 runs the old version" eval '[[ $(hactl version) == *"0.9.0"*"on node3"* ]]'
lab cut node2 storage
signal node2 libvirtd STOP
[[ $(on node2 hactl check --format=nagios --timeout=5s) == *"configuration timed out"* ]] || fail "the plugin does not say that it timed out"
report 3 node1 --since 1h
has 'node3: not collected: .*0\.9\.0' README.txt
has 'node2: collected' README.txt
has 'virsh timed out' node2/notes.txt
signal node2 libvirtd CONT
lab heal
say "an old host is named, and one whose storage and libvirt hang is collected"

lab power off node3 --hold
until_true 120 "node3 is gone" eval '[[ $(hactl node list --json | jq -r ".nodes[2].state") != online ]]'
report 3 node2 node3
has 'node3: not collected: the host is down' README.txt
lab power off node1 --hold # or it would fence node2
for service in hactld pacemaker corosync; do lab service node2 kill "$service"; done
expect 2 on node2 hactl check --format=nagios
report 3 node2
has 'node1: not collected' README.txt
has 'id="extra"' node2/pacemaker/cib-on-disk.xml
report 0 node2 node2
say "a host that is down is named, and a host without a cluster collects itself"
