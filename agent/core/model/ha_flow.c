/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_flow.h"

static guint64 growth_of(const HaFlowCounter *counter, const GArray *before)
{
    for (guint i = 0; before && i < before->len; i++) {
        const HaFlowCounter *old = &g_array_index(before, HaFlowCounter, i);

        if (old->id == counter->id)
            return counter->bytes - MIN(old->bytes, counter->bytes);
    }
    return 0;
}

gboolean ha_flow_sample(HaFlow *flow, GArray *counters, gint64 now_ms)
{
    g_autoptr(GArray) before = flow->counters;
    gboolean ignored = FALSE;

    flow->counters = counters;
    for (guint i = 0; i < counters->len; i++) {
        const HaFlowCounter *counter = &g_array_index(counters, HaFlowCounter, i);

        flow->bytes += growth_of(counter, before);
        ignored = ignored || counter->ignored_ms >= HA_FLOW_WINDOW_MS;
    }
    gboolean enough = flow->bytes >= HA_FLOW_BYTES;
    if (enough || !before || now_ms - flow->since_ms >= HA_FLOW_WINDOW_MS) {
        flow->since_ms = now_ms;
        flow->bytes = 0;
    }
    return enough && !ignored;
}

void ha_flow_clear(HaFlow *flow)
{
    g_clear_pointer(&flow->counters, g_array_unref);
}
