/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_size - how large a cluster may grow: the sizes that were measured (docs/limits.md). Pure.
 *
 * Only growth is refused. A cluster that is larger already keeps working, and takes every change that does not enlarge
 * it. These are not the bounds of any array or message: the planner and the simulator take larger clusters.
 */
#ifndef HA_SIZE_H
#define HA_SIZE_H

#include "agent/core/model/ha_view.h"

#define HA_SIZE_HOSTS 16U
#define HA_SIZE_VMS 1000U
#define HA_SIZE_POOLS 2000U

/* The definition that a VM is to have. */
typedef struct {
    const char *vm;       /* first: lists are sorted by it. Need not be in the cluster yet */
    const HaNeeds *needs; /* nullable: not known, or the VM is removed */
    gboolean removed;
} HaSizeChange;

/**
 * ha_size_refusal - why the cluster may not grow by these changes.
 * @view: borrowed, with a config.
 * @changes: HaSizeChange*, ascending vm, each VM once.
 *
 * The property hactl-allow-oversize lifts the limits, up to the number of pools that a host can monitor.
 * Returns: (transfer full) "WHAT; REMEDY"; NULL: it may.
 */
char *ha_size_refusal(const HaView *view, const GPtrArray *changes);

/** ha_size_refusal_of_vm - the same for one VM that is added, or gets another definition. */
char *ha_size_refusal_of_vm(const HaView *view, const HaNeeds *needs);

/** ha_size_refusal_of_count - the same for the number of VMs alone. @allowed: hactl-allow-oversize is set. */
char *ha_size_refusal_of_count(guint before, guint after, gboolean allowed);

/** ha_size_refusal_of_hosts - the same for hosts, where the override is the command's --force. */
char *ha_size_refusal_of_hosts(guint before, guint after, gboolean force);

#endif
