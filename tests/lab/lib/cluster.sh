# shellcheck shell=bash
# What the hosts are given at their first boot (the seed): names, corosync, Pacemaker, libvirt; and the cluster's fencing.

# The machine is shared by all hosts, and may be busy: more patient than what hactl recommends for hosts of one's own.
token_ms() { echo "${HACTL_LAB_TOKEN_MS:-$((2000 * $(lab_slowness)))}"; }

# recommended SCOPE: "NAME VALUE" lines of hactl's own table.
recommended() { sed -nE "s/^ *\{HA_SCOPE_$1, \"([^\"]+)\", \"([^\"]+)\".*/\\1 \\2/p" "$LAB_HOME/../../agent/core/model/ha_recommended.c"; }

seed_write() {
    local common=$LAB_DIR/seed/common host
    mkdir -p "$common"/{etc/{libvirt,systemd/system},var/log/journal}
    seed_hosts >"$common/etc/hosts"
    seed_ssh "$common/root/.ssh"
    echo 'lab /srv/shared tmpfs nofail 0 0' >"$common/etc/fstab" # host/init mounts it; an admin would have it listed
    nas_seed "$common"
    if [[ $LAB_RELEASE != *bookworm* ]]; then # host/qemu is for Debian 12, and for hosts that exchange guests with it
        mkdir -p "$common/usr/bin"
        ln -s qemu-system-x86_64.distrib "$common/usr/bin/qemu-system-x86_64"
    fi
    seed_stat_unit >"$common/etc/systemd/system/lab-stat.service"
    # With either of them systemd shows a service a /proc of its own, and so another boot id than the host's (host/init).
    mkdir -p "$common/etc/systemd/system/hactld.service.d"
    printf '[Service]\nProtectKernelTunables=no\nProtectControlGroups=no\n' >"$common/etc/systemd/system/hactld.service.d/lab.conf"
    echo 'enable lab-stat.service' >"$LAB_DIR/seed/units"
    if ((!LAB_PLAIN)); then printf 'enable libvirtd-tcp.socket\ndisable libvirt-guests.service\n' >>"$LAB_DIR/seed/units"; fi
    if ((LAB_CLUSTER)); then
        seed_cluster "$common"
    elif ((!LAB_PLAIN)); then
        printf 'disable corosync.service\ndisable pacemaker.service\n' >>"$LAB_DIR/seed/units"
    fi
    for host in $(lab_nodes); do seed_node "$host"; done
    ((!LAB_WITNESS)) || witness_seed
}

# What `hactl init` and `join` would write, and an admin's fencing: so a lab is there in seconds.
seed_cluster() {
    local common=$1
    mkdir -p "$common"/{etc/{corosync,default},var/lib/pacemaker/cib}
    printf 'PCMK_ipc_buffer=2097152\nPCMK_logfile=/var/log/pacemaker/pacemaker.log\n' >"$common/etc/default/pacemaker"
    seed_corosync_conf >"$common/etc/corosync/corosync.conf"
    (umask 077 && head -c 256 /dev/urandom >"$common/etc/corosync/authkey")
    seed_cib >"$common/var/lib/pacemaker/cib/cib.xml"
    [[ ! ${LAB_PACKAGES[*]} ]] || echo 'enable hactld.service' >>"$LAB_DIR/seed/units"
}

seed_node() {
    local etc=$LAB_DIR/seed/$1/etc
    mkdir -p "$etc/libvirt" "$LAB_DISK/$1" "$LAB_DIR/root/$1"
    # A disk of its own: who fills it, fills no other host's.
    mountpoint -q "$LAB_DISK/$1" || mount -t tmpfs -o "mode=755,size=${HACTL_LAB_HOST_DISK_MIB:-1024}m" "lab-$LAB_PREFIX-$1" "$LAB_DISK/$1"
    mkdir -p "$LAB_DISK/$1"/{upper,work}
    echo "$1" >"$etc/hostname"
    printf '%s' "$LAB_PREFIX$1" | md5sum | cut -c1-32 >"$etc/machine-id"
    # All hosts have this machine's serial numbers: libvirt would take them for one.
    echo "host_uuid = \"$(uuid_of "$LAB_PREFIX/$1")\"" >"$etc/libvirt/libvirtd.conf"
    ((LAB_PLAIN)) || echo 'auth_tcp = "none"' >>"$etc/libvirt/libvirtd.conf"
}

# An admin's own way from host to host, as root.
seed_ssh() {
    mkdir -p "$1"
    ssh-keygen -q -t ed25519 -N '' -C lab -f "$1/id_ed25519"
    cp "$1/id_ed25519.pub" "$1/authorized_keys"
    echo 'StrictHostKeyChecking accept-new' >"$1/config"
    chmod -R go= "$1"
}

# Its own CPU time, or every host would seem as busy as all together.
seed_stat_unit() {
    cat <<'EOF'
[Unit]
DefaultDependencies=no
Before=basic.target
[Service]
Type=forking
ExecStart=/run/lab/ha-cpu /run/lab/stat
ExecStartPost=/bin/mount --bind /run/lab/stat /proc/stat
[Install]
WantedBy=basic.target
EOF
}

uuid_of() { # a uuid that depends on the text alone
    printf '%s' "$1" | md5sum | sed -E 's/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/\1-\2-4\3-8\4-\5/'
}

seed_hosts() {
    local n
    echo '127.0.0.1 localhost'
    for n in $(seq 1 "$LAB_HOSTS"); do
        printf '10.71.0.%d node%d\n10.73.0.%d node%d-storage\n10.73.0.%d bmc-node%d\n' \
            "$n" "$n" "$n" "$n" $((200 + n)) "$n"
        echo "$(outlet_address "node$n") outlet-node$n"
    done
    ((!LAB_WITNESS)) || printf '10.71.0.%d witness-cluster\n10.73.0.%d witness\n' "$WITNESS_NUMBER" "$WITNESS_NUMBER"
    echo '10.73.0.100 storage'
}

seed_corosync_conf() {
    local n
    cat <<EOF
totem {
    version: 2
    cluster_name: $LAB_PREFIX
    transport: knet
    crypto_cipher: aes256
    crypto_hash: sha256
$(seed_totem)
}
logging {
    to_logfile: yes
    logfile: /var/log/corosync/corosync.log
    to_syslog: no
    to_stderr: no
    timestamp: hires
}
quorum {
    provider: corosync_votequorum
EOF
    ((LAB_HOSTS > 2)) || echo '    two_node: 1'
    printf '}\nnodelist {\n'
    for n in $(seq 1 "$LAB_HOSTS"); do
        printf '    node {\n        ring0_addr: node%d\n        name: node%d\n        nodeid: %d\n    }\n' "$n" "$n" "$n"
    done
    echo '}'
}

# Stock: corosync's defaults, unless a token was asked for. With hactl the consensus follows the token, as in its table.
seed_totem() {
    local token
    token=$(token_ms)
    if ((!LAB_STOCK)); then
        printf '    token: %d\n    token_coefficient: 0\n    consensus: %d\n' "$token" $((token * 6 / 5))
    elif [[ -n ${HACTL_LAB_TOKEN_MS-} ]]; then
        printf '    token: %d\n    token_coefficient: 0\n' "$token"
    fi
    [[ ! ${HACTL_LAB_BESIDE-} ]] || echo '    seqno_unchanged_const: 2' # an idle token takes a tenth of the machine
}

# The CIB that every host starts with. Fencing comes later, when all are online: so a host that is merely slow at the very
# first boot cannot be fenced for it. dc-deadtime only decides how soon an empty cluster elects its first DC.
seed_cib() {
    cat <<'EOF'
<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.8">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="lab-dc-deadtime" name="dc-deadtime" value="3s"/>
        <nvpair id="lab-have-watchdog" name="have-watchdog" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
EOF
}

cluster_configure() {
    cluster_xml | host_run node1 cibadmin --modify --allow-create --xml-pipe
}

cluster_xml() {
    local host
    echo '<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">'
    cluster_properties | while read -r name value; do
        printf '<nvpair id="lab-%s" name="%s" value="%s"/>' "$name" "$name" "$value"
    done
    echo '</cluster_property_set></crm_config>'
    ((LAB_STOCK)) || cluster_defaults
    echo '<resources>'
    for host in $(lab_nodes); do fence_parameters "$host" "$(bmc_address "$host")" | fence_primitive "fence-$host"; done
    echo '</resources><constraints>'
    for host in $(lab_nodes); do fence_elsewhere "fence-$host" "$host"; done
    echo '</constraints></configuration>'
}

# What a hactl cluster is tuned to. The placement strategy stays at its default: with `utilization`, a host without a stated
# capacity counts as full, and no VM with a size starts.
cluster_properties() {
    if ((LAB_STOCK)); then echo 'stonith-enabled true'; else recommended PROPERTY; fi
    [[ -z ${HACTL_LAB_PROBES-} ]] || echo "hactl-probes $HACTL_LAB_PROBES"
}

cluster_defaults() {
    local name value
    echo '<rsc_defaults><meta_attributes id="lab-rsc-defaults">'
    recommended DEFAULT | while read -r name value; do
        printf '<nvpair id="lab-%s" name="%s" value="%s"/>' "$name" "$name" "$value"
    done
    echo '</meta_attributes></rsc_defaults>'
}

# The cipher suite is explicit: left to itself, ipmitool probes for it and every call waits 10 s.
fence_parameters() { # HOST ADDRESS
    cat <<EOF
ip $2
username $BMC_USER
password $BMC_PASSWORD
lanplus 1
cipher 3
power_wait 0
pcmk_host_list $1
EOF
    ((LAB_HOSTS > 2)) || [[ $1 != node1 ]] || echo 'pcmk_delay_base 5s' # of two hosts that fence each other, node1 wins
}

fence_elsewhere() { printf '<rsc_location id="%s-elsewhere" rsc="%s" node="%s" score="-INFINITY"/>' "$1" "$1" "$2"; } # ID HOST

fence_primitive() { # ID [NVPAIR]: the parameters come from the input
    local id=$1 name value
    printf '<primitive id="%s" class="stonith" type="fence_ipmilan"><instance_attributes id="%s-parameters">' "$id" "$id"
    while read -r name value; do
        printf '<nvpair id="%s-%s" name="%s" value="%s"/>' "$id" "$name" "$name" "$value"
    done
    printf '%s</instance_attributes><operations><op id="%s-monitor" name="monitor" interval="120s" timeout="60s"/></operations>' "${2-}" "$id"
    echo '</primitive>'
}

host_view() { host_run "$1" crm_mon --one-shot --output-as=xml 2>/dev/null; }

online_in() { grep -c '<node name=.* online="true".* pending="false"' || true; } # of a view

cluster_online() { # node1 sees everyone, and a DC
    local xml
    xml=$(host_view node1) && grep -q '<current_dc present="true"' <<<"$xml" && (($(online_in <<<"$xml") == LAB_HOSTS))
}

# Every host sees everyone, so that one that was switched off and on a moment ago is not taken for its former self.
cluster_ready() {
    local host xml
    for host in $(lab_nodes); do
        xml=$(host_view "$host") && (($(online_in <<<"$xml") == LAB_HOSTS)) || return 1
    done
    (($(grep -c '<resource id="fence-node.* role="Started" active="true".* failed="false"' <<<"$xml") == LAB_HOSTS))
}
