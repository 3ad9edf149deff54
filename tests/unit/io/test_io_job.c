/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A job's record: which copy wins, what is kept, what viewers see, and its file. */
#include "agent/io/io_job.h"
#include "agent/wire/wire_job.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static HaJob *job_new(HaJobState state, gint64 ended_s)
{
    HaJob *job = ha_record_new(&ha_job_record);
    job->id = g_strdup("3fa81c07");
    job->command = g_strdup("vm create");
    job->node = g_strdup("node3");
    job->state = state;
    job->ended_s = ended_s;
    g_ptr_array_add(job->words, g_strdup("secret"));
    ha_job_set_log(job, "1 one\n2 two \xff\n1 incomplete");
    return job;
}

static void later_copies_win(void **state)
{
    static const HaJob ascending[] = {
        {.state = HA_JOB_RUNNING, .version = 2},
        {.state = HA_JOB_RUNNING, .version = 2, .log_lines = 1},
        {.state = HA_JOB_INTERRUPTED, .version = 2},
        {.state = HA_JOB_RUNNING, .version = 3},   /* restarted */
        {.state = HA_JOB_CANCELLED, .version = 1}, /* closed by a host that had an older copy */
        {.state = HA_JOB_DONE, .version = 4},
    };
    for (guint i = 0; i < G_N_ELEMENTS(ascending); i++)
        for (guint j = 0; j < G_N_ELEMENTS(ascending); j++)
            assert_int_equal(ha_job_compare(&ascending[i], &ascending[j]), (i > j) - (i < j));
}

static void open_and_closed_jobs_outlast_others(void **state)
{
    g_autoptr(GPtrArray) jobs = ha_jobs_new();
    for (HaJobState each = 0; each < HA_JOB_STATES; each++)
        g_ptr_array_add(jobs, job_new(each, each));
    ((HaJob *)jobs->pdata[HA_JOB_CANCELLED])->closed = TRUE;
    assert_ptr_equal(ha_jobs_oldest(jobs, FALSE, 2), jobs->pdata[HA_JOB_FAILED]);
    assert_null(ha_jobs_oldest(jobs, FALSE, 3));
    assert_null(ha_jobs_oldest(jobs, TRUE, 2));
}

static void half_done_work_interrupts(void **state)
{
    g_autoptr(HaJob) job = job_new(HA_JOB_RUNNING, 0);
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_CANCEL), HA_JOB_CANCELLED);
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_ERROR), HA_JOB_FAILED);
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_NO_DAEMON), HA_JOB_INTERRUPTED);
    job->unfinished = g_strdup("watchdog fencing is off");
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_CANCEL), HA_JOB_INTERRUPTED);
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_ERROR), HA_JOB_INTERRUPTED);
    assert_int_equal(ha_job_state_after(job, HA_JOB_END_SUCCESS), HA_JOB_DONE);
}

static void a_long_log_keeps_its_end(void **state)
{
    g_autoptr(HaJob) job = job_new(HA_JOB_RUNNING, 0);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < 10000; i++)
        g_string_append_printf(text, "1 %05u\n", i);
    ha_job_set_log(job, text->str);
    assert_int_equal(job->log_lines, 10000);
    assert_int_equal(job->log->len, HA_JOB_LOG_BYTES / 8);
    assert_string_equal(job->log->pdata[job->log->len - 1], "1 09999");
}

static void only_a_host_that_is_off_interrupts(void **state)
{
    static const struct {
        HaNodeState node;
        gboolean heard, quorate;
        guint away_until_s;
        HaJobState shown;
    } cases[] = {
        {HA_NODE_OFFLINE, FALSE, TRUE, 0, HA_JOB_INTERRUPTED},
        {HA_NODE_UNCLEAN, FALSE, TRUE, 0, HA_JOB_RUNNING},
        {HA_NODE_OFFLINE, TRUE, TRUE, 0, HA_JOB_RUNNING},
        {HA_NODE_OFFLINE, FALSE, FALSE, 0, HA_JOB_RUNNING},
        {HA_NODE_OFFLINE, FALSE, TRUE, 101, HA_JOB_RUNNING},
    };
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(WireArena) arena = wire_arena_new();
        g_autoptr(GPtrArray) jobs = ha_jobs_new();
        HaJob *job = job_new(HA_JOB_RUNNING, 0);
        Hactl__ViewNode node = {.node = job->node, .state = cases[i].node, .heard = cases[i].heard}, *nodes = &node;
        Hactl__View view = {
            .quorate = cases[i].quorate, .pacemaker = TRUE, .time_s = 100, .n_nodes = 1, .nodes = &nodes};
        job->away_until_s = cases[i].away_until_s;
        g_ptr_array_add(jobs, job);
        wire_job_put_view(arena, jobs, &view);
        assert_int_equal(view.jobs[0]->state, cases[i].shown);
        assert_int_equal(view.jobs[0]->n_words + view.jobs[0]->n_log, 0);
    }
}

static void the_file_is_read_back_or_refused(void **state)
{
    g_autoptr(HaJob) job = job_new(HA_JOB_FAILED, 7);
    g_autofree char *dir = g_dir_make_tmp(NULL, NULL), *path = g_build_filename(dir, job->id, NULL);
    g_autoptr(GError) error = NULL;
    assert_true(io_job_write(dir, job, NULL));
    g_autoptr(HaJob) back = io_job_read(dir, job->id, NULL);
    assert_int_equal(ha_job_compare(job, back), 0);
    assert_int_equal(back->log->len, 2);
    assert_string_equal(back->words->pdata[0], "secret");
    assert_false(io_job_is_alive(dir, job->id));

    assert_true(g_file_set_contents(path, "", 0, NULL));
    assert_null(io_job_read(dir, job->id, &error));
    assert_non_null(strstr(error->message, "damaged"));
    io_job_remove(dir, job->id);
    assert_int_equal(g_rmdir(dir), 0);
}

static void the_first_to_cancel_is_named(void **state)
{
    g_autofree char *dir = g_dir_make_tmp(NULL, NULL);
    g_autoptr(HaJob) job = job_new(HA_JOB_RUNNING, 0);
    g_autofree char *log = io_job_log_path(dir, job->id);
    job->cancelable = TRUE;
    job->pid = (guint32)getpid();
    sigset_t interrupt, before;
    sigemptyset(&interrupt);
    sigaddset(&interrupt, SIGINT);
    sigprocmask(SIG_BLOCK, &interrupt, &before);
    assert_true(io_job_write(dir, job, NULL));
    assert_true(io_job_cancel(dir, job->id, "late@node1", NULL)); /* no worker holds the log */
    assert_null(io_job_canceled_by(dir, job->id));

    int fd = open(log, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    assert_int_equal(fcntl(fd, F_OFD_SETLK, &(struct flock){.l_type = F_WRLCK}), 0);
    assert_true(io_job_cancel(dir, job->id, "anna@node2", NULL));
    assert_int_equal(sigtimedwait(&interrupt, NULL, &(struct timespec){0}), SIGINT);
    assert_true(io_job_mark_canceled(dir, job->id, HA_JOB_BY_SIGNAL, NULL));
    g_autofree char *by = io_job_canceled_by(dir, job->id);
    assert_string_equal(by, "anna@node2");
    sigprocmask(SIG_SETMASK, &before, NULL);
    close(fd);
    io_job_remove(dir, job->id);
    assert_int_equal(g_rmdir(dir), 0);
}

static void a_cancellation_is_news_once(void **state)
{
    g_autoptr(HaJob) running = job_new(HA_JOB_RUNNING, 0), job = job_new(HA_JOB_CANCELLED, 7);
    job->subject = g_strdup("web1");
    job->user = g_strdup("root@node3");
    job->canceled_by = g_strdup("anna@node2");
    g_autofree char *news = ha_job_cancel_news(running, job);
    assert_string_equal(news, "job 3fa81c07 (vm create web1), started by root@node3, was canceled by anna@node2");
    assert_null(ha_job_cancel_news(job, job));
    job->state = HA_JOB_DONE;
    assert_null(ha_job_cancel_news(running, job));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(later_copies_win),
        cmocka_unit_test(open_and_closed_jobs_outlast_others),
        cmocka_unit_test(half_done_work_interrupts),
        cmocka_unit_test(a_long_log_keeps_its_end),
        cmocka_unit_test(only_a_host_that_is_off_interrupts),
        cmocka_unit_test(the_first_to_cancel_is_named),
        cmocka_unit_test(a_cancellation_is_news_once),
        cmocka_unit_test(the_file_is_read_back_or_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
