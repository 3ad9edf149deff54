/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_nfs - what the NFS mounts that VMs lie on mean for their recovery. */
#ifndef HA_GROUND_NFS_H
#define HA_GROUND_NFS_H

/* A fact: subject the mount point; text the words below that apply, separated by blanks; value the server's lease in
 * seconds, 0 if it is not known. Hosts of earlier releases report none. */
#define HA_GROUND_NFS "nfs-mount"

#define HA_NFS_LEASE "lease"     /* NFSv4: a dead client's locks end with its lease */
#define HA_NFS_NLM "nlm"         /* NFSv3 with network locks, which have no lease */
#define HA_NFS_LOCAL "local"     /* NFSv3 whose locks stay on each client */
#define HA_NFS_SOFT "soft"       /* requests fail after a timeout */
#define HA_NFS_SOFTERR "softerr" /* the same, with another errno */

#endif
