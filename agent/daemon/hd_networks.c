/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hosts' network names and migration addresses, in files for the resource agent: it also works without hactld. */
#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/daemon/hd_daemon.h"

#include <string.h>

struct HdNetworks {
    char *names, *routes; /* of st_file_update() */
};

static void write_names(HdDaemon *daemon, const HaView *view)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) all = ha_networks_read(view->config);
    g_autofree char *text = ha_networks_list(all);
    if (!st_file_update(ST_NETWORKS, &daemon->own.networks->names, text, &error))
        g_warning("cannot pass the hosts' network names to the resource agent: %s", error->message);
}

static gboolean same_kind(const char *a, const char *b)
{
    return (strchr(a, ':') != NULL) == (strchr(b, ':') != NULL);
}

static void write_routes(HdDaemon *daemon, const HaView *view)
{
    const char *own = ha_ground_route_of(view, daemon->self);
    g_autoptr(GString) text = g_string_new(NULL);
    g_autoptr(GError) error = NULL;
    for (guint i = 0; own && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const char *address = ha_ground_route_of(view, node);
        if (address && same_kind(own, address))
            g_string_append_printf(text, "%s %s\n", node, address);
    }
    if (!st_file_update(ST_ROUTES, &daemon->own.networks->routes, text->str, &error))
        g_warning(
            "migrations will use the cluster network: cannot pass the migration addresses to the resource agent: %s",
            error->message);
}

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (!view->config) /* what was known last stays */
        return;
    write_names(daemon, view);
    write_routes(daemon, view);
}

static void stop(HdDaemon *daemon)
{
    g_free(daemon->own.networks->names);
    g_free(daemon->own.networks->routes);
}

const HdPart hd_part_networks = {.size = sizeof(struct HdNetworks), .stop = stop, .tick = tick};
