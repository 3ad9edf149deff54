/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_stale_work - the part of io_stale that runs in hactl-storage. */
#pragma once

#include <glib.h>

typedef struct {
    gint32 pid;
    gint32 fd; /* in that process */
} IoStaleWork;

/** io_stale_work - @ret_stale: a gboolean. */
void io_stale_work(gconstpointer input, gpointer ret_stale);
