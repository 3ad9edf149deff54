/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hactl - the admin's command. It talks to the hactld of its own host, and to nothing else.
 */
#include "agent/cli/show/cli_remedy.h"
#include "agent/cli/cli_screen.h"
#include "agent/cli/cli_style.h"
#include "agent/commands/support/cli_plugin.h"
#include "agent/commands/cli_verbs.h"
#include "agent/job/job.h"

#include <stdio.h>

static int help(FILE *stream, CliExit exit)
{
    g_autoptr(GString) page = g_string_new(NULL);
    cli_help(cli_verbs(), page);
    fputs(page->str, stream);
    return (int)exit;
}

/* "hactl vm --help" */
static gboolean help_family(const char *word, const char *option)
{
    g_autoptr(GString) page = g_string_new(NULL);
    if (!option || !(g_str_equal(option, "--help") || g_str_equal(option, "-h")) || !cli_help_family(cli_verbs(), word, page))
        return FALSE;
    fputs(page->str, stdout);
    return TRUE;
}

/* "hactl --version" alone is what scripts and packages ask of every program: no daemon is needed to answer. */
static gboolean own_version(int argc, char **argv)
{
    if (argc != 2 || !(g_str_equal(argv[1], "--version") || g_str_equal(argv[1], "-V")))
        return FALSE;
    printf("hactl %s\n", HACTL_VERSION);
    return TRUE;
}

/* Options in front of the verb; they are only these. */
static const char *verb_alias(const char *word)
{
    if (g_str_equal(word, "--version") || g_str_equal(word, "-V"))
        return "version";
    return word;
}

int main(int argc, char **argv)
{
    cli_style_locale();
    cli_screen_guard();
    cli_remedy_init(cli_verbs());
    if (argc < 2)
        return help(stderr, CLI_EXIT_USAGE);
    if (g_str_equal(argv[1], "--help") || g_str_equal(argv[1], "-h"))
        return help(stdout, CLI_EXIT_DONE);
    if (own_version(argc, argv) || help_family(argv[1], argv[2]))
        return CLI_EXIT_DONE;
    argv[1] = (char *)verb_alias(argv[1]);

    g_autoptr(GError) error = NULL;
    guint words = 0;
    const CliVerb *verb = cli_verb_find(cli_verbs(), argv + 1, &words, &error);
    if (!verb)
        return (int)cli_error_print(error);
    if (cli_plugin_wanted(verb, argv + 1 + words))
        return cli_plugin_run(verb, argv + 1 + words);
    if (verb->job != CLI_JOB_NONE)
        return (int)job_main(cli_verbs(), verb, argv + 1 + words);
    return (int)cli_verb_run(cli_verbs(), verb, argv + 1 + words);
}
