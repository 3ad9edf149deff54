/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_pairs - reduce an admin's mandatory colocation and order constraints to pairs of resources, as Pacemaker's
 * scheduler does with resource sets, tags and templates. Plain libxml2.
 *
 * Source: Pacemaker 2.1.5, pcmk_sched_colocation.c and pcmk_sched_ordering.c.
 */
#ifndef IO_CIB_PAIRS_H
#define IO_CIB_PAIRS_H

#include <glib.h>
#include <libxml/tree.h>

typedef enum {
    IO_CIB_PAIR_WITH,  /* the dependent runs on the primary's host */
    IO_CIB_PAIR_APART, /* the dependent runs on another host */
    IO_CIB_PAIR_AFTER, /* the dependent is restarted whenever the primary is */
} IoCibPairKind;

/* The members are borrowed from the CIB. */
typedef struct {
    IoCibPairKind kind;
    const xmlNode *constraint;
    const char *dependent, *primary; /* resource ids */
} IoCibPair;

/**
 * io_cib_pairs_read - the pairs of all constraints but hactl's own, in the order of the CIB.
 * @vms: has the ids of the VMs as its keys; they need not be looked up as tags.
 * Returns: (transfer full) IoCibPair.
 */
GArray *io_cib_pairs_read(const xmlNode *cib, GHashTable *vms);

/** io_cib_pairs_set - Returns: the <resource_set> that @set refers to with id-ref, or else @set. */
const xmlNode *io_cib_pairs_set(const xmlNode *set);

#endif
