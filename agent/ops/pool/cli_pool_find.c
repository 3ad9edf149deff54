/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_find.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/wire/wire_manifest.h"

static char *names_of(const Hactl__View *view)
{
    GString *names = g_string_new(NULL);
    for (gsize i = 0; i < view->n_pools; i++)
        g_string_append_printf(names, "%s%s", i ? ", " : "", view->pools[i]->spec->name);
    return g_string_free(names, FALSE);
}

static gboolean check_readable(const Hactl__View *view, const char *title, GError **error)
{
    if (!view->pacemaker)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "%s: cannot read Pacemaker's configuration on this host; run 'systemctl status pacemaker' to check that "
            "Pacemaker is running",
            title);
    return view->pacemaker;
}

HaPoolSpec *cli_pool_find_in(const Hactl__View *view, const char *name, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_pools; i++)
        if (name ? g_str_equal(view->pools[i]->spec->name, name) : view->n_pools == 1)
            return wire_record_read(&wire_pool_spec, view->pools[i]->spec);
    if (!check_readable(view, title, error))
        return NULL;
    g_autofree char *names = names_of(view);
    if (view->n_pools == 0)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: the cluster has no named pool; add one, for example with 'hactl pool add nas --nfs SERVER:/PATH'",
            title);
    else if (name)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "%s: no pool named \"%s\"; use one of: %s", title, name, names);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: the cluster has several pools (%s); choose one with --pool",
            title, names);
    return NULL;
}

HaPoolSpec *cli_pool_find(const char *name, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    return result ? cli_pool_find_in(result->view, name, title, error) : NULL;
}

char *cli_pool_plain_path(const char *path)
{
    return ha_rbd_is_url(path) ? g_strdup(path) : g_canonicalize_filename(path, "/");
}

HaPoolSpec *cli_pool_of_path_in(const Hactl__View *view, const char *path)
{
    g_autoptr(GPtrArray) pools = cli_pool_all(view);
    g_autofree char *plain = cli_pool_plain_path(path);
    for (guint i = 0; i < pools->len; i++)
        if (ha_pool_spec_holds(pools->pdata[i], plain))
            return g_ptr_array_steal_index(pools, i);
    return NULL;
}

HaPoolSpec *cli_pool_of_path(const char *path, const char *title, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result || !check_readable(result->view, title, error))
        return NULL;
    HaPoolSpec *pool = cli_pool_of_path_in(result->view, path);
    if (!pool)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: %s is not in a named pool; run 'hactl pool list' to see the pools", title, path);
    return pool;
}
