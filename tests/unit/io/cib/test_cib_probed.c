/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM that a probe found running (after a takeover, a cleanup or a failed move) takes changes without a restart. The
 * judge is Pacemaker's real scheduler. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <string.h>

#include "agent/io/cib/io_cib_change.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_cib_forget.h"
#include "agent/io/cib/io_cib_reload.h"
#include "agent/local/io_cib_xml.h"
#include "agent/io/cib/io_simulate.h"
#include "agent/base/io_run.h"

#define NEW_HASH "7777777777777777777777777777777777777777777777777777777777777777"
#define RELOADABLE "op-force-restart='' op-restart-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'"

static xmlNode *history_of(xmlDoc *doc, const char *node)
{
    const xmlNode *state = io_xml_find(io_xml_child(io_xml_root(doc), "status"), "node_state", "uname", node);
    xmlNode *history = io_xml_find(io_xml_path(state, "lrm", "lrm_resources", NULL), "lrm_resource", "id", "vm1");
    assert_non_null(history);
    return history;
}

static void clear_history(xmlDoc *doc, const char *node)
{
    xmlNodeSetContent(history_of(doc, node), NULL);
}

static void add_probe(xmlDoc *doc, const char *node, const char *id, int rc, const char *more)
{
    g_autofree char *text = g_strdup_printf(
        "<lrm_rsc_op id='%s' operation_key='vm1_monitor_0' operation='monitor' crm_feature_set='3.16.1' "
        "transition-key='5:31:7:152cfd67' transition-magic='0:%d;5:31:7:152cfd67' on_node='%s' call-id='61' "
        "rc-code='%d' op-status='0' interval='0' last-rc-change='1795398929' "
        "op-digest='92a49fee8e7ed081bdca857e67e04093' %s/>",
        id, rc, node, rc, more);
    g_autoptr(xmlDoc) part = io_xml_parse_whole(text);
    xmlAddChild(history_of(doc, node), xmlDocCopyNode(xmlDocGetRootElement(part), doc, 1));
}

/* As Pacemaker records a probe that ended with @rc on node3. */
static xmlDoc *probed(int rc)
{
    xmlDoc *doc =
        xmlReadFile(HA_SOURCE_DIR "/tests/unit/io/cib/landed.xml", NULL, XML_PARSE_NONET | XML_PARSE_NOBLANKS);
    assert_non_null(doc);
    clear_history(doc, "node1");
    clear_history(doc, "node3");
    add_probe(doc, "node1", "vm1_last_0", 7, RELOADABLE);
    add_probe(doc, "node3", "vm1_last_0", rc, RELOADABLE);
    add_probe(doc, "node3", "vm1_last_failure_0", rc, "");
    return doc;
}

static HaChange *new_definition(guint64 mem_mib)
{
    HaChange *change = ha_change_new(HA_CHANGE_VM_DEFINE, "vm1", NULL, NEW_HASH);
    change->mem_mib = mem_mib;
    change->vcpus = 1;
    return change;
}

static IoCibWrite *write_of(xmlDoc *doc, HaChange *change)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, change);
    IoCibWrite *write = io_cib_write_changes(io_xml_root(doc), 1, changes, NULL);
    assert_non_null(write);
    return write;
}

static IoRun *schedule(xmlDoc *doc)
{
    static const char *const argv[] = {"crm_simulate", "--xml-pipe", "--run", "--output-as=xml", NULL};
    g_autofree char *text = io_xml_dump(io_xml_root(doc));
    return io_run(argv, text, 120000);
}

static gboolean restarts(xmlDoc *doc)
{
    g_autoptr(IoRun) run = schedule(doc);
    g_autoptr(GPtrArray) vms = g_ptr_array_new();
    g_ptr_array_add(vms, "vm1");
    g_autofree char *names = io_simulate_read(run->out, vms, NULL);
    assert_non_null(names);
    return *names != '\0';
}

static void a_new_definition_restarts_nothing(void **state)
{
    static const int found[] = {0, 190};
    for (gsize i = 0; i < G_N_ELEMENTS(found); i++) {
        g_autoptr(xmlDoc) ours = probed(found[i]), naive = probed(found[i]);
        g_autoptr(IoCibWrite) write = write_of(ours, new_definition(256));
        io_cib_write_preview(write, ours);
        assert_false(restarts(ours));

        write->reloads = FALSE;
        io_cib_write_preview(write, naive);
        assert_true(found[i] != 0 || restarts(naive));
    }
}

static void group_changes_and_arming_remove_the_record_too(void **state)
{
    HaChange *changes[] = {
        ha_change_new(HA_CHANGE_VM_GROUP_SET, "vm1", NULL, NULL),
        ha_change_new(HA_CHANGE_POLICY_COPY, NULL, NULL, NULL),
        ha_change_new(HA_CHANGE_DISARM_CLEAR, NULL, NULL, NULL),
    };
    changes[0]->group = g_strdup("default");
    for (gsize i = 0; i < G_N_ELEMENTS(changes); i++) {
        g_autoptr(xmlDoc) doc = probed(0);
        assert_true(io_cib_forget_has_probes(io_xml_root(doc)));
        g_autoptr(IoCibWrite) write = write_of(doc, changes[i]);
        assert_false(write->replaces && write->at_once);
        assert_false(write->remove_path && strstr(write->remove_path, "lrm_rsc_op")); /* it may become a patch */
        io_cib_write_preview(write, doc);
        assert_false(io_cib_forget_has_probes(io_xml_root(doc)));
        assert_non_null(io_xml_find(history_of(doc, "node3"), "lrm_rsc_op", "id", "vm1_last_0"));
    }
}

static void real_failures_and_sole_records_stay(void **state)
{
    g_autoptr(xmlDoc) failed = probed(1), sole = probed(0);
    assert_false(io_cib_forget_has_probes(io_xml_root(failed)));
    clear_history(sole, "node3");
    add_probe(sole, "node3", "vm1_last_failure_0", 0, "");
    assert_false(io_cib_forget_has_probes(io_xml_root(sole)));
}

static void a_definition_of_the_same_size_waits_for_no_other_vm(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    g_autoptr(IoCibWrite) same = write_of(doc, new_definition(256)), larger = write_of(doc, new_definition(512));
    assert_int_equal(same->undisturbed->len, 1);
    assert_string_equal(same->undisturbed->pdata[0], "vm1");
    assert_true(larger->undisturbed->len > 1);
}

/* ---- elections ---- */

static xmlNode *last_of(xmlDoc *doc)
{
    return io_xml_find(history_of(doc, "node3"), "lrm_rsc_op", "id", "vm1_last_0");
}

static void set(xmlNode *node, const char *name, const char *value)
{
    xmlSetProp(node, BAD_CAST name, BAD_CAST value);
}

static IoCibReloadState read_reload(xmlDoc *doc, const char *runs_on, IoCibReload *ret_reload)
{
    g_auto(IoCibReload) own = {0};
    IoCibReload *reload = ret_reload ? ret_reload : &own;
    HaConfig *config = io_cib_decode(io_xml_root(doc), NULL);
    io_cib_reload_read(io_xml_root(doc), config, "vm1", runs_on, reload);
    ha_config_free(config);
    return reload->state;
}

static void mark(xmlDoc *doc)
{
    g_auto(IoCibReload) reload = {0};
    assert_int_equal(read_reload(doc, "node3", &reload), IO_CIB_RELOAD_DUE);
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST reload.path, context);
    g_autoptr(xmlDoc) update = io_xml_parse_whole(reload.mark);
    assert_int_equal(found->nodesetval->nodeNr, 1);
    io_xml_merge(found->nodesetval->nodeTab[0], io_xml_root(update));
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
}

static gboolean restarts_after_an_election(xmlDoc *doc)
{
    g_autoptr(IoCibWrite) write = write_of(doc, new_definition(256));
    io_cib_write_preview(write, doc);
    add_probe(doc, "node3", "vm1_last_failure_0", 0, "");
    return restarts(doc);
}

static void the_mark_reloads_and_restarts_nothing(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    g_autoptr(IoRun) before = schedule(doc);
    assert_null(strstr(before->out, "action=\"reload\""));
    mark(doc);
    assert_int_equal(read_reload(doc, "node3", NULL), IO_CIB_RELOAD_AWAITED);
    g_autoptr(IoRun) after = schedule(doc);
    assert_non_null(strstr(after->out, "action=\"reload\""));
    assert_false(restarts(doc));
}

static void after_the_reload_an_election_is_harmless(void **state)
{
    g_autoptr(xmlDoc) unprepared = probed(0), reloaded = probed(0);
    assert_true(restarts_after_an_election(unprepared));

    set(last_of(reloaded), "operation", "start");
    set(last_of(reloaded), "operation_key", "vm1_start_0");
    set(last_of(reloaded), "transition-key", "6:32:0:152cfd67");
    set(last_of(reloaded), "transition-magic", "0:0;6:32:0:152cfd67");
    set(last_of(reloaded), "call-id", "63");
    assert_int_equal(read_reload(reloaded, "node3", NULL), IO_CIB_RELOAD_READY);
    assert_false(restarts_after_an_election(reloaded));
}

static void a_running_vm_without_a_record_is_waited_for(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    clear_history(doc, "node3");
    assert_int_equal(read_reload(doc, "node3", NULL), IO_CIB_RELOAD_AWAITED);
    assert_int_equal(read_reload(doc, NULL, NULL), IO_CIB_RELOAD_READY);
    add_probe(doc, "node3", "vm1_last_0", 193, RELOADABLE);
    set(last_of(doc), "op-status", "-1");
    set(last_of(doc), "call-id", "-1");
    assert_int_equal(read_reload(doc, "node3", NULL), IO_CIB_RELOAD_AWAITED);
}

static void a_record_that_would_restart_is_never_marked(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    xmlUnsetProp(last_of(doc), BAD_CAST "op-restart-digest");
    assert_int_not_equal(read_reload(doc, "node3", NULL), IO_CIB_RELOAD_DUE);
}

static void an_unmanaged_vm_is_not_waited_for(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    g_autoptr(IoCibWrite) write = write_of(doc, ha_change_new(HA_CHANGE_DISARM_SET, NULL, NULL, "until=99999999999"));
    io_cib_write_preview(write, doc);
    assert_int_equal(read_reload(doc, "node3", NULL), IO_CIB_RELOAD_UNMANAGED);
}

static void only_changed_parameters_count(void **state)
{
    g_autoptr(xmlDoc) doc = probed(0);
    g_autoptr(IoCibWrite) define = write_of(doc, new_definition(256));
    g_autoptr(GPtrArray) changed = io_cib_reload_changed(define, io_xml_root(doc));
    assert_int_equal(changed->len, 1);
    assert_string_equal(changed->pdata[0], "vm1");
    io_cib_write_preview(define, doc);
    g_autoptr(IoCibWrite) resize = write_of(doc, new_definition(128));
    g_autoptr(GPtrArray) none = io_cib_reload_changed(resize, io_xml_root(doc));
    assert_int_equal(none->len, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_definition_restarts_nothing),
        cmocka_unit_test(group_changes_and_arming_remove_the_record_too),
        cmocka_unit_test(real_failures_and_sole_records_stay),
        cmocka_unit_test(a_definition_of_the_same_size_waits_for_no_other_vm),
        cmocka_unit_test(the_mark_reloads_and_restarts_nothing),
        cmocka_unit_test(after_the_reload_an_election_is_harmless),
        cmocka_unit_test(a_running_vm_without_a_record_is_waited_for),
        cmocka_unit_test(a_record_that_would_restart_is_never_marked),
        cmocka_unit_test(an_unmanaged_vm_is_not_waited_for),
        cmocka_unit_test(only_changed_parameters_count),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
