/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/st_backlog.h"

#include "agent/state/st_file.h"

gboolean st_backlog_write(const char *run_dir, gint64 until_us, GError **error)
{
    g_autofree char *path = st_file_below(run_dir, ST_BACKLOG);
    g_autofree char *text = g_strdup_printf("%" G_GINT64_FORMAT "\n", until_us);

    return st_file_write(path, text, error);
}

gint64 st_backlog_until_us(const char *run_dir)
{
    g_autofree char *path = st_file_below(run_dir, ST_BACKLOG), *text = st_file_read(path);

    return text ? g_ascii_strtoll(text, NULL, 10) : 0;
}
