/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_fence_password.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/core/util/ha_types.h"

#define TASK_S 60u

static char *path_of(const char *name)
{
    return g_strdup_printf(CLI_FENCE_PASSWORD_DIR "/%s.password", name);
}

/* ---- on each host ---- */

/* @input: "NAME\nPASSWORD\n" stores it, "NAME\n" removes it. */
gboolean cli_task_fence_password(const char *input, GString *output G_GNUC_UNUSED, GError **error)
{
    g_auto(GStrv) parts = g_strsplit(input, "\n", 2);
    if (g_strv_length(parts) != 2 || !ha_name_check(parts[0])) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "no fence device is named; use 'hactl fence add'");
        return FALSE;
    }
    g_autofree char *path = path_of(parts[0]);
    gboolean stores = *parts[1] != '\0';
    if (stores ? g_mkdir_with_parents(CLI_FENCE_PASSWORD_DIR, 0700) != 0 : g_unlink(path) != 0 && errno != ENOENT) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s; check that /etc is writable",
            stores ? "create" : "remove", path, g_strerror(errno));
        return FALSE;
    }
    return !stores || g_file_set_contents_full(path, parts[1], -1,
                          G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}

/* ---- where the command is typed ---- */

static gboolean has_device(const Hactl__View *view, const char *name)
{
    g_autofree char *id = g_strconcat("hactl-fence-", name, NULL);
    for (gsize i = 0; i < view->n_fences; i++)
        if (g_str_equal(view->fences[i]->name, id) || g_str_equal(view->fences[i]->name, name))
            return TRUE;
    return FALSE;
}

/* Returns: (transfer full) "WHY; REMEDY", NULL if nothing is against it. */
static char *refusal_of(const Hactl__View *view, const xmlDoc *cib, const char *name)
{
    g_autofree char *configuration = io_xml_dump(io_xml_child(io_xml_root(cib), "configuration"));
    g_autofree char *path = path_of(name);
    if (has_device(view, name))
        return g_strdup_printf("the fence device exists already; run 'hactl fence remove %s' first", name);
    if (strstr(configuration, path))
        return g_strdup_printf(
            "a fence device already reads %s; choose another name, or replace --ask-password with password=@%s", path,
            path);
    for (gsize i = 0; i < view->n_nodes; i++)
        if (!view->nodes[i]->heard)
            return g_strdup_printf("%s is not in the cluster now, so it cannot be given the password; let it join "
                                   "first, or use password=@FILE",
                view->nodes[i]->node);
    return cli_remote_unable(view);
}

static char *read_password(const char *name, GError **error)
{
    char line[HA_FENCE_VALUE_MAX + 2] = "";
    g_autofree char *prompt = g_strdup_printf("Password of fence device %s: ", name);
    const char *typed = isatty(STDIN_FILENO) ? getpass(prompt) : fgets(line, sizeof line, stdin);
    g_autofree char *password = typed ? g_strndup(typed, strcspn(typed, "\r\n")) : NULL;
    if (password && *password && strlen(password) <= HA_FENCE_VALUE_MAX && g_utf8_validate(password, -1, NULL))
        return g_steal_pointer(&password);
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
        "the password is empty, too long or not UTF-8; type it again, or use password=@FILE");
    return NULL;
}

char *cli_fence_password_ask(const char *name, const char *title, GError **error)
{
    if (geteuid() != 0 || !ha_name_check(name)) {
        g_set_error(error, CLI_ERROR, geteuid() ? CLI_EXIT_PERMISSION : CLI_EXIT_USAGE, "%s: %s", title,
            geteuid() ? "only root can store a password on the hosts; run it with sudo"
                      : "that is not a valid name; use letters, digits, \".\", \"-\" and \"_\"");
        return NULL;
    }
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result)
        return NULL;
    g_autoptr(xmlDoc) cib = cli_watchdog_cib_read(error); /* without Pacemaker the view lists no devices */
    g_autofree char *refusal = cib ? refusal_of(result->view, cib, name) : NULL;
    if (refusal)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, refusal);
    g_autofree char *password = !cib || refusal ? NULL : read_password(name, error);
    if (!password) {
        g_prefix_error(error, "%s: ", title);
        return NULL;
    }
    g_autofree char *input = g_strdup_printf("%s\n%s\n", name, password);
    for (gsize i = 0; i < result->view->n_nodes; i++) {
        if (!cli_remote_run(title, result->view->nodes[i]->node, "fence-password", input, TASK_S, NULL, error)) {
            cli_fence_password_forget(name, title);
            return NULL;
        }
    }
    return path_of(name);
}

void cli_fence_password_forget(const char *name, const char *title)
{
    g_autofree char *input = g_strconcat(name, "\n", NULL), *path = path_of(name);
    g_autoptr(WireResult) result = cli_client_view(title, NULL);
    if (result && has_device(result->view, name))
        return;
    gboolean known = result && result->view->pacemaker, all = known;
    for (gsize i = 0; known && i < result->view->n_nodes; i++)
        all &= cli_remote_run(title, result->view->nodes[i]->node, "fence-password", input, TASK_S, NULL, NULL);
    g_autofree char *warning = g_strdup_printf("%s may be left on some hosts; remove it there", path);
    if (!all)
        cli_error_warn(title, warning);
}
