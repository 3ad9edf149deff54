/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_keys.h"
#include "agent/cli/show/cli_changes.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/cli_screen.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/cli_watch.h"

#include <stdio.h>
#include <unistd.h>

/* A program that reads hears from a calm cluster at least as often, and so tells it from a dead host. */
#define SIGN_MS 2000
#define KEY_MS 200 /* between two looks at the keyboard */

static void print_node(JsonNode *node, gboolean pretty)
{
    g_autofree char *text = cli_json_take_node(node, pretty);
    fputs(text, stdout);
    fflush(stdout);
}

static void print_json(const CliRun *run, const Hactl__View *view)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_json_status(json, view);
    g_autoptr(JsonNode) root = json_builder_get_root(json);
    if (run->options.brief)
        cli_changes_brief(json_node_get_object(root));
    print_node(root, !run->options.watch);
}

static void print_once(const CliRun *run, const Hactl__View *view)
{
    if (run->options.json) {
        print_json(run, view);
        return;
    }
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_status(&run->style, view, out);
    fputs(out->str, stdout);
    fflush(stdout);
}

/* On a terminal the screen is drawn over; what does not fit is cut, so that nothing scrolls. */
static void draw_screen(CliRun *run, const Hactl__View *view)
{
    cli_style_resize(STDOUT_FILENO, &run->style);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_screen(&run->style, view, out);
    g_auto(GStrv) lines = g_strsplit(out->str, "\n", -1);
    const char *escape = cli_screen_escape();
    printf("%s[H", escape);
    for (guint i = 0; lines[i] && lines[i + 1]; i++) /* erasing after a full line would take its last character */
        printf("%s[K%s\n", escape, lines[i]);
    printf("%s[J", escape);
    fflush(stdout);
}

static gboolean draws_screen(const CliRun *run)
{
    return run->style.tty && !run->options.json;
}

static void print_again(CliRun *run, const Hactl__View *view)
{
    if (draws_screen(run)) {
        draw_screen(run, view);
        return;
    }
    print_once(run, view);
    if (!run->options.json)
        fputs("\n", stdout);
    fflush(stdout);
}

/* What a watch remembers between two lines. */
typedef struct {
    CliChanges *changes; /* NULL: whole ones are asked for */
    WireResult *last;    /* NULL before the first */
    gint64 heard_ms;
    gboolean away; /* hactld has gone, and is awaited */
} Watched;

static void watched_clear(Watched *watched)
{
    cli_keys_restore();
    cli_changes_free(watched->changes);
    g_clear_pointer(&watched->last, wire_result_free);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Watched, watched_clear)

static void print_result(CliRun *run, Watched *watched, WireResult *result)
{
    g_clear_pointer(&watched->last, wire_result_free);
    watched->last = result;
    watched->heard_ms = cli_interrupt_now_ms();
    watched->away = FALSE;
    if (!result->view)
        return;
    if (!watched->changes) {
        print_again(run, result->view);
        return;
    }
    g_autoptr(JsonNode) line = cli_changes_next(watched->changes, result->view);
    print_node(line, FALSE);
}

static void print_sign(CliRun *run, const Watched *watched)
{
    if (watched->changes)
        printf("{\"silent_ms\":%" G_GINT64_FORMAT ",\"away\":%s}\n", cli_interrupt_now_ms() - watched->heard_ms,
            watched->away ? "true" : "false");
    else if (watched->last && watched->last->view)
        print_once(run, watched->last->view);
    fflush(stdout);
}

static CliExit watch(CliRun *run, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_VIEW;
    call.has_picture = call.picture = run->options.brief;
    g_autoptr(CliWatch) stream = cli_watch_call(&call, CLI_WATCH_RECONNECT_MS);
    g_auto(Watched)
        watched = {run->options.changes ? cli_changes_new(run->options.brief) : NULL, NULL, cli_interrupt_now_ms()};
    gint64 pause_ms = run->options.json ? SIGN_MS : draws_screen(run) ? KEY_MS : 0;
    if (draws_screen(run))
        cli_interrupt_catch_all(); /* the terminal has to be restored */
    else
        cli_interrupt_catch();
    while (!draws_screen(run) || !cli_keys_quit()) {
        WireResult *result = NULL;
        switch (cli_watch_next(stream, pause_ms ? cli_interrupt_now_ms() + pause_ms : G_MAXINT64, &result, error)) {
        case CLI_WATCH_RESULT:
            print_result(run, &watched, result);
            if (ferror(stdout))
                return CLI_EXIT_FAILED;
            break;
        case CLI_WATCH_LOST:
            watched.away = TRUE;
            fputs("hactl: status: lost the connection to hactld; trying to reconnect for up to 60 s\n", stderr);
            break;
        case CLI_WATCH_INTERRUPTED:
            return CLI_EXIT_INTERRUPTED;
        case CLI_WATCH_TIMEOUT:
            if (run->options.json)
                print_sign(run, &watched);
            if (ferror(stdout))
                return CLI_EXIT_FAILED;
            break;
        case CLI_WATCH_FAILED:
            g_prefix_error(error, "status: ");
            return CLI_EXIT_FAILED;
        }
    }
    return CLI_EXIT_DONE;
}

/* "status web1", "status node1" */
static CliExit show_one(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autoptr(WireResult) result = cli_client_view("status", error);
    if (!result)
        return CLI_EXIT_FAILED;
    gboolean vm = cli_view_vm(result->view, name) != NULL, node = cli_view_node(result->view, name) != NULL;
    if (run->options.watch)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "status: --watch shows the whole cluster; omit %s", name);
    else if (vm && node)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "status: %s is both a VM and a host; run 'hactl vm show %s' or 'hactl node show %s'", name, name, name);
    else if (!vm && !node)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "status: there is no VM or host named %s; run 'hactl vm list' or 'hactl node list' to see the names", name);
    else
        return vm ? cmd_vm_show(run, error) : cmd_node_show(run, error);
    return CLI_EXIT_USAGE;
}

static gboolean check_options(const CliOptions *options, GError **error)
{
    if (options->changes && !(options->watch && options->json))
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "status: --changes requires --watch and --json; run 'hactl status --watch --changes --json'");
    else if (options->brief && !options->json)
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "status: --brief requires --json; run 'hactl status --brief --json'");
    else
        return TRUE;
    return FALSE;
}

static CliExit cmd_status(CliRun *run, GError **error)
{
    if (!check_options(&run->options, error))
        return CLI_EXIT_USAGE;
    if (run->options.args[0])
        return show_one(run, error);
    if (run->options.watch)
        return watch(run, error);
    g_autoptr(WireResult) result = cli_client_view_now("status", error);
    if (!result)
        return CLI_EXIT_FAILED;
    print_once(run, result->view);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_status = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "status",
    .arguments = "[VM|NODE]",
    .args_max = 1,
    .summary = "Show the state of the cluster, problems first",
    .about = "Shows quorum, the leader and fencing, each problem with its remedy, the hosts, the VMs by state, "
             "running migrations and drains, and the latest events. With a name it is the same as 'hactl vm show "
             "VM' or 'hactl node show NODE'.\n"
             "The exit status is 0 whenever the state could be shown, even if there are problems.",
    .options =
        (const CliOption[]){
            {"watch", CLI_VALUE_FLAG, CLI_AT(watch), NULL,
                "Redraw on every change, with work in progress first; q quits. With --json, print a line at least every 2 seconds", .letter = 'w'},
            {"changes", CLI_VALUE_FLAG, CLI_AT(changes), NULL,
                "With --watch and --json: print everything once, then only what changed"},
            {"brief", CLI_VALUE_FLAG, CLI_AT(brief), NULL,
                "With --json: leave out definitions, load and other figures"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl status\n"
                "hactl status --watch    # keep it up to date\n"
                "hactl status --json     # for scripts\n",
    .run = cmd_status,
};
