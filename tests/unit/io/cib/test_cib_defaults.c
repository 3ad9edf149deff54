/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A short copy and the shared defaults mean to Pacemaker what a complete copy means. The judge is the real scheduler.
 */
#include "tests/unit/support/cib_lab.h"

#include "agent/base/io_run.h"

#define HASH "3333333333333333333333333333333333333333333333333333333333333333"
#define META_IN(vm) "//primitive[@id='" vm "']//meta_attributes"

static void change(const Lab *lab, HaChange *one)
{
    ha_config_free(apply(lab, one));
}

static HaChange *of_kind(HaChangeKind kind)
{
    return ha_change_new(kind, NULL, NULL, NULL);
}

static HaChange *addition(const char *vm, const char *group)
{
    HaChange *add = ha_change_new(HA_CHANGE_VM_ADD, vm, NULL, HASH);
    add->group = g_strdup(group);
    add->running = TRUE;
    add->mem_mib = add->vcpus = 1;
    return add;
}

/* "plain" has the policy of a new group, and "db" another. An admin has defaults of his own. */
static void add_both(const Lab *lab)
{
    static const char own[] = "<op_defaults><meta_attributes id='own'><nvpair id='own-t' name='timeout' value='7s'/>"
                              "</meta_attributes></op_defaults>";
    g_autoptr(xmlDoc) doc = xmlReadMemory(own, sizeof own - 1, "own", NULL, 0);
    g_autoptr(HaGroup) group = ha_group_new("db"), plain = ha_group_new("plain");
    assert_int_equal(
        lab->cib->cmds->create(lab->cib, "configuration", xmlDocGetRootElement(doc), cib_sync_call), pcmk_ok);
    group->tier = 1;
    group->shutdown_s += 60;
    change(lab, ha_change_group_set(group));
    change(lab, ha_change_group_set(plain));
    change(lab, addition("plain", "plain"));
    change(lab, addition("db", "db"));
}

static gboolean is_due(const Lab *lab)
{
    g_autoptr(HaConfig) config = decode(lab);
    return config->by_template;
}

/* The timeout that Pacemaker gives @vm's start, by its transition graph. Returns: (transfer full). */
static char *start_timeout(const Lab *lab, const char *vm)
{
    xmlNode *cib = query(lab);
    g_autofree char *text = io_xml_dump(cib), *path = g_build_filename(lab->dir, "graph.xml", NULL), *graph = NULL;
    g_autofree char *pattern = g_strdup_printf("\"%s_start_0\".*?CRM_meta_timeout=\"([0-9]+)\"", vm);
    const char *argv[] = {"crm_simulate", "--xml-pipe", "--node-up=node1", "--quorum=true", "--save-graph", path, NULL};
    g_autofree char *said = io_run_output(argv, text, IO_RUN_QUICK_MS, NULL);
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_DOTALL, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    xmlFreeDoc(cib->doc);
    assert_non_null(said);
    assert_true(g_file_get_contents(path, &graph, NULL, NULL));
    g_unlink(path);
    assert_true(g_regex_match(regex, graph, 0, &match));
    return g_match_info_fetch(match, 1);
}

static void assert_meaning(const Lab *lab)
{
    g_autoptr(HaConfig) config = decode(lab);
    const HaConfigVm *plain = ha_config_find_vm(config, "plain"), *db = ha_config_find_vm(config, "db");
    g_autofree char *timeout = start_timeout(lab, "plain");
    assert_true(plain->live && db->live);
    assert_int_equal(plain->priority, 30);
    assert_int_equal(db->priority, 50);
    assert_int_equal(plain->threshold, 3);
    assert_string_equal(timeout, "120000");
    assert_present(lab, "//primitive[@id='plain']//op[@name='migrate_to' and @on-fail='block']");
}

static void assert_short(const Lab *lab)
{
    assert_absent(lab, META_IN("plain") "[starts-with(@id, 'hactl-vm-')]");
    assert_present(lab, "//primitive[@id='plain']/operations[count(op)=2]");
    assert_present(lab, META_IN("db") "[@id='hactl-vm-policy-db' and count(nvpair)=1]");
    assert_present(lab, "//primitive[@id='db']/operations[count(op)=3]/op[@name='stop' and @timeout='360s']");
    assert_false(is_due(lab));
    assert_meaning(lab);
}

static void new_vms_of_a_large_cluster_have_short_copies(void **state)
{
    const Lab *lab = *state;
    add_both(lab);
    change(lab, ha_change_new(HA_CHANGE_VM_REMOVE, "plain", NULL, NULL));
    change(lab, ha_change_new(HA_CHANGE_VM_REMOVE, "db", NULL, NULL));
    change(lab, of_kind(HA_CHANGE_PROBES_LIMIT));
    change(lab, of_kind(HA_CHANGE_POLICY_COPY));
    change(lab, addition("plain", "plain"));
    change(lab, addition("db", "db"));
    assert_short(lab);
}

static void copies_are_shortened_after_the_defaults_and_completed_again(void **state)
{
    const Lab *lab = *state;
    add_both(lab);
    assert_meaning(lab);
    change(lab, of_kind(HA_CHANGE_PROBES_LIMIT));
    assert_present(lab, META_IN("plain") "/nvpair[@name='allow-migrate']");
    assert_true(is_due(lab));
    change(lab, of_kind(HA_CHANGE_POLICY_COPY));
    assert_short(lab);

    change(lab, of_kind(HA_CHANGE_PROBES_FREE));
    assert_true(is_due(lab));
    assert_meaning(lab);
    change(lab, of_kind(HA_CHANGE_POLICY_COPY));
    assert_false(is_due(lab));
    assert_present(lab, META_IN("plain") "[count(nvpair)=6]");
    assert_present(lab, "//primitive[@id='plain']/operations[count(op)=6]");
}

static void deleted_defaults_come_back(void **state)
{
    const Lab *lab = *state;
    add_both(lab);
    change(lab, of_kind(HA_CHANGE_PROBES_LIMIT));
    change(lab, of_kind(HA_CHANGE_POLICY_COPY));
    assert_int_equal(
        lab->cib->cmds->remove(lab->cib, "//meta_attributes[@id='hactl-shared-stop']", NULL, cib_sync_call | cib_xpath),
        pcmk_ok);
    g_autoptr(HaConfig) damaged = decode(lab), restored = apply(lab, of_kind(HA_CHANGE_PROBES_LIMIT));
    assert_true(damaged->defaults_damaged);
    assert_false(restored->defaults_damaged);
    assert_present(lab, "//meta_attributes[@id='hactl-shared-stop']/nvpair[@value='300s']");
    assert_short(lab);
}

static void an_old_schema_cannot_have_them(void **state)
{
    static const struct {
        const char *schema;
        gboolean possible;
    } rows[] = {{"pacemaker-2.10", FALSE}, {"pacemaker-3.3", FALSE}, {"pacemaker-3.4", TRUE}, {"pacemaker-3.10", TRUE},
        {"pacemaker-4.0", TRUE}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = g_strdup_printf("<cib validate-with='%s'><configuration/></cib>", rows[i].schema);
        g_autoptr(xmlDoc) doc = io_xml_parse_whole(text);
        g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(doc), NULL);
        assert_int_equal(config->old_schema, !rows[i].possible);
    }
}

/* A path for each part of each copy would be more than libxml2 accepts. */
static void a_group_of_a_thousand_complete_copies_can_change(void **state)
{
    xmlNode *cib = query(*state);
    g_autoptr(HaGroup) group = ha_group_new("many");
    g_autoptr(GPtrArray) first = ha_change_list_new(), second = ha_change_list_new();
    g_ptr_array_add(first, ha_change_group_set(group));
    for (guint i = 0; i < 1000; i++) {
        g_autofree char *vm = g_strdup_printf("many%u", i);
        g_ptr_array_add(first, addition(vm, "many"));
    }
    g_ptr_array_add(second, of_kind(HA_CHANGE_PROBES_LIMIT));
    g_autoptr(GPtrArray) third = ha_change_list_new();
    group->tier = 1;
    g_ptr_array_add(third, ha_change_group_set(group));
    const GPtrArray *const lists[] = {first, second, third};
    for (gsize i = 0; i < G_N_ELEMENTS(lists); i++) {
        g_autoptr(IoCibWrite) write = io_cib_write_changes(cib, 4, lists[i], NULL);
        assert_non_null(write);
        io_cib_write_preview(write, cib->doc);
    }
    g_autoptr(HaConfig) config = io_cib_decode(cib, NULL);
    assert_int_equal(ha_config_find_vm(config, "many999")->priority, 50);
    assert_true(ha_config_find_vm(config, "many999")->live);
    xmlFreeDoc(cib->doc);
}

static void a_groups_start_timeout_outranks_the_defaults(void **state)
{
    const Lab *lab = *state;
    g_autoptr(HaGroup) plain = ha_group_new("plain");
    add_both(lab);
    change(lab, of_kind(HA_CHANGE_PROBES_LIMIT));
    change(lab, of_kind(HA_CHANGE_POLICY_COPY));
    plain->start_s = 300;
    change(lab, ha_change_group_set(plain));
    g_autofree char *raised = start_timeout(lab, "plain"), *other = start_timeout(lab, "db");
    assert_string_equal(raised, "300000");
    assert_string_equal(other, "120000");
    plain->start_s = HA_START_DEFAULT_S;
    change(lab, ha_change_group_set(plain));
    assert_short(lab);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(new_vms_of_a_large_cluster_have_short_copies, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(
            copies_are_shortened_after_the_defaults_and_completed_again, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(deleted_defaults_come_back, lab_setup, lab_teardown),
        cmocka_unit_test(an_old_schema_cannot_have_them),
        cmocka_unit_test_setup_teardown(a_group_of_a_thousand_complete_copies_can_change, lab_setup, lab_teardown),
        cmocka_unit_test_setup_teardown(a_groups_start_timeout_outranks_the_defaults, lab_setup, lab_teardown),
    };
    crm_xml_init();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
