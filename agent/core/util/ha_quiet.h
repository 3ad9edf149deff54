/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_quiet - hours of the day, UTC, in which nothing is moved automatically.
 */
#ifndef HA_QUIET_H
#define HA_QUIET_H

#include <glib.h>

#define HA_QUIET_RANGES_MAX 8u
#define HA_QUIET_DAY_MIN (24u * 60u)

typedef struct {
    guint n; /* ranges; 0: never quiet */
    struct {
        guint from_min, to_min; /* of the day; may pass midnight; from == to: never */
    } ranges[HA_QUIET_RANGES_MAX];
} HaQuiet;

/**
 * ha_quiet_parse - "22:00-06:30", "22-6", "22:00 - 24:00", "10pm to 6am", "22:00-06:00, 12:00-13:00", "none", "always".
 *
 * Returns: FALSE, @ret_quiet untouched, for anything else.
 */
gboolean ha_quiet_parse(const char *text, HaQuiet *ret_quiet);

/** ha_quiet_always - the whole day. */
HaQuiet ha_quiet_always(void);

gboolean ha_quiet_now(const HaQuiet *quiet, gint64 now_s);

#endif
