/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two VMs with one MAC address: told when the second comes, and as long as it is so. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_mac.h"
#include "tests/unit/support/core_fixture.h"

#define MAC "52:54:00:00:00:01"

static guint count(const HaView *view, const char *part)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    guint n = 0;
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        n += strcmp(concern->id, "mac") == 0 && strstr(concern->text, part);
    }
    return n;
}

static void a_copied_card_is_told(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    fixture_add(view, "vm2", "node2", 512);
    g_ptr_array_add(fixture_needs(view, "vm1")->macs, g_strdup(MAC));
    g_ptr_array_add(fixture_needs(view, "vm1")->macs, g_strdup(MAC)); /* a <teaming> partner */
    assert_int_equal(count(view, ""), 0);

    g_autoptr(HaNeeds) copy = ha_needs_new();
    copy->name = g_strdup("vm3");
    g_ptr_array_add(copy->macs, g_strdup(MAC));
    g_autofree char *warning = ha_mac_warning(view, copy, NULL);
    assert_non_null(strstr(warning, "vm3 has the same MAC address as vm1 (" MAC ")"));
    assert_null(ha_mac_warning(view, copy, copy));

    g_ptr_array_add(fixture_needs(view, "vm2")->macs, g_strdup(MAC));
    assert_int_equal(count(view, MAC ") as vm2"), 1);
    assert_int_equal(count(view, ""), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_copied_card_is_told)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
