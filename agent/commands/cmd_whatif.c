/* SPDX-License-Identifier: GPL-2.0-or-later */
/* whatif: hands the cluster's status to hactl-sim, and passes its prediction on. */
#include "agent/commands/cmd.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"

#include <stdio.h>
#include <string.h>
#include <sysexits.h>

#define SIMULATOR "hactl-sim"
#define SIMULATOR_PREFIX SIMULATOR ": whatif: "
#define SIMULATOR_VMS_DOWN 1
#define SIMULATOR_MS 600000U
#define COMMANDS_MAX 32U

/* The one that was installed with this program, whatever PATH says. Returns: (transfer full). */
static char *simulator_path(void)
{
    g_autofree char *self = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *directory = self ? g_path_get_dirname(self) : NULL;
    g_autofree char *beside = directory ? g_build_filename(directory, SIMULATOR, NULL) : NULL;

    return beside && g_file_test(beside, G_FILE_TEST_IS_EXECUTABLE) ? g_steal_pointer(&beside) : g_strdup(SIMULATOR);
}

static IoRun *simulate(const CliRun *run, const Hactl__View *view)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_autofree char *path = simulator_path();

    cli_json_status(json, view);
    g_autofree char *status = cli_json_take(json, FALSE);
    g_strv_builder_add_many(words, path, "whatif", "--from=-", NULL);
    if (run->options.json)
        g_strv_builder_add(words, "--json");
    g_strv_builder_addv(words, (const char **)run->options.args);
    g_auto(GStrv) argv = g_strv_builder_end(words);
    return io_run((const char *const *)argv, status, SIMULATOR_MS);
}

static CliExit set_failed(const IoRun *simulated, GError **error)
{
    gboolean exited = simulated->outcome == IO_TOOL_EXITED;
    gboolean explained = exited && g_str_has_prefix(simulated->err, SIMULATOR_PREFIX);
    CliExit code = exited && simulated->exit_code == EX_USAGE ? CLI_EXIT_USAGE : CLI_EXIT_FAILED;
    g_autofree char *why = cli_format_clean(explained ? simulated->err + strlen(SIMULATOR_PREFIX) : simulated->error);

    g_set_error(error, CLI_ERROR, (gint)code, "whatif: %s%s", why,
        explained ? "" : "; there is no prediction, but 'hactl capacity' shows the effect of a host failure");
    return code;
}

/* Without either, the status lacks VMs that are running. */
static gboolean has_state(const Hactl__View *view, GError **error)
{
    if (view->pacemaker && view->quorate)
        return TRUE;
    g_set_error(error, CLI_ERROR, view->pacemaker ? CLI_EXIT_NOT_QUORATE : CLI_EXIT_NO_PACEMAKER,
        "whatif: this host does not know the cluster's state, because %s; run the command on another host",
        view->pacemaker ? "it has no quorum" : "it cannot read Pacemaker's configuration");
    return FALSE;
}

static CliExit cmd_whatif(CliRun *run, GError **error)
{
    for (guint i = 0; i < run->options.n_args; i++) {
        if (run->options.args[i][0] != '-')
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "whatif: a command cannot begin with a dash; 'hactl-sim whatif --help' lists the commands");
        return CLI_EXIT_USAGE;
    }
    g_autoptr(WireResult) result = cli_client_view("whatif", error);
    if (!result)
        return CLI_EXIT_FAILED;
    if (!has_state(result->view, error))
        return CLI_EXIT_FAILED;
    g_autoptr(IoRun) simulated = simulate(run, result->view);
    if (simulated->outcome != IO_TOOL_EXITED)
        return set_failed(simulated, error);
    fputs(simulated->out, stdout);
    if (simulated->exit_code == 0)
        return CLI_EXIT_DONE;
    return simulated->exit_code == SIMULATOR_VMS_DOWN ? CLI_EXIT_PARTIAL : set_failed(simulated, error);
}

const CliVerb cmd_verb_whatif = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "whatif",
    .arguments = "COMMAND...",
    .args_min = 1,
    .args_max = COMMANDS_MAX,
    .summary = "Simulate a failure or a command on a copy of the cluster",
    .about = "Runs hactl's decision code on the cluster's present status, and prints a timeline and where each VM ends "
             "up. Nothing is changed. Quote each command as one argument. The most useful ones are:\n"
             "  power off NODE          the host loses its power\n"
             "  site-power off SITE     a whole site does\n"
             "  cut NODE                the host loses the cluster's network\n"
             "  hardware NODE failing   its hardware raises a critical alert\n"
             "  drain NODE, reboot NODE, crash VM, wait SECONDS\n"
             "hactl-sim(1) lists all commands, and what the simulation assumes. The exit status is 3 if a VM would "
             "stay down.",
    .options = (const CliOption[]){CLI_JSON, {0}},
    .examples = "hactl whatif 'power off node1'\n"
                "hactl whatif 'drain node3' settle 'power off node1'\n"
                "hactl whatif --json 'site-power off east'\n",
    .run = cmd_whatif,
};
