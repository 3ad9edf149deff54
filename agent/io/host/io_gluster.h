/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_gluster - GlusterFS mounts with VMs that cache file attributes. The mount table does not show that option, so it
 * is read from the client's command line. */
#ifndef IO_GLUSTER_H
#define IO_GLUSTER_H

#include "agent/state/hk_places.h"

/** io_gluster_find - add the fact of ha_ground_facts.h. @argv: of one glusterfs process. Pure. */
void io_gluster_find(const HkPlaces *places, const char *const *argv, GPtrArray *facts);

/** io_gluster_look - the same for all of this host's (IoFactsLook). */
void io_gluster_look(GPtrArray *facts);

#endif
