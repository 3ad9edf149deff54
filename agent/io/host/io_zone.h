/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_zone - read a time zone from this host's zoneinfo. */
#ifndef IO_ZONE_H
#define IO_ZONE_H

#include "agent/core/util/ha_zone.h"

/** io_zone_read - @name: as ha_zone_is_name has it. @now_s: from then on, for more than a year. Returns: n 0 where the
 * host does not know it. */
HaZone io_zone_read(const char *name, gint64 now_s);

#endif
