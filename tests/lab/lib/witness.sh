# shellcheck shell=bash
# The witness (`up --witness`): a machine outside the cluster with sshd and corosync-qnetd, as Debian's package leaves it.
# It is a host without a BMC, without hactl, and with the cluster's services masked.

witness_layer() { layer_make witness "$(release_of witness)" '' corosync-qnetd; }

witness_seed() {
    seed_node witness
    printf 'mask %s\n' corosync.service pacemaker.service libvirtd.service libvirt-guests.service srv-{vms,squash}.mount \
        >"$LAB_DIR/seed/witness.units"
}

witness_ready() { host_run witness systemctl --quiet is-active ssh.service && host_run witness corosync-qnetd-tool -s >/dev/null; }
