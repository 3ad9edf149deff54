/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rounds of balancing: the leader decides now and then, or an admin asks; what was decided is carried out wave by wave,
 * as it was planned. A move that is no longer possible is dropped, with an event. The round is kept in memory alone
 * (rule R20).
 */
#include "agent/core/ha_core_private.h"

#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_supply.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/ha_fence.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/ha_move.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_rule.h"

#define LOOK_MS 30000   /* between two looks at the load */
#define SPENDERS_MAX 8u /* VMs left out, at most, so that the loss of a host stays survivable */

typedef struct {
    char *name;
    HaBalanceState state;
    gint64 look_ms; /* not before: the next look at the load */
    HaPlan *round;  /* nullable: what is still to be begun of the round under way */
    char *round_by; /* nullable */
    guint64 term;   /* in which the events were searched for a round that the last leader left unfinished */
} Balance;

static void clear(void *thing)
{
    Balance *balance = thing;
    ha_plan_free(balance->round);
    g_free(balance->round_by);
}

static const HaRecallKind BALANCE = {HA_RECALL_CLUSTER, sizeof(Balance), clear};

static Balance *balance_of(const HaCore *core)
{
    return ha_recall_own(core->recall, &BALANCE);
}

/* ---- is anything more important going on? ---- */

static const char *restless_node(const HaCore *core, const HaConfigNode *node)
{
    const HaView *view = core->view;
    const HaReport *report = ha_view_report(view, node->node);
    if (node->state == HA_NODE_UNCLEAN)
        return "the host is lost and is waiting to be fenced";
    if (ha_node_wish(node)->kind == HA_WISH_RETURN)
        return "VMs are returning to this host";
    if (ha_node_wish(node)->hardware)
        return ha_evacuate_has_work(core, node) ? "the host is being evacuated because its hardware is failing" : NULL;
    if (ha_node_wish(node)->kind == HA_WISH_DRAIN && !node->standby)
        return "the host is being drained";
    if (node->state == HA_NODE_ONLINE && (!report || report->libvirt != HA_LIBVIRT_OK))
        return "hactld or libvirt is not responding";
    return NULL;
}

/* The cleanup of a failed migration that Pacemaker began is put off for minutes, again and again (ha_moves.c). The VM
 * is at rest meanwhile, and must not keep the others from being balanced. */
static gboolean cleanup_is_put_off(const HaCore *core, const HaConfigVm *vm)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    if (core->view->now_ms >= ha_memory_due_ms(core->memory, vm->name) || !ha_move_settled(core->view, vm->name))
        return FALSE;
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if ((note->kind == HA_NOTE_MOVE_FAILED || note->kind == HA_NOTE_MOVE_CANCELLED) &&
            g_strcmp0(note->vm, vm->name) == 0)
            return note->reason == HA_REASON_ADMIN;
    }
    return FALSE;
}

static HaMoveState move_state(const HaCore *core, const HaConfigVm *vm)
{
    HaMoveState state = ha_move_state(core->view, vm);
    return state == HA_MOVE_REVOKED && cleanup_is_put_off(core, vm) ? HA_MOVE_NONE : state;
}

/* It has failed or landed, and needs a moment more. */
static gboolean is_ending(const HaCore *core, const HaConfigVm *vm)
{
    HaMoveState state = move_state(core, vm);
    return state == HA_MOVE_REVOKED || (state != HA_MOVE_NONE && vm->pin && vm->pin_reason == HA_REASON_BALANCE);
}

static gboolean any_is_ending(const HaCore *core)
{
    for (guint i = 0; i < core->view->config->vms->len; i++)
        if (is_ending(core, core->view->config->vms->pdata[i]))
            return TRUE;
    return FALSE;
}

/* Returns: (transfer full) what has to end first; NULL when nothing does. */
static char *unrest(const HaCore *core)
{
    const HaView *view = core->view;
    if (view->config->maintenance)
        return g_strdup("the cluster is in maintenance mode");
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const char *why = restless_node(core, node);
        if (why)
            return g_strdup_printf("%s: %s", node->node, why);
    }
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        HaMoveState state = move_state(core, vm);
        if (state != HA_MOVE_NONE)
            return g_strdup_printf("%s is being migrated (%s)", vm->name, ha_move_state_text(state));
        if (vm->wanted_running && vm->managed && ha_stray_missing(view, vm))
            return g_strdup_printf("Pacemaker does not know yet where %s is running", vm->name);
        if (vm->wanted_running && vm->managed && !ha_view_where(view, vm->name).node)
            return g_strdup_printf("%s should be running but is not", vm->name);
    }
    return NULL;
}

/* ---- the problem ---- */

/* VMs that landed within the level's cooldown, by the notes, which every member has, and those whose
 * next attempt is not due. */
static GHashTable *resting(const HaCore *core, guint level)
{
    GHashTable *names = g_hash_table_new(g_str_hash, g_str_equal);
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = 0; i < notes->len; i++) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_MOVE_LANDED && note->vm &&
            ABS(core->view->now_s - note->time_s) < ha_balance_level(level)->cooldown_s)
            g_hash_table_add(names, note->vm);
    }
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (!ha_memory_may_retry(core->memory, vm->name, core->view->now_ms))
            g_hash_table_add(names, vm->name);
    }
    return names;
}

static HaCluster *problem_for(const HaCore *core, HaBalanceBy by, guint level)
{
    HaLimits limits = ha_core_limits(core);
    HaCluster *cluster =
        ha_cluster_new(core->view, &limits, by == HA_BALANCE_BY_ITSELF ? HA_CLUSTER_EXPECTED : HA_CLUSTER_MEASURED);
    g_autoptr(GHashTable) rest = by == HA_BALANCE_BY_ITSELF ? resting(core, level) : NULL;
    ha_supply_fill(cluster);
    ha_balance_hold(cluster, by, rest);
    for (guint i = 0; i < cluster->vms->len; i++)
        if (ha_move_state(core->view, cluster->vms->pdata[i]) == HA_MOVE_REVOKED)
            cluster->problem->vms[i].fixed = TRUE;
    return cluster;
}

typedef struct {
    HaBalanceBy by;
    guint level;
    gboolean even_memory;
} Task;

static HaBalanceDecision decide_once(const HaCore *core, const HaCluster *cluster, Task task, HaBalanceState *state)
{
    HaQuiet quiet = ha_option_quiet(core->view->config);
    if (task.by == HA_BALANCE_BY_ADMIN)
        return (task.even_memory ? ha_balance_ask_memory : ha_balance_ask)(cluster->problem, task.level);
    return (task.even_memory ? ha_balance_decide_memory : ha_balance_decide)(
        cluster->problem, task.level, &quiet, state, core->view->now_s);
}

/* A VM whose move would cost the room for a lost host's VMs stays, and it is decided anew: level load is not worth
 * that. */
static HaBalanceDecision decide_sparing(const HaCore *core, HaCluster *cluster, Task task, HaBalanceState *state)
{
    const HaBalanceState before = *state;
    HaBalanceDecision decision = decide_once(core, cluster, task, state);
    for (guint i = 0; decision.verdict == HA_BALANCE_MOVES; i++) {
        guint32 spender = ha_balance_spender(cluster, decision.solution);
        if (spender == HA_SOLVE_NONE)
            break;
        if (i == SPENDERS_MAX) {
            decision.verdict = HA_BALANCE_NO_WAY;
            break;
        }
        cluster->problem->vms[spender].fixed = TRUE;
        ha_balance_decision_clear(&decision);
        *state = before;
        decision = decide_once(core, cluster, task, state);
    }
    return decision;
}

/* VMs change sites only where no migration inside a site helps. */
static HaBalanceDecision decide(const HaCore *core, HaCluster *cluster, Task task, HaBalanceState *state)
{
    const HaBalanceState before = *state;
    gboolean has_sites = ha_cluster_confine(cluster, TRUE);
    HaBalanceDecision decision = decide_sparing(core, cluster, task, state);
    if (!has_sites || (decision.verdict != HA_BALANCE_NO_WAY && decision.verdict != HA_BALANCE_NOT_WORTH))
        return decision;
    ha_balance_decision_clear(&decision);
    *state = before;
    ha_cluster_confine(cluster, FALSE);
    return decide_sparing(core, cluster, task, state);
}

static guint level_for_admin(const HaCore *core)
{
    guint level = ha_balance_level_of(core->view->config);
    return level ? level : HA_BALANCE_LEVEL_DEFAULT;
}

static HaPlan *plan_for(const HaCore *core, Task task, HaBalanceState *state)
{
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaCluster) cluster = problem_for(core, task.by, task.level);
    g_auto(HaBalanceDecision) decision = decide(core, cluster, task, state);
    return ha_balance_plan_of(cluster, &decision, task.level, &limits);
}

HaPlan *ha_core_plan_balance(const HaCore *core)
{
    return plan_for(core, (Task){HA_BALANCE_BY_ADMIN, level_for_admin(core), FALSE}, &(HaBalanceState){0});
}

HaPlan *ha_core_plan_even_memory(const HaCore *core)
{
    return plan_for(core, (Task){HA_BALANCE_BY_ADMIN, level_for_admin(core), TRUE}, &(HaBalanceState){0});
}

/* Contention comes before even memory. */
static HaPlan *automatic_plan(const HaCore *core, guint level, HaBalanceState *state)
{
    g_autoptr(HaPlan) relief = plan_for(core, (Task){HA_BALANCE_BY_ITSELF, level, FALSE}, state);
    if (relief->moves->len || !ha_option_of(core->view->config, HA_OPTION_BALANCE_MEMORY)) {
        state->uneven_s = 0;
        return g_steal_pointer(&relief);
    }
    HaPlan *plan = plan_for(core, (Task){HA_BALANCE_BY_ITSELF, level, TRUE}, state);
    if (!plan->moves->len) {
        g_autofree char *why = plan->why;
        plan->why = g_strdup_printf("%s; %s", relief->why, why);
    }
    return plan;
}

/* ---- a round ---- */

static void say_dropped(HaCore *core, const HaPlanMove *move, const char *why, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_BALANCE);
    note->vm = g_strdup(move->vm);
    note->from = g_strdup(move->from);
    note->to = g_strdup(move->to);
    note->reason = HA_REASON_BALANCE;
    note->text =
        g_strdup_printf("the planned migration of %s from %s to %s was dropped: %s", move->vm, move->from, move->to, why);
    ha_speak(core, effects, note);
}

static void drop_round(HaCore *core, Balance *balance, const char *why, GPtrArray *effects)
{
    for (guint i = 0; balance->round && i < balance->round->moves->len; i++)
        say_dropped(core, balance->round->moves->pdata[i], why, effects);
    g_clear_pointer(&balance->round, ha_plan_free);
}

/* Returns: how many moves of the last round, if an earlier leader began it, were neither begun nor dropped. */
static guint64 moves_left_over(const HaCore *core)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    guint64 handled = 0;
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_BALANCE && !note->vm)
            return ha_note_term(note->id) == core->my_term ? 0 : note->value - MIN(handled, note->value);
        handled += note->kind == HA_NOTE_BALANCE ||
                   (note->kind == HA_NOTE_MOVE_BEGUN && note->reason == HA_REASON_BALANCE && !note->failback);
    }
    return 0;
}

static void say_left_over(HaCore *core, Balance *balance, GPtrArray *effects)
{
    guint64 left = balance->term == core->my_term ? 0 : moves_left_over(core);
    balance->term = core->my_term;
    if (!left)
        return;
    HaNote *note = ha_note_new(HA_NOTE_BALANCE);
    note->text = g_strdup_printf("%" G_GUINT64_FORMAT " planned migration%s dropped, because the leader has changed", left,
        left == 1 ? " was" : "s were");
    ha_speak(core, effects, note);
}

static void begin(HaCore *core, GPtrArray *effects, HaPlan *plan, const char *by, const char *sentence)
{
    Balance *balance = balance_of(core);
    drop_round(core, balance, "a new plan replaces it", effects);
    balance->round = plan;
    g_free(balance->round_by);
    balance->round_by = g_strdup(by);
    HaNote *note = ha_note_new(HA_NOTE_BALANCE);
    note->value = plan->moves->len;
    note->text = g_strdup_printf("%s; started by %s", sentence, by);
    ha_speak(core, effects, note);
}

/* The plan was made a moment ago, and counted on the moves before this one. Returns: (transfer full), nullable. */
static char *obstacle_of(const HaCore *core, const HaPlanMove *move, const HaPromises *promises)
{
    g_autofree char *detail = NULL, *remedy = NULL;
    const HaConfigVm *vm = ha_config_find_vm(core->view->config, move->vm);
    HaBlock block = ha_plan_movable(core->view, move->vm, &detail);
    if (block == HA_BLOCK_NONE && g_strcmp0(ha_view_where(core->view, move->vm).node, move->from) != 0)
        return g_strdup_printf("the VM is not on %s", move->from);
    if (block == HA_BLOCK_NONE && ha_move_state(core->view, vm) == HA_MOVE_REVOKED)
        return g_strdup("another migration of the VM has just failed");
    if (block == HA_BLOCK_NONE)
        block = ha_place_check(core->view, move->vm, move->to, promises, NULL, &detail);
    return block == HA_BLOCK_NONE ? NULL : ha_block_words(block, detail, move->vm, move->to, &remedy);
}

static void next_wave(HaCore *core, Balance *balance, GPtrArray *effects)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    GPtrArray *changes = ha_change_list_new();
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    guint32 wave = ((const HaPlanMove *)balance->round->moves->pdata[0])->wave;
    ha_promises_obey(promises, core->view);
    while (balance->round->moves->len && ((const HaPlanMove *)balance->round->moves->pdata[0])->wave == wave) {
        const HaPlanMove *move = balance->round->moves->pdata[0];
        g_autofree char *obstacle = obstacle_of(core, move, promises);
        if (!obstacle) {
            ha_promises_add(promises, move->to, move->mem_mib);
            ha_promises_move(promises, move->vm, move->to);
            g_ptr_array_add(
                changes, ha_pin_change(core, move->vm, move->to, HA_MOVE_LIVE, HA_REASON_BALANCE, balance->round_by));
            g_ptr_array_add(notes, ha_begun_note(move));
            ha_uncancel(core, effects, move->vm, move->from);
        } else {
            say_dropped(core, move, obstacle, effects);
        }
        g_ptr_array_remove_index(balance->round->moves, 0);
    }
    if (!balance->round->moves->len)
        g_clear_pointer(&balance->round, ha_plan_free);
    if (changes->len) {
        ha_write(core, effects, changes, FALSE, notes, 0, NULL);
        return;
    }
    g_ptr_array_unref(changes);
    g_ptr_array_unref(notes);
    ha_wake_at(core, core->view->now_ms); /* for the next wave */
}

static void look(HaCore *core, Balance *balance, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    guint level = ha_balance_level_of(config);
    if (!level || !ha_fence_permits(config, NULL)) {
        balance->state = (HaBalanceState){0};
        return;
    }
    HaPlan *plan = automatic_plan(core, level, &balance->state);
    if (plan->moves->len)
        begin(core, effects, plan, "hactl", plan->why);
    else
        ha_plan_free(plan);
}

void ha_balance_forget(HaCore *core)
{
    Balance *balance = balance_of(core);
    balance->state = (HaBalanceState){.trend = balance->state.trend};
    g_clear_pointer(&balance->round, ha_plan_free);
}

char *ha_balance_explain(const HaCore *core, guint level)
{
    HaBalanceState state = balance_of(core)->state;
    g_autoptr(HaPlan) plan = automatic_plan(core, level, &state);
    return g_steal_pointer(&plan->why);
}

/* Only when no move is in flight, no write is under way and no wish asks for one. */
static void ha_balance_reconcile(HaCore *core, GPtrArray *effects)
{
    Balance *balance = balance_of(core);
    say_left_over(core, balance, effects);
    gboolean due = core->view->now_ms >= balance->look_ms;
    if (!balance->round && !due) {
        ha_wake_at(core, balance->look_ms);
        return;
    }
    if (any_is_ending(core))
        return;
    g_autofree char *why = unrest(core);
    if (due) {
        balance->look_ms = core->view->now_ms + LOOK_MS;
        ha_wake_at(core, balance->look_ms);
    }
    if (why) {
        drop_round(core, balance, why, effects);
        ha_balance_forget(core);
        return;
    }
    if (!balance->round && due) {
        look(core, balance, effects);
        ha_suggest_off_look(core, effects);
    }
    if (balance->round && balance->round->moves->len && ha_write_ready(core))
        next_wave(core, balance, effects);
}

char *ha_balance_refusal(const HaCore *core)
{
    g_autofree char *why = unrest(core);
    if (!why)
        return NULL;
    return g_strdup_printf("cannot balance the load now: %s; try again when 'hactl status' no longer shows this", why);
}

void ha_balance_request(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autofree char *why = ha_balance_refusal(core);
    g_autofree char *sentence = NULL;
    if (why) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
        return;
    }
    HaPlan *plan =
        request->kind == HA_REQUEST_EVEN_MEMORY ? ha_core_plan_even_memory(core) : ha_core_plan_balance(core);
    sentence = g_strdup(plan->why);
    if (!plan->moves->len) {
        ha_plan_free(plan);
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s", sentence);
        return;
    }
    begin(core, effects, plan, request->by ? request->by : "admin", sentence);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s", sentence);
}

const HaRule ha_rule_balance_round = {.act = ha_balance_reconcile};
