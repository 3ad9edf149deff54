/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_backend.h"

#include "agent/mount/io_mount.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define LINKS_MAX 16
#define STACK_MAX 16 /* devices on top of each other */

typedef struct {
    char *point, *type, *source;
} Mount;

static GHashTable *mounts; /* mount point -> Mount* */
static int table_fd = -1;

/* ---- the mount table ---- */

static void mount_free(gpointer data)
{
    Mount *mount = data;

    g_free(mount->point);
    g_free(mount->type);
    g_free(mount->source);
    g_free(mount);
}

/* "36 35 98:0 /root /point options optional... - type source options". A later line covers an earlier one. */
static void add_mount(const char *line)
{
    const char *dash = strstr(line, " - ");
    g_auto(GStrv) head = g_strsplit(line, " ", 6), tail = g_strsplit(dash ? dash + 3 : "", " ", 3);

    if (g_strv_length(head) < 6 || g_strv_length(tail) < 2)
        return;
    Mount *mount = g_new0(Mount, 1);
    *mount = (Mount){g_strcompress(head[4]), g_strdup(tail[0]), g_strcompress(tail[1])};
    g_hash_table_replace(mounts, mount->point, mount);
}

static void refresh(void)
{
    GPollFD change = {.fd = table_fd, .events = G_IO_PRI};
    g_autofree char *text = NULL;

    if (mounts && table_fd >= 0 && g_poll(&change, 1, 0) == 0)
        return;
    if (table_fd < 0)
        table_fd = open(IO_MOUNT_TABLE, O_RDONLY | O_CLOEXEC);
    g_clear_pointer(&mounts, g_hash_table_unref);
    if (!g_file_get_contents(IO_MOUNT_TABLE, &text, NULL, NULL))
        return;
    mounts = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, mount_free);
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        add_mount(lines[i]);
}

static gboolean is_shared(const Mount *mount)
{
    return io_mount_type_is_shared(mount->type);
}

static gboolean may_follow_links(const Mount *mount, gboolean answered)
{
    if (is_shared(mount))
        return FALSE;
    return answered || strcmp(mount->point, "/") == 0 || strcmp(mount->point, "/dev") == 0;
}

/* Walks down @path to its first symbolic link, or to the first shared mount. @ret_next: (transfer full) the path with
 * that link replaced. */
static const Mount *walk(const char *path, gboolean answered, char **ret_next)
{
    const Mount *mount = g_hash_table_lookup(mounts, "/");

    for (const char *end = path; mount && *end && (!is_shared(mount) || strcmp(mount->type, "autofs") == 0);) {
        end += 1 + strcspn(end + 1, "/");
        g_autofree char *head = g_strndup(path, (gsize)(end - path));
        const Mount *here = g_hash_table_lookup(mounts, head);
        g_autofree char *link = !here && may_follow_links(mount, answered) ? g_file_read_link(head, NULL) : NULL;
        if (link) {
            g_autofree char *parent = g_path_get_dirname(head), *tail = g_strconcat(link, end, NULL);
            *ret_next = g_canonicalize_filename(tail, parent);
            break;
        }
        mount = here ? here : mount;
    }
    return mount;
}

/* @ret_path: (transfer full) where the links led. Returns: NULL without a mount table. */
static const Mount *find_mount(const char *path, gboolean answered, char **ret_path)
{
    const Mount *mount = NULL;
    char *at = g_canonicalize_filename(path, "/");

    refresh();
    for (guint links = 0; mounts && links < LINKS_MAX; links++) {
        char *next = NULL;
        mount = walk(at, answered, &next);
        if (!next)
            break;
        g_free(at);
        at = next;
    }
    *ret_path = at;
    return mount;
}

const char *io_backend_shared_type(const char *path)
{
    g_autofree char *real = NULL;
    const Mount *mount = find_mount(path, TRUE, &real);

    return mount && is_shared(mount) ? mount->type : NULL;
}

static char *name_of(const Mount *mount)
{
    const char *colon = mount && is_shared(mount) ? strstr(mount->source, ":/") : NULL;

    if (colon && colon > mount->source)
        return g_strdup_printf("server %.*s", (int)(colon - mount->source), mount->source);
    return g_strconcat("mount ", mount ? mount->point : "/", NULL);
}

/* ---- block devices ---- */

/* Returns: (transfer full) the directory of the disk that holds the partition, or of the first device below a mapped
 * one; NULL at the bottom. */
static char *device_below(const char *dir)
{
    g_autofree char *partition = g_build_filename(dir, "partition", NULL),
                    *slaves = g_build_filename(dir, "slaves", NULL), *first = NULL;

    if (g_file_test(partition, G_FILE_TEST_EXISTS))
        return g_path_get_dirname(dir);
    g_autoptr(GDir) list = g_dir_open(slaves, 0, NULL);
    for (const char *name; list && (name = g_dir_read_name(list));) {
        if (first && strcmp(name, first) > 0)
            continue;
        g_free(first);
        first = g_strdup(name);
    }
    g_autofree char *link = first ? g_build_filename(slaves, first, NULL) : NULL;
    return link ? realpath(link, NULL) : NULL;
}

char *io_backend_of_device(const char *sysfs_dir)
{
    g_autofree char *dir = realpath(sysfs_dir, NULL), *file = NULL, *real = NULL;

    if (!dir)
        return g_strconcat("device ", sysfs_dir, NULL);
    for (guint i = 0; i < STACK_MAX; i++) {
        char *below = device_below(dir);
        if (!below)
            break;
        g_free(dir);
        dir = below;
    }
    g_autofree char *name = g_path_get_basename(dir), *loop = g_build_filename(dir, "loop", "backing_file", NULL);
    const char *target = strstr(dir, "/target");
    if (target)
        return g_strdup_printf("SCSI %.*s", (int)strcspn(target + 1, "/"), target + 1);
    if (g_file_get_contents(loop, &file, NULL, NULL))
        return name_of(find_mount(g_strchomp(file), FALSE, &real));
    if (g_str_has_prefix(name, "nvme"))
        return g_strdup_printf("controller %.*s", (int)(4 + strspn(name + 4, "0123456789")), name);
    return g_str_has_prefix(name, "rbd") ? g_strdup("Ceph cluster") : g_strconcat("device ", name, NULL);
}

char *io_backend_of(const char *path, gboolean is_device, gboolean answered)
{
    g_autofree char *real = NULL;
    const Mount *mount = find_mount(path, answered, &real);
    struct stat st;

    if (!is_device || !mount || !may_follow_links(mount, answered) || lstat(real, &st) != 0 || !S_ISBLK(st.st_mode))
        return name_of(mount);
    g_autofree char *dir = g_strdup_printf("/sys/dev/block/%u:%u", major(st.st_rdev), minor(st.st_rdev));
    return io_backend_of_device(dir);
}
