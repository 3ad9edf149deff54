/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_postcopy - health check: can a host be the target of a post-copy migration, in which the VM runs there
 * before all of its memory has arrived?
 */
#ifndef HA_GROUND_POSTCOPY_H
#define HA_GROUND_POSTCOPY_H

#include "agent/core/model/ha_report.h"

#define HA_GROUND_POSTCOPY "postcopy" /* the fact: value 1: it can; 0: text says why not, "WHAT; REMEDY" */

/** ha_ground_postcopy_lack - Returns: borrowed: why not; NULL: it can, or the host has not said. */
const char *ha_ground_postcopy_lack(const HaReport *host);

#endif
