# shellcheck shell=bash
# VMs with image files of a case's own making, and what their guests have written. Sourced after lib.sh.
LOCAL=/var/lib/libvirt/images

disk_xml() { # FILE FORMAT TARGET
    printf "<disk type='file' device='disk'><driver name='qemu' type='%s'/><source file='%s'/><target dev='%s' bus='virtio'/></disk>" "$2" "$1" "$3"
}
# make_image HOST FILE FORMAT [OPTION...]: 64 MiB, empty.
make_image() { on "$1" qemu-img create -q -f "$3" "${@:4}" "$2" 64M; }

# writer_xml VM DISK_XML: a tiny guest that appends numbered records to each of its disks. WRITER_PACE has its options (guest/ha_tiny.c).
writer_xml() {
    lab guest xml "$1" --kind tiny --disk none --off 0 | sed "s|</cmdline>| ${WRITER_PACE:-hactl.records=1}&|; s|<emulator>.*|&$2|"
}
add_writer() { # HOST VM DISK_XML [OPTION...]
    writer_xml "$2" "$3" | on "$1" sh -c "cat >/tmp/$2.xml"
    expect 0 on "$1" hactl vm add --xml "/tmp/$2.xml" --allow-local-disk "${@:4}"
}
remove_vm() {
    vm_json --arg vm "$1" 'any(.vms[]; .name == $vm and .managed)' >/dev/null || return 0
    expect 0 hactl vm stop "$1" --force
    forget_snapshots "$1"
    until_true 60 "$1 is removed" hactl vm remove "$1"
}
edit_vm() { # VM SED_SCRIPT
    printf '#!/bin/sh\nsed -i -f /tmp/edit.sed "$1"\n' | on "$ADMIN" sh -c 'cat >/tmp/edit && chmod +x /tmp/edit'
    on "$ADMIN" sh -c 'cat >/tmp/edit.sed' <<<"$2"
    on "$ADMIN" env EDITOR=/tmp/edit hactl vm edit "$1" --allow-local-disk
}

at_rest() { vm_json --arg vm "$1" 'any(.vms[]; .name == $vm and .state == "running" and .move.state == "none")'; }
rests_on() { at_rest "$1" && [[ $(vm_node "$1") == "$2" ]]; }
image_of() { on "$(vm_node "$1")" virsh domblklist "$1" | awk -v disk="$2" '$1 == disk { print $2 }'; } # VM DISK
disk_host() { on "$ADMIN" crm_resource --resource "$1" --meta --get-parameter hactl-disk-host 2>/dev/null | cut -d ' ' -f 1; }
has_disk_host() { [[ $(disk_host "$1") == "$2" ]]; }

acknowledged() { # VM: a line "BOOT NUMBER" for each record
    lab ticks report --json | jq -r --arg vm "$1" '.guests[] | select(.name == $vm) | .boot_ids[] | select(.records)
        | "\(.id) \(range(.records.first; .records.last + 1))"' | sort
}
wrote_more() { (($(acknowledged "$1" | wc -l) > $2)); }
await_writes() { until_true 60 "$1 writes to its disks" wrote_more "$1" "$(acknowledged "$1" | wc -l)"; }

# records_in HOST FILE. A guest only appends, so an image that is in use has at least what was acknowledged before.
# On the file server it is read past the page cache, which may be older than the guest's direct writes.
records_in() {
    local cache=writeback
    if [[ $2 == vms/* ]]; then # an image of the server's Ceph
        ceph_on server rbd export --no-progress "$2" - | tr -d '\0' | sort
        return
    fi
    [[ ! $2 =~ ^/srv/(vms|squash|hactl)/ ]] || cache=none
    # shellcheck disable=SC2016
    on "$1" sh -ec 'trap "rm -f /tmp/records" EXIT; qemu-img convert -U -T "$2" -O raw "$1" /tmp/records
        head -c $((16 + $(du -m /tmp/records | cut -f 1)))M /tmp/records | tr -d "\0"' sh "$2" "$cache" | sort
}
assert_has_records() { # VM DISK FILE: the image that it runs from has the records in FILE
    local image missing
    image=$(image_of "$1" "$2")
    [[ $image != "$1" ]] || image=nbd://storage/$1 # virsh shows only the export's name
    records_in "$(vm_node "$1")" "$image" >"$WORK/written" || fail "$image can't be read"
    missing=$(comm -23 "$3" "$WORK/written" | wc -l)
    ((missing == 0)) || broken "$image on $(vm_node "$1") lacks $missing of $(wc -l <"$3") acknowledged records"
}
# assert_records VM DISK...: the images that it runs from have every record that was acknowledged.
assert_records() {
    local disk
    acknowledged "$1" >"$WORK/acknowledged"
    [[ -s $WORK/acknowledged ]] || fail "$1 has not acknowledged any write"
    for disk in "${@:2}"; do assert_has_records "$1" "$disk" "$WORK/acknowledged"; done
}

# stall_write HOST before|after N: see host/stall.
stall_write() {
    on "$1" sh -c "rm -rf /run/stall && mkdir /run/stall && echo $2 $3 >/run/stall/at && cat >/tmp/stall && install /tmp/stall /usr/local/sbin/cibadmin && sync /usr/local/sbin/cibadmin" <"$CASES/../host/stall"
}
write_is_stalled() { on "$1" test -e /run/stall/reached; }
end_stall() { on "$1" rm -f /run/stall/at /usr/local/sbin/cibadmin; }

# A decoy is somebody else's file that lies where a careless clean-up would hit it.
put_decoy() { on "$1" sh -c "echo 'the only copy' >$2 && truncate -s 64M $2"; }
assert_decoy() { on "$1" grep -qa 'the only copy' "$2" || broken "the file $2 on $1 was deleted, renamed or overwritten"; }
