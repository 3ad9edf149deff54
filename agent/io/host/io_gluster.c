/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_gluster.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_cache.h"
#include "agent/state/st_file.h"

static void find(const char *table, GPtrArray *facts)
{
    g_auto(GStrv) points = io_mount_shared_points(table ? table : "");

    for (char **point = points; *point; point++) {
        g_autofree char *type = io_mount_type(table, *point), *caching = io_mount_cache_find("/proc", *point);
        gboolean unknown = g_str_has_prefix(type, "fuse.") && !g_str_equal(type, IO_MOUNT_GLUSTER);
        if ((caching || unknown) && !ha_facts_find(facts, HA_GROUND_GLUSTER, *point))
            g_ptr_array_add(facts, ha_fact_new(HA_GROUND_GLUSTER, *point, type, unknown));
    }
}

/* Finding a mount's client reads all of /proc. Its options cannot change while the mount stays. */
void io_gluster_look(GPtrArray *facts)
{
    static char *harmless; /* the last table without findings; one look at a time */
    g_autofree char *table = st_file_read(IO_MOUNT_TABLE);

    if (g_strcmp0(table, harmless) == 0)
        return;
    find(table, facts);
    g_free(harmless);
    harmless = facts->len ? NULL : g_steal_pointer(&table);
}
