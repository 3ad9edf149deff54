/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_transfer.h"

#include "agent/migrate/mig_arrival.h"

#include <string.h>

#define LOOK_MS 20000 /* two hosts that hardly answer */

void ra_transfer_remark(HaTransfer *transfer, char *text)
{
    g_autofree char *before = transfer->amiss, *more = text;

    transfer->amiss = before && more ? g_strdup_printf("%s; %s", before, more) : g_strdup(before ? before : more);
}

/* The guest's memory goes where the target's libvirt is reached (mig_run_stream_uri). */
static char *path_of(const char *target_uri)
{
    g_autofree char *stream = mig_run_stream_uri(target_uri);

    return stream ? g_strdup(stream + strlen("tcp://")) : NULL;
}

/* Of one that failed there are only the numbers that were seen while it ran. */
static void take_sample(HaTransfer *transfer, const MigSample *last)
{
    transfer->took_ms = (guint32)MIN(last->elapsed_ms, G_MAXUINT32);
    transfer->sent_bytes = last->processed_bytes;
    transfer->passes = last->iteration;
    transfer->bandwidth_bytes_per_s = last->bandwidth_bytes_per_s;
}

static void take_figures(HaTransfer *transfer, const MigFigures *figures, guint timed_syncs)
{
    transfer->pause_ms = figures->pause_ms;
    transfer->took_ms = figures->took_ms;
    transfer->setup_ms = figures->setup_ms;
    transfer->passes = figures->passes - MIN(timed_syncs, figures->passes);
    transfer->sent_bytes = figures->sent_bytes;
    transfer->memory_bytes = figures->memory_bytes;
    transfer->used_bytes = figures->used_bytes;
    transfer->bandwidth_bytes_per_s = figures->bandwidth_bytes_per_s;
}

/* What it was sent at while others had the link says nothing of the way. */
static void leave_out(HaTransfer *transfer, guint held_ms)
{
    guint32 copied_ms = transfer->took_ms - MIN(transfer->took_ms, transfer->setup_ms + held_ms);

    if (held_ms == 0 || copied_ms == 0)
        return;
    transfer->took_ms -= held_ms;
    transfer->bandwidth_bytes_per_s = transfer->sent_bytes * 1000 / copied_ms;
}

HaTransfer *ra_transfer_measure(
    const RaEnv *env, const char *uuid, const char *target_uri, const char *path, const MigReport *result)
{
    g_auto(MigArrival) arrival = {.figures = result->figures, .seen = result->witnessed};

    if (!result->begun || env->abroad) /* the cluster keeps records of moves between its nodes */
        return NULL;
    HaTransfer *transfer = ha_transfer_new(env->vm, env->migrate_target);
    transfer->path = path ? g_strdup(path) : path_of(target_uri);
    transfer->transport = g_strconcat(ha_transport_word(result->last.transport),
        result->last.step == MIG_STEP_POSTCOPY ? ", post-copy" : "", env->encrypt ? ", encrypted" : "", NULL);
    take_sample(transfer, &result->last);
    if (result->outcome != MIG_OUTCOME_ON_TARGET)
        return transfer;
    /* Pacemaker would take us for hanging, and the VM for lost. */
    if (!arrival.seen && ra_env_left_ms(env->end_us) < LOOK_MS) {
        ra_transfer_remark(transfer, g_strdup("no time was left to verify the VM on the target host"));
        return transfer;
    }
    if (!arrival.seen)
        mig_arrival_look(env->vm, uuid, env->libvirt_uri, target_uri, &arrival);
    if (arrival.figures.took_ms)
        take_figures(transfer, &arrival.figures, result->last.timed_syncs);
    leave_out(transfer, result->last.held_ms);
    transfer->seen = arrival.seen;
    ra_transfer_remark(transfer, g_strdup(arrival.amiss));
    return transfer;
}
