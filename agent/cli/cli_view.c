/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_view.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/cli/cli_error.h"
#include "agent/core/ha_fence.h"
#include "agent/core/problem/ha_problem.h"
#include "agent/core/util/ha_unknown.h"
#include "agent/wire/wire_job.h"
#include "agent/wire/wire_note.h"

#include <unistd.h>

const Hactl__ViewNode *cli_view_node(const Hactl__View *view, const char *name)
{
    for (gsize i = 0; name && i < view->n_nodes; i++)
        if (g_str_equal(view->nodes[i]->node, name))
            return view->nodes[i];
    return NULL;
}

const Hactl__ViewVm *cli_view_vm(const Hactl__View *view, const char *name)
{
    for (gsize i = 0; name && i < view->n_vms; i++)
        if (g_str_equal(view->vms[i]->name, name))
            return view->vms[i];
    return NULL;
}

const char *cli_view_dc(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++)
        if (view->nodes[i]->is_dc)
            return view->nodes[i]->node;
    return NULL;
}

guint cli_view_in_state(const Hactl__View *view, HaVmState state)
{
    guint n = 0;
    for (gsize i = 0; i < view->n_vms; i++)
        n += view->vms[i]->state == state;
    return n;
}

gboolean cli_view_moving(const Hactl__ViewVm *vm)
{
    return vm->move == HA_MOVE_PINNED || vm->move == HA_MOVE_MOVING || vm->move == HA_MOVE_LANDING;
}

HaDrainState cli_view_drain(const Hactl__ViewNode *node)
{
    return node->evacuating ? HA_DRAIN_NONE : (HaDrainState)node->drain;
}

char *cli_view_alert(const Hactl__ViewNode *node)
{
    const Hactl__Alert *worst = NULL;
    for (gsize i = 0; i < node->n_alerts; i++)
        if (node->alerts[i]->counts && (!worst || node->alerts[i]->grade > worst->grade))
            worst = node->alerts[i];
    return worst && node->grade >= HA_GRADE_DEGRADED ? ha_alert_label(worst->component, worst->text) : NULL;
}

const char *cli_view_reason(const Hactl__ViewVm *vm)
{
    return ha_note_reason_text((HaReason)vm->move_reason, vm->move_alert, vm->move_failback);
}

static gboolean is_this_process(const Hactl__View *view, const Hactl__Job *job)
{
    return job->pid == (guint32)getpid() && g_strcmp0(job->node, view->self) == 0;
}

GPtrArray *cli_view_jobs_on(const Hactl__View *view, const char *node)
{
    GPtrArray *jobs = ha_jobs_new();
    for (gsize i = 0; i < view->n_jobs; i++)
        if (view->jobs[i]->state == HA_JOB_RUNNING && g_strcmp0(view->jobs[i]->node, node) == 0 &&
            !is_this_process(view, view->jobs[i]))
            g_ptr_array_add(jobs, wire_record_read(&wire_job, view->jobs[i]));
    return jobs;
}

gboolean cli_view_definition_waits(const Hactl__ViewVm *vm)
{
    return vm->running_definition && vm->definition && !g_str_equal(vm->running_definition, vm->definition);
}

const char *cli_view_old_leader(const Hactl__View *view)
{
    const Hactl__ViewNode *leader = view->leader ? cli_view_node(view, view->leader) : NULL;
    return leader && leader->report && !leader->report->knows_config ? leader->node : NULL;
}

gboolean cli_view_sound(const Hactl__View *view)
{
    return view->quorate && view->pacemaker && !view->awaited;
}

/* The same words as hactld's own answer. */
/* @names: char*, those that there are. */
static void set_unknown(const Hactl__View *view, const char *kind, const char *list, const char *name,
    const GPtrArray *names, GError **error)
{
    if (!view->pacemaker) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "%s %s: cannot read Pacemaker's configuration on this host; run 'systemctl status pacemaker' to check that "
            "Pacemaker is running",
            kind, name);
        return;
    }
    g_autofree char *text = ha_unknown_text(kind, list, name, names);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_UNKNOWN, text);
}

const Hactl__ViewNode *cli_view_check_node(const Hactl__View *view, const char *name, GError **error)
{
    const Hactl__ViewNode *node = cli_view_node(view, name);
    if (node)
        return node;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (gsize i = 0; i < view->n_nodes; i++)
        g_ptr_array_add(names, view->nodes[i]->node);
    set_unknown(view, "host", "node", name, names, error);
    return NULL;
}

const Hactl__ViewVm *cli_view_check_vm(const Hactl__View *view, const char *name, GError **error)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    if (vm)
        return vm;
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (gsize i = 0; i < view->n_vms; i++)
        g_ptr_array_add(names, view->vms[i]->name);
    set_unknown(view, "VM", "vm", name, names, error);
    return NULL;
}

HaNote *cli_view_note(const Hactl__Note *message)
{
    return wire_record_read(&wire_note, message);
}

char *cli_view_sentence(const Hactl__Note *message)
{
    g_autoptr(HaNote) note = cli_view_note(message);
    g_clear_pointer(&note->changes, g_ptr_array_unref); /* without them, a change of group begins with "groups: " */
    return ha_note_sentence(note);
}

gint64 cli_view_left_ms(const Hactl__Migration *migration)
{
    if (!migration || !migration->total_bytes || migration->postcopy)
        return -1;
    return ha_transfer_left_ms(
        migration->remaining_bytes, migration->bandwidth_bytes_per_s, migration->dirty_bytes_per_s);
}

HaBeatVerdict cli_view_beat(const Hactl__ViewNode *node)
{
    gboolean known = node->beat_place && node->beat < HA_BEAT_SIGNS;
    return (HaBeatVerdict){known ? (HaBeatSign)node->beat : HA_BEAT_UNKNOWN, node->beat_place, node->beat_since_ms};
}

char *cli_view_heartbeat(const Hactl__ViewNode *node)
{
    HaBeatVerdict verdict = cli_view_beat(node);
    return ha_beat_sentence(&verdict);
}

HaRemedy cli_view_fence_remedy(const Hactl__View *view, const Hactl__ViewNode *node)
{
    HaFenceGap gap = (HaFenceGap)node->fence_gap;
    HaFenceState state = gap == HA_FENCE_GAP_DISABLED ? HA_FENCE_DISABLED : HA_FENCE_FAILED;
    if (gap == HA_FENCE_GAP_OFF)
        return ha_fence_gap_remedy(gap, node->node, ha_fence_switch(view->fencing_renamed));
    for (gsize i = 0; i < view->n_fences; i++) {
        const Hactl__ViewFence *fence = view->fences[i];
        gboolean meant = gap == HA_FENCE_GAP_INEFFECTIVE ? ha_fence_agent_needs_keys(fence->agent) && fence->state != HA_FENCE_DISABLED
                                                         : fence->state == state;
        if (meant && fence->asks && gap == HA_FENCE_GAP_INEFFECTIVE)
            return ha_fence_gap_remedy(gap, node->node, fence->name);
        for (gsize j = 0; meant && j < fence->n_hosts; j++)
            if (g_str_equal(fence->hosts[j], node->node))
                return ha_fence_gap_remedy(gap, node->node, fence->name);
    }
    return ha_fence_gap_remedy(gap, node->node, NULL);
}

void cli_view_concern(const Hactl__Concern *concern, GPtrArray *findings)
{
    HaFinding *finding = ha_finding_add(findings, g_intern_string(concern->id), (HaFindingSeverity)concern->severity,
        concern->subject ? concern->subject : "cluster", ha_remedy_received(concern->remedy), "%s",
        concern->text ? concern->text : "");
    if (concern->title && !ha_problem_find(concern->id, NULL)) /* hactld is newer */
        finding->title = g_intern_string(concern->title);
    if (concern->n_commands)
        finding->commands = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < concern->n_commands; i++)
        g_ptr_array_add(finding->commands, g_strdup(concern->commands[i]));
}

HaConfig *cli_view_settings(const Hactl__View *view)
{
    HaConfig *config = ha_config_new();
    for (gsize i = 0; i < view->n_settings; i++)
        ha_config_add_setting(config->properties, view->settings[i]->name, view->settings[i]->value);
    ha_sorted_sort(config->properties);
    return config;
}
