/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_time - parse a date or time that a user has typed. */
#ifndef CLI_TIME_H
#define CLI_TIME_H

#include <glib.h>

/**
 * cli_parse_time - "2d" ago, "2 hours ago", "2026-12-01", "2026-12-01 03:00", "03:00", "yesterday", "now",
 * "@1790000000".
 * @text: borrowed, any bytes. Without an offset or Z it is local time. A time of day without a date is the last one.
 * @end: a day means its end, rather than its beginning.
 *
 * Returns: FALSE with a sentence about @text otherwise.
 */
gboolean cli_parse_time(const char *text, gint64 now_s, gboolean end, gint64 *ret_s, GError **error);

#endif
