/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One reading of the storage keys: hactld's looks and the agent's check before a start can't disagree. */
#include "agent/local/io_storage_way.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#include <sys/stat.h>

static void test_ways(void **state)
{
    static const struct {
        const char *key;
        IoStorageWayKind kind;
        const char *path;
        mode_t type;
        const char *first; /* address */
    } rows[] = {
        {"file:/srv/vms", IO_STORAGE_BY_PATH, "/srv/vms", S_IFDIR, NULL},
        {"block:/dev/vg/web1", IO_STORAGE_BY_PATH, "/dev/vg/web1", S_IFBLK, NULL},
        {"unix:/run/nbd.sock", IO_STORAGE_BY_PATH, "/run/nbd.sock", S_IFSOCK, NULL},
        {"nbd://192.0.2.1:10809", IO_STORAGE_BY_SERVER, NULL, 0, "192.0.2.1:10809"},
        {"rbd://mon1:3300,mon2:3300", IO_STORAGE_BY_SERVER, NULL, 0, "mon1:3300"},
        {"rbd://pool", IO_STORAGE_BY_PATH, IO_STORAGE_CEPH_CONF, S_IFREG, NULL},
        {"hologram:7", IO_STORAGE_NOT_KNOWN, NULL, 0, NULL},
        {"file:relative", IO_STORAGE_NOT_KNOWN, NULL, 0, NULL},
        {"network:default", IO_STORAGE_BY_HOST, NULL, 0, NULL},
    };

    (void)state;
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(IoStorageWay) way = {0};
        io_storage_way(rows[i].key, &way);
        assert_int_equal(way.kind, rows[i].kind);
        assert_int_equal(g_strcmp0(way.path, rows[i].path), 0);
        assert_int_equal(way.type, rows[i].type);
        assert_int_equal(g_strcmp0(way.addresses ? way.addresses[0] : NULL, rows[i].first), 0);
    }
}

static void test_type(void **state)
{
    g_auto(IoStorageWay) way = {0};

    (void)state;
    io_storage_way("block:/dev/sdb", &way);
    assert_null(io_storage_way_wrong(&way, S_IFBLK | 0660));
    g_autofree char *wrong = io_storage_way_wrong(&way, S_IFREG | 0644);
    assert_string_equal(wrong, "/dev/sdb is not a block device");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_ways), cmocka_unit_test(test_type)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
