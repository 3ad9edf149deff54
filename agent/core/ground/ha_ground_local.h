/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_ground_local - health check for VMs with local disks, which only one host can access. */
#ifndef HA_GROUND_LOCAL_H
#define HA_GROUND_LOCAL_H

#include "agent/core/model/ha_view.h"

/* The fact of the VM's host. Subject: the VM. Value: the MiB that a copy of its local disks writes. Text: a line
 * "MIB DIRECTORY" for each disk, and "! REASON" if one can't be copied; earlier versions send no text. */
#define HA_GROUND_LOCAL "local-disk"

/* Another one. Subject: the VM. Text: its local images there, as ha_disk_host_add lists them. */
#define HA_GROUND_LOCAL_IMAGES "local-images"

/* For whoever adds such a VM. */
#define HA_GROUND_LOCAL_REMEDY                                                                                         \
    "put the image on shared storage, or use --allow-local-disk to accept that the VM cannot be recovered on "         \
    "another host and can migrate only with --copy-storage"

/** ha_ground_local_images - the list of the host that runs @vm. Returns: borrowed; NULL: it reports none. */
const char *ha_ground_local_images(const HaView *view, const char *vm);

/** ha_ground_local_disk - a local disk of @vm: of its next start, or of the running domain, where it may have been
 * attached with virsh. Returns: borrowed; NULL: it has none. */
const char *ha_ground_local_disk(const HaView *view, const HaConfigVm *vm);

/** ha_ground_local_against - what its host has found against a copy. Returns: (transfer full) "WHAT; REMEDY"; NULL. */
char *ha_ground_local_against(const HaView *view, const HaConfigVm *vm);

/** ha_ground_local_fills - is a copy of @vm's disks from @from using up the reserve of a file system on @to? Both
 * nullable. */
gboolean ha_ground_local_fills(const HaReport *from, const HaReport *to, const char *vm);

/** ha_ground_local_bytes - what a copy of them takes. @from: nullable. Returns: 0: nobody has said. */
guint64 ha_ground_local_bytes(const HaReport *from, const char *vm);

/** ha_ground_local_lack - is there room for a copy? Returns: (transfer full) why not; NULL: there is, or nobody can
 * tell.
 */
char *ha_ground_local_lack(const HaReport *from, const HaReport *to, const HaNeeds *needs);

#endif
