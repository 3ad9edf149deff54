/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_turn - choose a single sender when several hosts could send the data that another host is missing.
 *
 * Each host waits in proportion to its rank (hd_rank), and restarts its wait whenever a host of a lower rank sends. So
 * the lowest-ranked host that has the data sends all of it, and the next one takes over if that host stops sending.
 */
#ifndef HD_TURN_H
#define HD_TURN_H

#include <glib.h>

#define HD_TURN_MS 200U      /* for each rank */
#define HD_TURN_PAUSE_MS 50U /* between two portions, so that reports and answers get through */

typedef struct {
    gboolean (*send_some)(gpointer data); /* Returns: whether more is left to send */
    gpointer data;
    guint source; /* 0: nothing is to be sent */
} HdTurn;

/** hd_turn_await - there is something to send. Does nothing if this host is waiting or sending already. */
void hd_turn_await(HdTurn *turn, guint rank);
/** hd_turn_defer - a host of a lower rank has sent a part of it. Does nothing if nothing is to be sent. */
void hd_turn_defer(HdTurn *turn, guint rank);
void hd_turn_cancel(HdTurn *turn);

#endif
