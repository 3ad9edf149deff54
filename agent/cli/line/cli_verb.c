/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/line/cli_verb.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/line/cli_guess.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define HELP_COLUMNS 80u

/* "--to node2", "--to=node2" */
static gboolean has_option(char *const *argv, const char *option)
{
    for (gsize len = strlen(option); *argv && !g_str_equal(*argv, "--"); argv++)
        if (strncmp(*argv, option, len) == 0 && ((*argv)[len] == '\0' || (*argv)[len] == '='))
            return TRUE;
    return FALSE;
}

/* Does the command line begin with this verb's name? Returns: how many words matched, 0 for no. */
static guint words_of(const CliVerb *verb, char *const *argv)
{
    g_auto(GStrv) words = g_strsplit(verb->name, " ", -1);
    guint n = g_strv_length(words);
    for (guint i = 0; i < n; i++)
        if (!argv[i] || !g_str_equal(argv[i], words[i]))
            return 0;
    if (verb->not_with && has_option(argv, verb->not_with))
        return 0;
    return n;
}

const CliVerb *cli_verb_find(const CliVerb *const *all, char *const *argv, guint *ret_words, GError **error)
{
    for (guint i = 0; all[i]; i++) {
        guint words = words_of(all[i], argv);
        if (words > 0) {
            *ret_words = words;
            return all[i];
        }
    }
    g_autofree char *guess = cli_guess(all, argv);
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_USAGE, guess);
    return NULL;
}

static void append_examples(const char *examples, GString *out)
{
    g_auto(GStrv) lines = g_strsplit(examples, "\n", -1);
    for (guint i = 0; lines[i] && *lines[i]; i++)
        g_string_append_printf(out, "  %s\n", lines[i]);
}

static void append_about(const char *about, GString *out)
{
    g_auto(GStrv) lines = g_strsplit(about, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        gboolean literal = *lines[i] == ' ';
        g_autofree char *text = cli_format_wrap(lines[i], 0, 0, literal ? 0 : HELP_COLUMNS);
        g_string_append_printf(out, "%s%s\n", literal ? "" : "\n", text);
    }
}

void cli_verb_help(const CliVerb *verb, GString *out)
{
    g_string_append_printf(out, "Usage: hactl %s%s%s%s\n\n%s.\n", verb->name, *verb->arguments ? " " : "",
        verb->arguments, verb->options ? " [OPTION...]" : "", verb->summary);
    if (verb->about)
        append_about(verb->about, out);
    g_string_append(out, "\nOptions:\n");
    cli_options_help(verb->options, HELP_COLUMNS, out);
    g_string_append(out, "\nExamples:\n");
    append_examples(verb->examples, out);
}

#define NAME_COLUMNS 24u /* "fence watchdog disable" and a gap */

/* A name that is too long for its column has a line of its own. */
static void append_verb(const char *name, const CliVerb *verb, GString *out)
{
    g_autofree char *summary = cli_format_wrap(verb->summary, 2 + NAME_COLUMNS, 2 + NAME_COLUMNS, HELP_COLUMNS);
    g_string_append_printf(out, "  %-*s", (int)NAME_COLUMNS, name);
    if (strlen(name) >= NAME_COLUMNS)
        g_string_append_printf(out, "\n%*s", 2 + (int)NAME_COLUMNS, "");
    g_string_append_printf(out, "%s\n", summary);
}

/* "migrate", next to "migrate list". Returns: NULL: the word alone does nothing. */
static const CliVerb *find_itself(const CliVerb *const *all, const char *word)
{
    for (guint i = 0; all[i]; i++)
        if (all[i]->summary && g_str_equal(all[i]->name, word))
            return all[i];
    return NULL;
}

gboolean cli_help_family(const CliVerb *const *all, const char *word, GString *out)
{
    g_autofree char *prefix = g_strconcat(word, " ", NULL);
    const CliVerb *itself = find_itself(all, word);
    gboolean any = FALSE;
    for (guint i = 0; all[i]; i++) {
        if (!all[i]->summary || !g_str_has_prefix(all[i]->name, prefix))
            continue;
        if (!any && itself)
            cli_verb_help(itself, out);
        if (!any)
            itself ? (void)g_string_append(out, "\nOther commands:\n")
                   : g_string_append_printf(out, "Usage: hactl %s COMMAND [OPTION...]\n\n", word);
        g_autofree char *usage = g_strjoin(" ", all[i]->name, all[i]->arguments, NULL);
        append_verb(usage, all[i], out);
        any = TRUE;
    }
    if (any)
        g_string_append_printf(out, "\nA command's options and examples: hactl help %s COMMAND\n", word);
    return any;
}

const char *cli_subject_title(CliSubject subject)
{
    static const char *const titles[CLI_SUBJECTS] = {
        [CLI_SUBJECT_LOOK] = "Status and diagnosis",
        [CLI_SUBJECT_VMS] = "VMs",
        [CLI_SUBJECT_GROUPS] = "Groups of VMs",
        [CLI_SUBJECT_HOSTS] = "Hosts",
        [CLI_SUBJECT_FENCING] = "Fencing",
        [CLI_SUBJECT_FILE] = "Settings, manifests and backups",
        [CLI_SUBJECT_SETUP] = "Setup and help",
    };
    return titles[subject];
}

static void append_subject(const CliVerb *const *all, CliSubject subject, GString *out)
{
    g_string_append_printf(out, "%s:\n", cli_subject_title(subject));
    for (guint i = 0; all[i]; i++)
        if (all[i]->summary && all[i]->subject == subject)
            append_verb(all[i]->name, all[i], out);
    g_string_append_c(out, '\n');
}

void cli_help(const CliVerb *const *all, GString *out)
{
    g_string_append(out,
        "hactl: high availability for virtual machines on plain Linux hosts.\n\nUsage: hactl COMMAND [OPTION...]\n\n");
    for (CliSubject subject = 0; subject < CLI_SUBJECTS; subject++)
        append_subject(all, subject, out);
    g_string_append(out, "Examples:\n"
                         "  hactl status                     # show VMs, hosts and problems\n"
                         "  hactl vm add --xml web1.xml      # put a VM under the cluster's control\n"
                         "  hactl drain node3 --dry-run      # what would a drain do?\n"
                         "  hactl drain node3                # migrate all VMs off node3\n"
                         "  hactl undrain node3 --return     # migrate them back\n"
                         "\nA command's options and examples: hactl help COMMAND, or man hactl.\n"
                         "The problems that hactl reports: hactl help problems.\n"
                         "The manual: hactl help manual. Its pages by topic: hactl help topics.\n");
}

/* "hactl migrate {0} --to {1}" with what was typed; in "--{1}" it has to be an option's name. Returns: (transfer full),
 * NULL where the words do not fill it. */
static char *fill_surplus(const CliVerb *verb, const CliOptions *options)
{
    GString *line = g_string_new(verb->surplus);
    for (guint i = 0; i < options->n_args; i++) {
        g_autofree char *place = g_strdup_printf("{%u}", i), *option = g_strconcat("--", place, NULL);
        gboolean misfit = strstr(verb->surplus, option) && !g_ascii_isalpha(*options->args[i]);
        if (misfit || !g_string_replace(line, place, options->args[i], 0))
            return g_string_free(line, TRUE), NULL;
    }
    return g_string_free(line, FALSE);
}

static gboolean check_arguments(const CliVerb *verb, const CliOptions *options, GError **error)
{
    guint more = options->from_uri ? 1 : 0; /* whom it is about */
    if (verb->site_for_nodes && options->site && !options->help) {
        if (options->n_args > 0)
            g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
                "%s: --site cannot be combined with host names; give either the site or the hosts", verb->name);
        return options->n_args == 0;
    }
    if (options->help || (options->n_args >= verb->args_min + more && options->n_args - more <= verb->args_max))
        return TRUE;
    gboolean few = options->n_args < verb->args_min + more;
    g_autofree char *meant = few || !verb->surplus ? NULL : fill_surplus(verb, options);
    if (meant)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: too many arguments; did you mean '%s'?", verb->name, meant);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s; usage: hactl %s%s%s", verb->name,
            few ? "an argument is missing" : "too many arguments", verb->name, *verb->arguments ? " " : "",
            verb->arguments);
    return FALSE;
}

static CliExit run_parsed(CliRun *run, GError **error)
{
    if (!run->options.help)
        return run->verb->run(run, error);
    g_autoptr(GString) help = g_string_new(NULL);
    cli_verb_help(run->verb, help);
    fputs(help->str, stdout);
    return CLI_EXIT_DONE;
}

/* A complaint of the option parser has no remedy of its own. */
static GError *with_help(GError *error, const CliVerb *verb)
{
    if (!strstr(error->message, "; ")) {
        char *message = g_strdup_printf("%s; see 'hactl help %s'", error->message, verb->name);
        g_free(error->message);
        error->message = message;
    }
    return error;
}

gboolean cli_verb_parse(const CliVerb *verb, char *const *argv, CliOptions *ret_options, GError **error)
{
    GError *wrong = NULL;
    if (cli_options_parse(verb->options, argv, ret_options, &wrong))
        return check_arguments(verb, ret_options, error);
    g_propagate_prefixed_error(error, with_help(wrong, verb), "%s: ", verb->name);
    return FALSE;
}

CliExit cli_verb_run(const CliVerb *const *all, const CliVerb *verb, char *const *argv)
{
    g_autoptr(GError) error = NULL;
    g_auto(CliOptions) options = {0};
    if (!cli_verb_parse(verb, argv, &options, &error))
        return cli_error_print(error);
    CliRun run = {.verb = verb, .options = options, .all = all};
    cli_style_detect(STDOUT_FILENO, &run.style);
    run.style.no_headings = options.no_headings;
    CliExit exit = run_parsed(&run, &error);
    if (verb->site_for_nodes)
        options.args = run.options.args; /* the command has replaced them with the site's hosts */
    if (!error && (fflush(stdout) != 0 || ferror(stdout)))
        g_set_error(&error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: cannot write to standard output: %s; check for a full disk or a closed pipe", verb->name,
            g_strerror(errno));
    return error ? cli_error_print(error) : exit;
}
