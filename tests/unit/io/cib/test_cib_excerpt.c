/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The CIB with which the removal of a pin is rehearsed: what it leaves out, and that the real scheduler says the same
 * of it as of the whole. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <libxml/parser.h>
#include <libxml/xpath.h>

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_change.h"
#include "agent/io/cib/io_cib_tree.h"
#include "agent/io/cib/io_simulate.h"
#include "agent/local/io_cib_xml.h"
#include "tests/unit/support/xpath_count.h"

#define VM(id, inside) "<primitive id='" id "' class='ocf' provider='hactl' type='vm'>" inside "</primitive>"
#define TAG(id, a, b) "<tags><tag id='" id "'><obj_ref id='" a "'/><obj_ref id='" b "'/></tag></tags>"
#define CONSTRAINTS(all) "<constraints>" all "</constraints>"
#define WITH(id, a, b) "<rsc_colocation id='" id "' rsc='" a "' with-rsc='" b "' score='INFINITY'/>"
#define AT(id, rsc, node) "<rsc_location id='" id "' rsc='" rsc "' node='" node "' score='2000'/>"

static void merge(xmlDoc *cib, const char *xml)
{
    g_autofree char *text = g_strconcat("<configuration>", xml, "</configuration>", NULL);
    g_autoptr(xmlDoc) part = io_xml_parse_whole(text);
    assert_non_null(part);
    io_xml_merge(io_xml_child(io_xml_root(cib), "configuration"), io_xml_root(part));
}

/* vm1 has landed on node3, vm2 runs on node2, vm3 and vm4 are about to start. */
static xmlDoc *cluster(const char *more)
{
    xmlDoc *cib = xmlReadFile(HA_SOURCE_DIR "/tests/unit/io/cib/landed.xml", NULL, XML_PARSE_NOBLANKS);
    assert_non_null(cib);
    merge(cib, "<resources>" VM("vm3", "<operations id='of-vm3'/>") VM("vm4", "") "</resources>");
    merge(cib, more);
    return cib;
}

/* With the schema's check, which Pacemaker 3 always makes. */
static gboolean would_move(xmlDoc *cib, const GPtrArray *vms)
{
    const char *argv[] = {"crm_simulate", "--xml-pipe", "--run", "--output-as=xml", NULL};
    g_autofree char *text = io_xml_dump(io_xml_root(cib));
    g_autoptr(IoRun) run = io_run(argv, text, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s", run->error);
    g_autofree char *names = io_simulate_read(run->out, vms, NULL);
    assert_non_null(names);
    return *names != '\0';
}

static IoCibWrite *unpin(xmlDoc *cib, const char *standby)
{
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PIN_CLEAR, "vm1", NULL, NULL));
    if (standby)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_SET, NULL, standby, NULL));
    IoCibWrite *write = io_cib_write_changes(io_xml_root(cib), 1, changes, NULL);
    assert_non_null(write);
    return write;
}

static void test_the_excerpt_says_the_same(void **state)
{
    static const struct {
        const char *more;
        guint vms;
        gboolean moves;
    } rows[] = {
        {"", 1, FALSE},
        {CONSTRAINTS(AT("a", "vm1", "node1")), 1, TRUE},
        {CONSTRAINTS(AT("a", "vm2", "node1") WITH("b", "vm3", "vm4")) TAG("t", "vm3", "vm4"), 1, FALSE},
        {CONSTRAINTS(AT("a", "t", "node1")) TAG("t", "vm1", "vm2"), 1, TRUE},
        {CONSTRAINTS(AT("a", "hactl-group-default", "node1")), 1, TRUE},
        {CONSTRAINTS("<rsc_location id='a' rsc-pattern='^vm' node='node1' score='2000'/>"), 1, TRUE},
        {CONSTRAINTS(WITH("a", "vm3", "vm4") WITH("b", "vm1", "vm3") AT("c", "vm4", "node1")), 3, TRUE},
        {CONSTRAINTS("<rsc_colocation id='a' score='-INFINITY'><resource_set id='s'><resource_ref id='t'/>"
                     "</resource_set></rsc_colocation>") TAG("t", "vm1", "vm2"),
            2, FALSE},
        {CONSTRAINTS("<rsc_order id='a' first='vm3' then='hactl-group-default' kind='Optional'/>"), 3, FALSE},
        {"<resources><group id='g'><primitive id='p' class='ocf' provider='pacemaker' type='Dummy'/></group>"
         "</resources>" CONSTRAINTS(WITH("a", "vm1", "g") WITH("b", "p", "vm4") AT("c", "vm4", "node1")),
            2, TRUE},
        {"<resources><primitive id='vm1'><operations id-ref='of-vm3'/></primitive></resources>", 4, FALSE},
        {"<crm_config><cluster_property_set id='cib-bootstrap-options'><nvpair id='lab-placement-strategy' "
         "value='minimal'/></cluster_property_set></crm_config>",
            4, TRUE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(xmlDoc) whole = cluster(rows[i].more);
        g_autoptr(IoCibWrite) write = unpin(whole, NULL);
        g_autoptr(xmlDoc) excerpt = io_cib_write_rehearsal(write, io_xml_root(whole));
        io_cib_write_preview(write, whole);
        guint vms = count(excerpt, "//primitive[starts-with(@id, 'vm')]");
        gboolean of_whole = would_move(whole, write->undisturbed), of_excerpt = would_move(excerpt, write->undisturbed);
        if (vms != rows[i].vms || of_whole != rows[i].moves || of_excerpt != rows[i].moves)
            fail_msg("row %zu: %u VMs; it moves in the whole: %d, in the excerpt: %d", i, vms, of_whole, of_excerpt);
        assert_int_equal(count(excerpt, "//lrm_resource[not(@id = //primitive/@id)]"), 0);
    }
}

static void test_without_stickiness_all_vms_count(void **state)
{
    g_autoptr(xmlDoc) whole =
        cluster("<resources><primitive id='vm1'><meta_attributes id='m'><nvpair id='s' "
                "name='resource-stickiness' value='0'/></meta_attributes></primitive></resources>");
    g_autoptr(IoCibWrite) write = unpin(whole, NULL);
    g_autoptr(xmlDoc) excerpt = io_cib_write_rehearsal(write, io_xml_root(whole));
    assert_int_equal(count(excerpt, "//primitive[starts-with(@id, 'vm')]"), 4);
}

static void test_idle_histories_of_the_cached_cib(void **state)
{
    g_autoptr(xmlDoc) whole = cluster("");
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(whole));
    g_autoptr(IoCibWrite) write = unpin(whole, NULL);
    g_autoptr(xmlDoc) excerpt = io_cib_write_rehearsal(write, io_xml_root(io_cib_tree_doc(tree)));
    g_autofree char *text = io_xml_dump(io_xml_root(excerpt));
    g_autoptr(xmlDoc) read = io_xml_parse_whole(text);
    assert_true(count(excerpt, "//lrm_resource[@id='vm1']") < 3);
    assert_int_equal(count(read, "//lrm_resource[@id='vm1']"), 3);
    assert_int_equal(count(read, "//lrm_resource[@id='vm2']"), 0);
}

/* The pin goes first. A VM that set out for the old host then would meet the standby in flight, and be restarted. */
static void test_the_standby_is_not_relied_on(void **state)
{
    g_autoptr(xmlDoc) whole = cluster(CONSTRAINTS(AT("a", "vm1", "node1")));
    g_autoptr(IoCibWrite) write = unpin(whole, "node1");
    g_autoptr(xmlDoc) excerpt = io_cib_write_rehearsal(write, io_xml_root(whole));
    assert_true(would_move(excerpt, write->undisturbed));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_excerpt_says_the_same),
        cmocka_unit_test(test_without_stickiness_all_vms_count),
        cmocka_unit_test(test_idle_histories_of_the_cached_cib),
        cmocka_unit_test(test_the_standby_is_not_relied_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
