/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_stay.h"

#include "agent/sim/sim_host.h"

struct SimStays {
    GArray *of[SIM_VMS_MAX]; /* nullable: SimStay, oldest first */
    guint boots[SIM_VMS_MAX];
};

SimStays *sim_stays_new(void)
{
    return g_new0(SimStays, 1);
}

void sim_stays_free(SimStays *stays)
{
    for (guint i = 0; i < SIM_VMS_MAX; i++)
        g_clear_pointer(&stays->of[i], g_array_unref);
    g_free(stays);
}

static SimStay *nth(const Sim *sim, guint vm, guint back)
{
    GArray *all = sim->stays->of[vm];
    return all && back < all->len ? &g_array_index(all, SimStay, all->len - 1 - back) : NULL;
}

const SimStay *sim_stay_nth(const Sim *sim, guint vm, guint back)
{
    return nth(sim, vm, back);
}

const SimStay *sim_stay_now(const Sim *sim, guint vm)
{
    const SimStay *last = nth(sim, vm, 0);
    return last && last->until_ms == SIM_STAY_LASTS ? last : NULL;
}

gboolean sim_stay_record(Sim *sim, guint vm)
{
    SimStays *stays = sim->stays;
    const SimStay *now = sim_stay_now(sim, vm);
    gboolean booted = sim->vms[vm].boots > stays->boots[vm];

    stays->boots[vm] = sim->vms[vm].boots;
    if (now && !booted && sim_host_has(sim, now->node, vm))
        return FALSE;
    if (now)
        nth(sim, vm, 0)->until_ms = sim->now_ms;
    SimStay stay = {sim_host_where(sim, vm), sim->now_ms, SIM_STAY_LASTS, booted};
    if (stay.node == SIM_NOBODY)
        return FALSE;
    if (!stays->of[vm])
        stays->of[vm] = g_array_new(FALSE, FALSE, sizeof(SimStay));
    g_array_append_val(stays->of[vm], stay);
    return booted;
}

gboolean sim_stay_was_on(const Sim *sim, guint vm, guint node, gint64 since_ms, gboolean live)
{
    const SimStay *stay;
    for (guint i = 0; (stay = nth(sim, vm, i)) && stay->until_ms >= since_ms; i++)
        if (stay->node == node && !(live && stay->booted))
            return TRUE;
    return FALSE;
}
