/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_site.h"

#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

static void set_unknown(const CliRun *run, const Hactl__View *view, GError **error)
{
    g_autoptr(GPtrArray) sites = g_ptr_array_new();
    for (gsize i = 0; i < view->n_nodes; i++) {
        char *site = view->nodes[i]->site;
        if (site && !g_ptr_array_find_with_equal_func(sites, site, g_str_equal, NULL))
            g_ptr_array_add(sites, site);
    }
    ha_strings_sort(sites);
    g_ptr_array_add(sites, NULL);
    g_autofree char *known = g_strjoinv(", ", (char **)sites->pdata);
    if (*known)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN, "%s: no site named \"%s\"; the sites are %s", run->verb->name,
            run->options.site, known);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: no host has a site; assign the hosts to sites with 'hactl node set NODE --site SITE'",
            run->verb->name);
}

gboolean cli_site_expand(CliRun *run, const Hactl__View *view, GError **error)
{
    if (!run->options.site)
        return TRUE;
    g_autofree char *site = ha_site_read(run->options.site);
    g_autoptr(GStrvBuilder) hosts = g_strv_builder_new();
    for (gsize i = 0; site && i < view->n_nodes; i++)
        if (g_strcmp0(view->nodes[i]->site, site) == 0)
            g_strv_builder_add(hosts, view->nodes[i]->node);
    g_strfreev(run->options.args);
    run->options.args = g_strv_builder_end(hosts);
    run->options.n_args = g_strv_length(run->options.args);
    if (run->options.n_args > 0)
        return TRUE;
    if (view->pacemaker)
        set_unknown(run, view, error);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "%s: cannot read Pacemaker's configuration on this host; run 'systemctl status pacemaker' to check that "
            "Pacemaker is running",
            run->verb->name);
    return FALSE;
}

char *cli_site_title(const CliRun *run)
{
    g_autofree char *names = g_strjoinv(" ", run->options.args);
    return run->options.site ? g_strdup_printf("%s --site %s", run->verb->name, run->options.site)
                             : g_strdup_printf("%s %s", run->verb->name, names);
}

gboolean cli_site_supported(const Hactl__View *view, const char *title, GError **error)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        g_autofree char *why = node->report ? ha_site_too_old(node->node, node->report->version) : NULL;
        if (why) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", title, why);
            return FALSE;
        }
    }
    return TRUE;
}
