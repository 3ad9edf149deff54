/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/fencing/ha_fence_used.h"

#include "agent/core/fencing/ha_power.h"

#include <string.h>

HaFact *ha_fence_used_fact(const char *node, const char *device, gboolean ok, gint64 time_s)
{
    g_autofree char *subject = g_strjoin(" ", node, device, NULL);

    return ha_fact_new(HA_FENCE_USED, subject, ok ? HA_FENCE_USED_OK : "failed", time_s);
}

static gboolean has_result(const GPtrArray *facts, const char *node, const HaFenceDevice *device, gboolean ok)
{
    g_autofree char *subject = g_strjoin(" ", node, device->name, NULL);

    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        if (g_str_equal(fact->subject, subject) && (g_strcmp0(fact->text, HA_FENCE_USED_OK) == 0) == ok)
            return TRUE;
    }
    return FALSE;
}

char *ha_fence_used_names(const HaConfig *config, const GPtrArray *facts, const char *node, gboolean ok)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
    GString *names = g_string_new(NULL);

    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        gboolean worked = has_result(facts, node, device, TRUE);
        if (ok ? worked : !worked && !ha_power_is_kdump(device) && has_result(facts, node, device, FALSE))
            g_string_append_printf(names, "%s%s", names->len ? " and " : "",
                device->name + (g_str_has_prefix(device->name, HA_FENCE_PREFIX) ? strlen(HA_FENCE_PREFIX) : 0));
    }
    return g_string_free(names, names->len == 0);
}

/* Returns: (transfer container) HaFact*. */
static GPtrArray *recent_facts(const HaView *view, gint64 age_s)
{
    GPtrArray *recent = g_ptr_array_new();

    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = report ? ha_facts_of(report->facts, HA_FENCE_USED, &first) : 0;
        for (guint j = first; report && j < first + n; j++)
            if (report->time_s - ((const HaFact *)report->facts->pdata[j])->value <= age_s)
                g_ptr_array_add(recent, report->facts->pdata[j]);
    }
    return recent;
}

char *ha_fence_used_failed(const HaView *view, const char *node, gint64 age_s)
{
    g_autoptr(GPtrArray) recent = recent_facts(view, age_s);

    return ha_fence_used_names(view->config, recent, node, FALSE);
}

gboolean ha_fence_used_succeeded(const HaView *view, const char *node, gint64 age_s)
{
    g_autoptr(GPtrArray) recent = recent_facts(view, age_s);
    g_autofree char *prefix = g_strconcat(node, " ", NULL);

    for (guint i = 0; i < recent->len; i++) {
        const HaFact *fact = recent->pdata[i];
        if (g_str_has_prefix(fact->subject, prefix) && g_strcmp0(fact->text, HA_FENCE_USED_OK) == 0)
            return TRUE;
    }
    return FALSE;
}
