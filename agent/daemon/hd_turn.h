/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_turn - of all hosts that could send what another host lacks, only one should.
 *
 * Each waits in proportion to its rank (hd_rank), and waits anew whenever it hears a host of a lower rank send. So the
 * lowest host that has something sends all of it, and the next one takes over when that host falls silent.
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
