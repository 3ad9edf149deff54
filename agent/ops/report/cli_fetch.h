/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_fetch - get another host's part of `hactl report`, by three tasks (cli_remote.h).
 *
 *   report-start  "PERIOD_S DIR" -> "ID"   starts `hactl __report`, which leaves the part in the temporary directory ID
 *   report-wait   "ID"           -> ""     when the part is there
 *   report-read   "OFFSET ID"    -> "" while it is being collected, then "SIZE BASE64"; the last piece removes it
 *
 * The collection runs as a service of its own, so all hosts collect at once, and a process that is stuck on dead
 * storage does not delay a task's result. corosync delivers every piece to all hosts, so pieces are small, and only one
 * is in transit at a time.
 */
#ifndef CLI_FETCH_H
#define CLI_FETCH_H

#include <glib.h>

#define CLI_FETCH_BYTES_MAX ((gsize)8 * 1024 * 1024)

/** cli_fetch_start - @dir: as for cli_collect(). @period_s: how far back the logs go; the hosts' clocks may differ.
 * Returns: (transfer full) the ID; NULL with @error. */
char *cli_fetch_start(const char *node, const char *dir, gint64 period_s, GError **error);

/** cli_fetch_finish - @until_ms: monotonic; the collection must have ended by then. Returns: (transfer full) the part;
 * NULL with @error. */
GBytes *cli_fetch_finish(const char *node, const char *id, gint64 until_ms, GError **error);

/** cli_fetch_serve - `hactl __report`: collect, then wait until the part has been fetched, or remove it after an hour.
 * @order: the input of report-start. */
gboolean cli_fetch_serve(const char *id, const char *order, GError **error);

#endif
