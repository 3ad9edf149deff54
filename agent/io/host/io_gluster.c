/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_gluster.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_disk.h"
#include "agent/core/model/ha_fact.h"
#include "agent/definition/io_mount.h"

#include <string.h>

#define TIMEOUT "--attribute-timeout="

static gboolean has_disk(const HkPlaces *places, const char *point)
{
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        for (guint j = 0; j < place->disks->len; j++)
            if (io_mount_is_above(point, ha_disk_name(place->disks->pdata[j])))
                return TRUE;
    }
    return FALSE;
}

/* mount.glusterfs passes the mount point last. Gluster's own daemons are the same program, with other last words. */
void io_gluster_find(const HkPlaces *places, const char *const *argv, GPtrArray *facts)
{
    const char *last = NULL;
    gboolean caches = TRUE;

    for (; *argv; argv++) {
        last = *argv;
        if (g_str_has_prefix(last, TIMEOUT))
            caches = g_ascii_strtod(last + strlen(TIMEOUT), NULL) > 0;
    }
    g_autofree char *point = caches && last && *last == '/' ? g_canonicalize_filename(last, "/") : NULL;
    if (point && has_disk(places, point) && !ha_facts_find(facts, HA_GROUND_GLUSTER, point))
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_GLUSTER, point, "", 0));
}

/* Returns: (transfer full) NULL unless @pid is a glusterfs process. */
static GStrv client_argv(const char *pid)
{
    g_autofree char *comm_path = g_strconcat("/proc/", pid, "/comm", NULL), *comm = NULL;
    g_autofree char *line_path = g_strconcat("/proc/", pid, "/cmdline", NULL), *line = NULL;
    g_autoptr(GStrvBuilder) argv = g_strv_builder_new();
    gsize bytes = 0;

    if (!g_ascii_isdigit(*pid) || !g_file_get_contents(comm_path, &comm, NULL, NULL) ||
        !g_str_equal(comm, "glusterfs\n") || !g_file_get_contents(line_path, &line, &bytes, NULL))
        return NULL;
    for (gsize at = 0; at < bytes; at += strlen(line + at) + 1)
        g_strv_builder_add(argv, line + at);
    return g_strv_builder_end(argv);
}

void io_gluster_look(GPtrArray *facts)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    g_autoptr(GDir) processes = places ? g_dir_open("/proc", 0, NULL) : NULL;

    for (const char *pid; processes && (pid = g_dir_read_name(processes));) {
        g_auto(GStrv) argv = client_argv(pid);
        if (argv)
            io_gluster_find(places, (const char *const *)argv, facts);
    }
}
