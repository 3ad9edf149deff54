/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_metrics - cluster metrics in Prometheus's text format, in a file that node_exporter's textfile collector reads.
 *
 * Every host writes its own file. Cluster-wide metrics are only in the leader's file, so that a sum over all hosts is
 * correct.
 */
#ifndef HD_METRICS_H
#define HD_METRICS_H

#include "agent/core/ha_core.h"

/* What happened since hactld began, as this host said it while it led. */
typedef struct {
    guint64 events[HA_NOTES];
    guint64 landed_ms;   /* of all moves together */
    guint64 failover_ms; /* of all failovers that are done */
} HdCounts;

/** hd_metrics_count - an event that this host says. */
void hd_metrics_count(HdCounts *counts, const HaNote *note);

/** hd_metrics_text - Returns: (transfer full) the whole file. */
char *hd_metrics_text(const HaCore *core, const HdCounts *counts);

#endif
