/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_route.h"

#include "agent/state/hk_routes.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static void moves_share_what_the_host_may_take(void **state)
{
    static const struct {
        guint64 own, host;
        guint moves;
        guint64 share;
    } rows[] = {
        {0, 0, 3, 0}, {50, 0, 3, 50}, {0, 100, 1, 100}, {0, 100, 0, 100},   /* its file is not there yet */
        {0, 100, 4, 25}, {50, 100, 4, 25}, {10, 100, 4, 10}, {0, 3, 10, 1}, /* 0 would be no limit */
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ra_route_share(rows[i].own, rows[i].host, rows[i].moves), rows[i].share);
}

static void a_move_ends_and_the_others_get_more(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("routeXXXXXX", NULL);
    g_autofree char *one = g_build_filename(dir, "vm1", NULL), *two = g_build_filename(dir, "vm2", NULL);
    RaRoute route = {.moves_dir = dir, .host_mibps = 100};

    assert_true(g_file_set_contents(one, "node2\n", -1, NULL) && g_file_set_contents(two, "node3\n", -1, NULL));
    assert_int_equal(ra_route_speed(&route), 50);
    g_unlink(two);
    assert_int_equal(ra_route_speed(&route), 100);
    g_unlink(one);
    g_rmdir(dir);
}

static void the_target_s_address_is_read(void **state)
{
    static const char text[] = "node1 10.0.5.1\nnode2 fd00:5::2\nnode22 10.0.5.22\nbroken\n\nnode3 \n";
    g_autofree char *two = hk_routes_find(text, "node2"), *more = hk_routes_find(text, "node22");

    assert_string_equal(two, "fd00:5::2");
    assert_string_equal(more, "10.0.5.22");
    assert_null(hk_routes_find(text, "node3"));
    assert_null(hk_routes_find(text, "node4"));
    assert_null(hk_routes_find(text, "broken"));
    assert_null(hk_routes_find(NULL, "node1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(moves_share_what_the_host_may_take),
        cmocka_unit_test(a_move_ends_and_the_others_get_more),
        cmocka_unit_test(the_target_s_address_is_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
