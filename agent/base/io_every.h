/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_every - timers for periodic work. On an idle host a wakeup costs more than the work, so they share their wakeups.
 */
#pragma once

#include <glib.h>

/** io_every - g_timeout_add() for work that may begin up to a second off its time. Returns: the source's id. */
static inline guint io_every(guint period_ms, GSourceFunc work, gpointer data)
{
    return period_ms && period_ms % 1000 == 0 ? g_timeout_add_seconds(period_ms / 1000, work, data)
                                              : g_timeout_add(period_ms, work, data);
}
