/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl vm start` requests a VM after those that its group waits for. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/commands/support/cli_start_order.h"

static void assert_order(const Hactl__View *view, const char *given, const char *wanted)
{
    g_auto(GStrv) vms = g_strsplit(given, " ", -1);
    g_autoptr(GArray) order = cli_start_order(view, vms, g_strv_length(vms));
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < order->len; i++)
        g_string_append_printf(text, "%s%s", i ? " " : "", vms[g_array_index(order, guint, i)]);
    assert_string_equal(text->str, wanted);
}

static void the_groups_decide_and_then_the_arguments(void **state G_GNUC_UNUSED)
{
    char *app = "app", *db = "db", *web = "web";
    Hactl__Group groups[] = {
        {.name = app, .n_after = 1, .after = &db}, {.name = db}, {.name = web, .n_after = 1, .after = &app}};
    Hactl__ViewVm vms[] = {{.name = "app1", .group = app}, {.name = "db1", .group = db}, {.name = "plain"},
        {.name = "web1", .group = web}, {.name = "web2", .group = web}};
    const Hactl__View view = {.n_groups = 3,
        .groups = (Hactl__Group *[]){&groups[2], &groups[0], &groups[1]},
        .n_vms = 5,
        .vms = (Hactl__ViewVm *[]){&vms[0], &vms[1], &vms[2], &vms[3], &vms[4]}};
    assert_order(&view, "web2 app1 plain web1 unknown db1", "plain unknown db1 app1 web2 web1");
    assert_order(&view, "web1 db1", "db1 web1");
    assert_order(NULL, "web1 db1", "web1 db1");
    groups[1] = (Hactl__Group){.name = db, .n_after = 1, .after = &web};
    assert_order(&view, "web1 plain", "plain web1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_groups_decide_and_then_the_arguments)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
