/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_recall - the private state that a rule keeps from one step to the next, per VM, per host or for the cluster.
 *
 * Each rule defines its struct in its own .c file, so no other code can read it. The struct begins with `char *name`,
 * is zeroed when first requested, and is dropped together with its VM or host. A new leader does not need any of this
 * state (docs/internals/states.md, rule R3).
 */
#ifndef HA_RECALL_H
#define HA_RECALL_H

#include "agent/core/model/ha_config.h"

typedef enum { HA_RECALL_VMS, HA_RECALL_NODES, HA_RECALL_CLUSTER } HaRecallScope;

typedef struct {
    HaRecallScope scope;
    gsize bytes;           /* of the struct */
    void (*clear)(void *); /* nullable: free what the struct owns besides its name */
} HaRecallKind;

typedef struct HaRecall HaRecall;

HaRecall *ha_recall_new(void);
void ha_recall_free(HaRecall *recall);

/** ha_recall_of - @kind: a constant, known by its address. @name: of the VM or node. Returns: borrowed; stays where it
 * is until the thing is forgotten. */
gpointer ha_recall_of(HaRecall *recall, const HaRecallKind *kind, const char *name);
/** ha_recall_own - of kind HA_RECALL_CLUSTER. Returns: borrowed. */
gpointer ha_recall_own(HaRecall *recall, const HaRecallKind *kind);
/** ha_recall_all - Returns: borrowed array of all that was asked for, ascending name. */
const GPtrArray *ha_recall_all(HaRecall *recall, const HaRecallKind *kind);

/** ha_recall_forget - what @config has no longer. */
void ha_recall_forget(HaRecall *recall, const HaConfig *config);
/** ha_recall_fits - is nothing remembered of more things than there are? */
gboolean ha_recall_fits(const HaRecall *recall, guint vms, guint nodes);

#endif
