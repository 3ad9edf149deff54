/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/io/storage/io_fence_round.h"

#define DEVICES_MAX 30U
#define LOOK_S 60
#define DAY_S 86400

static void order(void **state)
{
    static const struct {
        IoFenceTry devices[3];
        guint offset;
        const char *due;
    } rows[] = {
        {{{IO_FENCE_UNTRIED, 0}, {IO_FENCE_UNTRIED, 0}, {IO_FENCE_UNTRIED, 0}}, 0, "012"},
        {{{IO_FENCE_UNTRIED, 0}, {IO_FENCE_UNTRIED, 0}, {IO_FENCE_UNTRIED, 0}}, 5, "201"},
        {{{IO_FENCE_FAILED, 60}, {IO_FENCE_UNTRIED, 0}, {IO_FENCE_FAILED, 120}}, 0, "120"},
        {{{IO_FENCE_FAILED, 60}, {IO_FENCE_WORKS, 900}, {IO_FENCE_WORKS, 901}}, 0, "20"},
        {{{IO_FENCE_WORKS, 899}, {IO_FENCE_WORKS, 899}, {IO_FENCE_WORKS, 899}}, 0, ""},
        {{{IO_FENCE_WORKS, 60}, {IO_FENCE_WORKS, 960}, {IO_FENCE_WORKS, 960}}, 0, ""},
        {{{IO_FENCE_WORKS, 60}, {IO_FENCE_WORKS, 1800}, {IO_FENCE_WORKS, 960}}, 0, "1"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GArray) due = io_fence_round(rows[i].devices, 3, rows[i].offset);
        g_autoptr(GString) text = g_string_new(NULL);
        for (guint k = 0; k < due->len; k++)
            g_string_append_printf(text, "%u", g_array_index(due, guint, k));
        assert_string_equal(text->str, rows[i].due);
    }
}

static void logins_of_a_host_do_not_grow_with_the_cluster(void **state)
{
    for (guint n = 0; n <= DEVICES_MAX; n++) {
        IoFenceTry devices[DEVICES_MAX] = {0};
        guint logins = 0;
        for (guint now_s = 0; now_s < DAY_S; now_s += LOOK_S) {
            g_autoptr(GArray) due = io_fence_round(devices, n, 7);
            logins += due->len;
            for (guint i = 0; i < due->len; i++)
                devices[g_array_index(due, guint, i)] = (IoFenceTry){IO_FENCE_WORKS, 0};
            for (guint i = 0; i < n; i++) {
                assert_true(devices[i].age_s < IO_FENCE_AGAIN_S + (gint64)n * IO_FENCE_APART_S);
                devices[i].age_s += LOOK_S;
            }
        }
        assert_in_range(logins, n, n + DAY_S / IO_FENCE_APART_S);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(order),
        cmocka_unit_test(logins_of_a_host_do_not_grow_with_the_cluster),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
