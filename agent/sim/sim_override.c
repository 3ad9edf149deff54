/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_override.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/model/ha_violation.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_named.h"

/* ---- may it override? ---- */

static gboolean suspends(const char *wish_text)
{
    HaWish wish;

    ha_wish_parse(wish_text, &wish);
    gboolean suspended = wish.suspends_rules;
    ha_wish_clear(&wish);
    return suspended;
}

/* By the leader's picture of the host, which may be seconds old. A drain's first wave is in the drain's own write. */
static gboolean has_cause(const Sim *sim, const HaConfigNode *from, const GPtrArray *changes)
{
    g_autoptr(HaUpdate) update = ha_update_parse(sim->update);

    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_WISH_SET && g_str_equal(change->node, from->node) && suspends(change->value))
            return TRUE;
    }
    return from->imposed.leaving || from->grade == HA_GRADE_FAILING || from->wish.suspends_rules ||
           (update && update->suspends_rules && g_strcmp0(update->node, from->node) == 0);
}

static gboolean is_stuck(const HaCore *core, const HaConfigVm *vm)
{
    return ha_plan_movable(ha_core_view(core), vm->name, NULL) != HA_BLOCK_NONE ||
           ha_memory_attempts(core->memory, vm->name);
}

static gboolean is_emptied(const GPtrArray *changes, const HaConfigNode *node)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_WISH_SET && g_str_equal(change->node, node->node))
            return TRUE;
    }
    return ha_node_wish(node)->kind == HA_WISH_DRAIN;
}

/* The VMs that have yet to leave some host, and so compete with one VM for places. */
typedef struct {
    guint64 mem_mib;
    GPtrArray *kin; /* const HaConfigVm*, borrowed: those that it is bound to */
    guint n_apart;  /* those that it, or one of its kin, is apart from */
    gboolean by_site;
} Rivals;

static SimApart apart_from_any(const Sim *sim, const SimVm *vm, const SimVm *other)
{
    SimApart most = SIM_APART_NOT;

    for (guint i = 0; i < sim->n_vms; i++)
        if (&sim->vms[i] == vm || sim_named_bound(vm, &sim->vms[i]))
            most = MAX(most, sim_named_apart(sim, &sim->vms[i], other));
    return most;
}

static Rivals rivals_of(const Sim *sim, const HaView *view, const GPtrArray *changes, const HaConfigVm *vm)
{
    Rivals rivals = {.kin = g_ptr_array_new()};
    const SimVm *own = &sim->vms[sim_find_vm(sim, vm->name)];

    for (guint i = 0; i < view->config->vms->len; i++) {
        HaConfigVm *other = view->config->vms->pdata[i];
        const char *at = ha_promises_expected_on(view, other, ha_view_where(view, other->name));
        if (other == vm || !at || !is_emptied(changes, ha_config_find_node(view->config, at)))
            continue;
        rivals.mem_mib += ha_view_vm_mem_mib(view, other->name);
        const SimVm *rival = &sim->vms[sim_find_vm(sim, other->name)];
        rivals.n_apart += apart_from_any(sim, own, rival) != SIM_APART_NOT;
        rivals.by_site |= apart_from_any(sim, own, rival) == SIM_APART_SITES;
        if (sim_named_bound(own, rival))
            g_ptr_array_add(rivals.kin, other);
    }
    return rivals;
}

static gboolean takes_all(const HaCore *core, const GPtrArray *vms, const char *node, const HaPromises *promises)
{
    for (guint i = 0; i < vms->len; i++) {
        const HaConfigVm *vm = vms->pdata[i];
        if (ha_config_vm_to(vm) || is_stuck(core, vm) ||
            ha_place_check(ha_core_view(core), vm->name, node, promises, NULL, NULL) != HA_BLOCK_NONE)
            return FALSE;
    }
    return TRUE;
}

/* Is the rule violated already, by a VM that has to leave another host? */
static gboolean is_split(const HaView *view, const HaConfigVm *vm, const GPtrArray *kin)
{
    for (guint i = 0; i < kin->len; i++) {
        const HaConfigVm *other = kin->pdata[i];
        if (g_strcmp0(ha_view_where(view, other->name).node, ha_view_where(view, vm->name).node) != 0)
            return TRUE;
    }
    return FALSE;
}

static gboolean has_unmovable(const HaConfig *config, const GPtrArray *kin)
{
    for (guint i = 0; i < kin->len; i++)
        if (ha_config_group_of(config, kin->pdata[i])->evacuation == HA_EVACUATE_NEVER)
            return TRUE;
    return FALSE;
}

/* A host to which a VM has failed to migrate, while it has failed at least twice, is no place for it. */
static gboolean keeps_failing(const HaCore *core, const HaConfigVm *vm, const char *node)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);

    return attempts && attempts->attempts >= 2 && ha_strings_find(attempts->tried, node);
}

/* TRUE only if a placement keeps the rule wherever the other VMs go. */
static gboolean can_keep(const Sim *sim, const HaCore *core, const GPtrArray *changes, const HaConfigVm *vm)
{
    const HaView *view = ha_core_view(core);
    Rivals rivals = rivals_of(sim, view, changes, vm);
    g_autoptr(GPtrArray) kin = rivals.kin;
    g_autoptr(HaPromises) promises = ha_promises_new();
    guint n_hosts = 0;

    if (rivals.by_site)
        return FALSE; /* one of them may take a whole site */
    if (is_split(view, vm, kin) || has_unmovable(view->config, kin))
        return FALSE;
    ha_promises_obey(promises, view);
    ha_promises_demand(promises, rivals.mem_mib);
    for (guint i = 0; i < kin->len; i++)
        ha_promises_move(promises, ((const HaConfigVm *)kin->pdata[i])->name, NULL);
    ha_promises_move(promises, vm->name, NULL);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        n_hosts += !is_emptied(changes, node) && !keeps_failing(core, vm, node->node) &&
                   ha_place_check(view, vm->name, node->node, promises, NULL, NULL) == HA_BLOCK_NONE &&
                   takes_all(core, kin, node->node, promises);
    }
    return n_hosts > rivals.n_apart;
}

void sim_override_decide(Sim *sim, guint leader, const GPtrArray *changes, guint vm)
{
    const HaCore *core = sim_daemon_core(sim, leader);
    const HaView *view = core ? ha_core_view(core) : NULL;
    SimVm *moved = &sim->vms[vm];
    const HaConfigVm *known = view && view->config ? ha_config_find_vm(view->config, moved->name) : NULL;

    if (!known || !ha_rules_hard_affinity(view->config, known))
        return;
    const char *at = known->off.with ? known->off.with : ha_view_where(view, moved->name).node;
    const HaConfigNode *from = at ? ha_config_find_node(view->config, at) : NULL;
    moved->overrides = from && has_cause(sim, from, changes) && !can_keep(sim, core, changes, known);
    moved->overrode |= moved->overrides;
}

/* ---- is it repaired? ---- */

static const HaViolationMember *member_at(const GArray *members, guint index)
{
    return &g_array_index(members, HaViolationMember, index);
}

/* Can live migrations to @node restore the rule for the member at @index: its own, or those of the whole group? */
static gboolean repairs(
    const HaCore *core, const HaPlacement *rule, const GArray *members, guint index, const char *node)
{
    const HaView *view = ha_core_view(core);
    const HaViolationMember *one = member_at(members, index);
    const char *bond = ha_rules_bond(view->config, one->vm);
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(GPtrArray) movers = g_ptr_array_new();
    guint64 mem_mib = 0;

    if (ha_placement_by_site(rule) && ha_site_same(view->config, one->node, node))
        return FALSE;
    if (!ha_placement_binds(rule) && g_str_equal(one->node, node))
        return FALSE;
    ha_promises_obey(promises, view);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *at = ha_view_where(view, vm->name).node;
        if (!at || g_str_equal(at, node) || (vm != one->vm && (!bond || ha_rules_bond(view->config, vm) != bond)))
            continue;
        g_ptr_array_add(movers, (gpointer)vm);
        ha_promises_move(promises, vm->name, node);
        mem_mib += ha_view_vm_mem_mib(view, vm->name);
    }
    ha_promises_demand(promises, mem_mib);
    return takes_all(core, movers, node, promises);
}

static char *unrepaired(const HaCore *core, const HaPlacement *rule)
{
    const HaConfig *config = ha_core_view(core)->config;
    g_autoptr(GArray) members = ha_violation_members(ha_core_view(core), rule);

    for (guint i = 0; i < members->len; i++)
        if (ha_memory_attempts(core->memory, member_at(members, i)->vm->name))
            return NULL; /* the repair waits after a failure */
    for (guint i = 0; i < members->len; i++) {
        g_autofree char *violation = ha_violation_of(config, rule, members, i);
        for (guint j = 0; violation && j < config->nodes->len; j++) {
            const char *node = ((const HaConfigNode *)config->nodes->pdata[j])->node;
            if (repairs(core, rule, members, i, node))
                return g_strdup_printf("%s, although migrating to %s would restore it", violation, node);
        }
    }
    return NULL;
}

char *sim_override_unrepaired(const Sim *sim, guint leader)
{
    const HaCore *core = sim_daemon_core(sim, leader);
    const HaConfig *config = ha_core_view(core)->config;
    char *text = NULL;

    for (guint i = 0; config && !text && i < sim->n_vms; i++) {
        HaPlacementIter iter =
            ha_rules_for(config, sim->vms[i].overrode ? ha_config_find_vm(config, sim->vms[i].name) : NULL);
        HA_EACH_PLACEMENT (rule, iter)
            text = text ? text : unrepaired(core, rule);
    }
    return text;
}

/* ---- planted bugs ---- */

static void send_to_kin(const Sim *sim, guint vm, HaChange *change)
{
    guint from = sim_host_where(sim, vm);

    if (from == SIM_NOBODY || sim->nodes[from].ailing != HA_GRADE_FAILING)
        return;
    for (guint i = 0; i < sim->n_vms; i++) {
        guint at = sim_host_where(sim, i);
        if (!sim_named_apart(sim, &sim->vms[vm], &sim->vms[i]) || at == SIM_NOBODY || at == from)
            continue;
        g_free(change->node);
        change->node = g_strdup(sim_node_name(sim, at));
    }
}

void sim_override_plant(const Sim *sim, HaEffect *effect)
{
    for (guint i = 0; i < effect->changes->len; i++) {
        HaChange *change = effect->changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        guint vm = sim_find_vm(sim, change->vm);
        if (sim->plant == SIM_PLANT_CROWD)
            send_to_kin(sim, vm, change);
        else if (sim->vms[vm].overrode && strstr(change->value, " by=" HA_REPAIR_BY))
            effect->term = G_MAXUINT64; /* the write is refused */
    }
}
