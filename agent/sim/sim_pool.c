/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_pool.h"

#include "agent/core/storage/ha_hang.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_law.h"
#include "agent/sim/sim_schedule.h"

#define HEARD_MS 10000 /* a host's report of a change is with the leader by then, or the host counts as silent */
/* A pool that hangs, from that moment: its last good answer was before, and hactld needs time to find out. */
#define GOOD_BEFORE_MS 4000
#define VERDICT_MS 8000
#define REPORT_MS 2000
#define STALL_MS (VERDICT_MS + HA_HANG_STALL_MS)

/* ---- the storage ---- */

/* @pool: 0 for any. */
static gboolean is_used(const Sim *sim, guint pool)
{
    for (guint i = 0; i < sim->n_vms; i++)
        if (pool ? sim->vms[i].pool == pool : sim->vms[i].pool > 0)
            return TRUE;
    return FALSE;
}

gboolean sim_pool_lost(const Sim *sim, guint node, guint vm)
{
    guint pool = sim->vms[vm].pool;
    return pool && sim->nodes[node].pools_lost[pool - 1];
}

gboolean sim_pool_hangs(const Sim *sim, guint node, guint vm)
{
    return sim->pools_hang && sim_pool_lost(sim, node, vm) && sim_host_has(sim, node, vm);
}

static gint64 turned_ago_ms(const Sim *sim, guint node, guint pool)
{
    return sim->now_ms - sim->nodes[node].pools_turned_ms[pool - 1];
}

static gint64 delay_ms_of(const SimVm *vm)
{
    return vm->group->policy->storage_loss_delay_s * (gint64)1000;
}

gboolean sim_pool_stop_fails(const Sim *sim, guint node, guint vm)
{
    return turned_ago_ms(sim, node, sim->vms[vm].pool) + GOOD_BEFORE_MS >= delay_ms_of(&sim->vms[vm]);
}

void sim_pool_monitor(Sim *sim)
{
    for (guint node = 0; !sim->pools_hang && node < sim->n_nodes; node++)
        for (guint vm = 0; vm < sim->n_vms; vm++)
            sim_host_disk(sim, node, vm, !sim_pool_lost(sim, node, vm));
}

void sim_pool_set(Sim *sim, guint node, guint pool, gboolean lost)
{
    SimNode *host = &sim->nodes[node];
    if (host->pools_lost[pool - 1] == lost)
        return;
    sim_tell(sim, "%s %s pool%u", host->name, lost ? "loses" : "reaches", pool);
    host->pools_lost[pool - 1] = lost;
    host->pools_turned_ms[pool - 1] = sim->now_ms;
    for (guint vm = 0; lost && !sim->pools_hang && vm < sim->n_vms; vm++)
        sim_host_disk(sim, node, vm, !sim_pool_lost(sim, node, vm));
    sim_daemon_report_soon(sim, node);
}

void sim_pool_heal(Sim *sim)
{
    for (guint node = 0; node < sim->n_nodes; node++)
        for (guint pool = 1; pool <= SIM_POOLS; pool++)
            sim_pool_set(sim, node, pool, FALSE);
}

/* ---- a seed's ---- */

void sim_pool_draw(Sim *sim)
{
    GRand *rand = g_rand_new_with_seed((guint32)sim->seed * 2654435761u + 29);
    gboolean there = g_rand_int_range(rand, 0, 4) == 0 || sim->plant == SIM_PLANT_PANIC;
    for (guint i = 0; there && i < sim->n_vms; i++)
        sim->vms[i].pool = (guint)g_rand_int_range(rand, 1, SIM_POOLS + 1);
    for (guint i = 0; there && i < sim->groups->len; i++)
        ((SimGroup *)sim->groups->pdata[i])->policy->on_storage_loss =
            g_rand_int_range(rand, 0, 3) ? HA_STORAGE_RESTART : HA_STORAGE_WAIT;
    sim->pools_hang = there && sim->plant != SIM_PLANT_PANIC && g_rand_boolean(rand);
    g_rand_free(rand);
}

static void on_turn(Sim *sim, SimEvent *event)
{
    sim_pool_set(sim, event->node, event->vm, event->number != 0);
}

static void turn_at(Sim *sim, gint64 at_ms, guint node, guint pool, gboolean lost)
{
    SimEvent *event = sim_at(sim, at_ms, on_turn);
    event->node = node;
    event->vm = pool;
    event->number = lost;
}

void sim_pool_plan(Sim *sim, gint64 until_ms)
{
    GRand *rand = g_rand_new_with_seed((guint32)sim->seed * 2654435761u + 31);
    for (gint n = is_used(sim, 0) ? g_rand_int_range(rand, 1, 4) : 0; n > 0; n--) {
        gint64 at_ms = g_rand_int_range(rand, 20000, (gint32)until_ms);
        gint64 takes_ms = g_rand_int_range(rand, 1000, 120000);
        guint pool = (guint)g_rand_int_range(rand, 1, SIM_POOLS + 1);
        guint first = (guint)g_rand_int_range(rand, 0, (gint32)sim->n_nodes);
        gboolean all = g_rand_int_range(rand, 0, 4) == 0;
        for (guint node = all ? 0 : first; node < (all ? sim->n_nodes : first + 1); node++) {
            turn_at(sim, at_ms, node, pool, TRUE);
            turn_at(sim, at_ms + takes_ms, node, pool, FALSE);
        }
    }
    g_rand_free(rand);
}

/* ---- what hactld hears ---- */

static char *key_of(const Sim *sim, guint pool)
{
    return g_strdup_printf(sim->pools_hang ? "file:/srv/pool%u" : "nbd://pool%u:10809", pool);
}

void sim_pool_needs(const Sim *sim, const SimVm *vm, HaNeeds *needs)
{
    if (vm->pool)
        g_ptr_array_add(needs->storage, key_of(sim, vm->pool));
}

static void report_hanging(const Sim *sim, guint node, guint pool, const char *key, HaReport *report)
{
    gboolean hangs = sim->nodes[node].pools_lost[pool - 1];
    gint64 ago_ms = turned_ago_ms(sim, node, pool);
    gboolean ok = !hangs || ago_ms < VERDICT_MS;
    HaReportStorage *said = ha_report_storage_new(key, ok, ok ? NULL : HA_HANG_REASON);
    said->hangs = !ok;
    said->good_age_ms = hangs ? (guint32)(ago_ms + GOOD_BEFORE_MS) : 1000;
    g_ptr_array_add(report->storage, said);
    for (guint vm = 0; ago_ms >= STALL_MS && vm < sim->n_vms; vm++)
        if (sim->vms[vm].pool == pool && sim_pool_hangs(sim, node, vm))
            g_ptr_array_add(report->facts, ha_fact_new(HA_HANG, sim->vms[vm].name, key, 0));
}

/* A planted bug has the first host say that all is lost. */
void sim_pool_report(const Sim *sim, guint node, HaReport *report)
{
    gboolean panics = sim->plant == SIM_PLANT_PANIC && node == 0;
    for (guint pool = 1; pool <= SIM_POOLS; pool++) {
        if (!is_used(sim, pool))
            continue;
        g_autofree char *key = key_of(sim, pool);
        gboolean lost = panics || sim->nodes[node].pools_lost[pool - 1];
        if (sim->pools_hang)
            report_hanging(sim, node, pool, key, report);
        else
            g_ptr_array_add(report->storage, ha_report_storage_new(key, !lost, lost ? "no connection" : NULL));
    }
    for (guint i = 0; panics && i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        vm->state = vm->state == HA_VM_RUNNING ? HA_VM_IO_ERROR : vm->state;
    }
}

/* ---- the promises ---- */

static gboolean is_for_storage(const HaChange *change)
{
    HaConfigVm parsed = {0};
    ha_move_note_parse(change->value, &parsed);
    g_free(parsed.pin_by);
    return parsed.pin_reason == HA_REASON_STORAGE;
}

static void check_pin(Sim *sim, const SimVm *vm, guint from, guint to)
{
    const SimNode *source = &sim->nodes[from], *target = &sim->nodes[to];
    gint64 since_ms = sim->now_ms - source->pools_turned_ms[vm->pool - 1];
    gboolean lost = source->pools_lost[vm->pool - 1];
    if (lost ? since_ms + (sim->pools_hang ? GOOD_BEFORE_MS : 0) < delay_ms_of(vm) * 9 / 10
             : !source->pools_turned_ms[vm->pool - 1] || since_ms > HEARD_MS)
        sim_fail(sim, SIM_UNEXPLAINED, "%s is restarted for its storage, which %s %s", vm->name, source->name,
            lost ? "has only just lost" : "reaches");
    if (target->pools_lost[vm->pool - 1] && sim->now_ms - target->pools_turned_ms[vm->pool - 1] > HEARD_MS)
        sim_fail(
            sim, SIM_UNEXPLAINED, "%s is restarted on %s, which does not reach its storage", vm->name, target->name);
    if (vm->group->policy->on_storage_loss != HA_STORAGE_RESTART)
        sim_fail(sim, SIM_UNEXPLAINED, "%s is restarted for its storage, and its group says %s", vm->name,
            ha_on_storage_loss_word(vm->group->policy->on_storage_loss));
}

/* Only its own hactld can tell the others that a host has lost a pool. */
static gboolean loss_was_reported(const Sim *sim, guint node, guint pool)
{
    gint64 hung_ms = sim_daemon_hung_ms(sim, node, 2 * REPORT_MS);
    return sim_daemon_running(sim, node) &&
           (!hung_ms || hung_ms - sim->nodes[node].pools_turned_ms[pool - 1] > VERDICT_MS + 2 * REPORT_MS);
}

static void check_live(Sim *sim, guint vm, guint from)
{
    if (sim_pool_hangs(sim, from, vm) && loss_was_reported(sim, from, sim->vms[vm].pool) &&
        turned_ago_ms(sim, from, sim->vms[vm].pool) > STALL_MS + HEARD_MS)
        sim_fail(sim, SIM_UNEXPLAINED, "%s is to migrate live, and its storage hangs on %s", sim->vms[vm].name,
            sim_node_name(sim, from));
}

void sim_pool_pins(Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET)
            continue;
        guint index = sim_find_vm(sim, change->vm);
        const SimVm *vm = &sim->vms[index];
        guint from = sim_schedule_active_on(sim, vm);
        if (from == SIM_NOBODY || !vm->pool || sim_law_is_adopted(change->value))
            continue;
        guint to = sim_find_node(sim, change->node);
        if (is_for_storage(change))
            check_pin(sim, vm, from, to);
        else if (change->mode == HA_MOVE_LIVE && to != from) /* a pin on the VM's own host moves nothing */
            check_live(sim, index, from);
    }
}
