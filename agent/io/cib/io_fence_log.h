/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_fence_log - find the fence devices that this host's fencer has used recently. Pacemaker reports that only in its
 * log. Source: log_async_result() in Pacemaker 2.1.5 and 3.0.0.
 */
#ifndef IO_FENCE_LOG_H
#define IO_FENCE_LOG_H

#include <glib.h>

/** io_fence_log_parse - add the facts of ha_fence_used.h. @journal: as `journalctl --output=short-unix` prints it.
 * Pure. */
void io_fence_log_parse(const char *journal, GPtrArray *facts);

/** io_fence_log_read - the same for this host's last hour. Blocks. */
gboolean io_fence_log_read(GPtrArray *facts, GError **error);

/** io_fence_log_look - the same as an IoFactsLook. */
void io_fence_log_look(GPtrArray *facts);

#endif
