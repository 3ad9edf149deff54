/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hosts call networks, for the resource agent: it starts VMs also while nobody can be asked. */
#include "agent/core/model/ha_networks.h"
#include "agent/daemon/hd_daemon.h"

void hd_networks_write(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autoptr(GError) error = NULL;
    if (!config) /* what was known last stays */
        return;
    g_autoptr(GPtrArray) all = ha_networks_read(config);
    g_autofree char *text = ha_networks_list(all);
    if (!st_file_update(ST_NETWORKS, &daemon->networks, text, &error))
        g_warning("cannot pass the hosts' network names to the resource agent: %s", error->message);
}
