/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_ask.h"

#include "agent/cli/cli_error.h"

#include <stdio.h>
#include <string.h>

#define LINE_MAX_BYTES 512

static gboolean ask(const char *whose, const char *what, const char *stake, const char *name, GError **error)
{
    char line[LINE_MAX_BYTES] = "";
    fprintf(stderr, "%sType the %s to continue: ", stake, whose);
    fflush(stderr);
    if (fgets(line, sizeof line, stdin) && strcmp(g_strstrip(line), name) == 0)
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: nothing was done because the %s was not entered; type %s at the prompt, or use --yes", what, whose, name);
    return FALSE;
}

gboolean cli_ask_name(const char *what, const char *stake, const char *name, GError **error)
{
    return ask("host's name", what, stake, name, error);
}

gboolean cli_ask_vm(const char *what, const char *stake, const char *name, GError **error)
{
    return ask("VM's name", what, stake, name, error);
}

gboolean cli_ask_count(const char *what, const char *stake, guint n, GError **error)
{
    g_autofree char *number = g_strdup_printf("%u", n);
    return ask("number of VMs", what, stake, number, error);
}

gboolean cli_ask_job(const char *what, const char *stake, const char *id, GError **error)
{
    return ask("job's ID", what, stake, id, error);
}
