/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What endangers a host's VMs is an event, once, and only when it lasts. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/rules/ha_restart.h"
#include "agent/core/rules/ha_concern.h"
#include "tests/unit/support/core_bench.h"

/* node2's clock is a year ahead for @lasting_ms. Returns: how many events tell it. */
static guint told(Bench *bench, gint64 lasting_ms)
{
    guint n = 0;
    for (gint64 end_ms = bench->now_ms + lasting_ms; bench->now_ms < end_ms; bench->now_ms += 5000) {
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            fixture_report(bench->world, name)->time_s = bench->now_ms / 1000 + (i == 2 ? 365 * 86400 : 0);
            give_report(bench, name);
            n += notes_of(bench, HA_NOTE_NODE_STATE);
        }
    }
    return n;
}

static void a_lasting_error_is_told_once(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    assert_int_equal(told(&bench, HA_CONCERN_LASTING_MS / 2), 0);
    assert_int_equal(told(&bench, HA_CONCERN_LASTING_MS), 1);
    assert_int_equal(told(&bench, 2 * HA_CONCERN_LASTING_MS), 0);
    const GPtrArray *notes = ha_core_notes(bench.core);
    const HaNote *last = notes->pdata[notes->len - 1];
    assert_string_equal(last->node, "node2");
    assert_non_null(strstr(last->text, "365 days ahead"));
    bench_free(&bench);
}

static guint alarms(Bench *bench, gint64 lasting_ms)
{
    guint n = 0;
    for (gint64 end_ms = bench->now_ms + lasting_ms; bench->now_ms < end_ms; bench->now_ms += 5000) {
        for (guint i = 1; i <= 3; i++) {
            g_autofree char *name = g_strdup_printf("node%u", i);
            give_report(bench, name);
            n += notes_of(bench, HA_NOTE_ALARM);
        }
    }
    return n;
}

static void a_stale_definition_is_critical_and_raises_one_alarm(void **state G_GNUC_UNUSED)
{
    Bench bench = bench_leading();
    const HaView *view = ha_core_view(bench.core);
    g_autofree char *node = g_strdup(ha_view_where(view, "vm1").node);
    GPtrArray *facts = fixture_report(bench.world, node)->facts;
    assert_int_equal(alarms(&bench, 20000), 0);

    g_ptr_array_add(facts, ha_fact_new(HA_GROUND_STALE, "vm1", "vda=/srv/top.qcow2 (cause: the VM is being moved)", 0));
    ha_facts_sort(facts);
    assert_int_equal(alarms(&bench, HA_CONCERN_LOOK_MS + 5000), 1);
    const GPtrArray *notes = ha_core_notes(bench.core);
    const HaNote *last = notes->pdata[notes->len - 1];
    assert_string_equal(last->vm, "vm1");
    assert_non_null(strstr(last->text, "vda=/srv/top.qcow2"));
    assert_non_null(strstr(last->text, "the VM is being moved"));
    assert_int_equal(alarms(&bench, 60000), 0);

    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    assert_int_not_equal(concerns->len, 0);
    assert_string_equal(((const HaFinding *)concerns->pdata[0])->id, HA_GROUND_STALE);
    assert_int_equal(((const HaFinding *)concerns->pdata[0])->severity, HA_FINDING_ERROR);
    g_autofree char *refusal = ha_restart_refusal(view, ha_config_find_vm(view->config, "vm1"), TRUE);
    assert_non_null(strstr(refusal, "outdated disk images"));
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_lasting_error_is_told_once),
        cmocka_unit_test(a_stale_definition_is_critical_and_raises_one_alarm)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
