/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_show.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_outlook.h"
#include "agent/cli/show/cli_table.h"
#include "agent/core/ha_core.h"

static gboolean has_outlook(const Hactl__Plan *plan)
{
    for (gsize i = 0; i < plan->n_moves; i++)
        if (plan->moves[i]->outlook)
            return TRUE;
    return FALSE;
}

static char *time_of(const Hactl__PlanMove *move)
{
    return move->outlook && move->mode == HA_MOVE_LIVE ? cli_outlook_time(move->outlook)
                                                       : cli_format_duration(move->estimate_ms);
}

/* Who is told before can slow the guest down, or wait for a quieter hour. */
static void show_stubborn(const CliStyle *style, const Hactl__Plan *plan, GString *out)
{
    g_autoptr(GString) vms = g_string_new(NULL);
    for (gsize i = 0; i < plan->n_moves; i++) {
        const Hactl__PlanMove *move = plan->moves[i];
        if (move->block == HA_BLOCK_NONE && move->mode == HA_MOVE_LIVE && move->outlook && move->outlook->may_not_end)
            g_string_append_printf(vms, "%s%s", vms->len ? ", " : "", move->vm);
    }
    if (!vms->len)
        return;
    g_autofree char *text = g_strdup_printf(
        "may not converge: %s (the dirty rate is close to the available bandwidth); try at a quieter time, or allow more bandwidth",
        vms->str);
    g_autofree char *wrapped = cli_show_wrap(style, text, 2);
    cli_style_append(style, out, CLI_WARN, "  %s\n", wrapped);
}

static void show_copies(const CliStyle *style, const Hactl__Plan *plan, GString *out)
{
    for (gsize i = 0; i < plan->n_moves; i++) {
        const Hactl__PlanMove *move = plan->moves[i];
        g_autofree char *disks = move->block == HA_BLOCK_NONE ? cli_outlook_disks(move->outlook) : NULL;
        g_autofree char *text = disks ? g_strdup_printf("%s: %s of disk data will be copied", move->vm, disks) : NULL;
        g_autofree char *wrapped = text ? cli_show_wrap(style, text, 2) : NULL;
        if (wrapped)
            g_string_append_printf(out, "  %s\n", wrapped);
    }
}

static void show_moves(const CliStyle *style, const Hactl__Plan *plan, GString *out)
{
    gboolean foreseen = has_outlook(plan);
    g_autoptr(CliTable) table = cli_table_new(style);
    cli_table_column(table, "WAVE", CLI_COLUMN_RIGHT);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "FROM", CLI_COLUMN_LEFT);
    cli_table_column(table, "TO", CLI_COLUMN_LEFT);
    cli_table_column(table, "MODE", CLI_COLUMN_LEFT);
    cli_table_column(table, "SIZE", CLI_COLUMN_RIGHT);
    cli_table_column(table, "TIME", CLI_COLUMN_RIGHT);
    if (foreseen)
        cli_table_column(table, "DOWNTIME", CLI_COLUMN_RIGHT);
    cli_table_column(table, "REASON", CLI_COLUMN_BELOW);
    cli_table_optional(table, "DOWNTIME", "SIZE", "WAVE", "TIME", "FROM", NULL);
    for (gsize i = 0; i < plan->n_moves; i++) {
        const Hactl__PlanMove *move = plan->moves[i];
        if (move->block != HA_BLOCK_NONE)
            continue;
        cli_table_row(table);
        cli_table_take(table, CLI_PLAIN, move->wave ? g_strdup_printf("%u", move->wave) : NULL);
        cli_table_cell(table, CLI_PLAIN, move->vm);
        cli_table_cell(table, CLI_PLAIN, *move->from ? move->from : NULL);
        cli_table_cell(table, CLI_GOOD, move->to);
        cli_table_cell(
            table, move->mode == HA_MOVE_RESTART ? CLI_WARN : CLI_PLAIN, ha_move_mode_word((HaMoveMode)move->mode));
        cli_table_take(table, CLI_PLAIN, move->mem_mib ? cli_format_mib(move->mem_mib) : NULL);
        cli_table_take(table, CLI_PLAIN, time_of(move));
        if (foreseen)
            cli_table_take(table, CLI_PLAIN, move->mode == HA_MOVE_LIVE ? cli_outlook_pause(move->outlook) : NULL);
        cli_table_cell(table, CLI_PLAIN, move->detail);
    }
    cli_table_append(table, out, 2);
    show_copies(style, plan, out);
    show_stubborn(style, plan, out);
}

static void show_stops(const CliStyle *style, const Hactl__Plan *plan, GString *out)
{
    if (!plan->n_stops)
        return;
    g_autoptr(GString) names = g_string_new("Shut down last:");
    for (gsize i = 0; i < plan->n_stops; i++)
        g_string_append_printf(names, "%s %s", i ? "," : "", plan->stops[i]);
    g_autofree char *text = g_strdup_printf("%s will be shut down by the drain of %s, and started again by the undrain",
        plan->n_stops == 1 ? "this VM" : "these VMs",
        plan->node ? plan->node : plan->n_stops == 1 ? "its host" : "their hosts");
    g_autofree char *first = cli_format_wrap(names->str, 0, 2, style->width), *second = cli_show_wrap(style, text, 2);
    g_string_append_printf(out, "%s\n  %s\n", first, second);
}

static void show_blocked(const CliStyle *style, const Hactl__PlanMove *move, GString *out)
{
    const char *text = ha_block_text((HaBlock)move->block, NULL);
    /* This detail consists of the hosts' reasons, which get a line each below. */
    gboolean itemized = move->block == HA_BLOCK_NO_TARGET && move->n_candidates > 0;
    g_autofree char *detail = cli_format_clean(move->detail && !itemized ? move->detail : text);
    g_autofree char *wrapped = cli_format_wrap(detail, 4 + cli_format_width(move->vm), 6, style->width);
    g_autofree char *remedy = move->remedy ? cli_show_wrap(style, move->remedy, 9) : NULL;
    g_string_append(out, "  ");
    cli_style_append(style, out, CLI_WARN, "%s", move->vm);
    g_string_append_printf(out, ": %s\n", wrapped);
    for (gsize i = 0; i < move->n_candidates; i++) {
        const Hactl__Candidate *candidate = move->candidates[i];
        if (candidate->block == HA_BLOCK_NONE || candidate->block == HA_BLOCK_NODE_SELF)
            continue;
        g_autofree char *line =
            g_strdup_printf("%s: %s%s%s", candidate->node, ha_block_text((HaBlock)candidate->block, NULL),
                candidate->detail && *candidate->detail ? ": " : "", candidate->detail ? candidate->detail : "");
        g_autofree char *why = cli_show_wrap(style, line, 6);
        g_string_append_printf(out, "      %s\n", why);
    }
    if (remedy)
        g_string_append_printf(out, "      -> %s\n", remedy);
}

static void show_head(const CliStyle *style, const char *title, const Hactl__Plan *plan, guint under_way, GString *out)
{
    guint n_moves = (guint)plan->n_moves - MIN((guint)plan->n_moves, plan->n_blocked);
    g_autofree char *time = cli_format_duration(plan->estimate_ms), *head = g_strdup_printf("Plan: %s", title);
    g_autoptr(GString) counts = g_string_new(NULL);
    if (n_moves > 0)
        g_string_append_printf(counts, ", %u VM%s to migrate, about %s", n_moves, n_moves == 1 ? "" : "s", time);
    else if (!under_way)
        g_string_append(counts, ", nothing to migrate");
    if (under_way)
        g_string_append_printf(
            counts, ", %u %s already under way", under_way, n_moves ? "more" : under_way == 1 ? "VM" : "VMs");
    if (plan->n_stops > 0)
        g_string_append_printf(counts, ", %u to shut down", (guint)plan->n_stops);
    if (plan->n_blocked > 0)
        g_string_append_printf(counts, ", %u blocked", plan->n_blocked);
    g_autofree char *wrapped = cli_format_wrap(counts->str, cli_format_width(head), 6, style->width);
    cli_style_append(style, out, CLI_BOLD, "%s", head);
    g_string_append_printf(out, "%s\n", wrapped);
}

void cli_show_plan_with(
    const CliStyle *style, const char *title, const Hactl__Plan *plan, const CliPending *pending, GString *out)
{
    show_head(style, title, plan, pending ? pending->vms->len : 0, out);
    if (plan->why) {
        g_autofree char *why = cli_show_wrap(style, plan->why, 0);
        g_string_append_printf(out, "%s\n", why);
    }
    show_moves(style, plan, out);
    show_stops(style, plan, out);
    if (plan->n_blocked > 0)
        g_string_append(out, "Cannot be migrated:\n");
    for (gsize i = 0; i < plan->n_moves; i++)
        if (plan->moves[i]->block != HA_BLOCK_NONE)
            show_blocked(style, plan->moves[i], out);
    if (pending)
        cli_pending_show(style, pending, out);
}

void cli_show_plan(const CliStyle *style, const char *title, const Hactl__Plan *plan, GString *out)
{
    cli_show_plan_with(style, title, plan, NULL, out);
}
