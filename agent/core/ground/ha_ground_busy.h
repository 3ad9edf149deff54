/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_busy - health check for a VM that libvirt cannot migrate until another job has ended, such as a backup or a
 * disk copy.
 */
#ifndef HA_GROUND_BUSY_H
#define HA_GROUND_BUSY_H

#include "agent/core/model/ha_view.h"

#define HA_GROUND_BUSY "vm-busy" /* the fact: subject: the VM, text: with what */

/* The fact of a host that copies the disk of a VM that is off. Subject: the VM. Text: the disk. */
#define HA_GROUND_BUSY_OFF "disk-copied"

/** ha_ground_busy_off - Returns: (transfer full) why @vm can't be started now, with the remedy; NULL: no host copies a
 * disk of it. */
char *ha_ground_busy_off(const HaView *view, const char *vm);

/* How the agent begins its reason when it finds so only then: no attempt that failed. */
#define HA_GROUND_BUSY_REASON "it moves later: "

#endif
