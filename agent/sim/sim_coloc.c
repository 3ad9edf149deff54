/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_coloc.h"

#include <string.h>

#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_schedule.h"

struct SimColoc {
    const Sim *sim;
    guint eligible;
    GPtrArray *with, *followers; /* GArray of SimPair, for each VM */
    gboolean *merging;           /* breaks circles */
};

gint sim_coloc_add(gint a, gint b)
{
    if (a <= -SIM_INFINITY || b <= -SIM_INFINITY)
        return -SIM_INFINITY;
    if (a >= SIM_INFINITY || b >= SIM_INFINITY)
        return SIM_INFINITY;
    return CLAMP(a + b, -SIM_INFINITY, SIM_INFINITY);
}

/* ---- who is with whom ---- */

/* By priority, then by name. */
static gint compare(const Sim *sim, guint a, guint b)
{
    const SimVm *one = &sim->vms[a], *other = &sim->vms[b];
    if (one->group->priority != other->group->priority)
        return one->group->priority > other->group->priority ? -1 : 1;
    return strcmp(one->name, other->name);
}

static gint by_primary(gconstpointer a, gconstpointer b, gpointer sim)
{
    return compare(sim, ((const SimPair *)a)->with, ((const SimPair *)b)->with);
}

static gint by_dependent(gconstpointer a, gconstpointer b, gpointer sim)
{
    return compare(sim, ((const SimPair *)a)->vm, ((const SimPair *)b)->vm);
}

/* Among equals, the later constraint comes first. */
static void put(SimColoc *coloc, SimPair pair)
{
    g_array_prepend_val(coloc->with->pdata[pair.vm], pair);
    g_array_prepend_val(coloc->followers->pdata[pair.with], pair);
}

static void put_group(SimColoc *coloc, const SimGroup *group)
{
    g_autoptr(GArray) before = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; group->pair && i < coloc->sim->n_vms; i++) {
        if (coloc->sim->vms[i].group != group)
            continue;
        guint first = group->pair > 0 && before->len ? before->len - 1 : 0;
        first = group->block ? before->len - before->len % group->block : first;
        for (guint j = first; j < before->len; j++)
            put(coloc, (SimPair){i, g_array_index(before, guint, j), group->pair, group->block > 0, !group->aloof});
        g_array_append_val(before, i);
    }
}

SimColoc *sim_coloc_new(const Sim *sim, guint eligible)
{
    SimColoc *coloc = g_new0(SimColoc, 1);
    coloc->sim = sim;
    coloc->eligible = eligible;
    coloc->with = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    coloc->followers = g_ptr_array_new_with_free_func((GDestroyNotify)g_array_unref);
    coloc->merging = g_new0(gboolean, sim->n_vms + 1);
    for (guint i = 0; i < sim->n_vms; i++) {
        g_ptr_array_add(coloc->with, g_array_new(FALSE, FALSE, sizeof(SimPair)));
        g_ptr_array_add(coloc->followers, g_array_new(FALSE, FALSE, sizeof(SimPair)));
    }
    for (guint i = 0; i < sim->groups->len; i++)
        put_group(coloc, sim->groups->pdata[i]);
    for (guint i = 0; i < sim->pairs->len; i++)
        put(coloc, g_array_index(sim->pairs, SimPair, i));
    for (guint i = 0; i < sim->n_vms; i++) {
        g_array_sort_with_data(coloc->with->pdata[i], by_primary, (gpointer)sim);
        g_array_sort_with_data(coloc->followers->pdata[i], by_dependent, (gpointer)sim);
    }
    return coloc;
}

void sim_coloc_free(SimColoc *coloc)
{
    g_ptr_array_unref(coloc->with);
    g_ptr_array_unref(coloc->followers);
    g_free(coloc->merging);
    g_free(coloc);
}

const GArray *sim_coloc_with(const SimColoc *coloc, guint vm)
{
    return coloc->with->pdata[vm];
}

/* ---- once the other is assigned ---- */

/* Are two nodes one place for this colocation? */
static gboolean is_one_place(const SimColoc *coloc, const SimPair *pair, guint a, guint b)
{
    const Sim *sim = coloc->sim;
    return pair->by_site ? g_strcmp0(sim->nodes[a].site, sim->nodes[b].site) == 0 : a == b;
}

static gboolean any_available(const SimColoc *coloc, const gint *scores)
{
    for (guint i = 0; i < coloc->sim->n_nodes; i++)
        if ((coloc->eligible & (1u << i)) && scores[i] >= 0)
            return TRUE;
    return FALSE;
}

/* One that leaves no node at all is passed over, unless it is absolute. */
void sim_coloc_follow(const SimColoc *coloc, SimScores *scores, const SimPair *with, guint node)
{
    guint vm = with->vm;
    gint pair = with->score;
    SimScores work;
    if (node == SIM_NOBODY && pair < 0)
        return;
    memcpy(work, scores[vm], sizeof work);
    for (guint i = 0; i < coloc->sim->n_nodes; i++) {
        if (node == SIM_NOBODY)
            work[i] = sim_coloc_add(-pair, work[i]);
        else if (is_one_place(coloc, with, i, node))
            work[i] = sim_coloc_add(pair, work[i]);
    }
    if (ABS(pair) >= SIM_INFINITY || any_available(coloc, work))
        memcpy(scores[vm], work, sizeof work);
}

/* ---- before ---- */

/* Another VM's wish for a node, as far as the rule lets it count. */
static gint share(const SimColoc *coloc, const SimPair *pair, const gint *scores, guint node, gfloat factor)
{
    gint score = -SIM_INFINITY;
    for (guint i = 0; i < coloc->sim->n_nodes; i++)
        if ((coloc->eligible & (1u << i)) && is_one_place(coloc, pair, i, node))
            score = MAX(score, scores[i]);
    if (factor < 0 && score < 0) /* dislike of what the other dislikes is no liking */
        return 0;
    gfloat part = factor * (gfloat)score;
    gint whole = (gint)(part < 0 ? part - 0.5 : part + 0.5);
    if (!whole && score)
        return factor > 0 ? 1 : -1;
    return whole;
}

typedef struct {
    const SimColoc *coloc;
    const SimScores *scores;
    const GPtrArray *next; /* whom the chain is followed to: coloc->with or ->followers */
} Chain;

/* Does the chain go on over @pair? A running VM may not ask those that follow it. */
static gboolean asks(const Chain *chain, const SimPair *pair)
{
    const Sim *sim = chain->coloc->sim;
    return chain->next == chain->coloc->with || pair->influence ||
           sim_schedule_active_on(sim, &sim->vms[pair->with]) == SIM_NOBODY;
}

/* @work: the scores so far; the wishes of the VM at the far end of @pair are added, and those further on in the chain.
 * @sign: of the colocations before it. */
static void add_wishes(const Chain *chain, const SimPair *pair, gfloat sign, gint *work)
{
    const SimColoc *coloc = chain->coloc;
    guint other = chain->next == coloc->with ? pair->with : pair->vm;
    gfloat factor = sign * ((gfloat)pair->score / (gfloat)SIM_INFINITY);
    SimScores sum;
    if (coloc->merging[other] || !asks(chain, pair))
        return;
    coloc->merging[other] = TRUE;
    for (guint i = 0; i < coloc->sim->n_nodes; i++)
        sum[i] = sim_coloc_add(share(coloc, pair, chain->scores[other], i, factor), work[i]);
    if (any_available(coloc, sum)) {
        const GArray *further = chain->next->pdata[other];
        for (guint i = 0; i < further->len; i++)
            add_wishes(chain, &g_array_index(further, SimPair, i), factor < 0 ? -1.0f : 1.0f, sum);
        memcpy(work, sum, coloc->sim->n_nodes * sizeof *work);
    }
    coloc->merging[other] = FALSE;
}

static void add_all(const Chain *chain, guint vm, gint *work)
{
    const GArray *pairs = chain->next->pdata[vm];
    for (guint i = 0; i < pairs->len; i++)
        add_wishes(chain, &g_array_index(pairs, SimPair, i), 1.0f, work);
}

void sim_coloc_foresee(const SimColoc *coloc, const SimScores *scores, guint vm, gint *ret_scores)
{
    Chain chain = {coloc, scores, coloc->with};
    memcpy(ret_scores, scores[vm], sizeof(SimScores));
    if (!any_available(coloc, ret_scores))
        return;
    coloc->merging[vm] = TRUE;
    add_all(&chain, vm, ret_scores);
    coloc->merging[vm] = FALSE;
}

/* It may be among its followers' followers: Pacemaker breaks no circle here. */
void sim_coloc_lead(const SimColoc *coloc, SimScores *scores, guint vm)
{
    Chain chain = {coloc, (const SimScores *)scores, coloc->followers};
    SimScores work;
    memcpy(work, scores[vm], sizeof work);
    add_all(&chain, vm, work);
    memcpy(scores[vm], work, sizeof work);
}
