/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pre-check of the target's CPU, and of its domain of the same name. */
#include "agent/migrate/mig_check.h"

#include <libvirt/libvirt.h>
#include <libvirt/virterror.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#define DOMAIN(check, policy)                                                                                          \
    "<domain type='kvm'><name>test</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>"                            \
    "<cpu check='" check "'><model>Skylake-Server</model><feature policy='" policy "' name='ds'/></cpu></domain>"

static gboolean guest_has_it, half_started;
static virError incompatible = {.code = VIR_ERR_CPU_INCOMPATIBLE, .message = (char *)"missing features: ds"};

/* These stand before libvirt's own. */
char *virDomainGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    if (flags & VIR_DOMAIN_XML_MIGRATABLE)
        return strdup(DOMAIN("partial", "require"));
    return strdup(guest_has_it ? DOMAIN("full", "require") : DOMAIN("full", "disable"));
}

int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned int flags)
{
    /* only the target is asked, and takes a VM in over its stopped definition */
    *state = half_started ? VIR_DOMAIN_PAUSED : VIR_DOMAIN_SHUTOFF;
    *reason = half_started ? VIR_DOMAIN_PAUSED_STARTING_UP : 0;
    return 0;
}

int virConnectCompareHypervisorCPU(virConnectPtr conn, const char *emulator, const char *arch, const char *machine,
    const char *virttype, const char *xmlCPU, unsigned int flags)
{
    return strstr(xmlCPU, "require") ? VIR_CPU_COMPARE_ERROR : VIR_CPU_COMPARE_SUPERSET;
}

virErrorPtr virGetLastError(void)
{
    return &incompatible;
}

static void the_cpu_that_the_guest_got_decides(void **state)
{
    g_autoptr(MigHost) host = mig_host_open_patient("test:///default", NULL, NULL);
    g_autoptr(GError) error = NULL;

    assert_true(mig_check_ready(host, host, "test", FALSE, NULL));
    guest_has_it = TRUE;
    assert_false(mig_check_ready(host, host, "test", FALSE, &error));
    assert_non_null(strstr(error->message, "missing features: ds"));
}

static void a_half_started_domain_on_the_target_gets_a_remedy(void **state)
{
    g_autoptr(MigHost) host = mig_host_open_patient("test:///default", NULL, NULL);
    g_autoptr(GError) error = NULL;

    half_started = TRUE;
    assert_false(mig_check_ready(host, host, "test", FALSE, &error));
    half_started = FALSE;
    assert_non_null(strstr(error->message, "half started; see"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_half_started_domain_on_the_target_gets_a_remedy),
        cmocka_unit_test(the_cpu_that_the_guest_got_decides)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
