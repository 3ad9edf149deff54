/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker's scheduler does with a marked VM after a probe on another host, in every order of the hosts. */
#include "tests/unit/support/cib_lab.h"

#include "agent/base/io_run.h"
#include "agent/core/model/ha_anchor.h"

typedef enum { ABSENT, RUNS, FAILED, TIMED_OUT, FENCED } History;
typedef enum { PLAIN, ANCHORED, RELEASED, RELEASED_EARLIER, LEFT_BEHIND } Mark;
enum { SOURCE, TARGET, THIRD, HOSTS };

typedef struct {
    Mark mark;
    History histories[HOSTS];
} Case;

static const char *const roles[HOSTS] = {"source", "target", "third"};
static const int orders[][HOSTS] = {{1, 2, 3}, {1, 3, 2}, {2, 1, 3}, {2, 3, 1}, {3, 1, 2}, {3, 2, 1}};

static void add_state(GString *text, int number, History history, const char *released)
{
    static const char *const results[] = {
        [ABSENT] = "rc-code='7' op-status='0'",
        [RUNS] = "rc-code='0' op-status='0'",
        [FAILED] = "rc-code='1' op-status='0'",
        [TIMED_OUT] = "rc-code='1' op-status='2'",
    };

    g_string_append_printf(text, "<node_state id='%d' uname='node%d' ", number, number);
    if (history == FENCED) {
        g_string_append(text, "in_ccm='false' crmd='offline' join='down' expected='down'/>");
        return;
    }
    g_string_append(text, "in_ccm='true' crmd='online' join='member' expected='member'>");
    if (released)
        g_string_append_printf(text,
            "<transient_attributes id='t'><instance_attributes id='ti'><nvpair id='tn' name='" HA_ANCHOR_RELEASE
            "vm1' value='%s'/></instance_attributes></transient_attributes>",
            released);
    g_string_append_printf(text,
        "<lrm id='%d'><lrm_resources><lrm_resource id='vm1' class='ocf' provider='hactl' type='vm'>"
        "<lrm_rsc_op id='vm1_last_0' operation_key='vm1_monitor_0' operation='monitor' call-id='5' %s interval='0' "
        "transition-key='1:1:7:00000000-0000-0000-0000-000000000000' op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/>"
        "</lrm_resource></lrm_resources></lrm></node_state>",
        number, results[history]);
}

static xmlDoc *cluster(const Case *one, const int *order)
{
    const char *released = one->mark == RELEASED ? "7" : one->mark == RELEASED_EARLIER ? "6" : NULL;
    g_autoptr(GString) text = g_string_new(
        "<cib admin_epoch='0' epoch='1' num_updates='0' validate-with='pacemaker-3.8' have-quorum='1'>"
        "<configuration><crm_config><cluster_property_set id='o'>"
        "<nvpair id='s' name='stonith-enabled' value='false'/></cluster_property_set>"
        "<cluster_property_set id='hactl-options'><nvpair id='hactl-term' name='hactl-term' value='1:node1'/>"
        "</cluster_property_set></crm_config><nodes><node id='1' uname='node1'/><node id='2' uname='node2'/>"
        "<node id='3' uname='node3'/></nodes><resources><primitive id='vm1' class='ocf' provider='hactl' type='vm'>"
        "<meta_attributes id='m'><nvpair id='a' name='allow-migrate' value='true'/>"
        "<nvpair id='b' name='multiple-active' value='stop_unexpected'/>"
        "<nvpair id='c' name='resource-stickiness' value='1000'/></meta_attributes></primitive></resources>"
        "<constraints/></configuration><status>");

    for (int number = 1; number <= HOSTS; number++)
        for (int host = 0; host < HOSTS; host++)
            if (order[host] == number)
                add_state(text, number, one->histories[host], host == SOURCE ? released : NULL);
    g_string_append(text, "</status></cib>");
    return io_xml_parse_whole(text->str);
}

static void write_change(xmlDoc *doc, HaChange *change)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();

    g_ptr_array_add(changes, change);
    g_autoptr(IoCibWrite) write = io_cib_write_changes(io_xml_root(doc), 1, changes, NULL);
    assert_non_null(write);
    io_cib_write_preview(write, doc);
}

static void remove_element(xmlNode *element)
{
    assert_non_null(element);
    xmlUnlinkNode(element);
    xmlFreeNode(element);
}

static void write_mark(xmlDoc *doc, Mark mark, const int *order)
{
    g_autofree char *from = g_strdup_printf("node%d", order[SOURCE]), *to = g_strdup_printf("node%d", order[TARGET]);
    g_autofree char *plain = ha_mark_format(7, from, to);
    HaChange *change = ha_change_new(HA_CHANGE_PIN_SET, "vm1", to, NULL);
    const xmlNode *configuration = io_xml_child(io_xml_root(doc), "configuration");

    change->name = mark == PLAIN ? g_strdup(plain) : ha_anchor_add(plain);
    write_change(doc, change);
    if (mark != LEFT_BEHIND)
        return;
    remove_element(io_xml_find(
        io_xml_path(configuration, "resources", "primitive", NULL), "meta_attributes", "id", HA_MARK_SET "vm1"));
}

/* Returns: (transfer full) the actions other than monitors, as "stop third;". */
static char *actions_of(const Case *one, const int *order)
{
    static const char *const argv[] = {"crm_simulate", "--xml-pipe", "--simulate", NULL};
    g_autoptr(xmlDoc) doc = cluster(one, order);
    g_autoptr(GRegex) line = g_regex_new("Resource action: vm1 +(start|stop|migrate_\\w+) on node(\\d)", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    GString *actions = g_string_new(NULL);

    write_mark(doc, one->mark, order);
    g_autofree char *text = io_xml_dump(io_xml_root(doc));
    g_autoptr(IoRun) run = io_run(argv, text, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s", run->error);
    for (g_regex_match(line, run->out, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_autofree char *action = g_match_info_fetch(match, 1), *number = g_match_info_fetch(match, 2);
        for (int host = 0; host < HOSTS; host++)
            if (order[host] == *number - '0')
                g_string_append_printf(actions, "%s %s;", action, roles[host]);
    }
    return g_string_free(actions, FALSE);
}

static void assert_actions(Case one, const char *wanted)
{
    for (gsize i = 0; i < G_N_ELEMENTS(orders); i++) {
        g_autofree char *actions = actions_of(&one, orders[i]);
        if (!g_str_equal(actions, wanted))
            fail_msg("from node%d to node%d: '%s', not '%s'", orders[i][SOURCE], orders[i][TARGET], actions, wanted);
    }
}

static void without_an_anchor_a_failed_probe_stops_the_source(void **state)
{
    for (gsize i = 0; i < G_N_ELEMENTS(orders); i++) {
        g_autofree char *actions = actions_of(&(Case){PLAIN, {RUNS, ABSENT, FAILED}}, orders[i]);
        assert_non_null(strstr(actions, "stop source;"));
    }
}

static void a_failed_probe_is_followed_by_a_stop_on_that_host_alone(void **state)
{
    assert_actions((Case){ANCHORED, {RUNS, ABSENT, ABSENT}}, "");
    assert_actions((Case){ANCHORED, {RUNS, ABSENT, FAILED}}, "stop third;");
    assert_actions((Case){ANCHORED, {RUNS, ABSENT, TIMED_OUT}}, "stop third;");
    assert_actions((Case){ANCHORED, {RUNS, FAILED, ABSENT}}, "stop target;");
    assert_actions((Case){RELEASED_EARLIER, {RUNS, TIMED_OUT, ABSENT}}, "stop target;");
}

static void the_target_wins_once_the_source_has_released_the_vm_or_is_fenced(void **state)
{
    assert_actions((Case){RELEASED, {RUNS, ABSENT, ABSENT}}, "");
    assert_actions((Case){RELEASED, {ABSENT, ABSENT, ABSENT}}, "start target;");
    assert_actions((Case){RELEASED, {ABSENT, RUNS, FAILED}}, "stop third;");
    assert_actions((Case){ANCHORED, {FENCED, ABSENT, ABSENT}}, "start target;");
}

/* The target's constraint is kept here, as a score for the anchor to beat. */
static void an_anchor_without_its_mark_has_no_effect(void **state)
{
    assert_actions((Case){LEFT_BEHIND, {ABSENT, ABSENT, ABSENT}}, "start target;");
}

static void the_anchor_is_valid_and_goes_with_the_mark(void **state)
{
    const Lab *lab = *state;
    HaChange *change = ha_change_new(HA_CHANGE_PIN_SET, "vm2", "node3", NULL);

    change->name = ha_anchor_add("7 node1 node3");
    g_autoptr(HaConfig) marked = apply(lab, change);
    assert_string_equal(ha_config_find_vm(marked, "vm2")->mark.to, "node3");
    assert_string_equal(ha_config_find_vm(marked, "vm2")->pin, "node3");
    assert_present(lab, "//rsc_location[@id='" HA_ANCHOR_LOCATION "vm2']");
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm2", NULL, NULL)));
    assert_absent(lab, "//*[contains(@id, 'anchor')]");
}

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_an_anchor_a_failed_probe_stops_the_source),
        cmocka_unit_test(a_failed_probe_is_followed_by_a_stop_on_that_host_alone),
        cmocka_unit_test(the_target_wins_once_the_source_has_released_the_vm_or_is_fenced),
        cmocka_unit_test(an_anchor_without_its_mark_has_no_effect),
        cmocka_unit_test_setup_teardown(the_anchor_is_valid_and_goes_with_the_mark, lab_setup, lab_teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
