/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When hactl-guard forgets that a host has left and returned. Pacemaker's tools are scripts of the test. */
#include "agent/base/io_xml.h"
#include "resource-agents/common/ra_departure.h"
#include "resource-agents/guard/ra_return.h"

#include <glib/gstdio.h>
#include <libxml/xpath.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define WAIT_S 60
#define DC(state) "echo \"<pacemaker-result><dc node_name='node1'/><crmd state='" state "'/></pacemaker-result>\""
#define HISTORY(target, status)                                                                                        \
    "echo \"<pacemaker-result><fence_history><fence_event target='" target "' status='" status                         \
    "'/></fence_history></pacemaker-result>\""
#define FIRST_CALL "mkdir \"$0.called\" 2>/dev/null"

typedef struct {
    char *dir, *departures, *saved_path;
} Bench;

static int set_up(void **state)
{
    Bench *bench = g_new0(Bench, 1);

    bench->dir = g_dir_make_tmp("hactl-return-XXXXXX", NULL);
    bench->departures = g_build_filename(bench->dir, "departures", NULL);
    bench->saved_path = g_strdup(g_getenv("PATH"));
    *state = bench;
    g_autofree char *path = g_strconcat(bench->dir, ":", bench->saved_path, NULL);
    return g_setenv("PATH", path, TRUE) ? 0 : -1;
}

static void empty(const Bench *bench)
{
    g_autoptr(GDir) dir = g_dir_open(bench->dir, 0, NULL);

    for (const char *name = g_dir_read_name(dir); name; name = g_dir_read_name(dir)) {
        g_autofree char *path = g_build_filename(bench->dir, name, NULL);
        assert_int_equal(g_remove(path), 0);
    }
}

static int tear_down(void **state)
{
    Bench *bench = *state;

    empty(bench);
    int status = g_rmdir(bench->dir);
    g_setenv("PATH", bench->saved_path, TRUE);
    g_free(bench->dir);
    g_free(bench->departures);
    g_free(bench->saved_path);
    g_free(bench);
    return status;
}

static void tool(const Bench *bench, const char *name, const char *script)
{
    g_autofree char *path = g_build_filename(bench->dir, name, NULL);
    g_autofree char *text = g_strdup_printf("#!/bin/sh\n%s\n", script);

    assert_true(g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_NONE, 0755, NULL));
}

static gint64 note(const Bench *bench, gboolean member)
{
    gint64 now_us = g_get_monotonic_time();

    assert_true(ra_departure_note(bench->departures, 3, member, now_us, NULL));
    return now_us;
}

static gboolean next_failure_waits(const Bench *bench)
{
    gint64 left_us = note(bench, FALSE);

    return ra_departure_may_run(ra_departure_read(bench->departures, 3), WAIT_S, left_us);
}

static void a_return_counts_while_a_fencing_can_follow(void **state)
{
    static const struct {
        const char *what, *cib, *controller, *fencer;
        gboolean waits;
    } rows[] = {
        {"rebooted by its BMC, and joined", "true", DC("S_IDLE"), HISTORY("node3", "success"), FALSE},
        {"an attempt has failed", "true", DC("S_IDLE"), HISTORY("node3", "failed"), FALSE},
        {"another host is being fenced", "true", DC("S_IDLE"), HISTORY("node2", "pending"), FALSE},
        {"the wait for its watchdog goes on", "true", DC("S_IDLE"), HISTORY("node3", "pending"), TRUE},
        {"the DC may yet request a fencing", "true", DC("S_TRANSITION_ENGINE"), HISTORY("node3", "success"), TRUE},
        {"not joined", "exit 105", DC("S_IDLE"), HISTORY("node3", "success"), TRUE},
        {"a fencing is recorded in the pause", FIRST_CALL, DC("S_IDLE"), HISTORY("node3", "success"), TRUE},
        {"no DC", "true", "exit 1", HISTORY("node3", "success"), TRUE},
        {"no fencer", "true", DC("S_IDLE"), "exit 102", TRUE},
        {"no history", "true", DC("S_IDLE"), "echo unreadable", TRUE},
    };
    const Bench *bench = *state;

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        empty(bench);
        tool(bench, "cibadmin", rows[i].cib);
        tool(bench, "crmadmin", rows[i].controller);
        tool(bench, "stonith_admin", rows[i].fencer);
        note(bench, FALSE);
        note(bench, TRUE);
        assert_true(ra_return_settle(bench->departures, 3, "node3", 0, NULL));
        if (next_failure_waits(bench) != rows[i].waits)
            fail_msg("%s", rows[i].what);
    }
}

static void a_departure_during_the_check_keeps_the_record(void **state)
{
    const Bench *bench = *state;
    gint64 first_us = note(bench, FALSE);

    note(bench, TRUE);
    assert_true(ra_departure_note(bench->departures, 3, FALSE, first_us + 1, NULL));
    assert_true(ra_departure_forget(bench->departures, 3, first_us, NULL));
    assert_int_equal(ra_departure_read(bench->departures, 3).earlier_us, first_us);
    note(bench, TRUE);
    assert_true(ra_departure_forget(bench->departures, 3, first_us, NULL));
    assert_true(next_failure_waits(bench));
}

static void only_a_full_member_of_a_quorate_cluster_has_joined(void **state)
{
    static const struct {
        const char *cluster, *host;
        gboolean joined;
    } rows[] = {
        {"dc-uuid='1' have-quorum='1'", "in_ccm='true' crmd='online' join='member' expected='member'", TRUE},
        {"dc-uuid='1' have-quorum='1'", "in_ccm='1798000000' crmd='1798000001' join='member' expected='member'", TRUE},
        {"dc-uuid='1' have-quorum='0'", "in_ccm='true' crmd='online' join='member' expected='member'", FALSE},
        {"have-quorum='1'", "in_ccm='true' crmd='online' join='member' expected='member'", FALSE},
        {"dc-uuid='1' have-quorum='1'", "in_ccm='true' crmd='online' join='down' expected='member'", FALSE},
        {"dc-uuid='1' have-quorum='1'", "in_ccm='true' crmd='online' join='member' expected='down'", FALSE},
        {"dc-uuid='1' have-quorum='1'", "in_ccm='1798000000' crmd='0' join='member' expected='member'", FALSE},
        {"dc-uuid='1' have-quorum='1'", "in_ccm='false' crmd='online' join='member' expected='member'", FALSE},
    };
    g_autofree char *path = ra_return_joined(3);

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *xml =
            g_strdup_printf("<cib %s><status><node_state id='3' %s/></status></cib>", rows[i].cluster, rows[i].host);
        g_autoptr(xmlDoc) cib = io_xml_parse(xml, -1, NULL);
        xmlXPathContext *context = xmlXPathNewContext(cib);
        xmlXPathObject *found = xmlXPathEval(BAD_CAST path, context);
        assert_non_null(found);
        assert_int_equal(xmlXPathCastToBoolean(found), rows[i].joined);
        xmlXPathFreeObject(found);
        xmlXPathFreeContext(context);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_return_counts_while_a_fencing_can_follow, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_departure_during_the_check_keeps_the_record, set_up, tear_down),
        cmocka_unit_test(only_a_full_member_of_a_quorate_cluster_has_joined),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
