/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the epoch of this host's CIB, and that it has stayed behind another host's (ha_ground_cib_behind.c). */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/core/ground/ha_ground_facts.h"

/* Pacemaker synchronizes a host that joins within seconds. */
#define PATIENCE_MS 20000

struct HdCibBehind {
    gint64 since_ms; /* 0: it is not behind */
};

static gint64 highest_epoch(const HaView *view)
{
    gint64 highest = 0;

    for (guint i = 0; i < view->members->len; i++) {
        const HaMember *member = view->members->pdata[i];
        const HaReport *report = member->node ? ha_view_report(view, member->node) : NULL;
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_CIB_EPOCH, "") : NULL;
        if (fact && strcmp(member->node, view->self) != 0)
            highest = MAX(highest, fact->value);
    }
    return highest;
}

/* The others' reports are older than this host's copy, so a host that keeps up is not behind them for long. */
static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    struct HdCibBehind *own = daemon->own.cib_behind;

    if (!view->config || view->awaited || (gint64)view->config->epoch >= highest_epoch(view))
        own->since_ms = 0;
    else if (!own->since_ms)
        own->since_ms = hd_now_ms();
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaView *view = ha_core_view(daemon->core);
    gint64 since_ms = daemon->own.cib_behind->since_ms;

    if (!view->config)
        return;
    g_ptr_array_add(report->facts, ha_fact_new(HA_CIB_EPOCH, "", NULL, (gint64)view->config->epoch));
    if (since_ms && hd_now_ms() - since_ms >= PATIENCE_MS)
        g_ptr_array_add(report->facts, ha_fact_new(HA_CIB_BEHIND, "", NULL, 0));
}

const HdPart hd_part_cib_behind = {.size = sizeof(struct HdCibBehind), .tick = tick, .fill_report = fill_report};
