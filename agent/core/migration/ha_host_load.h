/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_host_load - what each host's reports have shown of its memory, its uplink and its path to the storage. Pure.
 *
 * A host's own use is kept apart from that of its VMs (ha_load.h), so the sum is right at once after a migration.
 */
#pragma once

#include "agent/core/model/ha_view.h"

/* A rate in MiB/s that is forgotten, and then 0, unless it is seen again within some hours. */
typedef struct {
    double value;
    gint64 seen_ms;
} HaSeenRate;

typedef struct {
    guint key_hash, delay_ms;
    gint64 seen_ms;
} HaSlowPool;

typedef struct {
    double lasting; /* the lowest value of the last 30 to 60 s */
    double recent;  /* the lowest since since_ms */
    gint64 since_ms;
} HaLevel;

typedef struct {
    char *node; /* first: sorted by it */
    gint64 reported_ms;
    gint64 changed_ms; /* when a VM last came, left or was migrating */
    guint n_vms;
    HaTrend other[HA_RESOURCES]; /* of the uplink: the host's use beyond its VMs'; may be negative */
    HaLevel other_mib;           /* the same of memory */
    double vms_mib;              /* resident, when libvirt last responded */
    HaTrend stall;               /* share of the time in which tasks waited for memory */
    HaTrend disk;                /* of all its VMs */
    HaSeenRate disk_peak;
    HaSeenRate disk_limit;        /* at which its path was the bottleneck */
    gint64 full_ms[HA_RESOURCES]; /* for how long the resource has been exhausted; short breaks only count down */
    gboolean server_slow;         /* its VMs wait for a storage server */
    gint64 server_slow_ms;        /* counted like full_ms */
    HaSlowPool slow_pools[8];     /* only of this host: those that were last seen to be slow for all hosts */
} HaHostLoad;

/** ha_host_load_put_report - ha_view_put_report, and learn from it. @report: (transfer full). */
void ha_host_load_put_report(HaView *view, HaReport *report);
/** ha_host_load_get - Returns: borrowed; NULL if @node has never reported. */
const HaHostLoad *ha_host_load_get(const HaView *view, const char *node);

/** ha_host_load_exhausted - has @resource been exhausted for two minutes? Then the demand exceeds what is measured. */
gboolean ha_host_load_exhausted(const HaHostLoad *host, HaResource resource);
/** ha_host_load_waits_for_server - has server_slow been true for as long? */
gboolean ha_host_load_waits_for_server(const HaHostLoad *host);
/** ha_host_load_fills_path - does it still get about the rate at which its own path was found to be the bottleneck? */
gboolean ha_host_load_fills_path(const HaHostLoad *host);
/** ha_host_load_margin_mib - the memory that is to stay available: a sixteenth, and at most 2 GiB. */
double ha_host_load_margin_mib(const HaReport *report);
/** ha_host_load_settled - has the host had its present VMs long enough for the figures to show it? */
gboolean ha_host_load_settled(const HaHostLoad *host);

/** ha_host_load_slow_for_all - ha_bottleneck_slow_for_all, now or within the last minute. */
guint ha_host_load_slow_for_all(const HaView *view, const char *key);
