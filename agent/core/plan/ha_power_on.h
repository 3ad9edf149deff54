/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_power_on - after `hactl shutdown` (ha_shutdown.h): which VMs start next, and what they wait for. Pure. */
#ifndef HA_POWER_ON_H
#define HA_POWER_ON_H

#include "agent/core/model/ha_shutdown.h"

#define HA_POWER_ON_PATIENCE_MS 600000 /* for missing hosts, and again for missing storage */
#define HA_POWER_ON_IDLE_MS 60000      /* for a VM of an earlier step that Pacemaker does not start */
#define HA_POWER_ON_UNEVEN_MS 30000    /* for the other hosts, once some host reaches the storage */

/* Ascending by how long the next step is held up. */
typedef enum {
    HA_POWER_ON_READY,
    HA_POWER_ON_UNEVEN,  /* some hosts do not reach the storage yet */
    HA_POWER_ON_IDLE,    /* a VM is yet to be started or recorded as off, and Pacemaker does nothing about it */
    HA_POWER_ON_BUSY,    /* Pacemaker has to fence a host, or to finish a start or a stop */
    HA_POWER_ON_STORAGE, /* no host reaches the storage */
} HaPowerOnWait;

typedef struct {
    HaPowerOnWait wait;
    guint32 tier;   /* of @vms */
    GPtrArray *vms; /* const char*, borrowed from the view: the next step; empty if nothing is left that could start */
    char *why;      /* what they wait for: "WHAT; REMEDY" or "WHAT"; NULL with READY */
} HaPowerOn;

/**
 * ha_power_on_next - Pre: the view has a config.
 * @impatient: pass over VMs whose storage is missing.
 * Returns: (transfer full). READY without VMs: no VM is left.
 */
HaPowerOn *ha_power_on_next(const HaView *view, gboolean impatient);
void ha_power_on_free(HaPowerOn *next);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaPowerOn, ha_power_on_free)

/** ha_power_on_missing - Returns: (transfer full) the hosts on record that are not back, on one line; NULL: none. */
char *ha_power_on_missing(const HaView *view, const HaShutdown *shutdown);

#endif
