/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_facts - what hosts report for the health checks (ha_fact.h): the ids, and what each fact's members hold. */
#ifndef HA_GROUND_FACTS_H
#define HA_GROUND_FACTS_H

#define HA_GROUND_GONE "disk-gone" /* subject: a VM of the host; text: "WHAT; REMEDY" */
#define HA_GROUND_HELD "vm-held"   /* subject: a paused VM; text: the host where it may be running too */
#define HA_GROUND_POOLS                                                                                                \
    "too-many-pools"               /* value: how many pools the host leaves out. Older versions do not report it */
#define HA_GROUND_UUID "host-uuid" /* subject: ""; text: the UUID by which libvirt knows the host */

#define HA_GROUND_COPIED "host-copied" /* text: a name of the host; subject: which one, as below */
#define HA_GROUND_COPIED_ISCSI "iscsi"
#define HA_GROUND_COPIED_NVME "nvme"
#define HA_GROUND_COPIED_MACHINE "machine-id"

/* Subject: what the next boot would lose, unique on the host; text: "WHAT; REMEDY"; value 1: VMs would miss it, 0: a
 * note. A subject that is a key of ha_needs.h counts only if a VM needs it. */
#define HA_NEXT_BOOT "next-boot"

/* Subject: the mount point; text: the words below that apply, separated by blanks; value: the server's lease in
 * seconds, 0 if it is not known. Older versions do not report it, and 1.0.0 has a further word, "ends". */
#define HA_GROUND_NFS "nfs-mount"
#define HA_NFS_LEASE "lease"     /* NFSv4: a dead client's locks end with its lease */
#define HA_NFS_NLM "nlm"         /* NFSv3 with network locks, which have no lease */
#define HA_NFS_LOCAL "local"     /* NFSv3 whose locks stay on each client */
#define HA_NFS_SOFT "soft"       /* requests fail after a timeout */
#define HA_NFS_SOFTERR "softerr" /* the same, with another errno */

/* Subject: the mount point of any other shared file system with VM disks; text: its type; value: one of the
 * following. Older versions do not report it. */
#define HA_GROUND_LOCKS "image-locks"
#define HA_LOCKS_SHARED 0
#define HA_LOCKS_LOCAL 1      /* they stay on each host */
#define HA_LOCKS_UNFIT_SMB 2  /* SMB without nobrl or hard */
#define HA_LOCKS_BROKEN_DLM 3 /* they never end: io_mount_dlm.h */
#define HA_LOCKS_DLM_LINK "ln -s libstonithd.so.56 /usr/lib/$(uname -m)-linux-gnu/libstonithd.so.26"

/* Subject: a mount point; text: its type; value 0: GlusterFS that caches file sizes, 1: FUSE of which that is unknown.
 */
#define HA_GROUND_GLUSTER "gluster-cache"
#define HA_GLUSTER_REMEDY                                                                                              \
    "empty that host (stop the VMs that cannot migrate), add attribute-timeout=0 to the volume's options in "          \
    "/etc/fstab, and mount it again"
#define HA_GLUSTER_REFUSAL                                                                                             \
    "the GlusterFS mount %s on %s lacks attribute-timeout=0, so a qcow2 disk could lose writes; " HA_GLUSTER_REMEDY

#define HA_GROUND_FIRMWARE "firmware-unreplicated" /* subject: a VM; text: why */

/* Subject "": this host's own migration ports; text: the range, "49152-49215"; value 1: one is free, 0: none is.
 * Subject a host's name: its range is unreachable from here; text: "ADDRESS port PORT: what came back". */
#define HA_GROUND_PORTS "migration-ports"

/* Of the host that a VM has left. Subject: the VM; text: the bridge; value: since when, by that host's Unix time. */
#define HA_REACH "vm-unheard"
#define HA_REACH_PATIENCE_S 15 /* by then the VM has been announced again, twice */

/* Subject "" for both. Older versions do not report them. */
#define HA_CIB_EPOCH "cib-epoch"   /* value: the epoch of the host's copy of the CIB */
#define HA_CIB_BEHIND "cib-behind" /* that epoch has stayed below another host's */

/* Subject: a DLM lockspace of the host; "": the host has looked for them. Older versions do not report it. */
#define HA_DLM "dlm"

/* Subject: a bond; text: the VLANs and bridges on top of it, separated by blanks. Older versions do not report it. */
#define HA_BOND_CARRIES "bond-carries"

/* Subject: a VM that runs on the host. ha_lineage_refusal is against a start from the images that it uses now. */
#define HA_GROUND_OVERLAY "overlay-unknown"

#endif
