/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_after.h"

#include "resource-agents/ra_proc.h"

#include <glib/gstdio.h>
#include <string.h>

#define LEFT "left"

/* Without the note the stop asks libvirt. */
void ra_after_left(const char *run_dir, const char *resource)
{
    g_autofree char *dir = g_build_filename(run_dir, LEFT, NULL);
    g_autofree char *path = g_build_filename(dir, resource, NULL);

    if (g_mkdir_with_parents(dir, 0700) == 0)
        g_file_set_contents_full(path, "", 0, G_FILE_SET_CONTENTS_NONE, 0600, NULL);
}

static gboolean take_left(const RaAfter *after)
{
    g_autofree char *path = g_build_filename(after->run_dir, LEFT, after->resource, NULL);

    return g_unlink(path) == 0;
}

static gboolean has_hooks(const RaAfter *after)
{
    g_autoptr(GDir) dir = g_dir_open(after->hooks_dir, 0, NULL);

    return dir && g_dir_read_name(dir);
}

static RaProc find_qemu(const RaAfter *after)
{
    pid_t pid = 0;

    return ra_proc_find(after->proc_dir, after->vm, NULL, &pid);
}

gboolean ra_after_is_done(const RaAfter *after, const char *action)
{
    if (after->resource == NULL || strchr(after->resource, '/'))
        return FALSE;
    gboolean left = take_left(after);
    if (strcmp(action, "stop") == 0)
        return left && find_qemu(after) == RA_PROC_NONE;
    return strcmp(action, "migrate_from") == 0 && !has_hooks(after) && find_qemu(after) == RA_PROC_FOUND;
}
