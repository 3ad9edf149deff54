/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_typed - parse values that people type into hactl.conf and into cluster properties. Pure.
 *
 * Blanks around a value (including no-break spaces), a pair of quotes, letter case and a blank before a unit are
 * ignored. An ambiguous value is rejected, and the caller reports it.
 */
#ifndef HA_TYPED_H
#define HA_TYPED_H

#include <glib.h>

/** ha_typed_trim - without blanks around it. @text: any bytes. Returns: (transfer full). */
char *ha_typed_trim(const char *text);

/** ha_typed_clean - without blanks around it, nor a pair of quotes. @text: any bytes. Returns: (transfer full). */
char *ha_typed_clean(const char *text);

/** ha_typed_shown - fit for a message: no control characters or broken UTF-8, and not long. Returns: (transfer full).
 */
char *ha_typed_shown(const char *text);

/** ha_typed_pairs - "a=1 b = 2 MiB/s, c=3" is "a=1", "b=2 MiB/s", "c=3"; a word without = in front stays alone.
 * Returns: (transfer full). */
char **ha_typed_pairs(const char *text);

/** ha_typed_yes - yes, no, true, false, on, off, 1, 0, enabled, disabled and their first letters. Returns: FALSE,
 * @ret_yes untouched, for anything else. */
gboolean ha_typed_yes(const char *text, gboolean *ret_yes);

/** ha_typed_never - no, off, 0, none, never, false, disabled, or nothing at all: what switches a thing off. */
gboolean ha_typed_never(const char *text);

/** ha_typed_path - a path as one types it in a shell: in quotes where it needs them. Returns: (transfer full). */
char *ha_typed_path(const char *path);

typedef enum {
    HA_TYPED_COUNT,   /* 4 */
    HA_TYPED_TIME_MS, /* 300, 300ms, 0.5 s, 1h30m, 1 h 30 min, 1h30 */
    HA_TYPED_TIME_S,
    HA_TYPED_MIB,  /* 2048, 2G, 2 GiB, 512 MB: powers of 1024, whatever the unit's name */
    HA_TYPED_MIBPS /* 200, 200 MiB/s, 0.2G; 800 Mbit/s, 1 Gbit */
} HaTypedUnit;

/**
 * ha_typed_number - an amount.
 * @unit: of a number without one, and of the result, which is rounded to whole ones, but never down to 0.
 *
 * Returns: FALSE, @ret_number untouched, for anything else.
 */
gboolean ha_typed_number(const char *text, HaTypedUnit unit, guint64 *ret_number);

#endif
