/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactld's copy of the CIB follows the patchsets that Pacemaker's own crm_diff makes, and arrives at their digests. */
#include "tests/unit/support/cib_lab.h"

#include <libxml/xpath.h>
#include <malloc.h>

#include "agent/io/cib/io_cib_follow.h"
#include "agent/io/cib/io_cib_text.h"
#include "tests/unit/support/xpath_count.h"

#define RECORD(vm, operation, rc, expected)                                                                            \
    "<lrm_resource id='" vm "' class='ocf' provider='hactl' type='vm'><lrm_rsc_op id='" vm                             \
    "_last_0' operation='" operation "' transition-key='1:1:" expected ":x' exit-reason='' call-id='5' rc-code='" rc   \
    "' op-status='0' interval='0'/></lrm_resource>"
#define PROBED(vm) RECORD(vm, "monitor", "7", "7")
#define STARTED(vm) RECORD(vm, "start", "0", "0")
#define STOPPED(vm) RECORD(vm, "stop", "0", "0")
#define VM(vm) "<primitive id='" vm "' class='ocf' provider='hactl' type='vm'/>"
#define VMS VM("a") VM("b") VM("c")

static xmlDoc *parse(const char *text)
{
    xmlDoc *doc = xmlReadDoc(BAD_CAST text, NULL, NULL, XML_PARSE_NOBLANKS | XML_PARSE_HUGE);
    assert_non_null(doc);
    return doc;
}

static xmlDoc *cib_of(const char *resources, const char *histories)
{
    g_autofree char *text = g_strdup_printf(
        "<cib crm_feature_set='3.16.2' admin_epoch='0' epoch='1' num_updates='1'><configuration><nodes>"
        "<node id='1' uname='node1'/></nodes><resources>%s</resources></configuration><status>"
        "<node_state id='1' uname='node1' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='1'>"
        "<lrm_resources>%s</lrm_resources></lrm></node_state></status></cib>",
        resources, histories);
    return parse(text);
}

static xmlDoc *fixture(const char *name)
{
    g_autofree char *path = g_strdup_printf("%s/tests/unit/io/cib/%s.xml", HA_SOURCE_DIR, name), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    return parse(text);
}

/* @to gets the version after that of @from. */
static xmlDoc *patch_of(const xmlDoc *from, const xmlDoc *to)
{
    g_autofree char *epoch = g_strdup_printf("%d", (int)io_xml_attr_int(io_xml_root(from), "epoch", 0) + 1);
    xmlSetProp(io_xml_root(to), BAD_CAST "epoch", BAD_CAST epoch);
    g_autofree char *old = io_xml_dump(io_xml_root(from)), *new = io_xml_dump(io_xml_root(to)), *out = NULL;
    const char *argv[] = {"crm_diff", "--cib", "--original-string", old, "--new-string", new, NULL};
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, &out, NULL, NULL, NULL));
    xmlDoc *patch = parse(out);
    assert_non_null(io_xml_attr(io_xml_root(patch), "digest"));
    return patch;
}

static void follow(IoCibTree *tree, const xmlDoc *from, const xmlDoc *to)
{
    g_autoptr(xmlDoc) patch = patch_of(from, to);
    const char *misfit = io_cib_follow(tree, io_xml_root(patch));
    if (misfit)
        fail_msg("%s: %s", misfit, io_xml_dump(io_xml_root(patch)));
}

static void assert_same_places(const xmlDoc *ours, const xmlDoc *plain)
{
    g_autoptr(HaConfig) got = io_cib_decode(io_xml_root(ours), NULL), want = io_cib_decode(io_xml_root(plain), NULL);
    assert_int_equal(got->vms->len, want->vms->len);
    for (guint i = 0; i < want->vms->len; i++) {
        const GPtrArray *left = ((HaConfigVm *)got->vms->pdata[i])->places;
        const GPtrArray *right = ((HaConfigVm *)want->vms->pdata[i])->places;
        assert_int_equal(left->len, right->len);
        for (guint j = 0; j < right->len; j++) {
            const HaConfigPlace *a = left->pdata[j], *b = right->pdata[j];
            assert_string_equal(a->node, b->node);
            assert_true(a->active == b->active && a->pending == b->pending && a->failed == b->failed);
            assert_int_equal(a->failures, b->failures);
        }
    }
}

static void it_follows_the_states_of_a_real_cluster(void **state)
{
    static const char *const names[] = {"migrating", "blocked", "landed", "standby", "lost", "fenced", "base"};
    g_autoptr(xmlDoc) now = fixture("base");
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(now));
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++) {
        g_autoptr(xmlDoc) before = g_steal_pointer(&now);
        now = fixture(names[i]);
        follow(tree, before, now);
        assert_same_places(io_cib_tree_doc(tree), now);
    }
}

static void idle_histories_are_text_and_all_others_elements(void **state)
{
    static const struct {
        const char *resources, *histories;
        guint elements;
    } steps[] = {
        {VMS, PROBED("a") PROBED("b") PROBED("c"), 0},
        {VMS, PROBED("a") STARTED("b") PROBED("c"), 1},
        {VMS, PROBED("a") STOPPED("b") RECORD("c", "stop", "1", "0"), 1},
        {VM("c") VM("d") VM("a") VM("b"), PROBED("c") PROBED("d") PROBED("a") STOPPED("b"), 0},
        {"<!-- note -->" VM("c") VM("b"), RECORD("c", "monitor", "0", "7") STOPPED("b"), 1},
        {"<!-- note -->" VM("c") VM("b"), "", 0},
    };
    g_autoptr(xmlDoc) now = cib_of("", "");
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(now));
    for (gsize i = 0; i < G_N_ELEMENTS(steps); i++) {
        g_autoptr(xmlDoc) before = g_steal_pointer(&now);
        now = cib_of(steps[i].resources, steps[i].histories);
        follow(tree, before, now);
        assert_int_equal(count(io_cib_tree_doc(tree), "//lrm_resource"), steps[i].elements);
        assert_same_places(io_cib_tree_doc(tree), now);
        g_autoptr(xmlDoc) copy = xmlCopyDoc(io_cib_tree_doc(tree), 1); /* what crm_simulate is given */
        g_autofree char *got = io_xml_dump(io_xml_root(copy)), *want = io_xml_dump(io_xml_root(now));
        assert_string_equal(got, want);
    }
}

static void special_characters_have_pacemaker_s_digest(void **state)
{
    g_autoptr(xmlDoc) before = cib_of("", "");
    g_autoptr(xmlDoc) after =
        cib_of("<primitive id='a' description=\"run 'x' &lt;&amp;&gt; &quot;y&quot; \xc3\xa4 'z'\"/>", "");
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(before));
    follow(tree, before, after);
    assert_int_equal(count(io_cib_tree_doc(tree), "//primitive[contains(@description, '<&>')]"), 1);
}

static void a_copy_that_differs_is_found_by_the_digest(void **state)
{
    g_autoptr(xmlDoc) ours = cib_of(VMS, PROBED("a")), theirs = cib_of(VMS, STOPPED("a"));
    g_autoptr(xmlDoc) next = cib_of(VMS VM("d"), STOPPED("a")), patch = patch_of(theirs, next);
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(ours));
    assert_string_equal(io_cib_follow(tree, io_xml_root(patch)), "the local copy has the wrong digest");
}

static gboolean follows(guint from, guint to, const char *change)
{
    g_autofree char *text = g_strdup_printf("<diff format='2'><version><source admin_epoch='0' epoch='1' "
                                            "num_updates='%u'/><target admin_epoch='0' epoch='1' num_updates='%u'/>"
                                            "</version>%s</diff>",
        from, to, change);
    g_autoptr(xmlDoc) cib = cib_of(VMS, PROBED("a")), patch = parse(text);
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(cib));
    return io_cib_follow(tree, io_xml_root(patch)) == NULL;
}

static void a_patch_that_does_not_fit_has_the_cib_read_again(void **state)
{
    const char *removal = "<change operation='delete' path='/cib/status/node_state'/>";
    assert_true(follows(1, 2, removal));
    assert_false(follows(1, 1, removal)); /* the replacement when a host joins */
    assert_false(follows(0, 1, removal));
    assert_false(follows(2, 3, removal));
    assert_true(follows(1, 2, "<change operation='delete' path='/cib/gone'/>"));
    assert_false(follows(1, 2, "<change operation='delete' path='/cib'/>"));
    assert_false(follows(1, 2, "<change operation='create' path='/cib/gone' position='0'><x/></change>"));
    assert_false(follows(1, 2, "<change operation='modify' path=\"/cib/status[@id='\"/>"));
    assert_false(follows(1, 2, "<change operation='other' path='/cib'/>"));
}

/* Under a sanitizer the C library sees no allocation, and both figures are 0. */
static void a_thousand_probe_records_take_a_fraction_of_the_memory(void **state)
{
    g_autoptr(GString) histories = g_string_new(NULL);
    for (guint i = 0; i < 1000; i++)
        g_string_append_printf(histories, PROBED("vm%u"), i, i);
    gsize at_first = mallinfo2().uordblks;
    g_autoptr(xmlDoc) plain = cib_of("", histories->str);
    gsize with_plain = mallinfo2().uordblks;
    g_autoptr(IoCibTree) tree = io_cib_tree_new(io_xml_root(plain));
    assert_true((mallinfo2().uordblks - with_plain) * 4 <= with_plain - at_first);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_follows_the_states_of_a_real_cluster),
        cmocka_unit_test(idle_histories_are_text_and_all_others_elements),
        cmocka_unit_test(special_characters_have_pacemaker_s_digest),
        cmocka_unit_test(a_copy_that_differs_is_found_by_the_digest),
        cmocka_unit_test(a_patch_that_does_not_fit_has_the_cib_read_again),
        cmocka_unit_test(a_thousand_probe_records_take_a_fraction_of_the_memory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
