/* SPDX-License-Identifier: GPL-2.0-or-later */
/* update: every host up to date, one after the other; its end, and its past. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_watch.h"
#include "agent/cli/show/cli_jobs.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_updates.h"
#include "agent/commands/support/cli_suspend.h"
#include "agent/core/rules/ha_update_run.h"

#include <stdio.h>
#include <string.h>

#define WHAT "update"

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

/* ---- what is asked for ---- */

static gboolean take_hosts(const char *list, HaUpdate *update, GError **error)
{
    g_auto(GStrv) names = g_strsplit_set(list ? list : "", ", ", -1);
    for (guint i = 0; names[i]; i++) {
        if (!*names[i] || g_ptr_array_find_with_equal_func(update->left, names[i], g_str_equal, NULL))
            continue;
        if (!ha_node_name_check(names[i])) {
            g_autofree char *shown = g_strescape(names[i], NULL);
            g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
                WHAT ": --hosts \"%s\": not a valid host name; run 'hactl node list' to see the hosts", shown);
            return FALSE;
        }
        g_ptr_array_add(update->left, g_strdup(names[i]));
    }
    if (!list || update->left->len)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, WHAT ": --hosts is empty; omit it to update all hosts");
    return FALSE;
}

static gboolean take_command(const char *command, HaUpdate *update, GError **error)
{
    g_autofree char *clean = command ? g_strstrip(g_strdup(command)) : NULL;
    if (clean && (!*clean || strlen(clean) > HA_UPDATE_COMMAND_BYTES_MAX || !g_utf8_validate(clean, -1, NULL))) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            WHAT ": --command is %s; put the commands into a script on all hosts, and give its path",
            !*clean                                       ? "empty"
            : strlen(clean) > HA_UPDATE_COMMAND_BYTES_MAX ? "longer than 1024 bytes"
                                                          : "not valid UTF-8");
        return FALSE;
    }
    update->command = g_steal_pointer(&clean);
    return TRUE;
}

/* Returns: (transfer full); NULL with @error. */
static HaUpdate *wanted(const CliOptions *options, GError **error)
{
    g_autoptr(HaUpdate) update = ha_update_new();
    if (options->reboot && !ha_update_reboot_read(options->reboot, &update->reboot)) {
        g_autofree char *shown = g_strescape(options->reboot, NULL);
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            WHAT ": --reboot \"%s\": invalid value; use always, if-needed or never", shown);
        return NULL;
    }
    update->fencing = options->through_fencing;
    update->in_window = options->in_window;
    update->suspends_rules = options->suspend_rules;
    if (update->fencing && update->reboot == HA_UPDATE_REBOOT_NEVER) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            WHAT ": --through-fencing reboots the hosts, and cannot be combined with --reboot=never; omit one of them");
        return NULL;
    }
    if (!take_hosts(options->host_list, update, error) || !take_command(options->command, update, error))
        return NULL;
    return g_steal_pointer(&update);
}

/* ---- the plan ---- */

static CliExit verdict_of(const Hactl__UpdatePlan *plan)
{
    for (gsize i = 0; i < plan->n_turns; i++)
        if (plan->turns[i]->why && !plan->turns[i]->waits)
            return CLI_EXIT_PARTIAL;
    return CLI_EXIT_DONE;
}

/* Returns: (transfer full) HaJob*: those that run on the hosts that @update is for. */
static GPtrArray *jobs_at_risk(const HaUpdate *update, const Hactl__View *view)
{
    GPtrArray *jobs = ha_jobs_new();
    for (gsize i = 0; i < view->n_nodes; i++) {
        const char *node = view->nodes[i]->node;
        if (!update->left->len || g_ptr_array_find_with_equal_func(update->left, node, g_str_equal, NULL))
            g_ptr_array_extend_and_steal(jobs, cli_view_jobs_on(view, node));
    }
    return jobs;
}

static void print_jobs(const CliRun *run, const GPtrArray *jobs)
{
    g_autoptr(GString) out = g_string_new(NULL);
    cli_jobs_warn(&run->style, jobs, out);
    fputs(out->str, stdout);
}

static CliExit dry_run(const CliRun *run, Hactl__Request *request, const GPtrArray *jobs, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_PLAN;
    call.request = request;
    g_autoptr(WireResult) result = cli_client_call(&call, WHAT, CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (!result->update) {
        cli_client_set_mismatch(WHAT, error);
        return CLI_EXIT_FAILED;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        json_builder_begin_object(json);
        json_builder_set_member_name(json, "hosts");
        cli_updates_plan_json(json, result->update);
        cli_jobs_json(json, jobs);
        json_builder_end_object(json);
        cli_json_print(json, TRUE);
        return verdict_of(result->update);
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_updates_plan(&run->style, result->update, out);
    fputs(out->str, stdout);
    print_jobs(run, jobs);
    return verdict_of(result->update);
}

/* ---- the past ---- */

/* @since_s: 0: of all times, and of updates alone. Returns: (transfer full) HaNote*; NULL with @error. */
static GPtrArray *fetch(gint64 since_s, gint64 until_s, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.has_only_updates = call.only_updates = since_s == 0;
    call.has_since_s = call.has_until_s = since_s != 0;
    call.since_s = since_s;
    call.until_s = until_s;
    call.has_lines = TRUE;
    call.lines = HA_EVENTS_TOLD_MAX;
    g_autoptr(WireResult) result = cli_client_call(&call, WHAT, CLI_CALL_TIMEOUT_MS, error);
    return result ? cli_updates_notes(result->notes, result->n_notes) : NULL;
}

static void print_json(JsonBuilder *json)
{
    cli_json_print(json, TRUE);
}

static CliExit cmd_update_list(CliRun *run, GError **error)
{
    g_autoptr(GPtrArray) notes = fetch(0, 0, error);
    if (!notes)
        return CLI_EXIT_FAILED;
    g_autoptr(GPtrArray) records = ha_update_records(notes);
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        json_builder_begin_object(json);
        json_builder_set_member_name(json, "updates");
        json_builder_begin_array(json);
        for (guint i = 0; i < records->len; i++)
            cli_updates_json(json, records->pdata[i], FALSE);
        json_builder_end_array(json);
        json_builder_end_object(json);
        print_json(json);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_updates_list(&run->style, records, now_s(), out);
    fputs(out->len ? out->str : "the event log contains no updates\n", stdout);
    return CLI_EXIT_DONE;
}

/* @id: nullable: the last one. Returns: borrowed; NULL with @error. */
static const HaUpdateRecord *find(const GPtrArray *records, const char *id, GError **error)
{
    gint64 number = 0;
    if (id && !g_ascii_string_to_signed(id, 10, 1, G_MAXINT64, &number, NULL)) {
        g_autofree char *shown = g_strescape(id, NULL);
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            WHAT " show: \"%s\" is not a valid update ID; run 'hactl update list' to see the IDs", shown);
        return NULL;
    }
    for (guint i = records->len; i-- > 0;)
        if (!id || ((const HaUpdateRecord *)records->pdata[i])->id == number)
            return records->pdata[i];
    if (id)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            WHAT " show: there is no update %s; run 'hactl update list' to see the IDs", id);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            WHAT " show: the event log contains no updates; run 'hactl update' to start one");
    return NULL;
}

/* With the events of drains and moves, which say what VMs noticed. */
static gboolean show(const CliRun *run, const char *id, GError **error)
{
    g_autoptr(GPtrArray) all = fetch(0, 0, error);
    g_autoptr(GPtrArray) records = all ? ha_update_records(all) : NULL;
    const HaUpdateRecord *known = records ? find(records, id, error) : NULL;
    if (!known)
        return FALSE;
    g_autoptr(GPtrArray) notes = fetch(known->id - 1, known->ended_s ? known->ended_s + 1 : now_s() + 60, error);
    g_autoptr(GPtrArray) whole = notes ? ha_update_records(notes) : NULL;
    if (!whole)
        return FALSE;
    const HaUpdateRecord *record = whole->len ? whole->pdata[0] : known;
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_updates_json(json, record, TRUE);
        print_json(json);
        return TRUE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_updates_show(&run->style, record, now_s(), out);
    fputs(out->str, stdout);
    return TRUE;
}

static CliExit cmd_update_show(CliRun *run, GError **error)
{
    return show(run, run->options.args[0], error) ? CLI_EXIT_DONE : CLI_EXIT_FAILED; /* @error has the exit code */
}

/* ---- following ---- */

/* What has been printed of it. */
typedef struct {
    guint64 last_id;
    HaNoteKind last;
    char *text;       /* nullable: of the last */
    gboolean skipped; /* the last names hosts that were left out */
} Seen;

/* Of updates of before only what stands since the last one's beginning. */
static void print_new(const CliRun *run, const WireResult *result, Seen *seen)
{
    gsize first = 0;
    for (gsize i = 0; !seen->last_id && i < result->n_notes; i++)
        if (result->notes[i]->kind == HA_NOTE_UPDATE_BEGUN)
            first = i;
    for (gsize i = first; i < result->n_notes; i++) {
        const Hactl__Note *note = result->notes[i];
        if (!ha_note_is_update((HaNoteKind)note->kind) || note->id <= seen->last_id)
            continue;
        g_autoptr(GString) out = g_string_new(NULL);
        cli_show_note(&run->style, note, now_s(), out);
        if (!run->options.json)
            fputs(out->str, stdout);
        seen->last_id = note->id;
        seen->last = (HaNoteKind)note->kind;
        seen->skipped = note->n_kept > 0;
        g_free(seen->text);
        seen->text = g_strdup_printf("%s%s: %s", note->node ? " at " : "", note->node ? note->node : "", note->text);
    }
    fflush(stdout);
}

static CliExit end_of(const CliRun *run, const Seen *seen, GError **error)
{
    if (run->options.json && !show(run, NULL, error))
        return CLI_EXIT_FAILED;
    if (seen->last == HA_NOTE_UPDATE_DONE && !seen->skipped)
        return CLI_EXIT_DONE;
    if (seen->last == HA_NOTE_UPDATE_DONE)
        g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL,
            WHAT ": stopped before all hosts were updated; run 'hactl update show' to see which ones were");
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_PARTIAL, WHAT ": halted%s", seen->text);
    return CLI_EXIT_PARTIAL;
}

static CliExit follow(const CliRun *run, CliWatch *watch, Seen *seen, GError **error)
{
    gint64 timeout_s = run->options.timeout_s;
    gint64 until_ms = timeout_s ? cli_interrupt_now_ms() + timeout_s * 1000 : G_MAXINT64;
    for (;;) {
        g_autoptr(WireResult) result = NULL;
        switch (cli_watch_next(watch, until_ms, &result, error)) {
        case CLI_WATCH_RESULT:
            print_new(run, result, seen);
            if (seen->last == HA_NOTE_UPDATE_DONE || seen->last == HA_NOTE_UPDATE_HALTED)
                return end_of(run, seen, error);
            break;
        case CLI_WATCH_LOST:
            fputs("hactl: update: lost the connection to hactld; trying to reconnect for up to 60 s\n", stderr);
            break;
        case CLI_WATCH_INTERRUPTED:
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                WHAT ": interrupted, but the update continues; run 'hactl update' to follow it again, or 'hactl update "
                     "stop' to stop it");
            return CLI_EXIT_INTERRUPTED;
        case CLI_WATCH_TIMEOUT:
            g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
                WHAT ": stopped waiting after %" G_GINT64_FORMAT
                     " s, but the update continues; run 'hactl update' to follow it again",
                timeout_s);
            return CLI_EXIT_TIMEOUT;
        case CLI_WATCH_FAILED:
            g_prefix_error(error, WHAT ": ");
            return CLI_EXIT_FAILED;
        }
    }
}

static CliExit follow_last(const CliRun *run, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.watch = call.has_watch = TRUE;
    call.has_only_updates = call.only_updates = TRUE;
    call.has_lines = TRUE;
    call.lines = HA_EVENTS_TOLD_MAX;
    g_autoptr(CliWatch) watch = cli_watch_call(&call, CLI_WATCH_RECONNECT_MS);
    Seen seen = {0};
    CliExit exit = follow(run, watch, &seen, error);
    g_free(seen.text);
    return exit;
}

CliExit cmd_update_follow(CliRun *run, gboolean listed, GError **error)
{
    g_autoptr(GPtrArray) notes = listed ? NULL : fetch(0, 0, error);
    if (!listed && !notes)
        return CLI_EXIT_FAILED;
    if (listed || (notes->len && ((const HaNote *)notes->pdata[notes->len - 1])->kind == HA_NOTE_UPDATE_DONE))
        return follow_last(run, error);
    g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "there is no job update; run 'hactl job list' to see the jobs");
    return CLI_EXIT_UNKNOWN;
}

/* ---- the verbs ---- */

static CliExit print_answer(const CliRun *run, const char *answer)
{
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        json_builder_begin_object(json);
        cli_json_text(json, "text", answer);
        json_builder_end_object(json);
        print_json(json);
    } else {
        printf("%s\n", answer);
    }
    fflush(stdout);
    return CLI_EXIT_DONE;
}

/* Under way, and nothing new is asked of it: no leader is needed to watch. Returns: (transfer full) what is said of it;
 * NULL: the leader is to be asked. */
static char *rejoined(const HaUpdate *asked, const Hactl__View *view)
{
    g_autoptr(HaUpdate) there = ha_update_parse(view->update);
    if (!there || there->halted || there->stopping || ha_update_has_options(asked) ||
        (asked->suspends_rules && !there->suspends_rules))
        return NULL;
    g_autofree char *sentence = ha_update_run_sentence(there);
    return g_strdup_printf("an update is in progress: %s", sentence);
}

static gboolean can_suspend(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(WHAT, error);
    return result && cli_suspend_supported(result->view, WHAT, error);
}

static CliExit cmd_update(CliRun *run, GError **error)
{
    g_autoptr(HaUpdate) update = wanted(&run->options, error);
    if (!update)
        return CLI_EXIT_USAGE;
    if (update->suspends_rules && !can_suspend(error))
        return CLI_EXIT_FAILED;
    g_autofree char *text = ha_update_format(update);
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_UPDATE;
    request.update = text;
    g_autoptr(WireResult) before = cli_client_view(WHAT, error);
    if (!before)
        return CLI_EXIT_FAILED; /* @error has the exit code */
    g_autoptr(GPtrArray) jobs = jobs_at_risk(update, before->view);
    if (run->options.dry_run)
        return dry_run(run, &request, jobs, error);
    cli_interrupt_catch();
    g_autofree char *there = rejoined(update, before->view);
    g_autofree char *answer = there ? g_steal_pointer(&there) : cli_client_ask(&request, NULL, WHAT, error);
    if (!answer)
        return CLI_EXIT_FAILED;
    if (!run->options.json)
        print_jobs(run, jobs);
    if (!run->options.wait || !run->options.json)
        print_answer(run, answer);
    return run->options.wait ? follow_last(run, error) : CLI_EXIT_DONE;
}

static CliExit cmd_update_stop(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_UPDATE_STOP;
    g_autofree char *answer = cli_client_ask(&request, NULL, WHAT " stop", error);
    return answer ? print_answer(run, answer) : CLI_EXIT_FAILED;
}

const CliVerb cmd_verb_update_stop = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "update stop",
    .arguments = "",
    .summary = "Stop the rolling update after the current host",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl update stop\n",
    .run = cmd_update_stop,
};

const CliVerb cmd_verb_update_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "update list",
    .arguments = "",
    .summary = "List past rolling updates",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl update list\n",
    .run = cmd_update_list,
};

const CliVerb cmd_verb_update_show = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "update show",
    .arguments = "[ID]",
    .args_max = 1,
    .summary = "Show an update's hosts, packages and VM downtimes",
    .about = "Without an ID from 'hactl update list' it shows the latest update.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl update show\nhactl update show 1798000000 --json\n",
    .run = cmd_update_show,
};

const CliVerb cmd_verb_update = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "update",
    .arguments = "",
    .surplus = "hactl update --hosts {0}",
    .summary = "Update the packages of all hosts, one host at a time",
    .about = "Each host is drained, updated, rebooted if necessary and checked, and then gets its VMs back. VMs "
             "migrate live unless their group's evacuation setting says otherwise. The update halts at the first "
             "host that does not come back healthy; run the command again to continue. After Ctrl-C the update "
             "continues, and the same command follows it again.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Show the order of the hosts and what blocks the update; change nothing"),
            {"hosts", CLI_VALUE_TEXT, CLI_AT(host_list), "NODE,...", "Update only these hosts"},
            {"reboot", CLI_VALUE_TEXT, CLI_AT(reboot), "always|if-needed|never",
                "When to reboot a host (default: if-needed, when its system asks for it)"},
            {"command", CLI_VALUE_TEXT, CLI_AT(command), "COMMAND",
                "Run this command as root on each host (default: the update command of apt, dnf or zypper). Viewers "
                "can read it in the events, so do not put a password into it"},
            {"through-fencing", CLI_VALUE_FLAG, CLI_AT(through_fencing), NULL,
                "When a drained host has to reboot, do it with its fence device, which tests the device. Add "
                "--reboot=always to test all. The cluster property hactl-update-fencing does the same"},
            {"in-window", CLI_VALUE_FLAG, CLI_AT(in_window), NULL,
                "Begin a host only if it can finish within the cluster property hactl-update-window"},
            CLI_SUSPEND_RULES,
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time; the cluster continues (default: no limit)"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl update --dry-run\n"
                "hactl update\n"
                "hactl update --hosts node2,node3 --reboot always\n"
                "hactl update --command 'apt-get -y full-upgrade'\n",
    .run = cmd_update,
};
