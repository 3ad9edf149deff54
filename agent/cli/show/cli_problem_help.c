/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_problem_help.h"

#include "agent/cli/cli_format.h"

#define COLUMNS 80u

char *cli_problem_help_shown(const HaProblem *problem)
{
    g_autoptr(GString) text = g_string_new(NULL);
    const char *const commands[] = {problem->shown & HA_SHOWN_STATUS ? "status" : NULL,
        problem->shown & HA_SHOWN_CHECK ? "check" : NULL,
        g_str_has_prefix(problem->id, "fence-") ? "fence check" : NULL,
        problem->shown & HA_SHOWN_VM_ADD ? "vm add --check FILE" : NULL};
    for (guint i = 0; i < G_N_ELEMENTS(commands); i++)
        if (commands[i])
            g_string_append_printf(text, "%s 'hactl %s'", text->len ? "," : "Shown by", commands[i]);
    if (problem->every_s)
        g_string_append_printf(text, ". hactld checks every %u s", problem->every_s);
    return g_strconcat(text->str, ".", NULL);
}

gboolean cli_problem_help(const char *id, GString *out)
{
    const HaProblemChapter *chapter = NULL;
    const HaProblem *problem = ha_problem_find(id, &chapter);
    if (!problem)
        return FALSE;
    g_autofree char *shown = cli_problem_help_shown(problem), *where = cli_format_wrap(shown, 0, 0, COLUMNS);
    g_autofree char *explanation = cli_format_wrap(problem->explanation, 0, 0, COLUMNS);
    g_string_append_printf(out, "%sProblem %s: %s\n\n%s\n\n%s\nSee also " HACTL_DOC_DIR "/%s.\n", out->len ? "\n" : "",
        id, problem->title, explanation, where, chapter->page);
    return TRUE;
}

void cli_problem_help_list(GString *out)
{
    for (const HaProblemChapter *chapter = ha_problem_chapters(); chapter->title; chapter++) {
        g_string_append_printf(out, "%s:\n", chapter->title);
        for (const HaProblem *problem = chapter->problems; problem->id; problem++)
            g_string_append_printf(out, "  %-22s%s\n", problem->id, problem->title);
        g_string_append_c(out, '\n');
    }
    g_string_append(out, "What a problem means and how to fix it: hactl help PROBLEM-ID\n");
}

const char **cli_problem_help_ids(void)
{
    GPtrArray *ids = g_ptr_array_new();
    for (const HaProblemChapter *chapter = ha_problem_chapters(); chapter->title; chapter++)
        for (const HaProblem *problem = chapter->problems; problem->id; problem++)
            g_ptr_array_add(ids, (char *)problem->id);
    g_ptr_array_add(ids, NULL);
    return (const char **)g_ptr_array_free(ids, FALSE);
}
