/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VMs that have moved, and whose network does not know it. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "tests/unit/support/core_fixture.h"

static guint concerns_after(gint64 seconds, const char *runs_on, char **ret_text)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", runs_on, 1024);
    HaReport *left = fixture_report(view, "node1");
    left->time_s = 1760000000 + seconds;
    g_ptr_array_add(left->facts, ha_fact_new(HA_REACH, "web1", "br0", 1760000000));
    ha_facts_sort(left->facts);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    if (concerns->len && ret_text) {
        const HaFinding *concern = concerns->pdata[0];
        *ret_text = g_strdup_printf("%s: %s -> %s", concern->subject, concern->text, concern->remedy);
    }
    return concerns->len;
}

static void it_is_told_when_announcing_did_not_help(void **state G_GNUC_UNUSED)
{
    g_autofree char *text = NULL;
    assert_int_equal(concerns_after(HA_REACH_PATIENCE_S - 1, "node2", NULL), 0);
    assert_int_equal(concerns_after(HA_REACH_PATIENCE_S, "node2", &text), 1);
    assert_non_null(strstr(text, "web1: may be unreachable since it migrated to node2: br0 on the source host node1"));
    assert_non_null(strstr(text, "announce_self"));
    assert_int_equal(concerns_after(HA_REACH_PATIENCE_S, "node1", NULL), 0); /* it has come back */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_told_when_announcing_did_not_help),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
