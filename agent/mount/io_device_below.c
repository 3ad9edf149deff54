/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_device_below.h"

#include <string.h>

#define CLASS "/sys/class/block/"
#define LINKS_MAX 4u
#define DELETED " (deleted)"

char *io_device_attribute(const char *root, const char *kernel, const char *file)
{
    g_autofree char *path = g_strconcat(root, CLASS, kernel, "/", file, NULL), *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, NULL))
        return NULL;
    text[strcspn(text, "\n")] = '\0';
    return g_steal_pointer(&text);
}

char *io_device_kernel(const char *path)
{
    g_autofree char *at = g_strdup(path);

    for (guint i = 0; i < LINKS_MAX; i++) {
        g_autofree char *link = g_file_read_link(at, NULL), *dir = g_path_get_dirname(at);
        if (link == NULL)
            break;
        g_free(at);
        at = g_canonicalize_filename(link, dir);
    }
    return g_path_get_basename(at);
}

static void add(GPtrArray *below, const char *root, char *kernel);

/* A partition's folder in /sys lies in its disk's. */
static void add_disk(GPtrArray *below, const char *root, const char *kernel)
{
    g_autofree char *partition = io_device_attribute(root, kernel, "partition");
    g_autofree char *path = g_strconcat(root, CLASS, kernel, NULL), *link = g_file_read_link(path, NULL);
    g_autofree char *disk = partition && link ? g_path_get_dirname(link) : NULL;

    if (disk)
        add(below, root, g_path_get_basename(disk));
}

static void add_file(GPtrArray *below, const char *root, const char *kernel)
{
    char *file = io_device_attribute(root, kernel, "loop/backing_file");

    if (file && g_str_has_suffix(file, DELETED))
        file[strlen(file) - strlen(DELETED)] = '\0';
    if (file)
        g_ptr_array_add(below, file);
}

/* @kernel: (transfer full). */
static void add(GPtrArray *below, const char *root, char *kernel)
{
    g_autofree char *slaves = g_strconcat(root, CLASS, kernel, "/slaves", NULL);
    g_autoptr(GDir) open = g_dir_open(slaves, 0, NULL);

    if (g_ptr_array_find_with_equal_func(below, kernel, g_str_equal, NULL)) {
        g_free(kernel);
        return;
    }
    g_ptr_array_add(below, kernel);
    add_file(below, root, kernel);
    add_disk(below, root, kernel);
    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open))
        add(below, root, g_strdup(name));
}

GPtrArray *io_device_below(const char *root, const char *kernel)
{
    GPtrArray *below = g_ptr_array_new_with_free_func(g_free);

    add(below, root, g_strdup(kernel));
    return below;
}
