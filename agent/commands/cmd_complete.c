/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl __complete verbs|options VERB|nodes|vms|groups|rules|pools|group-keys|problems|topics|settings [NAME]: words, one a line,
 * for packaging/completion/hactl. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_problem_help.h"
#include "agent/commands/support/cli_topic.h"
#include "agent/core/settings/ha_setting.h"

#include <stdio.h>

static CliExit print_verbs(const CliVerb *const *all)
{
    for (guint i = 0; all[i]; i++)
        if (all[i]->summary)
            printf("%s\n", all[i]->name);
    return CLI_EXIT_DONE;
}

static CliExit print_options(const CliVerb *const *all, char *const *words, GError **error)
{
    guint n_words = 0;
    const CliVerb *verb = words[0] ? cli_verb_find(all, words, &n_words, error) : NULL;
    if (!verb)
        return CLI_EXIT_USAGE;
    g_autoptr(GString) out = g_string_new(NULL);
    cli_options_words(verb->options, out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

static CliExit print_names(gboolean nodes, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now("completion", error);
    if (!result)
        return CLI_EXIT_FAILED;
    const Hactl__View *view = result->view;
    for (gsize i = 0; nodes && i < view->n_nodes; i++)
        printf("%s\n", view->nodes[i]->node);
    for (gsize i = 0; !nodes && i < view->n_vms; i++)
        printf("%s\n", view->vms[i]->name);
    return CLI_EXIT_DONE;
}

static CliExit print_groups(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now("completion", error);
    for (gsize i = 0; result && i < result->view->n_groups; i++)
        printf("%s\n", result->view->groups[i]->name);
    return result ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

static CliExit print_rules(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now("completion", error);
    for (gsize i = 0; result && i < result->view->n_rules; i++)
        if (!result->view->rules[i]->of_group)
            printf("%s\n", result->view->rules[i]->rule->name);
    return result ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

static CliExit print_pools(GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now("completion", error);
    for (gsize i = 0; result && i < result->view->n_pools; i++)
        printf("%s\n", result->view->pools[i]->spec->name);
    return result ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

static CliExit print_group_keys(void)
{
    g_autoptr(GString) out = g_string_new(NULL);
    cli_group_keys(out);
    fputs(out->str, stdout);
    return CLI_EXIT_DONE;
}

/* @words: (transfer container). */
static CliExit print_words(const char **words)
{
    for (guint i = 0; words[i]; i++)
        printf("%s\n", words[i]);
    g_free(words);
    return CLI_EXIT_DONE;
}

/* The names of the settings, or the values of @name. */
static CliExit print_settings(const char *name)
{
    HaOption option = name ? ha_setting_option(name) : HA_OPTIONS;
    for (HaOption each = 0; !name && each < HA_OPTIONS; each++)
        printf("%s\n", ha_option_name(each));
    for (const char *const *word = option < HA_OPTIONS ? ha_option_help(option).words : NULL; word && *word; word++)
        printf("%s\n", *word);
    return CLI_EXIT_DONE;
}

static CliExit cmd_complete(CliRun *run, GError **error)
{
    const char *what = run->options.args[0];
    if (g_str_equal(what, "verbs"))
        return print_verbs(run->all);
    if (g_str_equal(what, "options"))
        return print_options(run->all, run->options.args + 1, error);
    if (g_str_equal(what, "nodes") || g_str_equal(what, "vms"))
        return print_names(g_str_equal(what, "nodes"), error);
    if (g_str_equal(what, "groups"))
        return print_groups(error);
    if (g_str_equal(what, "rules"))
        return print_rules(error);
    if (g_str_equal(what, "pools"))
        return print_pools(error);
    if (g_str_equal(what, "group-keys"))
        return print_group_keys();
    if (g_str_equal(what, "problems"))
        return print_words(cli_problem_help_ids());
    if (g_str_equal(what, "topics"))
        return print_words(cli_topic_words());
    if (g_str_equal(what, "settings"))
        return print_settings(run->options.args[1]);
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
        "__complete: %s: not one of verbs, options, nodes, vms, groups, rules, pools, group-keys, problems, topics, settings; see "
        "packaging/completion/hactl",
        what);
    return CLI_EXIT_USAGE;
}

const CliVerb cmd_verb_internal_complete = {
    .subject = CLI_SUBJECT_SETUP,
    .name = "__complete",
    .arguments = "verbs|options|nodes|vms [VERB]",
    .args_min = 1,
    .args_max = 4,
    .run = cmd_complete,
};
