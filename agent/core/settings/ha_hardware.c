/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_hardware.h"

#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/settings/ha_grading.h"

static gint64 decay_of(const HaView *view)
{
    return (gint64)ha_option_of(view->config, HA_OPTION_ALERT_DECAY);
}

char *ha_hardware_cause(const HaView *view, const char *node)
{
    const HaConfigNode *known = node ? ha_config_find_node(view->config, node) : NULL;
    g_autoptr(GPtrArray) gradings = ha_gradings_read(view->config);
    const HaAlert *worst = NULL;
    for (guint i = 0; known && i < known->alerts->len; i++) {
        const HaAlert *alert = known->alerts->pdata[i];
        if (ha_alert_counts(alert, view->now_s, decay_of(view)) &&
            (!worst || ha_grading_of(gradings, alert, view->now_s) > ha_grading_of(gradings, worst, view->now_s)))
            worst = alert;
    }
    return worst ? ha_alert_label(worst->component, worst->text) : g_strdup("a hardware alert");
}

gboolean ha_hardware_evacuates(const HaConfigVm *vm)
{
    return vm->pin_reason == HA_REASON_DRAIN && g_strcmp0(vm->pin_by, HA_EVACUATE_BY) == 0;
}

static HaAlert *muted_of(const HaView *view, const GPtrArray *gradings, const GPtrArray *fault)
{
    for (guint i = 0; i < fault->len; i++) {
        HaAlert *alert = fault->pdata[i];
        if (ha_alert_is_muted(alert, view->now_s) && view->now_s < ha_alert_end_s(alert, decay_of(view)) &&
            (alert->severity == HA_SEVERITY_CRITICAL ||
                ha_grading_of(gradings, alert, view->now_s) == HA_GRADE_FAILING))
            return alert;
    }
    return NULL;
}

GPtrArray *ha_hardware_muted(const HaView *view, const HaConfigNode *node)
{
    GPtrArray *muted = g_ptr_array_new();
    if (!node->alerts->len)
        return muted;
    g_autoptr(GPtrArray) gradings = ha_gradings_read(view->config);
    g_autoptr(GPtrArray) faults = ha_alerts_groups(node->alerts);
    for (guint i = 0; i < faults->len; i++) {
        HaAlert *alert = muted_of(view, gradings, faults->pdata[i]);
        if (alert)
            g_ptr_array_add(muted, alert);
    }
    return muted;
}

/* An older leader would ignore the duration, and mute the alert for good. */
char *ha_hardware_timed_mute_refusal(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(view, node);
        if (report && !ha_facts_find(report->facts, HA_HARDWARE_TIMED_MUTE, ""))
            return g_strdup_printf(
                "the hactl version on %s does not support --for; upgrade that host first, or omit --for", node);
    }
    return NULL;
}
