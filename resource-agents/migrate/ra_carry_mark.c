/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_carry_mark.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/core/util/ha_vm_name.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>
#include <utime.h>

static const char *const words[RA_CARRY_MARKS] = {
    [RA_CARRY_FROM] = "from", [RA_CARRY_TO] = "to", [RA_CARRY_LEFT] = "left", [RA_CARRY_STAYS] = "stays"};

char *ra_carry_mark_path(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *id = ha_vm_name_id(env->vm);
    g_autofree char *name = g_uri_escape_string(node, NULL, FALSE); /* a URI has slashes */

    return g_strdup_printf("%s/%s:%s:%s", dir, id, words[mark], name);
}

char *ra_carry_mark_there(const RaEnv *env, RaCarryMark mark, const char *node, const char *image)
{
    g_autofree char *path = ra_carry_mark_path(env, mark, env->node);

    if (strstr(node, "://") == NULL)
        return g_steal_pointer(&path);
    g_autofree char *dir = g_path_get_dirname(image), *name = g_path_get_basename(path);
    return g_strdup_printf("%s/.hactl:%s", dir, name);
}

static guint mark_of(const char *word)
{
    guint mark = 0;

    while (mark < RA_CARRY_MARKS && strcmp(words[mark], word) != 0)
        mark++;
    return mark;
}

char *ra_carry_mark_find(const RaEnv *env, RaCarryMark *ret_mark)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *id = ha_vm_name_id(env->vm);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);
    guint found = RA_CARRY_MARKS;
    char *node = NULL;

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_auto(GStrv) parts = g_strsplit(name, ":", 3);
        if (g_strv_length(parts) != 3 || strcmp(parts[0], id) != 0 || mark_of(parts[1]) >= found)
            continue;
        found = mark_of(parts[1]);
        g_free(node);
        node = g_uri_unescape_string(parts[2], NULL);
    }
    if (node)
        *ret_mark = (RaCarryMark)found;
    return node;
}

gint64 ra_carry_mark_age_s(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *path = ra_carry_mark_path(env, mark, node);
    GStatBuf file;

    return g_stat(path, &file) == 0 ? g_get_real_time() / G_USEC_PER_SEC - file.st_mtime : 0;
}

static gboolean sync_path(const char *path, int flags)
{
    int fd = open(path, flags | O_CLOEXEC, 0600);
    gboolean ok = fd >= 0 && fsync(fd) == 0;

    if (fd >= 0)
        close(fd);
    return ok;
}

/* Written under a name that is no mark's. */
gboolean ra_carry_mark_put(const RaEnv *env, RaCarryMark mark, const char *node, const char *record, GError **error)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *path = ra_carry_mark_path(env, mark, node),
                    *id = ha_vm_name_id(env->vm);
    g_autofree char *fresh = g_strdup_printf("%s/.%s.new", dir, id);

    if (g_mkdir_with_parents(dir, 0755) == 0 &&
        g_file_set_contents_full(fresh, record, -1, G_FILE_SET_CONTENTS_NONE, 0600, NULL) &&
        sync_path(fresh, O_WRONLY) && g_rename(fresh, path) == 0 && sync_path(dir, O_RDONLY | O_DIRECTORY))
        return TRUE;
    g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_FAILED, "cannot write %s: %s", path, g_strerror(errno));
    return FALSE;
}

gboolean ra_carry_mark_change(const RaEnv *env, RaCarryMark before, RaCarryMark now, const char *node, GError **error)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *from = ra_carry_mark_path(env, before, node);
    g_autofree char *to = ra_carry_mark_path(env, now, node);

    if (g_utime(from, NULL) == 0 && g_rename(from, to) == 0 && sync_path(dir, O_RDONLY | O_DIRECTORY))
        return TRUE;
    g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_FAILED, "cannot write %s: %s", to, g_strerror(errno));
    return FALSE;
}

void ra_carry_mark_drop(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *path = ra_carry_mark_path(env, mark, node);

    if (g_unlink(path) == 0)
        sync_path(dir, O_RDONLY | O_DIRECTORY);
}

char *ra_carry_mark_read(const RaEnv *env, RaCarryMark mark, const char *node)
{
    g_autofree char *path = ra_carry_mark_path(env, mark, node);
    char *record = NULL;

    return g_file_get_contents(path, &record, NULL, NULL) ? record : g_strdup("");
}

char *ra_carry_mark_image(const RaEnv *env, const char *image)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *id = ha_vm_name_id(env->vm);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, image, -1);

    return g_strdup_printf("%s/%s:image:%.16s", dir, id, hash);
}

guint ra_carry_mark_drop_images(const RaEnv *env)
{
    g_autofree char *dir = ra_env_path(env, ST_CARRIED), *id = ha_vm_name_id(env->vm),
                    *prefix = g_strconcat(id, ":image:", NULL);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);
    guint n = 0;

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        n += g_str_has_prefix(name, prefix) && g_unlink(path) == 0;
    }
    return n;
}

/* Not in run_dir, which goes when hactld stops. */
char *ra_carry_mark_awake(const RaEnv *env)
{
    return ra_env_file(env, ST_CARRIED_AWAKE);
}
