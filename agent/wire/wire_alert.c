/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_alert.h"

#include "agent/core/rules/ha_alerts_kept.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/ha_fence.h"
#include "agent/core/settings/ha_grading.h"
#include "agent/wire/wire_text.h"

/* The receiver keeps its own history of an alert, so it takes only what the source says. */
static void read_alert(gconstpointer in, gpointer object)
{
    HaAlert *alert = object;
    g_autofree HaAlert *fresh =
        ha_alert_new(alert->component, alert->source, alert->severity, alert->grade, alert->text);
    fresh->lasting = alert->lasting;
    ha_record_clear(&ha_alert_record, alert);
    *alert = *fresh;
}

WireType wire_alert = {"alert", &ha_alert_record, &hactl__alert__descriptor, .read = read_alert};

/* ---- a view ---- */

static void put_alerts(WireArena *arena, const GPtrArray *alerts, const HaView *view, Hactl__ViewNode *message)
{
    gint64 decay_s = ha_evacuate_decay_s(view->config);
    g_autoptr(GPtrArray) gradings = ha_gradings_read(view->config);
    g_autoptr(GPtrArray) faults = ha_alerts_groups(alerts);
    message->alerts = wire_arena_pointers(arena, alerts->len);
    for (guint i = 0; i < faults->len; i++) {
        const GPtrArray *fault = faults->pdata[i];
        for (guint j = 0; j < fault->len; j++) {
            Hactl__Alert *alert = wire_record_put(arena, &wire_alert, fault->pdata[j]);
            char **texts[] = {&alert->component, &alert->source, &alert->text}; /* @alerts may be freed first */
            for (gsize k = 0; k < G_N_ELEMENTS(texts); k++)
                *texts[k] = wire_arena_keep(arena, g_strdup(*texts[k]));
            WIRE_SET(alert, fault, i + 1);
            alert->muted = ha_alert_is_muted(fault->pdata[j], view->now_s);
            alert->grade = ha_grading_of(gradings, fault->pdata[j], view->now_s);
            WIRE_SET(alert, counts, ha_alert_counts(fault->pdata[j], view->now_s, decay_s));
            message->alerts[message->n_alerts++] = alert;
        }
    }
}

void wire_alert_put_node(WireArena *arena, const HaCore *core, const HaConfigNode *node, Hactl__ViewNode *message)
{
    const HaView *view = ha_core_view(core);
    const HaFenceAccess *bmc = ha_fence_bmc_of(view->config, node->node);
    HaHealthGrade grade;
    g_autoptr(GPtrArray) alerts = ha_alerts_kept_shown(view, node, &grade);
    WIRE_SET(message, grade, grade);
    message->bmc = bmc ? wire_arena_keep(arena, wire_text_repair_prose(bmc->address)) : NULL;
    put_alerts(arena, alerts, view, message);
    if (ha_node_wish(node)->hardware)
        WIRE_SET(message, evacuating, TRUE);
    if (ha_node_wish(node)->hardware && ha_node_wish(node)->hold != HA_HOLD_NONE) {
        g_autofree char *text = ha_evacuate_hold_text(core, node->node, ha_node_wish(node)->hold);
        message->held = wire_arena_keep(arena, wire_text_repair_prose(text));
    }
}
