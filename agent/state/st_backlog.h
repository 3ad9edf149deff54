/* SPDX-License-Identifier: GPL-2.0-or-later */
/* st_backlog - the file that records until when Pacemaker's fencer on some host counts as having a backlog (ra_pace.h).
 * Times are monotonic. */
#ifndef ST_BACKLOG_H
#define ST_BACKLOG_H

#include <glib.h>

gboolean st_backlog_write(const char *run_dir, gint64 until_us, GError **error);

/** st_backlog_until_us - Returns: 0 if there has been no backlog since the boot. */
gint64 st_backlog_until_us(const char *run_dir);

#endif
