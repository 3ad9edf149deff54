/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_plan.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/core/util/ha_block_words.h"

#include <stdio.h>
#include <string.h>

#define REST_MS 20000
#define LOOK_MS 500
#define REPORT_MS 6000 /* until the end of a backup is in the report of its host */

static HaAwaits awaits_of(const Hactl__PlanMove *move)
{
    HaAwaits awaits = ha_wording_block_awaits(move->block, move->detail, move->remedy);
    if (move->block == HA_BLOCK_NONE || awaits == HA_AWAITS_PACEMAKER || awaits == HA_AWAITS_BACKUP)
        return awaits;
    for (gsize i = 0; i < move->n_candidates; i++)
        if (ha_wording_block_awaits(move->candidates[i]->block, move->candidates[i]->detail, NULL) == HA_AWAITS_UNBAN)
            return HA_AWAITS_UNBAN;
    return awaits;
}

/* Returns: what blocks the migration only for a moment, NULL if nothing does. */
static const char *passing_block(const Hactl__PlanMove *move, gint64 waited_ms)
{
    switch (awaits_of(move)) {
    case HA_AWAITS_PACEMAKER:
        return "Pacemaker to finish the previous migration";
    case HA_AWAITS_BACKUP:
        return waited_ms < REPORT_MS ? "the host's next report on the VM's backup" : NULL;
    case HA_AWAITS_UNBAN:
        return "Pacemaker to lift the bans from the VM's start";
    case HA_AWAITS_PROBE:
        return "the hosts to probe the VM's storage";
    case HA_AWAITS_NOTHING:
        break;
    }
    return NULL;
}

WireResult *cli_plan_at_rest(Hactl__Request *request, const char *title, GError **error)
{
    gint64 begun_ms = cli_interrupt_now_ms(), until_ms = begun_ms + REST_MS;
    g_autoptr(CliBusy) busy = cli_busy_new(title, REST_MS / 1000);
    for (;;) {
        WireResult *plan = cli_client_plan(request, title, error);
        const char *awaited = NULL;
        for (gsize i = 0; plan && !awaited && i < plan->plan->n_moves; i++)
            awaited = passing_block(plan->plan->moves[i], cli_interrupt_now_ms() - begun_ms);
        if (awaited)
            cli_busy_with(busy, awaited);
        if (!awaited || cli_interrupt_now_ms() > until_ms || !cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS))
            return plan;
        wire_result_free(plan);
    }
}

void cli_plan_print_text(const CliRun *run, const char *format, ...)
{
    if (run->options.json)
        return;
    va_list arguments;
    va_start(arguments, format);
    g_autofree char *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    fputs(text, stdout);
    fflush(stdout);
}

void cli_plan_print(const CliRun *run, const char *title, const Hactl__Plan *plan)
{
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_plan(&run->style, title, plan, out);
    cli_plan_print_text(run, "%s\n", out->str);
}

CliExit cli_plan_print_dry(const CliRun *run, const char *title, const Hactl__Plan *plan)
{
    cli_plan_print(run, title, plan);
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_json_plan(json, plan);
        cli_json_print(json, TRUE);
    }
    return plan->n_blocked > 0 ? CLI_EXIT_PARTIAL : CLI_EXIT_DONE;
}

CliExit cli_plan_print_hosts(
    const CliRun *run, CliTrackKind kind, const char *title, const Hactl__Plan *plan, const Hactl__View *view)
{
    g_auto(CliPending) pending = cli_pending_of(kind, run->options.args, plan, view);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_plan_with(&run->style, title, plan, &pending, out);
    cli_plan_print_text(run, "%s\n", out->str);
    if (run->options.json && run->options.dry_run) {
        g_autoptr(JsonBuilder) json = json_builder_begin_object(json_builder_new());
        cli_json_plan_members(json, plan);
        cli_pending_json(json, &pending);
        cli_json_print(json_builder_end_object(json), TRUE);
    }
    return plan->n_blocked > 0 ? CLI_EXIT_PARTIAL : CLI_EXIT_DONE;
}

void cli_plan_print_track(const CliTrack *track)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_track_json(json, track);
    cli_json_print(json, TRUE);
}

static CliTrackKind kind_of(const char *verb)
{
    return g_str_equal(verb, "drain") ? CLI_TRACK_DRAIN : g_str_equal(verb, "migrate") ? CLI_TRACK_MIGRATE : CLI_TRACK_RETURN;
}

CliExit cli_plan_print_begun(const CliRun *run, const char *verb, const char *subject, const Hactl__Plan *plan)
{
    gboolean drain = g_str_equal(verb, "drain");
    cli_plan_print_text(run, "%s %s: started; run '%s%s' to follow it\n", verb, subject,
        drain ? "hactl drain " : "hactl status --watch", drain ? subject : "");
    if (run->options.json) {
        g_autoptr(CliTrack) track = cli_track_new(kind_of(verb), subject, NULL, plan, cli_interrupt_now_ms());
        cli_plan_print_track(track);
    }
    return CLI_EXIT_DONE;
}
