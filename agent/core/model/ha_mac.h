/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_mac - detect two VMs with the same MAC address. On the same network each receives the other's packets, and both
 * lose their connections. Usually one VM was copied from the other.
 */
#ifndef HA_MAC_H
#define HA_MAC_H

#include "agent/core/model/ha_view.h"

typedef struct {
    const char *mac, *vm, *other; /* borrowed from the view; vm comes before other */
} HaMacClash;

/** ha_mac_clashes - of all VMs of the configuration. Returns: (transfer full) HaMacClash*, by address, each VM with the
 * next one that has it. O(n log n). */
GPtrArray *ha_mac_clashes(const HaView *view);

/** ha_mac_warning - what is to be said to who gives this definition. @old: nullable: its present one, whose addresses
 * are no news. Returns: (transfer full) a sentence with the remedy; NULL: none. */
char *ha_mac_warning(const HaView *view, const HaNeeds *needs, const HaNeeds *old);

#endif
