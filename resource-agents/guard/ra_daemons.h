/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_daemons - where Pacemaker's daemons run, according to corosync's process groups. */
#ifndef RA_DAEMONS_H
#define RA_DAEMONS_H

#include <glib.h>

#define RA_DAEMONS_CONTROLLERS "crmd"
#define RA_DAEMONS_FENCERS "stonith-ng"

/** ra_daemons_read - Returns: (transfer full) node id -> process id; empty if corosync does not respond. */
GHashTable *ra_daemons_read(const char *group);

/** ra_daemons_is_first - is @node_id the lowest of @daemons? This picks the one host that acts for all. Pure. */
gboolean ra_daemons_is_first(GHashTable *daemons, guint32 node_id);

/** ra_daemons_self_id - Returns: this host's node id; 0 if corosync does not respond. */
guint32 ra_daemons_self_id(void);

#endif
