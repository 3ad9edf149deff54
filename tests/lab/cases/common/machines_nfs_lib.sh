# shellcheck shell=bash
# The parts `ganesha` and `firewall` of machines.sh: ending a fenced host's NFS lease.

GANESHA_LEASE_S=180 # the longest that it allows

asks_to_end_leases() { { hactl check || true; } | tr -s ' \n' ' ' | grep "on node1, [^:]*node$HOSTS: hactl asks the server to end the lease"; }
say_lease_log() { on "$TO" grep -ah 'NFS lease' /var/log/pacemaker/pacemaker.log | tail -n "$1" | sed 's/^/   | /' || true; } # LINES

# ---- NFS-Ganesha ----

# The same exports as the kernel's server, so that /etc/fstab fits both. The other parts have NFS 4.2, so this one has 4.1.
ganesha_conf() {
    cat <<END
NFS_CORE_PARAM { Protocols = 4; Enable_NLM = false; Enable_RQUOTA = false; Enable_UDP = false; }
NFSv4 { Minor_Versions = 1; Lease_Lifetime = $GANESHA_LEASE_S; Grace_Period = 10; Only_Numeric_Owners = true; }
EXPORT_DEFAULTS { Access_Type = RW; Protocols = 4; Transports = TCP; SecType = sys; }
EXPORT { Export_Id = 1; Path = /srv/vms; Pseudo = /srv/vms; Squash = No_Root_Squash; FSAL { Name = VFS; } }
EXPORT { Export_Id = 2; Path = /srv/squash; Pseudo = /srv/squash; Squash = Root_Squash; FSAL { Name = VFS; } }
END
}

# hactld's probes keep a mount busy for a moment at a time.
unmount_exports() { on "$1" sh -c 'for _ in 1 2 3 4 5 6 7; do umount -a -t nfs4; ! grep -q " nfs4 " /proc/mounts && exit 0; done; exit 1'; }
# A lock waits for the end of the server's grace period. An open does not, if Linux's server knows no NFSv4 client.
mount_exports() { on "$1" sh -ec 'mount -a; findmnt /srv/squash; findmnt /srv/vms; flock /srv/vms/mounted true; rm /srv/vms/mounted'; }

# The two servers have different file handles, so the hosts mount the exports again, while no VM runs.
replace_server() { # SCRIPT: for the storage machine
    local host vm
    for vm in $(hactl vm list --json | jq -r '.vms[] | select(.managed and .wanted == "running") | .name'); do
        expect 0 hactl vm stop "$vm"
    done
    for host in $(hosts); do until_true 120 "$host has unmounted the exports" unmount_exports "$host"; done
    expect 0 on storage sh -ec "$1"
    for host in $(hosts); do until_true 300 "$host has mounted the exports" mount_exports "$host"; done
    until_true 300 "hactld has found the exports again" pools_are_there
}
pools_are_there() { hactl pool list --json | jq -e 'all(.pools[] | select(.name | contains("/srv/")) | .nodes[]; .state != "lost" and .state != "foreign")'; }

part_ganesha() {
    local host fenced ran
    mend
    ganesha_conf | on storage sh -c 'cat >/etc/ganesha/ganesha.conf'
    replace_server 'systemctl stop nfs-server
        mkdir -p /var/lib/nfs/ganesha
        systemd-run --collect --unit=ganesha --property=RuntimeDirectory=ganesha ganesha.nfsd -F -L /var/log/ganesha/ganesha.log \
            -f /etc/ganesha/ganesha.conf'
    expect 0 on storage ss -Hltnp 'sport = :2049'
    expect_out ganesha
    for host in $(hosts); do expect 0 on "$host" dmesg --clear; done
    begin nfs1
    until_true 300 "check says that hactl will ask to end the leases" asks_to_end_leases
    writes nfs1
    ! restarted nfs1 || broken "nfs1 was restarted although nothing had failed"
    expect 1 on "$FROM" sh -c 'dmesg | grep "NFS: .* lost .* lock"'

    SINCE=$(lab ticks now)
    lab power off "$FROM" --hold
    await_restarts "power cut"
    say_lease_log 3
    fenced=$(fenced_after_s "$FROM") ran=$(restarted_after_s nfs1 "$SINCE")
    [[ $fenced ]] || broken "nfs1 was restarted although $FROM was not fenced"
    # The guest renewed the lease until the power cut, and a start that has waited for the lease takes another 20 s or more.
    ((ran < GANESHA_LEASE_S)) || fail "nfs1 ran again after $ran s, so it may have waited for the lease of $GANESHA_LEASE_S s"
    mend
    assert_intact 1
    replace_server 'systemctl stop ganesha; systemctl start nfs-server'
}

# ---- a false fencing, behind a firewall ----

drop_on() { # HOST HOOK MATCH
    expect 0 on "$1" nft "add table inet lab; add chain inet lab $2 { type filter hook $2 priority 0; }; add rule inet lab $2 $3 drop"
}
waits_for_lock() { { hactl vm show nfs1 || true; } | tr -s ' \n' ' ' | grep 'waiting for an image lock'; }
waits_or_restarted() { waits_for_lock || restarted nfs1; }

# The host loses the cluster network, libvirt's port is closed on the storage network, and an admin wrongly confirms that the
# host is off. Only the image lock now prevents a second copy. Neither host reaches the other's BMC, so nobody is switched off.
part_firewall() {
    begin nfs1
    until_true 300 "check says that hactl will ask to end the leases" asks_to_end_leases
    drop_on "$FROM" output "ip daddr 10.70.0.20${TO#node}"
    drop_on "$TO" output "ip daddr 10.70.0.20${FROM#node}"
    drop_on "$FROM" input "ip daddr 10.73.0.${FROM#node} tcp dport 16514"
    lab cut "$FROM" cluster
    until_true 300 "the fencing of $FROM is confirmed by hand" hactl fence confirm "$FROM" --yes --force
    until_true 540 "$TO has tried to start nfs1" waits_or_restarted
    say_lease_log 2
    ! restarted nfs1 || broken "nfs1 was started on $TO while it ran on $FROM"
    writes nfs1 # the old copy still has its lock
    say "$TO has left the lease of $FROM alone"

    lab power off "$FROM" --hold
    expect 0 on "$TO" nft delete table inet lab
    mend
    until_true 540 "nfs1 has been restarted" restarted nfs1
    expect 0 on "$TO" stonith_admin --history '*' --cleanup
    assert_intact 1
}
