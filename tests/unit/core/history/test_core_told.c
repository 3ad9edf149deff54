/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events say who changed what, from what to what. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/core/history/ha_note_query.h"
#include "agent/core/model/ha_group.h"

static void long_changes_are_counted(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(parts, g_strdup("tier 3 -> 2"));
    g_ptr_array_add(parts, g_strdup("prefer node2 -> none"));
    g_autofree char *two = ha_note_join(parts);
    assert_string_equal(two, "tier 3 -> 2, prefer node2 -> none");
    for (guint i = 0; i < 100; i++)
        g_ptr_array_add(parts, g_strdup("disk none -> /srv/image"));
    g_autofree char *many = ha_note_join(parts);
    assert_in_range(strlen(many), 100, 260);
    assert_non_null(strstr(many, " and 9"));
    assert_non_null(strstr(many, " more"));
}

static void a_groups_change_has_both_values(void **state)
{
    (void)state;
    g_autoptr(HaGroup) old = ha_group_new("web"), now = ha_group_new("web");
    now->tier = 2;
    g_ptr_array_add(old->prefer, g_strdup("node2"));
    g_autoptr(GPtrArray) parts = ha_field_parts(ha_group_fields, old, now);
    assert_int_equal(parts->len, 2);
    assert_string_equal(parts->pdata[0], "tier 3 -> 2");
    assert_string_equal(parts->pdata[1], "prefer node2 -> none");
}

static void an_event_is_about_whom_it_names(void **state)
{
    (void)state;
    g_autoptr(HaNote) group = ha_note_new(HA_NOTE_GROUP), lost = ha_note_new(HA_NOTE_FAILOVER_BEGUN);
    ha_note_changed(group, "groups.web", g_strdup("tier 3 -> 2"));
    ha_note_changed(group, "vms.db1", g_strdup("group default -> web"));
    lost->node = g_strdup("node3");
    lost->text = g_strdup("app1 app2");
    assert_true(ha_note_is_about(group, "web"));
    assert_true(ha_note_is_about(group, "db1"));
    assert_false(ha_note_is_about(group, "db"));
    assert_false(ha_note_is_about(group, "we"));
    assert_true(ha_note_is_about(lost, "node3"));
    assert_true(ha_note_is_about(lost, "app2"));
    assert_false(ha_note_is_about(lost, "app"));
}

static void a_reboot_after_a_move_reads_well(void **state)
{
    (void)state;
    g_autoptr(HaNote) note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup("app1");
    note->node = g_strdup("node2");
    note->text = g_strdup("rebooted itself 0.1 s after its move to node2");
    g_autofree char *sentence = ha_note_sentence(note);
    assert_string_equal(sentence, "app1 rebooted itself 0.1 s after its move to node2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(long_changes_are_counted),
        cmocka_unit_test(a_groups_change_has_both_values),
        cmocka_unit_test(an_event_is_about_whom_it_names),
        cmocka_unit_test(a_reboot_after_a_move_reads_well),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
