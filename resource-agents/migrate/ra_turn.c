/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_turn.h"

#include "resource-agents/common/ra_gate.h"
#include "agent/state/st_file.h"

#include <glib/gstdio.h>
#include <unistd.h>

#define WAIT_MS 5000

static gboolean try_now(RaTurn *turn)
{
    gboolean held = FALSE;

    turn->fd = ra_gate_try(turn->path, &held);
    if (!held)
        g_clear_pointer(&turn->path, g_free);
    return !held;
}

void ra_turn_begin(RaTurn *turn, const char *run_dir)
{
    g_mkdir_with_parents(run_dir, 0700);
    *turn = (RaTurn){.path = st_file_below(run_dir, ST_MIGRATES), .fd = -1};
    try_now(turn);
}

gboolean ra_turn_waits(const RaTurn *turn)
{
    return turn->path != NULL;
}

gboolean ra_turn_take(gpointer data, gboolean ready)
{
    RaTurn *turn = data;
    gint64 now_us = g_get_monotonic_time();

    if (turn->path == NULL || try_now(turn))
        return TRUE;
    if (ready && turn->waiting_us == 0)
        turn->waiting_us = now_us;
    if (!ready || now_us - turn->waiting_us < WAIT_MS * (gint64)1000)
        return FALSE;
    g_clear_pointer(&turn->path, g_free);
    return TRUE;
}

void ra_turn_end(gpointer data)
{
    RaTurn *turn = data;

    if (turn->fd < 0)
        return;
    close(turn->fd);
    turn->fd = -1;
}

void ra_turn_clear(RaTurn *turn)
{
    ra_turn_end(turn);
    g_clear_pointer(&turn->path, g_free);
}
