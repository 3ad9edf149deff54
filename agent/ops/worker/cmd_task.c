/* SPDX-License-Identifier: GPL-2.0-or-later */
/* __task: hactld runs it for a setup command that was typed on any host (agent/cli/cli_remote.h). Not for admins. */
#include "agent/cli/line/cli_verb.h"

#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/wire/wire_task.h"

#include <stdio.h>

static const struct {
    const char *name;
    gboolean (*run)(const char *input, GString *output, GError **error);
} tasks[] = {
#define ROW(name, function) {name, function},
#include "agent/ops/setup/cli_task_rows.h"
#undef ROW
};

static CliExit cmd_task(CliRun *run, GError **error)
{
    g_autofree char *input = g_malloc0(WIRE_TASK_BYTES_MAX + 1);
    g_autoptr(GString) output = g_string_new(NULL);
    if (!cli_setup_root("__task", error))
        return CLI_EXIT_PERMISSION;
    for (guint i = 0; i < G_N_ELEMENTS(tasks); i++) {
        if (!g_str_equal(tasks[i].name, run->options.args[0]))
            continue;
        input[fread(input, 1, WIRE_TASK_BYTES_MAX, stdin)] = '\0';
        if (!tasks[i].run(input, output, error))
            return cli_setup_exit(error);
        printf("%s", output->str);
        return CLI_EXIT_DONE;
    }
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "hactl %s does not know the step %s; upgrade hactl on that host",
        HACTL_VERSION, run->options.args[0]);
    return CLI_EXIT_REFUSED;
}

const CliVerb cmd_verb_internal_task = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "__task",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .run = cmd_task,
};
