/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/st_file.h"

#include "agent/core/util/ha_vm_name.h"

#include <string.h>

#define ROW(path, directory, name, ...) const char path[] = directory "/" name;
#include "agent/state/st_file_rows.h"
#undef ROW

char *st_file_below(const char *run_dir, const char *path)
{
    g_assert(g_str_has_prefix(path, ST_RUN));
    return g_strconcat(run_dir, path + strlen(ST_RUN), NULL);
}

char *st_file_of(const char *directory, const char *vm)
{
    g_autofree char *id = ha_vm_name_id(vm);
    return g_build_filename(directory, id, NULL);
}

char *st_file_read(const char *path)
{
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : NULL;
}

gboolean st_file_write(const char *path, const char *text, GError **error)
{
    return g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

const char *st_file_text(const char *path, char **cache)
{
    if (!*cache && !g_file_get_contents(path, cache, NULL, NULL))
        *cache = g_strdup("");
    return *cache;
}

gboolean st_file_update(const char *path, char **cache, const char *text, GError **error)
{
    if (g_str_equal(text, st_file_text(path, cache)))
        return TRUE;
    if (!st_file_write(path, text, error))
        return FALSE;
    g_free(*cache);
    *cache = g_strdup(text);
    return TRUE;
}
