/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl shutdown: the whole cluster goes down in order, and comes back by itself (ha_shutdown.h). */
#include "agent/commands/cmd.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_shutdown.h"
#include "agent/commands/support/cli_alone.h"
#include "agent/state/hk_places.h"
#include "agent/wire/wire_text.h"

#define TITLE "shutdown"
#define WITHIN_DEFAULT_S 300
#define ANSWER_MS 5000 /* a UPS does not wait, and the request can be repeated */
#define TRY_MS 15000   /* with --force: for quorum, a leader and its answer */
#define TRY_LONG_MS 60000
#define LOOK_MS 1000

static WireResult *look(GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_VIEW;
    g_autoptr(WireResult) result = cli_client_call(&call, TITLE, ANSWER_MS, error);
    if (result && !result->view)
        cli_client_set_mismatch(TITLE, error);
    return result && result->view ? g_steal_pointer(&result) : NULL;
}

/* @state: a word of docs/schema/shutdown.json. @plan: nullable. */
static void print_end(const CliRun *run, const char *state, const char *message, const CliShutdown *plan)
{
    if (!run->options.json) {
        printf("%s\n", message);
        return;
    }
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "state", state);
    cli_json_text(json, "message", message);
    cli_shutdown_json(json, plan);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

/* ---- --cancel, --resume ---- */

static CliExit go_on(const CliRun *run, GError **error)
{
    gboolean alone = FALSE;
    if (run->options.cancel && !cli_alone_cancel(&alone, error))
        return CLI_EXIT_FAILED;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = run->options.cancel ? HA_REQUEST_SHUTDOWN_CANCEL : HA_REQUEST_SHUTDOWN_RESUME;
    g_autofree char *said =
        alone ? g_strdup("the shutdown of this host is canceled") : cli_client_ask(&request, NULL, TITLE, error);
    if (!said)
        return CLI_EXIT_FAILED;
    print_end(run, run->options.cancel ? "canceled" : "resumed", said, NULL);
    return CLI_EXIT_DONE;
}

/* ---- the request ---- */

static char *ask_once(const CliRun *run, gint64 within_s, GError **error)
{
    g_autoptr(WireResult) seen = look(error);
    if (!seen)
        return NULL;
    if (!cli_shutdown_check(seen->view, error)) {
        g_prefix_error(error, TITLE ": ");
        return NULL;
    }
    g_autofree char *by = cli_client_caller();
    g_autofree char *why = run->options.reason ? cli_format_clean(run->options.reason) : NULL;
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_SHUTDOWN;
    request.has_deadline_s = TRUE;
    request.deadline_s = MAX(within_s, HA_WITHIN_LEFT_MIN_S);
    request.by = by;
    request.why = why;
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_REQUEST;
    call.request = &request;
    g_autoptr(WireResult) result = cli_client_call(&call, TITLE, run->options.force ? ANSWER_MS : TRY_LONG_MS, error);
    if (result && !result->answer)
        cli_client_set_mismatch(TITLE, error);
    if (!result || !result->answer)
        return NULL;
    g_autofree char *boot = hk_places_boot();
    if (!cli_shutdown_check_answer(seen->view, boot, result->answer->text, error)) {
        g_prefix_error(error, TITLE ": ");
        return NULL;
    }
    return g_strdup(result->answer->text ? result->answer->text : "");
}

static gint64 left_s(gint64 end_ms)
{
    return (end_ms - cli_interrupt_now_ms() + 500) / 1000;
}

/* A power failure may have just taken a host, and the leader with it. Returns: (transfer full) the answer. */
static char *ask(const CliRun *run, gint64 end_ms, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + (run->options.force ? TRY_MS : 0);
    for (;;) {
        g_autoptr(GError) failure = NULL;
        char *said = ask_once(run, left_s(end_ms), &failure);
        if (said)
            return said;
        CliExit code = cli_error_exit(failure);
        if (code == CLI_EXIT_REFUSED || code == CLI_EXIT_PERMISSION || cli_interrupt_now_ms() >= until_ms ||
            !cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS)) {
            g_propagate_error(error, g_steal_pointer(&failure));
            return NULL;
        }
    }
}

/* @why: the cluster's refusal. */
static CliExit shut_down_alone(const CliRun *run, gint64 end_ms, const GError *why, GError **error)
{
    g_autofree char *cause = g_strndup(why->message, strcspn(why->message, ";"));
    cli_error_warn(cause, "shutting down this host alone");
    g_autoptr(WireResult) seen = look(NULL); /* without it, this process does the work */
    const Hactl__ViewNode *self = seen && seen->view->self ? cli_view_node(seen->view, seen->view->self) : NULL;
    if (!cli_alone_begin(left_s(end_ms), self && self->shuts_down, error)) {
        g_prefix_error(error, TITLE ": cannot power off this host (run 'systemctl poweroff'): ");
        return CLI_EXIT_FAILED;
    }
    print_end(run, "alone", "this host is stopping its VMs and powering off, without the other hosts", NULL);
    return CLI_EXIT_DONE;
}

/* ---- progress ---- */

static void print_progress(const Hactl__View *view, const HaShutdown *shutdown, char **last)
{
    g_autofree char *text =
        view->shutdown_text ? g_strndup(view->shutdown_text, strcspn(view->shutdown_text, ";")) : NULL;
    if (!text || g_strcmp0(text, *last) == 0)
        return;
    g_autofree char *left = cli_format_duration((shutdown->until_s - view->time_s) * 1000);
    g_autofree char *clean = cli_format_clean(text);
    printf("%s left: %s\n", left, clean);
    fflush(stdout);
    g_free(*last);
    *last = g_steal_pointer(&text);
}

static CliExit follow(const CliRun *run, const CliShutdown *plan, gint64 end_ms, GError **error)
{
    g_autofree char *last = NULL;
    gboolean begun = FALSE;
    cli_interrupt_catch();
    while (cli_interrupt_now_ms() < end_ms) {
        g_autoptr(WireResult) seen = look(NULL); /* hactld may be restarting */
        const Hactl__View *view = seen && seen->view->pacemaker ? seen->view : NULL;
        g_autoptr(HaShutdown) shutdown = view ? ha_shutdown_parse(view->shutdown) : NULL;
        if (shutdown ? shutdown->phase == HA_SHUTDOWN_OFF : seen && !view && begun) {
            print_end(run, "powering-off", "the hosts are powering off; the VMs start again when the hosts boot", plan);
            return CLI_EXIT_DONE;
        }
        gboolean stopping = shutdown && shutdown->phase == HA_SHUTDOWN_STOPPING;
        if (view && begun && !stopping) {
            print_end(run, "canceled", "the shutdown was canceled", plan);
            return CLI_EXIT_PARTIAL;
        }
        begun |= stopping;
        if (stopping && !run->options.json)
            print_progress(view, shutdown, &last);
        if (!cli_interrupt_pause(cli_interrupt_now_ms() + LOOK_MS)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_INTERRUPTED,
                TITLE ": interrupted, but the cluster goes on shutting down; run 'hactl shutdown --cancel' to stop it");
            return CLI_EXIT_INTERRUPTED;
        }
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT,
        TITLE ": the time is over, and this host is still running; run 'systemctl poweroff'");
    return CLI_EXIT_TIMEOUT;
}

/* ---- the command ---- */

static gboolean check_options(const CliOptions *options, GError **error)
{
    const char *wrong = NULL;
    gboolean begins = options->within_s || options->dry_run || options->force || options->reason;
    if ((options->cancel || options->resume) && (begins || (options->cancel && options->resume)))
        wrong = "--cancel and --resume cannot be combined with each other, or with --within, --dry-run, --force or "
                "--reason; give only one of them";
    else if (options->within_s && (options->within_s < HA_WITHIN_MIN_S || options->within_s > HA_WITHIN_MAX_S))
        wrong = "--within must be between 1 minute and 24 hours; for example, run 'hactl shutdown --within 5m'";
    else if (options->reason && strlen(options->reason) > WIRE_LABEL_MAX)
        wrong = "--reason is longer than 255 bytes; shorten it, for example to a ticket number";
    if (wrong)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, TITLE ": %s", wrong);
    return !wrong;
}

static gboolean confirm(const CliRun *run, const CliShutdown *plan, gboolean whole, GError **error)
{
    if (run->options.yes)
        return TRUE;
    g_autoptr(GString) stake = g_string_new(NULL);
    if (whole)
        cli_shutdown_show(&run->style, plan, stake);
    g_string_append(stake, whole ? "This stops every VM and powers off every host.\n"
                                 : "This stops the VMs and powers off this host, and the other hosts if it can.\n");
    return cli_ask_name(TITLE, stake->str, "shutdown", error);
}

static CliExit print_plan(const CliRun *run, const CliShutdown *plan)
{
    g_autoptr(GString) out = g_string_new(NULL);
    cli_shutdown_show(&run->style, plan, out);
    if (!run->options.json)
        fputs(out->str, stdout);
    print_end(run, "planned", "dry run: nothing was changed", plan);
    return CLI_EXIT_DONE;
}

static CliExit cmd_shutdown(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    if (!check_options(options, error))
        return CLI_EXIT_USAGE;
    if (options->cancel || options->resume)
        return go_on(run, error);
    gint64 within_s = options->within_s ? options->within_s : WITHIN_DEFAULT_S;
    gint64 end_ms = cli_interrupt_now_ms() + within_s * 1000;
    g_autoptr(GError) failure = NULL;
    g_autoptr(WireResult) seen = look(&failure);
    if (seen && !cli_shutdown_check(seen->view, &failure))
        g_prefix_error(&failure, TITLE ": ");
    gboolean forced = options->force && geteuid() == 0;
    if (failure && (!forced || options->dry_run)) {
        g_propagate_error(error, g_steal_pointer(&failure));
        return CLI_EXIT_FAILED;
    }
    g_autoptr(CliShutdown) plan = cli_shutdown_new(seen ? seen->view : NULL, within_s);
    for (guint i = 0; !failure && i < plan->warnings->len; i++)
        cli_error_warn(TITLE, plan->warnings->pdata[i]);
    if (options->dry_run)
        return print_plan(run, plan);
    if (!confirm(run, plan, !failure, error))
        return CLI_EXIT_REFUSED;
    if (!options->yes)
        end_ms = cli_interrupt_now_ms() + within_s * 1000;
    g_clear_error(&failure);
    g_autofree char *said = ask(run, end_ms, &failure);
    if (!said && forced)
        return shut_down_alone(run, end_ms, failure, error);
    if (!said) {
        g_propagate_error(error, g_steal_pointer(&failure));
        return CLI_EXIT_FAILED;
    }
    if (options->wait)
        return follow(run, plan, end_ms, error);
    print_end(run, "stopping", said, plan);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_shutdown = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "shutdown",
    .arguments = "",
    .summary = "Stop all VMs in order and power off all hosts",
    .about = "For a UPS on battery, or planned work on the mains. The VMs stop in reverse tier and dependency order. A "
             "guest that is still running at the end of its share of the time is powered off. No VM is migrated and "
             "no host is fenced.\n"
             "When the hosts boot again, the cluster waits for them and for its storage, and then starts the same "
             "VMs in order. The command can be repeated, also on several hosts at once, and the earliest deadline "
             "counts. See " HACTL_DOC_DIR "/shutdown.md.",
    .options =
        (const CliOption[]){
            {"within", CLI_VALUE_DURATION, CLI_AT(within_s), "DURATION",
                "All hosts are off after this time, from 1m to 24h (default: 5m)"},
            {"reason", CLI_VALUE_TEXT, CLI_AT(reason), "TEXT", "A note for other admins, recorded in the events"},
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask for confirmation"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL,
                "If the cluster cannot be shut down, for example without quorum, shut down this host alone"},
            CLI_DRY_RUN("Show the order and the times, and change nothing"),
            {"cancel", CLI_VALUE_FLAG, CLI_AT(cancel), NULL, "End a shutdown, and start the stopped VMs again"},
            {"resume", CLI_VALUE_FLAG, CLI_AT(resume), NULL,
                "After power has returned: stop waiting for missing hosts, or for missing storage"},
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl shutdown --within 5m --dry-run\n"
                "hactl shutdown --within 10m --reason 'work on the mains'\n"
                "hactl shutdown --cancel\n",
    .run = cmd_shutdown,
};
