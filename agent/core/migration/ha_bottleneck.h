/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_bottleneck - which network link or storage server is saturated, according to the latest reports. Pure. */
#pragma once

#include "agent/core/model/ha_view.h"

#define HA_BOTTLENECK_FULL 0.9 /* of a link's speed */

/** ha_bottleneck_uplink - the busiest card that carries guests; without guests, the fastest one under a bridge.
 * Returns: borrowed; NULL: none is known. */
const HaReportCard *ha_bottleneck_uplink(const HaReport *report);
/** ha_bottleneck_on_uplink - may the traffic of @vm pass @card? */
gboolean ha_bottleneck_on_uplink(const HaView *view, const HaReportVm *vm, const HaReportCard *card);

typedef enum {
    HA_BOTTLENECK_NONE,
    HA_BOTTLENECK_SERVER, /* or it cannot be told: requests queue on every host that sends many */
    HA_BOTTLENECK_PATH,   /* of this host: its card is full of disk traffic, or requests queue here and not elsewhere */
} HaBottleneck;

/** ha_bottleneck_disk - what holds back the disks of @vm, or of any VM of @report if that is NULL. */
HaBottleneck ha_bottleneck_disk(const HaView *view, const HaReport *report, const HaReportVm *vm);

/** ha_bottleneck_slow_for_all - is the pool @key in use, and slow on every host, of which there are several?
 * Returns: the least delay that a host sees, in ms; 0 if not. */
guint ha_bottleneck_slow_for_all(const HaView *view, const char *key);
