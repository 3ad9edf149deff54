/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_nfs - the options and the lease time of the NFS mounts that hold VM disks, and how the other shared mounts with VM
 * disks lock. No server is contacted. */
#ifndef IO_NFS_H
#define IO_NFS_H

#include "agent/core/storage/ha_nfs_client.h"
#include "agent/state/hk_places.h"

typedef struct {
    const char *mountstats, *mounts; /* the texts of these files in /proc/self */
    const char *name;                /* the host's name */
    const char *uniquifier;          /* that the kernel adds to it; may be empty */
    gboolean broken_dlm;
} IoNfsHost;

/** io_nfs_find - add the facts of ha_ground_facts.h and ha_nfs_client.h. */
void io_nfs_find(const HkPlaces *places, const IoNfsHost *host, GPtrArray *facts);

/** io_nfs_look - the same for this host (IoFactsLook). */
void io_nfs_look(GPtrArray *facts);

#endif
