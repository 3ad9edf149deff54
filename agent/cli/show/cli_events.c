/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_events.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_view.h"
#include "agent/core/util/ha_nearest.h"

/* A VM or a host that is gone is known from the events alone. */
static gboolean is_remembered(const char *word)
{
    char *names[] = {(char *)word};
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_EVENTS;
    call.names = names;
    call.n_names = G_N_ELEMENTS(names);
    call.has_lines = TRUE;
    call.lines = 1;
    g_autoptr(WireResult) result = cli_client_call(&call, "events", CLI_CALL_TIMEOUT_MS, NULL);
    return result && result->n_notes > 0;
}

static void set_unknown(const Hactl__View *view, const char *word, GError **error)
{
    g_autoptr(GPtrArray) known = g_ptr_array_new();
    for (gsize i = 0; i < view->n_vms; i++)
        g_ptr_array_add(known, view->vms[i]->name);
    for (gsize i = 0; i < view->n_nodes; i++)
        g_ptr_array_add(known, view->nodes[i]->node);
    for (gsize i = 0; i < view->n_groups; i++)
        g_ptr_array_add(known, view->groups[i]->name);
    g_ptr_array_add(known, NULL);
    const char *near = ha_nearest(word, (const char *const *)known->pdata);
    g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
        "events: %s: no VM, host or group has that name, and no past event mentions it; %s%s%s", word,
        near ? "did you mean 'hactl events " : "run 'hactl vm list' or 'hactl node list' to see the names",
        near ? near : "", near ? "'?" : "");
}

static gboolean is_group(const Hactl__View *view, const char *word)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (g_str_equal(view->groups[i]->name, word))
            return TRUE;
    return FALSE;
}

static gboolean add(const Hactl__View *view, const char *word, GPtrArray *names, GError **error)
{
    gboolean group = is_group(view, word);
    g_ptr_array_add(names, g_strdup(word));
    for (gsize i = 0; group && i < view->n_vms; i++)
        if (g_strcmp0(view->vms[i]->group, word) == 0)
            g_ptr_array_add(names, g_strdup(view->vms[i]->name));
    if (group || cli_view_vm(view, word) || cli_view_node(view, word) || is_remembered(word))
        return TRUE;
    set_unknown(view, word, error);
    return FALSE;
}

GPtrArray *cli_events_names(const CliOptions *options, GError **error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) words = g_ptr_array_new();
    for (guint i = 0; i < options->n_args; i++)
        g_ptr_array_add(words, options->args[i]);
    const char *const given[] = {options->vm, options->node, options->group};
    for (guint i = 0; i < G_N_ELEMENTS(given); i++)
        if (given[i])
            g_ptr_array_add(words, (gpointer)given[i]);
    if (!words->len)
        return g_steal_pointer(&names);
    g_autoptr(WireResult) result = cli_client_view_now("events", error);
    for (guint i = 0; result && i < words->len; i++)
        if (!add(result->view, words->pdata[i], names, error))
            return NULL;
    return result ? g_steal_pointer(&names) : NULL;
}

gboolean cli_events_is_about(const Hactl__Note *message, const GPtrArray *names)
{
    g_autoptr(HaNote) note = cli_view_note(message);
    for (guint i = 0; i < names->len; i++)
        if (ha_note_is_about(note, names->pdata[i]))
            return TRUE;
    return !names->len;
}
