/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A write as one patchset, carried out by cibadmin on a CIB in a file: it does what the two operations do, at once,
 * and only to the configuration that it was made of.
 */
#include "tests/unit/support/cib_lab.h"

#include "agent/io/cib/io_cib_patch.h"

#define HASH "3333333333333333333333333333333333333333333333333333333333333333"

static HaChange *join(const char *vm, const char *group)
{
    HaChange *change = ha_change_new(HA_CHANGE_VM_GROUP_SET, vm, NULL, NULL);
    change->group = g_strdup(group);
    return change;
}

static HaChange *policy(const char *name, guint32 tier)
{
    g_autoptr(HaGroup) group = ha_group_new(name);
    group->tier = tier;
    group->affinity = HA_AFFINITY_APART;
    return ha_change_group_set(group);
}

static HaChange *leave(const char *vm)
{
    return ha_change_new(HA_CHANGE_VM_REMOVE, vm, NULL, NULL);
}

static HaChange *add(const char *vm, const char *group)
{
    HaChange *change = ha_change_new(HA_CHANGE_VM_ADD, vm, NULL, HASH);
    change->group = g_strdup(group);
    change->mem_mib = change->vcpus = 1;
    return change;
}

static HaChange *copy(void)
{
    return ha_change_new(HA_CHANGE_POLICY_COPY, NULL, NULL, NULL);
}

/* Groups db and web, with rules, and default; their VMs bear their policies. */
static int groups_setup(void **state)
{
    g_autofree char *source = g_build_filename(HA_SOURCE_DIR, "tests/unit/io/cib", "by_template.xml", NULL);
    g_autofree char *text = NULL;
    assert_true(g_file_get_contents(source, &text, NULL, NULL));
    Lab *lab = lab_new(text);
    ha_config_free(apply(lab, copy()));
    ha_config_free(apply(lab, copy()));
    *state = lab;
    return 0;
}

static IoCibWrite *prepare_one(const Lab *lab, HaChange *change)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, change);
    return prepare(lab, 4, changes);
}

static GBytes *make(const Lab *lab, const IoCibWrite *write)
{
    xmlNode *cib = query(lab);
    GBytes *patch = io_cib_patch_make(write, cib);
    xmlFreeDoc(cib->doc);
    return patch;
}

/* ---- cibadmin ---- */

typedef struct {
    GMainLoop *loop;
    IoCibPatchOutcome outcome;
    char *error;
} Answer;

static void on_done(const IoToolResult *result, gpointer data)
{
    Answer *answer = data;
    answer->outcome = io_cib_patch_judge(result);
    answer->error = g_strdup(result->error);
    g_main_loop_quit(answer->loop);
}

/* The library writes the file when it signs off, and reads it when it signs on. */
static IoCibPatchOutcome send(Lab *lab, GBytes *patch)
{
    Answer answer = {.loop = g_main_loop_new(NULL, FALSE)};
    lab->cib->cmds->signoff(lab->cib);
    cib_delete(lab->cib);
    g_setenv("CIB_file", lab->path, TRUE);
    io_tool_run(io_cib_patch_command, patch, 20000, on_done, &answer);
    g_main_loop_run(answer.loop);
    g_unsetenv("CIB_file");
    g_main_loop_unref(answer.loop);
    lab_open(lab);
    if (answer.outcome == IO_CIB_PATCH_FAILED)
        print_message("%s\n", answer.error);
    g_free(answer.error);
    return answer.outcome;
}

static gint64 epoch(const Lab *lab)
{
    xmlNode *cib = query(lab);
    gint64 number = io_xml_attr_int(cib, "epoch", -1);
    xmlFreeDoc(cib->doc);
    return number;
}

static char *text_of_configuration(const xmlNode *cib)
{
    xmlBuffer *text = xmlBufferCreate();
    xmlNodeDump(text, cib->doc, io_xml_child(cib, "configuration"), 0, 0);
    char *kept = g_strdup((const char *)xmlBufferContent(text));
    xmlBufferFree(text);
    return kept;
}

static char *configuration(const Lab *lab)
{
    xmlNode *cib = query(lab);
    char *text = text_of_configuration(cib);
    xmlFreeDoc(cib->doc);
    return text;
}

/* What the two operations would make of it. */
static char *by_operations(const Lab *lab, const IoCibWrite *write)
{
    xmlNode *cib = query(lab);
    io_cib_write_preview(write, cib->doc);
    char *text = text_of_configuration(cib);
    xmlFreeDoc(cib->doc);
    return text;
}

/* ---- tests ---- */

static void it_does_what_the_two_operations_do(void **state)
{
    Lab *lab = *state;
    HaChange *steps[] = {join("db1", "web"), policy("web", 2), join("db2", "web"), join("web1", "default"),
        policy("default", 1), add("fresh", "web"), join("fresh", "db"), policy("db", 5), leave("web3"),
        join("tuned", "db"), policy("db", 1)};
    guint patches = 0;
    for (gsize i = 0; i < G_N_ELEMENTS(steps); i++) {
        g_autoptr(IoCibWrite) write = prepare_one(lab, steps[i]);
        g_autofree char *wanted = by_operations(lab, write);
        g_autoptr(GBytes) patch = make(lab, write);
        gint64 before = epoch(lab);
        patches += write->at_once;
        assert_int_equal(send(lab, patch), IO_CIB_PATCH_DONE);
        verify(lab);
        g_autofree char *got = configuration(lab);
        assert_string_equal(got, wanted);
        assert_int_equal(epoch(lab), before + 1);
    }
    assert_true(patches >= 4);
}

/* The groups of @vm, by the tags. */
static guint tags_of(const xmlNode *cib, const char *vm)
{
    guint n = 0;
    const xmlNode *tag = io_xml_child(io_xml_path(cib, "configuration", "tags", NULL), "tag");
    for (; tag; tag = io_xml_next(tag, "tag"))
        n += io_xml_find(tag, "obj_ref", "id", vm) != NULL;
    return n;
}

static int carry_out_counting(Lab *lab, const IoCibWrite *write, guint *ret_between)
{
    cib_t *cib = lab->cib;
    int rc = cib->cmds->remove(cib, write->remove_path, NULL, cib_sync_call | cib_xpath | cib_multiple);
    xmlNode *between = query(lab);
    *ret_between = tags_of(between, "db1");
    xmlFreeDoc(between->doc);
    return rc;
}

/* From one group with rules to another. The two operations show it in neither in between; the patchset is one change
 * of the epoch, which each reader sees or does not. */
static void nobody_sees_a_vm_in_neither_group(void **state)
{
    Lab *lab = *state;
    g_autoptr(IoCibWrite) write = prepare_one(lab, join("db1", "web"));
    assert_true(write->at_once);
    g_autoptr(GBytes) patch = make(lab, write);
    gint64 before = epoch(lab);
    assert_int_equal(send(lab, patch), IO_CIB_PATCH_DONE);
    assert_int_equal(epoch(lab), before + 1);
    xmlNode *cib = query(lab);
    assert_int_equal(tags_of(cib, "db1"), 1);
    xmlFreeDoc(cib->doc);
    g_autoptr(HaConfig) after = decode(lab);
    assert_string_equal(ha_config_find_vm(after, "db1")->group, "web");
    guint between = 9;
    g_autoptr(IoCibWrite) back = prepare_one(lab, join("db1", "db"));
    assert_int_equal(carry_out_counting(lab, back, &between), pcmk_ok);
    assert_int_equal(between, 0); /* what this is about */
}

static void a_later_configuration_is_left_alone(void **state)
{
    Lab *lab = *state;
    g_autoptr(IoCibWrite) write = prepare_one(lab, join("db1", "web"));
    g_autoptr(GBytes) patch = make(lab, write);
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_HOME_SET, "plain", "node1", NULL)));
    g_autofree char *before = configuration(lab);
    assert_int_equal(send(lab, patch), IO_CIB_PATCH_STALE);
    g_autofree char *after = configuration(lab);
    assert_string_equal(after, before);
    g_autoptr(GBytes) anew = make(lab, write);
    assert_int_equal(send(lab, anew), IO_CIB_PATCH_DONE);
    g_autoptr(HaConfig) config = decode(lab);
    assert_string_equal(ha_config_find_vm(config, "plain")->home, "node1");
    assert_string_equal(ha_config_find_vm(config, "db1")->group, "web");
}

/* Results of actions come all the time, and concern nobody. */
static void a_later_status_is_no_matter(void **state)
{
    Lab *lab = *state;
    g_autoptr(IoCibWrite) write = prepare_one(lab, join("db1", "web"));
    g_autoptr(GBytes) patch = make(lab, write);
    gint64 before = epoch(lab);
    xmlDoc *result = xmlReadDoc(BAD_CAST "<node_state id='1' uname='node1' crmd='online'/>", NULL, NULL, 0);
    assert_int_equal(lab->cib->cmds->modify(lab->cib, "status", xmlDocGetRootElement(result), cib_sync_call), pcmk_ok);
    xmlFreeDoc(result);
    assert_int_equal(epoch(lab), before);
    assert_int_equal(send(lab, patch), IO_CIB_PATCH_DONE);
}

static void another_leader_s_term_gives_no_patch(void **state)
{
    Lab *lab = *state;
    g_autoptr(IoCibWrite) write = prepare_one(lab, join("db1", "web"));
    xmlDoc *term = xmlReadDoc(BAD_CAST "<nvpair id='hactl-term' name='hactl-term' value='5:node2'/>", NULL, NULL, 0);
    assert_int_equal(
        lab->cib->cmds->modify(lab->cib, "crm_config", xmlDocGetRootElement(term), cib_sync_call), pcmk_ok);
    xmlFreeDoc(term);
    assert_null(make(lab, write));
    assert_int_equal(carry_out(lab, write), -ENXIO);
}

static void what_changes_nothing_gives_no_patch(void **state)
{
    Lab *lab = *state;
    ha_config_free(apply(lab, policy("web", 2)));
    g_autoptr(IoCibWrite) write = prepare_one(lab, policy("web", 2));
    assert_false(write->at_once);
    assert_null(make(lab, write));
}

/* With a pin there is a condition on what Pacemaker is doing, which a patchset can't bear. */
static void a_pin_is_set_by_operations(void **state)
{
    Lab *lab = *state;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, join("db1", "web"));
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, "plain", NULL, NULL));
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_non_null(write->remove_path);
    assert_false(write->at_once);
}

static void the_answers_are_told_apart(void **state)
{
    const struct {
        IoToolResult result;
        IoCibPatchOutcome outcome;
    } table[] = {
        {{.outcome = IO_TOOL_EXITED}, IO_CIB_PATCH_DONE},
        {{.outcome = IO_TOOL_EXITED, .exit_code = CRM_EX_OLD, .error = "old"}, IO_CIB_PATCH_STALE},
        {{.outcome = IO_TOOL_EXITED, .exit_code = CRM_EX_SOFTWARE, .error = "invalid"}, IO_CIB_PATCH_UNFIT},
        {{.outcome = IO_TOOL_EXITED, .exit_code = CRM_EX_CONFIG, .error = "schema"}, IO_CIB_PATCH_FAILED},
        {{.outcome = IO_TOOL_TIMED_OUT, .error = "late"}, IO_CIB_PATCH_FAILED},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++)
        assert_int_equal(io_cib_patch_judge(&table[i].result), table[i].outcome);
}

/* ---- a rename ---- */

#define OWN_OBJECTS                                                                                                    \
    "<configuration><constraints>"                                                                                     \
    "<rsc_location id='cli-ban-web1-on-node2' rsc='web1' node='node2' score='-INFINITY'/>"                             \
    "<rsc_colocation id='near-web1' rsc='db2' with-rsc='web1' score='10'/>"                                            \
    "<rsc_order id='chain'><resource_set id='links'><resource_ref id='web1'/><resource_ref id='plain'/>"               \
    "</resource_set></rsc_order><rsc_location id='others' rsc-pattern='^db' node='node1' score='5'/>"                  \
    "</constraints><tags><tag id='mine'><obj_ref id='web1'/></tag></tags></configuration>"

static IoCibWrite *prepare_rename(const Lab *lab, const char *vm, const char *name, GError **error)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    HaChange *change = ha_change_new(HA_CHANGE_VM_RENAME, vm, NULL, HASH);
    change->new_name = g_strdup(name);
    g_ptr_array_add(changes, change);
    xmlNode *cib = query(lab);
    IoCibWrite *write = io_cib_write_changes(cib, 4, changes, error);
    xmlFreeDoc(cib->doc);
    return write;
}

static void rename_vm(Lab *lab, const char *vm, const char *name)
{
    g_autoptr(IoCibWrite) write = prepare_rename(lab, vm, name, NULL);
    assert_true(write && write->whole && write->at_once);
    g_autoptr(GBytes) patch = make(lab, write);
    assert_int_equal(send(lab, patch), IO_CIB_PATCH_DONE);
    verify(lab);
}

static void stop_web1_among_own_objects(const Lab *lab)
{
    g_autoptr(xmlDoc) own = io_xml_parse(OWN_OBJECTS, -1, NULL);
    assert_int_equal(lab->cib->cmds->modify(lab->cib, "configuration", io_xml_root(own), cib_sync_call), pcmk_ok);
    assert_int_equal(
        lab->cib->cmds->remove(lab->cib, "//lrm_resource[@id='web1']", NULL, cib_sync_call | cib_xpath | cib_multiple),
        pcmk_ok);
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_ROLE_SET, "web1", NULL, NULL)));
}

static void a_rename_takes_everything_along(void **state)
{
    Lab *lab = *state;
    stop_web1_among_own_objects(lab);
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_HOME_SET, "web1", "node3", NULL)));
    ha_config_free(
        apply(lab, ha_change_new(HA_CHANGE_WISH_SET, NULL, "node3", "drain since=1 by=a restarts=db2,web1")));
    ha_config_free(apply(lab, ha_change_new(HA_CHANGE_CLONE_ORDER_SET, "web1", NULL, "plain")));
    gint64 before = epoch(lab);
    rename_vm(lab, "web1", "Shop 1");
    assert_int_equal(epoch(lab), before + 1);

    g_autoptr(HaConfig) config = decode(lab);
    const HaConfigVm *vm = ha_config_find_vm(config, "Shop 1");
    assert_null(ha_config_find_vm(config, "web1"));
    assert_string_equal(vm->definition, HASH);
    assert_string_equal(vm->group, "web");
    assert_string_equal(vm->home, "node3");
    assert_false(vm->wanted_running);
    assert_string_equal(ha_config_find_node(config, "node3")->wish.restarts->pdata[1], "Shop 1");
    assert_present(lab, "//rsc_location[@id='cli-ban-Shop_x0020_1-on-node2' and @rsc='Shop_x0020_1']");
    assert_present(lab, "//rsc_colocation[@id='near-web1' and @with-rsc='Shop_x0020_1']");
    assert_present(lab, "//resource_set[@id='links']/resource_ref[1][@id='Shop_x0020_1']");
    assert_present(lab, "//rsc_order[starts-with(@id, 'hactl-clone-') and @first='Shop_x0020_1']");
    assert_present(lab, "//tag[@id='mine']/obj_ref[@id='Shop_x0020_1']");
    assert_absent(lab, "/cib/configuration//*[@id!='near-web1'][@*[contains(., 'web1')]]");

    rename_vm(lab, "Shop 1", "shop");
    assert_absent(lab, "/cib/configuration//*[@*[contains(., 'Shop')]]");
    ha_config_free(apply(lab, add("web1", "web")));
}

static void a_rename_that_would_change_more_is_refused(void **state)
{
    static const char *const rows[][3] = {
        {"web2", "shop", "was started or removed"},
        {"web1", "plain", "already has a <primitive> with the ID plain"},
        {"web1", "chain", "already has a <rsc_order>"},
        {"web1", "db9", "rsc-pattern of the constraint others"},
    };
    Lab *lab = *state;
    stop_web1_among_own_objects(lab);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        assert_null(prepare_rename(lab, rows[i][0], rows[i][1], &error));
        if (!strstr(error->message, rows[i][2]))
            fail_msg("%s", error->message);
    }
    g_autoptr(IoCibWrite) write = prepare_rename(lab, "web1", "shop", NULL);
    ha_config_free(apply(lab, policy("web", 2)));
    assert_null(make(lab, write));
}

#define GROUPED(test) cmocka_unit_test_setup_teardown(test, groups_setup, lab_teardown)

int main(void)
{
    crm_xml_init();
    const struct CMUnitTest tests[] = {
        GROUPED(it_does_what_the_two_operations_do),
        GROUPED(nobody_sees_a_vm_in_neither_group),
        GROUPED(a_later_configuration_is_left_alone),
        GROUPED(a_later_status_is_no_matter),
        GROUPED(another_leader_s_term_gives_no_patch),
        GROUPED(what_changes_nothing_gives_no_patch),
        GROUPED(a_pin_is_set_by_operations),
        GROUPED(a_rename_takes_everything_along),
        GROUPED(a_rename_that_would_change_more_is_refused),
        cmocka_unit_test(the_answers_are_told_apart),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
