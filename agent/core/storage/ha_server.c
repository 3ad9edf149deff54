/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_server.h"

#include <string.h>

#define CEPH_PORT ":3300"
#define CEPH_PORT_OLD ":6789"

gboolean ha_server_is_ceph_monitor(const char *address)
{
    return g_str_has_suffix(address, CEPH_PORT) || g_str_has_suffix(address, CEPH_PORT_OLD);
}

gboolean ha_server_is_ceph_osd(const char *address)
{
    const char *colon = strrchr(address, ':');

    return colon &&
           g_ascii_string_to_unsigned(colon + 1, 10, HA_SERVER_OSD_FIRST_PORT, HA_SERVER_OSD_LAST_PORT, NULL, NULL);
}

char **ha_server_addresses(const char *key)
{
    const char *list = strstr(key, "://");
    gboolean ceph = g_str_has_prefix(key, "rbd://");

    if (!list || !strchr(list + 3, ':'))
        return NULL;
    g_auto(GStrv) given = g_strsplit(list + 3, ",", -1);
    GPtrArray *addresses = g_ptr_array_new();
    for (guint i = 0; given[i]; i++) {
        gsize host_len = strlen(given[i]) - (g_str_has_suffix(given[i], CEPH_PORT_OLD) ? strlen(CEPH_PORT_OLD) : 0);
        g_ptr_array_add(addresses, g_strdup(given[i]));
        if (ceph && given[i][host_len])
            g_ptr_array_add(addresses, g_strdup_printf("%.*s" CEPH_PORT, (int)host_len, given[i]));
    }
    g_ptr_array_add(addresses, NULL);
    return (char **)g_ptr_array_free(addresses, FALSE);
}
