/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host learns from Ceph, DRBD and DLM. The test's ceph answers as version 16.2 does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <glib/gstdio.h>
#include <string.h>

#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_dlm.h"
#include "agent/io/storage/io_ceph.h"
#include "agent/io/storage/io_drbd.h"
#include "tests/unit/support/tree.h"

/* Its state is files: "noout.ID", "down.ID", "record"; "COMMAND.fails" has an exit code. */
static const char ceph[] =
    "#!/bin/sh\n"
    "cd \"$(dirname \"$0\")\"; echo \"$*\" >>calls; command=$1-$2; shift 2\n"
    "[ -e hangs ] && exec sleep 60\n"
    "[ -e $command.fails ] && { echo '12:00 noise' >&2; echo 'Error: no; really' >&2; exit $(cat $command.fails); }\n"
    "osd() { printf '{\"osd\":%s,\"state\":[\"exists\"' $1; [ -e noout.$1 ] && printf ',\"noout\"'\n"
    "    [ -e down.$1 ] || printf ',\"up\"'; printf ']}'; }\n"
    "case $command in\n"
    "osd-dump) echo \"{\\\"osds\\\":[$(osd 1),$(osd 4)]}\" ;;\n"
    "osd-add-noout) for id; do touch noout.$id; done ;;\n"
    "osd-rm-noout) for id; do rm -f noout.$id; done ;;\n"
    "config-key-dump) echo \"{$(cat record 2>/dev/null)}\" ;;\n"
    "config-key-set) echo \"\\\"$1\\\": \\\"$2\\\"\" >record ;;\n"
    "config-key-rm) rm record ;;\n"
    "esac\n";

static void put(const char *dir, const char *name, const char *text, gssize length)
{
    g_autofree char *path = g_build_filename(dir, name, NULL), *parent = g_path_get_dirname(path);
    assert_int_equal(g_mkdir_with_parents(parent, 0700), 0);
    assert_true(g_file_set_contents_full(path, text, length, G_FILE_SET_CONTENTS_CONSISTENT, 0700, NULL));
}

static gboolean exists(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    return g_file_test(path, G_FILE_TEST_EXISTS);
}

static void drop(const char *dir, const char *name)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    assert_int_equal(g_unlink(path), 0);
}

static void add_process(const char *dir, guint pid, const char *name, const char *arguments)
{
    g_autofree char *comm = g_strdup_printf("%u/comm", pid), *cmdline = g_strdup_printf("%u/cmdline", pid);
    g_autofree char *line = g_strconcat(name, "\n", NULL), *words = g_strconcat(name, " ", arguments, " ", NULL);
    gssize length = (gssize)strlen(words);
    put(dir, comm, line, -1);
    put(dir, cmdline, g_strdelimit(words, " ", '\0'), length);
}

/* The directory is both /proc and the place of ceph. */
static int set_up(void **state)
{
    char *dir = *state = g_dir_make_tmp("hactl-replicas-XXXXXX", NULL);
    g_autofree char *path = g_strconcat(dir, ":/usr/bin:/bin", NULL);
    g_setenv("PATH", path, TRUE);
    put(dir, "ceph", ceph, -1);
    add_process(dir, 1, "systemd", "--id 9");
    return 0;
}

static int tear_down(void **state)
{
    remove_tree(*state);
    g_free(*state);
    return 0;
}

static void add_daemons(const char *dir)
{
    add_process(dir, 20, "ceph-osd", "-f --cluster ceph --id 4 --setuser ceph");
    add_process(dir, 21, "ceph-osd", "-n osd.1 -f --default-log-to-file=false");
    add_process(dir, 22, "ceph-mon", "--foreground --id=a");
}

/* @says: NULL: Ceph can spare the host. */
static void ask(const char *dir, const char *node, gint64 now_s, gboolean reboots, const char *says)
{
    IoCephQuestion question = {.proc = dir,
        .node = node,
        .now_s = now_s,
        .reboots = reboots,
        .timeout_ms = exists(dir, "hangs") ? 200 : 60000};
    gboolean present = FALSE;
    g_autofree char *why = io_ceph_ask(&question, &present);
    assert_true(present);
    if (says ? !why || !strstr(why, says) : why != NULL)
        fail_msg("%s", why ? why : "Ceph can spare the host");
}

static void a_host_without_daemons_asks_nobody(void **state)
{
    IoCephQuestion question = {.proc = *state, .node = "node1", .reboots = TRUE, .timeout_ms = 60000};
    gboolean present = TRUE;
    assert_null(io_ceph_ask(&question, &present));
    assert_false(present || exists(*state, "calls"));
    assert_null(io_drbd_ask(*state, &present));
    assert_false(present);
}

static void only_cephs_yes_is_a_yes(void **state)
{
    static const struct {
        const char *file, *text, *says;
    } rows[] = {
        {"osd-ok-to-stop.fails", "16", "(see 'ceph osd ok-to-stop 1 4')"},
        {"osd-ok-to-stop.fails", "11", "(see 'ceph osd ok-to-stop 1 4')"},
        {"mon-ok-to-stop.fails", "16", "(see 'ceph mon ok-to-stop a')"},
        {"osd-ok-to-stop.fails", "13", "ceph osd ok-to-stop 1 4 failed (Error: no, really)"},
        {"config-key-dump.fails", "0", "not understood"},
        {"config-key-set.fails", "13", "ceph config-key set failed"},
        {"osd-add-noout.fails", "13", "ceph osd add-noout failed"},
        {"hangs", "", "ceph config-key dump failed"},
    };
    add_daemons(*state);
    ask(*state, "node1", 100, FALSE, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        put(*state, rows[i].file, rows[i].text, -1);
        ask(*state, "node1", 100, TRUE, rows[i].says);
        assert_false(exists(*state, "noout.1"));
        drop(*state, rows[i].file);
    }
    add_process(*state, 23, "ceph-osd", "-f");
    ask(*state, "node1", 100, FALSE, "without an ID");
}

static void noout_lasts_until_the_osds_are_up_and_an_admins_stays(void **state)
{
    add_daemons(*state);
    put(*state, "noout.4", "", -1);
    for (guint i = 0; i < 2; i++)
        ask(*state, "node1", 100, TRUE, NULL);
    assert_true(exists(*state, "noout.1"));
    put(*state, "down.1", "", -1);
    ask(*state, "node1", 200, FALSE, NULL);
    assert_true(exists(*state, "noout.1"));
    drop(*state, "down.1");
    put(*state, "osd-rm-noout.fails", "5", -1);
    ask(*state, "node1", 210, FALSE, NULL);
    drop(*state, "osd-rm-noout.fails");
    ask(*state, "node1", 220, FALSE, NULL);
    assert_false(exists(*state, "noout.1") || exists(*state, "record"));
    assert_true(exists(*state, "noout.4"));
}

static void another_host_clears_the_noout_of_one_that_stays_away(void **state)
{
    add_daemons(*state);
    ask(*state, "node1", 100, TRUE, NULL);
    ask(*state, "node2", 99 + IO_CEPH_NOOUT_S, FALSE, NULL);
    assert_true(exists(*state, "noout.1") && exists(*state, "noout.4"));
    put(*state, "down.1", "", -1);
    ask(*state, "node2", 100 + IO_CEPH_NOOUT_S, FALSE, NULL);
    assert_false(exists(*state, "noout.1") || exists(*state, "noout.4") || exists(*state, "record"));
}

/* Written after drbdsetup(8), not recorded from a running DRBD. */
#define R0 "r0 node-id:1 role:Primary suspended:no\n  volume:0 minor:1 disk:UpToDate blocked:no\n"
#define PEER(name, connection) "  " name " node-id:0\n      connection:" connection " role:Secondary congested:no\n"
#define VOLUME(disk) "    volume:0 replication:Established peer-disk:" disk " resync-suspended:no\n"

static void drbds_peers_must_be_up_to_date(void **state)
{
    static const struct {
        const char *status, *says;
    } rows[] = {
        {"# No currently configured DRBD found.\n", NULL},
        {R0 PEER("peer", "Connected") VOLUME("UpToDate") "\n" R0 PEER("b", "Connected") VOLUME("UpToDate"), NULL},
        {R0 PEER("b", "Connected") VOLUME("UpToDate") PEER("c", "Connected") VOLUME("Diskless\n      peer-client:yes"),
            NULL},
        {R0, NULL},
        {R0 PEER("c", "Connected") VOLUME("Diskless peer-client:yes"), "the only disk of DRBD resource r0"},
        {R0 PEER("b", "Connected") VOLUME("UpToDate") VOLUME("Inconsistent"), "r0 on b is Inconsistent"},
        {R0 PEER("b", "Connected") VOLUME("Diskless peer-client:no") R0, "r0 on b is Diskless"},
        {R0 PEER("b", "Connected") VOLUME("Diskless") VOLUME("UpToDate"), "r0 on b is Diskless"},
        {R0 PEER("b", "Connecting") VOLUME("DUnknown"), "r0 is not connected to b (Connecting)"},
        {R0 PEER("b", "Connected"), "r0 on b is unknown"},
        {"something else\n", "not understood"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        gboolean present = FALSE;
        g_autofree char *why = io_drbd_objection(rows[i].status, &present);
        if (present != (i > 0) || (rows[i].says ? !why || !strstr(why, rows[i].says) : why != NULL))
            fail_msg("row %zu: %s", i, why ? why : "DRBD can spare the host");
    }
    gboolean present = FALSE;
    put(*state, "drbd", "version: 9.2", -1);
    put(*state, "drbdsetup", "#!/bin/sh\nexit 20\n", -1);
    g_autofree char *failed = io_drbd_ask(*state, &present);
    assert_non_null(strstr(failed, "DRBD cannot be queried"));
}

static void dlm_lockspaces_are_reported(void **state)
{
    g_autofree char *dir = g_build_filename(*state, "dlm", NULL);
    g_autoptr(GPtrArray) none = ha_facts_new(), one = ha_facts_new();
    io_dlm_look_in(dir, none);
    assert_int_equal(none->len, 1);
    put(dir, "vmstore/id", "1", -1);
    io_dlm_look_in(dir, one);
    assert_non_null(ha_facts_find(one, "dlm", "vmstore"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_host_without_daemons_asks_nobody, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_cephs_yes_is_a_yes, set_up, tear_down),
        cmocka_unit_test_setup_teardown(noout_lasts_until_the_osds_are_up_and_an_admins_stays, set_up, tear_down),
        cmocka_unit_test_setup_teardown(another_host_clears_the_noout_of_one_that_stays_away, set_up, tear_down),
        cmocka_unit_test_setup_teardown(drbds_peers_must_be_up_to_date, set_up, tear_down),
        cmocka_unit_test_setup_teardown(dlm_lockspaces_are_reported, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
