/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_gluster - shared FUSE mounts that cache file sizes, or may do so (HA_GROUND_GLUSTER). */
#ifndef IO_GLUSTER_H
#define IO_GLUSTER_H

#include <glib.h>

/** io_gluster_look - an IoFactsLook. */
void io_gluster_look(GPtrArray *facts);

#endif
