/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_client.h"
#include "agent/ops/setup/cli_fence_end.h"
#include "agent/ops/setup/cli_fence_password.h"
#include "agent/ops/setup/cli_fence_secret.h"
#include "agent/ops/setup/cli_fence_wait.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/wire/wire_request.h"

#include <stdio.h>

#define WAIT_DEFAULT_S 90

/* ---- the device, as it was typed ---- */

static void add_hosts(HaFenceSpec *spec, char *const *typed)
{
    for (char *const *word = typed; word && *word; word++) {
        g_auto(GStrv) names = g_strsplit(*word, ",", -1);
        for (guint i = 0; names[i]; i++)
            if (*names[i])
                g_ptr_array_add(spec->hosts, g_strdup(names[i]));
    }
}

/* @password_file: nullable; on every host. */
static HaFenceSpec *read_spec(const CliOptions *options, const char *password_file, GString *notes, GError **error)
{
    if (!options->agent) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE,
            "no fence agent given; add --agent=AGENT, such as fence_ipmilan ('stonith_admin --list-installed' lists "
            "the installed agents)");
        return NULL;
    }
    g_autoptr(CliBusy) busy = cli_busy_new("fence add", 0);
    cli_busy_with(busy, "the fence agent to validate the parameters");
    g_autoptr(CliFenceAgent) agent = cli_fence_agent_load(options->agent, error);
    if (!agent)
        return NULL;
    g_autoptr(HaFenceSpec) spec = ha_fence_spec_new(options->args[0], options->agent);
    add_hosts(spec, options->hosts);
    for (guint i = 1; i < options->n_args; i++)
        if (!cli_fence_parameter_put(agent, options->args[i], options->force, spec, notes, error))
            return NULL;
    g_autofree char *password = password_file ? g_strconcat("password=@", password_file, NULL) : NULL;
    gsize noted = notes->len;
    if (password && !cli_fence_parameter_put(agent, password, FALSE, spec, notes, error))
        return NULL;
    if (password && cli_fence_agent_has(agent, "password_script")) {
        g_string_truncate(notes, noted);
        g_string_append_printf(notes, "note: every host has the password in %s; copy it to hosts that you add later\n",
            password_file);
    }
    if (!cli_fence_agent_check(agent, spec, error) || !cli_fence_agent_validate(agent, spec, error))
        return NULL;
    return g_steal_pointer(&spec);
}

static gboolean ask(const HaFenceSpec *spec, const char *title, GError **error)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_FENCE_ADD;
    request.fence = wire_record_put(arena, &wire_fence_spec, spec);
    return cli_client_request(&request, NULL, title, error);
}

/* What is on record of an older device of this name. */
static GPtrArray *look_before(const char *name, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    return result ? cli_fence_known(result->view, name) : NULL;
}

static CliExit add(CliRun *run, const char *password_file, const char *title, GError **error)
{
    const CliOptions *options = &run->options;
    const char *name = options->args[0];
    g_autoptr(GString) notes = g_string_new(NULL);
    g_autoptr(HaFenceSpec) spec = read_spec(options, password_file, notes, error);
    if (!spec) {
        g_prefix_error(error, "%s: ", title);
        return CLI_EXIT_FAILED;
    }
    g_autoptr(GPtrArray) known = look_before(name, title, error);
    if (!known || !ask(spec, title, error))
        return CLI_EXIT_FAILED;
    fputs(notes->str, stderr);
    g_autofree char *text = NULL;
    cli_interrupt_catch();
    gint64 timeout_s = options->timeout_s > 0 ? options->timeout_s : WAIT_DEFAULT_S;
    gboolean answers = !options->wait || cli_fence_wait(name, known, timeout_s, title, &text, error);
    cli_watchdog_cib_follow(title); /* a device that has not been tried yet is still there */
    if (!answers)
        return CLI_EXIT_FAILED;
    g_autofree char *added = g_strdup_printf("fence device %s added", name);
    cli_fence_print_end(run, name, text ? text : added);
    return CLI_EXIT_DONE;
}

static CliExit cmd_fence_add(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autofree char *title = g_strdup_printf("fence add %s", name), *password_file = NULL;
    gboolean asks = run->options.ask_password && run->options.agent; /* else add() refuses at once */
    if (asks && !(password_file = cli_fence_password_ask(name, title, error)))
        return CLI_EXIT_FAILED;
    CliExit exit = add(run, password_file, title, error);
    if (password_file && exit != CLI_EXIT_DONE && cli_error_exit(*error) != CLI_EXIT_INTERRUPTED)
        cli_fence_password_forget(name, title);
    return exit;
}

const CliVerb cmd_verb_fence_add = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence add",
    .arguments = "NAME PARAMETER=VALUE...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Add a fence device, and check that it responds",
    .about = "The parameters are those of the fence agent: see 'stonith_admin --metadata --agent AGENT'. A device "
             "for a single host is never run on that host. A device that does not respond is removed again. Agents "
             "that need unfencing, such as fence_scsi and fence_mpath, are refused.\n"
             "Use --ask-password, or give a password as password=@FILE, a file that exists on every host and that only "
             "root can read. It then stays out of the cluster configuration if the agent supports a password script. "
             "password=- reads it from standard input into the cluster configuration.\n"
             "Without cipher=, fence_ipmilan is several times slower with many BMCs.",
    .options =
        (const CliOption[]){
            {"agent", CLI_VALUE_TEXT, CLI_AT(agent), "AGENT",
                "The fence agent, such as fence_ipmilan or fence_redfish; 'stonith_admin --list-installed' lists "
                "them"},
            {"host", CLI_VALUE_TEXTS, CLI_AT(hosts), "NODE", "A host that the device fences; can be repeated"},
            {"ask-password", CLI_VALUE_FLAG, CLI_AT(ask_password), NULL,
                "Ask for the password, and store it in " CLI_FENCE_PASSWORD_DIR "/NAME.password on every host"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept a password in clear text on the command line"},
            CLI_WAIT,
            CLI_TIMEOUT("Stop waiting for the device after this time"),
            CLI_JSON,
            {0},
        },
    .examples = "hactl fence add n3 --agent=fence_ipmilan --host=node3 ip=10.0.9.3 \\\n"
                "    username=admin lanplus=1 cipher=3 --ask-password\n"
                "hactl fence add pdu --agent=fence_apc ip=10.0.9.9 username=apc password=- \\\n"
                "    pcmk_host_map='node1:1;node2:2;node3:3'\n",
    .run = cmd_fence_add,
};
