/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_pending.h"

#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_show.h"

static gboolean is_planned(const Hactl__Plan *plan, const char *vm)
{
    for (gsize i = 0; i < plan->n_moves; i++)
        if (g_str_equal(plan->moves[i]->vm, vm))
            return TRUE;
    for (gsize i = 0; i < plan->n_stops; i++)
        if (g_str_equal(plan->stops[i], vm))
            return TRUE;
    return FALSE;
}

static gboolean concerns(CliTrackKind kind, const Hactl__ViewVm *vm, const char *node)
{
    gboolean there = g_strcmp0(vm->node, node) == 0, coming = g_strcmp0(vm->move_to, node) == 0;
    if (!vm->move_to || !vm->wanted_running)
        return FALSE;
    if (kind == CLI_TRACK_DRAIN)
        return there || coming;
    return g_strcmp0(vm->home, node) == 0 && !(there && coming);
}

CliPending cli_pending_of(CliTrackKind kind, char *const *nodes, const Hactl__Plan *plan, const Hactl__View *view)
{
    CliPending pending = {kind, g_ptr_array_new(), ha_jobs_new()};
    for (char *const *node = nodes; *node; node++) {
        for (gsize i = 0; i < view->n_vms; i++) {
            Hactl__ViewVm *vm = view->vms[i];
            if (concerns(kind, vm, *node) && !is_planned(plan, vm->name) && !g_ptr_array_find(pending.vms, vm, NULL))
                g_ptr_array_add(pending.vms, vm);
        }
        if (kind == CLI_TRACK_DRAIN)
            g_ptr_array_extend_and_steal(pending.jobs, cli_view_jobs_on(view, *node));
    }
    return pending;
}

void cli_pending_clear(CliPending *pending)
{
    g_clear_pointer(&pending->vms, g_ptr_array_unref);
    g_clear_pointer(&pending->jobs, g_ptr_array_unref);
}

void cli_pending_show(const CliStyle *style, const CliPending *pending, GString *out)
{
    if (pending->vms->len)
        g_string_append(out, "Already under way:\n");
    for (guint i = 0; i < pending->vms->len; i++) {
        const Hactl__ViewVm *vm = pending->vms->pdata[i];
        g_autofree char *line = g_strdup_printf("%s: %s to %s (%s)", vm->name,
            ha_note_move_noun((HaMoveMode)vm->move_mode), vm->move_to, ha_move_state_text((HaMoveState)vm->move));
        g_autofree char *wrapped = cli_show_wrap(style, line, 2);
        g_string_append_printf(out, "  %s\n", wrapped);
    }
    if (pending->vms->len) {
        g_autofree char *wrapped = cli_show_wrap(style,
            pending->kind == CLI_TRACK_DRAIN
                ? "a VM that is on the host when its move has ended is migrated too"
                : "a VM that is on another host when its move has ended is migrated back too",
            2);
        g_string_append_printf(out, "  %s\n", wrapped);
    }
    cli_jobs_warn(style, pending->jobs, out);
}

void cli_pending_json(JsonBuilder *json, const CliPending *pending)
{
    json_builder_begin_array(json_builder_set_member_name(json, "under_way"));
    for (guint i = 0; i < pending->vms->len; i++)
        json_builder_add_string_value(json, ((const Hactl__ViewVm *)pending->vms->pdata[i])->name);
    json_builder_end_array(json);
    cli_jobs_json(json, pending->jobs);
}
