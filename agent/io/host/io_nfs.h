/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_nfs - the options and the lease of the NFS mounts that VMs lie on. The server is asked nothing. */
#ifndef IO_NFS_H
#define IO_NFS_H

#include "agent/state/hk_places.h"

/** io_nfs_find - add the facts of ha_ground_facts.h. @mountstats: the text of /proc/self/mountstats. Pure. */
void io_nfs_find(const HkPlaces *places, const char *mountstats, GPtrArray *facts);

/** io_nfs_look - the same for this host (IoFactsLook). */
void io_nfs_look(GPtrArray *facts);

#endif
