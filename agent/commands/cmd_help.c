/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/show/cli_problem_help.h"
#include "agent/commands/support/cli_topic.h"
#include "agent/core/util/ha_nearest.h"

#include <stdio.h>
#include <string.h>

static void help_command(const CliRun *run, GString *out, GError **error)
{
    if (run->options.n_args == 1 && cli_help_family(run->all, run->options.args[0], out))
        return;
    guint words = 0;
    const CliVerb *verb = cli_verb_find(run->all, run->options.args, &words, error);
    if (verb)
        cli_verb_help(verb, out);
}

/* Returns: borrowed from @known; NULL: @word is no mistyped one, or is as close to a command. Short words are all alike. */
static const char *meant_word(const CliVerb *const *all, const char *word, const char *const *known)
{
    const char *meant = ha_nearest(word, known);
    for (guint i = 0; meant && all[i]; i++)
        if (ha_word_distance(word, all[i]->name) <= ha_word_distance(word, meant))
            return NULL;
    return meant && strlen(word) > 3 * (gsize)ha_word_distance(word, meant) ? meant : NULL;
}

/* Returns: FALSE: @word resembles no problem's ID and no topic, and @error is not set. */
static gboolean suggest(const CliVerb *const *all, const char *word, GError **error)
{
    g_autofree const char **ids = cli_problem_help_ids(), **topics = cli_topic_words();
    const char *id = meant_word(all, word, ids), *meant = id ? id : meant_word(all, word, topics);
    if (meant)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: no such command or %s; did you mean 'hactl help %s'?", word,
            id ? "problem" : "topic", meant);
    return meant != NULL;
}

static CliExit cmd_help(CliRun *run, GError **error)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(GError) unknown = NULL;
    const char *word = run->options.n_args == 1 ? run->options.args[0] : "";
    if (run->options.n_args == 0)
        cli_help(run->all, out);
    else if (g_str_equal(word, "problems"))
        cli_problem_help_list(out);
    else if (g_str_equal(word, "topics"))
        cli_topic_list(HACTL_DOC_DIR, out);
    else
        help_command(run, out, &unknown);
    /* "capacity" is both a command and a problem, and gets both pages. */
    if (!cli_problem_help(word, out) && unknown && !cli_topic_help(word, HACTL_DOC_DIR, out)) {
        if (!suggest(run->all, word, error))
            g_propagate_error(error, g_steal_pointer(&unknown));
        return CLI_EXIT_USAGE;
    }
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_help = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "help",
    .arguments = "[COMMAND|PROBLEM-ID|TOPIC]",
    .args_max = 3,
    .summary = "Show help on a command, a problem or a topic",
    .about = "With only the first word of a family of commands, such as vm, it lists those commands.\n"
             "'hactl status', 'hactl check' and 'hactl vm add --check' print each problem's ID in brackets. With such an ID, it explains what the problem means and what to do. 'hactl help problems' lists all IDs.\n"
             "With a topic, such as logs or ceph, it names the page of the manual. 'hactl help topics' lists all topics.",
    .examples = "hactl help drain\nhactl help vm add\nhactl help node-lost\nhactl help problems\nhactl help firewall\n",
    .run = cmd_help,
};
