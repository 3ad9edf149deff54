/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which address of another host a move goes to. The agent that carries it out reads it from a file: it needs no hactld.
 */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/ground/ha_ground_route.h"
#include "agent/state/hk_routes.h"

#include <string.h>

static gboolean same_kind(const char *a, const char *b)
{
    return (strchr(a, ':') != NULL) == (strchr(b, ':') != NULL);
}

void hd_routes_write(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    const char *own = view->config ? ha_ground_route_of(view, daemon->self) : NULL;
    g_autoptr(GString) text = g_string_new(NULL);
    g_autoptr(GError) error = NULL;
    if (!view->config)
        return;
    for (guint i = 0; own && i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const char *address = ha_ground_route_of(view, node);
        if (address && same_kind(own, address))
            g_string_append_printf(text, "%s %s\n", node, address);
    }
    if (!st_file_update(ST_ROUTES, &daemon->routes, text->str, &error))
        g_warning(
            "migrations will use the cluster network: cannot pass the migration addresses to the resource agent: %s",
            error->message);
}
