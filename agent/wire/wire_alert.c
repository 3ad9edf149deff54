/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_alert.h"

#include "agent/core/rules/ha_alerts_kept.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_grading.h"
#include "agent/core/model/ha_sorted.h"
#include "agent/wire/wire_item.h"
#include "agent/wire/wire_text.h"

Hactl__Alert *wire_alert_put(WireArena *arena, const HaAlert *alert)
{
    Hactl__Alert *message = wire_arena_array(arena, 1, sizeof *message);
    hactl__alert__init(message);
    message->component = wire_item_prose(arena, alert->component);
    message->source = wire_item_prose(arena, alert->source);
    message->severity = alert->severity;
    message->grade = alert->grade;
    message->text = wire_item_prose(arena, alert->text);
    WIRE_SET(message, lasting, alert->lasting);
    WIRE_SET(message, since_s, alert->since_s);
    WIRE_SET(message, gone_s, alert->gone_s);
    WIRE_SET(message, times, alert->times);
    WIRE_SET(message, acked, alert->acked);
    WIRE_SET(message, muted, alert->muted);
    return message;
}

/* ---- reports ---- */

static void put_sensors(WireArena *arena, const GPtrArray *sensors, Hactl__Report *message)
{
    message->n_sensors = MIN(sensors->len, WIRE_SENSORS_MAX);
    message->sensors = wire_arena_pointers(arena, message->n_sensors);
    for (guint i = 0; i < message->n_sensors; i++) {
        const HaReportSensor *sensor = sensors->pdata[i];
        Hactl__ReportSensor *one = wire_arena_array(arena, 1, sizeof *one);
        hactl__report_sensor__init(one);
        one->name = sensor->name;
        one->ok = sensor->ok;
        one->reason = wire_item_prose(arena, sensor->reason);
        message->sensors[i] = one;
    }
}

void wire_alert_put_report(WireArena *arena, const HaReport *report, Hactl__Report *message)
{
    put_sensors(arena, report->sensors, message);
    message->n_alerts = MIN(report->alerts->len, HA_ALERTS_MAX);
    message->alerts = wire_arena_pointers(arena, message->n_alerts);
    for (guint i = 0; i < message->n_alerts; i++)
        message->alerts[i] = wire_alert_put(arena, report->alerts->pdata[i]);
}

HaAlert *wire_alert_take(const char *what, const Hactl__Alert *message, GError **error)
{
    if (!wire_text_prose("component", message->component, error) ||
        !wire_text_prose("source", message->source, error) || !wire_text_prose("text", message->text, error) ||
        !wire_text_below("severity", message->severity, HA_SEVERITY_CRITICAL + 1, error) ||
        !wire_text_below("grade", message->grade, HA_GRADE_FAILING + 1, error)) {
        g_prefix_error(error, "%s.", what);
        return NULL;
    }
    HaAlert *alert = ha_alert_new(message->component, message->source, (HaHealthSeverity)message->severity,
        (HaHealthGrade)message->grade, message->text);
    alert->lasting = message->lasting;
    return alert;
}

gboolean wire_alert_take_report(const Hactl__Report *message, HaReport *report, GError **error)
{
    if (!wire_text_count("sensors", message->n_sensors, WIRE_SENSORS_MAX, error) ||
        !wire_text_count("alerts", message->n_alerts, HA_ALERTS_MAX, error))
        return FALSE;
    for (gsize i = 0; i < message->n_sensors; i++) {
        const Hactl__ReportSensor *sensor = message->sensors[i];
        if (!wire_text_label("sensors.name", sensor->name, HA_ALERT_WORD_MAX, error) ||
            !wire_text_prose("sensors.reason", sensor->reason, error))
            return FALSE;
        ha_sorted_put(report->sensors, ha_report_sensor_new(sensor->name, sensor->ok, sensor->reason));
    }
    for (gsize i = 0; i < message->n_alerts; i++) {
        HaAlert *alert = wire_alert_take("alerts", message->alerts[i], error);
        if (alert == NULL)
            return FALSE;
        g_ptr_array_add(report->alerts, alert);
    }
    return TRUE;
}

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
            Hactl__Alert *alert = wire_alert_put(arena, fault->pdata[j]);
            char **texts[] = {&alert->component, &alert->source, &alert->text}; /* @alerts may be freed first */
            for (gsize k = 0; k < G_N_ELEMENTS(texts); k++)
                *texts[k] = wire_arena_keep(arena, g_strdup(*texts[k]));
            WIRE_SET(alert, fault, i + 1);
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
    if (ha_node_wish(node)->hardware && ha_node_wish(node)->hold != HA_HOLD_NONE) {
        g_autofree char *text = ha_evacuate_hold_text(core, node->node, ha_node_wish(node)->hold);
        message->held = wire_arena_keep(arena, wire_text_repair_prose(text));
    }
}

gboolean wire_alert_check(const Hactl__ViewNode *node, GError **error)
{
    for (gsize i = 0; i < node->n_alerts; i++)
        if (!wire_text_below(
                "view.nodes.alerts.severity", node->alerts[i]->severity, HA_SEVERITY_CRITICAL + 1, error) ||
            !wire_text_below("view.nodes.alerts.grade", node->alerts[i]->grade, HA_GRADE_FAILING + 1, error))
            return FALSE;
    return wire_text_below("view.nodes.grade", node->grade, HA_GRADE_FAILING + 1, error);
}
