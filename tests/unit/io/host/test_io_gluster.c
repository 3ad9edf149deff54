/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which GlusterFS mounts cache file sizes, by a copy of /proc. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/mount/io_mount_cache.h"

#include <string.h>

#define MOUNTS                                                                                                         \
    "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n"                                                                             \
    "2 1 0:40 / /srv/vms rw - fuse.glusterfs nas:/vms rw\n"                                                            \
    "3 1 0:40 /web /srv/bound rw - fuse.glusterfs nas:/vms rw\n"                                                       \
    "4 2 0:41 / /srv/vms/nfs rw - nfs4 nas:/other rw\n"
#define DEFAULTS "glusterfs --process-name fuse --volfile-id=/vms /srv/vms"
#define UNCACHED "glusterfs --attribute-timeout=0 --volfile-id=/vms /srv/vms/"

static void put(const char *proc, const char *pid, const char *name, const char *text, gsize bytes)
{
    g_autofree char *directory = g_build_filename(proc, pid, NULL), *path = g_build_filename(directory, name, NULL);

    assert_int_equal(g_mkdir_with_parents(directory, 0700), 0);
    assert_true(g_file_set_contents(path, text, (gssize)bytes, NULL));
}

static void put_client(const char *proc, const char *pid, guint started, const char *line)
{
    g_autofree char *status =
        g_strdup_printf("%s (glusterfs) S 1 1 1 0 -1 0 0 0 0 0 0 0 0 0 20 0 9 0 %u 0\n", pid, started);
    g_autofree char *words = g_strdelimit(g_strdup(line), " ", '\0');

    put(proc, pid, "stat", status, strlen(status));
    put(proc, pid, "cmdline", words, strlen(line));
}

static void the_newest_client_of_the_mount_on_top_decides(void **state)
{
    static const struct {
        const char *older, *newer, *path;
        gboolean caches;
    } rows[] = {
        {"", DEFAULTS, "/srv/vms/web", TRUE},
        {"", UNCACHED, "/srv/vms/web", FALSE},
        {"", "glusterfs --attribute-timeout=0.5 /srv/vms", "/srv/vms", TRUE},
        {DEFAULTS, UNCACHED, "/srv/vms", FALSE},
        {UNCACHED, DEFAULTS, "/srv/vms", TRUE},
        {UNCACHED, "glusterfs -s localhost --volfile-id shd/vms --client-pid=-6", "/srv/vms", FALSE},
        {"", "", "/srv/vms", TRUE},
        {"", DEFAULTS, "/srv/bound", TRUE},
        {"", UNCACHED, "/srv/bound", FALSE},
        {"", DEFAULTS, "/srv/vms/nfs/web", FALSE},
        {"", DEFAULTS, "/srv/vms2", FALSE},
    };
    g_autofree char *proc = g_dir_make_tmp("hactl-proc-XXXXXX", NULL);

    put(proc, "self", "mountinfo", MOUNTS, strlen(MOUNTS));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        put_client(proc, "900", 100, rows[i].older);
        put_client(proc, "7", 200, rows[i].newer);
        g_autofree char *point = io_mount_cache_find(proc, rows[i].path);
        if (g_strcmp0(point, rows[i].caches ? "/srv/vms" : NULL) != 0)
            fail_msg("row %zu: %s", i, point ? point : "no cache");
    }
    g_autoptr(IoRun) removal = io_run((const char *const[]){"rm", "-r", proc, NULL}, NULL, IO_RUN_QUICK_MS);
    assert_null(removal->error);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_newest_client_of_the_mount_on_top_decides)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
