/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_mount_use.h"

#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_typed.h"
#include "agent/mount/io_device.h"
#include "agent/mount/io_device_below.h"

#include <string.h>

typedef struct {
    const char *root;
    GPtrArray *uses;
} Host;

/* What the host does with a disk: "has DISK mounted at /mnt". */
typedef struct {
    const char *verb, *tail, *remedy;
    gboolean sees; /* it may write, and has no reason to */
} Way;

static void use_free(gpointer data)
{
    IoMountUse *use = data;

    g_free(use->disk);
    g_free(use->how);
    g_free(use->remedy);
    g_free(use);
}

/* @disk: (transfer full). Of several ways the first stays, unless a later one writes. */
static void add_disk(const Host *host, const Way *way, char *disk)
{
    const IoMountUse *known = io_mount_use_find(host->uses, disk);

    if (known && (known->writes || way->sees)) {
        g_free(disk);
        return;
    }
    if (known)
        g_ptr_array_remove(host->uses, (gpointer)known);
    IoMountUse *use = g_new0(IoMountUse, 1);
    *use = (IoMountUse){
        .disk = disk,
        .how = g_strdup_printf("%s %s%s", way->verb, disk, way->tail),
        .remedy = g_strdup(way->remedy),
        .writes = !way->sees,
    };
    g_ptr_array_add(host->uses, use);
}

/* @from: 1: what @kernel lies on; 0: itself too. */
static void add_below(const Host *host, const Way *way, const char *kernel, guint from)
{
    g_autoptr(GPtrArray) below = io_device_below(host->root, kernel);

    for (guint i = from; i < below->len; i++) {
        const char *name = below->pdata[i];
        g_autofree char *node = g_strconcat("/dev/", name, NULL);
        add_disk(host, way, *name == '/' ? g_strdup(name) : io_device_name(host->root, node, node));
    }
}

/* ---- mounts and swap ---- */

/* Returns: (transfer full) "sdb1"; NULL: it lies on no device. btrfs has numbers of its own, and names the device. */
static char *kernel_name(const char *root, const char *number, const char *source)
{
    g_autofree char *path = g_strconcat(root, "/sys/dev/block/", number, NULL), *link = g_file_read_link(path, NULL);

    if (link)
        return g_path_get_basename(link);
    return g_str_has_prefix(source, "/dev/") ? io_device_kernel(source) : NULL;
}

/* Nobody writes to these, whatever they lie on. */
static gboolean is_picture(const char *type)
{
    static const char *const types[] = {"squashfs", "iso9660", "udf", "erofs", "cramfs", "romfs", NULL};

    return g_strv_contains(types, type);
}

/* "36 35 98:0 /root /mount options optional... - type source options": of the last ones, which are the filesystem's. */
static gboolean is_read_only(const char *options)
{
    g_auto(GStrv) list = g_strsplit(options ? options : "", ",", -1);

    return g_strv_contains((const char *const *)list, "ro");
}

static void add_mount(const Host *host, const char *line)
{
    g_auto(GStrv) halves = g_strsplit(line, " - ", 2);
    g_auto(GStrv) left = g_strsplit(halves[0] ? halves[0] : "", " ", 6);
    g_auto(GStrv) right = g_strsplit(halves[0] && halves[1] ? halves[1] : "", " ", 3);

    if (g_strv_length(left) < 6 || g_strv_length(right) < 2 || is_picture(right[0]))
        return;
    g_autofree char *source = g_strcompress(right[1]), *kernel = kernel_name(host->root, left[2], source);
    if (kernel == NULL)
        return;
    gboolean sees = is_read_only(right[2]);
    g_autofree char *mount = g_strcompress(left[4]), *typed = ha_typed_path(mount);
    g_autofree char *tail = g_strconcat(sees ? " mounted read-only at " : " mounted at ", mount, NULL);
    g_autofree char *remedy = g_strdup_printf(*typed == '\'' ? "run umount %s" : "run 'umount %s'", typed);
    add_below(host, &(Way){"has", tail, remedy, sees}, kernel, 0);
}

/* "/dev/dm-1  partition  1048572  0  -2" */
static void add_swap(const Host *host, const char *line)
{
    g_autofree char *first = g_strndup(line, strcspn(line, " \t")), *path = g_strcompress(first);

    if (!g_str_has_prefix(path, "/dev/"))
        return;
    g_autofree char *kernel = io_device_kernel(path), *remedy = g_strdup_printf("run 'swapoff %s'", path);
    add_below(host, &(Way){"swaps to", "", remedy, FALSE}, kernel, 0);
}

/* Those of the first process: hactld and what Pacemaker starts may see others. */
static void add_lines(const Host *host, const char *file, void (*add_line)(const Host *host, const char *line))
{
    g_autofree char *path = g_strconcat(host->root, file, NULL), *text = NULL;

    g_file_get_contents(path, &text, NULL, NULL);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);

    for (char **line = lines; *line; line++)
        add_line(host, *line);
}

/* ---- arrays and volumes ---- */

/* mdadm assembles what it finds, read-only until somebody writes. */
static void add_array(const Host *host, const char *kernel)
{
    static const char *const idle[] = {"clear", "inactive", "suspended", "readonly", "read-auto", "broken", NULL};
    g_autofree char *state = io_device_attribute(host->root, kernel, "md/array_state");

    if (state == NULL || g_strv_contains(idle, state))
        return;
    g_autofree char *tail = g_strdup_printf(" in its RAID array %s", kernel);
    g_autofree char *remedy = g_strdup_printf("run 'mdadm --stop /dev/%s'", kernel);
    add_below(host, &(Way){"has", tail, remedy, FALSE}, kernel, 1);
}

/* "my--vg-web1" is web1 in my-vg. */
static char *group_of(const char *name)
{
    const char *at = name;

    while (*at && (*at != '-' || at[1] == '-'))
        at += *at == '-' ? 2 : 1;
    g_autofree char *group = g_strndup(name, (gsize)(at - name));
    g_auto(GStrv) parts = g_strsplit(group, "--", -1);
    return g_strjoinv("-", parts);
}

static void add_volume(const Host *host, const char *kernel)
{
    g_autofree char *uuid = io_device_attribute(host->root, kernel, "dm/uuid"),
                    *name = io_device_attribute(host->root, kernel, "dm/name");

    if (uuid == NULL || name == NULL || !g_str_has_prefix(uuid, "LVM-"))
        return;
    g_autofree char *group = group_of(name);
    g_autofree char *tail = g_strdup_printf(
        ", whose volume group %s is active there (global_filter in /etc/lvm/lvm.conf can hide the disk from LVM)",
        group);
    g_autofree char *remedy = g_strdup_printf("run 'vgchange --activate n %s'", group);
    add_below(host, &(Way){"has access to", tail, remedy, TRUE}, kernel, 1);
}

static void add_devices(const Host *host, const char *prefix, void (*add_device)(const Host *host, const char *kernel))
{
    g_autofree char *block = g_strconcat(host->root, "/sys/class/block", NULL);
    g_autoptr(GDir) open = g_dir_open(block, 0, NULL);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        if (g_str_has_prefix(name, prefix))
            add_device(host, name);
    }
}

/* ---- all ---- */

GPtrArray *io_mount_uses(const char *root)
{
    const Host host = {.root = root, .uses = g_ptr_array_new_with_free_func(use_free)};

    add_lines(&host, "/proc/1/mountinfo", add_mount);
    add_lines(&host, "/proc/swaps", add_swap);
    add_devices(&host, "md", add_array);
    add_devices(&host, "dm-", add_volume);
    return host.uses;
}

const IoMountUse *io_mount_use_find(const GPtrArray *uses, const char *disk)
{
    for (guint i = 0; i < uses->len; i++) {
        const IoMountUse *use = uses->pdata[i];
        if (strcmp(use->disk, ha_disk_name(disk)) == 0)
            return use;
    }
    return NULL;
}
