/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_mount.h"

#include <string.h>

#define LINKS_MAX 16
#define AUTOMOUNT "autofs"

static const char *const shared_types[] = {"nfs", "nfs4", "cifs", "smb3", "smbfs", "ceph", "gfs2", "ocfs2", "afs",
    "gpfs", "lustre", "acfs", "beegfs", "orangefs", "pvfs2", "glusterfs", "fuse.glusterfs", "fuse.quobyte", "fuse.ceph",
    "fuse.ceph-fuse", "fuse.beegfs", "fuse.lizardfs", "fuse.moosefs", "fuse.mfs", "fuse.juicefs", AUTOMOUNT, NULL};

static const char *const numbered_types[] = {
    "nfs", "nfs4", "ceph", "gfs2", "ocfs2", "gpfs", "lustre", "glusterfs", "fuse.glusterfs", NULL};

gboolean io_mount_type_is_shared(const char *type)
{
    return g_strv_contains(shared_types, type);
}

/* The kernel writes blanks, newlines and backslashes of a mount point as \ooo. */
static char *unescape(const char *word)
{
    return g_strcompress(word);
}

gboolean io_mount_is_above(const char *mount, const char *path)
{
    gsize len = strlen(mount);

    if (strcmp(mount, "/") == 0)
        return TRUE;
    return strncmp(mount, path, len) == 0 && (path[len] == '/' || path[len] == '\0');
}

/* "36 35 98:0 /root /mount options optional... - type source options". A host with containers has hundreds of them. */
static gboolean read_line(const char *line, const char *end, char **ret_mount, char **ret_type)
{
    for (guint i = 0; i < 4 && line; i++) {
        line = memchr(line, ' ', end - line);
        line = line ? line + 1 : NULL;
    }
    const char *dash = line ? g_strstr_len(line, end - line, " - ") : NULL;
    if (dash == NULL)
        return FALSE;
    g_autofree char *mount = g_strndup(line, strcspn(line, " "));
    *ret_mount = unescape(mount);
    *ret_type = g_strndup(dash + 3, strcspn(dash + 3, " \n"));
    return TRUE;
}

/* Returns: (nullable) what follows the dash in the line of the mount that @path lies on. */
static const char *find_mount(const char *table, const char *path)
{
    const char *best = NULL;
    gsize best_len = 0;

    for (const char *line = table, *end; *line; line = end + (*end != '\0')) {
        g_autofree char *mount = NULL, *type = NULL;

        end = line + strcspn(line, "\n");
        if (!read_line(line, end, &mount, &type) || !io_mount_is_above(mount, path))
            continue;
        if (best && strlen(mount) < best_len) /* of equals the later one lies on top */
            continue;
        best_len = strlen(mount);
        best = strstr(line, " - ") + 3;
    }
    return best;
}

char *io_mount_type(const char *table, const char *path)
{
    const char *type = find_mount(table, path);

    return type ? g_strndup(type, strcspn(type, " \n")) : NULL;
}

char *io_mount_options(const char *table, const char *path)
{
    const char *type = find_mount(table, path);
    g_autofree char *rest = type ? g_strndup(type, strcspn(type, "\n")) : NULL;
    const char *blank = rest ? strrchr(rest, ' ') : NULL;

    return g_strconcat(",", blank ? blank + 1 : "", ",", NULL);
}

gboolean io_mount_is_unfit_smb(const char *type, const char *options)
{
    return (g_strcmp0(type, "cifs") == 0 || g_strcmp0(type, "smb3") == 0) &&
           (!strstr(options, ",nobrl,") || strstr(options, ",soft,"));
}

char *io_mount_origin(const char *table, const char *path)
{
    g_auto(GStrv) lines = g_strsplit(table, "\n", -1);
    g_autoptr(GHashTable) first = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free); /* by device */
    const char *best = NULL;
    gsize best_len = 0;

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) fields = g_strsplit(*line, " ", 6);
        g_autofree char *mount = g_strv_length(fields) == 6 ? unescape(fields[4]) : NULL;

        if (mount && !g_hash_table_contains(first, fields[2]))
            g_hash_table_insert(first, g_strdup(fields[2]), g_strdup(mount));
        if (!mount || !io_mount_is_above(mount, path) || strlen(mount) < best_len)
            continue;
        best_len = strlen(mount);
        best = g_hash_table_lookup(first, fields[2]);
    }
    return g_strdup(best);
}

GStrv io_mount_shared_points(const char *table)
{
    g_autoptr(GStrvBuilder) points = g_strv_builder_new();

    for (const char *line = table, *end; *line; line = end + (*end != '\0')) {
        g_autofree char *mount = NULL, *type = NULL;

        end = line + strcspn(line, "\n");
        if (read_line(line, end, &mount, &type) && io_mount_type_is_shared(type))
            g_strv_builder_add(points, mount);
    }
    return g_strv_builder_end(points);
}

char *io_mount_type_towards(const char *table, const char *head, const char *path)
{
    char *type = io_mount_type(table, head);

    if (g_strcmp0(type, AUTOMOUNT) != 0)
        return type;
    g_free(type);
    return io_mount_type(table, path);
}

/* Follows the first symbolic link on the way, unless a shared filesystem comes before it. Returns: (transfer full) that
 * filesystem's type. */
static char *step(const char *table, const char *path, char **ret_next)
{
    for (const char *end = path; *end;) {
        end = strchr(end + 1, '/');
        end = end ? end : path + strlen(path);
        g_autofree char *head = g_strndup(path, end - path);
        g_autofree char *type = io_mount_type_towards(table, head, path);
        if (type && io_mount_type_is_shared(type))
            return g_steal_pointer(&type);
        g_autofree char *link = g_file_read_link(head, NULL);
        if (link) {
            g_autofree char *parent = g_path_get_dirname(head);
            g_autofree char *tail = g_strconcat(link, end, NULL);
            *ret_next = g_canonicalize_filename(tail, parent);
            return NULL;
        }
    }
    return NULL;
}

/* @ret_path: nullable; (transfer full), where the links led. */
static char *shared_type(const char *path, char **ret_path)
{
    g_autofree char *table = NULL, *type = NULL;
    g_autofree char *at = g_canonicalize_filename(path, "/");

    if (g_file_get_contents(IO_MOUNT_TABLE, &table, NULL, NULL)) {
        for (guint links = 0; links < LINKS_MAX; links++) {
            char *next = NULL;

            type = step(table, at, &next);
            if (type || next == NULL)
                break;
            g_free(at);
            at = next;
        }
    }
    if (ret_path)
        *ret_path = g_steal_pointer(&at);
    return g_steal_pointer(&type);
}

gboolean io_mount_is_shared(const char *path)
{
    g_autofree char *type = shared_type(path, NULL);

    return type != NULL;
}

char *io_mount_shared_type(const char *path)
{
    return shared_type(path, NULL);
}

gboolean io_mount_type_is_numbered(const char *type)
{
    return type == NULL || g_strv_contains(numbered_types, type);
}

char *io_mount_resolve(const char *path)
{
    char *at = NULL;
    g_autofree char *type = shared_type(path, &at);

    return at;
}
