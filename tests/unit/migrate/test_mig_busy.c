/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM of which a backup runs is refused at once, in words that the leader takes for no failed attempt. */
#include "agent/core/ground/ha_ground_busy.h"
#include "agent/migrate/mig_check.h"

#include <libvirt/libvirt.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

static gboolean backs_up, copies;
static guint logged_errors; /* calls that a real libvirtd would log as errors */

/* These stand before libvirt's own. */
char *virDomainBackupGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    logged_errors += !backs_up;
    return backs_up ? strdup("<domainbackup mode='pull'/>") : NULL;
}

int virDomainGetJobStats(virDomainPtr domain, int *type, virTypedParameterPtr *params, int *nparams, unsigned int flags)
{
    int capacity = 0;

    *type = backs_up ? VIR_DOMAIN_JOB_UNBOUNDED : VIR_DOMAIN_JOB_NONE;
    return backs_up ? virTypedParamsAddInt(
                          params, nparams, &capacity, VIR_DOMAIN_JOB_OPERATION, VIR_DOMAIN_JOB_OPERATION_BACKUP)
                    : 0;
}

char *virDomainGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    return strdup("<domain type='test'><name>test</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid><os><type>hvm"
                  "</type></os><devices><interface type='bridge'><target dev='vnet2'/></interface>"
                  "<disk type='network'><target dev='vda' bus='virtio'/></disk></devices></domain>");
}

int virDomainGetBlockJobInfo(virDomainPtr domain, const char *disk, virDomainBlockJobInfoPtr info, unsigned int flags)
{
    logged_errors += strcmp(disk, "vda") != 0;
    return copies && strcmp(disk, "vda") == 0;
}

static char *refusal(void)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(MigHost) host = mig_host_open("test:///default", MIG_HOST_OPEN_MS, NULL);

    assert_non_null(host);
    assert_false(
        mig_check_ready(host, host, "test", FALSE, &error)); /* without a job: the target has one of that name */
    return g_strdup(error->message);
}

static void what_libvirt_is_busy_with_is_named(void **state)
{
    g_autofree char *idle = refusal();
    backs_up = TRUE;
    g_autofree char *backup = refusal();
    backs_up = FALSE;
    copies = TRUE;
    g_autofree char *copy = refusal();

    assert_false(g_str_has_prefix(idle, HA_GROUND_BUSY_REASON));
    assert_string_equal(backup, HA_GROUND_BUSY_REASON "a backup job is running");
    assert_true(g_str_has_prefix(copy, HA_GROUND_BUSY_REASON) && strstr(copy, "copied"));
    assert_int_equal(logged_errors, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_libvirt_is_busy_with_is_named)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
