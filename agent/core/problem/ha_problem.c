/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/problem/ha_problem_private.h"

static const HaProblem cluster[] = {
    {"not-set-up", STATUS, 0, "the cluster is not set up yet",
        "The cluster has never had quorum, so it cannot run VMs yet. Run 'hactl join HOST' on each host that has not "
        "joined. A host that is only starting up shows this for a moment."},
    {"no-cluster", CHECK, 0, "the cluster is not set up yet",
        "This host is in no cluster, or its cluster has never had quorum, so all other checks are skipped. Run 'hactl "
        "init' on the first host and 'hactl join HOST' on the others."},
    {"no-quorum", STATUS, 0, "there is no quorum",
        "This host and the hosts that it can reach have too few votes, so they cannot fence, recover or migrate. Bring "
        "the other hosts back, or repair the network between them."},
    {"no-leader", STATUS, 0, "there is no leader",
        "No hactld is making decisions for the cluster, so drains and migrations wait. Pacemaker still recovers VMs. "
        "If this lasts more than a few seconds, read 'journalctl -u hactld'."},
    {"shutdown", STATUS, 0, "the cluster is shutting down, or starting again",
        "'hactl shutdown' is stopping the VMs and the hosts, or power is back and the VMs have not all been started "
        "yet. The message says what the cluster is waiting for. 'hactl shutdown --cancel' ends a shutdown, and "
        "'hactl shutdown --resume' ends the wait for a host or for storage."},
    {"disarmed", STATUS, 0, "the cluster is disarmed",
        "An admin has suspended fencing and recovery, so the VMs of a host that fails now stay down. Run 'hactl arm' "
        "when the work is done."},
    {"halted", STATUS, 0, "Pacemaker is not managing VMs",
        "Maintenance mode is on, stop-all-resources is set, or fencing is enabled without any fence device. No VM is "
        "started or recovered. Run 'hactl config unset NAME' for the property, or add a fence device."},
    {"capacity", STATUS, 0, "a host failure would leave VMs down",
        "If a host failed, the others could not run all of its VMs. 'hactl capacity' shows which VMs and why. Add "
        "memory or a host, stop VMs, or relax the rules that restrict them."},
    {"overloaded", STATUS | CHECK, 10, "the cluster is too small for its load",
        "The VMs have used 90 % of all cores for five minutes, or the hosts together are out of memory. No placement "
        "cures that, so load balancing makes only migrations that clearly help, for the higher tiers first. Stop VMs, "
        "or add a host."},
    {"oversize", CHECK, 0, "the cluster is larger than supported",
        "The cluster has more hosts, VMs or pools than hactl was measured with. It keeps working, but failovers and "
        "drains take longer, and hactl refuses to enlarge it unless you override the limit. Move VMs to a second "
        "cluster, or put the images of several VMs into one directory."},
    {"property-unread", STATUS | CHECK, 2, "a cluster property has an invalid value",
        "A cluster property that hactl reads has a value that cannot be parsed, so a fallback value applies. Correct "
        "it with 'hactl config set'."},
    {0},
};

static const HaProblem hosts[] = {
    {"node-lost", STATUS, 0, "a host is lost",
        "The host left the cluster without shutting down, and its VMs restart elsewhere only after it has been fenced. "
        "If fencing fails, repair the fence device. Run 'hactl fence confirm HOST' only after you have verified that "
        "the host is powered off: otherwise its VMs may run twice."},
    {"node-offline", STATUS, 0, "a host is offline",
        "The host was shut down or fenced, or has never joined, so the cluster lacks its capacity and its vote. Start "
        "the host, and corosync and Pacemaker on it."},
    {"node-maintenance", STATUS, 0, "a host is in maintenance mode",
        "Pacemaker does not start, stop or monitor VMs on this host. Delete the node attribute maintenance when the "
        "work is done."},
    {"drain-partial", STATUS, 0, "a drain is partial",
        "Some VMs cannot leave the host, so it is not ready for maintenance. 'hactl drain HOST --dry-run' shows what "
        "blocks each VM. The drain continues by itself when the cause is gone."},
    {"hardware", STATUS, 0, "a host's hardware is degraded or failing",
        "A sensor, a monitoring system or an admin has raised an alert. A degraded host receives VMs only as a last "
        "resort, and a failing one is evacuated. 'hactl health HOST' shows all alerts."},
    {"alert-muted", STATUS | CHECK, 2, "a critical hardware alert is muted",
        "hactl ignores a muted alert: it does not evacuate the host for it, and may place VMs there. "
        "'hactl alert unmute HOST' ends the mute, and 'hactl alert mute HOST --for 2h' makes it end by itself."},
    {"host-full", STATUS | CHECK, 2, "a host's own disk is full",
        "/var/lib or /var/log is almost full. Pacemaker, libvirt and hactl cannot work without free space, and hactl "
        "moves no VM to the host. Delete files, or shrink the journal."},
    {"next-boot", STATUS | CHECK, 60, "a host's setup will not survive a reboot",
        "Something that VMs need was set up by hand and will be missing after a reboot: a mount that is not in "
        "/etc/fstab, an iSCSI login, or a network or daemon that does not start automatically. Make it permanent."},
    {"handover", STATUS | CHECK, 30, "a reboot would kill VMs",
        "A systemd unit that migrates the VMs away at shutdown is inactive, so systemd would kill them. Run 'systemctl "
        "enable --now hactl-handover.service' on the host."},
    {"guard", STATUS | CHECK, 30, "the start guard's service is not running",
        "hactl-guard tells the other hosts which VMs run here when libvirt does not respond, and notices a host that "
        "returns while it is being fenced. Run 'systemctl start hactl-guard.service' on the host."},
    {"clock", STATUS | CHECK, 2, "a clock is wrong",
        "A wrong clock makes logs hard to compare and can make certificates appear invalid. 'hactl check' warns above "
        "2 s and 'hactl status' from 30 s; a day is an error. Run chrony or systemd-timesyncd on every host."},
    {"host-copied", STATUS | CHECK, 60, "two hosts have the same identity",
        "Cloned hosts have the same iSCSI initiator name or NVMe host name, so the storage treats them as one and may "
        "disconnect disks. An equal machine-id is only a note. Drain one host, give it a new name, and reboot it."},
    {"look", STATUS | CHECK, 60, "a host check timed out",
        "One of hactld's periodic checks hangs, so its problems may go unreported. Look for hung storage or devices in "
        "'journalctl -k', then restart hactld."},
    {0},
};

static const HaProblem daemons[] = {
    {"hactld-away", CHECK, 0, "cannot query hactld",
        "hactld on this host is not responding, so the other hosts' reports and most periodic checks are missing. Run "
        "'systemctl status hactld', and start it."},
    {"no-hactld", STATUS, 0, "hactld is not reporting",
        "The host is online, but the states of its VMs are unknown, and none migrates to or from it. Start hactld "
        "there. If it is running, look for packet loss with 'hactl check'."},
    {"hactld-silent", CHECK, 0, "a host is not reporting",
        "The host is online in Pacemaker, but its hactld sends no reports, so no VM migrates to or from it. Run "
        "'systemctl status hactld' on that host."},
    {"version", CHECK, 0, "versions differ",
        "The hosts run different versions of hactld, which is normal during an upgrade. New features may not work "
        "until every host has the same version."},
    {"definitions-missing", CHECK, 0, "definitions are missing",
        "The host has not received all VM definitions, and cannot start those VMs. It normally fetches them by itself. "
        "If this persists, check its free space and 'journalctl -u hactld'."},
    {"hactl-conf", STATUS | CHECK, 2, "hactl.conf has an invalid line",
        "A line of /etc/hactl/hactl.conf has an unknown key or section, or an invalid value, so it may not have the "
        "intended effect. Correct the line; see hactl.conf(5)."},
    {"hactl-conf-differs", STATUS | CHECK, 2, "hosts have different settings",
        "The [drain] or [migration] settings in hactl.conf differ between hosts, so migrations behave differently "
        "depending on the leader and the source host. Use the same settings everywhere."},
    {"agent", STATUS | CHECK, 60, "the resource agent cannot run",
        "The program with which Pacemaker manages VMs is damaged or lacks a library. The host's VMs keep running, but "
        "cannot be started, stopped or migrated. Finish any package upgrade, then reinstall hactl."},
    {"hook", STATUS | CHECK, 60, "the libvirt hook cannot run",
        "Without hactl's hook, libvirt accepts 'virsh start' for a VM that is running elsewhere, which corrupts its "
        "disks. Reinstall hactl on the host, and reload libvirtd."},
    {"notify", CHECK, 0, "a notifier cannot run",
        "A program in /etc/hactl/notify.d cannot run, so you miss the events that it would send. Repair it, then run "
        "'hactl notify test'."},
    {"no-libvirt", STATUS, 0, "hactld cannot connect to libvirt",
        "The host's VMs cannot be monitored, started or migrated until libvirt responds. Run 'systemctl status "
        "libvirtd' on that host."},
    {"libvirt-away", CHECK, 0, "cannot query libvirt",
        "libvirt on this host is not responding, so no VM can be started or migrated here. Start libvirtd or "
        "virtqemud."},
    {"libvirt-guests", STATUS | CHECK, 30, "libvirt-guests stops VMs of the cluster",
        "libvirt-guests.service has not loaded hactl's drop-in, so stopping the unit shuts down or saves the cluster's "
        "VMs. Run 'systemctl daemon-reload'. Do not stop or disable the unit before the problem is gone."},
    {"libvirt-autostart", CHECK, 0, "libvirt autostarts a cluster VM",
        "libvirt starts the VM when this host boots, even if it is running elsewhere, and two copies corrupt its "
        "disks. Run 'virsh autostart --disable VM'."},
    {"libvirt-locks", CHECK, 0, "no lock manager",
        "libvirt does not lock disks, so only hactl's hook refuses a second start of a VM. For images on a shared file "
        "system, set lock_manager in /etc/libvirt/qemu.conf."},
    {0},
};

static const HaProblem vms[] = {
    {"vm-down", STATUS, 0, "a VM should be running but is not",
        "No host runs the VM, and hactl knows no reason. This is normal for a moment during a start. If it persists, "
        "see 'hactl vm show VM' and 'crm_mon -1'."},
    {"vm-unmet", STATUS, 0, "a VM cannot be started or stopped",
        "The VM is not in the requested state, and the message says why: for example a failed start, a locked image, a "
        "host that is not fenced yet, or no suitable host. Remove that cause."},
    {"action-failed", STATUS, 0, "an action on a VM failed",
        "Pacemaker has recorded a failed operation, and may avoid that host for the VM. Fix the cause, then start the "
        "VM, or clear the failure with 'crm_resource --cleanup -r VM'."},
    {"vm-crashed", STATUS, 0, "a VM has crashed",
        "libvirt reports the domain as crashed, so the guest is not running. Look for the cause in "
        "/var/log/libvirt/qemu on the VM's host."},
    {"vm-paused", STATUS, 0, "a VM is paused",
        "The guest is frozen, for example by 'virsh suspend', and serves no requests. Run 'hactl vm resume VM'."},
    {"vm-unknown", STATUS, 0, "a VM's state is unknown",
        "hactld or libvirt on the VM's host is not reporting. The VM may well be running, but hactl cannot migrate it. "
        "Start both daemons there, unless the host is lost and about to be fenced."},
    {"vm-copies", STATUS, 0, "a VM is running on several hosts",
        "Two copies of the VM write to the same disks and corrupt them. Immediately run 'virsh destroy VM' on the host "
        "where 'crm_mon -1' does not show the VM, then check the guest's file systems."},
    {"vm-unprotected", STATUS | CHECK, 2, "a stopped VM was started outside the cluster",
        "After 'hactl vm stop', the VM was started with virsh. The cluster does not recover it, and Pacemaker stops it "
        "at its next probe. Run 'hactl vm start VM', which does not restart the guest."},
    {"vm-differs", STATUS, 0, "a VM was changed outside the cluster",
        "The running domain differs from the cluster's definition, so the change is lost at the next start. Make the "
        "same change with 'hactl vm edit VM', or undo it with virsh."},
    {"definition-stale", STATUS | CHECK, 5, "a VM's definition names outdated disk images",
        "The definition was not updated within 15 s of a snapshot or block job, so the next start would use the old "
        "images and lose data. hactl raises an alarm event, and refuses a restart and an unforced stop. Leave the VM "
        "running, and fix the cause or enter the current images with 'hactl vm edit VM'."},
    {"overlay-unknown", STATUS | CHECK, 30, "a VM's next start would be refused",
        "The definition is older than a snapshot or a storage move, or a leftover overlay could pass for newer data. "
        "Once the VM has stopped, hactl may be unable to tell which image is the newest. While the VM is running, run "
        "'hactl snapshot rescan VM', which goes by the images that it writes to."},
    {"job-interrupted", STATUS, 0, "a job was interrupted",
        "A long command did not complete, for example because its host failed. 'hactl job show ID' shows its log and "
        "the "
        "files that it has left. 'hactl job resume ID' completes it, and 'hactl job cancel ID' cleans up and dismisses "
        "it."},
    {"snapshot-unfinished", STATUS | CHECK, 2, "a snapshot command was interrupted",
        "The VM has all its data and can fail over, but you cannot revert to this snapshot or take another one. Run "
        "'hactl snapshot delete VM NAME'. After an interrupted revert in an RBD pool, the VM cannot start until you "
        "repeat the revert."},
    {"guest-ill", STATUS, 0, "a guest has stopped responding",
        "The guest has panicked, or no longer passes its group's health probe. Check its console. To restart it, run "
        "'hactl vm restart VM --force'."},
    {"guest-silent", STATUS, 0, "a guest has never responded",
        "The guest has not passed its group's health probe since it started: either it did not boot, or it does not "
        "run the probed service. Start that service, or change the group's probe."},
    {"uefi-shared", STATUS | CHECK, 2, "two VMs share a UEFI variables file",
        "Starting either VM may overwrite the other's boot entries and Secure Boot keys. This usually follows cloning. "
        "Remove <nvram> from the clone's definition, and restart it."},
    {0},
};

static const HaProblem definitions[] = {
    {"vm-definition", CHECK, 0, "a VM definition has a risky setting",
        "A VM in the cluster has a setting that 'hactl vm add --check FILE' warns about, and that may prevent "
        "migration or recovery. Change it with 'hactl vm edit VM'."},
    {"definition", VM_ADD, 0, "the definition is refused",
        "The file is not a libvirt domain definition that hactl can use: for example, it has no memory size, or names "
        "a "
        "volume that no libvirt storage pool on this host has. Correct it as the message says."},
    {"template", VM_ADD, 0, "the definition is a template",
        "The definition still contains a placeholder, so it is refused. Expand the template, and add the result."},
    {"host-lacks", STATUS | VM_ADD, 0, "a host lacks something that a VM needs",
        "The host does not have a file, network, device, machine type or other resource that the definition names, so "
        "the VM cannot run there. Provide it, or change the definition."},
    {"unmigratable", VM_ADD, 0, "libvirt cannot migrate the VM",
        "A device or setting, such as a virtiofs share or 3D acceleration, rules out live migration, so a drain cannot "
        "move the VM. Remove it, or set evacuation=live-or-restart in the VM's group."},
    {"host-device", VM_ADD, 0, "the VM uses a device of its host",
        "A passed-through device rules out live migration. Detach it, give a network card a <teaming> partner, or set "
        "evacuation=live-or-restart in the VM's group."},
    {"usb", VM_ADD, 0, "the VM uses a USB device",
        "The VM can run only on hosts that have such a device. Plug one into every host, or set startupPolicy=optional "
        "on the device."},
    {"pci", VM_ADD, 0, "the VM uses a PCI device",
        "The VM can run only on hosts that have a device with the recorded vendor and device ID at that address. "
        "Without a record it gets whatever device is there. To record a host's device, run 'hactl vm set VM "
        "--accept-pci' on that host."},
    {"file", VM_ADD, 0, "the VM needs a file on its host",
        "The definition names a file, such as a kernel, and the VM can run only on hosts that have it. Copy the file "
        "to every host."},
    {"media", VM_ADD, 0, "the VM uses a CD image or read-only disk",
        "The VM can run only on hosts that have this file. Copy it to every host, or eject it and remove it from the "
        "definition."},
    {"device-name", VM_ADD, 0, "a disk's device name is not persistent",
        "A name such as /dev/sdb may mean another disk on another host or after a reboot, and the VM is then not "
        "started. Use the name in /dev/disk/by-id."},
    {"filesystem", VM_ADD, 0, "libvirt does not treat the file system as shared",
        "libvirt refuses to migrate the VM live, although it can be recovered on another host. Add the directory to "
        "shared_filesystems in qemu.conf, or use NFS, CephFS, GFS2 or a network disk."},
    {"secret", VM_ADD, 0, "a disk needs a libvirt secret",
        "libvirt stores secrets separately on each host, and the VM cannot start without its secret. Define it with "
        "the same UUID on every host."},
    {"nvram", VM_ADD, 0, "the VM has UEFI variables",
        "The variables are stored on the VM's host. hactl keeps the newest copy on every host and starts the VM with "
        "it, so there is nothing to do."},
    {"tpm-state", VM_ADD, 0, "the VM has TPM state",
        "hactl copies the state to every host, unless it is not persistent or has a <source> on one host only. It can "
        "then be lost, and BitLocker or LUKS asks for the recovery key. Remove that setting."},
    {"genid", VM_ADD, 0, "the generation ID is empty",
        "hactl assigns a permanent ID, derived from the VM's UUID, so that it is the same on every host. There is "
        "nothing to do."},
    {"machine", VM_ADD, 0, "the machine type is an alias",
        "An alias such as q35 changes its meaning with each QEMU release, so hactl stores this host's versioned name. "
        "Add the VM on the host with the oldest QEMU, so that all hosts can run it."},
    {"vm-processor", CHECK, 0, "a VM's CPU mode limits migration",
        "With host-passthrough or host-model, the VM may be unable to migrate to a host with another CPU. If the "
        "hosts' CPUs differ, run 'hactl vm set VM --cpu=cluster'."},
    {"huge-pages", VM_ADD, 0, "the VM uses huge pages",
        "The VM can run only on hosts that have reserved enough huge pages. Set vm.nr_hugepages on every host that may "
        "run it."},
    {"pinning", VM_ADD, 0, "the VM is pinned to CPUs or NUMA nodes",
        "The VM can run only on hosts that have CPUs and NUMA nodes with those numbers. Remove the pinning, or use "
        "hosts with the same topology."},
    {"on-poweroff", VM_ADD, 0, "the VM restarts when it is shut down",
        "With <on_poweroff> set to restart, the VM stops only when it is forcibly powered off. Set it to destroy."},
    {"on-reboot", VM_ADD, 0, "the VM is set to stop at a reboot",
        "virt-install sets <on_reboot> like this for an installation. The cluster overrides it, but outside the "
        "cluster a reboot stops the VM. Set it to restart."},
    {"graphics-address", VM_ADD, 0, "the console listens on one host's address",
        "The VM cannot run on any other host. Listen on 127.0.0.1, or on 0.0.0.0 with a password or a firewall."},
    {"graphics-port", VM_ADD, 0, "the console has a fixed port",
        "The VM cannot run on a host where another VM uses that port. Use autoport, or give each VM in the cluster its "
        "own port."},
    {"listen-address", VM_ADD, 0, "a device listens on one host's address",
        "A serial port or similar device is bound to an address that only one host has, so the VM cannot run "
        "elsewhere. Listen on 127.0.0.1, or on 0.0.0.0 behind a firewall."},
    {"listen-port", VM_ADD, 0, "a device listens on a fixed port",
        "The VM cannot run on a host where another VM uses that port. Give each VM in the cluster its own port, or use "
        "a pty and 'hactl vm console VM'."},
    {0},
};

static const HaProblem storage[] = {
    {"storage-lost", STATUS, 0, "a host cannot reach a pool",
        "VMs with disks in the pool cannot run on this host, and those that are running there may hang. Check the "
        "mount and the connection. 'hactl pool list' shows which hosts reach the pool."},
    {"storage-warns", STATUS, 0, "a pool is full, slow, read-only or the wrong one",
        "The pool responds, but VMs on it may be paused, slow or unable to start on this host. 'hactl pool list' shows "
        "each host's state. Free some space, or repair the mount."},
    {"storage-slow", STATUS | CHECK, 10, "a pool is slow for all hosts",
        "Requests to the pool are delayed on every host, so the bottleneck is the storage server or its own network "
        "link. "
        "Load balancing migrates no VM for this. Reduce the load, or move disks elsewhere with 'hactl storage move'."},
    {"pool-setup", STATUS | CHECK, 10, "a host cannot set up a named pool",
        "The host cannot mount a pool that was added with 'hactl pool add', sees other storage at its path, or cannot "
        "remove a pool that the cluster no longer has. Remove the cause that the message names. hactld retries every "
        "10 s."},
    {"drbd-split", STATUS | CHECK, 30, "an LVM pool is on a DRBD device that could split",
        "With DRBD's present settings the hosts can see different data, and a VM that fails over or migrates loses "
        "writes. Every connection needs protocol C, and either fencing resource-and-stonith or, with DRBD 9, quorum "
        "majority. hactl reads the settings with 'drbdsetup show', and reports this also if it cannot."},
    {"storage-disputed", STATUS, 0, "hosts have different storage under one name",
        "A VM that is recovered on another host would find no disk there, or an old one. Mount the same storage at "
        "that path on all hosts."},
    {"storage-hangs", STATUS | CHECK, 1, "a VM's disk I/O hangs",
        "The VM's host has lost a pool, so the guest's disk requests do not complete, and it cannot migrate live. "
        "Restore the connection. The group's on_storage_loss decides whether the VM waits or is restarted elsewhere. "
        "If a copy, merge or backup only saturates the storage, the VM waits for as long as data still moves."},
    {"vm-io-error", STATUS, 0, "a VM is paused on an I/O error",
        "QEMU paused the guest because its storage failed or is full. Restore the storage, then run 'hactl vm resume "
        "VM'. A VM whose host has lost its NFS locks cannot be resumed. It is restarted, unless its group has "
        "on_storage_loss=wait."},
    {"backup-overdue", STATUS | CHECK, 30, "a VM's backup is overdue",
        "The VM's group has backup_every_h, and the VM has no backup, or its last one is too old. This is also "
        "reported "
        "for a host on which hactl-backup.timer is off. 'hactl job list' shows the backups that have failed."},
    {"disk-shared", STATUS, 0, "two VMs use the same disk",
        "A VM writes to a disk that another VM also uses, which corrupts it. Stop one of them, and give it its own "
        "disk with 'hactl vm edit VM'."},
    {"disk-used", STATUS | CHECK, 5, "a host writes to a VM's disk",
        "A host itself uses the disk, for example as a mount, as swap or in a RAID array. Two writers corrupt it, so "
        "no host starts the VM until you release the disk there. If the host only reads it, this is a note."},
    {"disk-gone", STATUS | CHECK, 30, "a running VM's disk image is missing",
        "The image was deleted, renamed or replaced while QEMU has it open. What the VM writes is lost when it stops, "
        "and hactl does not move it. Leave the VM running, and restore the image as the message says."},
    {"clone-order", STATUS | CHECK, 2, "a constraint between a clone and VMs prevents live migration",
        "A mandatory order from a clone, such as a GFS2 mount, to a VM can turn a migration into a restart. With an "
        "optional one, the unmount does not wait for the migration, or Pacemaker gets stuck. Use only a mandatory "
        "'stop the VM, then stop the clone' with symmetrical=false; for a file system, 'hactl pool add NAME --clone "
        "CLONE' maintains that. Also reported if such a pool's clone is gone."},
    {"nfs-mount", STATUS | CHECK, 30, "an NFS mount delays or endangers recovery",
        "A soft mount can corrupt images, and NFSv3 locks can keep a failed host's VMs down until that host has booted "
        "again. Mount with hard and vers=4.2. Notes report locks that are local to a host, and whether recovery has to "
        "wait for the server's lease."},
    {"image-locks", STATUS | CHECK, 30, "a failover waits for image locks",
        "A note for each shared file system other than NFS that holds VM disks. It says how long the VMs of a failed "
        "host wait for the end of that host's locks. An SMB mount without the options nobrl and hard is a warning. "
        "GFS2 or OCFS2 on a host whose DLM cannot confirm a fencing is an error."},
    {"rbd-login", CHECK, 0, "a host cannot use its Ceph client",
        "Ceph rejects the client's key, the host cannot use the type of the key, the client lacks a capability for the "
        "pool, or the monitors or OSDs do not respond. VMs with RBD disks cannot start on that host or migrate to it. "
        "To give all hosts a new key, repeat 'hactl pool add' with --keyring."},
    {"rbd-blocklist", CHECK, 0, "a Ceph client cannot take over a failed host's RBD images",
        "After a failover, QEMU has to blocklist the failed host in order to break its lock on the image. If the Ceph "
        "client may not do that, the VM gets I/O errors. Give the client the monitor capability \"profile rbd\"."},
    {"gluster-cache", STATUS | CHECK, 10, "a GlusterFS mount prevents migrations",
        "By default a GlusterFS client caches a file's size for a second. If a qcow2 image grows in the last second of "
        "a migration, the target misses that part, and the writes in it are lost. hactl refuses such a migration. "
        "Mount the volume with attribute-timeout=0 on every host. Other FUSE file systems get a note, because hactl "
        "cannot read their settings."},
    {"firmware-unreplicated", STATUS | CHECK, 2, "UEFI variables or TPM state are not replicated",
        "The files are too large or unreadable, so a failover would start the VM with an older copy, or with none. "
        "Keep them on shared storage."},
    {"local-disk", CHECK | VM_ADD, 30, "a VM has a local disk",
        "Only one host can reach the disk, so the VM stays down if that host fails, and migrates only with "
        "--copy-storage. Move the disk to shared storage with 'hactl storage move', or add the VM with "
        "--allow-local-disk."},
    {"vm-local-disk", CHECK, 0, "a VM has a local disk",
        "The definition names an image on local storage, so the VM cannot be recovered on another host. Move the disk "
        "to shared storage with 'hactl storage move'."},
    {"too-many-pools", STATUS | CHECK, 2, "too many pools to monitor",
        "The VMs use more pools than a host can monitor. VMs on the remaining pools cannot be moved, and "
        "on_storage_loss does not act for them. Put the images of several VMs into one directory."},
    {0},
};

static const HaProblem networks[] = {
    {"uplink", STATUS | CHECK, 5, "a network has no uplink",
        "A bridge or interface has no working uplink on this host, but has one on another. VMs here are cut off, and "
        "hactl moves none that needs it here. Repair the link, and drain the host meanwhile."},
    {"mtu", STATUS | CHECK, 15, "a bridge's MTU is too small for VMs",
        "VMs with a larger MTU are not migrated live to this host, and lose large packets if they are started on it. "
        "Raise the MTU of the bridge's interface, also in the host's network configuration."},
    {"tap", STATUS | CHECK, 15, "a VM's network interface is detached from its bridge",
        "The VM is running but unreachable on that network, typically after the host's networking was restarted. "
        "Attach the interface to the bridge again, or migrate the VM."},
    {"vm-unheard", STATUS | CHECK, 2, "the network has not learned a VM's new location",
        "Since a migration, the source host has seen no traffic from the VM's new location, so it may be unreachable. "
        "Ping from inside the guest. If that does not help, check spanning tree and VLANs on the switch."},
    {"mac", STATUS | CHECK | VM_ADD, 2, "two VMs have the same MAC address",
        "On the same network, both VMs lose their connections. Remove <mac> from one definition, and restart that VM. "
        "For a new definition, this id is a note that an interface has no <mac>, and that hactl assigns a permanent "
        "one."},
    {"network", VM_ADD, 0, "the VM needs a libvirt network",
        "The VM can run only on hosts where that network is active. Start it on every host, and mark it for "
        "autostart."},
    {"rule-violated", STATUS | CHECK, 2, "a hard placement rule is violated",
        "A recovery, an evacuation from failing hardware, a host's shutdown and --suspend-rules take priority over "
        "these rules. hactl restores them by live migration as soon as a host can take the VMs. 'hactl events' shows "
        "whether such a migration has failed."},
    {"only-on", STATUS | CHECK, 2, "a VM runs on a host that a soft rule excludes",
        "only_on and not-on rules are preferences unless they are hard, so a migration, a drain or a recovery "
        "can put a VM on another host. Migrate it back. If a license depends on the hosts, make the rule hard."},
    {"vm-network", CHECK, 0, "a network does not start automatically",
        "A libvirt network that a VM needs is not marked for autostart, so the VM cannot run on this host after a "
        "reboot. Run 'virsh net-autostart NETWORK'."},
    {0},
};

static const HaProblem migration[] = {
    {"move-blocked", STATUS, 0, "a VM should migrate but cannot",
        "The VM stays on its host, which holds up a drain, an evacuation, a return or the repair of a hard rule. "
        "'hactl explain VM' shows what blocks "
        "it. The VM migrates without another command once that has been resolved."},
    {"move-failed", STATUS, 0, "a migration failed and will be retried",
        "The VM keeps running on the source host. If the retries also fail, fix the error that the message and 'hactl "
        "migrate history' show."},
    {"move-held", STATUS, 0, "a VM is held on its host against a constraint",
        "A Pacemaker constraint would move the VM to a host that is being emptied or cannot take it, or would at once "
        "repeat a migration that has just failed. hactl holds the VM where it is until that changes, or until the next "
        "retry is due. The VM is still protected, and can be drained or "
        "evacuated. Remove the constraint that the message names if you no longer need it."},
    {"move-lost", STATUS, 0, "a migration did not finish",
        "The target host went offline, or the VM was told to stop, before the migration completed. If the VM should be "
        "running, Pacemaker recovers it, which may restart the guest. Follow it with 'crm_mon -1'."},
    {"vm-held", STATUS | CHECK, 2, "a VM is held paused after an interrupted migration",
        "The migration broke off at the last moment, and the VM may be running on the target, so resuming it could run "
        "it twice. Make libvirt on the target respond, or have the target fenced."},
    {"vm-postcopy-broken", STATUS, 0, "a post-copy migration was interrupted",
        "The guest's memory is split between two hosts, and destroying either domain loses it. Restore the network. "
        "Only if the guest then stays frozen for minutes, destroy the domain on the target to restart the VM."},
    {"vm-busy", CHECK, 10, "a VM is temporarily unable to migrate",
        "The VM is being backed up, or a disk is being copied. There is nothing to do: a drain waits for that to "
        "finish."},
    {"libvirt-peer", CHECK, 0, "a host is unreachable for migration",
        "This host cannot connect to libvirt on the other host, so no VM can migrate there. Check that libvirt "
        "listens, that its port is open, and the certificates with 'hactl pki show'."},
    {"certificates", STATUS | CHECK, 30, "a certificate is expiring or unusable",
        "A certificate is invalid, cannot be renewed, or expires within 180 days (an error within 60), or libvirt does "
        "not listen for the other hosts. Migrations then fail, and so may starts. See 'hactl pki show'. hactld renews "
        "hactl's own certificates; after replacing others, run 'hactl pki keep'."},
    {"memory-clear", CHECK, 0, "migration traffic is not encrypted",
        "libvirt's connection uses TLS, but QEMU sends the guest's memory unencrypted, so it can be read on the "
        "network. Run 'hactl pki init', or configure your own certificates and set encrypt=yes in hactl.conf."},
    {"migration-ports", STATUS | CHECK, 30, "the migration ports are blocked or in use",
        "No VM can migrate live to a host whose migration ports are unavailable. Open TCP ports 49152-49215 between "
        "the hosts, or raise migration_port_max in qemu.conf."},
    {"migration-network", STATUS | CHECK, 10, "a host is not in the migration network",
        "The host has no address in the migration network, or none is configured on it, so migrations compete with "
        "corosync on the cluster network. Correct network= in its hactl.conf."},
    {"processor", STATUS | CHECK | VM_ADD, 600, "a host's CPU lacks features that VMs use",
        "Those VMs cannot migrate live to the host. For a new definition, this id is a note that its CPU mode needs "
        "identical hosts. Run 'hactl vm set VM --cpu=cluster', then restart the VM."},
    {"host-uuid", STATUS | CHECK, 60, "two hosts have the same system UUID",
        "libvirt treats both as one host, and refuses migrations between them. Set a new host_uuid in "
        "/etc/libvirt/libvirtd.conf on one of them, and restart libvirtd."},
    {"postcopy", CHECK, 60, "a host does not support post-copy",
        "QEMU on the host may not use userfaultfd, so a migration that needs post-copy to finish is aborted instead. "
        "Set vm.unprivileged_userfaultfd to 1 with sysctl, and in a file in /etc/sysctl.d."},
    {"transport", CHECK, 60, "a migration transport is not available on every host",
        "A migration policy asks for RDMA or zstd, but a host has no RDMA adapter, or a libvirt older than 9.4. Its "
        "migrations use another transport. Accept that, or change the policy."},
    {"versions", CHECK, 2, "hosts have different versions of QEMU",
        "VMs that migrate to a newer QEMU may be unable to migrate back. This is normal during an upgrade. Upgrade "
        "QEMU on the remaining hosts."},
    {"migrate-hook", CHECK, 0, "a migration hook cannot run",
        "A program in /etc/hactl/migrate.d cannot run, so it cannot do its part when VMs migrate. Repair it as the "
        "message says, or remove it."},
    {0},
};

static const HaProblemChapter chapters[] = {
    {"The cluster", "admin-guide.md", cluster},
    {"Hosts", "health.md", hosts},
    {"hactl and libvirt", "admin-guide.md", daemons},
    {"VMs", "vms.md", vms},
    {"VM definitions", "vms.md", definitions},
    {"Storage", "storage.md", storage},
    {"VM networks", "migration.md", networks},
    {"Live migration", "migration.md", migration},
    {"Fencing", "failover.md", ha_problem_fencing},
    {"Sites", "sites.md", ha_problem_sites},
    {"corosync", "failover.md", ha_problem_corosync},
    {"Pacemaker", "failover.md", ha_problem_pacemaker},
    {0},
};

const HaProblemChapter *ha_problem_chapters(void)
{
    return chapters;
}

const HaProblem *ha_problem_find(const char *id, const HaProblemChapter **ret_chapter)
{
    for (const HaProblemChapter *chapter = chapters; chapter->title; chapter++)
        for (const HaProblem *problem = chapter->problems; problem->id; problem++) {
            if (!g_str_equal(problem->id, id))
                continue;
            if (ret_chapter)
                *ret_chapter = chapter;
            return problem;
        }
    return NULL;
}
