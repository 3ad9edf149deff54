/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A clock that is years off, or jumps: its host is named, and no stored time is misread for it. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/model/ha_clock.h"
#include "tests/unit/support/core_bench.h"

#define YEAR_S (365 * (gint64)86400)
#define NOW_S 1800000000

/* Hosts whose clocks are ahead by @off_s; node1 is this one. */
static HaView *view_with(guint n, const gint64 *off_s)
{
    HaView *view = fixture_new(n);
    view->own_unix_ms = (NOW_S + off_s[0]) * 1000;
    view->now_unix_ms = view->own_unix_ms;
    view->now_s = NOW_S + off_s[0];
    for (guint i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i + 1);
        HaReport *report = ha_report_new(name, i + 1);
        report->libvirt = HA_LIBVIRT_OK;
        report->time_s = NOW_S + off_s[i];
        ha_view_put_report(view, report);
    }
    view->now_unix_ms = ha_clock_now(view, view->own_unix_ms);
    view->now_s = view->now_unix_ms / 1000;
    return view;
}

static void most_hosts_know_the_time(void **state G_GNUC_UNUSED)
{
    static const struct {
        guint n;
        gint64 off_s[5], now_s;
        const char *named, *words;
    } rows[] = {
        {1, {-YEAR_S}, -YEAR_S, NULL, NULL},
        {2, {0, 9}, 0, NULL, NULL},
        {2, {0, -YEAR_S}, 0, "node2", "365 days behind the clock of node1"},
        {2, {0, YEAR_S}, 0, "node1", "365 days behind the clock of node2"},
        {3, {-2 * YEAR_S, 0, 1}, 0, "node1", "730 days behind the clocks of most hosts"},
        {3, {0, 3, 40}, 0, "node3", "40 s ahead of the clocks of most hosts"},
        {5, {YEAR_S, YEAR_S, 0, 0, 0}, 0, "node1", "365 days ahead"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaView) view = view_with(rows[i].n, rows[i].off_s);
        g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
        assert_int_equal(view->now_s, NOW_S + rows[i].now_s);
        assert_int_equal(concerns->len > 0, rows[i].named != NULL);
        if (!rows[i].named)
            continue;
        const HaFinding *concern = concerns->pdata[0];
        assert_string_equal(concern->subject, rows[i].named);
        assert_non_null(strstr(concern->text, rows[i].words));
    }
}

/* ---- a guest that has 280 s to shut down ---- */

static void step_clocked(Bench *bench, gint64 ahead_s, HaEvent event)
{
    g_ptr_array_set_size(bench->effects, 0);
    event.now_ms = bench->now_ms;
    event.now_s = bench->now_ms / 1000 + ahead_s;
    ha_core_step(bench->core, &event, bench->effects);
}

static Bench bench_asked(void)
{
    Bench bench = bench_leading();
    ask(&bench, HA_REQUEST_VM_STOP, NULL, "vm1");
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    ha_off_parse(((const HaChange *)write->changes->pdata[0])->value, &fixture_vm(bench.world, "vm1")->off);
    give_done(&bench, write->id, HA_DONE_OK);
    bench.world->config->epoch++;
    give_config(&bench);
    return bench;
}

static void a_jump_does_not_switch_a_guest_off(void **state G_GNUC_UNUSED)
{
    static const gint64 jumps_s[] = {3 * YEAR_S, 600, -600};
    for (guint i = 0; i < G_N_ELEMENTS(jumps_s); i++) {
        Bench bench = bench_asked();
        bench.now_ms += 9000;
        step_clocked(&bench, jumps_s[i], (HaEvent){.kind = HA_EVENT_TICK});
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
        bench.now_ms += HA_SHUTDOWN_DEFAULT_S * 1000; /* its time ends all the same */
        give_report(&bench, "node1");
        assert_non_null(effect(&bench, HA_EFFECT_CHANGE));
        bench_free(&bench);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(most_hosts_know_the_time), cmocka_unit_test(a_jump_does_not_switch_a_guest_off)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
