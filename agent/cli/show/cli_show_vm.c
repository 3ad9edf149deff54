/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_show.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_table.h"
#include "agent/cli/cli_view.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/model/ha_guest.h"
#include "agent/core/util/ha_vm_name.h"

CliColour cli_show_vm_colour(const Hactl__ViewVm *vm)
{
    if (vm->copies > 1)
        return CLI_BAD;
    switch ((HaVmState)vm->state) {
    case HA_VM_RUNNING:
        return CLI_GOOD;
    case HA_VM_ABSENT:
        return vm->wanted_running ? CLI_BAD : CLI_DIM;
    case HA_VM_MIGRATING:
    case HA_VM_INCOMING:
    case HA_VM_PAUSED:
    case HA_VM_UNKNOWN:
        return CLI_WARN;
    case HA_VM_IO_ERROR:
    case HA_VM_CRASHED:
    case HA_VM_POSTCOPY_BROKEN:
        return CLI_BAD;
    case HA_VM_STATES:
        break;
    }
    g_return_val_if_reached(CLI_PLAIN);
}

/* "shutdown requested at 12:03:04, forced power-off at 12:07:44" */
static char *off_words(const Hactl__ViewVm *vm)
{
    g_autofree char *since = cli_format_clock(vm->off_since_s, vm->off_since_s);
    g_autofree char *until = cli_format_clock(vm->off_until_s, vm->off_since_s);
    return g_strdup_printf("shutdown requested at %s, forced power-off at %s", since, until);
}

char *cli_show_move_words(const Hactl__ViewVm *vm)
{
    if (vm->shutdown)
        return g_strdup(vm->node ? "stops with the cluster" : "starts again with the cluster");
    if (vm->off_since_s && !vm->parked)
        return off_words(vm);
    if (vm->parked)
        return g_strdup_printf("%s by the drain of %s", vm->state == HA_VM_ABSENT ? "shut down" : "being shut down", vm->parked);
    if (vm->move == HA_MOVE_QUEUED && vm->block == HA_BLOCK_NONE && vm->retry_in_ms > 0) {
        g_autofree char *delay = cli_format_duration(vm->retry_in_ms);
        return g_strdup_printf("failed, retrying in %s", delay);
    }
    if (vm->block != HA_BLOCK_NONE)
        return g_strdup_printf("blocked: %s", ha_block_text((HaBlock)vm->block, NULL));
    if (vm->move == HA_MOVE_NONE)
        return NULL;
    GString *words = g_string_new(cli_view_reason(vm));
    if (vm->move_to)
        g_string_append_printf(words, " to %s", vm->move_to);
    g_string_append_printf(words, " (%s", ha_move_wait_text((HaMoveState)vm->move, vm->move_wait));
    if (vm->migration && vm->migration->total_bytes > 0)
        g_string_append_printf(words, ", %u %%", cli_moves_progress(vm->migration) / 10);
    g_string_append_c(words, ')');
    return g_string_free(words, FALSE);
}

static const char *state_words(const Hactl__ViewVm *vm)
{
    if (vm->copies <= 1 && vm->restarting)
        return "restarting";
    if (vm->copies <= 1 && vm->state == HA_VM_RUNNING && (vm->off_since_s || vm->stopping))
        return "shutting down";
    return vm->copies > 1 ? "TWO COPIES" : ha_vm_state_word((HaVmState)vm->state);
}

void cli_show_vms(const CliStyle *style, const Hactl__View *view, GString *out)
{
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "STATE", CLI_COLUMN_LEFT);
    cli_table_column(table, "NODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "GROUP", CLI_COLUMN_LEFT);
    cli_table_column(table, "DESIRED", CLI_COLUMN_LEFT);
    cli_table_column(table, "MEMORY", CLI_COLUMN_RIGHT);
    cli_table_column(table, "VCPUS", CLI_COLUMN_RIGHT);
    cli_table_column(table, "CPU", CLI_COLUMN_RIGHT);
    cli_table_column(table, "MIGRATION", CLI_COLUMN_WRAP);
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, vm->name);
        cli_table_cell(table, cli_show_vm_colour(vm), state_words(vm));
        cli_table_cell(table, CLI_PLAIN, vm->node);
        cli_table_cell(table, CLI_PLAIN, vm->group);
        cli_table_cell(table, CLI_PLAIN, !vm->managed ? "not managed" : vm->wanted_running ? "running" : "stopped");
        cli_table_take(table, CLI_PLAIN, vm->mem_mib ? cli_format_mib(vm->mem_mib) : NULL);
        cli_table_take(table, CLI_PLAIN, vm->vcpus ? g_strdup_printf("%u", vm->vcpus) : NULL);
        cli_table_take(table, CLI_PLAIN, vm->has_cpu_permille ? cli_format_permille(vm->cpu_permille) : NULL);
        cli_table_take(table, CLI_PLAIN, cli_show_move_words(vm));
    }
    cli_table_append(table, out, 0);
}

static void take_field(const CliStyle *style, GString *out, const char *name, char *value)
{
    cli_show_field(style, out, name, value);
    g_free(value);
}

static void show_move(const CliStyle *style, const Hactl__ViewVm *vm, GString *out)
{
    if (!vm->parked)
        take_field(style, out, vm->shutdown ? "Shutdown" : "Migration", cli_show_move_words(vm));
    if (vm->attempts > 0)
        take_field(style, out, "Attempts", g_strdup_printf("%u failed", vm->attempts));
    cli_show_field(style, out, "Last error", vm->last_error);
    if (!vm->unmet)
        cli_show_field(style, out, "Failure", vm->failure);
    if (vm->block != HA_BLOCK_NONE) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words((HaBlock)vm->block, NULL, vm->name, vm->move_to, &remedy);
        cli_show_field(style, out, "Blocked", text);
        cli_show_field(style, out, "Remedy", vm->way_out ? vm->way_out : remedy);
    }
    if (!vm->migration || vm->migration->total_bytes == 0)
        return;
    g_autofree char *speed = cli_format_rate(vm->migration->bandwidth_bytes_per_s);
    g_autofree char *dirty = cli_format_rate(vm->migration->dirty_bytes_per_s);
    g_autofree char *elapsed = cli_format_duration(vm->migration->elapsed_ms);
    take_field(style, out, "Progress",
        g_strdup_printf("%u %%, %s, dirty rate %s, elapsed %s, pass %u", cli_moves_progress(vm->migration) / 10, speed,
            dirty, elapsed, vm->migration->iteration));
}

static const char *guest_text(HaGuestState state)
{
    return state == HA_GUEST_WELL ? "healthy" : state == HA_GUEST_ILL ? "unhealthy" : ha_guest_state_word(state);
}

/* "healthy since 12:03:04"; "unhealthy since 12:03:04: WHICH PROBE FAILS" */
static char *guest_words(const Hactl__View *view, const Hactl__ViewVm *vm)
{
    if (!vm->has_guest)
        return NULL;
    g_autofree char *since = cli_format_clock(vm->guest_since_s, view->time_s);
    return g_strdup_printf("%s since %s%s%s", guest_text((HaGuestState)vm->guest), since,
        vm->guest_why ? ": " : "", vm->guest_why ? vm->guest_why : "");
}

static char *weight_words(const Hactl__ViewVm *vm)
{
    switch ((HaWeightState)vm->cpu_weight_state) {
    case HA_WEIGHT_DEFAULT:
        return g_strdup_printf("%u (not set by hactl, because all VMs are in one tier)", vm->cpu_weight);
    case HA_WEIGHT_TIER:
        return g_strdup_printf("%u (from its group's tier)", vm->cpu_weight);
    case HA_WEIGHT_INEFFECTIVE:
        return g_strdup_printf(
            "%u (from its group's tier; no effect, because the host has no cgroup CPU controller)", vm->cpu_weight);
    case HA_WEIGHT_DEFINITION:
        return g_strdup_printf("%u (from <cputune><shares> in its XML)", vm->cpu_weight);
    case HA_WEIGHT_UNKNOWN:
    case HA_WEIGHT_STATES:
        break;
    }
    return NULL;
}

void cli_show_vm(const CliStyle *style, const Hactl__View *view, const Hactl__ViewVm *vm, GString *out)
{
    cli_show_field(style, out, "VM", vm->name);
    cli_show_field(style, out, "State", state_words(vm));
    cli_show_field(style, out, "Node", vm->node);
    take_field(style, out, "Guest", guest_words(view, vm));
    cli_show_field(style, out, "Diagnostics", vm->guest_kept);
    cli_show_field(style, out, "Should be",
        !vm->managed         ? "left alone (not managed by hactl)"
        : vm->wanted_running ? "running"
                             : "stopped");
    cli_show_field(style, out, "Reason", vm->unmet);
    cli_show_field(style, out, "Remedy", vm->unmet_remedy);
    cli_show_field(style, out, "Group", vm->group);
    cli_show_field(style, out, "Home host", vm->home);
    if (vm->off_since_s)
        take_field(style, out, "Shutdown", off_words(vm));
    if (vm->parked)
        take_field(style, out, "Stopped",
            g_strdup_printf("by the drain of %s; 'hactl undrain %s' starts the VM again", vm->parked, vm->parked));
    take_field(style, out, "Memory", vm->mem_mib ? cli_format_mib(vm->mem_mib) : NULL);
    take_field(style, out, "vCPUs", vm->vcpus ? g_strdup_printf("%u", vm->vcpus) : NULL);
    take_field(style, out, "CPU", vm->has_cpu_permille ? cli_format_permille(vm->cpu_permille) : NULL);
    take_field(style, out, "CPU weight", weight_words(vm));
    cli_show_field(style, out, "UUID", vm->uuid);
    cli_show_field(style, out, "Definition", vm->definition);
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    if (cli_view_definition_waits(vm))
        take_field(style, out, "Pending",
            g_strdup_printf(
                "a changed definition takes effect at the next start; run 'hactl vm diff %s' to see the changes, or "
                "'hactl vm restart %s' to apply them now",
                typed, typed));
    show_move(style, vm, out);
}
