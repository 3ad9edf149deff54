/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_rejected.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/state/st_file.h"

void io_rejected_stamp_files(GChecksum *sum, const char *command)
{
    g_auto(GStrv) words = NULL;
    if (!command || !g_shell_parse_argv(command, NULL, &words, NULL))
        return;
    for (char **word = words; *word; word++) {
        struct stat status = {0};
        if (!g_path_is_absolute(*word))
            continue;
        int found = stat(*word, &status);
        g_autofree char *text = g_strdup_printf("%s %d %" G_GINT64_FORMAT " %" G_GINT64_FORMAT ".%ld %o;", *word, found,
            (gint64)status.st_size, (gint64)status.st_mtim.tv_sec, status.st_mtim.tv_nsec, status.st_mode);
        g_checksum_update(sum, (const guchar *)text, -1);
    }
}

char *io_rejected_put(const char *directory, const char *name, const char *stamp, const char *cause)
{
    char *text = g_strdup_printf("%s (to keep the account from being locked, hactld does not log in again until the "
                                 "password file or the device changes, or you run 'hactl fence check' on that host)",
        cause);
    g_autofree char *path = g_build_filename(directory, name, NULL), *record = g_strconcat(stamp, "\n", text, NULL);
    g_autoptr(GError) error = NULL;
    if (g_mkdir_with_parents(directory, 0700) != 0 || !st_file_write(path, record, &error))
        g_warning("cannot record a rejected login in %s, so it will be repeated: %s", directory,
            error ? error->message : g_strerror(errno));
    return text;
}

char *io_rejected_get(const char *directory, const char *name, const char *stamp)
{
    g_autofree char *path = g_build_filename(directory, name, NULL), *record = st_file_read(path);
    gsize length = strlen(stamp);
    return record && g_str_has_prefix(record, stamp) && record[length] == '\n' ? g_strdup(record + length + 1) : NULL;
}

void io_rejected_clear(const char *directory, const char *name)
{
    g_autofree char *path = g_build_filename(directory, name, NULL);
    if (g_unlink(path) != 0 && errno != ENOENT)
        g_warning("cannot delete %s, so hactld will not try that login again: %s", path, g_strerror(errno));
}
