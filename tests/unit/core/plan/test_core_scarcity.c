/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Balancing in a cluster that is short as a whole: two hosts with 16 cores, of which the first is overloaded. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "agent/core/plan/ha_balance.h"

#define VMS_MAX 40U
#define STEP_S 30

typedef struct {
    guint n, node;
    double cores;
    guint tier;
    gboolean fixed;
} Vms;

/* Returns: (transfer full) the moves that the balancer makes after the load has lasted for @lasted_s. */
static char *moves_after(const Vms *vms, gint64 lasted_s)
{
    g_autoptr(HaProblem) problem = ha_problem_new(2, VMS_MAX);
    HaBalanceState state = {0};
    GString *text = g_string_new(NULL);
    problem->n_vms = 0;
    for (guint node = 0; node < 2; node++) {
        problem->nodes[node].cores = 16;
        problem->nodes[node].mem_mib = 65536;
    }
    for (; vms->n; vms++)
        for (guint i = 0; i < vms->n; i++)
            problem->vms[problem->n_vms++] = (HaSolveVm){.mem_mib = 1024,
                .cost = 1024,
                .load = (guint64)(vms->cores * 1e6),
                .variance = 1e-6,
                .node = vms->node,
                .nodes = HA_SOLVE_NONE,
                .apart = HA_SOLVE_NONE,
                .tier = vms->tier,
                .fixed = vms->fixed};
    for (gint64 now_s = STEP_S; now_s < lasted_s; now_s += STEP_S)
        ha_scarcity_learn(&state.trend, problem, now_s);
    g_auto(HaBalanceDecision) decision = ha_balance_decide(problem, HA_BALANCE_LEVEL_DEFAULT, NULL, &state, lasted_s);
    for (guint i = 0; decision.solution && i < decision.solution->moves->len; i++) {
        const HaSolveVm *vm = &problem->vms[g_array_index(decision.solution->moves, HaSolveMove, i).vm];
        g_string_append_printf(text, "%s%g/%u", i ? " " : "", (double)vm->load / 1e6, vm->tier);
    }
    return g_string_free(text, FALSE);
}

static void only_moves_that_clearly_pay_are_made(void **state)
{
    static const struct {
        Vms vms[5];
        gint64 lasted_s;
        const char *moves; /* CORES/TIER of each */
    } rows[] = {
        /* Small VMs are not shuffled into the gap that large ones leave, unless the peak is short. */
        {{{3, 0, 7, 3}, {2, 0, 0.5, 3}, {2, 1, 7.5, 3}}, 7200, ""},
        {{{3, 0, 7, 3}, {2, 0, 0.5, 3}, {2, 1, 7.5, 3}}, 600, "0.5/3 0.5/3"},
        /* Where all VMs are small, small moves are all there is. */
        {{{20, 0, 1, 3}, {14, 1, 1, 3}}, 7200, "1/3 1/3"},
        /* The room goes to the higher tier, although another VM would fill it better. */
        {{{1, 0, 4, 5}, {1, 0, 3, 1}, {4, 0, 4, 3, TRUE}, {3, 1, 4, 3}}, 7200, "3/1"},
        {{{1, 0, 4, 5}, {1, 0, 3, 1}, {4, 0, 4, 3, TRUE}, {1, 1, 4, 3}}, 7200, "4/5 3/1"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *moves = moves_after(rows[i].vms, rows[i].lasted_s);
        assert_string_equal(moves, rows[i].moves);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_moves_that_clearly_pay_are_made)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
