#!/bin/bash
# Alertmanager tells hactl-alertd of a fault, as the manual sets both up: the host's VMs leave live. And Prometheus gets its numbers.
source "$(dirname "$0")/../common/alert_lib.sh"

METRICS=/var/lib/prometheus/node-exporter/hactl.prom

cleanup() {
    [[ $BEGUN ]] || return 0
    hactl alert clear node3 >/dev/null 2>&1 || true
    on node1 systemctl disable --now hactl-alertd >/dev/null 2>&1 || true
}
# tell TOKEN STATUS NAME SEVERITY: as Alertmanager's webhook does; prints the answer's status.
tell() {
    local body
    body=$(jq -nc --arg status "$2" --arg name "$3" --arg severity "$4" '{version: "4", status: $status, alerts: [{status: $status,
        labels: {alertname: $name, instance: "node3:9100", severity: $severity}, annotations: {summary: "uncorrectable memory errors"},
        startsAt: (now | todate), endsAt: "0001-01-01T00:00:00Z", fingerprint: $name}]}')
    # shellcheck disable=SC2016
    on node1 bash -c 'exec 3<>/dev/tcp/127.0.0.1/9724
        printf "POST /alertmanager HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Type: application/json\r\nContent-Length: %s\r\nConnection: close\r\n\r\n%s" "$1" "${#2}" "$2" >&3
        head -n 1 <&3 | cut -d " " -f 2' - "$1" "$body"
}
answers() { [[ $(tell "$@") == 200 ]]; }
metric() { on "$1" grep -q "^$2" "$METRICS"; }

begin node3
on node1 sh -c '(umask 077; openssl rand -hex 32 >/etc/hactl/alert-token); systemctl enable --now hactl-alertd' >/dev/null 2>&1
token=$(on node1 cat /etc/hactl/alert-token)
until_true 30 "hactl-alertd takes a message" answers "$token" firing DiskNearlyFull info
[[ $(tell wrong firing EdacUe critical) == 401 ]] || fail "a wrong token is taken"
grade_is node3 healthy >/dev/null || grade_is node3 watch >/dev/null || fail "node3 is $(hactl health)"
say "hactl-alertd listens, and takes nothing without the token"

[[ $(tell "$token" firing EdacUe critical) == 200 ]] || fail "the alert is not taken"
until_true 30 "node3 is failing" grade_is node3 failing
until_true 120 "node3 is empty" empty node3
until_true 30 "all six run" all_run
assert_no_restart
say "an uncorrectable memory error by Alertmanager: node3 is empty, no restart"

for host in $(hosts); do
    on "$host" sh -c "mkdir -p ${METRICS%/*} && sed -i.before 's|^#textfile=.*|textfile=$METRICS|' /etc/hactl/hactl.conf && systemctl restart hactld"
done
until_true 60 "the grade of node3 is among the numbers" eval 'metric "$(leader)" "hactl_node_hardware_grade{node=\"node3\"} 4"'
for host in $(hosts); do
    until_true 60 "$host has written its numbers" metric "$host" hactl_quorate
    on "$host" cat "$METRICS" >"$WORK/$host.prom"
done
if command -v promtool >/dev/null; then
    for host in $(hosts); do promtool check metrics <"$WORK/$host.prom" || fail "promtool does not like the numbers of $host"; done
fi
for host in $(hosts); do on "$host" sh -c 'mv /etc/hactl/hactl.conf.before /etc/hactl/hactl.conf; systemctl restart hactld'; done
say "hactld writes its numbers for Prometheus"
assert_clean
