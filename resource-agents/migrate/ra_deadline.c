/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_deadline.h"

#include "resource-agents/common/ra_peers.h"

#define LOOK_US ((gint64)5 * G_USEC_PER_SEC)

MigLimits ra_deadline_limits(const RaEnv *env, guint64 operation_ms)
{
    guint64 deadline_ms = env->deadline_ms ? MIN(env->deadline_ms, operation_ms) : operation_ms;

    return (MigLimits){
        .downtime_start_ms = env->downtime_ms,
        .downtime_max_ms = env->downtime_max_ms,
        .deadline_ms = deadline_ms,
        .adapts = env->deadline_ms == 0 && !env->abroad, /* Pacemaker does not wait for one that leaves the cluster */
        .spare_ms = operation_ms - deadline_ms,
        .stall_ms = MIG_STALL_MS,
        .last_pause_ms = ha_ladder_last_pause_ms(env->ladder),
        .passes = env->ladder->passes,
    };
}

char *ra_deadline_cut(const RaEnv *env)
{
    guint64 timeout_ms = (guint64)(env->end_us - env->begin_us) / 1000;

    if (env->deadline_ms <= timeout_ms)
        return NULL;
    return g_strdup_printf("deadline_s is %" G_GUINT64_FORMAT
                           ", but the timeout of the VM's migrate_to operation allows "
                           "only %" G_GUINT64_FORMAT " s",
        env->deadline_ms / 1000, timeout_ms / 1000);
}

gboolean ra_deadline_gives_way(RaDeadlineWatch *watch, gint64 now_us)
{
    const RaEnv *env = watch->env;
    gboolean first = watch->looked_us == 0;

    if (env->abroad || now_us - (first ? env->begin_us : watch->looked_us) < LOOK_US)
        return FALSE;
    if (!first && now_us - env->begin_us < MIG_DEADLINE_MIN_MS * (gint64)1000)
        return FALSE;
    guint lost = ra_peers_lost(env);

    watch->looked_us = now_us;
    if (first)
        watch->lost = lost;
    return lost > watch->lost;
}

char *ra_deadline_veto(gpointer data)
{
    RaDeadlineWatch *watch = data;
    char *why = watch->other ? watch->other(watch->other_data) : NULL;

    if (why == NULL && watch->instead)
        return watch->instead(watch->instead_data);
    if (why == NULL && ra_deadline_gives_way(watch, g_get_monotonic_time()))
        return g_strdup("the migration was aborted so that a lost host can be fenced");
    return why;
}
