/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_job.h"

#include "agent/wire/wire_result.h"

WireType wire_job = {"job", &ha_job_record, &hactl__job__descriptor};

/* A host that is lost but not fenced may still be at work. */
static gboolean is_off(const Hactl__View *view, const char *name)
{
    if (!view->quorate || !view->pacemaker)
        return FALSE;
    for (gsize i = 0; i < view->n_nodes; i++)
        if (g_strcmp0(view->nodes[i]->node, name) == 0)
            return view->nodes[i]->state == HA_NODE_OFFLINE && !view->nodes[i]->heard && !view->nodes[i]->agent;
    return TRUE;
}

static Hactl__Job *put_public(WireArena *arena, const HaJob *job, gboolean with_log)
{
    HaJob shown = *job;
    GPtrArray none = {0};
    shown.words = &none;
    shown.log = with_log ? job->log : &none;
    shown.directory = NULL;
    return wire_record_put(arena, &wire_job, &shown);
}

void wire_job_put_view(WireArena *arena, const GPtrArray *jobs, Hactl__View *view)
{
    view->n_jobs = jobs->len;
    view->jobs = wire_arena_pointers(arena, jobs->len);
    for (guint i = 0; i < jobs->len; i++) {
        Hactl__Job *job = view->jobs[i] = put_public(arena, jobs->pdata[i], FALSE);
        job->state = ha_job_state_seen(jobs->pdata[i], is_off(view, job->node), view->time_s);
    }
}

GBytes *wire_job_build(const HaJob *job)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    result.job = put_public(arena, job, TRUE);
    return wire_result_pack(&result, TRUE);
}
