/* SPDX-License-Identifier: GPL-2.0-or-later */
/* db migrates from node1 to node2 with the mark 7. */
#include "resource-agents/migrate/ra_move_sight.h"

#include <libxml/parser.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define HISTORY(node, operation, status, rc)                                                                           \
    "<lrm_resource id='db'><lrm_rsc_op id='db_last_0' on_node='" node "' operation='" operation "' op-status='" status \
    "' rc-code='" rc "' call-id='3' interval='0' transition-key='1:1:0:x'/></lrm_resource>"

static HaMoverSight parse(gint64 id, const char *attribute, const char *histories)
{
    const RaEnv env = {.resource = "db", .node = "node1", .migrate_target = "node2"};
    g_autofree char *text = g_strdup_printf(
        "<cib><configuration><resources><primitive id='db'><meta_attributes id='hactl-moving-db'>"
        "<nvpair name='hactl-moving' value='7 node1 node2'/></meta_attributes></primitive></resources>"
        "<constraints><rsc_location id='hactl-toward-db' rsc='db' node='node2'/></constraints></configuration>"
        "<status><node_state uname='node2'><transient_attributes><instance_attributes><nvpair %s/>"
        "</instance_attributes></transient_attributes><lrm><lrm_resources>%s</lrm_resources></lrm>"
        "</node_state></status></cib>",
        attribute, histories);
    xmlDoc *cib = xmlParseDoc(BAD_CAST text);
    assert_non_null(cib);
    HaMoverSight sight = ra_move_sight_parse(&env, id, NULL, cib);
    xmlFreeDoc(cib);
    return sight;
}

static void only_its_own_mark_counts(void **state)
{
    assert_true(parse(7, "", "").marked);
    assert_false(parse(6, "", "").marked);
}

static void a_target_that_leaves_is_excluded(void **state)
{
    assert_false(parse(7, "name='shutdown' value='0'", "").excluded);
    assert_true(parse(7, "name='shutdown' value='1798000000'", "").excluded);
    assert_true(parse(7, "name='standby' value='on'", "").excluded);
    assert_true(parse(7, "name='maintenance' value='on'", "").excluded);
    assert_false(parse(7, "name='maintenance' value='false'", "").excluded);
    assert_true(parse(7, "name='" HA_MARK_STOPPING "' value='1'", "").excluded);
}

static void the_history_shows_each_step_of_an_adoption(void **state)
{
    HaMoverSight sight = parse(7, "", HISTORY("node1", "start", "0", "0"));
    assert_true(sight.on_source && !sight.elsewhere && !sight.pending);
    sight = parse(7, "", HISTORY("node1", "monitor", "-1", "193"));
    assert_true(sight.pending && !sight.acting);
    sight = parse(7, "", HISTORY("node1", "monitor", "0", "7") HISTORY("node2", "start", "-1", "193"));
    assert_true(sight.acting && !sight.on_source);
    sight = parse(7, "", HISTORY("node2", "start", "0", "0"));
    assert_true(sight.elsewhere && !sight.on_source && !sight.pending);
}

static void the_adoption_waits_for_the_stop_after_a_failed_probe(void **state)
{
    HaMoverSight sight = parse(7, "",
        HISTORY("node1", "start", "0", "0") "<lrm_resource id='db'><lrm_rsc_op id='db_last_failure_0' on_node='node2' "
                                            "operation='monitor' op-status='2' rc-code='1' call-id='3' interval='0' "
                                            "transition-key='1:1:7:x'/></lrm_resource>");
    assert_true(sight.pending && !sight.acting);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_its_own_mark_counts),
        cmocka_unit_test(a_target_that_leaves_is_excluded),
        cmocka_unit_test(the_history_shows_each_step_of_an_adoption),
        cmocka_unit_test(the_adoption_waits_for_the_stop_after_a_failed_probe),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
