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
    GPtrArray *kin; /* const HaConfigVm*, borrowed: those of its group */
} Rivals;

static Rivals rivals_of(const HaView *view, const GPtrArray *changes, const HaConfigVm *vm)
{
    Rivals rivals = {.kin = g_ptr_array_new()};

    for (guint i = 0; i < view->config->vms->len; i++) {
        HaConfigVm *other = view->config->vms->pdata[i];
        const char *at = ha_promises_expected_on(view, other, ha_view_where(view, other->name));
        if (other == vm || !at || !is_emptied(changes, ha_config_find_node(view->config, at)))
            continue;
        rivals.mem_mib += ha_view_vm_mem_mib(view, other->name);
        if (g_strcmp0(other->group, vm->group) == 0)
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

/* A host to which a VM has failed to migrate, while it has failed at least twice, is no place for it. */
static gboolean keeps_failing(const HaCore *core, const HaConfigVm *vm, const char *node)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);

    return attempts && attempts->attempts >= 2 && ha_strings_find(attempts->tried, node);
}

/* TRUE only if a placement keeps the rule wherever the other VMs go. */
static gboolean can_keep(const HaCore *core, const GPtrArray *changes, const HaConfigVm *vm, const HaGroup *group)
{
    const HaView *view = ha_core_view(core);
    Rivals rivals = rivals_of(view, changes, vm);
    g_autoptr(GPtrArray) kin = rivals.kin;
    g_autoptr(HaPromises) promises = ha_promises_new();
    gboolean together = ha_rules_bound(group);
    guint n_hosts = 0;

    if (ha_group_apart_by_site(group) && kin->len)
        return FALSE; /* one of them may take a whole site */
    if (together && is_split(view, vm, kin))
        return FALSE;
    ha_promises_obey(promises, view);
    ha_promises_demand(promises, rivals.mem_mib);
    for (guint i = 0; together && i < kin->len; i++)
        ha_promises_move(promises, ((const HaConfigVm *)kin->pdata[i])->name, NULL);
    ha_promises_move(promises, vm->name, NULL);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        n_hosts += !is_emptied(changes, node) && !keeps_failing(core, vm, node->node) &&
                   ha_place_check(view, vm->name, node->node, promises, NULL, NULL) == HA_BLOCK_NONE &&
                   (!together || takes_all(core, kin, node->node, promises));
    }
    return n_hosts > (together ? 0 : kin->len);
}

void sim_override_decide(Sim *sim, guint leader, const GPtrArray *changes, guint vm)
{
    const HaCore *core = sim_daemon_core(sim, leader);
    const HaView *view = core ? ha_core_view(core) : NULL;
    SimVm *moved = &sim->vms[vm];
    const HaConfigVm *known = view && view->config ? ha_config_find_vm(view->config, moved->name) : NULL;
    const HaGroup *group = known ? ha_config_group_of(view->config, known) : NULL;

    if (!known || !ha_rules_hard_affinity(group))
        return;
    const char *at = known->off.with ? known->off.with : ha_view_where(view, moved->name).node;
    const HaConfigNode *from = at ? ha_config_find_node(view->config, at) : NULL;
    moved->overrides = from && has_cause(sim, from, changes) && !can_keep(core, changes, known, group);
    moved->overrode |= moved->overrides;
}

/* ---- is it repaired? ---- */

static const HaViolationMember *member_at(const GArray *members, guint index)
{
    return &g_array_index(members, HaViolationMember, index);
}

/* Can live migrations to @node restore the rule for the member at @index: its own, or those of the whole group? */
static gboolean repairs(const HaCore *core, const HaGroup *group, const GArray *members, guint index, const char *node)
{
    const HaView *view = ha_core_view(core);
    g_autoptr(HaPromises) promises = ha_promises_new();
    g_autoptr(GPtrArray) movers = g_ptr_array_new();
    guint64 mem_mib = 0;

    if (ha_group_apart_by_site(group) && ha_site_same(view->config, member_at(members, index)->node, node))
        return FALSE;
    ha_promises_obey(promises, view);
    for (guint i = 0; i < members->len; i++) {
        const HaViolationMember *member = member_at(members, i);
        if (ha_rules_bound(group) ? g_str_equal(member->node, node) : i != index)
            continue;
        g_ptr_array_add(movers, (gpointer)member->vm);
        ha_promises_move(promises, member->vm->name, node);
        mem_mib += ha_view_vm_mem_mib(view, member->vm->name);
    }
    ha_promises_demand(promises, mem_mib);
    return takes_all(core, movers, node, promises);
}

static char *unrepaired(const HaCore *core, const HaGroup *group)
{
    const HaConfig *config = ha_core_view(core)->config;
    g_autoptr(GArray) members = ha_violation_members(ha_core_view(core), group);

    for (guint i = 0; i < members->len; i++)
        if (ha_memory_attempts(core->memory, member_at(members, i)->vm->name))
            return NULL; /* the repair waits after a failure */
    for (guint i = 0; i < members->len; i++) {
        g_autofree char *violation = ha_violation_of(config, group, members, i);
        for (guint j = 0; violation && j < config->nodes->len; j++) {
            const char *node = ((const HaConfigNode *)config->nodes->pdata[j])->node;
            if (repairs(core, group, members, i, node))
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
        const HaGroup *group =
            sim->vms[i].overrode ? ha_config_find_group(config, sim->vms[i].group->policy->name) : NULL;
        text = group ? unrepaired(core, group) : NULL;
    }
    return text;
}

/* ---- planted bugs ---- */

static void send_to_kin(const Sim *sim, guint vm, HaChange *change)
{
    const SimGroup *group = sim->vms[vm].group;
    guint from = sim_host_where(sim, vm);

    if (from == SIM_NOBODY || sim->nodes[from].ailing != HA_GRADE_FAILING || !ha_rules_hard_affinity(group->policy) ||
        ha_rules_bound(group->policy))
        return;
    for (guint i = 0; i < sim->n_vms; i++) {
        guint at = sim_host_where(sim, i);
        if (sim->vms[i].group != group || at == SIM_NOBODY || at == from)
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
