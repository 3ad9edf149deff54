/* SPDX-License-Identifier: GPL-2.0-or-later */
/* tree - remove a test's directory recursively. */
#ifndef TREE_H
#define TREE_H

#include <glib/gstdio.h>

static inline void remove_tree(const char *path)
{
    g_autoptr(GDir) dir = g_file_test(path, G_FILE_TEST_IS_SYMLINK) ? NULL : g_dir_open(path, 0, NULL);
    const char *name;
    while (dir && (name = g_dir_read_name(dir))) {
        g_autofree char *full = g_build_filename(path, name, NULL);
        remove_tree(full);
    }
    g_remove(path);
}

#endif
