/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What becomes of a source after a switch-over that broke off: libvirt's test driver, and a process in QEMU's place. */
#include "agent/migrate/mig_qemu.h"
#include "agent/migrate/mig_settle.h"
#include "tests/unit/support/tree.h"

#include <dlfcn.h>
#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

static int domain_state, domain_reason;

/* These stand before libvirt's own. */
int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned int flags)
{
    *state = domain_state;
    *reason = domain_reason;
    return 0;
}

int virDomainSuspend(virDomainPtr domain)
{
    domain_state = VIR_DOMAIN_PAUSED;
    domain_reason = VIR_DOMAIN_PAUSED_USER;
    return 0;
}

int virDomainResume(virDomainPtr domain)
{
    domain_state = VIR_DOMAIN_RUNNING;
    domain_reason = VIR_DOMAIN_RUNNING_UNPAUSED;
    return 0;
}

typedef struct {
    char *dir;
    pid_t pid;
} World;

static int set_up(void **state)
{
    World *world = g_new0(World, 1);
    world->dir = g_dir_make_tmp("test_mig_settle.XXXXXX", NULL);
    world->pid = fork();
    if (world->pid == 0) {
        execlp("sleep", "sleep", "600", NULL);
        _exit(1);
    }
    g_autofree char *path = g_build_filename(world->dir, "test.pid", NULL);
    g_autofree char *text = g_strdup_printf("%d\n", (int)world->pid);
    assert_true(g_file_set_contents(path, text, -1, NULL));
    domain_state = VIR_DOMAIN_RUNNING;
    domain_reason = VIR_DOMAIN_RUNNING_MIGRATION_CANCELED;
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    kill(world->pid, SIGKILL);
    waitpid(world->pid, NULL, 0);
    remove_tree(world->dir);
    g_free(world->dir);
    g_free(world);
    return 0;
}

static MigSide say(gpointer data)
{
    return *(const MigSide *)data;
}

static MigOutcome settle(const World *world, MigSide target, gboolean gentle)
{
    MigSettle both = {
        .vm = "test",
        .local_uri = "test:///default",
        .qemu_dir = world->dir,
        .ask_others = say,
        .data = &target,
        .gentle = gentle,
        .end_us = g_get_monotonic_time() + 500000,
    };
    return mig_settle(&both);
}

/* 'T': stopped, 'Z': has ended, else it goes on. */
static char process(const World *world)
{
    MigQemu qemu;
    gboolean there = mig_qemu_open(&qemu, world->dir, "test", NULL);
    char letter = !there || mig_qemu_await_end(&qemu, 0) ? 'Z' : mig_qemu_is_stopped(&qemu) ? 'T' : 'S';
    mig_qemu_clear(&qemu);
    return letter;
}

static void the_copy_that_arrived_is_the_one_that_stays(void **state)
{
    assert_int_equal(settle(*state, MIG_SIDE_RUNNING, FALSE), MIG_OUTCOME_ON_TARGET);
    assert_int_equal(process(*state), 'Z');
}

static void nothing_writes_while_the_target_is_silent(void **state)
{
    assert_int_equal(settle(*state, MIG_SIDE_UNKNOWN, FALSE), MIG_OUTCOME_UNCLEAR);
    assert_int_equal(process(*state), 'T');
    assert_int_equal(settle(*state, MIG_SIDE_ARRIVING, FALSE), MIG_OUTCOME_UNCLEAR); /* libvirt there clears up */
    assert_int_equal(process(*state), 'T');
    assert_int_equal(settle(*state, MIG_SIDE_ABSENT, FALSE), MIG_OUTCOME_ON_SOURCE);
    assert_int_equal(process(*state), 'S');
    assert_int_equal(domain_reason, VIR_DOMAIN_RUNNING_UNPAUSED); /* in doubt no more */
}

/* The connection that broke was the sentry's alone: the migration waits for its source. */
static void one_that_arrives_for_ever_does_not_run_there(void **state)
{
    const World *world = *state;
    MigSide target = MIG_SIDE_ARRIVING;
    MigSettle both = {
        .vm = "test",
        .local_uri = "test:///default",
        .qemu_dir = world->dir,
        .ask_others = say,
        .data = &target,
        .end_us = g_get_monotonic_time() + 15000000,
    };

    assert_int_equal(mig_settle(&both), MIG_OUTCOME_ON_SOURCE);
    assert_int_equal(process(world), 'S');
}

static void a_target_that_is_lost_may_have_written(void **state)
{
    assert_int_equal(settle(*state, MIG_SIDE_LOST, FALSE), MIG_OUTCOME_NOWHERE);
    assert_int_equal(process(*state), 'Z');
}

static void one_that_went_nobody_knows_where_runs_on(void **state)
{
    assert_int_equal(settle(*state, MIG_SIDE_UNKNOWN, TRUE), MIG_OUTCOME_UNCLEAR);
    assert_int_equal(process(*state), 'S');
}

static void one_that_never_stopped_is_not_touched(void **state)
{
    domain_reason = VIR_DOMAIN_RUNNING_BOOTED;
    assert_int_equal(settle(*state, MIG_SIDE_UNKNOWN, FALSE), MIG_OUTCOME_ON_SOURCE);
    assert_int_equal(process(*state), 'S');
    assert_int_equal(settle(*state, MIG_SIDE_RUNNING, FALSE), MIG_OUTCOME_BOTH); /* an alarm: nobody knows which */
    assert_int_equal(process(*state), 'S');
    assert_int_equal(domain_reason, VIR_DOMAIN_RUNNING_BOOTED);
}

/* libvirtd ended on the source, between the last byte and the target's answer: libvirt leaves it standing. */
static void a_source_that_was_left_standing_goes_on(void **state)
{
    domain_state = VIR_DOMAIN_PAUSED;
    domain_reason = VIR_DOMAIN_PAUSED_MIGRATION;
    assert_int_equal(settle(*state, MIG_SIDE_ABSENT, FALSE), MIG_OUTCOME_ON_SOURCE);
    assert_int_equal(process(*state), 'S');
    assert_int_equal(domain_state, VIR_DOMAIN_RUNNING);
}

int main(void)
{
#define SETTLE_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        SETTLE_TEST(the_copy_that_arrived_is_the_one_that_stays),
        SETTLE_TEST(nothing_writes_while_the_target_is_silent),
        SETTLE_TEST(one_that_arrives_for_ever_does_not_run_there),
        SETTLE_TEST(a_target_that_is_lost_may_have_written),
        SETTLE_TEST(one_that_went_nobody_knows_where_runs_on),
        SETTLE_TEST(one_that_never_stopped_is_not_touched),
        SETTLE_TEST(a_source_that_was_left_standing_goes_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
