/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_waves.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"

static guint64 size_mib(const HaPlanMove *move)
{
    return move->mem_mib + move->huge_pages_mib;
}

const char *ha_plan_bound(const HaView *view, const char *vm)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    return known && !known->exempt ? ha_rules_bond(view->config, known) : NULL;
}

/* Small ones first: they never wait behind a big one. Then those that are stopped and started: they wait for whatever
 * Pacemaker has begun, off. Blocked ones last. */
static gint by_execution(gconstpointer a, gconstpointer b)
{
    const HaPlanMove *x = *(HaPlanMove *const *)a, *y = *(HaPlanMove *const *)b;
    gboolean bx = x->block != HA_BLOCK_NONE, by = y->block != HA_BLOCK_NONE;
    if (bx != by)
        return bx ? 1 : -1;
    if (!bx && x->mode != y->mode)
        return x->mode == HA_MOVE_RESTART ? 1 : -1;
    if (!bx && size_mib(x) != size_mib(y))
        return size_mib(x) < size_mib(y) ? -1 : 1;
    return strcmp(x->vm, y->vm);
}

static gint by_wave(gconstpointer a, gconstpointer b)
{
    const HaPlanMove *x = *(HaPlanMove *const *)a, *y = *(HaPlanMove *const *)b;
    gboolean both_move = x->block == HA_BLOCK_NONE && y->block == HA_BLOCK_NONE;
    if (!both_move || x->wave == y->wave)
        return by_execution(a, b);
    return x->wave < y->wave ? -1 : 1;
}

typedef struct {
    HaPlan *plan;
    const HaView *view;
    const HaLimits *limits;
    guint n; /* moves that are not blocked: the first ones */
    guint32 wave;
    guint in_wave;
    guint64 smallest_mib;
    HaMoveMode mode;   /* of those in the wave */
    guint64 wave_ms;   /* likewise: the sum of their busy_ms */
    gboolean may_mix;  /* VMs of unlike size, in a short wave */
} Filler;

static HaPlanMove *at(const Filler *filler, guint index)
{
    return filler->plan->moves->pdata[index];
}

static gboolean in_group(const Filler *filler, guint index, const char *group)
{
    return ha_plan_bound(filler->view, at(filler, index)->vm) == group;
}

static guint32 transfer_ms(const HaPlanMove *move)
{
    return move->estimate_ms - MIN(move->outlook.prepare_ms, move->estimate_ms);
}

/* For how long the move may keep others of its wave waiting. */
static guint64 busy_ms(const HaPlanMove *move)
{
    return move->mode == HA_MOVE_RESTART || move->outlook.may_not_end ? G_MAXUINT32 : transfer_ms(move);
}

/* Pacemaker chooses the order within a wave. Where the time may run out, the small VMs must not wait for a big one. */
static gboolean time_may_run_out(const HaPlan *plan, const HaView *view)
{
    const HaConfigNode *node = plan->node && view->config ? ha_config_find_node(view->config, plan->node) : NULL;
    return node && (ha_node_wish(node)->hardware || ha_node_wish(node)->leaving || ha_node_wish(node)->deadline_s);
}

static void put(Filler *filler, HaPlanMove *move)
{
    const HaLimits *limits = filler->limits;
    guint32 prepare_ms = move->outlook.prepare_ms;
    filler->in_wave++;
    move->wave = filler->wave;
    if (filler->in_wave % MAX(limits->moves_per_node, 1) == 1 || limits->moves_per_node == 1)
        filler->plan->estimate_ms += prepare_ms;
    filler->plan->estimate_ms += transfer_ms(move);
    filler->wave_ms += busy_ms(move);
}

/* A new transition does not begin while an action of the last one is in flight: a small VM in a wave with a big one
 * could be held up for long. @move: the largest of @n. */
static void make_room(Filler *filler, guint n, const HaPlanMove *move)
{
    gboolean alike = (filler->limits->queue && move->mode == HA_MOVE_LIVE) || size_mib(move) <= 2 * MAX(filler->smallest_mib, 1);
    gboolean stays_short = filler->may_mix && filler->wave_ms + n * busy_ms(move) <= HA_PLAN_WAVE_SHORT_MS;
    if (filler->wave && filler->in_wave + n <= filler->limits->moves_per_wave && (alike || stays_short) &&
        move->mode == filler->mode)
        return;
    filler->wave++;
    filler->wave_ms = 0;
    filler->in_wave = 0;
    filler->smallest_mib = size_mib(move);
    filler->mode = move->mode;
}

/* Its VMs, if the one at @last is the last of them. */
static void put_group(Filler *filler, guint last, const char *group)
{
    guint n = 1;
    for (guint i = last + 1; i < filler->n; i++)
        if (in_group(filler, i, group))
            return;
    for (guint i = 0; i < last; i++)
        n += in_group(filler, i, group);
    make_room(filler, n, at(filler, last));
    for (guint i = 0; i <= last; i++)
        if (in_group(filler, i, group))
            put(filler, at(filler, i));
}

void ha_plan_waves(HaPlan *plan, const HaView *view, const HaLimits *limits)
{
    Filler filler = {.plan = plan, .view = view, .limits = limits, .may_mix = !time_may_run_out(plan, view)};
    g_ptr_array_sort(plan->moves, by_execution);
    plan->estimate_ms = 0;
    while (filler.n < plan->moves->len && at(&filler, filler.n)->block == HA_BLOCK_NONE)
        filler.n++;
    plan->n_blocked += plan->moves->len - filler.n;
    for (guint i = 0; i < filler.n; i++) {
        const char *group = ha_plan_bound(view, at(&filler, i)->vm);
        if (group) {
            put_group(&filler, i, group);
            continue;
        }
        make_room(&filler, 1, at(&filler, i));
        put(&filler, at(&filler, i));
    }
    g_ptr_array_sort(plan->moves, by_wave);
}

gboolean ha_plan_returns(const HaView *view, const HaConfigVm *vm, const char *node)
{
    if (g_strcmp0(vm->home, node) == 0)
        return TRUE;
    const char *group = vm->wanted_running ? ha_plan_bound(view, vm->name) : NULL;
    const HaConfigNode *home = vm->home ? ha_config_find_node(view->config, vm->home) : NULL;
    if (home && (ha_node_wish(home)->kind == HA_WISH_RETURN || ha_node_wish(home)->resumes))
        return FALSE; /* two returns must not move it at once */
    for (guint i = 0; group && i < view->config->vms->len; i++) {
        const HaConfigVm *other = view->config->vms->pdata[i];
        if (g_strcmp0(other->home, node) != 0 || !other->wanted_running || ha_plan_bound(view, other->name) != group)
            continue;
        const char *at = ha_view_where(view, other->name).node;
        if (at && !g_str_equal(at, node))
            return TRUE;
    }
    return FALSE;
}
