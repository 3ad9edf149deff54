#!/bin/sh
# What the packages do on a host: when hactl may be removed, and whose hactl.conf stays. Pacemaker's tools are stand-ins.
#   test_packaging.sh SOURCE_DIR
set -eu
source=$1
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
mkdir "$dir/bin"
PATH=$dir/bin:$PATH

fail() {
    echo "FAILED: $1" >&2
    exit 1
}

# stand_in NAME TEXT: a tool that runs TEXT
stand_in() {
    printf '#!/bin/sh\n%s\n' "$2" >"$dir/bin/$1"
    chmod +x "$dir/bin/$1"
}

# pacemaker CIBADMIN_STATUS STANDBY NODE_OF_WEB1
pacemaker() {
    stand_in cibadmin "exit $1"
    stand_in crm_node 'echo pve1'
    stand_in crm_attribute "echo $2"
    stand_in crm_mon "cat <<'XML'
<resources>
  <resource id=\"Fencing\" resource_agent=\"stonith:fence_ipmilan\" role=\"Started\"><node name=\"pve1\" id=\"1\"/></resource>
  <resource id=\"web1\" resource_agent=\"ocf:hactl:vm\" role=\"Started\" active=\"true\" nodes_running_on=\"1\">
    <node name=\"$3\" id=\"1\" cached=\"true\"/>
  </resource>
  <resource id=\"ip\" resource_agent=\"ocf:heartbeat:IPaddr2\" role=\"Started\">
    <node name=\"pve1\" id=\"1\" cached=\"true\"/>
  </resource>
  <resource id=\"web2\" resource_agent=\"ocf:hactl:vm\" role=\"Stopped\" active=\"false\" nodes_running_on=\"0\"/>
</resources>
<node_history>
  <node name=\"pve1\">
  </node>
</node_history>
XML"
}

may() { "$source/packaging/may-remove" 2>"$dir/said" || fail "$1: refused: $(cat "$dir/said")"; }
may_not() {
    if "$source/packaging/may-remove" 2>"$dir/said"; then fail "$1: allowed"; fi
    grep -q "$2" "$dir/said" || fail "$1: said $(cat "$dir/said")"
}

pacemaker 102 off pve1
may 'Pacemaker does not run'
pacemaker 105 off pve2
may 'no VM in the cluster'
pacemaker 0 off pve1
may_not 'a VM runs here' 'running these resources on this host: web1$'
grep -q 'hactl drain pve1' "$dir/said" || fail 'no remedy'
pacemaker 0 on pve1
may_not 'a VM still runs here, in standby' 'running these resources on this host: web1$'
pacemaker 0 off pve2
may_not 'VMs may come' 'may start VMs on pve1'
pacemaker 0 on pve2
may 'drained'
pacemaker 124 off pve2
may_not 'Pacemaker is silent' 'cannot be queried'

install_conf() {
    DESTDIR=$dir/root cmake -D source="$source/packaging/hactl.conf" -P "$source/packaging/install_conf.cmake" >"$dir/said" 2>&1
}
conf=$dir/root/etc/hactl/hactl.conf
install_conf
cmp "$conf" "$source/packaging/hactl.conf"
install_conf
[ ! -e "$conf.new" ] || fail 'an unchanged hactl.conf got a second one'
echo '#mine' >"$conf"
install_conf
[ "$(cat "$conf")" = '#mine' ] || fail 'an edited hactl.conf was overwritten'
cmp "$conf.new" "$source/packaging/hactl.conf"
grep -q 'hactl.conf.new' "$dir/said" || fail 'nothing was said of hactl.conf.new'

# libvirt is reloaded, never restarted, and not asked what moves: a VM that arrives is none of its answers.
mkdir -p "$dir/host/etc/libvirt/hooks/qemu.d" "$dir/host/run/systemd/system"
touch "$dir/host/etc/libvirt/hooks/qemu.d/hactl"
stand_in virsh 'exit 0'
stand_in systemctl "echo \"\$*\" >>'$dir/systemctl'; case \"\$*\" in *virtqemud*) exit 3 ;; esac"
"$source/packaging/load-hook" "$dir/host"
grep -qx 'reload libvirtd.service' "$dir/systemctl" || fail 'libvirtd was not reloaded'
if grep -E 'restart|reload virtqemud' "$dir/systemctl"; then fail 'load-hook did more than a reload'; fi

# libvirt kills every running domain for which the hook fails when libvirtd starts ("reconnect").
hook() { # OPERATION
    echo '<domain/>' | sh "$dir/hook" web "$1" begin - 2>"$dir/said"
}
sed "s,/usr/sbin/hactl-hook,$dir/bin/hactl-hook," "$source/agent/hook/qemu.d/hactl" >"$dir/hook"
stand_in logger "echo \"\$*\" >>'$dir/logged'"
stand_in hactl-hook "echo \"\$2\" >>'$dir/called'; exit 127"
for operation in reconnect start started stopped release attach; do
    hook "$operation" || fail "a program that can't run fails $operation"
done
[ ! -e "$dir/called" ] || fail "the program was called for $(tr '\n' ' ' <"$dir/called")"
for end in 'exit 127' 'exit 126' 'kill -SEGV $$' 'kill -KILL $$' 'trap "" TERM; while :; do sleep 1; done'; do
    stand_in hactl-hook "$end"
    hook prepare || fail "a program that ends with '$end' holds a start up"
done
[ "$(grep -c 'reinstall hactl' "$dir/logged")" = 5 ] || fail 'the log does not say that starts are not checked'
stand_in hactl-hook 'echo no >&2; exit 1'
if hook prepare; then fail 'a refusal is lost'; fi
grep -qx no "$dir/said" || fail 'the reason of a refusal is lost'

# libvirt-guests.service shuts down what this virsh lists; with its answer goes the status of the real one.
ours=11111111-2222-3333-4444-55555555555a
other=99999999-2222-3333-4444-555555555555
stand_in virsh "[ \"\$*\" != '-c odd list --uuid' ] || exit 3; case \"\$*\" in *list*) printf '$ours\\n$other\\n\\n';; *) echo \"\$*\";; esac"
guests_virsh() { PATH=$source/packaging/libvirt-guests:$PATH HACTL_PLACES=$dir/places virsh "$@"; }
[ "$(guests_virsh list --uuid)" = "$ours
$other" ] || fail 'without a cluster a VM is not listed'
printf 'boot x\nself node1\nvm %s here web1 node1\ndisk %s\n' 11111111-2222-3333-4444-55555555555A "$other" >"$dir/places"
for words in 'list --uuid' 'list --uuid --persistent' '-c qemu:///system list --uuid'; do
    # shellcheck disable=SC2086
    [ "$(guests_virsh $words)" = "$other" ] || fail "virsh $words: $(guests_virsh $words)"
done
[ "$(guests_virsh shutdown "$other")" = "shutdown $other" ] || fail 'a command does not reach virsh'
if guests_virsh -c odd list --uuid; then fail 'a failure of virsh is lost'; fi

# Both are stopped before libvirt-guests: what can move has moved then.
for unit in hactl-handover.service resource-agents-deps.target.d/hactl.conf; do
    grep -q '^After=.*libvirt-guests\.service' "$source/packaging/systemd/$unit" || fail "$unit: no order against libvirt-guests"
done

# Pacemaker that ends for the fencing which its host has just come back from: started again, once.
after_pacemaker() { # STATUS SECONDS_SINCE_BOOT
    stand_in ps "echo '    $2'"
    printf '%s\n' active deactivating failed >"$dir/corosync" # each query takes a line; a start that comes too early records the rest
    stand_in systemctl "if [ \$1 = is-active ]; then head -n 1 $dir/corosync; sed -i 1d $dir/corosync; else echo \"\$*\" | cat - $dir/corosync >>$dir/units; fi"
    EXIT_STATUS=$1 HACTL_RUN_DIR=$dir/run "$source/packaging/after-pacemaker" >/dev/null || fail "after-pacemaker $*: status $?"
}
rm -f "$dir/units"
after_pacemaker 0 20
after_pacemaker 100 3600
[ ! -e "$dir/units" ] || fail "Pacemaker is started again where it was stopped, or fenced while its host lived on"
after_pacemaker 100 20
after_pacemaker 100 40
[ "$(cat "$dir/units")" = '--no-block start pacemaker.service' ] || fail "Pacemaker is started again: $(cat "$dir/units")"
rm "$dir/units" "$dir/run/pacemaker-again"
SBD_DELAY_START=no after_pacemaker 100 200
[ ! -e "$dir/units" ] || fail "Pacemaker is started again long after the boot"
SBD_DELAY_START=109 after_pacemaker 100 200
[ -e "$dir/units" ] || fail "sbd's start delay counts against the time since the boot"
