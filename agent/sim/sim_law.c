/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_law.h"

#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/rules/ha_foreign_move.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_check.h"
#include "agent/sim/sim_failback.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_order.h"
#include "agent/sim/sim_override.h"
#include "agent/sim/sim_rules.h"

#define HEARD_MS 5000 /* of a stranger's migration hactl has heard by then */

/* Its guest shuts down, so that it can start there. */
static guint restart_target(const Sim *sim, const SimVm *vm)
{
    HaOff off = {0};
    ha_off_parse(vm->off, &off);
    guint to = off.to ? sim_find_node(sim, off.to) : SIM_NOBODY;
    ha_off_clear(&off);
    return to;
}

/* Where it will be when all that is under way has ended, as far as hactl can know; SIM_NOBODY otherwise. */
static guint heading(const Sim *sim, const SimVm *vm)
{
    guint runs_on = sim_host_where(sim, (guint)(vm - sim->vms));
    if (!vm->wanted_running && runs_on == SIM_NOBODY)
        return SIM_NOBODY; /* its guest is off; Pacemaker has only to take note of that */
    if (vm->pin != SIM_NOBODY)
        return vm->pin;
    if (restart_target(sim, vm) != SIM_NOBODY)
        return restart_target(sim, vm);
    if (vm->act == SIM_ACT_MIGRATE_TO && sim->now_ms - vm->act_since_ms < HEARD_MS)
        return SIM_NOBODY;
    if (vm->act == SIM_ACT_MIGRATE_TO || vm->partial)
        return vm->act_to;
    guint known_on = sim_schedule_active_on(sim, vm);
    return runs_on == SIM_NOBODY || runs_on == known_on ? known_on : SIM_NOBODY; /* an admin moved it past Pacemaker */
}

/* ---- hactl's own moves ---- */

static void check_kin(Sim *sim, const SimVm *vm, const SimVm *other, guint to)
{
    SimApart apart = sim_named_apart(sim, vm, other);
    guint at = apart || sim_named_bound(vm, other) ? heading(sim, other) : SIM_NOBODY;
    if (other == vm || at == SIM_NOBODY)
        return;
    if (vm->overrides || (other->overrides && other->pin != SIM_NOBODY && other->pin_decided_ms >= vm->pin_decided_ms))
        return; /* the second: it is the other one, in the same write, that violates the rule */
    gint64 placed_ms = other->places[at].started ? MAX(other->act_since_ms, other->migration_ms) : other->migration_ms;
    if (other->pin == SIM_NOBODY && placed_ms > vm->pin_decided_ms)
        return; /* Pacemaker moved or recovered it while the write was on its way */
    if (apart && at == to)
        sim_fail(sim, SIM_RULE_BROKEN, "%s is moved to %s, where %s is, which is hard apart", vm->name,
            sim_node_name(sim, to), other->name);
    guint from = sim_schedule_active_on(sim, vm);
    gboolean enters = from != SIM_NOBODY && g_strcmp0(sim->nodes[from].site, sim->nodes[to].site) != 0;
    if (apart == SIM_APART_SITES && enters && g_strcmp0(sim->nodes[at].site, sim->nodes[to].site) == 0)
        sim_fail(sim, SIM_RULE_BROKEN, "%s is moved to %s, in the site of %s, which is hard apart by site", vm->name,
            sim_node_name(sim, to), other->name);
    gboolean follows = other->job && other->job_to == to; /* an admin's migration with virsh */
    if (sim_named_bound(vm, other) && at != to && !follows)
        sim_fail(sim, SIM_RULE_BROKEN, "%s is moved to %s without %s, which is hard together", vm->name,
            sim_node_name(sim, to), other->name);
}

static void check_pin(Sim *sim, const SimVm *vm, guint to)
{
    if (!sim_named_allows(sim, vm, to))
        sim_fail(sim, SIM_RULE_BROKEN, "%s is moved to %s, and may run only on other nodes", vm->name,
            sim_node_name(sim, to));
    for (guint i = 0; i < sim->n_vms; i++)
        check_kin(sim, vm, &sim->vms[i], to);
}

/* A drain's plan may have VMs of other nodes make room first. */
static gboolean makes_room(const HaCore *core, const char *node, const HaWish *wish, const SimVm *vm)
{
    HaPermit permit = ha_wish_permit(wish);
    g_autoptr(HaPlan) plan = ha_core_plan_drain(core, node, &permit);
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (g_strcmp0(move->vm, vm->name) == 0 && g_strcmp0(move->from, node) != 0)
            return TRUE;
    }
    return FALSE;
}

/* A drain's first wave is in the same write as the drain itself. */
static gboolean makes_room_at_once(const HaCore *core, const GPtrArray *changes, const SimVm *vm)
{
    gboolean room = FALSE;
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        HaWish wish = {0};
        if (change->kind != HA_CHANGE_WISH_SET)
            continue;
        ha_wish_parse(change->value, &wish);
        room |= wish.kind == HA_WISH_DRAIN && makes_room(core, change->node, &wish, vm);
        ha_wish_clear(&wish);
    }
    return room;
}

/* A drain that lasts, or a host whose hardware fails. */
static gboolean leaves(const HaCore *core, const HaConfigNode *node)
{
    return ha_node_wish(node)->hardware ? ha_evacuate_has_work(core, node)
                                        : ha_node_wish(node)->kind == HA_WISH_DRAIN && !node->standby;
}

/* Nothing is moved for balance while a node is drained, returned to or lost, as far as the leader knows; nor a VM whose
 * group does not want it. What makes room for a drain goes on, whatever else is drained or returned to, and goes where
 * "suggest" says that an admin decides: he has. */
static void check_balance(Sim *sim, guint leader, const GPtrArray *changes, const SimVm *vm, gboolean asked)
{
    const HaCore *core = sim_daemon_core(sim, leader);
    const HaConfig *config = core ? ha_core_view(core)->config : NULL;
    const HaConfigNode *busy = NULL, *drained = NULL;
    gboolean room = config && makes_room_at_once(core, changes, vm);
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (leaves(core, node))
            drained = node;
        if (leaves(core, node) || (ha_node_wish(node)->hardware && ha_node_wish(node)->hold == HA_HOLD_NONE))
            room |= makes_room(core, node->node, ha_node_wish(node), vm);
        if (ha_node_wish(node)->kind == HA_WISH_RETURN)
            drained = node;
        if (node->state == HA_NODE_UNCLEAN)
            busy = node;
    }
    if (!busy && !room)
        busy = drained;
    gboolean suggested = (room || asked) && vm->group->policy->balance == HA_BALANCE_SUGGEST;
    if (vm->group->policy->balance != HA_BALANCE_AUTO && !suggested)
        sim_fail(sim, SIM_UNTIMELY, "%s is moved for balance, its group says %s", vm->name,
            ha_balance_word(vm->group->policy->balance));
    if (busy)
        sim_fail(sim, SIM_UNTIMELY, "%s is moved for balance while %s is %s", vm->name, busy->node,
            busy->state == HA_NODE_UNCLEAN ? "lost" : "drained, or its VMs return");
}

gboolean sim_law_is_adopted(const char *pin_text)
{
    HaConfigVm parsed = {0};
    ha_move_note_parse(pin_text, &parsed);
    gboolean adopted = ha_foreign_move_is(&parsed);
    g_free(parsed.pin_by);
    return adopted;
}

void sim_law_pins(Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET || sim_law_is_adopted(change->value))
            continue;
        guint vm = sim_find_vm(sim, change->vm), to = sim_find_node(sim, change->node);
        if (!sim_host_has(sim, to, vm)) /* a pin on the VM's own host moves nothing */
            check_pin(sim, &sim->vms[vm], to);
    }
}

/* Its group asks for no shutdown any more, and the host that it was to wait for is off. */
static gboolean is_moot(const Sim *sim, const SimVm *vm)
{
    return vm->group->policy->evacuation != HA_EVACUATE_STOP && sim->nodes[vm->parked].state == HA_NODE_OFFLINE;
}

static gboolean has_hard_rule(const Sim *sim, const SimVm *vm)
{
    for (guint i = 0; i < sim->named->len; i++)
        if (((const HaPlacement *)sim->named->pdata[i])->strength == HA_RULE_HARD &&
            sim_named_applies(sim->named->pdata[i], vm))
            return TRUE;
    return sim_rules_hard(vm->group);
}

void sim_law_effect(Sim *sim, guint node, const HaEffect *effect)
{
    for (guint i = 0; effect->kind == HA_EFFECT_CHANGE && i < effect->changes->len; i++) {
        const HaChange *change = effect->changes->pdata[i];
        HaConfigVm parsed = {0};
        if (change->kind == HA_CHANGE_UNPARK) {
            SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
            vm->unpark_was_moot = vm->parked < sim->n_nodes && is_moot(sim, vm);
        }
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        sim->vms[sim_find_vm(sim, change->vm)].pin_decided_ms = sim->now_ms;
        ha_move_note_parse(change->value, &parsed);
        sim->vms[sim_find_vm(sim, change->vm)].overrides = FALSE;
        if (parsed.pin_reason == HA_REASON_DRAIN)
            sim_override_decide(sim, node, effect->changes, sim_find_vm(sim, change->vm));
        gboolean repairs = has_hard_rule(sim, &sim->vms[sim_find_vm(sim, change->vm)]) &&
                           g_strcmp0(parsed.pin_by, HA_REPAIR_BY) == 0;
        if (!sim_failback_pin(sim, node, change) && parsed.pin_reason == HA_REASON_BALANCE && !repairs)
            check_balance(sim, node, effect->changes, &sim->vms[sim_find_vm(sim, change->vm)],
                parsed.pin_by && strchr(parsed.pin_by, '@')); /* only admins are USER@HOST */
        g_free(parsed.pin_by);
    }
}

/* ---- VMs that a drain shuts down ---- */

static gboolean is_drained(const Sim *sim, guint node)
{
    return sim->nodes[node].leaving_s || (sim->nodes[node].wish && g_str_has_prefix(sim->nodes[node].wish, "drain"));
}

/* Its guest was asked to shut down for that: what its group says since then is for the next time. */
static gboolean was_asked(const Sim *sim, const SimVm *vm, guint node)
{
    HaOff off = {0};
    ha_off_parse(vm->off, &off);
    gboolean asked = g_strcmp0(off.with, sim_node_name(sim, node)) == 0;
    ha_off_clear(&off);
    return asked;
}

void sim_law_park(Sim *sim, guint index, guint node)
{
    const SimVm *vm = &sim->vms[index];
    if (vm->group->policy->evacuation != HA_EVACUATE_STOP && !sim->nodes[node].leaving_s && !was_asked(sim, vm, node))
        sim_fail(sim, SIM_RESTARTED, "%s is shut down by a drain, its group's evacuation mode is %s", vm->name,
            ha_evacuation_word(vm->group->policy->evacuation));
    gboolean moves = vm->pin != SIM_NOBODY && (vm->pin != node || sim->check->open[index]); /* not by a kept pin */
    if (!is_drained(sim, node) || moves)
        sim_fail(sim, SIM_RESTARTED, "%s is shut down with the drain of %s, which %s", vm->name,
            sim_node_name(sim, node), moves ? "moves it" : "is not drained");
}

void sim_law_restart(Sim *sim, guint index, guint node)
{
    const SimVm *vm = &sim->vms[index];
    const SimNode *from = &sim->nodes[node];
    HaWish wish;
    ha_wish_parse(from->wish, &wish);
    gboolean asked = from->leaving_s || wish.restart ||
                     (wish.restarts && g_ptr_array_find_with_equal_func(wish.restarts, vm->name, g_str_equal, NULL));
    ha_wish_clear(&wish);
    if (!asked && vm->group->policy->evacuation != HA_EVACUATE_LIVE_RESTART)
        sim_fail(sim, SIM_RESTARTED, "%s is shut down to start elsewhere, its group's evacuation mode is %s", vm->name,
            ha_evacuation_word(vm->group->policy->evacuation));
}

void sim_law_unpark(Sim *sim, guint index)
{
    const SimVm *vm = &sim->vms[index];
    if (vm->parked == SIM_NOBODY)
        sim_fail(sim, SIM_RESTARTED, "%s is started, and no drain had stopped it", vm->name);
    else if (is_drained(sim, vm->parked) && !is_moot(sim, vm) && !vm->unpark_was_moot)
        sim_fail(sim, SIM_RESTARTED, "%s is started again, and %s is still drained", vm->name,
            sim_node_name(sim, vm->parked));
}

/* ---- what Pacemaker makes of it ---- */

static void check_tier(Sim *sim, const SimVm *vm, const SimVm *other)
{
    gboolean both_wait = other->act == SIM_ACT_NONE &&
                         sim_schedule_next(sim, other, other->chosen).kind == SIM_NEXT_START &&
                         !sim_order_waits(sim, other) && !sim_order_waits_for_room(sim, other, other->chosen);
    if (other->group->policy->tier < vm->group->policy->tier && both_wait)
        sim_fail(sim, SIM_ORDER, "%s (tier %u) starts before %s (tier %u)", vm->name, vm->group->policy->tier,
            other->name, other->group->policy->tier);
}

void sim_law_start(Sim *sim, guint index)
{
    const SimVm *vm = &sim->vms[index], *first = sim_order_waits(sim, vm);
    if (first)
        sim_fail(sim, SIM_ORDER, "%s of %s starts before %s of %s is ready", vm->name, vm->group->policy->name,
            first->name, first->group->policy->name);
    for (guint i = 0; i < sim->n_vms; i++)
        check_tier(sim, vm, &sim->vms[i]);
}

gboolean sim_law_room_taken(const Sim *sim, guint index, guint node)
{
    if (sim->uncounted)
        return FALSE;
    guint64 mem_mib = sim->vms[index].mem_mib;
    for (guint i = 0; i < sim->n_vms; i++)
        mem_mib += sim->vms[i].chosen == node ? sim->vms[i].mem_mib : 0;
    return mem_mib > sim->nodes[node].mem_mib;
}

/* It runs nowhere, its host is lost, or an admin has put that in standby by hand, whatever room the others have. */
static gboolean seeks_room(const Sim *sim, const SimVm *vm)
{
    guint at = sim_schedule_active_on(sim, vm);
    return at == SIM_NOBODY || sim->nodes[at].state != HA_NODE_ONLINE || sim->nodes[at].standby_by_hand;
}

gboolean sim_law_pushed_off(const Sim *sim, guint index, guint node)
{
    const SimVm *vm = &sim->vms[index];
    guint places[SIM_VMS_MAX];
    gboolean full = sim_law_room_taken(sim, index, node);
    sim_schedule_order(sim, places);
    for (guint i = 0; full && i < sim->n_vms; i++) {
        const SimVm *other = &sim->vms[i];
        gboolean before = other->group->policy->tier < vm->group->policy->tier ||
                          (other->group == vm->group && vm->group->policy->affinity != HA_AFFINITY_NONE && i < index) ||
                          (seeks_room(sim, other) && places[i] < places[index]);
        if (before && other->chosen == node)
            return TRUE;
    }
    return FALSE;
}

void sim_law_migrate(Sim *sim, guint index, guint from, guint to)
{
    const SimVm *vm = &sim->vms[index];
    gboolean asked = vm->pin == to, flees = !sim_schedule_eligible(sim, from) || sim_schedule_barred(sim, vm, from);
    gboolean banned = vm->group->only_on && vm->group->only_on_score == -SIM_INFINITY && !(vm->group->only_on & (1u << from));
    banned |= sim_named_score(sim, vm, from) == -SIM_INFINITY;
    gboolean drawn = sim_life_location(vm, to) > sim_life_location(vm, from);
    if (!asked && !flees && !banned && !drawn && !sim_law_room_taken(sim, index, from))
        sim_fail(sim, SIM_UNEXPLAINED, "Pacemaker moves %s from %s to %s by itself, although it may stay",
            vm->name, sim_node_name(sim, from), sim_node_name(sim, to));
}
