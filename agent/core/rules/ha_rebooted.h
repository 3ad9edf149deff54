/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_rebooted - report a guest that rebooted itself right after a migration. One event names both, to help whoever
 * looks for the cause.
 */
#ifndef HA_REBOOTED_H
#define HA_REBOOTED_H

#include "agent/core/ha_core.h"

/* The fact that a host tells: subject: the VM, text: how long after its arrival, value: when, Unix ms. */
#define HA_REBOOTED "guest-rebooted"
#define HA_REBOOTED_AFTER_S 60 /* later ones have another reason */
#define HA_REBOOTED_TOLD_S 60  /* a host tells it so long */

#endif
