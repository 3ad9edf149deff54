/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a planner could do that knows the future: the bound that the others are measured by. */
#include "agent/sim/replay/sim_policy.h"

#define AHEAD 12u /* steps that it knows: an hour */
#define MOVES_MAX 64u

typedef struct {
    const SimPolicyView *view;
    guint *at, *n_on;
    gdouble *ahead; /* [host * AHEAD + step], cores that will be asked for */
} Foresight;

static gdouble asked(const Foresight *foresight, guint vm, guint ahead)
{
    const SimPolicyView *view = foresight->view;
    return sim_traces_at(view->traces, vm, view->step + 1 + ahead) / 100 * view->scale;
}

static void put(Foresight *foresight, guint vm, guint host, gdouble sign)
{
    for (guint k = 0; k < AHEAD; k++)
        foresight->ahead[host * AHEAD + k] += sign * asked(foresight, vm, k);
}

/* Core-steps that @host leaves undone in the hour, with @vm's load added @sign times. A full host counts a little even
 * if it does all: so does the measure. */
static gdouble lost(const Foresight *foresight, guint host, guint vm, gdouble sign)
{
    gdouble sum = 0, cores = foresight->view->cores;
    for (guint k = 0; k < AHEAD; k++) {
        gdouble load = foresight->ahead[host * AHEAD + k] + (sign != 0 ? sign * asked(foresight, vm, k) : 0);
        sum += load >= cores ? load - cores + 0.1 : 0;
    }
    return sum;
}

static gboolean help(Foresight *foresight, guint host, GArray *moves)
{
    const SimPolicyView *view = foresight->view;
    SimPolicyMove best = {0, host};
    gdouble gain = 0, before = lost(foresight, host, 0, 0);
    for (guint vm = 0; vm < view->n_vms; vm++) {
        gdouble off = foresight->at[vm] == host ? before - lost(foresight, host, vm, -1) : 0;
        for (guint to = 0; off > gain && to < view->n_hosts; to++) {
            if (to == host || (foresight->n_on[to] + 1) * view->vm_mem_mib > view->mem_mib)
                continue;
            gdouble saved = off - lost(foresight, to, vm, 1) + lost(foresight, to, 0, 0);
            if (saved > gain) {
                gain = saved;
                best = (SimPolicyMove){vm, to};
            }
        }
    }
    if (best.to == host)
        return FALSE;
    put(foresight, best.vm, host, -1);
    put(foresight, best.vm, best.to, 1);
    foresight->n_on[host]--;
    foresight->n_on[best.to]++;
    foresight->at[best.vm] = best.to;
    g_array_append_val(moves, best);
    return TRUE;
}

/* It waits until the last moment: the fewest moves are those that are needed. */
void sim_foresight_step(gpointer state, const SimPolicyView *view, GArray *moves)
{
    g_autofree guint *at = g_memdup2(view->at, view->n_vms * sizeof *at);
    g_autofree guint *n_on = g_new0(guint, view->n_hosts);
    g_autofree gdouble *ahead = g_new0(gdouble, (gsize)view->n_hosts * AHEAD);
    Foresight foresight = {.view = view, .at = at, .n_on = n_on, .ahead = ahead};
    for (guint vm = 0; vm < view->n_vms; vm++) {
        n_on[at[vm]]++;
        put(&foresight, vm, at[vm], 1);
    }
    for (guint host = 0; host < view->n_hosts; host++)
        while (ahead[host * AHEAD] >= view->cores && moves->len < MOVES_MAX && help(&foresight, host, moves))
            ;
}
