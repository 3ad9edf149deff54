/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/verbs/cmd.h"

#include <stdio.h>

static CliExit cmd_help(CliRun *run, GError **error)
{
    g_autoptr(GString) out = g_string_new(NULL);
    if (run->options.n_args == 0) {
        cli_help(run->all, out);
    } else if (run->options.n_args > 1 || !cli_help_family(run->all, run->options.args[0], out)) {
        guint words = 0;
        const CliVerb *verb = cli_verb_find(run->all, run->options.args, &words, error);
        if (!verb)
            return CLI_EXIT_USAGE;
        cli_verb_help(verb, out);
    }
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_help = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "help",
    .arguments = "[COMMAND]",
    .args_max = 3,
    .summary = "Show a command's options and examples",
    .about = "With only the first word of a family of commands, such as vm, it lists those commands.",
    .examples = "hactl help drain\nhactl help vm add\n",
    .run = cmd_help,
};
