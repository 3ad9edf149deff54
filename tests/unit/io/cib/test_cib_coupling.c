/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The couplings that an admin's constraints give the VM a (agent/io/cib/io_cib_coupling.h). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "agent/core/model/ha_config.h"
#include "agent/io/cib/io_cib_coupling.h"
#include "agent/io/cib/io_cib_location.h"
#include "agent/local/io_cib_xml.h"

#define PRIMITIVE(id, meta) "<primitive id='" id "'><meta_attributes><nvpair " meta "/></meta_attributes></primitive>"
#define RUNS(id)                                                                                                       \
    "<lrm_resource id='" id "'><lrm_rsc_op id='" id "_last_0' operation='start' call-id='5' rc-code='0' "              \
    "op-status='0' interval='0' transition-key='1:1:0:x'/></lrm_resource>"
#define REF(id) "<resource_ref id='" id "'/>"
#define SET(attributes, refs) "<resource_set " attributes ">" refs "</resource_set>"
#define SETS(score, sets) "<rsc_colocation id='c' score='" score "'>" sets "</rsc_colocation>"
#define ORDER(attributes, sets) "<rsc_order id='o' " attributes ">" sets "</rsc_order>"
#define PAIR(id, rsc, with, score) "<rsc_colocation id='" id "' rsc='" rsc "' with-rsc='" with "' score='" score "'/>"
#define WITH(rsc, with) PAIR("c", rsc, with, "INFINITY")
#define LOCATE(rsc, score) "<rsc_location id='l' rsc='" rsc "' node='node1' score='" score "'/>"
#define LOOSE "sequential='false'"

/* clang-format off */
static const char CIB[] =
    "<cib><configuration><resources><template id='base'/><primitive id='b' template='base'/>"
    "<primitive id='ip'/><primitive id='fs'/><primitive id='stopped'/>"
    PRIMITIVE("unmanaged", "name='is-managed' value='false'")
    PRIMITIVE("sticky", "name='resource-stickiness' value='INFINITY'")
    PRIMITIVE("minor", "name='critical' value='false'")
    "<group id='group'><primitive id='one'/><primitive id='two'/></group>"
    "<clone id='clone'><primitive id='instance'/></clone></resources>"
    "<constraints>%s</constraints>"
    "<tags><tag id='ab'><obj_ref id='a'/><obj_ref id='b'/></tag><tag id='cd'><obj_ref id='c'/><obj_ref id='d'/></tag>"
    "</tags></configuration><status><node_state uname='node1'><lrm><lrm_resources>"
    RUNS("ip") RUNS("fs") RUNS("unmanaged") RUNS("sticky") RUNS("minor") RUNS("one") RUNS("two") RUNS("instance")
    "</lrm_resources></lrm></node_state></status></cib>";
/* clang-format on */

typedef struct {
    const char *constraints, *expected;
} Row;

static void describe(const HaConfigVm *vm, GString *text)
{
    static const char *const kinds[] = {[HA_COUPLING_WITH] = "with",
        [HA_COUPLING_APART] = "apart",
        [HA_COUPLING_AFTER] = "after",
        [HA_COUPLING_ON_TOP] = "on",
        [HA_COUPLING_WITH_RESOURCE] = "with",
        [HA_COUPLING_APART_RESOURCE] = "apart"};

    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *it = vm->couplings->pdata[i];
        g_string_append_printf(text, "%s%s %s %s%s%s%s%s", i ? ", " : "", it->constraint, kinds[it->kind], it->other,
            it->banned && it->banned->len ? " banned" : "", it->tied && it->tied->len ? " tied" : "",
            it->unmanaged ? " fixed" : "", it->sticky ? " fixed" : "");
        if (it->restarts)
            g_string_append_printf(text, " restarts %s", it->restarts);
    }
    if (vm->banned->len)
        g_string_append(text, "banned");
    if (vm->couplings->len && !vm->coupled)
        g_string_append(text, ", but the mover may migrate it");
}

static void check(const Row *rows, gsize n)
{
    static const char *const names[] = {"a", "b", "c", "d"};

    for (gsize i = 0; i < n; i++) {
        g_autofree char *xml = g_strdup_printf(CIB, rows[i].constraints);
        g_autoptr(xmlDoc) cib = io_xml_parse_whole(xml);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GHashTable) vms =
            g_hash_table_new_full(g_str_hash, g_str_equal, NULL, (GDestroyNotify)ha_config_vm_free);
        assert_non_null(cib);
        for (gsize j = 0; j < G_N_ELEMENTS(names); j++) {
            HaConfigVm *vm = ha_config_vm_new(names[j]);
            vm->wanted_running = TRUE;
            g_hash_table_insert(vms, vm->name, vm);
        }
        io_cib_location_decode(io_xml_root(cib), vms);
        io_cib_coupling_decode(io_xml_root(cib), vms);
        describe(g_hash_table_lookup(vms, "a"), text);
        if (!g_str_equal(text->str, rows[i].expected))
            fail_msg("%s: \"%s\", not \"%s\"", rows[i].constraints, text->str, rows[i].expected);
    }
}

static void colocation_sets_and_tags_become_pairs(void **state)
{
    static const Row rows[] = {
        {SETS("INFINITY", SET("", REF("a") REF("b") REF("c"))), "c with b, c with c"},
        {SETS("INFINITY", SET(LOOSE, REF("a") REF("b"))), ""},
        {SETS("100", SET("", REF("a") REF("b"))), ""},
        {SETS("100", SET("score='INFINITY'", REF("a") REF("b")) SET("", REF("c"))), "c with b"},
        {SETS("INFINITY", SET("score='100'", REF("a") REF("b"))), ""},
        {SETS("-INFINITY", SET("", REF("a") REF("cd"))), "c apart c, c apart d"},
        {SETS("-INFINITY", SET("", REF("a") REF("b")) SET("", REF("c") REF("d"))), "c apart b, c apart d"},
        {SETS("-INFINITY", SET("", REF("b") REF("a")) SET("", REF("c") REF("d"))), "c apart b"},
        {SETS("-INFINITY", SET(LOOSE, REF("ab")) SET(LOOSE, REF("cd"))), "c apart c, c apart d"},
        {SETS("0", SET("id='s'", REF("ab"))) SETS("INFINITY", SET("id-ref='s'", "")), "c with b"},
        {WITH("ab", "c"), "c with c, c with b"},
        {WITH("a", "base"), "c with b"},
        {PAIR("c", "a", "cd", "-INFINITY"), "c apart c, c apart d"},
        {WITH("ab", "cd"), ""},
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void order_sets_and_tags_become_pairs(void **state)
{
    static const Row rows[] = {
        {ORDER("", SET("", REF("fs") REF("ip") REF("a"))), "o after ip, o after fs"},
        {ORDER("", SET("", REF("ip") REF("b") REF("a") REF("fs"))), "o after ip"},
        {ORDER("", SET(LOOSE, REF("ip") REF("a"))), ""},
        {ORDER("", SET("action='stop'", REF("ip") REF("a"))), ""},
        {ORDER("kind='Optional'", SET("", REF("ip") REF("a"))), ""},
        {ORDER("kind='Optional'", SET("kind='Mandatory'", REF("ip") REF("a"))), "o after ip"},
        {ORDER("symmetrical='false'", SET("", REF("ip") REF("a"))), ""},
        {ORDER("", SET(LOOSE, REF("fs") REF("ip")) SET(LOOSE, REF("ab"))), "o after fs, o after ip"},
        {ORDER("", SET(LOOSE " require-all='false'", REF("fs") REF("ip")) SET("", REF("a"))), ""},
        {ORDER("first='ip' then='ab'", ""), "o after ip"},
        {ORDER("first='clone' then='ab'", ""), ""},
        {ORDER("", SET("", REF("ip") REF("a"))) SETS("INFINITY", SET("", REF("ip") REF("a"))), "o on ip, c with ip"},
        {ORDER("first='minor' then='a'", "") WITH("minor", "a"), "o on minor"},
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void a_location_set_has_its_own_score_and_role(void **state)
{
    static const Row rows[] = {
        {"<rsc_location id='l' node='node1' score='9'>" SET("score='-INFINITY'", REF("ab")) "</rsc_location>",
            "banned"},
        {"<rsc_location id='l' node='node1' score='-INFINITY'>" SET("score='9'", REF("a")) "</rsc_location>", ""},
        {"<rsc_location id='l' node='node1' score='-INFINITY'>" SET("role='Promoted'", REF("a")) "</rsc_location>", ""},
        {LOCATE("ab", "-INFINITY"), "banned"},
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void what_holds_a_colocated_resource_is_read(void **state)
{
    static const Row rows[] = {
        {WITH("a", "ip") LOCATE("ip", "-INFINITY"), "c with ip banned"},
        {WITH("ip", "a") LOCATE("ip", "INFINITY"), "c with ip tied"},
        {WITH("a", "unmanaged"), "c with unmanaged fixed"},
        {WITH("sticky", "a"), "c with sticky fixed"},
        {WITH("stopped", "a") LOCATE("stopped", "-INFINITY"), ""},
        {WITH("minor", "a") LOCATE("minor", "-INFINITY"), ""},
        {WITH("a", "ip") PAIR("d", "fs", "ip", "INFINITY") LOCATE("fs", "-INFINITY"), "c with ip, c with fs banned"},
        {WITH("a", "one") LOCATE("two", "-INFINITY"), "c with one, c with group, c with two banned"},
        {WITH("ab", "clone") LOCATE("clone", "-INFINITY"), "c with clone banned"},
        {PAIR("c", "ip", "a", "-INFINITY") LOCATE("ip", "INFINITY"), "c apart ip tied"},
        {PAIR("c", "a", "ip", "-INFINITY") LOCATE("ip", "INFINITY"), "c apart ip"},
        {PAIR("c", "a", "unmanaged", "-INFINITY"), "c apart unmanaged fixed"},
    };
    check(rows, G_N_ELEMENTS(rows));
}

static void the_vm_that_a_move_of_the_resource_restarts_is_read(void **state)
{
    static const Row rows[] = {
        {WITH("a", "ip") ORDER("first='ip' then='b'", ""), "c with ip restarts b"},
        {WITH("minor", "a") ORDER("first='minor' then='b'", ""), "c with minor restarts b"},
        {WITH("a", "ip") PAIR("d", "minor", "ip", "INFINITY") ORDER("first='minor' then='b'", ""),
            "c with ip restarts b"},
        {WITH("ab", "ip") ORDER("first='ip' then='b'", ""), "c with ip, c with b"},
        {WITH("a", "ip") ORDER("first='fs' then='b'", ""), "c with ip"},
        {PAIR("c", "ip", "a", "-INFINITY") ORDER("first='ip' then='a'", ""), "o after ip, c apart ip restarts a"},
    };
    check(rows, G_N_ELEMENTS(rows));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(colocation_sets_and_tags_become_pairs),
        cmocka_unit_test(order_sets_and_tags_become_pairs),
        cmocka_unit_test(a_location_set_has_its_own_score_and_role),
        cmocka_unit_test(what_holds_a_colocated_resource_is_read),
        cmocka_unit_test(the_vm_that_a_move_of_the_resource_restarts_is_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
