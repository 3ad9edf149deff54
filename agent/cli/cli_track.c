/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_track_private.h"
#include "agent/core/model/ha_job.h"

static void move_free(CliTrackMove *move)
{
    g_free(move->vm);
    g_free(move->from);
    g_free(move->to);
    g_free(move->detail);
    g_free(move->remedy);
    g_free(move->evidence.target);
    g_free(move->evidence.confirmed);
    g_free(move);
}

static void news_free(CliNews *news)
{
    g_free(news->text);
    g_free(news);
}

CliTrackMove *cli_track_add_move(CliTrack *track, const char *vm, const char *from, const char *to)
{
    CliTrackMove *move = g_new0(CliTrackMove, 1);
    move->vm = g_strdup(vm);
    move->from = from && *from ? g_strdup(from) : NULL;
    move->to = g_strdup(to);
    move->duration_ms = -1;
    move->was_there = track->kind != CLI_TRACK_DRAIN;
    g_ptr_array_add(track->moves, move);
    return move;
}

void cli_track_set_text(char **text, const char *value)
{
    if (g_strcmp0(*text, value) == 0)
        return;
    g_free(*text);
    *text = g_strdup(value);
}

CliTrack *cli_track_new(
    CliTrackKind kind, const char *subject, const char *target, const Hactl__Plan *plan, gint64 now_ms)
{
    CliTrack *track = g_new0(CliTrack, 1);
    track->kind = kind;
    track->subject = g_strdup(subject);
    track->target = g_strdup(target);
    track->moves = g_ptr_array_new_with_free_func((GDestroyNotify)move_free);
    track->news = g_ptr_array_new_with_free_func((GDestroyNotify)news_free);
    track->jobs = ha_jobs_new();
    track->begun_ms = now_ms;
    track->settle_ms = CLI_TRACK_SETTLE_MS;
    track->patience_ms = CLI_TRACK_BEGIN_MS;
    track->sound = TRUE;
    for (gsize i = 0; plan && i < plan->n_moves; i++) {
        const Hactl__PlanMove *planned = plan->moves[i];
        CliTrackMove *move = cli_track_add_move(track, planned->vm, planned->from, planned->to);
        move->mode = (HaMoveMode)planned->mode;
        move->told = move->planned = planned->block != HA_BLOCK_NONE;
        if (planned->block == HA_BLOCK_NONE)
            continue;
        move->state = CLI_MOVE_STAYS;
        cli_track_set_text(
            &move->detail, planned->detail ? planned->detail : ha_block_text((HaBlock)planned->block, NULL));
        cli_track_set_text(&move->remedy, planned->remedy);
    }
    for (gsize i = 0; plan && i < plan->n_stops; i++)
        cli_track_add_move(track, plan->stops[i], subject, NULL);
    return track;
}

void cli_track_free(CliTrack *track)
{
    if (!track)
        return;
    g_free(track->subject);
    g_free(track->target);
    g_free(track->cancelled_by);
    g_ptr_array_unref(track->moves);
    g_ptr_array_unref(track->news);
    g_ptr_array_unref(track->jobs);
    g_free(track);
}

CliTrackMove *cli_track_find_move(const CliTrack *track, const char *vm)
{
    for (guint i = 0; i < track->moves->len; i++) {
        CliTrackMove *move = track->moves->pdata[i];
        if (g_strcmp0(move->vm, vm) == 0)
            return move;
    }
    return NULL;
}

guint cli_track_count(const CliTrack *track, CliMoveState state)
{
    guint n = 0;
    for (guint i = 0; i < track->moves->len; i++)
        n += ((const CliTrackMove *)track->moves->pdata[i])->state == state;
    return n;
}

gboolean cli_track_moves_on(const CliTrack *track)
{
    for (guint i = 0; i < track->moves->len; i++)
        if (((const CliTrackMove *)track->moves->pdata[i])->moves_on)
            return TRUE;
    return FALSE;
}

void cli_track_explain(CliTrack *track, const Hactl__Plan *plan)
{
    for (gsize i = 0; i < plan->n_moves; i++) {
        const Hactl__PlanMove *planned = plan->moves[i];
        CliTrackMove *move = cli_track_find_move(track, planned->vm);
        if (!move || move->state != CLI_MOVE_STAYS || planned->block == HA_BLOCK_NONE)
            continue;
        if (planned->detail && move->failures == 0)
            cli_track_set_text(&move->detail, planned->detail);
        if (planned->remedy && move->failures == 0)
            cli_track_set_text(&move->remedy, planned->remedy);
    }
}
