#!/bin/bash
# Clocks a day, a year and three years ahead, after a power cut of all hosts: VMs start, and move live, encrypted. So they do with
# certificates of an earlier version that ended meanwhile, and where one host's clock is years behind.
HACTL_LAB_PREFIX=${HACTL_LAB_PREFIX:-clocks}
source "$(dirname "$0")/../common/lib.sh"
cleanup() { lab down >/dev/null; }
HOSTS=2
VMS=(vm1)
DAY=86400

lands_on() { vm_json --arg n "$1" 'any(.vms[]; .name == "vm1" and .state == "running" and .node == $n and .move.state == "none")'; }
powerless() {
    local host
    for host in $(hosts); do lab power off "$host" --hold; done
    for host in $(hosts); do lab power on "$host"; done
    until_true 180 "the VM runs after the power cut" all_run
}
moves_both_ways() {
    local _ to
    for _ in 1 2; do
        to=$(other_than "$(vm_node vm1)")
        expect 0 hactl migrate vm1 --to "$to" --timeout 150s
        until_true 30 "vm1 has landed on $to" lands_on "$to"
    done
}
days_ahead() { # HOST: of the machine
    local there
    there=$(on "$1" date +%s)
    echo $(((there - $(date +%s) + DAY / 2) / DAY))
}
# As hactl 0.2.0 made them for three years, 1,100 days ago.
make_old() { # HOST ADDRESS
    lab clock "$1" $((-1100 * DAY))
    on "$1" sh -ec '
        cd "$(mktemp -d)"
        csplit -s -z /etc/hactl/pki/authorities.pem "/BEGIN CERTIFICATE/" "{*}"
        printf "subjectAltName=DNS:%s,IP:%s\nbasicConstraints=CA:FALSE\nextendedKeyUsage=serverAuth,clientAuth\n" "$1" "$2" >extensions
        issue() { # AUTHORITY KEY CERTIFICATE...
            sed -n "/BEGIN PRIVATE/,/END PRIVATE/p" "$1" >"$1.key"
            openssl req -x509 -new -key "$1.key" -subj "/CN=hactl $1" -days 10950 -addext keyUsage=keyCertSign -out "$1.pem"
            openssl req -new -key "$2" -subj "/CN=$3" | openssl x509 -req -CA "$1.pem" -CAkey "$1.key" -set_serial 7 -days 1095 \
                -extfile extensions -out "$1.host" 2>/dev/null
        }
        issue xx00 /etc/pki/libvirt/private/serverkey.pem "$1"
        issue xx01 /etc/pki/qemu/hactl/server-key.pem "$1"
        cat xx00.pem xx00.key xx01.pem xx01.key >/etc/hactl/pki/authorities.pem
        cp xx00.pem /etc/pki/CA/cacert.pem
        cp xx01.pem /etc/pki/qemu/hactl/ca-cert.pem
        for side in server client; do
            cp xx00.host "/etc/pki/libvirt/${side}cert.pem"
            cp xx01.host "/etc/pki/qemu/hactl/$side-cert.pem"
        done' make_old "$1" "$2"
    lab clock "$1" 0
}
ended() { ! on "$1" openssl x509 -checkend 0 -noout -in /etc/pki/libvirt/servercert.pem; }
fits() { on "$1" hactl pki show | grep -q 'do not expire'; }

lab down >/dev/null
lab up --hosts 2 --plain --package "$(package)"
expect 0 hactl init --name trial node1=10.71.0.1 node2=10.71.0.2
expect 0 on node2 hactl join node1
on node1 crm_attribute --name stonith-enabled --update false
on node1 crm_attribute --name no-quorum-policy --update stop
lab guest xml vm1 --kind tiny | on node1 sh -c 'cat >/root/vm1.xml'
expect 0 hactl vm add --xml /root/vm1.xml --timeout 150s
moves_both_ways
say "a VM moves live between two hosts"

for host in $(hosts); do
    on "$host" systemctl stop hactld # it would renew them at once
    make_old "$host" "10.71.0.${host#node}"
    ended "$host" || fail "the certificate of $host has not ended: this proves nothing"
done
powerless
moves_both_ways
until_true 90 "both hosts have renewed their certificates" sh -c "$(declare -f on lab fits); CASES='$CASES'; fits node1 && fits node2"
say "certificates that ended while all hosts were off: the VM starts, and moves"

for days in 1 366 1096; do
    for host in $(hosts); do lab clock "$host" $((days * DAY)); done
    powerless
    for host in $(hosts); do
        [[ $(days_ahead "$host") == "$days" ]] || fail "$host has another clock: this proves nothing"
    done
    moves_both_ways
    say "all clocks $days days ahead: the VM starts after a power cut, and moves"
done

for host in $(hosts); do lab clock "$host" 0; done # they jump back while everything runs
moves_both_ways
lab clock node2 $((-700 * DAY))
powerless
moves_both_ways
hactl status >"$WORK/out"
expect_out "node2: the host's clock is .* behind the clock of node1"
lab clock node2 0
until_true 30 "the clock is right again" sh -c "$(declare -f on lab hactl); CASES='$CASES' ADMIN=node1; ! hactl status | grep -q 'host.s clock is'"
moves_both_ways
say "one clock 700 days behind at boot, and set right: the VM moves there all the same, and status names the host"
