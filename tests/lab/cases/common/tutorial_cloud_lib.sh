# shellcheck shell=bash
# tutorial.sh --cloud: the guest is Debian with cloud-init, at the size that the page gives it. It gets its address by DHCP, and a boot
# counts only when the key that `vm create` was given logs in.
GUEST=10.72.200.1

serve_dhcp() {
    : >"$WORK/leases"
    printf '%s\n' "start $GUEST" "end $GUEST" 'max_leases 1' 'interface guest0' 'option subnet 255.255.0.0' "lease_file $WORK/leases" >"$WORK/dhcp.conf"
    on recorder busybox udhcpd "$WORK/dhcp.conf" # it ends with the lab
    on node1 cat /root/.ssh/id_ed25519 | install -m 600 /dev/stdin "$WORK/key"
}
in_guest() {
    on recorder ssh -n -F /dev/null -i "$WORK/key" -o BatchMode=yes -o ConnectTimeout=60 -o StrictHostKeyChecking=accept-new \
        -o UserKnownHostsFile="$WORK/known_hosts" "debian@$GUEST" "$@"
}
# Each boot that was seen is written to the guest's disk.
boots() { in_guest 'cloud-init status --wait >/dev/null; cat /proc/sys/kernel/random/boot_id >>boots && sync && sort -u boots | wc -l'; }

check_guest() {
    expect 0 in_guest 'cloud-init status --long && sudo hostname && df --output=size -BG /'
    expect_out '^web1$'
    expect_out ' 20G$'
    say "logged in before and after the failover; cloud-init has set the name, and grown the disk"
}
