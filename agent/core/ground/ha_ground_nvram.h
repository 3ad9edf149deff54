/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_nvram - health check for two VMs whose definitions name the same UEFI variable (NVRAM) file, because one
 * was copied from the other.
 */
#ifndef HA_GROUND_NVRAM_H
#define HA_GROUND_NVRAM_H

#include "agent/core/model/ha_view.h"

/** ha_ground_nvram_warning - what is to be said to who gives this definition. Returns: (transfer full) a sentence with
 * the remedy; NULL: no other VM has its file. */
char *ha_ground_nvram_warning(const HaView *view, const HaNeeds *needs);

#endif
