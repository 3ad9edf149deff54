/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which order constraints with a file system's clone keep a migration live? The judge is the real scheduler. */
#include "tests/unit/support/cib_lab.h"

#include "agent/base/io_run.h"
#include "agent/core/util/ha_sorted.h"

#define STATE(id, history)                                                                                             \
    "<node_state id='" id "' uname='node" id                                                                           \
    "' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='" id "'><lrm_resources>" history           \
    "</lrm_resources></lrm></node_state>"
#define HISTORY(id, agent, operation, rc)                                                                              \
    "<lrm_resource id='" id "' class='ocf' " agent "><lrm_rsc_op id='" id "_last_0' operation='" operation             \
    "' call-id='5' rc-code='" rc "' op-status='0' interval='0' transition-key='1:1:" rc                                \
    ":00000000-0000-0000-0000-000000000000' op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/></lrm_resource>"
#define VM "provider='hactl' type='vm'"
#define FS "provider='heartbeat' type='Filesystem'"

/* node1 has the VM and has just been put into standby. node2 has just left it, so the clone is about to start there. */
static xmlDoc *cluster(const char *parameters, const char *constraints)
{
    g_autofree char *text = g_strdup_printf(
        "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.8' have-quorum='1' dc-uuid='1'>"
        "<configuration><crm_config><cluster_property_set id='o'>"
        "<nvpair id='s' name='stonith-enabled' value='false'/></cluster_property_set>"
        "<cluster_property_set id='hactl-options'><nvpair id='hactl-term' name='hactl-term' value='1:node1'/>"
        "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'><instance_attributes id='n1'>"
        "<nvpair id='n1s' name='standby' value='on'/></instance_attributes></node><node id='2' uname='node2'/></nodes>"
        "<resources><clone id='fs-clone'><meta_attributes id='cm'><nvpair id='ci' name='interleave' value='true'/>"
        "</meta_attributes><group id='g'><primitive id='fs' class='ocf' " FS ">%s</primitive></group></clone>"
        "<primitive id='vm1' class='ocf' " VM "><meta_attributes id='m'>"
        "<nvpair id='a' name='allow-migrate' value='true'/></meta_attributes></primitive></resources>"
        "<constraints>%s</constraints><tags><tag id='all'><obj_ref id='vm1'/></tag></tags></configuration>"
        "<status>%s%s</status></cib>",
        parameters, constraints, STATE("1", HISTORY("vm1", VM, "start", "0") HISTORY("fs", FS, "start", "0")),
        STATE("2", HISTORY("vm1", VM, "monitor", "7") HISTORY("fs", FS, "monitor", "7")));
    xmlDoc *doc = io_xml_parse_whole(text);
    assert_non_null(doc);
    return doc;
}

static void write_change(xmlDoc *doc, HaChangeKind kind)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(kind, "vm1", NULL, "fs-clone"));
    g_autoptr(IoCibWrite) write = io_cib_write_changes(io_xml_root(doc), 1, changes, NULL);
    assert_non_null(write);
    io_cib_write_preview(write, doc);
}

/* Returns: (transfer full) the resources' actions in the order of their execution, as "fs start, vm1 stop"; or the
 * error. */
static char *actions_of(xmlDoc *doc)
{
    static const char *const argv[] = {"crm_simulate", "--xml-pipe", "--simulate", NULL};
    g_autofree char *text = io_xml_dump(io_xml_root(doc));
    g_autoptr(IoRun) run = io_run(argv, text, IO_RUN_QUICK_MS);
    if (run->error)
        return g_strdup(run->error);
    const char *said = run->out;
    g_autoptr(GRegex) line = g_regex_new("Resource action: (\\w+) +(\\w+) on", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    GString *actions = g_string_new(NULL);
    for (g_regex_match(line, said, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_autofree char *action = g_match_info_expand_references(match, "\\1 \\2", NULL);
        g_string_append_printf(actions, "%s%s", actions->len ? ", " : "", action);
    }
    return g_string_free(actions, FALSE);
}

static void with_ours_the_unmount_waits_for_the_migration(void **state)
{
    g_autoptr(xmlDoc) doc = cluster("", "");
    write_change(doc, HA_CHANGE_CLONE_ORDER_SET);
    g_autofree char *actions = actions_of(doc);
    assert_string_equal(actions, "vm1 migrate_to, vm1 migrate_from, vm1 stop, fs stop, fs start");
}

static void an_optional_order_unmounts_first_and_loops_beside_ours(void **state)
{
    g_autoptr(xmlDoc) doc =
        cluster("", "<rsc_order id='c' first='fs-clone' then='vm1' kind='Optional' symmetrical='false'/>");
    g_autofree char *alone = actions_of(doc);
    assert_true(g_str_has_prefix(alone, "fs stop"));
    write_change(doc, HA_CHANGE_CLONE_ORDER_SET);
    g_autofree char *both = actions_of(doc);
    assert_non_null(strstr(both, "invalid transition"));
}

static void a_mandatory_order_restarts_the_vm(void **state)
{
    g_autoptr(xmlDoc) doc = cluster("", "<rsc_order id='c' first='fs-clone' then='vm1'/>"
                                        "<rsc_colocation id='d' rsc='vm1' with-rsc='fs-clone' score='INFINITY'/>");
    g_autofree char *actions = actions_of(doc);
    assert_string_equal(actions, "vm1 stop, fs stop, fs start, vm1 start");
}

static guint forms_in(xmlDoc *doc, gboolean own_only)
{
    g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(doc), NULL);
    return ha_clone_forms(config->clone_orders, "vm1", "fs-clone", own_only);
}

static void every_spelling_of_an_order_is_read(void **state)
{
    enum { MANDATORY = HA_CLONE_START_MANDATORY | HA_CLONE_STOP_MANDATORY };
    enum { OPTIONAL = HA_CLONE_START_OPTIONAL | HA_CLONE_STOP_OPTIONAL };
    static const struct {
        const char *xml;
        guint forms;
    } rows[] = {
        {"<rsc_order id='c' first='fs-clone' then='vm1'/>", MANDATORY},
        {"<rsc_order id='c' first='fs-clone' then='all' score='INFINITY'/>", MANDATORY},
        {"<rsc_order id='c' first='fs-clone' then='vm1' score='0'/>", OPTIONAL},
        {"<rsc_order id='c' first='fs-clone' then='vm1' kind='Optional'/>", OPTIONAL},
        {"<rsc_order id='c' first='fs-clone' then='vm1' symmetrical='false'/>", HA_CLONE_START_MANDATORY},
        {"<rsc_order id='c' first='vm1' first-action='stop' then='fs-clone'/>", MANDATORY},
        {"<rsc_order id='c' first='vm1' then='fs-clone'/>", 0},
        {"<rsc_order id='c'><resource_set id='x'><resource_ref id='fs-clone'/><resource_ref id='vm1'/></resource_set>"
         "</rsc_order>",
            MANDATORY},
        {"<rsc_order id='c'><resource_set id='x' sequential='false'><resource_ref id='fs-clone'/>"
         "<resource_ref id='vm1'/></resource_set></rsc_order>",
            0},
        {"<rsc_order id='c' kind='Optional'><resource_set id='x'><resource_ref id='fs-clone'/></resource_set>"
         "<resource_set id='y'><resource_ref id='all'/></resource_set></rsc_order>",
            OPTIONAL},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) doc = cluster("", rows[i].xml);
        if (forms_in(doc, FALSE) != rows[i].forms || forms_in(doc, TRUE) != 0)
            fail_msg("%s was read as %u", rows[i].xml, forms_in(doc, FALSE));
    }
}

static void ours_is_read_back_and_removed_alone(void **state)
{
    g_autoptr(xmlDoc) doc =
        cluster("<instance_attributes id='p'><nvpair id='pd' name='directory' value='/srv/gfs'/></instance_attributes>",
            "<rsc_order id='c' first='fs-clone' then='vm1' kind='Optional'/>");
    g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(doc), NULL);
    const HaClone *clone = ha_sorted_find(config->clones, "fs-clone");
    assert_string_equal(clone->directory, "/srv/gfs");
    assert_int_equal(clone->n_mounts, 1);
    write_change(doc, HA_CHANGE_CLONE_ORDER_SET);
    assert_int_equal(forms_in(doc, TRUE), HA_CLONE_LIVE);
    write_change(doc, HA_CHANGE_CLONE_ORDER_CLEAR);
    assert_int_equal(forms_in(doc, FALSE), HA_CLONE_START_OPTIONAL | HA_CLONE_STOP_OPTIONAL);
}

static void it_goes_with_its_vm(void **state)
{
    g_autoptr(xmlDoc) doc = cluster("", "");
    xmlNodeSetContent(io_xml_path(io_xml_root(doc), "configuration", "tags", NULL), NULL);
    write_change(doc, HA_CHANGE_CLONE_ORDER_SET);
    write_change(doc, HA_CHANGE_VM_REMOVE);
    assert_null(io_xml_path(io_xml_root(doc), "configuration", "constraints", "rsc_order", NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(with_ours_the_unmount_waits_for_the_migration),
        cmocka_unit_test(an_optional_order_unmounts_first_and_loops_beside_ours),
        cmocka_unit_test(a_mandatory_order_restarts_the_vm),
        cmocka_unit_test(every_spelling_of_an_order_is_read),
        cmocka_unit_test(ours_is_read_back_and_removed_alone),
        cmocka_unit_test(it_goes_with_its_vm),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
