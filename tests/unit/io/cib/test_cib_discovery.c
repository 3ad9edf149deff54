/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The constraint hactl-probes has Pacemaker probe a VM on the hosts that it names. The judge is the real scheduler. */
#include "tests/unit/support/cib_lab.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_discovery.h"

/* vm1 has landed on node3, and all three hosts are online. */
static xmlDoc *landed(void)
{
    xmlDoc *doc =
        xmlReadFile(HA_SOURCE_DIR "/tests/unit/io/cib/landed.xml", NULL, XML_PARSE_NONET | XML_PARSE_NOBLANKS);
    assert_non_null(doc);
    return doc;
}

static void write_change(xmlDoc *doc, HaChangeKind kind, const char *on, const char *also)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(kind, kind == HA_CHANGE_PROBE_HOSTS_SET ? "vm1" : NULL, on, also));
    g_autoptr(IoCibWrite) write = io_cib_write_changes(io_xml_root(doc), 1, changes, NULL);
    assert_non_null(write);
    io_cib_write_preview(write, doc);
}

/* After `crm_resource --refresh`. @expected: "node1 node3". */
static void assert_probed_on(const xmlDoc *before, const char *expected)
{
    static const char *const argv[] = {"crm_simulate", "--xml-pipe", "--simulate", NULL};
    g_autoptr(xmlDoc) doc = xmlCopyDoc((xmlDoc *)before, 1);
    const xmlNode *state = io_xml_child(io_xml_child(io_xml_root(doc), "status"), "node_state");
    for (; state; state = io_xml_next(state, "node_state"))
        xmlNodeSetContent(io_xml_path(state, "lrm", "lrm_resources", NULL), NULL);
    g_autofree char *text = io_xml_dump(io_xml_root(doc));
    g_autofree char *said = io_run_output(argv, text, IO_RUN_QUICK_MS, NULL);
    g_autoptr(GString) hosts = g_string_new(NULL);
    assert_non_null(said);
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *probe = g_strdup_printf("vm1 +monitor on node%u", i);
        if (g_regex_match_simple(probe, said, 0, 0))
            g_string_append_printf(hosts, "node%u ", i);
    }
    assert_string_equal(g_strchomp(hosts->str), expected);
}

static void a_vm_is_probed_on_the_hosts_that_it_names(void **state)
{
    static const struct {
        const char *on, *also, *probed;
    } rows[] = {
        {"node2", NULL, "node2"},
        {"node3", "node1", "node1 node3"},
        {"node1", NULL, "node1"},
        {"-", NULL, ""},
        {"node2", "node3", "node2 node3"},
        {NULL, NULL, "node1 node2 node3"},
    };
    g_autoptr(xmlDoc) doc = landed();
    write_change(doc, HA_CHANGE_PROBES_LIMIT, NULL, NULL);
    assert_probed_on(doc, "node1 node2 node3");
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        write_change(doc, HA_CHANGE_PROBE_HOSTS_SET, rows[i].on, rows[i].also);
        assert_probed_on(doc, rows[i].probed);
    }
}

static void it_is_read_back_and_can_be_removed(void **state)
{
    g_autoptr(xmlDoc) doc = landed();
    write_change(doc, HA_CHANGE_PROBES_LIMIT, NULL, NULL);
    write_change(doc, HA_CHANGE_PROBE_HOSTS_SET, "node3", "node1");
    g_autoptr(HaConfig) config = io_cib_decode(io_xml_root(doc), NULL);
    const HaConfigVm *vm = ha_config_find_vm(config, "vm1");
    assert_true(config->probes_limited);
    assert_string_equal(vm->probe_on, "node3");
    assert_string_equal(vm->probe_also, "node1");
    assert_int_equal(vm->banned->len + vm->tied->len, 0);
    write_change(doc, HA_CHANGE_PROBES_FREE, NULL, NULL);
    assert_false(io_cib_discovery_is_limited(io_xml_root(doc)));
    assert_probed_on(doc, "node1 node2 node3");
}

static void a_cleanup_never_loses_a_running_vm(void **state)
{
    static const struct {
        const char *on;
        gboolean always;
        const char *probed;
    } rows[] = {
        {"node3", FALSE, "node3"},
        {"node1", FALSE, "node1 node2 node3"},
        {"node3", TRUE, "node1 node2 node3"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) doc = landed();
        write_change(doc, HA_CHANGE_PROBES_LIMIT, NULL, NULL);
        write_change(doc, HA_CHANGE_PROBE_HOSTS_SET, rows[i].on, NULL);
        g_autoptr(IoCibWrite) write = io_cib_write_forget(io_xml_root(doc), "vm1", NULL);
        io_cib_discovery_widen(io_xml_root(doc), "vm1", rows[i].always, write);
        io_cib_write_preview(write, doc);
        assert_probed_on(doc, rows[i].probed);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_vm_is_probed_on_the_hosts_that_it_names),
        cmocka_unit_test(it_is_read_back_and_can_be_removed),
        cmocka_unit_test(a_cleanup_never_loses_a_running_vm),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
