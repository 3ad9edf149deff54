/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker's status section has to say before a VM starts without a host's own answer. */
#include "agent/base/io_xml.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/guard/ra_pending.h"

#include <libxml/xpath.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define VM "<primitive class='ocf' provider='hactl'/><primitive class='stonith'/>"
#define FOREIGN "<clone><primitive class='ocf' provider='heartbeat'/></clone>"
#define UNSEEN "in_ccm='true' crmd='offline'"
#define DOWN UNSEEN " expected='down'"
#define OP(id, operation, rc) "<lrm_rsc_op id='vm1_" id "' operation='" operation "' rc-code='" #rc "' on_node='n3'/>"

static xmlDoc *cib_of(gboolean quorate, const char *resources, const char *state, const char *operations)
{
    g_autofree char *xml = g_strdup_printf(
        "<cib dc-uuid='1' have-quorum='%d'><configuration><resources>%s</resources></configuration><status>"
        "<node_state id='3' %s><lrm><lrm_resources><lrm_resource id='vm1'>%s</lrm_resource></lrm_resources></lrm>"
        "</node_state></status></cib>",
        quorate, resources, state, operations);
    return io_xml_parse(xml, -1, NULL);
}

static gboolean matches(xmlDoc *cib, const char *path)
{
    xmlXPathContext *context = xmlXPathNewContext(cib);
    xmlXPathObject *found = xmlXPathEval(BAD_CAST path, context);
    assert_non_null(found);
    gboolean any = xmlXPathCastToBoolean(found);
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    return any;
}

static gboolean selects(xmlDoc *cib, guint32 node_id)
{
    g_autofree char *path = ra_pending_condition(node_id);
    return matches(cib, path);
}

static void only_an_idle_pending_host_counts_as_offline(void **state)
{
    static const struct {
        const char *resources, *state, *operations;
        gboolean offline;
    } rows[] = {
        {VM, DOWN, "", TRUE},
        {VM, "in_ccm='1798000000' crmd='0' expected='down'", "", TRUE},
        {VM, UNSEEN, "", TRUE},
        {VM FOREIGN, DOWN, "", TRUE},
        {VM FOREIGN, UNSEEN, "", FALSE},
        {FOREIGN, DOWN, "", FALSE},
        {VM, DOWN, OP("last_0", "stop", 0) OP("monitor_10000", "monitor", 0), TRUE},
        {VM, DOWN, OP("last_0", "start", 0), FALSE},
        {VM, UNSEEN " expected='member'", "", FALSE},
        {VM, "in_ccm='true' crmd='online' expected='down'", "", FALSE},
        {VM, "in_ccm='1798000000' crmd='1798000001'", "", FALSE},
        {VM, "in_ccm='no' crmd='offline'", "", FALSE},
        {VM, "in_ccm='0' crmd='0'", "", FALSE},
        {VM, "crmd='offline'", "", FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) cib = cib_of(TRUE, rows[i].resources, rows[i].state, rows[i].operations);
        g_autoptr(xmlDoc) inquorate = cib_of(FALSE, rows[i].resources, rows[i].state, rows[i].operations);
        if (selects(cib, 3) != rows[i].offline || selects(cib, 2) || selects(inquorate, 3))
            fail_msg("row %zu", i);
    }
}

static void only_a_last_probe_or_stop_shows_a_vm_as_stopped(void **state)
{
    static const struct {
        const char *operations;
        gboolean unprobed;
    } rows[] = {
        {"", TRUE},
        {OP("last_0", "monitor", 7), FALSE},
        {OP("last_0", "stop", 0), FALSE},
        {OP("last_0", "monitor", 193), TRUE},
        {OP("last_0", "stop", 1), TRUE},
        {OP("last_0", "start", 0) OP("last_failure_0", "monitor", 7), TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) cib = cib_of(TRUE, VM, "", rows[i].operations);
        if (ra_cib_is_unprobed(cib, "vm1", "n3") != rows[i].unprobed || !ra_cib_is_unprobed(cib, "vm1", "n2"))
            fail_msg("row %zu", i);
    }
}

static void only_a_host_that_pacemaker_would_fence_is_fenced(void **state)
{
    static const struct {
        const char *state, *name, *value;
        gboolean fenced;
    } rows[] = {
        {UNSEEN, "stonith-enabled", "True", TRUE},
        {UNSEEN, "maintenance-mode", "false", TRUE},
        {UNSEEN, "maintenance-mode", "ON", FALSE},
        {UNSEEN, "stonith-enabled", "no", FALSE},
        {UNSEEN, "startup-fencing", "false", FALSE},
        {DOWN, "stonith-enabled", "true", FALSE},
        {"in_ccm='no' crmd='offline'", "stonith-enabled", "true", FALSE},
    };
    g_autofree char *path = ra_pending_unseen(3);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *more = g_strdup_printf(VM FOREIGN
            "</resources><crm_config><set><nvpair name='%s' value='%s'/></set></crm_config><resources>",
            rows[i].name, rows[i].value);
        g_autoptr(xmlDoc) cib = cib_of(TRUE, more, rows[i].state, "");
        if (matches(cib, path) != rows[i].fenced)
            fail_msg("row %zu", i);
    }
}

static void only_a_host_that_has_not_joined_a_dc_causes_an_election(void **state)
{
    g_autofree char *path = ra_pending_unjoined(3), *other = ra_pending_unjoined(2);
    g_autoptr(xmlDoc) dropped = cib_of(TRUE, VM, "crmd='online' join='down' expected='member'", "");
    g_autoptr(xmlDoc) joined = cib_of(TRUE, VM, "crmd='online' join='member' expected='member'", "");

    assert_true(matches(dropped, path));
    assert_false(matches(dropped, other));
    assert_false(matches(joined, path));
    xmlUnsetProp(io_xml_root(dropped), BAD_CAST "dc-uuid");
    assert_false(matches(dropped, path));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_an_idle_pending_host_counts_as_offline),
        cmocka_unit_test(only_a_last_probe_or_stop_shows_a_vm_as_stopped),
        cmocka_unit_test(only_a_host_that_pacemaker_would_fence_is_fenced),
        cmocka_unit_test(only_a_host_that_has_not_joined_a_dc_causes_an_election),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
