/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Programs that are told events: at once, together, and not held up by one that hangs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/io/corosync/io_messenger.h"
#include "agent/local/io_notifier.h"

#define PATIENCE_S 30

static char *dir;

static void install(const char *name, const char *script)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    assert_true(g_file_set_contents(path, script, -1, NULL));
    assert_int_equal(g_chmod(path, 0755), 0);
}

static char *heard(void)
{
    g_autofree char *path = g_build_filename(dir, "heard", NULL);
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? text : g_strdup("");
}

static gboolean on_tick(gpointer data)
{
    (void)data;
    return G_SOURCE_CONTINUE;
}

static void await(const char *wanted)
{
    gint64 until_us = g_get_monotonic_time() + PATIENCE_S * G_USEC_PER_SEC;
    guint tick = g_timeout_add(20, on_tick, NULL);
    g_autofree char *text = heard();
    while (!strstr(text, wanted)) {
        if (g_get_monotonic_time() > until_us)
            fail_msg("waited for \"%s\", heard was \"%s\"", wanted, text);
        g_main_context_iteration(NULL, TRUE);
        g_free(text);
        text = heard();
    }
    g_source_remove(tick);
}

static int set_up(void **state)
{
    (void)state;
    dir = g_dir_make_tmp("hactl-notify-XXXXXX", NULL);
    g_setenv("HEARD", dir, TRUE);
    install("tell", "#!/bin/sh\nlines=$(cat)\necho \"[$HACTL_SUBJECT/$HACTL_EVENTS/$HACTL_DROPPED] $(echo $lines)\" "
                    ">>\"$HEARD/heard\"\n");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);
    const char *name;
    while ((name = g_dir_read_name(open))) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        g_remove(path);
    }
    g_rmdir(dir);
    g_free(dir);
    return 0;
}

static void the_first_at_once_the_rest_together(void **state)
{
    (void)state;
    IoMessenger *messenger = io_messenger_new(dir, 20);
    io_messenger_tell(messenger, 0, "one", "{1}");
    io_messenger_tell(messenger, 0, "two", "{2}");
    io_messenger_tell(messenger, 0, "three", "{3}");
    await("[one/1/0] {1}\n");
    await("[two/2/0] {2} {3}\n");
    io_messenger_free(messenger);
}

static void a_storm_is_told_in_bounds(void **state)
{
    (void)state;
    IoMessenger *messenger = io_messenger_new(dir, 20);
    for (guint i = 0; i < 10001; i++)
        io_messenger_tell(messenger, 0, "storm", "{}");
    g_autofree char *wanted = g_strdup_printf("[storm/%u/%u]", IO_MESSENGER_LINES_MAX, 10000 - IO_MESSENGER_LINES_MAX);
    await(wanted);
    io_messenger_free(messenger);
}

static void one_that_hangs_harms_nothing(void **state)
{
    (void)state;
    install("hang", "#!/bin/sh\nexec sleep 1000\n");
    IoMessenger *messenger = io_messenger_new(dir, 20);
    io_messenger_tell(messenger, 0, "before", "{1}");
    io_messenger_tell(messenger, 0, "after", "{2}");
    await("[before/1/0]");
    await("[after/1/0]");
    io_messenger_free(messenger);
}

/* A mail's subject is what matters most, on one line. */
static void the_worst_is_the_subject(void **state)
{
    (void)state;
    IoMessenger *messenger = io_messenger_new(dir, 20);
    io_messenger_tell(messenger, 0, "first", "{1}");
    io_messenger_tell(messenger, 1, "landed", "{2}");
    io_messenger_tell(messenger, 3, "node3 is lost\r\nBcc: all@example.org", "{3}");
    io_messenger_tell(messenger, 3, "later", "{4}");
    io_messenger_tell(messenger, 2, "fenced", "{5}");
    await("[first/1/0] {1}\n");
    await("[node3 is lost Bcc: all@example.org/4/0] {2} {3} {4} {5}\n");
    io_messenger_free(messenger);
}

static GString *answers;

static void on_tried(const GPtrArray *tried, gpointer data)
{
    (void)data;
    answers = g_string_new(NULL);
    for (guint i = 0; i < tried->len; i++) {
        const IoMessengerAnswer *answer = tried->pdata[i];
        g_string_append_printf(answers, "%s=%s;", answer->program, answer->error ? answer->error : "ok");
    }
}

static void await_trial(IoMessenger *messenger)
{
    guint tick = g_timeout_add(20, on_tick, NULL);
    gint64 until_us = g_get_monotonic_time() + PATIENCE_S * G_USEC_PER_SEC;
    answers = NULL;
    io_messenger_try(messenger, "a test", "{}", on_tried, NULL);
    while (!answers && g_get_monotonic_time() < until_us)
        g_main_context_iteration(NULL, TRUE);
    assert_non_null(answers);
    g_source_remove(tick);
}

static void a_trial_tells_what_each_program_answers(void **state)
{
    (void)state;
    IoMessenger *messenger = io_messenger_new(dir, 20);
    install("broken", "#!/bin/sh\ncat >/dev/null\n/no/such/sendmail -t\n");
    await_trial(messenger);
    assert_non_null(strstr(answers->str, "/no/such/sendmail: not found"));
    assert_non_null(strstr(answers->str, "tell=ok;"));
    g_string_free(answers, TRUE);
    await("[a test/1/0] {}\n");
    io_messenger_free(messenger);
    g_autofree char *nowhere = g_build_filename(dir, "none", NULL);
    messenger = io_messenger_new(nowhere, 20);
    await_trial(messenger);
    assert_string_equal(answers->str, "");
    g_string_free(answers, TRUE);
    io_messenger_free(messenger);
}

static void programs_that_cannot_work_are_named(void **state)
{
    (void)state;
    g_autofree char *heard_path = g_build_filename(dir, "plain", NULL), *link = g_build_filename(dir, "link", NULL);
    install("mail", "#!/bin/sh\n# Needs: sh, and a /no/such/sendmail.\ntrue\n");
    install("python", "#!/usr/bin/env python99\n");
    install("well", "#!/usr/bin/env sh\n# Needs: sh cat /bin/sh\n");
    install("windows", "#!/bin/sh\r\ntrue\r\n");
    install("edited~", "#!/no/such/shell\n");
    assert_true(g_file_set_contents(heard_path, "#!/bin/sh\n", -1, NULL));
    assert_int_equal(g_chmod(heard_path, 0644), 0);
    assert_int_equal(symlink("/no/such/program", link), 0);
    g_autoptr(GPtrArray) faults = io_notifier_faults(dir);
    assert_int_equal(faults->len, 5);
    assert_string_equal(faults->pdata[0], "link: it is a broken symbolic link; remove or recreate it");
    assert_non_null(strstr(faults->pdata[1], "mail: it needs /no/such/sendmail, which is missing"));
    assert_non_null(strstr(faults->pdata[2], "plain: it is not executable; run 'chmod +x "));
    assert_non_null(strstr(faults->pdata[3], "python: its interpreter, python99, is missing"));
    assert_non_null(strstr(faults->pdata[4], "windows: it has Windows line endings"));
}

static void programs_past_the_limit_are_named(void **state)
{
    (void)state;
    for (guint i = 0; i < IO_NOTIFIERS_MAX; i++) {
        g_autofree char *name = g_strdup_printf("n%02u", i);
        install(name, "#!/bin/sh\n");
    }
    g_autoptr(GPtrArray) faults = io_notifier_faults(dir);
    assert_int_equal(faults->len, 1);
    assert_string_equal(faults->pdata[0], "tell: only the first 16 programs are run; merge or remove some");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_first_at_once_the_rest_together, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_storm_is_told_in_bounds, set_up, tear_down),
        cmocka_unit_test_setup_teardown(one_that_hangs_harms_nothing, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_worst_is_the_subject, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_trial_tells_what_each_program_answers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(programs_past_the_limit_are_named, set_up, tear_down),
        cmocka_unit_test_setup_teardown(programs_that_cannot_work_are_named, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
