/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_after.h"

#include "resource-agents/common/ra_qemu.h"
#include "agent/state/st_file.h"

#include <glib/gstdio.h>
#include <string.h>

/* Without the note the stop asks libvirt. */
void ra_after_left(const char *run_dir, const char *resource)
{
    g_autofree char *dir = st_file_below(run_dir, ST_LEFT);
    g_autofree char *path = g_build_filename(dir, resource, NULL);

    if (g_mkdir_with_parents(dir, 0700) == 0)
        g_file_set_contents_full(path, "", 0, G_FILE_SET_CONTENTS_NONE, 0600, NULL);
}

static gboolean take_left(const RaAfter *after)
{
    g_autofree char *dir = st_file_below(after->run_dir, ST_LEFT), *path = g_build_filename(dir, after->resource, NULL);

    return g_unlink(path) == 0;
}

static gboolean has_hooks(const RaAfter *after)
{
    g_autoptr(GDir) dir = g_dir_open(after->hooks_dir, 0, NULL);

    return dir && g_dir_read_name(dir);
}

gboolean ra_after_is_done(const RaAfter *after, const char *action)
{
    if (after->resource == NULL || strchr(after->resource, '/'))
        return FALSE;
    gboolean left = take_left(after);
    RaQemu qemu = {after->proc_dir, after->run_dir, after->vm, NULL};
    pid_t pid = 0;

    if (strcmp(action, "stop") == 0 || strcmp(action, "probe") == 0)
        return left && ra_qemu_find(&qemu, &pid) == RA_QEMU_GONE;
    if (strcmp(action, "migrate_from") != 0)
        return FALSE;
    ra_qemu_remember(&qemu);
    return !has_hooks(after) && ra_qemu_find(&qemu, &pid) == RA_QEMU_ALIVE;
}
