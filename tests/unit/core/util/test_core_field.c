/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/model/ha_group.h"
#include "agent/core/settings/ha_policy.h"

static void every_word_is_known_and_comes_back(void **state)
{
    g_autoptr(HaGroup) group = ha_group_new("g");
    for (const HaField *field = ha_group_fields; field->key; field++) {
        if (field->type != HA_FIELD_WORD)
            continue;
        g_auto(GStrv) words = ha_field_words(field);
        for (char **word = words; *word; word++) {
            assert_true(ha_field_set_word(field, group, *word));
            g_autofree char *text = ha_field_text(field, group);
            assert_string_equal(text, *word);
        }
        assert_false(ha_field_set_word(field, group, "colour"));
    }
}

static void changes_read_as_sentences(void **state)
{
    g_autoptr(HaGroup) from = ha_group_new("g"), to = ha_group_new("g");
    g_autofree char *nothing = ha_field_changes(ha_group_fields, from, to);
    assert_string_equal(nothing, "");
    to->tier = 1;
    to->evacuation = HA_EVACUATE_NEVER;
    g_ptr_array_add(to->after, g_strdup("db"));
    g_ptr_array_add(to->after, g_strdup("dns"));
    g_autofree char *text = ha_field_changes(ha_group_fields, from, to);
    assert_string_equal(text, "tier from 3 to 1, evacuation from live to never, after from none to db, dns");
    assert_false(ha_group_equal(from, to));
}

/* The tables know every member: what ha_group_equal sees, they see. */
static void policies(void **state)
{
    g_autoptr(HaPolicy) from = ha_policy_new("p"),
                        to = ha_policy_parse("p",
                            "bandwidth_mibps=1 downtime_ms=2 downtime_max_ms=3 deadline_s=4 auto_converge=0 like=fast "
                            "transport=zstd");
    g_autofree char *text = ha_field_changes(ha_policy_fields, from, to);
    assert_string_equal(text, "bandwidth_mibps from 0 to 1, downtime_ms from 0 to 2, downtime_max_ms from 0 to 3, "
                              "deadline_s from 0 to 4, auto_converge from yes to no, like from default to fast, "
                              "transport from plain to zstd");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_word_is_known_and_comes_back),
        cmocka_unit_test(changes_read_as_sentences),
        cmocka_unit_test(policies),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
