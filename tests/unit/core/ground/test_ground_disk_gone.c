/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A VM whose image was deleted under it stays where it is, and everybody is told. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "tests/unit/support/core_fixture.h"

static void it_stays_and_is_told(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    fixture_add(view, "web2", "node1", 1024);
    g_ptr_array_add(fixture_report(view, "node1")->facts,
        ha_fact_new(HA_GROUND_GONE, "web1", "its disk /srv/a.img was deleted; mv /srv/b /srv/a", 1));
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_equal(concerns->len, 1);
    const HaFinding *concern = concerns->pdata[0];
    assert_int_equal(concern->severity, HA_FINDING_ERROR);
    assert_string_equal(concern->subject, "web1");
    assert_string_equal(
        concern->text, "its disk /srv/a.img was deleted, so the data that the VM writes will be lost when it stops");
    assert_string_equal(concern->remedy, "on node1: mv /srv/b /srv/a");
    g_autofree char *why = ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "web1"));
    assert_string_equal(why, "its disk /srv/a.img was deleted, so the VM would not find its data on another host");
    assert_null(ha_ground_forbids(view, fixture_report(view, "node1"), fixture_needs(view, "web1")));
    assert_null(ha_ground_forbids(view, fixture_report(view, "node2"), fixture_needs(view, "web2")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_stays_and_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
