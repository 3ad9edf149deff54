/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_update_plan - plan a rolling update: the order of the hosts, which hosts cannot be updated now, and whether an
 * updated host has come back without new faults.
 */
#ifndef HA_UPDATE_PLAN_H
#define HA_UPDATE_PLAN_H

#include "agent/core/model/ha_note.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/util/ha_window.h"

#define HA_UPDATE_HOST_S 900 /* a host, where none was updated yet: the update and the boot */

typedef struct {
    const HaView *view;     /* with a config */
    const HaLimits *limits; /* with notes: what hosts took before */
    GHashTable *tried;      /* nullable: as ha_plan_drain has it */
    const char *leader;     /* nullable */
    const char *recovering; /* nullable: the lost host whose VMs are being recovered */
    const HaWindow *window; /* nullable: to be kept to */
    const char *unfenced;   /* nullable: what is missing so that hosts can be fenced */
    const HaUpdate *update; /* nullable: the run, or the request for one */
} HaUpdateSight;

/* One host's turn. */
typedef struct {
    char *node;
    char *why;      /* nullable: why it can't go now, and what to do */
    char *costs;    /* nullable: what to know before */
    gboolean waits; /* only the storage stands in its way (ha_replicas.h), which passes by itself */
    gboolean leads;
    guint n_vms;
    guint64 mem_mib; /* of its VMs */
    gint64 took_s;   /* about how long it will take in all */
} HaUpdateTurn;

/** ha_update_turns - @nodes: char*, known to the config. Returns: (transfer full) HaUpdateTurn*, in the order in which
 * they are begun: the emptiest first, the leader last. */
GPtrArray *ha_update_turns(const HaUpdateSight *sight, const GPtrArray *nodes);

/** ha_update_faults - what is wrong with a host that would matter to VMs. Returns: (transfer full) char*,
 * "KEY\tsentence"; a key stays the same as long as the fault. */
GPtrArray *ha_update_faults(const HaView *view, const char *node);
/** ha_update_mount_faults - those of them that show only once the host has left standby: a clone's missing mounts.
 * Returns: NULL if the host should have no such mount. */
GPtrArray *ha_update_mount_faults(const HaView *view, const char *node);
/** ha_update_keys - of @faults, as HaUpdate.before. Returns: (transfer full). */
char *ha_update_keys(const GPtrArray *faults);
/** ha_update_missing - the faults that were not there before. @before: nullable. Returns: (transfer full) sentences;
 * NULL: it is as it was. */
char *ha_update_missing(const GPtrArray *faults, const char *before);

#endif
