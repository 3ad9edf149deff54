/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_capacity - which VMs would find no place if hosts were lost (N+k), before any is.
 *
 * Memory as ha_view_node_mem counts it (the reserve taken off, VMs that hactl does not manage counted in; a VM on its
 * way counts where it goes), every hard limit of ha_place and the groups' hard only_on. The lost hosts' VMs are
 * packed the big ones first, once onto the emptiest host and, if that leaves one over, once as tightly as they go; the
 * better packing counts. That is a heuristic: a VM said to find no place might fit if others were moved. `could_fit`
 * says whether the hosts left have the memory in all; no VM said to find a place lacks one. Pacemaker packs
 * differently, so the VMs that some order of starts would leave without memory are named too (ha_crowding.h).
 *
 * Like Pacemaker, it restarts a VM against its group's hard affinity, or on a host that is failing or still being
 * drained, rather than not at all. Such a compromise is named, and makes no loss a bad one.
 *
 * A VM whose disk its host alone has is down with it, whatever room there is. It is named with the others, but makes no
 * loss a bad one: its admin chose that, and a shortage of room would not be noticed beside it.
 */
#ifndef HA_CAPACITY_H
#define HA_CAPACITY_H

#include "agent/core/model/ha_view.h"

#define HA_CAPACITY_LOSE_MAX 3u
#define HA_CAPACITY_SETS_MAX 10000u /* more sets of hosts are not tried: then those of the fullest hosts alone */
#define HA_CAPACITY_LISTED 128u     /* losses kept: all of single hosts, of several the worst */

typedef enum {
    HA_COMPROMISE_HOST,    /* it shares one with a VM that it should be apart from */
    HA_COMPROMISE_SITE,    /* likewise */
    HA_COMPROMISE_PARTS,   /* from the VMs that it should be together with */
    HA_COMPROMISE_FAILING, /* it restarts on failing hardware */
    HA_COMPROMISE_DRAINED, /* or on a host that is being drained, and is not in standby yet */
    HA_COMPROMISE_ORDER,   /* it fits, unless other VMs start first and take the memory */
    HA_COMPROMISES
} HaCompromise;

typedef struct {
    char *vm;
    guint64 mem_mib;
    char *why;
    gboolean nowhere; /* no host left may run it, however much memory there is */
    gboolean tied;    /* the lost host alone has its disk */
    HaCompromise compromise; /* of a VM in HaCapacityLoss.compromised */
} HaCapacityVm;

typedef struct {
    char *vm;
    guint64 mem_mib;
    char *node;
} HaCapacityPlace;

typedef struct {
    GPtrArray *hosts;   /* char*, ascending: lost at once */
    guint n_vms;        /* to be recovered */
    guint64 mem_mib;    /* theirs together */
    GPtrArray *down;    /* HaCapacityVm*, ascending name: no place, or tied */
    guint n_short;      /* of them: those without a place */
    GPtrArray *placed;  /* HaCapacityPlace*, ascending name: the others; only of one host or site that is asked for */
    GPtrArray *compromised; /* HaCapacityVm*, ascending name: those that are restarted with a compromise */
    gboolean could_fit; /* there are VMs without a place, and memory enough in all */
} HaCapacityLoss;

typedef struct {
    guint lose;          /* hosts at once */
    guint n_sets, n_bad; /* sets of hosts that were tried, and that leave a VM without a place */
    gboolean exhaustive; /* every set was tried */
    GPtrArray *tied;     /* char*, ascending: VMs that are down as long as the host is that alone has their disk */
    GPtrArray *losses;   /* HaCapacityLoss*: for one host all, by name; else the bad ones, the worst first */
    GPtrArray *compromised[HA_COMPROMISES]; /* char*, ascending: the VMs of each kind, in losses that are not bad */
    char *site;          /* nullable: its hosts are the one set that was tried */
} HaCapacity;

/** ha_capacity_check - @lose: 1..HA_CAPACITY_LOSE_MAX. @view: has a config. Returns: (transfer full). */
HaCapacity *ha_capacity_check(const HaView *view, guint lose);
/** ha_capacity_check_node - the loss of this host alone, and where its VMs would go. @node: of the view's config.
 * Pacemaker places them itself: this is one way in which they fit. Returns: (transfer full). */
HaCapacity *ha_capacity_check_node(const HaView *view, const char *node);
/** ha_capacity_check_site - the same for all hosts of @site at once. @site: has hosts in the view's config. */
HaCapacity *ha_capacity_check_site(const HaView *view, const char *site);
void ha_capacity_free(HaCapacity *capacity);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaCapacity, ha_capacity_free)

/**
 * ha_capacity_fingerprint - a number that changes with anything that ha_capacity_check looks at, at a small part of its
 * cost.
 */
guint64 ha_capacity_fingerprint(const HaView *view, guint lose);

/** ha_capacity_worst - the loss that leaves the most VMs without a place. Returns: borrowed, NULL when none leaves any.
 */
const HaCapacityLoss *ha_capacity_worst(const HaCapacity *capacity);

/** ha_capacity_first - of the worst loss, the first VM without a place. @nowhere: the first that no memory would help.
 * Returns: borrowed; NULL: there is none. */
const HaCapacityVm *ha_capacity_first(const HaCapacity *capacity, gboolean nowhere);

/** ha_capacity_kept - of the worst loss, a VM that no memory would help, and why. Returns: (transfer full), NULL: none.
 */
char *ha_capacity_kept(const HaCapacity *capacity);

/** ha_capacity_sentence - "all VMs can be restarted if any 1 host fails", or whose loss leaves which VMs down.
 * Returns: (transfer full). */
char *ha_capacity_sentence(const HaCapacity *capacity);

#endif
