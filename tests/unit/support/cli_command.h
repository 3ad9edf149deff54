/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_command - can the commands in a remedy be typed? Include it after cmocka.h. */
#ifndef CLI_COMMAND_H
#define CLI_COMMAND_H

#include "agent/cli/show/cli_remedy.h"
#include "agent/commands/cli_verbs.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/problem/ha_problem.h"

#include <string.h>

/* A shell must be able to read every command, and hactl its own. */
static inline void assert_command_parses(const char *command)
{
    g_auto(GStrv) parts = g_strsplit(command, " && ", -1);
    for (char **part = parts; *part; part++) {
        g_auto(GStrv) argv = NULL;
        g_auto(CliOptions) options = {0};
        g_autoptr(GError) error = NULL;
        guint words = 0;
        gboolean own = g_shell_parse_argv(*part, NULL, &argv, &error) && g_str_equal(argv[0], "hactl");
        const CliVerb *verb = own ? cli_verb_find(cli_verbs(), argv + 1, &words, &error) : NULL;
        if (verb)
            cli_verb_parse(verb, argv + 1 + words, &options, &error);
        if (error)
            fail_msg("%s: %s", command, error->message);
    }
}

static inline void assert_finding_is_sound(const HaFinding *finding)
{
    g_autoptr(GPtrArray) commands =
        finding->commands ? g_ptr_array_ref(finding->commands) : cli_remedy_commands(finding->remedy);
    assert_non_null(ha_problem_find(finding->id, NULL));
    for (guint i = 0; i < commands->len; i++) {
        assert_non_null(strstr(finding->remedy, commands->pdata[i]));
        assert_command_parses(commands->pdata[i]);
    }
}

#endif
