/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checkpoints of a VM's backups are packed only while libvirt's list is the cluster's, and come back in order. */
#include "agent/local/io_checkpoints.h"

#include "agent/local/io_firmware.h"

#include <glib/gstdio.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static void put(const char *dir, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);

    if (text)
        assert_true(g_file_set_contents(path, text, -1, NULL));
    else
        assert_int_equal(g_remove(path), 0);
}

static GPtrArray *round_trip(const IoCheckpoints *at)
{
    g_autofree char *hash = NULL, *key = io_checkpoints_key("0f9a5a04-5d5c-4a0e-8d0e-6f0f6d1c2b3a");
    g_autoptr(GBytes) content = io_checkpoints_pack(at, &hash, NULL);
    g_autoptr(HaFirmware) copy = content ? ha_firmware_new(key, 1, "node1", hash, content) : NULL;

    assert_true(ha_firmware_uuid_check(key));
    return copy ? io_checkpoints_unpack(copy, NULL) : NULL;
}

static void parents_come_first(void **state G_GNUC_UNUSED)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-checkpoints-XXXXXX", NULL), *own = g_build_filename(dir, "web1", NULL);
    const IoCheckpoints at = {"web1", dir, dir, dir};

    assert_int_equal(g_mkdir(own, 0700), 0);
    put(dir, "web1.pid", "4711");
    put(own, "a.xml",
        "<domaincheckpoint><name>a</name><parent><name>b</name></parent><domain>password</domain></domaincheckpoint>");
    put(own, "b.xml", "<domaincheckpoint><name>b</name><parent><name>c</name></parent></domaincheckpoint>");
    put(own, "c.xml", "<domaincheckpoint><name>c</name></domaincheckpoint>");
    assert_null(round_trip(&at)); /* the agent has not restored them yet */
    assert_true(io_checkpoints_set_restored(&at, NULL));
    g_autoptr(GPtrArray) list = round_trip(&at);
    assert_int_equal(list->len, 3);
    assert_string_equal(((const IoCheckpoint *)list->pdata[0])->name, "c");
    assert_string_equal(((const IoCheckpoint *)list->pdata[2])->name, "a");
    assert_null(strstr(((const IoCheckpoint *)list->pdata[2])->xml, "password"));

    put(own, "a.xml", NULL);
    put(own, "b.xml", NULL);
    put(own, "c.xml", NULL);
    g_autoptr(GPtrArray) none = round_trip(&at);
    assert_int_equal(none->len, 0);
    put(dir, "web1.pid", "4712"); /* another start, which libvirt begins without any */
    assert_null(round_trip(&at));

    assert_true(io_checkpoints_put_lost(&at, 2, NULL));
    assert_int_equal(io_checkpoints_take_lost(&at), 2);
    assert_int_equal(io_checkpoints_take_lost(&at), 0);
    put(dir, "web1.pid", NULL);
    put(dir, "web1.checkpoints", NULL);
    put(dir, "web1", NULL);
    assert_int_equal(g_rmdir(dir), 0);
}

#define CHECKPOINT(name, time, parent)                                                                                 \
    "<domaincheckpoint><name>" name "</name><creationTime>" #time "</creationTime>" parent "</domaincheckpoint>"

static void an_old_chain_does_not_replace_a_new_one(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *local;
        guint kept;
    } cases[] = {{CHECKPOINT("a", 99, ""), 3}, {CHECKPOINT("a", 100, ""), 3}, {CHECKPOINT("a", 300, ""), 1}};
    g_autofree char *dir = g_dir_make_tmp("hactl-checkpoints-XXXXXX", NULL), *own = g_build_filename(dir, "web1", NULL);
    const IoCheckpoints at = {"web1", dir, dir, dir};

    assert_int_equal(g_mkdir(own, 0700), 0);
    put(dir, "web1.pid", "4711");
    assert_true(io_checkpoints_set_restored(&at, NULL));
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        put(own, "a.xml", CHECKPOINT("a", 100, ""));
        put(own, "b.xml", CHECKPOINT("b", 200, "<parent><name>a</name></parent>"));
        put(own, "other.xml", CHECKPOINT("other", 150, ""));
        g_autoptr(GPtrArray) list = round_trip(&at);
        put(own, "a.xml", cases[i].local);
        put(own, "b.xml", NULL);
        put(own, "other.xml", NULL);
        io_checkpoints_drop_superseded(&at, list);
        assert_int_equal(list->len, cases[i].kept);
        assert_string_equal(((const IoCheckpoint *)list->pdata[list->len - 1])->name, "other");
    }
    put(own, "a.xml", NULL);
    put(dir, "web1.pid", NULL);
    put(dir, "web1.checkpoints", NULL);
    put(dir, "web1", NULL);
    assert_int_equal(g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parents_come_first), cmocka_unit_test(an_old_chain_does_not_replace_a_new_one)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
