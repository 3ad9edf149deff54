/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"
#include "tests/unit/support/core_fixture.h"

static void only_a_vm_that_pacemaker_has_as_stopped_is_reported(void **state)
{
    for (guint bits = 0; bits < 8; bits++) {
        g_autoptr(HaView) view = fixture_new(2);
        fixture_add(view, "vm1", "node1", 512)->wanted_running = (bits & 1) != 0;
        fixture_place(view, "vm1", "node1")->active = (bits & 2) != 0;
        fixture_place(view, "vm1", "node1")->pending = bits & 4 ? HA_OP_STOP : HA_OP_NONE;
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(concerns->len, bits == 0);
        if (bits == 0)
            assert_string_equal(((const HaFinding *)concerns->pdata[0])->id, "vm-unprotected");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_vm_that_pacemaker_has_as_stopped_is_reported)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
