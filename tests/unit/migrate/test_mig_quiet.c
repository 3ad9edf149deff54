/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Calls that would fail, and fill libvirtd's log, are recognised beforehand. */
#include "agent/migrate/mig_quiet.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define AGENT(state)                                                                                                   \
    "<domain type='kvm'><devices><channel><target name='com.redhat.spice.0' state='disconnected'/></channel>"          \
    "<channel><target name='org.qemu.guest_agent.0' " state "/></channel></devices></domain>"

static const char *live;

/* These stand before libvirt's own. */
char *virDomainGetXMLDesc(virDomainPtr domain, unsigned int flags)
{
    return live ? strdup(live) : NULL;
}

const char *virDomainGetName(virDomainPtr domain)
{
    return "web";
}

static void an_agent_is_asked_unless_it_is_surely_absent(void **state)
{
    static const struct {
        const char *xml;
        gboolean absent;
    } rows[] = {
        {AGENT("state='connected'"), FALSE},
        {AGENT(""), FALSE},
        {AGENT("state='disconnected'"), TRUE},
        {"<domain type='qemu'><devices/></domain>", TRUE},
        {"<domain type='test'><devices/></domain>", FALSE},
        {NULL, FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        live = rows[i].xml;
        assert_int_equal(mig_quiet_has_no_agent(NULL), rows[i].absent);
    }
}

static void the_status_file_tells_of_an_incoming_migration(void **state)
{
    static const struct {
        const char *status;
        gboolean arrives;
    } rows[] = {
        {"<domstatus><job type='none' async='migration in' phase='prepare'/><domain id='1'/>", TRUE},
        {"<domstatus><job type='none' async='migration out'/><domain id='1'/>", FALSE},
        {"<domstatus><domain id='1'><metadata><job a='b' async='migration in'/></metadata></domain>", FALSE},
    };
    g_autofree char *dir = g_dir_make_tmp("hactl-quiet-XXXXXX", NULL), *path = g_build_filename(dir, "web.xml", NULL);

    assert_false(mig_quiet_is_arriving(NULL, dir));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        assert_true(g_file_set_contents(path, rows[i].status, -1, NULL));
        assert_int_equal(mig_quiet_is_arriving(NULL, dir), rows[i].arrives);
    }
    assert_true(g_unlink(path) == 0 && g_rmdir(dir) == 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_agent_is_asked_unless_it_is_surely_absent),
        cmocka_unit_test(the_status_file_tells_of_an_incoming_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
