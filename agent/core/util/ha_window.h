/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_window - a maintenance window, given as days and hours: "sat,sun 01:00-05:00; wed 22:00-02:00". Times are in UTC,
 * unless a time zone is given at the end: "sat 01:00-05:00 Europe/Berlin".
 */
#ifndef HA_WINDOW_H
#define HA_WINDOW_H

#include "agent/core/util/ha_quiet.h"
#include "agent/core/util/ha_zone.h"

#define HA_WINDOW_PARTS_MAX 8u

typedef struct {
    guint n; /* 0: never */
    struct {
        guint days; /* bit 0: Monday; the day on which its hours begin */
        HaQuiet hours;
    } parts[HA_WINDOW_PARTS_MAX];
    char zone_name[HA_ZONE_NAME_BYTES]; /* "": UTC */
    const HaZone *zone;                 /* nullable, borrowed: that zone; without it the window never opens */
} HaWindow;

/** ha_window_parse - days by their first three letters or more, "mon-fri", none for every day; hours as
 * ha_quiet_parse reads them. Parts are separated by ";". Its zone is for the caller to add. Returns: FALSE, @ret_window
 * untouched, for anything else. */
gboolean ha_window_parse(const char *text, HaWindow *ret_window);

/** ha_window_lacks_zone - Returns: (transfer full) a sentence, when it names a time zone that is not there; NULL. */
char *ha_window_lacks_zone(const HaWindow *window);

/** ha_window_left_s - how long it stays open. Returns: 0: it is closed; at most a week. */
gint64 ha_window_left_s(const HaWindow *window, gint64 now_s);
/** ha_window_next_s - when it opens next, for at least @length_s. Returns: Unix time, @now_s where it is open for so
 * long; 0: never. */
gint64 ha_window_next_s(const HaWindow *window, gint64 now_s, gint64 length_s);

/** ha_window_text - a time as the window has it: "sat 01:00 UTC", "sat 01:00 Europe/Berlin, which is sat 00:00 UTC".
 * Returns: (transfer full). */
char *ha_window_text(const HaWindow *window, gint64 at_s);

#endif
