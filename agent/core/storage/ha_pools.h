/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_pools - the content of the file `pools` (ha_pool_known.h, ha_device.h), in which a host records the identity of
 * the cluster's storage, for its resource agent and for when the other hosts are down. Pure.
 */
#ifndef HA_POOLS_H
#define HA_POOLS_H

#include "agent/core/model/ha_view.h"

/** ha_pools_used - the pools that VMs on the host of @report use. Returns: (transfer container) a set of keys. */
GHashTable *ha_pools_used(const HaView *view, const HaReport *report);

/* Which disk this host has for a "block:" key now, as it was last seen. Returns: borrowed; NULL: none, or not known. */
typedef const HaDevice *(*HaPoolsOwn)(const char *key, gpointer data);

/**
 * ha_pools_text - what is to be remembered.
 * @keys: char*, ascending: what this host looks at.
 * @before: what it remembers so far.
 *
 * Of a disk that this host does not have, the right one is remembered as others tell it: it may be attached here only
 * when they are lost.
 * Returns: (transfer full); NULL while nobody can tell (no quorum, no configuration, no report of its own).
 */
char *ha_pools_text(const HaView *view, const GPtrArray *keys, const char *before, HaPoolsOwn own, gpointer data);

#endif
