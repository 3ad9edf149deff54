/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/util/ha_nearest.h"
#include "agent/core/util/ha_unknown.h"

static void distances(void **state)
{
    static const struct {
        const char *typed, *known;
        guint distance;
    } rows[] = {
        {"", "", 0},
        {"drain", "drain", 0},
        {"drian", "drain", 2},
        {"", "abc", 3},
        {"abc", "", 3},
        {"only-on", "only_on", 1},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ha_word_distance(rows[i].typed, rows[i].known), rows[i].distance);
}

static void the_nearest_and_the_first(void **state)
{
    static const char *const words[] = {"tier", "restarts", "ready", "ready_port", NULL};
    assert_string_equal(ha_nearest("teir", words), "tier");
    assert_string_equal(ha_nearest("redy", words), "ready");
    assert_string_equal(ha_nearest("ready-port", words), "ready_port");
    assert_null(ha_nearest("colour", words));
    assert_null(ha_nearest("x", (const char *const[]){"a_word_that_is_longer_than_any_known_word", NULL}));
}

static void names_that_nothing_has(void **state)
{
    static const struct {
        const char *typed, *text;
    } rows[] = {
        {"databse1", "no VM named databse1; did you mean database1? Run 'hactl vm list' to see the VMs"},
        {"wbserver", "no VM named wbserver; did you mean webserver? Run 'hactl vm list' to see the VMs"},
        {"database2", "no VM named database2; run 'hactl vm list' to see the VMs"}, /* another one, that is gone */
        {"db", "no VM named db; run 'hactl vm list' to see the VMs"},
        {"vm1\xc2\xa0",
            "no VM named vm1\xc2\xa0, which contains a no-break space (U+00A0); "
            "did you mean vm1? Run 'hactl vm list' to see the VMs"},
        {"v\xe2\x80\x8bm1",
            "no VM named v\xe2\x80\x8bm1, which contains a zero-width space (U+200B); "
            "did you mean vm1? Run 'hactl vm list' to see the VMs"},
        {" vm1", "no VM named  vm1; did you mean vm1? Run 'hactl vm list' to see the VMs"},
    };
    static const char *const known[] = {"database1", "vm1", "webserver"};
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (gsize i = 0; i < G_N_ELEMENTS(known); i++)
        g_ptr_array_add(names, (char *)known[i]);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *text = ha_unknown_text("VM", "vm", rows[i].typed, names);
        assert_string_equal(text, rows[i].text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(distances),
        cmocka_unit_test(the_nearest_and_the_first),
        cmocka_unit_test(names_that_nothing_has),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
