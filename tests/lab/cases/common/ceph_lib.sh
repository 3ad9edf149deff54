# shellcheck shell=bash
# The smallest Ceph: a monitor, and an OSD that keeps everything in memory. The hosts need the packages ceph-mon and ceph-osd.

ceph_on() { on "$1" "$2" --conf /var/tmp/ceph/conf "${@:3}"; } # HOST TOOL ARG...: no host has /etc/ceph/ceph.conf

# ceph_up HOST ADDRESS: with the pool vms, to which client.libvirt may write.
ceph_up() {
    on "$1" bash -es "$2" <<'SCRIPT'
mkdir -p /var/tmp/ceph/{mon,osd} /run/ceph && cd /var/tmp/ceph
export CEPH_CONF=$PWD/conf
cat >conf <<CONF
[global]
fsid = $(uuidgen)
mon host = $1
public network = $1/24
keyring = $PWD/keys
mon data = $PWD/mon
osd data = $PWD/osd
osd objectstore = memstore
osd pool default size = 1
osd crush chooseleaf type = 0
CONF
ceph-authtool --create-keyring keys --gen-key -n mon. --cap mon 'allow *'
ceph-authtool keys --gen-key -n client.admin --cap mon 'allow *' --cap osd 'allow *'
ceph-authtool keys --gen-key -n osd.0 --cap mon 'allow profile osd' --cap osd 'allow *'
ceph-authtool keys --gen-key -n client.libvirt --cap mon 'profile rbd' --cap osd 'profile rbd'
# Debian 13's OSD looks for its classes below its working directory.
start() { if [[ -d /run/systemd/system ]]; then systemd-run "$@" -c "$CEPH_CONF" -f; else env -C / "$@" </dev/null &>/dev/null; fi; }
ceph-mon --mkfs -i a --public-addr "$1"
start ceph-mon -i a --public-addr "$1"
id=$(uuidgen)
timeout 120 ceph osd create "$id"
ceph-osd -i 0 --mkfs --osd-uuid "$id"
start ceph-osd -i 0
ceph osd pool create vms 8
timeout 120 rbd pool init vms
SCRIPT
}
