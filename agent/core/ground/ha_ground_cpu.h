/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_cpu - health check for the CPU that a running VM was started with, which the target of a live migration
 * must also provide.
 */
#ifndef HA_GROUND_CPU_H
#define HA_GROUND_CPU_H

#include "agent/core/model/ha_view.h"

/** ha_ground_cpu_of - its key. Returns: borrowed; NULL: any will do, or nobody can tell. */
const char *ha_ground_cpu_of(const HaView *view, const char *vm);

#endif
