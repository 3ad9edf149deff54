/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/line/cli_options.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/cli_time.h"
#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_vm_name.h"

#include <string.h>

#define LINES_DEFAULT 40
#define NOT_GIVEN G_MININT
#define SPELLING_COLUMNS 24U

#define EACH_ROW(row, rows) for (const CliOption *row = (rows); row && row->name; row++)

static const CliOption help_row = {"help", CLI_VALUE_FLAG, CLI_AT(help), NULL, "Show this help", .letter = 'h'};

/* A value as it was typed, for the kinds whose member has another type. */
typedef struct {
    char *text;
    gint number;
} Typed;

static void typed_clear(gpointer typed)
{
    g_free(((Typed *)typed)->text);
}

static gboolean holds_text(CliValue kind)
{
    return kind == CLI_VALUE_TEXT || kind == CLI_VALUE_PATH || kind == CLI_VALUE_NAME || kind == CLI_VALUE_DOMAIN;
}

void cli_options_clear(CliOptions *options)
{
    EACH_ROW(row, options->rows) {
        if (holds_text(row->kind))
            g_clear_pointer(&G_STRUCT_MEMBER(char *, options, row->offset), g_free);
        if (row->kind == CLI_VALUE_TEXTS)
            g_clear_pointer(&G_STRUCT_MEMBER(char **, options, row->offset), g_strfreev);
    }
    g_clear_pointer(&options->restarts, g_strfreev);
    g_clear_pointer(&options->args, g_strfreev);
}

/* ---- reading ---- */

static GOptionEntry entry_for(const CliOption *row, CliOptions *options, Typed *typed)
{
    GOptionEntry entry = {row->name, row->letter, 0, G_OPTION_ARG_STRING, G_STRUCT_MEMBER_P(options, row->offset)};
    if (row->kind == CLI_VALUE_FLAG || row->kind == CLI_VALUE_RESTART) {
        entry.arg = G_OPTION_ARG_NONE;
    } else if (row->kind == CLI_VALUE_TEXTS) {
        entry.arg = G_OPTION_ARG_STRING_ARRAY;
    } else if (row->kind == CLI_VALUE_PATH) {
        entry.arg = G_OPTION_ARG_FILENAME;
    } else if (row->kind == CLI_VALUE_COUNT || row->kind == CLI_VALUE_NUMBER) {
        entry.arg = G_OPTION_ARG_INT;
        entry.arg_data = &typed->number;
    } else if (!holds_text(row->kind)) {
        entry.arg_data = &typed->text;
    }
    return entry;
}

/* Returns: (transfer full) a Typed for each row. */
static GArray *typed_new(const CliOption *rows)
{
    GArray *typed = g_array_new(FALSE, FALSE, sizeof(Typed));
    g_array_set_clear_func(typed, typed_clear);
    EACH_ROW(row, rows)
        g_array_append_vals(typed, &(Typed){.number = NOT_GIVEN}, 1);
    return typed;
}

static GOptionContext *context_for(CliOptions *options, GArray *typed)
{
    g_autofree GOptionEntry *entries = g_new0(GOptionEntry, typed->len + 2);
    for (guint i = 0; i < typed->len; i++)
        entries[i] = entry_for(&options->rows[i], options, &g_array_index(typed, Typed, i));
    entries[typed->len] = entry_for(&help_row, options, NULL);
    GOptionContext *context = g_option_context_new(NULL);
    g_option_context_set_help_enabled(context, FALSE);
    g_option_context_add_main_entries(context, entries, NULL);
    return context;
}

/* What is left after the options: the arguments, without the program's name and a "--" that ended the options. */
static void take_arguments(CliOptions *options, char **words)
{
    g_autoptr(GPtrArray) args = g_ptr_array_new();
    gboolean ended = FALSE;
    for (char **word = words + 1; *word; word++) {
        if (!ended && g_str_equal(*word, "--"))
            ended = TRUE;
        else
            g_ptr_array_add(args, g_strdup(*word));
    }
    options->n_args = args->len;
    g_ptr_array_add(args, NULL);
    options->args = (char **)g_ptr_array_free(g_steal_pointer(&args), FALSE);
}

/* GOption reads "--restart=no" as --restart; an admin does not. */
static gboolean check_flags(const CliOption *row, char *const *argv, GError **error)
{
    g_autofree char *head = g_strconcat("--", row->name, "=", NULL);
    for (char *const *word = argv; !row->value && *word && !g_str_equal(*word, "--"); word++) {
        if (!g_str_has_prefix(*word, head))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: --%s takes no value; omit the option, or use just --%s", *word,
            row->name, row->name);
        return FALSE;
    }
    return TRUE;
}

/* "--restart=VM,VM" names some, where "--restart" means all: GOption knows an option in one of the two forms alone.
 * Returns: (transfer full) the other words. */
static char **take_restarts(char *const *argv, CliOptions *options)
{
    g_autoptr(GStrvBuilder) others = g_strv_builder_new(), named = g_strv_builder_new();
    g_autofree char *head = NULL;
    guint n = 0;
    EACH_ROW(row, options->rows)
        if (row->kind == CLI_VALUE_RESTART && !head)
            head = g_strconcat("--", row->name, "=", NULL);
    gboolean ended = head == NULL;
    for (char *const *word = argv; *word; word++) {
        ended = ended || g_str_equal(*word, "--");
        gboolean answer = FALSE, names = !ended && g_str_has_prefix(*word, head) && (*word)[strlen(head)] &&
                                        !cli_parse_yes(*word + strlen(head), &answer, NULL); /* check_flags refuses it */
        g_strv_builder_add(names ? named : others, names ? *word + strlen(head) : *word);
        n += names;
    }
    options->restarts = n ? g_strv_builder_end(named) : NULL;
    return g_strv_builder_end(others);
}

/* ---- checking ---- */

static gboolean check_name(const CliOption *row, const char *name, GError **error)
{
    if (!name || (row->kind == CLI_VALUE_NAME ? ha_name_check(name) : ha_vm_name_check(name)))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--%s \"%s\": %s", row->name, name,
        row->kind == CLI_VALUE_NAME
            ? "invalid name; a name must start with a letter and contain only letters, digits, \"_\", \".\" and \"-\""
            : "invalid VM name; run 'virsh list --all' to see the names");
    return FALSE;
}

static gboolean take_number(const CliOption *row, gint number, guint32 *ret_number, GError **error)
{
    if (number == NOT_GIVEN)
        return TRUE;
    if (number >= (row->kind == CLI_VALUE_COUNT ? 1 : 0) && (guint32)number <= row->max) {
        *ret_number = (guint32)number;
        return TRUE;
    }
    g_autofree char *option = row->letter ? g_strdup_printf("-%c", row->letter) : g_strconcat("--", row->name, NULL);
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s %d: out of range; use a number from 1 to %u", option, number, row->max);
    return FALSE;
}

static gboolean name_option(gboolean ok, const CliOption *row, GError **error)
{
    if (!ok)
        g_prefix_error(error, "--%s: ", row->name);
    return ok;
}

static gboolean take_value(const CliOption *row, const Typed *typed, gint64 now_s, gpointer member, GError **error)
{
    const char *text = typed->text;
    switch (row->kind) {
    case CLI_VALUE_FLAG:
    case CLI_VALUE_RESTART:
    case CLI_VALUE_TEXT:
    case CLI_VALUE_TEXTS:
    case CLI_VALUE_PATH:
        return TRUE;
    case CLI_VALUE_NAME:
    case CLI_VALUE_DOMAIN:
        return check_name(row, *(char **)member, error);
    case CLI_VALUE_COUNT:
    case CLI_VALUE_NUMBER:
        return take_number(row, typed->number, member, error);
    case CLI_VALUE_YES_NO:
        return !text || name_option(cli_parse_yes(text, member, error), row, error);
    case CLI_VALUE_SIZE:
        return !text || name_option(cli_parse_mib(text, member, error), row, error);
    case CLI_VALUE_DURATION:
        return !text || name_option(cli_parse_duration(text, member, error), row, error);
    case CLI_VALUE_SINCE:
    case CLI_VALUE_UNTIL:
        return !text || name_option(cli_parse_time(text, now_s, row->kind == CLI_VALUE_UNTIL, member, error), row, error);
    }
    g_assert_not_reached();
}

static gboolean take_values(CliOptions *options, const GArray *typed, GError **error)
{
    gint64 now_s = g_get_real_time() / G_USEC_PER_SEC;
    const char *since = NULL, *until = NULL;
    for (guint i = 0; i < typed->len; i++) {
        const CliOption *row = &options->rows[i];
        const Typed *one = &g_array_index(typed, Typed, i);
        if (!take_value(row, one, now_s, G_STRUCT_MEMBER_P(options, row->offset), error))
            return FALSE;
        since = row->kind == CLI_VALUE_SINCE ? one->text : since;
        until = row->kind == CLI_VALUE_UNTIL ? one->text : until;
    }
    options->lines_given = options->lines != 0;
    options->lines = options->lines_given ? options->lines : LINES_DEFAULT;
    if (!since || !until || options->since_s <= options->until_s)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--until %s is earlier than --since %s; swap them", until, since);
    return FALSE;
}

gboolean cli_options_parse(const CliOption *rows, char *const *argv, CliOptions *ret_options, GError **error)
{
    g_auto(CliOptions) options = {.rows = rows, .wait = TRUE, .free_pages = -1};
    g_auto(GStrv) plain = take_restarts(argv, &options);
    EACH_ROW(row, rows)
        if (!check_flags(row, plain, error))
            return FALSE;
    if (!check_flags(&help_row, plain, error))
        return FALSE;
    g_autoptr(GArray) typed = typed_new(rows);
    g_autoptr(GOptionContext) context = context_for(&options, typed);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add(builder, "hactl");
    for (char *const *word = plain; *word; word++)
        g_strv_builder_add(builder, *word);
    g_auto(GStrv) words = g_strv_builder_end(builder);
    g_autoptr(GError) wrong = NULL;
    if (!g_option_context_parse_strv(context, &words, &wrong)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s", wrong->message);
        return FALSE;
    }
    if (!take_values(&options, typed, error))
        return FALSE;
    take_arguments(&options, words);
    *ret_options = options;
    memset(&options, 0, sizeof options);
    return TRUE;
}

/* ---- help ---- */

char *cli_option_spelling(const CliOption *row)
{
    g_autofree char *letter = row->letter ? g_strdup_printf("-%c, ", row->letter) : g_strdup("");
    return g_strconcat(letter, "--", row->name, row->value ? "=" : "", row->value ? row->value : "", NULL);
}

static void append_help(const CliOption *row, guint columns, GString *out)
{
    const guint indent = 2 + SPELLING_COLUMNS + 1;
    g_autofree char *spelling = cli_option_spelling(row), *help = cli_format_wrap(row->help, indent, indent, columns);
    if (strlen(spelling) > SPELLING_COLUMNS)
        g_string_append_printf(out, "  %s\n%*s%s\n", spelling, (int)indent, "", help);
    else
        g_string_append_printf(out, "  %-*s %s\n", (int)SPELLING_COLUMNS, spelling, help);
}

void cli_options_help(const CliOption *rows, guint columns, GString *out)
{
    EACH_ROW(row, rows)
        append_help(row, columns, out);
    append_help(&help_row, columns, out);
}

void cli_options_words(const CliOption *rows, GString *out)
{
    EACH_ROW(row, rows)
        g_string_append_printf(out, "--%s%s\n", row->name, row->value ? "=" : "");
    g_string_append_printf(out, "--%s\n", help_row.name);
}
