/* SPDX-License-Identifier: GPL-2.0-or-later */
/* migrate list, show, history, stats, cancel: moves as an admin follows them. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_watch.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/core/migration/ha_move_pairs.h"
#include "agent/core/util/ha_types.h"

#include <stdio.h>

#define SHOWN_OF_ONE 5
#define CANCEL_WAIT_S 60

static gint64 now_s(void)
{
    return g_get_real_time() / G_USEC_PER_SEC;
}

static JsonBuilder *json_begin(const char *member)
{
    JsonBuilder *json = json_builder_new();
    json_builder_begin_object(json);
    if (member)
        json_builder_set_member_name(json, member);
    return json;
}

static void json_end(JsonBuilder *json)
{
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

/* ---- under way ---- */

static CliExit cmd_migrate_list(CliRun *run, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view("migrate list", error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_begin("moves");
        cli_moves_now_json(json, result->view, NULL);
        json_end(json);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_now(&run->style, result->view, NULL, out);
    fputs(out->len ? out->str : "no migration is in progress; run 'hactl migrate history' to see past migrations\n",
        stdout);
    return CLI_EXIT_DONE;
}

/* ---- ended ---- */

/* An hactld of before passes over what it does not know, and tells other events too: cli_moves_ended leaves them out.
 */
static GPtrArray *fetch(const CliOptions *options, const char *vm, guint lines, const char *what, GError **error)
{
    const char *names[] = {vm};
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.has_only_moves = call.only_moves = TRUE;
    call.has_since_s = call.has_until_s = options->since_s || options->until_s;
    call.since_s = options->since_s;
    call.until_s = options->until_s;
    call.names = (char **)names;
    call.n_names = vm ? 1 : 0;
    call.has_lines = TRUE;
    call.lines = lines;
    g_autoptr(WireResult) result = cli_client_call(&call, what, CLI_CALL_TIMEOUT_MS, error);
    return result ? cli_moves_ended(result->notes, result->n_notes) : NULL;
}

static CliExit cmd_migrate_history(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    gboolean all = (options->since_s || options->until_s) && !options->lines_given;
    const char *vm = options->args[0];
    g_autoptr(GPtrArray) ended =
        fetch(options, vm, all ? HA_EVENTS_TOLD_MAX : (guint)options->lines, "migrate history", error);
    if (!ended)
        return CLI_EXIT_FAILED;
    if (options->json) {
        g_autoptr(JsonBuilder) json = json_begin("moves");
        cli_moves_history_json(json, ended);
        json_end(json);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_history(&run->style, ended, now_s(), out);
    fputs(out->len ? out->str : "no migrations found in the event log\n", stdout);
    return CLI_EXIT_DONE;
}

static CliExit cmd_migrate_stats(CliRun *run, GError **error)
{
    g_autoptr(GPtrArray) ended = fetch(&run->options, NULL, HA_EVENTS_TOLD_MAX, "migrate stats", error);
    if (!ended)
        return CLI_EXIT_FAILED;
    g_autoptr(GPtrArray) pairs = ha_move_pairs(ended);
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_begin("pairs");
        cli_moves_pairs_json(json, pairs);
        json_end(json);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_pairs(&run->style, pairs, out);
    fputs(out->len ? out->str : "no migrations found in the event log\n", stdout);
    return CLI_EXIT_DONE;
}

/* ---- one VM ---- */

static CliExit cmd_migrate_show(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autoptr(WireResult) result = cli_client_view("migrate show", error);
    if (!result || !cli_view_check_vm(result->view, name, error))
        return CLI_EXIT_FAILED; /* @error has the exit code */
    g_autoptr(GPtrArray) ended = fetch(&run->options, name, SHOWN_OF_ONE, "migrate show", error);
    if (!ended)
        return CLI_EXIT_FAILED;
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_begin(NULL);
        cli_json_text(json, "vm", name);
        json_builder_set_member_name(json, "moving");
        cli_moves_now_json(json, result->view, name);
        json_builder_set_member_name(json, "history");
        cli_moves_history_json(json, ended);
        json_end(json);
        return CLI_EXIT_DONE;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_now(&run->style, result->view, name, out);
    if (ended->len)
        cli_moves_detail(&run->style, ended->pdata[ended->len - 1], now_s(), out);
    if (!out->len)
        g_string_append_printf(out, "%s is not migrating, and the event log contains no migration of it\n", name);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

/* ---- cancel ---- */

static CliExit print_cancelled(const CliRun *run, const char *vm, const char *node, gboolean waited, const char *answer)
{
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_begin(NULL);
        cli_json_text(json, "vm", vm);
        cli_json_text(json, "node", node);
        cli_json_bool(json, "over", waited);
        cli_json_text(json, "text", answer);
        json_end(json);
    } else if (waited) {
        printf("%s is %s%s\n", vm, node ? "running on " : "not running", node ? node : "");
    }
    return CLI_EXIT_DONE;
}

/* Returns: the view in which it no longer moves; NULL with the reason. */
static WireResult *await_end(const CliRun *run, const char *vm, GError **error)
{
    gint64 timeout_s = run->options.timeout_s ? run->options.timeout_s : CANCEL_WAIT_S;
    gint64 until_ms = cli_interrupt_now_ms() + timeout_s * 1000;
    g_autoptr(CliWatch) watch = cli_watch_new(HACTL__CALL_KIND__CALL_VIEW, CLI_WATCH_RECONNECT_MS);
    for (;;) {
        g_autoptr(WireResult) result = NULL;
        switch (cli_watch_next(watch, until_ms, &result, error)) {
        case CLI_WATCH_RESULT: {
            const Hactl__ViewVm *seen = result->view ? cli_view_vm(result->view, vm) : NULL;
            if (seen && seen->move == HA_MOVE_NONE)
                return g_steal_pointer(&result);
            break;
        }
        case CLI_WATCH_LOST:
            break;
        case CLI_WATCH_INTERRUPTED:
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                "migrate cancel %s: interrupted, but the migration is still being canceled; run 'hactl migrate list' "
                "to follow it",
                vm);
            return NULL;
        case CLI_WATCH_TIMEOUT:
            g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
                "migrate cancel %s: the migration has not ended after %" G_GINT64_FORMAT
                " s; run 'hactl migrate list' to follow it",
                vm, timeout_s);
            return NULL;
        case CLI_WATCH_FAILED:
            return NULL;
        }
    }
}

static CliExit cmd_migrate_cancel(CliRun *run, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_CANCEL;
    request.vm = run->options.args[0];
    g_autofree char *title = g_strdup_printf("migrate cancel %s", request.vm);
    cli_interrupt_catch();
    g_autofree char *answer = cli_client_ask(&request, NULL, title, error);
    if (!answer)
        return CLI_EXIT_FAILED;
    if (!run->options.json)
        printf("%s\n", answer);
    fflush(stdout);
    if (!run->options.wait)
        return print_cancelled(run, request.vm, NULL, FALSE, answer);
    g_autoptr(WireResult) result = await_end(run, request.vm, error);
    if (!result)
        return CLI_EXIT_FAILED;
    return print_cancelled(run, request.vm, cli_view_vm(result->view, request.vm)->node, TRUE, answer);
}

const CliVerb cmd_verb_migrate_list = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate list",
    .arguments = "",
    .not_with = "--to",
    .surplus = "hactl migrate show {0}",
    .summary = "List the running migrations",
    .about = "Shows the progress, the pass over the guest's memory, the bytes sent and remaining, the dirty rate, "
             "and the estimated time left.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate list\n",
    .run = cmd_migrate_list,
};

const CliVerb cmd_verb_migrate_show = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate show",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .not_with = "--to",
    .summary = "Show a VM's running migration, and the figures of its last one",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate show web1\n",
    .run = cmd_migrate_show,
};

const CliVerb cmd_verb_migrate_history = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate history",
    .arguments = "[VM]",
    .args_max = 1,
    .not_with = "--to",
    .summary = "List past migrations with their duration, downtime and bytes sent",
    .options =
        (const CliOption[]){
            {"lines", CLI_VALUE_COUNT, CLI_AT(lines), "N",
                "Show the latest N migrations (default: 40, or all in the given period)", .max = HA_EVENTS_TOLD_MAX,
                .letter = 'n'},
            CLI_SINCE,
            CLI_UNTIL,
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate history\nhactl migrate history web1 --since 7d\n",
    .run = cmd_migrate_history,
};

const CliVerb cmd_verb_migrate_stats = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate stats",
    .arguments = "",
    .not_with = "--to",
    .surplus = "hactl migrate history {0}",
    .summary = "Summarize past migrations by pair of hosts",
    .about = "Shows counts, medians and failures.",
    .options =
        (const CliOption[]){
            CLI_SINCE,
            CLI_UNTIL,
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate stats --since 30d\n",
    .run = cmd_migrate_stats,
};

const CliVerb cmd_verb_migrate_cancel = {
    .subject = CLI_SUBJECT_VMS,
    .name = "migrate cancel",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .not_with = "--to",
    .summary = "Cancel a migration; the VM keeps running on its source host",
    .about = "To cancel the migrations of a drain or a return, use 'hactl undrain NODE'. A migration in the post-copy "
             "phase cannot be canceled, because the guest already runs on the target.",
    .options =
        (const CliOption[]){
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting after this time"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl migrate cancel web1\n",
    .run = cmd_migrate_cancel,
};
