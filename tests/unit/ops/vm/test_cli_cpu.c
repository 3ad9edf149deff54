/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A definition gets another processor, and keeps what is no part of the model. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "agent/cli/cli_domain.h"
#include "agent/cli/cli_error.h"

#define CPU                                                                                                            \
    "<cpu mode='custom' match='exact'>\n  <model fallback='forbid'>EPYC</model>\n"                                     \
    "  <feature policy='require' name='ibpb'/>\n</cpu>"
#define DOMAIN(cpu) "<domain type='kvm'>\n  <name>web1</name>\n" cpu "  <vcpu>4</vcpu>\n</domain>\n"

static char *put(const char *xml, GError **error)
{
    g_autoptr(GBytes) old = g_bytes_new_static(xml, strlen(xml));
    g_autoptr(GBytes) new = cli_domain_set_cpu(old, CPU, "kvm", error);
    return new ? g_strndup(g_bytes_get_data(new, NULL), g_bytes_get_size(new)) : NULL;
}

static void the_layout_stays(void **state G_GNUC_UNUSED)
{
    g_autofree char *text = put(DOMAIN("  <cpu mode='host-passthrough' check='none'><topology sockets='1' cores='4' "
                                       "threads='1'/><feature policy='disable' name='vmx'/></cpu>\n"),
        NULL);
    assert_non_null(strstr(text, "<model fallback='forbid'>EPYC</model>"));
    assert_non_null(strstr(text, "<topology sockets='1' cores='4' threads='1'/>"));
    assert_null(strstr(text, "host-passthrough"));
    assert_null(strstr(text, "vmx"));
    g_autofree char *fresh = put(DOMAIN(""), NULL);
    assert_non_null(strstr(fresh, "name='ibpb'/>"));
    assert_non_null(strstr(fresh, "<vcpu>4</vcpu>"));
}

static void another_hypervisor_is_refused(void **state G_GNUC_UNUSED)
{
    g_autoptr(GError) error = NULL;
    assert_null(put("<domain type='qemu'><name>web1</name></domain>", &error));
    assert_int_equal(error->code, CLI_EXIT_REFUSED);
    assert_non_null(strstr(error->message, "domain type is qemu"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_layout_stays),
        cmocka_unit_test(another_hypervisor_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
