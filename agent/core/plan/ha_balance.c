/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_balance.h"

#include <string.h>

#include "agent/core/plan/ha_contention.h"
#include "agent/core/plan/ha_even.h"

#define FULL_PERMILLE 900u /* of its cores: from here on VMs wait for each other */

static const HaBalanceLevel levels[HA_BALANCE_LEVEL_MAX + 1] = {
    [1] = {"conservative", 2000, 1500, 900, 2, 4 * 3600, 20000},
    [2] = {"cautious", 1600, 1300, 300, 3, 2 * 3600, 8000},
    [3] = {"moderate", 1400, 1200, 0, 8, 3600, 2000},
    [4] = {"active", 1250, 1150, 0, 12, 1800, 1400},
    [5] = {"aggressive", 1150, 1080, 0, 16, 900, 1200},
};

const HaBalanceLevel *ha_balance_level(guint level)
{
    g_assert(level >= HA_BALANCE_LEVEL_MIN && level <= HA_BALANCE_LEVEL_MAX);
    return &levels[level];
}

/* How the load lies after @solution's moves. */
static HaSolveLoad load_after(const HaProblem *problem, const HaSolution *solution)
{
    g_autofree HaSolveVm *vms = g_memdup2(problem->vms, (problem->n_vms + 1) * sizeof *vms);
    HaProblem afterwards = *problem;
    afterwards.vms = vms;
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        vms[move->vm].node = move->to;
    }
    return ha_problem_load(&afterwards);
}

/* ---- the decision ---- */

/* How far an admin's request levels. Where the mean is high, the busiest node is full before it is far above it: there
 * it is levelled further. */
static guint32 target_for(const HaSolveLoad *load, const HaBalanceLevel *level)
{
    return load->busiest_permille < FULL_PERMILLE ? level->target_permille : (1000 + level->target_permille) / 2;
}

/* @permille: of the mean. */
static gboolean above(const HaSolveLoad *load, guint32 permille)
{
    return (guint64)load->busiest_permille * 1000 > (guint64)load->mean_permille * permille;
}

/* The lowest target that can be reached at all is taken where the level's own can't: better half than nothing. */
static HaSolution *solve(const HaProblem *problem, guint32 target_permille, const HaSolveLoad *load)
{
    guint32 have = load->mean_permille ? (guint32)((guint64)load->busiest_permille * 1000 / load->mean_permille) : 1000;
    HaSolution *solution = NULL;
    for (guint32 target = target_permille; target < have; target += (have - target + 3) / 4 + 10) {
        ha_solution_free(solution);
        solution = ha_even_cpu(problem, target);
        if (solution->reached && solution->moves->len)
            return solution;
    }
    if (solution)
        g_array_set_size(solution->moves, 0);
    return solution;
}

/* What the search found, for the decision. */
static HaBalanceVerdict judge(const HaProblem *problem, const HaBalanceLevel *level, const HaScarcityTrend *trend,
    HaBalanceDecision *decision)
{
    HaRelieveTerms terms = {.worth_permille = level->worth_permille, .moves_max = level->moves_max, .trend = *trend};
    HaRelief relief = ha_relieve(problem, &terms);
    decision->solution = relief.solution;
    decision->gain_core_s = relief.gain_core_s;
    decision->cost_core_s = relief.cost_core_s;
    decision->scarce = relief.scarce;
    if (!relief.solution->moves->len)
        return relief.gain_core_s ? HA_BALANCE_NOT_WORTH : HA_BALANCE_NO_WAY;
    decision->shortage = relief.shortage;
    decision->after = load_after(problem, relief.solution);
    return HA_BALANCE_MOVES;
}

/* Is it too early, or the wrong hour? Sets the verdict if so. */
static gboolean must_wait(
    HaBalanceDecision *decision, const HaBalanceLevel *level, const HaQuiet *quiet, gint64 *since_s, gint64 now_s)
{
    if (!*since_s || *since_s > now_s) /* the clock may have been set back */
        *since_s = now_s;
    decision->wait_s = MAX(*since_s + level->lasting_s - now_s, 0);
    if (decision->wait_s || (quiet && ha_quiet_now(quiet, now_s))) {
        decision->verdict = decision->wait_s ? HA_BALANCE_WAITS : HA_BALANCE_QUIET;
        return TRUE;
    }
    *since_s = now_s; /* whatever comes of it: the next decision waits again */
    return FALSE;
}

HaBalanceDecision ha_balance_decide(
    const HaProblem *problem, guint level_number, const HaQuiet *quiet, HaBalanceState *state, gint64 now_s)
{
    const HaBalanceLevel *level = ha_balance_level(level_number);
    HaBalanceDecision decision = {.before = ha_problem_load(problem), .shortage = ha_relieve_worst(problem)};
    decision.after = decision.before;
    ha_scarcity_learn(&state->trend, problem, now_s);
    if (decision.shortage.lost_core_s * 1000 <= ha_contention_cost(1024) * level->worth_permille) {
        state->since_s = 0;
        decision.shortage = (HaShortage){0};
        decision.verdict =
            above(&decision.before, level->trigger_permille) ? HA_BALANCE_NOT_BUSY : HA_BALANCE_LEVEL_ENOUGH;
    } else if (!must_wait(&decision, level, quiet, &state->since_s, now_s)) {
        decision.verdict = judge(problem, level, &state->trend, &decision);
    }
    return decision;
}

static HaBalanceDecision memory_as_it_is(const HaProblem *problem)
{
    HaSolveLoad load = ha_even_memory_load(problem, NULL);
    return (HaBalanceDecision){HA_BALANCE_LEVEL_ENOUGH, .evens_memory = TRUE, .before = load, .after = load};
}

static void even_memory(const HaProblem *problem, guint32 target_permille, guint moves_max, HaBalanceDecision *decision)
{
    decision->solution = ha_even_memory(problem, target_permille, moves_max);
    decision->verdict = decision->solution->moves->len ? HA_BALANCE_MOVES : HA_BALANCE_NO_WAY;
    decision->after = ha_even_memory_load(problem, decision->solution);
}

HaBalanceDecision ha_balance_decide_memory(
    const HaProblem *problem, guint level_number, const HaQuiet *quiet, HaBalanceState *state, gint64 now_s)
{
    const HaBalanceLevel *level = ha_balance_level(level_number);
    HaBalanceDecision decision = memory_as_it_is(problem);
    if (!above(&decision.before, level->trigger_permille))
        state->uneven_s = 0;
    else if (!must_wait(&decision, level, quiet, &state->uneven_s, now_s))
        even_memory(problem, level->target_permille, level->moves_max, &decision);
    return decision;
}

HaBalanceDecision ha_balance_ask_memory(const HaProblem *problem, guint level)
{
    HaBalanceDecision decision = memory_as_it_is(problem);
    guint32 target_permille = target_for(&decision.before, ha_balance_level(level));
    if (above(&decision.before, target_permille))
        even_memory(problem, target_permille, G_MAXUINT, &decision);
    return decision;
}

static gboolean is_possible(const HaProblem *problem, const HaSolution *solution)
{
    g_autoptr(HaContention) contention = ha_contention_new(problem);
    for (guint i = 0; i < solution->moves->len; i++) {
        const HaSolveMove *move = &g_array_index(solution->moves, HaSolveMove, i);
        if (move->hop != HA_SOLVE_NONE || !ha_contention_may_go(contention, move->vm, move->to))
            return FALSE;
        ha_contention_move(contention, move->vm, move->to);
    }
    return TRUE;
}

static gboolean leaves_none_full(const HaProblem *problem, const HaSolution *solution)
{
    return load_after(problem, solution).busiest_permille < FULL_PERMILLE;
}

/* Those that neither add to the gain, nor relieve a full node, nor make room for another move. A plan with detours
 * stays whole. */
static void drop_idle_moves(const HaProblem *problem, HaSolution *solution, guint64 gain_core_s)
{
    gboolean none_full = leaves_none_full(problem, solution);
    for (guint i = is_possible(problem, solution) ? solution->moves->len : 0; i-- > 0;) {
        HaSolveMove move = g_array_index(solution->moves, HaSolveMove, i);
        g_array_remove_index(solution->moves, i);
        if (ha_relieve_gain(problem, solution) >= gain_core_s && is_possible(problem, solution) &&
            (!none_full || leaves_none_full(problem, solution)))
            solution->cost -= MIN(problem->vms[move.vm].cost, solution->cost);
        else
            g_array_insert_val(solution->moves, i, move);
    }
}

static HaBalanceDecision level_cpu(const HaProblem *problem, const HaBalanceLevel *level)
{
    HaBalanceDecision decision = {.before = ha_problem_load(problem), .verdict = HA_BALANCE_LEVEL_ENOUGH};
    guint32 target_permille = target_for(&decision.before, level);
    decision.after = decision.before;
    if (!above(&decision.before, target_permille))
        return decision;
    decision.solution = solve(problem, target_permille, &decision.before);
    decision.verdict = decision.solution && decision.solution->moves->len ? HA_BALANCE_MOVES : HA_BALANCE_NO_WAY;
    if (decision.verdict != HA_BALANCE_MOVES)
        return decision;
    guint64 gain_core_s = ha_relieve_gain(problem, decision.solution);
    gboolean full = decision.before.busiest_permille >= FULL_PERMILLE;
    if (!gain_core_s && !(full && leaves_none_full(problem, decision.solution))) {
        ha_balance_decision_clear(&decision);
        decision.verdict = full ? HA_BALANCE_NO_WAY : HA_BALANCE_NOT_BUSY;
        return decision;
    }
    drop_idle_moves(problem, decision.solution, gain_core_s);
    decision.after = load_after(problem, decision.solution);
    decision.gain_core_s = ha_relieve_gain(problem, decision.solution);
    decision.cost_core_s = ha_contention_cost(decision.solution->cost);
    return decision;
}

HaBalanceDecision ha_balance_ask(const HaProblem *problem, guint level)
{
    HaBalanceDecision relief = ha_balance_decide(problem, HA_BALANCE_LEVEL_MAX, NULL, &(HaBalanceState){0}, 0);
    gboolean is_short = relief.shortage.resource != HA_RESOURCE_CPU;
    if (is_short && relief.verdict == HA_BALANCE_MOVES)
        return relief;
    ha_balance_decision_clear(&relief);
    HaBalanceDecision decision = level_cpu(problem, ha_balance_level(level));
    if (!is_short || decision.verdict == HA_BALANCE_MOVES)
        return decision;
    ha_balance_decision_clear(&decision);
    return relief; /* it says why the shortage stays */
}

void ha_balance_decision_clear(HaBalanceDecision *decision)
{
    g_clear_pointer(&decision->solution, ha_solution_free);
}

/* ---- words ---- */

static char *situation(const HaBalanceDecision *decision, const char *host)
{
    const HaShortage *shortage = &decision->shortage;
    const HaSolveLoad *load = &decision->before;
    if (shortage->resource != HA_RESOURCE_CPU) {
        g_autofree char *demand = ha_resource_amount(shortage->resource, shortage->demand);
        g_autofree char *capacity = ha_resource_amount(shortage->resource, shortage->capacity);
        return g_strdup_printf("%s %s short of %s (demand %s, capacity %s)", host,
            shortage->demand > shortage->capacity ? "is" : "may run", ha_resource_name(shortage->resource), demand,
            capacity);
    }
    return g_strdup_printf("the %s host is at %u.%u %% %s, the average is %u.%u %%",
        decision->evens_memory ? "fullest" : "busiest", load->busiest_permille / 10, load->busiest_permille % 10,
        decision->evens_memory ? "allocated memory" : "CPU", load->mean_permille / 10, load->mean_permille % 10);
}

/* Of the worst node. */
static char *lacks(const HaBalanceDecision *decision)
{
    if (decision->evens_memory)
        return g_strdup("the memory is uneven");
    if (decision->shortage.resource != HA_RESOURCE_CPU)
        return g_strdup("its VMs may be slowed down");
    return g_strdup_printf("a host may fall %" G_GUINT64_FORMAT
                           " core-seconds short of its VMs' CPU demand in the next 30 minutes",
        decision->shortage.lost_core_s);
}

static char *outcome(const HaBalanceDecision *decision, const char *before)
{
    GString *text = g_string_new(before);
    guint n = decision->solution->moves->len, after = decision->after.busiest_permille;
    g_string_append_printf(text, ": %u migration%s can ", n, n == 1 ? "" : "s");
    if (decision->shortage.resource != HA_RESOURCE_CPU)
        g_string_append(text, "relieve it");
    else
        g_string_append_printf(text, "bring the %s host to %u.%u %%", decision->evens_memory ? "fullest" : "busiest",
            after / 10, after % 10);
    if (!decision->evens_memory && decision->gain_core_s)
        g_string_append_printf(text,
            ", gaining %" G_GUINT64_FORMAT " core-seconds in 30 minutes at a cost of %" G_GUINT64_FORMAT,
            decision->gain_core_s, decision->cost_core_s);
    return g_string_free(text, FALSE);
}

char *ha_balance_sentence(const HaBalanceDecision *decision, guint level_number, const char *host)
{
    const HaBalanceLevel *level = ha_balance_level(level_number);
    g_autofree char *before = situation(decision, host);
    g_autofree char *lost = lacks(decision);
    switch (decision->verdict) {
    case HA_BALANCE_LEVEL_ENOUGH:
        return g_strdup_printf("%s: balanced enough for level %s", before, level->word);
    case HA_BALANCE_NOT_BUSY:
        return g_strdup_printf("%s: the load is uneven, but every host has enough CPU for its VMs", before);
    case HA_BALANCE_WAITS:
        return g_strdup_printf(
            "%s: %s, but balancing starts only if this lasts another %" G_GINT64_FORMAT " s", before, lost, decision->wait_s);
    case HA_BALANCE_QUIET:
        return g_strdup_printf("%s: %s, but balancing is suspended during quiet hours", before, lost);
    case HA_BALANCE_NO_WAY:
        if (decision->scarce)
            return g_strdup_printf("%s: the whole cluster is nearly full, and no migration would clearly help", before);
        return g_strdup_printf("%s: no VM that may be migrated fits on a host where it would improve the balance", before);
    case HA_BALANCE_NOT_WORTH:
        return g_strdup_printf("%s: %s, but the best migration would cost %" G_GUINT64_FORMAT " core-seconds and gain "
                               "only %" G_GUINT64_FORMAT,
            before, lost, decision->cost_core_s, decision->gain_core_s);
    case HA_BALANCE_MOVES:
        return outcome(decision, before);
    case HA_BALANCE_VERDICTS:
        break;
    }
    g_assert_not_reached();
}
