/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A directory that stands for a host's root, with a /sys and programs of the test's own. After cmocka.h. */
#ifndef LVM_BENCH_H
#define LVM_BENCH_H

#include "tests/unit/support/tree.h"

#include <string.h>

static char *root, *saved_path;

static inline char *in_root(const char *path)
{
    return g_build_filename(root, path, NULL);
}

static inline void put(const char *path, const char *text)
{
    g_autofree char *full = in_root(path), *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    g_unlink(full);
    assert_true(g_file_set_contents_full(full, text, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
}

static inline void put_attribute(const char *kernel, const char *file, const char *text)
{
    g_autofree char *path = g_build_filename("sys/class/block", kernel, file, NULL);
    put(path, text);
}

static inline void put_mapping(const char *kernel, const char *name, const char *uuid)
{
    put_attribute(kernel, "dm/name", name);
    put_attribute(kernel, "dm/uuid", uuid);
    put_attribute(kernel, "size", "2048\n");
}

static inline int bench_begin(void **state)
{
    root = g_dir_make_tmp("hactl-lvm-XXXXXX", NULL);
    saved_path = g_strdup(g_getenv("PATH"));
    g_autofree char *path = g_strconcat(root, "/bin:", saved_path, ":/usr/sbin:/sbin", NULL);
    put_attribute("sda", "size", "1\n");
    return g_setenv("PATH", path, TRUE) && g_setenv("ROOT", root, TRUE) ? 0 : -1;
}

static inline int bench_end(void **state)
{
    g_setenv("PATH", saved_path, TRUE);
    remove_tree(root);
    g_free(saved_path);
    g_free(root);
    return 0;
}

#define BENCH_TEST(test) cmocka_unit_test_setup_teardown(test, bench_begin, bench_end)

/* @text: (transfer full). @part: NULL: there must be no text. */
static inline void assert_says(char *text, const char *part)
{
    if (part ? !text || !strstr(text, part) : text != NULL)
        fail_msg("expected \"%s\", got \"%s\"", part ? part : "nothing", text ? text : "nothing");
    g_free(text);
}

#endif
