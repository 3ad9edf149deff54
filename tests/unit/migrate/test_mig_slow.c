/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A libvirt that answers late: its test driver, behind functions that take their time. */
#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_probe.h"
#include "agent/migrate/mig_run.h"

#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define URI "test:///default"
#define PROBE "hactl-probe-test"
#define LONG_MS 60000

static virConnectPtr connection; /* keeps the test driver's domains between connections */
static gint start_ms, xml_ms, starts, migrations;
static gboolean migration_fails;

/* These stand before libvirt's own. */
virDomainPtr virDomainCreateXML(virConnectPtr conn, const char *xmlDesc, unsigned int flags)
{
    g_atomic_int_inc(&starts);
    g_usleep((gulong)start_ms * 1000);
    virDomainPtr domain = virDomainDefineXML(
        conn, "<domain type='test'><name>" PROBE "</name><memory>1024</memory><os><type>hvm</type></os></domain>");
    virDomainCreate(domain);
    virDomainUndefine(domain);
    return domain;
}

int virDomainMigrateToURI3(
    virDomainPtr domain, const char *dconnuri, virTypedParameterPtr params, unsigned int nparams, unsigned int flags)
{
    g_atomic_int_inc(&migrations);
    return migration_fails ? -1 : 0;
}

char *virDomainGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    g_usleep((gulong)g_atomic_int_exchange(&xml_ms, 0) * 1000);
    return strdup("<domain type='test'><name>test</name><os><type>hvm</type></os></domain>");
}

static int reset(void **state)
{
    start_ms = xml_ms = starts = migrations = 0;
    migration_fails = FALSE;
    return 0;
}

static gboolean has_started(gpointer unused)
{
    return g_atomic_int_get(&starts) > 0;
}

static MigProbeResult probe_with(const char *there, gint step_ms, gboolean (*interrupt)(gpointer), GError **error)
{
    const MigProbe probe = {PROBE, URI, there, URI, FALSE, step_ms, interrupt};
    const char *left = "unset";
    MigProbeResult result = mig_probe(&probe, &left, error);

    assert_null(left);
    assert_null(virDomainLookupByName(connection, PROBE));
    return result;
}

static void the_probe_moves_both_ways(void **state)
{
    assert_int_equal(probe_with(URI, LONG_MS, NULL, NULL), MIG_PROBE_OK);
    assert_int_equal(migrations, 2);
}

static void the_probe_names_the_step_that_failed(void **state)
{
    assert_int_equal(probe_with("qemu+unix:///system?socket=/nowhere", LONG_MS, NULL, NULL), MIG_PROBE_CONNECT);
    migration_fails = TRUE;
    assert_int_equal(probe_with(URI, LONG_MS, NULL, NULL), MIG_PROBE_MIGRATE);
}

static void a_start_that_ends_after_its_timeout_leaves_no_guest(void **state)
{
    g_autoptr(GError) error = NULL;
    const MigProbe probe = {PROBE, URI, URI, URI, FALSE, 4000, NULL};
    const char *left = NULL;

    start_ms = 5000;
    assert_int_equal(mig_probe(&probe, &left, &error), MIG_PROBE_START);
    assert_true(g_error_matches(error, MIG_ERROR, MIG_ERROR_TIMEOUT));
    assert_int_equal(starts, 1);
    assert_true(left || virDomainLookupByName(connection, PROBE) == NULL);
}

static void an_interrupted_start_leaves_no_guest(void **state)
{
    start_ms = 1000;
    assert_int_equal(probe_with(URI, LONG_MS, has_started, NULL), MIG_PROBE_INTERRUPTED);
    assert_int_equal(migrations, 0);
}

static void patience_extends_a_call(void **state)
{
    g_autoptr(MigHost) host = mig_host_open_patient(URI, NULL, NULL);

    xml_ms = 300;
    g_autofree char *xml = mig_host_xml(host, "test", 1, NULL);
    assert_non_null(xml);
    assert_true(mig_host_check_answered(host, NULL));
}

static void patience_ends(void **state)
{
    const gint stop = 1;
    const MigPatience ended[] = {{.until_us = 1}, {G_MAXINT64, &stop, NULL}, {G_MAXINT64, NULL, HA_SOURCE_DIR}};

    for (guint i = 0; i < G_N_ELEMENTS(ended); i++) {
        g_autoptr(MigHost) host = mig_host_open_patient(URI, NULL, NULL);
        g_autoptr(GError) later = NULL;
        MigLook look;

        mig_host_set_patience(host, &ended[i]);
        g_atomic_int_set(&xml_ms, 1500);
        assert_null(mig_host_xml(host, "test", 1, NULL));
        assert_false(mig_host_look(host, "test", &look, LONG_MS, &later));
        assert_string_equal(later->message, "libvirt at " URI " did not respond within 1 ms");
        while (mig_host_is_calling(host))
            g_usleep(10000);
    }
}

/* Both hosts are the same here, so a pre-check that gets this far finds the VM on the target. */
static void the_pre_check_waits_for_a_slow_answer(void **state)
{
    MigRequest request = {.vm = "test", .local_uri = URI, .target_uri = URI};
    MigReport report = {0};

    request.end_us = g_get_monotonic_time() + (gint64)LONG_MS * 4000;
    xml_ms = MIG_HOST_CALL_MS + 500;
    mig_run(&request, &report);
    assert_non_null(strstr(report.reason, "the target host already has a domain"));
    mig_report_clear(&report);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup(the_probe_moves_both_ways, reset),
        cmocka_unit_test_setup(the_probe_names_the_step_that_failed, reset),
        cmocka_unit_test_setup(an_interrupted_start_leaves_no_guest, reset),
        cmocka_unit_test_setup(a_start_that_ends_after_its_timeout_leaves_no_guest, reset),
        cmocka_unit_test_setup(patience_extends_a_call, reset),
        cmocka_unit_test_setup(patience_ends, reset),
        cmocka_unit_test_setup(the_pre_check_waits_for_a_slow_answer, reset),
    };

    connection = virConnectOpen(URI);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    virConnectClose(connection);
    return failed;
}
