/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This file stands for a person who reads, so it is the one place that goes by the wording of a message. */
#include "tests/sim/admin/admin.h"

#include <string.h>

#include "agent/cli/show/cli_remedy.h"

/* Changing commands that are typed one after the other. */
typedef struct {
    GPtrArray *commands;
    gboolean repairs;
} Way;

static void way_free(gpointer data)
{
    Way *way = data;
    g_ptr_array_unref(way->commands);
    g_free(way);
}

void admin_advice_clear(AdminAdvice *advice)
{
    g_clear_pointer(&advice->looks, g_ptr_array_unref);
    g_clear_pointer(&advice->changes, g_ptr_array_unref);
}

static gboolean matches(const char *pattern, const char *text)
{
    return g_regex_match_simple(pattern, text, 0, 0);
}

/* "hactl group set GROUP KEY=VALUE" leaves the choice to the admin. */
static AdminCommand classify(const char *command)
{
    if (!g_str_has_prefix(command, "hactl ") || matches("[ =][A-Z]{2,}|\\.\\.\\.", command))
        return ADMIN_COMMAND_UNREACHED;
    return admin_terminal_classify(command);
}

/* @before: the words since the previous command of the line. @way: nullable, that of the previous changing one. */
static Way *add_change(GPtrArray *ways, Way *way, const char *before, const char *command)
{
    if (!way || !matches("\\b(then|and)\\b", before) || matches("\\bor\\b", before)) {
        way = g_new0(Way, 1);
        way->commands = g_ptr_array_new_with_free_func(g_free);
        way->repairs = matches("\\b(then|repair\\w*|fix\\w*|once|when)\\b", before);
        g_ptr_array_add(ways, way);
    }
    g_ptr_array_add(way->commands, g_strdup(command));
    return way;
}

static void read_line(Admin *admin, const char *line, GPtrArray *looks, GPtrArray *ways)
{
    g_autoptr(GPtrArray) commands = cli_remedy_commands(line);
    const char *rest = line;
    Way *way = NULL;
    for (guint i = 0; i < commands->len; i++) {
        const char *command = commands->pdata[i];
        g_autofree char *quoted = g_strdup_printf("'%s'", command);
        const char *at = strstr(rest, quoted);
        if (!at)
            continue;
        g_autofree char *before = g_strndup(rest, (gsize)(at - rest));
        switch (classify(command)) {
        case ADMIN_COMMAND_INVALID:
            sim_fail(admin->sim, SIM_UNTRUE, "hactl advises '%s', which is not a valid command: %s", command, line);
            break;
        case ADMIN_COMMAND_UNREACHED:
            if (admin->unreached)
                g_hash_table_add(admin->unreached, g_strdup(command));
            break;
        case ADMIN_COMMAND_LOOKS:
            g_ptr_array_add(looks, g_strdup(command));
            break;
        case ADMIN_COMMAND_CHANGES:
            way = add_change(ways, way, before, command);
            rest = at + strlen(quoted);
            break;
        }
    }
}

AdminAdvice admin_advice_read(Admin *admin, const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    g_autoptr(GPtrArray) ways = g_ptr_array_new_with_free_func(way_free);
    AdminAdvice advice = {.looks = g_ptr_array_new_with_free_func(g_free)};
    for (char **line = lines; *line; line++)
        read_line(admin, *line, advice.looks, ways);
    const Way *way =
        ways->len ? ways->pdata[admin->rand ? g_rand_int_range(admin->rand, 0, (gint32)ways->len) : 0] : NULL;
    advice.changes = way ? g_ptr_array_ref(way->commands) : g_ptr_array_new();
    advice.repairs = way && way->repairs;
    return advice;
}

char *admin_advice_option(Admin *admin, const char *command, const char *text)
{
    g_autoptr(GRegex) regex = g_regex_new("\\b(?:with|add|use) (--[a-z-]+)", 0, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    for (g_regex_match(regex, text, 0, &match); g_match_info_matches(match); g_match_info_next(match, NULL)) {
        g_autofree char *option = g_match_info_fetch(match, 1);
        g_autofree char *longer = g_strjoin(" ", command, option, NULL);
        AdminCommand kind = strstr(command, option) ? ADMIN_COMMAND_UNREACHED : admin_terminal_classify(longer);
        if (kind == ADMIN_COMMAND_INVALID)
            sim_fail(admin->sim, SIM_UNTRUE, "'%s' advises %s, but has no such option", command, option);
        if (kind == ADMIN_COMMAND_CHANGES)
            return g_steal_pointer(&option);
    }
    return NULL;
}
