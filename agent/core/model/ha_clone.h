/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_clone - an admin's Pacemaker clones, such as a GFS2 mount, and the order constraints between them and VMs. Pure.
 *
 * A VM keeps migrating live with one constraint: a mandatory, asymmetrical "stop the VM, then the clone". Any order
 * of the starts does harm when the clone stops on one host and starts on another during a migration: a mandatory one
 * turns the migration into a restart, and an optional one closes a loop, so that the transition never ends
 * (tests/unit/io/cib/test_cib_clone.c). A start that comes before the mount is refused by the agent, and tried again.
 */
#ifndef HA_CLONE_H
#define HA_CLONE_H

#include <glib.h>

typedef struct {
    char *id;        /* first: sorted by it */
    char *directory; /* nullable: what its first ocf:heartbeat:Filesystem mounts */
    guint n_mounts;  /* how many of those it has */
} HaClone;

/* What one constraint says about a VM and a clone. A symmetrical one has two of these. */
typedef enum {
    HA_CLONE_START_OPTIONAL = 1 << 0,
    HA_CLONE_START_MANDATORY = 1 << 1,
    HA_CLONE_STOP_OPTIONAL = 1 << 2,
    HA_CLONE_STOP_MANDATORY = 1 << 3,
} HaCloneForm;

#define HA_CLONE_LIVE ((guint)HA_CLONE_STOP_MANDATORY)

typedef struct {
    char *vm; /* first: sorted by it */
    char *clone;
    char *constraint;
    guint forms;  /* HaCloneForm */
    gboolean own; /* hactl wrote it */
} HaCloneOrder;

/** ha_clone_new - @directory: nullable. */
HaClone *ha_clone_new(const char *id, const char *directory, guint n_mounts);
void ha_clone_free(HaClone *clone);

HaCloneOrder *ha_clone_order_new(const char *vm, const char *clone, const char *constraint, guint forms);
void ha_clone_order_free(HaCloneOrder *order);

/** ha_clone_forms - all that @orders (HaCloneOrder*, ascending VM) say about @vm and @clone. @own_only: hactl's. */
guint ha_clone_forms(const GPtrArray *orders, const char *vm, const char *clone, gboolean own_only);

#endif
