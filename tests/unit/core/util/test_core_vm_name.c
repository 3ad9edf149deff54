/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs' names, as libvirt takes them, and the ids that stand for them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_vm_name.h"

static void what_libvirt_takes_is_a_name(void **state)
{
    static const struct {
        const char *name;
        gboolean ok;
    } rows[] = {
        {"web1", TRUE}, {"101-web", TRUE}, {"Windows 10", TRUE}, {"B\xc3\x9cRO", TRUE}, {"web (2)", TRUE},
        {"c++:1", TRUE}, {"-x", TRUE}, {"...", TRUE}, {"", FALSE}, {NULL, FALSE}, {".", FALSE}, {"..", FALSE},
        {"a/b", FALSE}, {"a\nb", FALSE}, {"a\x7f", FALSE}, {"b\xfcro", FALSE}, /* latin-1 */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        if (ha_vm_name_check(rows[i].name) != rows[i].ok)
            fail_msg("row %zu: %s", i, rows[i].name);
    g_autofree char *longest = g_strnfill(HA_VM_NAME_MAX, 'a'), *longer = g_strnfill(HA_VM_NAME_MAX + 1, 'a');
    assert_true(ha_vm_name_check(longest));
    assert_false(ha_vm_name_check(longer));
}

static void each_character_that_no_id_has_is_written_by_its_number(void **state)
{
    static const struct {
        const char *name, *id;
    } rows[] = {
        {"web1", "web1"},
        {"a_x0020_b", "a_x0020_b"}, /* an id already: as released clusters have it */
        {"101-web", "_x0031_01-web"},
        {"Windows 10", "Windows_x0020_10"},
        {"B\xc3\xbcro-Server", "B_x00FC_ro-Server"},
        {"web (2)", "web_x0020__x0028_2_x0029_"},
        {"c++:1", "c_x002B__x002B__x003A_1"},
        {"my_vm 1", "my_vm_x0020_1"},
        {"a_x0020_b c", "a_x005F_x0020_b_x0020_c"}, /* not the id of "a b c" */
        {".a", "_x002E_a"},
        {"\xf0\x9f\x90\xa7", "_x1F427_"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *id = ha_vm_name_id(rows[i].name);
        assert_string_equal(id, rows[i].id);
        assert_string_equal(ha_vm_name_of(id, rows[i].name), rows[i].name);
    }
}

/* A parameter that somebody has changed gives no VM another's name. */
static void a_name_counts_beside_its_own_id_alone(void **state)
{
    assert_string_equal(ha_vm_name_of("web1", NULL), "web1");
    assert_string_equal(ha_vm_name_of("web1", "web2"), "web1");
    assert_string_equal(ha_vm_name_of("web1", "a/b"), "web1");
    assert_string_equal(ha_vm_name_of("Windows_x0020_10", NULL), "Windows_x0020_10");
    assert_string_equal(ha_vm_name_of("Windows_x0020_10", "Windows 11"), "Windows_x0020_10");
    assert_string_equal(ha_vm_name_of("Windows_x0020_10", "Windows 10"), "Windows 10");
}

/* Characters that are likely to be mistaken, by a generator of our own: the same names each time. */
static char *draw_name(guint32 *seed)
{
    static const char *const parts[] = {"_", "x", "_x", "0020", "_x0020_", "_x_", " ", "a", "Z", "9", ".", "-", "+",
        ":", "(", "'", "\"", "\\", "$", "#", "\xc3\xbc", "\xe6\xbc\xa2", "\xf0\x9f\x90\xa7"};
    GString *name = g_string_new(NULL);
    do {
        *seed = *seed * 1664525 + 1013904223;
        g_string_append(name, parts[(*seed >> 8) % G_N_ELEMENTS(parts)]);
    } while ((*seed >> 24) % 64 != 0 && name->len + 8 < HA_VM_NAME_MAX);
    return g_string_free(name, FALSE);
}

static void ids_are_ids_and_no_two_names_share_one(void **state)
{
    g_autoptr(GHashTable) names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    guint32 seed = 1;
    guint n_long = 0;
    for (guint i = 0; i < 20000; i++) {
        g_autofree char *name = draw_name(&seed), *id = NULL;
        if (!ha_vm_name_check(name))
            continue;
        id = ha_vm_name_id(name);
        assert_true(g_ascii_isalpha(*id) || *id == '_');
        assert_int_equal(strspn(id, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_.-"), strlen(id));
        assert_true(strlen(id) <= HA_VM_ID_MAX);
        assert_string_equal(ha_vm_name_of(id, name), name);
        n_long += strlen(id) == HA_VM_ID_MAX;
        if (ha_name_check(name))
            continue; /* may be what another is written as: the CIB has room for one of them */
        const char *other = g_hash_table_lookup(names, id);
        if (other && strcmp(other, name) != 0)
            fail_msg("%s is the id of \"%s\" and \"%s\"", id, other, name);
        g_hash_table_replace(names, g_steal_pointer(&id), g_steal_pointer(&name));
    }
    assert_true(n_long > 100 && g_hash_table_size(names) > 5000);
}

static void names_are_typed_and_listed_so_that_a_shell_reads_them(void **state)
{
    static const struct {
        const char *name, *typed;
    } rows[] = {{"web1", "web1"}, {"101-web", "101-web"}, {"Windows 10", "\"Windows 10\""}, {"web (2)", "\"web (2)\""},
        {"b\xc3\xbcro", "b\xc3\xbcro"}, {"cost $5", "'cost $5'"}, {"it's", "\"it's\""}, {"#1", "\"#1\""}};
    g_autoptr(GString) list = g_string_new(NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *typed = ha_vm_name_typed(rows[i].name);
        assert_string_equal(typed, rows[i].typed);
        ha_vm_name_list_add(list, rows[i].name);
    }
    g_auto(GStrv) names = ha_vm_name_list_read(list->str);
    assert_int_equal(g_strv_length(names), G_N_ELEMENTS(rows));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_string_equal(names[i], rows[i].name);

    static const char *const none[] = {NULL, "", " ", "\"open"};
    for (gsize i = 0; i < G_N_ELEMENTS(none); i++) {
        g_auto(GStrv) empty = ha_vm_name_list_read(none[i]);
        assert_non_null(empty);
        assert_null(empty[0]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_libvirt_takes_is_a_name),
        cmocka_unit_test(each_character_that_no_id_has_is_written_by_its_number),
        cmocka_unit_test(a_name_counts_beside_its_own_id_alone),
        cmocka_unit_test(ids_are_ids_and_no_two_names_share_one),
        cmocka_unit_test(names_are_typed_and_listed_so_that_a_shell_reads_them),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
