/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_zone - a time zone: its offset from UTC, and when that changes. The host's zoneinfo is read elsewhere
 * (agent/io/host/io_zone.h).
 */
#ifndef HA_ZONE_H
#define HA_ZONE_H

#include <glib.h>

#define HA_ZONE_NAME_BYTES 48u /* "America/Argentina/ComodRivadavia" is the longest */
#define HA_ZONE_SPANS_MAX 4u

typedef struct {
    char name[HA_ZONE_NAME_BYTES]; /* "Europe/Berlin" */
    guint n;                       /* 0: not known here */
    struct {
        gint64 from_s; /* Unix; of the first one: long ago */
        gint32 offset_s;
    } spans[HA_ZONE_SPANS_MAX]; /* ascending */
} HaZone;

/** ha_zone_is_name - may @name be the name of one? Whether it is, only zoneinfo knows. */
gboolean ha_zone_is_name(const char *name);

/** ha_zone_local_s - what clocks there show at @at_s, in seconds since 1970 began on them. @zone: nullable: UTC. */
gint64 ha_zone_local_s(const HaZone *zone, gint64 at_s);

#endif
