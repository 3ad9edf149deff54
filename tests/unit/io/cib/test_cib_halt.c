/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When does Pacemaker start no VM at all (agent/core/model/ha_halt.h)? Its real scheduler has the last word. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <glib/gstdio.h>
#include <libxml/parser.h>
#include <string.h>
#include <unistd.h>

#include "agent/core/model/ha_halt.h"
#include "agent/io/cib/io_cib_decode.h"

#define ONLINE "in_ccm='true' crmd='online' join='member' expected='member'"
#define DEVICE(inner) "<primitive id='f' class='stonith' type='fence_ipmilan'>" inner "</primitive>"
#define KEY "1:1:0:aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
#define FAILED(node)                                                                                                   \
    "<lrm_resource id='f' class='stonith' type='fence_ipmilan'><lrm_rsc_op id='f_last_failure_0' "                     \
    "operation_key='f_start_0' operation='start' transition-key='" KEY "' transition-magic='0:1;" KEY                  \
    "' call-id='5' rc-code='1' op-status='0' interval='0' crm_feature_set='3.16.1' on_node='" node                     \
    "'/></lrm_resource>"

typedef struct {
    const char *what, *properties, *resources, *constraints, *status1, *status2;
    HaHalt halt;
} Row;

static char *cib_of(const Row *row)
{
    return g_strdup_printf(
        "<cib crm_feature_set='3.16.1' validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0' "
        "have-quorum='1' dc-uuid='1'><configuration><crm_config><cluster_property_set id='o'>%s</cluster_property_set>"
        "</crm_config><nodes><node id='1' uname='node1'/><node id='2' uname='node2'/></nodes><resources>"
        "<primitive id='vm1' class='ocf' provider='hactl' type='vm'/>%s</resources><constraints>%s</constraints>"
        "</configuration><status><node_state id='1' uname='node1' " ONLINE "><lrm id='1'><lrm_resources>%s"
        "</lrm_resources></lrm></node_state><node_state id='2' uname='node2' " ONLINE "><lrm id='2'><lrm_resources>%s"
        "</lrm_resources></lrm></node_state></status></cib>",
        row->properties ? row->properties : "", row->resources ? row->resources : "",
        row->constraints ? row->constraints : "", row->status1 ? row->status1 : "", row->status2 ? row->status2 : "");
}

static gboolean scheduler_starts(const char *cib)
{
    g_autofree char *path = NULL, *out = NULL;
    gint fd = g_file_open_tmp("hactl-halt-XXXXXX.xml", &path, NULL);
    assert_true(fd >= 0);
    close(fd);
    assert_true(g_file_set_contents(path, cib, -1, NULL));
    const char *argv[] = {"crm_simulate", "--xml-file", path, "--simulate", NULL};
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL,
        &out, NULL, NULL, NULL));
    g_unlink(path);
    assert_non_null(strstr(out, "Transition Summary")); /* it judged at all */
    return g_regex_match_simple("\\* Start +vm1 ", out, 0, 0);
}

static void pacemaker_agrees(void **state)
{
    static const char disabled[] =
        DEVICE("<meta_attributes id='m'><nvpair id='m1' name='target-role' value='Stopped'/></meta_attributes>");
    static const char banned[] = "<rsc_location id='a' rsc='f' node='node1' score='-INFINITY'/>"
                                 "<rsc_location id='b' rsc='f' node='node2' score='-INFINITY'/>";
    static const Row rows[] = {
        {.what = "nothing configured", .halt = HA_HALT_NO_DEVICE},
        {.what = "a device", .resources = DEVICE("")},
        {.what = "a device in a group", .resources = "<group id='g'>" DEVICE("") "</group>"},
        {.what = "a disabled device", .resources = disabled},
        {.what = "a device that is banned everywhere", .resources = DEVICE(""), .constraints = banned},
        {.what = "a device that failed everywhere",
            .resources = DEVICE(""),
            .status1 = FAILED("node1"),
            .status2 = FAILED("node2")},
        {.what = "fencing off", .properties = "<nvpair id='p' name='stonith-enabled' value='false'/>"},
        {.what = "a watchdog alone", .properties = "<nvpair id='p' name='have-watchdog' value='true'/>"},
        {.what = "maintenance",
            .properties = "<nvpair id='p' name='maintenance-mode' value='true'/>",
            .resources = DEVICE(""),
            .halt = HA_HALT_MAINTENANCE},
        {.what = "everything to stop",
            .properties = "<nvpair id='p' name='stop-all-resources' value='true'/>",
            .resources = DEVICE(""),
            .halt = HA_HALT_STOP_ALL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *cib = cib_of(&rows[i]);
        xmlDoc *doc = xmlReadDoc(BAD_CAST cib, NULL, NULL, XML_PARSE_NOBLANKS);
        g_autoptr(HaConfig) config = io_cib_decode(xmlDocGetRootElement(doc), NULL);
        gboolean starts = scheduler_starts(cib);
        if (ha_halt_of(config) != rows[i].halt || starts != (rows[i].halt == HA_HALT_NONE))
            fail_msg("%s: halt %d, and Pacemaker %s", rows[i].what, ha_halt_of(config),
                starts ? "starts vm1" : "starts nothing");
        xmlFreeDoc(doc);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(pacemaker_agrees)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
