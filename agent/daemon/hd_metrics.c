/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_metrics.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ha_fence.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_supply.h"
#include "agent/core/rules/ha_alerts_kept.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/storage/ha_backup_due.h"
#include "agent/daemon/hd_daemon.h"

#include <errno.h>
#include <glib/gstdio.h>

#define WRITE_MS 15000

struct HdMetrics {
    HdCounts counts;
    gint64 next_ms;
};

void hd_metrics_count(HdCounts *counts, const HaNote *note)
{
    counts->events[note->kind]++;
    if (note->kind == HA_NOTE_MOVE_LANDED)
        counts->landed_ms += note->value;
    if (note->kind == HA_NOTE_FAILOVER_DONE)
        counts->failover_ms += note->value;
}

static void family(GString *out, const char *name, const char *type, const char *help)
{
    g_string_append_printf(out, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

static void gauge(GString *out, const char *name, const char *help, guint64 value)
{
    family(out, name, "gauge", help);
    g_string_append_printf(out, "%s %" G_GUINT64_FORMAT "\n", name, value);
}

/* ---- hosts ---- */

static guint alerts_of(const HaCore *core, const HaConfigNode *node)
{
    g_autoptr(GPtrArray) alerts = ha_alerts_kept_shown(ha_core_view(core), node, NULL);
    g_autoptr(GPtrArray) faults = ha_alerts_groups(alerts);
    guint n = 0;
    for (guint i = 0; i < faults->len; i++)
        n += ((const HaAlert *)((const GPtrArray *)faults->pdata[i])->pdata[0])->gone_s == 0;
    return n;
}

static guint64 is_online(const HaCore *core, const HaConfigNode *node)
{
    (void)core;
    return node->state == HA_NODE_ONLINE;
}

static guint64 is_drained(const HaCore *core, const HaConfigNode *node)
{
    return ha_core_drain(core, node->node) != HA_DRAIN_NONE;
}

static guint64 can_be_fenced(const HaCore *core, const HaConfigNode *node)
{
    return ha_fence_gap_of(ha_core_view(core)->config, node->node) == HA_FENCE_GAP_NONE;
}

static guint64 grade_of(const HaCore *core, const HaConfigNode *node)
{
    HaHealthGrade grade;
    g_ptr_array_unref(ha_alerts_kept_shown(ha_core_view(core), node, &grade));
    return grade;
}

static guint64 n_alerts(const HaCore *core, const HaConfigNode *node)
{
    return alerts_of(core, node);
}

static guint64 is_evacuated(const HaCore *core, const HaConfigNode *node)
{
    return ha_node_wish(node)->hardware && ha_core_drain(core, node->node) != HA_DRAIN_NONE;
}

static guint64 n_muted(const HaCore *core, const HaConfigNode *node)
{
    g_autoptr(GPtrArray) muted = ha_hardware_muted(ha_core_view(core), node);
    return muted->len;
}

static const struct {
    const char *name, *help;
    guint64 (*value)(const HaCore *core, const HaConfigNode *node);
} per_node[] = {
    {"hactl_node_online", "1 if the host is a cluster member and Pacemaker is running on it", is_online},
    {"hactl_node_draining", "1 if the host is draining or drained, or its VMs are returning", is_drained},
    {"hactl_node_fenceable", "1 if the host can be fenced, 0 if it cannot and its VMs would not be recovered",
        can_be_fenced},
    {"hactl_node_hardware_grade", "0 unknown, 1 healthy, 2 watch, 3 degraded, 4 failing", grade_of},
    {"hactl_node_alerts", "number of active hardware faults", n_alerts},
    {"hactl_node_evacuating", "1 while VMs are being evacuated from the host's failing hardware, or cannot be",
        is_evacuated},
    {"hactl_node_critical_alerts_muted", "number of critical hardware faults that are muted", n_muted},
};

static void add_nodes(const HaCore *core, const HaConfig *config, GString *out)
{
    for (gsize i = 0; i < G_N_ELEMENTS(per_node); i++) {
        family(out, per_node[i].name, "gauge", per_node[i].help);
        for (guint j = 0; j < config->nodes->len; j++) {
            const HaConfigNode *node = config->nodes->pdata[j];
            g_string_append_printf(out, "%s{node=\"%s\"} %" G_GUINT64_FORMAT "\n", per_node[i].name, node->node,
                per_node[i].value(core, node));
        }
    }
}

/* The labels are fixed words: the component's full name and the alert's text are free text. */
static char *alert_labels(const HaAlert *alert, gint64 now_s)
{
    const char *part = ha_health_part(alert->component);
    g_autofree char *component = g_strdelimit(g_ascii_strdown(part ? part : "hardware", -1), " ", '_');
    return g_strdup_printf("component=\"%s\",severity=\"%s\",muted=\"%s\"", component,
        ha_health_severity_name(alert->severity), ha_alert_is_muted(alert, now_s) ? "true" : "false");
}

static void add_alerts_of(const HaView *view, const HaConfigNode *node, GString *out)
{
    g_autoptr(GPtrArray) alerts = ha_alerts_kept_shown(view, node, NULL);
    g_autoptr(GPtrArray) written = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < alerts->len; i++) {
        const HaAlert *alert = alerts->pdata[i];
        g_autofree char *labels = alert_labels(alert, view->now_s);
        if (view->now_s >= ha_alert_end_s(alert, ha_evacuate_decay_s(view->config)) ||
            g_ptr_array_find_with_equal_func(written, labels, g_str_equal, NULL))
            continue;
        g_string_append_printf(out, "hactl_node_alert_info{node=\"%s\",%s} 1\n", node->node, labels);
        g_ptr_array_add(written, g_steal_pointer(&labels));
    }
}

static void add_alerts(const HaView *view, GString *out)
{
    family(out, "hactl_node_alert_info", "gauge", "1 for each kind of component and severity with a hardware alert");
    for (guint i = 0; i < view->config->nodes->len; i++)
        add_alerts_of(view, view->config->nodes->pdata[i], out);
}

static void add_supplies(const HaView *view, GString *out)
{
    enum { USED, CAPACITY, SATURATED, FAMILIES };
    static const char *const families[FAMILIES][2] = {
        {"hactl_node_resource_used", "use in the last minute: bytes of memory, bytes per second of disk and network"},
        {"hactl_node_resource_capacity", "the capacity that load balancing counts with, in the same unit, if known"},
        {"hactl_node_resource_saturated",
            "1 if the host has stalled on memory, or the link has been full, for two minutes"},
    };
    for (guint i = 0; i < FAMILIES; i++) {
        family(out, families[i][0], "gauge", families[i][1]);
        for (guint j = 0; j < view->config->nodes->len; j++) {
            const char *node = ((const HaConfigNode *)view->config->nodes->pdata[j])->node;
            for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++) {
                HaSupply supply = ha_supply_of(view, node, resource);
                const double values[FAMILIES] = {supply.used * HA_MIB, supply.capacity * HA_MIB, supply.exhausted};
                if (supply.known && (i != CAPACITY || supply.capacity > 0))
                    g_string_append_printf(out, "%s{node=\"%s\",resource=\"%s\"} %.0f\n", families[i][0], node,
                        ha_resource_word(resource), values[i]);
            }
        }
    }
}

/* ---- VMs ---- */

static void add_vms(const HaCore *core, const HaConfig *config, GString *out)
{
    guint states[HA_VM_STATES] = {0}, moving = 0, missing = 0;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        HaWhere where = ha_view_where(ha_core_view(core), vm->name);
        states[where.state]++;
        moving += ha_move_in_flight(ha_move_state(ha_core_view(core), vm));
        missing += vm->wanted_running && where.state == HA_VM_ABSENT;
    }
    family(out, "hactl_vms", "gauge", "number of VMs that the cluster manages");
    for (HaVmState state = 0; state < HA_VM_STATES; state++)
        g_string_append_printf(out, "hactl_vms{state=\"%s\"} %u\n", ha_vm_state_word(state), states[state]);
    gauge(out, "hactl_vms_missing", "number of VMs that should be running but are not", missing);
    gauge(out, "hactl_moves_in_flight", "number of VMs that are being migrated or restarted on another host", moving);
}

/* ---- the whole ---- */

static void add_counts(const HdCounts *counts, GString *out)
{
    family(out, "hactl_events_total", "counter", "number of events, by kind");
    for (HaNoteKind kind = 0; kind < HA_NOTES; kind++)
        g_string_append_printf(
            out, "hactl_events_total{kind=\"%s\"} %" G_GUINT64_FORMAT "\n", ha_note_word(kind), counts->events[kind]);
    family(out, "hactl_moves_seconds_total", "counter",
        "total duration of completed migrations and restarts on another host");
    g_string_append_printf(out, "hactl_moves_seconds_total %" G_GUINT64_FORMAT ".%03u\n", counts->landed_ms / 1000,
        (guint)(counts->landed_ms % 1000));
    family(out, "hactl_failovers_seconds_total", "counter",
        "total time from a host's failure until all its VMs were running again");
    g_string_append_printf(out, "hactl_failovers_seconds_total %" G_GUINT64_FORMAT ".%03u\n",
        counts->failover_ms / 1000, (guint)(counts->failover_ms % 1000));
}

/* What VMs, hosts and the cluster stand on (docs/monitoring.md). */
static void add_concerns(const HaView *view, GString *out)
{
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    family(out, "hactl_concerns", "gauge",
        "number of errors and warnings from the health checks of VMs, hosts and the cluster");
    g_string_append_printf(
        out, "hactl_concerns{severity=\"error\"} %u\n", ha_findings_count(concerns, HA_FINDING_ERROR));
    g_string_append_printf(
        out, "hactl_concerns{severity=\"warning\"} %u\n", ha_findings_count(concerns, HA_FINDING_WARNING));
    guint overdue = 0;
    for (guint i = 0; i < concerns->len; i++)
        overdue += g_str_equal(((const HaFinding *)concerns->pdata[i])->id, HA_BACKUP_OVERDUE);
    gauge(out, "hactl_backups_overdue", "number of VMs with an overdue backup, and of hosts whose backup timer is off",
        overdue);
}

char *hd_metrics_text(const HaCore *core, const HdCounts *counts)
{
    const HaView *view = ha_core_view(core);
    GString *out = g_string_new(NULL);
    gauge(out, "hactl_written_timestamp_seconds",
        "time when this file was written (node_exporter keeps exporting the file after hactld has stopped)",
        (guint64)view->now_s);
    gauge(out, "hactl_quorate", "1 if this host has quorum", view->quorate);
    gauge(out, "hactl_leader", "1 if this host's hactld is the leader", ha_core_is_leader(core));
    add_counts(counts, out);
    if (view->config && ha_core_is_leader(core)) {
        add_nodes(core, view->config, out);
        add_alerts(view, out);
        add_supplies(view, out);
        add_vms(core, view->config, out);
        add_concerns(view, out);
    }
    return g_string_free(out, FALSE);
}

static void event_raised(HdDaemon *daemon, const HaNote *note)
{
    hd_metrics_count(&daemon->own.metrics->counts, note);
}

static void tick(HdDaemon *daemon)
{
    const char *path = daemon->settings.metrics_path;
    if (!*path || !hd_is_due(&daemon->own.metrics->next_ms, WRITE_MS))
        return;
    g_autofree char *text = hd_metrics_text(daemon->core, &daemon->own.metrics->counts);
    g_autoptr(GError) error = NULL;
    if (!g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0644, &error))
        g_warning("[metrics] textfile: %s", error->message);
}

static void stop(HdDaemon *daemon)
{
    const char *path = daemon->settings.metrics_path;
    if (*path && g_unlink(path) < 0 && errno != ENOENT)
        g_warning("[metrics] textfile: cannot remove %s: %s; remove it by hand, or its outdated values will still be "
                  "exported",
            path, g_strerror(errno));
}

const HdPart hd_part_metrics = {
    .size = sizeof(struct HdMetrics), .stop = stop, .tick = tick, .event_raised = event_raised};
