/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/base/io_pages.h"

#include <string.h>

#define PREFIX "hugepages-" /* hugepages-2048kB */

guint64 io_pages_free_bytes(const char *sys)
{
    g_autofree char *path = g_build_filename(sys, "kernel/mm/hugepages", NULL);
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    guint64 bytes = 0;

    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *file = g_build_filename(path, name, "free_hugepages", NULL), *text = NULL;
        if (g_str_has_prefix(name, PREFIX) && g_file_get_contents(file, &text, NULL, NULL))
            bytes += g_ascii_strtoull(name + strlen(PREFIX), NULL, 10) * 1024 * g_ascii_strtoull(text, NULL, 10);
    }
    return bytes;
}
