/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How many processes look at storage, and when they end. What one does that hangs is in test_io_look.c. */
#include "agent/probe/io_child.h"

#include "tests/unit/support/io_loop.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static guint n_done, n_answers;

static void on_done(gconstpointer result, gpointer data)
{
    const IoLookFound *found = result;
    n_done++;
    n_answers += found && found->error == 0;
}

static void on_overdue(gpointer data)
{
    fail();
}

static void begin(void)
{
    static const IoChildHandler handler = {on_done, on_overdue, on_overdue};
    IoLookWork work = {.path = "/"};
    assert_non_null(
        io_child_begin(IO_CHILD_LOOK, &work, sizeof work, sizeof(IoLookFound), 60000, &handler, NULL, NULL));
}

static gboolean is_done(void)
{
    return n_done > 0;
}

static gboolean are_all_done(void)
{
    return n_done == 12;
}

static void look(void)
{
    n_done = n_answers = 0;
    begin();
    assert_true(io_loop_until(is_done, 60000));
}

/* This process's children: "17 18 ". */
static char *children(void)
{
    g_autofree char *path = g_strdup_printf("/proc/self/task/%d/children", (int)getpid());
    char *pids = NULL;
    assert_true(g_file_get_contents(path, &pids, NULL, NULL));
    return pids;
}

static guint n_children(void)
{
    g_autofree char *pids = children();
    g_auto(GStrv) list = g_strsplit(pids, " ", -1);
    return g_strv_length(list) - 1;
}

static gboolean are_eight(void)
{
    return n_children() == 8;
}

static void one_child_does_work_after_work(void **state)
{
    look();
    g_autofree char *first = children();
    assert_int_equal(n_children(), 1);
    for (guint i = 0; i < 5; i++) {
        look();
        assert_int_equal(n_answers, 1);
    }
    g_autofree char *last = children();
    assert_string_equal(first, last);
}

static void one_that_was_killed_is_replaced(void **state)
{
    g_autofree char *pid = children();
    assert_int_equal(kill((pid_t)g_ascii_strtoll(pid, NULL, 10), SIGKILL), 0);
    look();
    if (!n_answers) /* it died while it was being asked */
        look();
    assert_int_equal(n_answers, 1);
}

static void few_are_kept_when_many_were_needed(void **state)
{
    n_done = n_answers = 0;
    for (guint i = 0; i < 12; i++)
        begin();
    assert_true(io_loop_until(are_all_done, 60000));
    assert_int_equal(n_answers, 12);
    assert_true(io_loop_until(are_eight, 60000));
}

/* ---- timeouts ---- */

static guint n_overdue;

static void count_overdue(gpointer data)
{
    n_overdue++;
}

static void count_return(gpointer data)
{
    n_done++;
}

/* A new child, with a timeout of 1 s, that runs a shell command before it works. */
static void look_after(const char *command, guint late_ms)
{
    static const IoChildHandler handler = {on_done, count_overdue, count_return};
    IoLookWork work = {.path = "/"};
    g_autofree char *real = g_strdup(g_getenv(IO_CHILD_PROGRAM_ENV));
    g_autofree char *path = g_canonicalize_filename("test_io_child.spin", NULL);
    g_autofree char *script = g_strdup_printf("#!/bin/bash\n%s\nexec '%s'\n", command, real);
    assert_true(g_file_set_contents_full(path, script, -1, G_FILE_SET_CONTENTS_NONE, 0755, NULL));
    g_setenv(IO_CHILD_PROGRAM_ENV, path, TRUE);
    n_done = n_answers = n_overdue = 0;
    IoChild *child = io_child_begin(IO_CHILD_LOOK, &work, sizeof work, sizeof(IoLookFound), 1000, &handler, NULL, NULL);
    assert_non_null(child);
    io_child_allow_late(child, late_ms);
    g_setenv(IO_CHILD_PROGRAM_ENV, real, TRUE);
    assert_true(io_loop_until(is_done, 60000));
    assert_int_equal(unlink(path), 0);
}

static void a_late_child_is_killed_when_its_extra_time_ends(void **state)
{
    gint64 begun_ms = g_get_monotonic_time() / 1000;
    look_after("kill -STOP $$", 2000);
    assert_true(g_get_monotonic_time() / 1000 - begun_ms >= 3000);
    assert_int_equal(n_overdue, 1);
    assert_int_equal(n_answers, 0);
}

static void cpu_time_extends_the_timeout_up_to_a_limit(void **state)
{
    look_after("while ((SECONDS < 50)); do :; done", 0);
    assert_int_equal(n_overdue, 1);
    look_after("while ((SECONDS < 3)); do :; done", 0);
    assert_int_equal(n_overdue, 0);
    assert_int_equal(n_answers, 1);
}

/* ---- a parent that dies ---- */

/* Whoever reaps it may take its time. */
static gboolean runs(const char *pid)
{
    g_autofree char *path = g_strdup_printf("/proc/%d/exe", (int)g_ascii_strtoll(pid, NULL, 10));
    g_autofree char *program = g_file_read_link(path, NULL);
    return program != NULL;
}

/* Ends without a chance to tidy up. */
static int be_parent(void)
{
    look();
    g_autofree char *pids = children();
    printf("%s\n", pids);
    fflush(stdout);
    return raise(SIGKILL);
}

static void they_end_when_their_parent_dies(void **state)
{
    const char *argv[] = {"/proc/self/exe", "parent", NULL};
    g_autofree char *pid = NULL;
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, 0, NULL, NULL, &pid, NULL, NULL, NULL));
    assert_true(g_ascii_isdigit(*pid));
    for (guint i = 0; i < 600 && runs(pid); i++)
        io_loop_for(100);
    assert_false(runs(pid));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_late_child_is_killed_when_its_extra_time_ends), /* these two first: no child is idle yet */
        cmocka_unit_test(cpu_time_extends_the_timeout_up_to_a_limit),
        cmocka_unit_test(one_child_does_work_after_work),
        cmocka_unit_test(one_that_was_killed_is_replaced),
        cmocka_unit_test(few_are_kept_when_many_were_needed),
        cmocka_unit_test(they_end_when_their_parent_dies),
    };
    return argc > 1 ? be_parent() : cmocka_run_group_tests(tests, NULL, NULL);
}
