/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_lock_wait.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_failover.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/storage/ha_lock.h"
#include "agent/core/util/ha_sorted.h"

#define RETRY_MS 5000  /* between two starts, when no host sees the lock */
#define FIRST_MS 30000 /* enough to end the migrations that Pacemaker waits for, and to begin the start */
#define ORDER_MS 60000 /* how long a VM waits for the locks of the groups that start before its own */
#define CLEANUPS_MAX 8 /* at once: all locks of a failed host end in the same moment */

typedef struct {
    char *name;
    gboolean held;   /* when the hosts last reported */
    gint64 ended_ms; /* when they reported the end of that; 0: they have not */
    gint64 retry_ms; /* not before; 0: not decided yet */
} Wait;
static const HaRecallKind WAITS = {HA_RECALL_VMS, sizeof(Wait), NULL};

/* ---- what the hosts say ---- */

static const HaConfigPlace *first_refusal(const HaConfigVm *vm, const char *node)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_is_lock(place->start_refusal) && (!node || g_str_equal(place->node, node)))
            return place;
    }
    return NULL;
}

gboolean ha_lock_wait_on(const HaView *view, const HaConfigVm *vm, const char *node)
{
    return vm->wanted_running && first_refusal(vm, node) && !ha_view_where(view, vm->name).node;
}

/* One host that can open the images is enough. Returns: NULL when no host reports on them. */
static const HaFact *best_fact(const HaView *view, const HaConfigVm *vm)
{
    const HaFact *best = NULL;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        const HaReport *report = ha_bar_is_lock(place->start_refusal) ? ha_view_report(view, place->node) : NULL;
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_LOCK_FACT, vm->name) : NULL;
        if (fact && (!best || fact->value < best->value))
            best = fact;
    }
    return best;
}

static gboolean is_held(const HaFact *fact)
{
    return fact && fact->text && (fact->value == HA_LOCK_HELD || fact->value == HA_LOCK_BLOCKED);
}

char *ha_lock_wait_reason(const HaView *view, const HaConfigVm *vm)
{
    if (!ha_lock_wait_on(view, vm, NULL))
        return NULL;
    const HaFact *fact = best_fact(view, vm);
    if (!is_held(fact))
        return g_strdup(first_refusal(vm, NULL)->start_refusal);
    g_autofree char *text = ha_lock_text((HaLockState)fact->value, fact->text);
    return g_strconcat(HA_ROOM_LOCKED, text, NULL);
}

gboolean ha_lock_wait_is_reported(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report && ha_facts_find(report->facts, HA_LOCK_FACT, vm->name))
            return TRUE;
    }
    return FALSE;
}

/* ---- the rule ---- */

static void observe_vm(HaCore *core, const HaConfigVm *vm, Wait *wait)
{
    const HaView *view = core->view;
    if (!vm->wanted_running || ha_view_where(view, vm->name).node)
        *wait = (Wait){.name = wait->name};
    if (!first_refusal(vm, NULL))
        wait->retry_ms = 0;
    const HaFact *fact = best_fact(view, vm);
    if (!fact)
        return;
    if (is_held(fact))
        wait->ended_ms = 0;
    else if (wait->held)
        wait->ended_ms = wait->retry_ms = view->now_ms;
    wait->held = is_held(fact);
}

static void observe(HaCore *core, GPtrArray *effects G_GNUC_UNUSED)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (first_refusal(vm, NULL) || ha_sorted_find(ha_recall_all(core->recall, &WAITS), vm->name))
            observe_vm(core, vm, ha_recall_of(core->recall, &WAITS, vm->name));
    }
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    return ha_lock_wait_on(core->view, vm, NULL) && ha_start_failed_is_down(core->view, vm) &&
           !is_held(best_fact(core->view, vm));
}

/* Once their cleanups have run, Pacemaker keeps the order. */
static gboolean waits_for_earlier(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    for (guint i = 0; group && group->after->len > 0 && i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        const HaGroup *its = ha_lock_wait_on(view, other, NULL) ? ha_config_group_of(view->config, other) : NULL;
        if (its && ha_strings_find(group->after, its->name))
            return TRUE;
    }
    return FALSE;
}

static gboolean is_due(HaCore *core, const HaConfigVm *vm)
{
    if (!wants(core, vm))
        return FALSE;
    Wait *wait = ha_recall_of(core->recall, &WAITS, vm->name);
    if (!wait->retry_ms)
        wait->retry_ms = core->view->now_ms + RETRY_MS;
    gint64 due_ms = wait->retry_ms;
    if (wait->ended_ms && waits_for_earlier(core->view, vm))
        due_ms = MAX(due_ms, wait->ended_ms + ORDER_MS);
    if (core->view->now_ms >= due_ms)
        return TRUE;
    ha_wake_at(core, due_ms);
    return FALSE;
}

static int by_priority(gconstpointer a, gconstpointer b)
{
    gint one = (*(const HaConfigVm *const *)a)->priority, other = (*(const HaConfigVm *const *)b)->priority;
    return (one < other) - (one > other);
}

/* These VMs run nowhere, so their clean-ups write nothing and can run side by side. The last one is waited for. */
static void act(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    g_autoptr(GPtrArray) due = g_ptr_array_new();
    for (guint i = 0; i < config->vms->len; i++)
        if (is_due(core, config->vms->pdata[i]))
            g_ptr_array_add(due, config->vms->pdata[i]);
    if (core->tool_effect)
        return; /* its end is an event */
    g_ptr_array_sort(due, by_priority);
    for (guint i = 0; i < MIN(due->len, CLEANUPS_MAX); i++) {
        Wait *wait = ha_recall_of(core->recall, &WAITS, ((const HaConfigVm *)due->pdata[i])->name);
        wait->retry_ms = core->view->now_ms + RETRY_MS;
        ha_wake_at(core, wait->retry_ms);
        ha_tool_run(core, effects, HA_EFFECT_CLEANUP, wait->name, NULL);
    }
}

const HaRule ha_rule_lock_wait = {.observe = observe, .act = act, .wants = wants};

/* ---- recovery comes first ---- */

static const char *lost_host_of(const HaCore *core, const char *vm)
{
    const GPtrArray *failovers = ha_failovers_list(core->failovers);
    for (guint i = 0; i < failovers->len; i++) {
        const HaFailover *failover = failovers->pdata[i];
        const HaFailoverVm *entry = ha_sorted_find(failover->vms, vm);
        if (entry && entry->why && !entry->recovered_ms)
            return failover->node;
    }
    return NULL;
}

const char *ha_lock_wait_ended(const HaCore *core, gint64 *ret_until_ms)
{
    const GPtrArray *waits = ha_recall_all(core->recall, &WAITS);
    for (guint i = 0; i < waits->len; i++) {
        const Wait *wait = waits->pdata[i];
        gboolean recent = wait->ended_ms && core->view->now_ms < wait->ended_ms + FIRST_MS;
        const char *node = recent ? lost_host_of(core, wait->name) : NULL;
        if (!node)
            continue;
        if (ret_until_ms)
            *ret_until_ms = wait->ended_ms + FIRST_MS;
        return node;
    }
    return NULL;
}
