/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hosts call networks, for the resource agent: it starts VMs also while nobody can be asked. */
#include "agent/core/model/ha_networks.h"
#include "agent/daemon/hd_daemon.h"

#define PATH "/var/lib/hactl/" HA_NETWORKS_FILE

void hd_networks_write(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(GError) error = NULL;
    if (!config) /* what was known last stays */
        return;
    g_autoptr(GPtrArray) all = ha_networks_read(config);
    g_autofree char *text = ha_networks_list(all);
    if (!daemon->networks && !g_file_get_contents(PATH, &daemon->networks, NULL, NULL))
        daemon->networks = g_strdup("");
    if (g_str_equal(text, daemon->networks))
        return;
    if (!g_file_set_contents_full(PATH, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error)) {
        g_warning("cannot pass the hosts' network names to the resource agent: %s", error->message);
        return;
    }
    g_free(daemon->networks);
    daemon->networks = g_steal_pointer(&text);
}
