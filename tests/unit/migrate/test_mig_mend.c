/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A post-copy migration that broke: libvirt's test driver, with the calls in question answered here. */
#include "agent/migrate/mig_mend.h"

#include <libvirt/libvirt-qemu.h>
#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static gint domain_state, domain_reason;
static gint calls, ends_at; /* how often it was resumed; with which call it ends, 0: with none */
static gint destroyed;
static guint flags_seen;

/* These stand before libvirt's own. */
int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned int flags)
{
    *state = g_atomic_int_get(&domain_state);
    *reason = g_atomic_int_get(&domain_reason);
    return 0;
}

int virDomainMigrateToURI3(
    virDomainPtr domain, const char *uri, virTypedParameterPtr params, unsigned int n_params, unsigned int flags)
{
    flags_seen = flags;
    if (g_atomic_int_add(&calls, 1) + 1 != g_atomic_int_get(&ends_at))
        return -1; /* "QEMU reports migration is still running", or the link is still cut */
    g_atomic_int_set(&domain_state, VIR_DOMAIN_SHUTOFF);
    g_atomic_int_set(&domain_reason, VIR_DOMAIN_SHUTOFF_MIGRATED);
    return 0;
}

int virDomainDestroy(virDomainPtr domain)
{
    g_atomic_int_inc(&destroyed);
    g_atomic_int_set(&domain_state, VIR_DOMAIN_SHUTOFF);
    g_atomic_int_set(&domain_reason, VIR_DOMAIN_SHUTOFF_DESTROYED);
    return 0;
}

static unsigned long version;
static const char *qemu_status;

int virConnectGetLibVersion(virConnectPtr conn, unsigned long *libVer)
{
    *libVer = version;
    return 0;
}

int virDomainQemuMonitorCommand(virDomainPtr domain, const char *cmd, char **result, unsigned int flags)
{
    *result = g_strdup_printf("{\"return\":{\"status\":\"%s\"}}", qemu_status);
    return 0;
}

static int fresh(void **state)
{
    domain_state = VIR_DOMAIN_PAUSED;
    domain_reason = VIR_DOMAIN_PAUSED_POSTCOPY_FAILED;
    calls = ends_at = destroyed = 0;
    flags_seen = 0;
    version = MIG_VERSION(11, 4);
    return 0;
}

static MigSide other_half = MIG_SIDE_SPLIT;

static MigSide ask_target(gpointer data)
{
    return other_half;
}

static guint still_ms;

static gboolean mend(gint64 within_ms)
{
    MigWish wish;

    mig_wish_init(&wish);
    wish.postcopy = TRUE;
    MigMend open = {
        .vm = "test",
        .local_uri = "test:///default",
        .target_uri = "test:///default",
        .wish = &wish,
        .ask_target = ask_target,
        .end_us = g_get_monotonic_time() + within_ms * 1000,
        .still_ms = still_ms,
    };
    return mig_mend(&open);
}

static void it_is_resumed_until_it_ends(void **state)
{
    ends_at = 2;
    assert_true(mend(60000));
    assert_int_equal(calls, 2);
    assert_int_equal(flags_seen & (VIR_MIGRATE_POSTCOPY | VIR_MIGRATE_POSTCOPY_RESUME),
        VIR_MIGRATE_POSTCOPY | VIR_MIGRATE_POSTCOPY_RESUME);
    assert_int_equal(destroyed, 0);
}

static void time_over_leaves_both_halves(void **state)
{
    assert_false(mend(1500));
    assert_true(calls > 0);
    assert_int_equal(destroyed, 0);
    assert_int_equal(domain_state, VIR_DOMAIN_PAUSED);
}

static void one_that_moves_no_data_does_not_take_the_whole_day(void **state)
{
    still_ms = 1500;
    assert_false(mend(86400000));
    still_ms = 0;
    assert_int_equal(destroyed, 0);
}

static void one_that_has_ended_by_itself_is_left_alone(void **state)
{
    domain_state = VIR_DOMAIN_SHUTOFF;
    domain_reason = VIR_DOMAIN_SHUTOFF_MIGRATED;
    assert_true(mend(60000));
    assert_int_equal(calls, 0);
}

/* Half a guest is none: it would stand still for ever, and keep the VM from being started. */
static void a_half_that_is_left_alone_is_ended(void **state)
{
    static const MigSide ended[] = {MIG_SIDE_ABSENT, MIG_SIDE_LOST};
    for (gsize i = 0; i < G_N_ELEMENTS(ended); i++) {
        fresh(state);
        other_half = ended[i];
        assert_true(mend(60000));
        assert_int_equal(destroyed, 1);
    }
    fresh(state);
    other_half = MIG_SIDE_UNKNOWN; /* it may be there */
    assert_false(mend(7000));
    assert_int_equal(destroyed, 0);
    other_half = MIG_SIDE_SPLIT;
}

static void a_target_that_would_crash_is_not_asked(void **state)
{
    version = MIG_VERSION(11, 3);
    assert_false(mend(1500));
    assert_int_equal(calls + destroyed, 0);
}

static void the_source_is_ended_once_qemu_has_sent_everything(void **state)
{
    other_half = MIG_SIDE_RUNNING;
    qemu_status = "postcopy-paused";
    assert_false(mend(7000));
    assert_int_equal(destroyed, 0);
    qemu_status = "completed";
    assert_true(mend(60000));
    assert_int_equal(destroyed, 1);
    other_half = MIG_SIDE_SPLIT;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(a_target_that_would_crash_is_not_asked, fresh),
        cmocka_unit_test_setup(the_source_is_ended_once_qemu_has_sent_everything, fresh),
        cmocka_unit_test_setup(it_is_resumed_until_it_ends, fresh),
        cmocka_unit_test_setup(time_over_leaves_both_halves, fresh),
        cmocka_unit_test_setup(one_that_moves_no_data_does_not_take_the_whole_day, fresh),
        cmocka_unit_test_setup(one_that_has_ended_by_itself_is_left_alone, fresh),
        cmocka_unit_test_setup(a_half_that_is_left_alone_is_ended, fresh),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
