/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_mount_cache.h"

#include "agent/mount/io_mount.h"

#include <string.h>

#define TIMEOUT "--attribute-timeout="
#define STAT_START_TIME 21 /* the index of that field in /proc/PID/stat */

static char *read_proc(const char *proc, const char *pid, const char *name, gsize *ret_bytes)
{
    g_autofree char *path = g_build_filename(proc, pid, name, NULL);
    char *text = NULL;

    return g_file_get_contents(path, &text, ret_bytes, NULL) ? text : NULL;
}

/* Returns: 0 unless @pid is a glusterfs process. */
static guint64 start_time_of(const char *proc, const char *pid)
{
    g_autofree char *line = g_ascii_isdigit(*pid) ? read_proc(proc, pid, "stat", NULL) : NULL;
    g_auto(GStrv) fields = line && strstr(line, " (glusterfs) ") ? g_strsplit(line, " ", -1) : NULL;

    return fields && g_strv_length(fields) > STAT_START_TIME ? g_ascii_strtoull(fields[STAT_START_TIME], NULL, 10) : 0;
}

/* mount.glusterfs passes the mount point last. Gluster's own daemons are the same program, with other last words. */
static gboolean serves(const char *proc, const char *pid, const char *point, gboolean *ret_caches)
{
    gsize bytes = 0;
    g_autofree char *line = read_proc(proc, pid, "cmdline", &bytes);
    const char *last = "";
    gboolean caches = TRUE;

    for (gsize at = 0; line && at < bytes; at += strlen(last) + 1) {
        last = line + at;
        if (g_str_has_prefix(last, TIMEOUT))
            caches = g_ascii_strtod(last + strlen(TIMEOUT), NULL) > 0;
    }
    g_autofree char *served = *last == '/' ? g_canonicalize_filename(last, "/") : NULL;
    if (g_strcmp0(served, point) != 0)
        return FALSE;
    *ret_caches = caches;
    return TRUE;
}

/* The client of a covered or lazily unmounted mount lives on, so the newest counts. @ret_caches: set if there is one.
 */
static char *find_client(const char *proc, const char *point, gboolean *ret_caches)
{
    g_autoptr(GDir) processes = g_dir_open(proc, 0, NULL);
    char *client = NULL;
    guint64 newest = 0;

    for (const char *pid; processes && (pid = g_dir_read_name(processes));) {
        guint64 started = start_time_of(proc, pid);
        if (started > newest && serves(proc, pid, point, ret_caches)) {
            newest = started;
            g_free(client);
            client = g_build_filename(proc, pid, NULL);
        }
    }
    return client;
}

char *io_mount_cache_client(const char *proc, const char *point)
{
    gboolean caches = FALSE;

    return find_client(proc, point, &caches);
}

char *io_mount_cache_find(const char *proc, const char *path)
{
    g_autofree char *table = read_proc(proc, "self", "mountinfo", NULL);
    g_autofree char *type = table ? io_mount_type(table, path) : NULL;

    if (g_strcmp0(type, IO_MOUNT_GLUSTER) != 0)
        return NULL;
    g_autofree char *point = io_mount_origin(table, path);
    gboolean caches = TRUE; /* the default */
    g_free(find_client(proc, point, &caches));
    return caches ? g_steal_pointer(&point) : NULL;
}
