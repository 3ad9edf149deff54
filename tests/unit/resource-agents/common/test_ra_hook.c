/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An admin's programs around a migration: who agrees, refuses, hangs, or can't be run. */
#include "resource-agents/common/ra_hook.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <utime.h>

#include <cmocka.h>

#include "tests/unit/support/tree.h"

static char *dir, *log_path;

static int set_up(void **state G_GNUC_UNUSED)
{
    dir = g_dir_make_tmp("test_ra_hook.XXXXXX", NULL);
    log_path = g_strconcat(dir, ".log", NULL);
    return 0;
}

static int tear_down(void **state G_GNUC_UNUSED)
{
    remove_tree(dir);
    g_remove(log_path);
    g_free(dir);
    g_free(log_path);
    return 0;
}

static void install(const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);

    assert_true(g_file_set_contents(path, text, -1, NULL));
    assert_int_equal(g_chmod(path, 0755), 0);
}

/* @body: with one %s, the log. */
static void script(const char *name, const char *body)
{
    g_auto(GStrv) parts = g_strsplit(body, "%s", 2);
    g_autofree char *text = g_strconcat("#!/bin/sh\n", parts[0], parts[1] ? log_path : "", parts[1], "\n", NULL);

    install(name, text);
}

static char *logged(void)
{
    char *text = NULL;

    return g_file_get_contents(log_path, &text, NULL, NULL) ? text : g_strdup("");
}

static RaHook hook(gint each_ms)
{
    return (RaHook){.dir = dir,
        .vm = "web1",
        .from = "node1",
        .to = "node2",
        .uuid = "u-1",
        .side = "source",
        .each_ms = each_ms,
        .until_us = g_get_monotonic_time() + 60 * G_USEC_PER_SEC};
}

static void nobody_is_asked_where_nobody_is(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 9;

    assert_null(ra_hook_before(&one, &run));
    assert_int_equal(run, 0);
    one.dir = "/no/such/folder";
    assert_null(ra_hook_before(&one, &run));
    assert_null(ra_hook_after(&one, G_MAXUINT, "moved", NULL));
}

static void they_are_told_who_goes_where(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 0;

    g_setenv("OCF_RESOURCE_INSTANCE", "web1", TRUE);
    script("10-a", "echo \"$* $HACTL_SIDE $HACTL_VM $HACTL_UUID $HACTL_URGENT ${HACTL_RESULT:-none} "
                   "${OCF_RESOURCE_INSTANCE:-clean}\" >>%s");
    assert_null(ra_hook_before(&one, &run));
    assert_int_equal(run, 1);
    assert_null(ra_hook_after(&one, run, "stayed", "no way"));
    g_autofree char *text = logged();
    assert_string_equal(text, "before web1 node1 node2 source web1 u-1 no none clean\n"
                              "after web1 node1 node2 source web1 u-1 no stayed clean\n");
}

static void the_last_line_is_the_reason(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 0;

    script("10-first", "echo first $1 >>%s");
    script("20-backup", "echo 'looking' >&2; echo 'a backup runs until 04:00' >&2; echo >&2; exit 3");
    script("30-last", "echo last $1 >>%s");
    g_autofree char *against = ra_hook_before(&one, &run);
    assert_string_equal(against, "hook 20-backup failed: a backup runs until 04:00");
    assert_int_equal(run, 2); /* the third was not asked, and has nothing to take back */
    g_free(ra_hook_after(&one, run, "stayed", against));
    g_autofree char *text = logged();
    assert_string_equal(text, "first before\nfirst after\n");
}

static void who_says_nothing_is_quoted_so(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 0;

    script("10-mute", "exit 4");
    g_autofree char *against = ra_hook_before(&one, &run);
    assert_string_equal(against, "hook 10-mute failed: exit status 4, with no error output");
}

/* Its child has left the process group, as a daemon does. */
static void who_hangs_is_ended_with_its_children(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(1000);
    guint run = 0;

    script("10-hangs", "echo 'waiting for the SAN' >&2\n(trap '' TERM; setsid sh -c 'echo $$ >%s; sleep 600')");
    gint64 begin_us = g_get_monotonic_time();
    g_autofree char *against = ra_hook_before(&one, &run);
    assert_string_equal(against, "hook 10-hangs timed out after 1 s and was killed; last output: waiting for the SAN");
    assert_true(g_get_monotonic_time() - begin_us < 30 * G_USEC_PER_SEC);
    g_autofree char *text = logged();
    pid_t child = (pid_t)g_ascii_strtoll(text, NULL, 10);
    assert_true(child > 1);
    for (guint i = 0; kill(child, 0) == 0 && i < 200; i++) /* until it is reaped */
        g_usleep(50000);
    assert_int_not_equal(kill(child, 0), 0);
}

/* What it leaves behind on purpose holds nobody up, although it holds standard error. */
static void who_leaves_a_child_behind_has_ended(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(20000);
    guint run = 0;

    script("10-daemon", "sleep 5 &\nexit 0");
    gint64 begin_us = g_get_monotonic_time();
    assert_null(ra_hook_before(&one, &run));
    assert_true(g_get_monotonic_time() - begin_us < 4 * G_USEC_PER_SEC);
}

static void who_cannot_be_run_is_passed_over(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 0;
    g_autofree char *plain = g_build_filename(dir, "40-plain", NULL);

    install("10-windows", "#!/bin/sh\r\nexit 1\r\n");
    install("20-python", "#!/no/such/python\n");
    install("30-env", "#!/usr/bin/env python99\n");
    assert_true(g_file_set_contents(plain, "#!/bin/sh\nexit 1\n", -1, NULL));
    assert_int_equal(g_chmod(plain, 0644), 0);
    assert_null(ra_hook_before(&one, &run));
}

/* The host is about to go: all are asked, and nobody is obeyed but by the caller's leave. */
static void in_a_hurry_all_are_run(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(5000);
    guint run = 0;

    one.urgent = TRUE;
    script("10-no", "echo no >&2; exit 1");
    script("20-yes", "echo $HACTL_URGENT >>%s");
    g_autofree char *against = ra_hook_before(&one, &run);
    assert_string_equal(against, "hook 10-no failed: no");
    assert_int_equal(run, 2);
    g_autofree char *text = logged();
    assert_string_equal(text, "yes\n");
}

static gboolean at_once(gconstpointer data G_GNUC_UNUSED)
{
    return TRUE;
}

static void a_cancelled_move_waits_for_nobody(void **state G_GNUC_UNUSED)
{
    RaHook one = hook(60000);
    guint run = 0;

    one.stopped = at_once;
    script("10-slow", "sleep 60");
    gint64 begin_us = g_get_monotonic_time();
    g_autofree char *against = ra_hook_before(&one, &run);
    assert_non_null(strstr(against, "the migration was canceled"));
    assert_true(g_get_monotonic_time() - begin_us < 20 * G_USEC_PER_SEC);
}

/* A shutdown lasts until the reboot. Failing hardware counts only while hactld keeps saying so. */
static void a_host_that_fails_or_shuts_down_is_urgent(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *file;
        gint age_s;
        gboolean urgent;
    } rows[] = {{"other", 0, FALSE}, {"leaving", 3600, TRUE}, {"failing", 0, TRUE}, {"failing", 3600, FALSE}};

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *path = g_build_filename(dir, rows[i].file, NULL);
        time_t written = g_get_real_time() / G_USEC_PER_SEC - rows[i].age_s;

        install(rows[i].file, "");
        assert_int_equal(utime(path, &(struct utimbuf){written, written}), 0);
        if (ra_hook_host_is_urgent(dir) != rows[i].urgent)
            fail_msg("row %zu", i);
        assert_int_equal(g_remove(path), 0);
    }
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(nobody_is_asked_where_nobody_is),
        TEST(they_are_told_who_goes_where),
        TEST(the_last_line_is_the_reason),
        TEST(who_says_nothing_is_quoted_so),
        TEST(who_hangs_is_ended_with_its_children),
        TEST(who_leaves_a_child_behind_has_ended),
        TEST(who_cannot_be_run_is_passed_over),
        TEST(in_a_hurry_all_are_run),
        TEST(a_cancelled_move_waits_for_nobody),
        TEST(a_host_that_fails_or_shuts_down_is_urgent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
