/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_failback.h"

#include "agent/core/model/ha_failback.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/util/ha_quiet.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_law.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_rules.h"

#define NOTICED_MS 15000 /* a leader may not know what happened since, and may have missed a shorter outage */
#define DRIFT_MS 1000

static gboolean is_allowed(const HaGroup *policy, const char *node)
{
    return !policy->only_on->len || ha_strings_find(policy->only_on, node);
}

void sim_failback_draw(Sim *sim)
{
    for (guint i = 0; i < sim->groups->len; i++) {
        g_autoptr(HaGroup) policy = ha_group_copy(((const SimGroup *)sim->groups->pdata[i])->policy);
        guint node = (guint)sim_draw(sim, 0, sim->n_nodes - 1);
        while (!is_allowed(policy, sim_node_name(sim, node)))
            node = (node + 1) % sim->n_nodes;
        if (!policy->prefer->len)
            g_ptr_array_add(policy->prefer, g_strdup(sim_node_name(sim, node)));
        policy->failback = HA_FAILBACK_YES;
        policy->failback_delay_s = (guint32)sim_draw(sim, HA_FAILBACK_DELAY_MIN_S, 120);
        sim_rules_set(sim, policy);
        sim_trace(sim, "group %s: failback after %u s, first to %s", policy->name, policy->failback_delay_s,
            (const char *)policy->prefer->pdata[0]);
    }
}

static gboolean wishes(const SimNode *node, const char *word)
{
    return node->wish && g_str_has_prefix(node->wish, word);
}

/* unfit_ms is not 0 while the host is unfit. */
void sim_failback_watch(Sim *sim)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        SimNode *node = &sim->nodes[i];
        gboolean fit = node->powered && node->state == HA_NODE_ONLINE && !node->standby && !wishes(node, "drain") &&
                       node->ailing < HA_GRADE_DEGRADED;
        node->unfit_ms = fit ? 0 : node->unfit_ms ? node->unfit_ms : sim->now_ms;
        if (!fit && sim->now_ms - node->unfit_ms >= NOTICED_MS)
            node->fit_ms = sim->now_ms;
    }
}

static gboolean is_preferred(const Sim *sim, const SimVm *vm, guint node)
{
    const char *site = sim->nodes[node].site;

    return sim_named_prefers(sim, vm, node) || (vm->group->prefer & (1U << node)) ||
           (site && ha_strings_find(vm->group->policy->prefer_site, site));
}

static gboolean is_quiet(const Sim *sim, guint node)
{
    HaQuiet quiet = {0};

    return sim->quiet && ha_quiet_parse(sim->quiet, &quiet) && ha_quiet_now(&quiet, sim_clock_unix_s(sim, node));
}

/* Returns: the VM whose failback takes @vm along to @to: of those that it is bound to, the one that is due first. */
static const SimVm *cause_of(const Sim *sim, const SimVm *vm, guint to)
{
    const SimVm *cause = NULL;

    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        const HaGroup *policy = other->group->policy;
        if (sim_named_bound(vm, other) && policy->failback == HA_FAILBACK_YES && is_preferred(sim, other, to) &&
            (!cause || policy->failback_delay_s < cause->group->policy->failback_delay_s))
            cause = other;
    }
    return cause ? cause : vm;
}

static void check(Sim *sim, guint leader, const SimVm *vm, guint to, HaMoveMode mode)
{
    const SimVm *cause = cause_of(sim, vm, to);
    const HaGroup *policy = cause->group->policy;
    guint at = sim_host_where(sim, (guint)(vm - sim->vms));
    gint64 fit_ms = sim->now_ms - sim->nodes[to].fit_ms;

    if (mode != HA_MOVE_LIVE || policy->failback != HA_FAILBACK_YES || !is_preferred(sim, cause, to))
        sim_fail(sim, SIM_UNEXPLAINED, "%s fails back to %s, which its group does not ask for", vm->name,
            sim_node_name(sim, to));
    else if (fit_ms + DRIFT_MS < policy->failback_delay_s * (gint64)1000)
        sim_fail(sim, SIM_UNTIMELY, "%s fails back to %s, which has been fit for %d s instead of %u s", vm->name,
            sim_node_name(sim, to), (int)(fit_ms / 1000), policy->failback_delay_s);
    else if (is_quiet(sim, leader))
        sim_fail(sim, SIM_UNTIMELY, "%s fails back in the quiet hours", vm->name);
    else if (at != SIM_NOBODY && (vm->chosen_by_admin & (1U << at)) && vm->boots == vm->boots_then &&
             !is_preferred(sim, vm, at))
        sim_fail(sim, SIM_UNTIMELY, "%s fails back from %s, to which an admin has migrated it", vm->name,
            sim_node_name(sim, at));
}

gboolean sim_failback_pin(Sim *sim, guint leader, const HaChange *change)
{
    SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
    guint to = sim_find_node(sim, change->node);
    HaConfigVm move = {.pin = change->node};

    ha_move_note_parse(change->value, &move);
    gboolean fails_back = ha_failback_moves(&move);
    if (fails_back)
        check(sim, leader, vm, to, change->mode);
    gboolean asked =
        move.pin_reason == HA_REASON_ADMIN && !sim_law_is_adopted(change->value) && !ha_move_kept_is_retry_hold(&move);
    vm->chosen_by_admin = asked && vm->group->policy->failback == HA_FAILBACK_YES ? 1U << to : 0;
    vm->boots_then = vm->boots;
    g_free(move.pin_by);
    return fails_back;
}

static gboolean is_held(const Sim *sim, const SimVm *vm)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_life_location(vm, i))
            return TRUE;
    return vm->placed != NULL;
}

static gboolean cluster_waits(const Sim *sim)
{
    for (guint i = 0; i < sim->n_nodes; i++) {
        const SimNode *node = &sim->nodes[i];
        if (node->older || node->leaving_s || node->ailed >= HA_GRADE_DEGRADED || wishes(node, "return") ||
            (wishes(node, "drain") && !node->standby) || is_quiet(sim, i))
            return TRUE;
    }
    return FALSE;
}

guint sim_failback_targets(const Sim *sim, const SimVm *vm, guint at)
{
    const HaGroup *policy = vm->group->policy;
    gboolean together = policy->affinity == HA_AFFINITY_TOGETHER;
    guint targets = 0;

    if (policy->failback != HA_FAILBACK_YES || is_preferred(sim, vm, at) || cluster_waits(sim) ||
        (together && policy->affinity_strength == HA_RULE_SOFT) || sim_named_has_soft(sim, vm))
        return 0;
    for (guint i = 0; i < sim->n_nodes; i++)
        targets |= is_preferred(sim, vm, i) && is_allowed(policy, sim_node_name(sim, i)) ? 1U << i : 0;
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        gboolean follows = other == vm || sim_named_bound(vm, other);
        if (follows && is_held(sim, other))
            return 0;
        if (follows && other->group != vm->group) /* its own rules decide, too */
            return 0;
        if (follows && other != vm && other->sticky)
            return 0;
        if (other->group == vm->group && policy->affinity == HA_AFFINITY_APART && sim_host_where(sim, i) != SIM_NOBODY)
            targets &= ~(1U << sim_host_where(sim, i));
    }
    return targets;
}
