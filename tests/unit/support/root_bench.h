/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A directory that stands for a host's root. */
#ifndef ROOT_BENCH_H
#define ROOT_BENCH_H

#include <glib/gstdio.h>
#include <sys/stat.h>

#include "agent/setup/su_host.h"

static inline int root_set_up(void **state)
{
    *state = g_dir_make_tmp("hactl-root-XXXXXX", NULL);
    return *state ? 0 : -1;
}

static inline int root_tear_down(void **state)
{
    gboolean removed = su_host_run((const char *[]){"rm", "-r", *state, NULL}, IO_RUN_QUICK_MS, NULL, NULL);
    g_free(*state);
    return removed ? 0 : -1;
}

static inline char *root_text(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    char *text = NULL;
    assert_true(g_file_get_contents(whole, &text, NULL, NULL));
    return text;
}

static inline void root_put(const char *root, const char *path, const char *text)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    g_autofree char *dir = g_path_get_dirname(whole);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(whole, text, -1, NULL));
}

static inline void root_remove(const char *root, const char *path)
{
    g_autofree char *whole = g_strconcat(root, path, NULL);
    assert_int_equal(g_unlink(whole), 0);
}

static inline guint root_mode(const char *root, const char *path)
{
    struct stat about;
    g_autofree char *whole = g_strconcat(root, path, NULL);
    assert_int_equal(g_stat(whole, &about), 0);
    return about.st_mode & 07777;
}

#endif
