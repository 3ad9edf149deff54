/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_route.h"

#include "agent/state/hk_routes.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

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
        cmocka_unit_test(the_target_s_address_is_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
