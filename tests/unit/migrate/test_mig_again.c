/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Migrations that are repeated at once: libvirt's test driver, with a scripted job. */
#include "agent/migrate/mig_run.h"
#include "agent/migrate/mig_stream.h"

#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define LONG_MS 240000
#define SAMPLES 3 /* a job that is not aborted fails by itself after so many */

static char *empty_host; /* the file that describes the target */
static gint migrations, parallel_ones, aborts, samples, migrating;
static virError failure = {.code = VIR_ERR_INTERNAL_ERROR, .level = VIR_ERR_ERROR, .message = (char *)"scripted"};

int virSetError(virErrorPtr error); /* libvirt exports it without a header */

/* These stand before libvirt's own. */
int virDomainMigrateToURI3(
    virDomainPtr domain, const char *dconnuri, virTypedParameterPtr params, unsigned int nparams, unsigned int flags)
{
    gint before = g_atomic_int_get(&aborts);

    g_atomic_int_inc(&migrations);
    g_atomic_int_add(&parallel_ones, flags & VIR_MIGRATE_PARALLEL ? 1 : 0);
    g_atomic_int_set(&samples, 0);
    g_atomic_int_set(&migrating, TRUE);
    while (g_atomic_int_get(&aborts) == before && g_atomic_int_get(&samples) < SAMPLES)
        g_usleep(1000);
    g_atomic_int_set(&migrating, FALSE);
    virSetError(&failure);
    return -1;
}

int virDomainGetJobStats(virDomainPtr domain, int *type, virTypedParameterPtr *params, int *nparams, unsigned int flags)
{
    int capacity = 0;

    *type = g_atomic_int_get(&migrating) ? VIR_DOMAIN_JOB_UNBOUNDED : VIR_DOMAIN_JOB_NONE;
    if (*type == VIR_DOMAIN_JOB_NONE)
        return 0;
    g_atomic_int_inc(&samples);
    return virTypedParamsAddULLong(
        params, nparams, &capacity, VIR_DOMAIN_JOB_MEMORY_PROCESSED, MIG_STREAM_MAX_BYTES + 1);
}

char *virDomainGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    return strdup("<domain type='test'><name>test</name><os><type>hvm</type></os></domain>");
}

int virDomainAbortJob(virDomainPtr domain)
{
    g_atomic_int_inc(&aborts);
    return 0;
}

static int describe_target(void **state)
{
    int fd = g_file_open_tmp("hactl-again-XXXXXX", &empty_host, NULL);

    return fd >= 0 && close(fd) == 0 && g_file_set_contents(empty_host, "<node/>", -1, NULL) ? 0 : -1;
}

static int remove_target(void **state)
{
    int removed = g_unlink(empty_host);

    g_free(empty_host);
    return removed;
}

/* Returns: did it end because the connection was spent? */
static gboolean migrate(gboolean encrypt, gboolean yields, MigCopy copy)
{
    g_autofree char *target_uri = g_strconcat("test://", empty_host, NULL);
    MigRequest request = {.vm = "test",
        .local_uri = "test:///default",
        .target_uri = target_uri,
        .limits = {.downtime_start_ms = 300, .downtime_max_ms = 300, .deadline_ms = LONG_MS, .stall_ms = LONG_MS},
        .end_us = g_get_monotonic_time() + (gint64)LONG_MS * 2000};
    MigReport report = {0};

    migrations = parallel_ones = aborts = 0;
    mig_wish_init(&request.wish);
    request.wish.encrypt = encrypt;
    request.wish.yields = yields;
    request.wish.disks.copy = copy;
    mig_run(&request, &report);
    assert_int_equal(report.outcome, MIG_OUTCOME_ON_SOURCE);
    gboolean spent = g_str_has_prefix(report.reason, MIG_STREAM_SPENT);

    mig_report_clear(&report);
    return spent;
}

static void it_is_repeated_with_parallel_connections(void **state)
{
    assert_false(migrate(TRUE, TRUE, MIG_COPY_NONE));
    assert_int_equal(migrations, 2);
    assert_int_equal(parallel_ones, 1);
}

static void a_transport_that_was_typed_is_not_replaced(void **state)
{
    assert_true(migrate(TRUE, FALSE, MIG_COPY_NONE));
    assert_int_equal(migrations, 1);
}

static void disks_are_not_copied_twice(void **state)
{
    assert_true(migrate(TRUE, TRUE, MIG_COPY_FULL));
    assert_int_equal(migrations, 1);
}

static void without_encryption_there_is_no_limit(void **state)
{
    assert_false(migrate(FALSE, TRUE, MIG_COPY_NONE));
    assert_int_equal(migrations, 1);
    assert_int_equal(aborts, 0);
}

static void a_lock_at_the_switchover_is_tried_once_more(void **state)
{
    char *usual = failure.message;

    failure.message = (char *)"unable to execute QEMU command 'cont': Failed to get shared \"write\" lock";
    assert_false(migrate(FALSE, TRUE, MIG_COPY_NONE));
    failure.message = usual;
    assert_int_equal(migrations, 2);
    assert_int_equal(parallel_ones, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lock_at_the_switchover_is_tried_once_more),
        cmocka_unit_test(it_is_repeated_with_parallel_connections),
        cmocka_unit_test(a_transport_that_was_typed_is_not_replaced),
        cmocka_unit_test(disks_are_not_copied_twice),
        cmocka_unit_test(without_encryption_there_is_no_limit),
    };

    return cmocka_run_group_tests(tests, describe_target, remove_target);
}
