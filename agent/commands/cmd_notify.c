/* SPDX-License-Identifier: GPL-2.0-or-later */
/* notify test: do the programs work that are told events? */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"

#include <stdio.h>
#include <string.h>

/* Each line: the program's name, a tab, and why it did not take the event; nothing when it did. */
static char **lines_of(const char *text)
{
    return g_strsplit(text && *text ? text : "", "\n", -1);
}

static const char *error_of(char *line)
{
    char *tab = strchr(line, '\t');
    if (!tab)
        return "";
    *tab = '\0';
    return tab + 1;
}

static guint print_text(const CliRun *run, char **lines)
{
    guint failed = 0;
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    cli_table_column(table, "PROGRAM", CLI_COLUMN_LEFT);
    cli_table_column(table, "RESULT", CLI_COLUMN_WRAP);
    for (char **line = lines; *line; line++) {
        const char *error = error_of(*line);
        failed += *error != '\0';
        cli_table_row(table);
        cli_table_cell(table, CLI_PLAIN, *line);
        cli_table_cell(table, *error ? CLI_BAD : CLI_GOOD, *error ? error : "accepted the event");
    }
    cli_table_append(table, out, 0);
    fputs(out->str, stdout);
    return failed;
}

static guint print_json(const char *node, char **lines)
{
    guint failed = 0;
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "node", node);
    json_builder_set_member_name(json, "programs");
    json_builder_begin_array(json);
    for (char **line = lines; *line; line++) {
        const char *error = error_of(*line);
        failed += *error != '\0';
        json_builder_begin_object(json);
        cli_json_text(json, "program", *line);
        cli_json_text(json, "error", *error ? error : NULL);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
    return failed;
}

static CliExit cmd_notify_test(CliRun *run, GError **error)
{
    const char *node = run->options.node;
    g_autofree char *by = cli_client_caller();
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_NOTIFY_TEST;
    call.node = (char *)node;
    call.by = by;
    g_autoptr(WireResult) result = cli_client_call(&call, "notify test", CLI_REQUEST_TIMEOUT_MS, error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (!result->answer) {
        cli_client_set_mismatch("notify test", error);
        return CLI_EXIT_FAILED;
    }
    g_auto(GStrv) lines = lines_of(result->answer->text);
    guint failed = run->options.json ? print_json(node, lines) : *lines ? print_text(run, lines) : 0;
    const char *where = node ? node : "this host";
    if (!*lines)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "notify test: no notifier is installed in /etc/hactl/notify.d on %s; to mail events to root, run 'ln -s "
            "/usr/share/hactl/notify/mail /etc/hactl/notify.d/' on that host",
            where);
    else if (failed)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "notify test: %u of %u notifier%s on %s failed; fix the reported errors, then run the command again",
            failed, g_strv_length(lines), lines[1] ? "s" : "", where);
    return !*lines || failed ? CLI_EXIT_FAILED : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_notify_test = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "notify test",
    .arguments = "",
    .summary = "Send a test event to the notification programs",
    .about = "Runs every program in /etc/hactl/notify.d with a test event, and prints its answer. Real events are "
             "sent by the leader, which can be any host, so test every host.\n"
             "The exit status is 1 if a program failed, or if there is none.",
    .options =
        (const CliOption[]){
            {"node", CLI_VALUE_NAME, CLI_AT(node), "NODE", "Run the programs of this host instead of the local ones"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl notify test\nhactl notify test --node=node2\n",
    .run = cmd_notify_test,
};
