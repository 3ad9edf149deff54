/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_cib.h"

#include "agent/base/io_xml.h"

#include <libxml/parser.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static const char history[] =
    "<cib><status><node_state uname='node1'><lrm><lrm_resources>"
    "<lrm_resource id='vm1'><lrm_rsc_op operation='migrate_to' migrate_source='node1' migrate_target='node2'/>"
    "</lrm_resource>"
    "<lrm_resource id='vm2'><lrm_rsc_op operation='monitor' migrate_source='node1' migrate_target='node2'/>"
    "</lrm_resource></lrm_resources></lrm></node_state>"
    "<node_state uname='node2'><lrm><lrm_resources>"
    "<lrm_resource id='vm3'><lrm_rsc_op operation='migrate_from' migrate_source='node3' migrate_target='node2'/>"
    "</lrm_resource></lrm_resources></lrm></node_state></status></cib>";

static void migrations_on_record(void **state G_GNUC_UNUSED)
{
    const struct {
        const char *vm, *node;
        gboolean want;
    } rows[] = {
        {"vm1", "node2", TRUE}, {"vm1", "node1", TRUE}, {"vm1", "node3", FALSE}, {"vm2", "node2", FALSE},
        {"vm3", "node3", TRUE}, {"vm4", "node2", FALSE},
        {"vm'4", "node2", TRUE}, /* can't be asked for: unknown is never "no" */
    };
    xmlDoc *cib = xmlReadMemory(history, (int)strlen(history), "cib", NULL, 0);

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ra_cib_has_migration(cib, rows[i].vm, rows[i].node), rows[i].want);
    xmlFreeDoc(cib);
}

static void lost_hosts_without_quorum(void **state G_GNUC_UNUSED)
{
    static const char status[] =
        "<cib><status><node_state uname='fenced' in_ccm='false' crmd='offline' join='down' expected='down'/>"
        "<node_state uname='shut-down' in_ccm='false' crmd='offline' join='down' expected='down'><lrm "
        "id='2'/></node_state>"
        "<node_state uname='cut-off' in_ccm='false' crmd='offline' join='down' expected='member'/>"
        "<node_state uname='here' in_ccm='true' crmd='online' join='member' expected='member'><lrm "
        "id='4'/></node_state>"
        "</status></cib>";
    static const char *const may_live[] = {"shut-down", "cut-off", "here", "unknown", "fenced'"};
    xmlDoc *cib = xmlReadMemory(status, (int)strlen(status), "cib", NULL, 0);

    assert_false(ra_cib_may_live(cib, "fenced"));
    for (gsize i = 0; i < G_N_ELEMENTS(may_live); i++)
        assert_true(ra_cib_may_live(cib, may_live[i]));
    xmlFreeDoc(cib);
    assert_true(ra_cib_may_live(NULL, "fenced"));
}

static void a_cluster_that_ignores_quorum(void **state G_GNUC_UNUSED)
{
    static const char *const policies[] = {"ignore", "freeze"};

    for (gsize i = 0; i < G_N_ELEMENTS(policies); i++) {
        g_autofree char *text = g_strdup_printf(
            "<cib><configuration><crm_config><cluster_property_set id='cib-bootstrap-options'><nvpair id='n' "
            "name='no-quorum-policy' value='%s'/></cluster_property_set></crm_config></configuration><status>"
            "<node_state uname='cut-off' expected='member'><lrm id='1'/></node_state></status></cib>",
            policies[i]);
        xmlDoc *cib = xmlReadMemory(text, (int)strlen(text), "cib", NULL, 0);
        assert_int_equal(ra_cib_may_live(cib, "cut-off"), i == 1);
        xmlFreeDoc(cib);
    }
}

static void memory_by_an_admins_word(void **state G_GNUC_UNUSED)
{
    static const char nodes[] =
        "<nodes><node id='1' uname='node1'><utilization id='u'><nvpair id='u1' name='vcpu' "
        "value='4'/><nvpair id='u2' name='memory' value='65536'/></utilization></node><node id='2' uname='node2'/>"
        "<node id='3' uname='node3'><utilization id='v'><nvpair id='v1' name='memory' value='much'/></utilization>"
        "</node></nodes>";
    xmlDoc *cib = xmlReadMemory(nodes, (int)strlen(nodes), "cib", NULL, 0);

    assert_int_equal(ra_cib_node_memory(cib, "node1"), 65536);
    assert_int_equal(ra_cib_node_memory(cib, "node2"), 0);
    assert_int_equal(ra_cib_node_memory(cib, "node3"), 0);
    assert_int_equal(ra_cib_node_memory(cib, "node'1"), 0);
    xmlFreeDoc(cib);
}

static void cibadmin_is_asked_for_excerpts(void **state G_GNUC_UNUSED)
{
    g_setenv("CIB_file", HA_SOURCE_DIR "/tests/unit/resource-agents/common/cib.xml", TRUE);
    g_autoptr(xmlDoc) moved = ra_cib_read_history("vm1", 60000), never = ra_cib_read_history("vm9", 60000);
    g_autoptr(xmlDoc) fenced = ra_cib_read_fenced(60000);
    g_autoptr(xmlDoc) vm1 = ra_cib_read_primitive("vm1", 60000), vm3 = ra_cib_read_primitive("vm3", 60000);
    const char *away = ra_cib_meta_in(vm3, "vm3", RA_CIB_AWAY), *here = ra_cib_meta_in(vm1, "vm1", RA_CIB_AWAY);

    assert_true(moved && never && fenced);
    assert_true(ra_cib_has_migration(moved, "vm1", "node2"));
    assert_false(ra_cib_has_migration(moved, "vm1", "node3"));
    assert_false(ra_cib_has_migration(moved, "vm2", "node3")); /* it is in the CIB, and was not read */
    assert_false(ra_cib_has_migration(never, "vm9", "node2"));
    assert_false(ra_cib_may_live(fenced, "node4"));
    assert_true(ra_cib_may_live(fenced, "node1"));
    assert_true(ra_cib_may_live(fenced, "node3"));
    assert_string_equal(away, "qemu+tls://elsewhere/system");
    assert_null(here);

    g_setenv("CIB_file", HA_SOURCE_DIR "/tests/unit/resource-agents/common/missing.xml", TRUE);
    assert_null(ra_cib_read_history("vm1", 60000));
    g_unsetenv("CIB_file");
}

static void a_groups_setting_is_found_by_tag_or_template(void **state G_GNUC_UNUSED)
{
    static const char *const rows[][2] = {{"db1", "wait"}, {"old", "wait"}, {"web1", NULL}, {"plain", "fence"}};
    g_autofree char *no_cib = NULL;

    g_setenv("CIB_file", HA_SOURCE_DIR "/tests/unit/resource-agents/common/groups.xml", TRUE);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *value = NULL;
        assert_true(ra_cib_group_meta(rows[i][0], "hactl-on-storage-loss", 60000, &value));
        assert_int_equal(g_strcmp0(value, rows[i][1]), 0);
    }
    g_setenv("CIB_file", HA_SOURCE_DIR "/tests/unit/resource-agents/common/missing.xml", TRUE);
    assert_false(ra_cib_group_meta("db1", "hactl-on-storage-loss", 60000, &no_cib));
    g_unsetenv("CIB_file");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(migrations_on_record),
        cmocka_unit_test(lost_hosts_without_quorum), cmocka_unit_test(a_cluster_that_ignores_quorum),
        cmocka_unit_test(memory_by_an_admins_word), cmocka_unit_test(cibadmin_is_asked_for_excerpts),
        cmocka_unit_test(a_groups_setting_is_found_by_tag_or_template)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
