/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_json.h"

#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_outlook.h"

#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_problem.h"
#include "agent/cli/show/cli_remedy.h"
#include "agent/cli/cli_screen.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_power.h"
#include "agent/cli/show/cli_rule.h"
#include "agent/core/ha_fence.h"
#include "agent/core/fencing/ha_layout.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/io/io_note_json.h"
#include "agent/io/io_record_json.h"
#include "agent/wire/wire_report.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/cli/show/cli_hardware.h"

#include <stdio.h>

/* ---- cluster ---- */

static void add_disarm(JsonBuilder *json, const Hactl__Disarm *disarm)
{
    json_builder_set_member_name(json, "disarmed");
    if (!disarm) {
        json_builder_add_null_value(json);
        return;
    }
    json_builder_begin_object(json);
    cli_json_int(json, "since_s", disarm->since_s);
    cli_json_int(json, "until_s", disarm->until_s);
    cli_json_text(json, "by", disarm->by);
    cli_json_text(json, "reason", disarm->why);
    json_builder_end_object(json);
}

static void add_cluster(JsonBuilder *json, const Hactl__View *view)
{
    cli_json_text(json, "self", view->self);
    cli_json_text(json, "version", view->version);
    cli_json_bool(json, "quorate", view->quorate);
    cli_json_bool(json, "pacemaker", view->pacemaker);
    cli_json_text(json, "leader", view->leader);
    cli_json_known(json, "term", view->has_term && view->term > 0, (gint64)view->term);
    cli_json_text(json, "dc", cli_view_dc(view));
    cli_json_bool(json, "fencing", view->fencing);
    cli_json_bool(json, "maintenance", view->maintenance);
    cli_json_text(json, "halt", view->halt);
    g_autoptr(HaUpdate) update = ha_update_parse(view->update);
    g_autofree char *updating = update ? ha_update_run_sentence(update) : NULL;
    cli_json_text(json, "update", updating);
    add_disarm(json, view->disarm);
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(view->shutdown);
    cli_json_text(json, "shutdown", shutdown ? ha_shutdown_phase_word(shutdown->phase) : NULL);
    cli_json_int(json, "moves_per_node_max", view->moves_per_node);
    cli_json_int(json, "moves_per_cluster_max", view->moves_per_cluster);
    cli_json_bool(json, "moves_by_hactl", view->moves_by_hactl);
    cli_json_known(json, "time_s", view->has_time_s, view->time_s);
    cli_json_text(json, "capacity", view->capacity);
    cli_json_known(json, "capacity_down", view->has_capacity_down, view->capacity_down);
    cli_json_known(json, "votes_needed", view->has_votes_needed, view->votes_needed);
    cli_json_known(json, "votes_device", view->has_votes_device, view->votes_device);
    cli_json_bool(json, "placement_by_utilization", view->counts_memory);
}

static void add_names(JsonBuilder *json, const char *name, char *const *names, gsize n)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (gsize i = 0; i < n; i++)
        json_builder_add_string_value(json, names[i]);
    json_builder_end_array(json);
}

/* ---- nodes ---- */

/* The members that have a description in the record's table. Without a message, they are null or empty. */
static void add_members(JsonBuilder *json, WireType *type, gconstpointer message)
{
    gpointer object = wire_record_read(type, message);
    io_record_json_members(json, type->record, object, TRUE);
    ha_record_free(type->record, object);
}

static void add_report(JsonBuilder *json, const Hactl__Report *report)
{
    cli_json_text(json, "version", report ? report->version : NULL);
    cli_json_text(json, "libvirt", !report ? "unknown" : report->libvirt == HA_LIBVIRT_OK ? "ok" : "away");
    add_members(json, &wire_report, report);
}

/* Returns: borrowed; NULL: it does not report, or runs an earlier version. */
static const char *address_of(const Hactl__ViewNode *node)
{
    for (gsize i = 0; i < node->n_layout; i++)
        if (g_strcmp0(node->layout[i]->subject, HA_LAYOUT_ADDRESS) == 0)
            return node->layout[i]->text;
    return NULL;
}

void cli_json_node_members(JsonBuilder *json, const Hactl__ViewNode *node)
{
    cli_json_text(json, "name", node->node);
    cli_json_int(json, "node_id", node->node_id);
    cli_json_text(json, "address", address_of(node));
    cli_json_text(json, "site", node->site);
    cli_json_text(json, "state", ha_node_state_word((HaNodeState)node->state));
    cli_json_bool(json, "standby", node->standby);
    cli_json_bool(json, "maintenance", node->maintenance);
    cli_json_bool(json, "dc", node->is_dc);
    cli_json_bool(json, "leader", node->is_leader);
    cli_json_bool(json, "agent", node->agent);
    cli_json_text(json, "heartbeat", ha_beat_word(cli_view_beat(node).sign));
    cli_json_text(json, "heartbeat_place", node->beat_place);
    cli_json_known(json, "heartbeat_age_ms", node->beat_place != NULL, node->beat_since_ms);
    cli_json_text(json, "fence_gap", ha_fence_gap_word((HaFenceGap)node->fence_gap));
    cli_power_json(json, node);
    g_autofree char *alert = cli_view_alert(node);
    cli_json_text(json, "hardware_grade", ha_health_grade_name((HaHealthGrade)node->grade));
    cli_json_text(json, "hardware_alert", alert);
    cli_json_text(json, "evacuation", cli_hardware_evacuation_word(cli_hardware_evacuation(node)));
    cli_json_text(json, "drain", ha_drain_state_word((HaDrainState)node->drain));
    cli_json_text(json, "drain_by", node->drain_by);
    cli_json_text(json, "drain_reason", node->drain_why);
    cli_json_bool(json, "drain_suspends_rules", node->drain_suspends_rules);
    cli_json_bool(json, "drain_restart", node->drain_restart);
    json_builder_begin_array(json_builder_set_member_name(json, "drain_restart_vms"));
    for (gsize i = 0; i < node->n_drain_restart_vms; i++)
        json_builder_add_string_value(json, node->drain_restart_vms[i]);
    json_builder_end_array(json);
    cli_json_bool(json, "drain_copy_storage", node->drain_copy_storage);
    cli_json_known(json, "drain_since_s", node->has_drain_since_s && node->drain_since_s > 0, node->drain_since_s);
    cli_json_known(json, "mem_capacity_mib", node->mem_capacity_mib > 0, (gint64)node->mem_capacity_mib);
    cli_json_int(json, "mem_used_mib", (gint64)node->mem_used_mib);
    cli_json_int(json, "vms_running", node->n_vms);
    cli_json_known(json, "report_age_ms", node->has_report_age_ms, node->report_age_ms);
    add_report(json, node->report);
}

void cli_json_node(JsonBuilder *json, const Hactl__ViewNode *node)
{
    cli_json_node_members(json_builder_begin_object(json), node);
    json_builder_end_object(json);
}

void cli_json_nodes(JsonBuilder *json, const Hactl__View *view)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_nodes; i++)
        cli_json_node(json, view->nodes[i]);
    json_builder_end_array(json);
}

/* ---- VMs ---- */

static void add_move(JsonBuilder *json, const Hactl__ViewVm *vm)
{
    json_builder_set_member_name(json, "move");
    json_builder_begin_object(json);
    cli_json_text(json, "state", ha_move_state_word((HaMoveState)vm->move));
    cli_json_text(json, "from", vm->move_from);
    cli_json_text(json, "to", vm->move_to);
    cli_json_text(json, "reason", vm->has_move_reason ? ha_reason_word((HaReason)vm->move_reason) : NULL);
    cli_json_text(json, "alert", vm->move_alert);
    if (vm->move_failback)
        cli_json_bool(json, "failback", TRUE);
    cli_json_text(json, "mode", ha_move_mode_word((HaMoveMode)vm->move_mode));
    cli_json_int(json, "attempts_failed", vm->attempts);
    cli_json_known(json, "retry_in_ms", vm->retry_in_ms > 0, vm->retry_in_ms);
    cli_json_text(json, "last_error", vm->last_error);
    cli_json_text(json, "block", ha_block_word((HaBlock)vm->block));
    cli_json_bool(json, "local_disk", vm->move_local_disk);
    cli_json_bool(json, "host_device", vm->move_host_device);
    json_builder_end_object(json);
}

static void add_migration(JsonBuilder *json, const Hactl__Migration *migration)
{
    json_builder_set_member_name(json, "migration");
    if (!migration) {
        json_builder_add_null_value(json);
        return;
    }
    json_builder_begin_object(json);
    add_members(json, &wire_migration, migration);
    cli_json_known(json, "left_ms", cli_view_left_ms(migration) >= 0, cli_view_left_ms(migration));
    cli_json_text(json, "step", migration->step);
    cli_json_bool(json, "postcopy", migration->postcopy);
    json_builder_end_object(json);
}

void cli_json_vm(JsonBuilder *json, const Hactl__ViewVm *vm)
{
    json_builder_begin_object(json);
    cli_json_text(json, "name", vm->name);
    cli_json_text(json, "uuid", vm->uuid);
    cli_json_bool(json, "managed", vm->managed);
    cli_json_text(json, "state", ha_vm_state_word((HaVmState)vm->state));
    cli_json_text(json, "node", vm->node);
    cli_json_text(json, "group", vm->group);
    cli_json_text(json, "wanted", !vm->managed ? NULL : vm->wanted_running ? "running" : "stopped");
    cli_json_known(json, "mem_mib", vm->mem_mib > 0, (gint64)vm->mem_mib);
    cli_json_known(json, "vcpus", vm->vcpus > 0, vm->vcpus);
    cli_json_known(json, "cpu_permille", vm->has_cpu_permille, vm->cpu_permille);
    cli_json_text(json, "definition", vm->definition);
    cli_json_text(json, "running_definition", vm->running_definition);
    cli_json_text(json, "differs", vm->differs);
    cli_json_bool(json, "definition_waits", cli_view_definition_waits(vm));
    cli_json_text(json, "home", vm->home);
    if (vm->placed)
        cli_json_text(json, "placed", vm->placed);
    cli_json_text(json, "parked", vm->parked);
    cli_json_bool(json, "restarting", vm->restarting);
    cli_json_known(json, "shutdown_since_s", vm->has_off_since_s, vm->off_since_s);
    cli_json_known(json, "shutdown_until_s", vm->has_off_until_s, vm->off_until_s);
    add_members(json, &wire_vm_in_view, vm);
    cli_json_int(json, "copies", vm->copies);
    add_move(json, vm);
    add_migration(json, vm->migration);
    cli_json_text(json, "failure", vm->failure);
    cli_json_text(json, "unmet", vm->unmet);
    cli_json_text(json, "unmet_remedy", vm->unmet_remedy);
    add_names(json, "barred", vm->barred, vm->n_barred);
    json_builder_end_object(json);
}

void cli_json_vms(JsonBuilder *json, const Hactl__View *view)
{
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_vms; i++)
        cli_json_vm(json, view->vms[i]);
    json_builder_end_array(json);
}

/* ---- events, plans, status ---- */

void cli_json_note(JsonBuilder *json, const Hactl__Note *message)
{
    g_autoptr(HaNote) note = cli_view_note(message);
    g_autofree char *sentence = cli_view_sentence(message);
    io_note_json_add(json, note, (message->has_reason || message->has_newer_reason) && note->vm, sentence);
}

static void add_candidates(JsonBuilder *json, const Hactl__PlanMove *move)
{
    json_builder_set_member_name(json, "candidates");
    json_builder_begin_array(json);
    for (gsize i = 0; i < move->n_candidates; i++) {
        const Hactl__Candidate *candidate = move->candidates[i];
        json_builder_begin_object(json);
        cli_json_text(json, "node", candidate->node);
        cli_json_text(
            json, "block", candidate->block == HA_BLOCK_NONE ? NULL : ha_block_word((HaBlock)candidate->block));
        cli_json_text(json, "detail", candidate->detail);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

static void add_plan_move(JsonBuilder *json, const Hactl__PlanMove *move)
{
    json_builder_begin_object(json);
    cli_json_text(json, "vm", move->vm);
    cli_json_text(json, "from", *move->from ? move->from : NULL);
    cli_json_text(json, "to", move->to);
    cli_json_text(json, "mode", ha_move_mode_word((HaMoveMode)move->mode));
    cli_json_text(json, "reason", ha_reason_word((HaReason)move->reason));
    cli_json_text(json, "block", ha_block_word((HaBlock)move->block));
    cli_json_bool(json, "suspendable", move->suspendable);
    cli_json_text(json, "detail", move->detail);
    cli_remedy_json(json, move->remedy, NULL);
    cli_json_known(json, "mem_mib", move->mem_mib > 0, (gint64)move->mem_mib);
    cli_json_known(json, "estimate_ms", move->block == HA_BLOCK_NONE, move->estimate_ms);
    cli_outlook_json(json, move->block == HA_BLOCK_NONE ? move->outlook : NULL);
    cli_json_known(json, "wave", move->wave > 0, move->wave);
    add_candidates(json, move);
    json_builder_end_object(json);
}

void cli_json_plan_members(JsonBuilder *json, const Hactl__Plan *plan)
{
    cli_json_text(json, "node", plan->node);
    json_builder_set_member_name(json, "moves");
    json_builder_begin_array(json);
    for (gsize i = 0; i < plan->n_moves; i++)
        add_plan_move(json, plan->moves[i]);
    json_builder_end_array(json);
    add_names(json, "stops", plan->stops, plan->n_stops);
    add_names(json, "off", plan->off, plan->n_off);
    cli_json_int(json, "moves_blocked", plan->n_blocked);
    cli_json_int(json, "estimate_ms", plan->estimate_ms);
    cli_json_text(json, "why", plan->why);
}

void cli_json_plan(JsonBuilder *json, const Hactl__Plan *plan)
{
    cli_json_plan_members(json_builder_begin_object(json), plan);
    json_builder_end_object(json);
}

void cli_json_status(JsonBuilder *json, const Hactl__View *view)
{
    json_builder_begin_object(json);
    add_cluster(json, view);
    json_builder_set_member_name(json, "problems");
    cli_problem_json(json, view);
    json_builder_set_member_name(json, "nodes");
    cli_json_nodes(json, view);
    json_builder_set_member_name(json, "vms");
    cli_json_vms(json, view);
    json_builder_set_member_name(json, "groups");
    cli_group_json_all(json, view);
    json_builder_set_member_name(json, "rules");
    cli_rule_json_all(json, view);
    g_autoptr(GPtrArray) jobs = cli_jobs_of(view, FALSE);
    cli_jobs_json(json, jobs);
    json_builder_set_member_name(json, "events");
    json_builder_begin_array(json);
    for (gsize i = 0; i < view->n_notes; i++)
        cli_json_note(json, view->notes[i]);
    json_builder_end_array(json);
    json_builder_end_object(json);
}

char *cli_json_take(JsonBuilder *json, gboolean pretty)
{
    g_autoptr(JsonNode) root = json_builder_get_root(json);
    return cli_json_take_node(root, pretty);
}

char *cli_json_take_node(JsonNode *root, gboolean pretty)
{
    g_autoptr(JsonGenerator) generator = json_generator_new();
    json_generator_set_root(generator, root);
    json_generator_set_pretty(generator, pretty);
    g_autofree char *text = json_generator_to_data(generator, NULL);
    GString *safe = g_string_new(NULL);
    for (const char *at = text; *at; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        if (cli_screen_turns(c) || (g_unichar_iscntrl(c) && c != '\n'))
            g_string_append_printf(safe, "\\u%04x", c); /* such a character stands in strings alone */
        else
            g_string_append_unichar(safe, c);
    }
    return g_string_free(g_string_append_c(safe, '\n'), FALSE);
}

void cli_json_print(JsonBuilder *json, gboolean pretty)
{
    g_autofree char *text = cli_json_take(json, pretty);
    fputs(text, stdout);
    fflush(stdout);
}
