/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_turn.h"

static gboolean on_turn(gpointer data)
{
    HdTurn *turn = data;
    turn->source = 0;
    if (turn->send_some(turn->data))
        turn->source = g_timeout_add(HD_TURN_PAUSE_MS, on_turn, turn);
    return G_SOURCE_REMOVE;
}

void hd_turn_await(HdTurn *turn, guint rank)
{
    if (!turn->source)
        turn->source = g_timeout_add(HD_TURN_MS * rank, on_turn, turn);
}

void hd_turn_defer(HdTurn *turn, guint rank)
{
    if (!turn->source)
        return;
    hd_turn_cancel(turn);
    hd_turn_await(turn, rank + 1);
}

void hd_turn_cancel(HdTurn *turn)
{
    g_clear_handle_id(&turn->source, g_source_remove);
}
