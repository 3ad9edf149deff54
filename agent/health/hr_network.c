/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A bond as /proc/net/bonding shows it, or one interface as below /sys/class/net. */
#include <string.h>

#include "agent/health/hr_read.h"
#include "agent/health/hr_sysfs.h"

#define PACKETS_MIN 1000u /* fewer say nothing about a share */

static gboolean take_bond(const char *text, const char *bond, GPtrArray *readings)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    const char *link = NULL;
    guint links = 0, down = 0;
    gboolean up = FALSE;
    for (char **line = lines; *line; line++) {
        const char *colon = strchr(*line, ':');
        const char *value = colon ? colon + 1 + strspn(colon + 1, " \t") : "";
        if (g_str_has_prefix(*line, "Slave Interface:")) {
            link = value;
            links++;
            up = FALSE;
        } else if (link && g_str_has_prefix(*line, "MII Status:") && !g_str_has_prefix(value, "up")) {
            down++;
            ha_health_add(readings, HA_HEALTH_LINK_DOWN, 1, link, g_strdup_printf("%s MII Status %s", link, value));
        } else if (link && g_str_has_prefix(*line, "MII Status:")) {
            up = TRUE;
        } else if (up && g_str_has_prefix(*line, "Partner Churn State: churned")) {
            /* LACP alone has partners, and says so when one has been silent for a minute */
            ha_health_add(readings, HA_HEALTH_LINK_ALONE, 1, link, g_strdup_printf("%s %s", link, *line));
        } else if (link && g_str_has_prefix(*line, "Link Failure Count:") && g_ascii_strtoull(value, NULL, 10) > 0) {
            /* Since the bond was made, so it tells of no flapping by itself. */
            ha_health_add(readings, HA_HEALTH_LINK_FLAP, 1, link, g_strdup_printf("%s %s", link, *line));
        }
    }
    if (links && down == links)
        ha_health_add(readings, HA_HEALTH_NETWORK, 1, bond,
            links == 1 ? g_strdup("the bond's only link is down") : g_strdup_printf("all %u links are down", links));
    ha_health_add(readings, links ? HA_HEALTH_FINE : HA_HEALTH_UNREADABLE, 0, bond, g_strdup("the bond has no links"));
    return TRUE;
}

static void take_errors(GHashTable *files, const char *name, GPtrArray *readings)
{
    static const char *const counters[] = {"rx_crc_errors", "rx_frame_errors", "tx_carrier_errors"};
    guint64 packets = hr_sysfs_count(files, "statistics/rx_packets");
    for (gsize i = 0; i < G_N_ELEMENTS(counters); i++) {
        guint64 errors = hr_sysfs_count(files, "statistics/%s", counters[i]);
        if (errors && packets >= PACKETS_MIN)
            ha_health_add(readings, HA_HEALTH_LINK_ERRORS, (guint64)((double)errors * 1e6 / (double)packets), name,
                g_strdup_printf(
                    "%s %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " packets", counters[i], errors, packets));
    }
}

static gboolean take_interface(GHashTable *files, const char *name, GPtrArray *readings)
{
    const char *state = g_hash_table_lookup(files, "operstate"), *carrier = g_hash_table_lookup(files, "carrier");
    guint64 flaps = hr_sysfs_count(files, "carrier_down_count");
    if (!state && !carrier && !g_hash_table_lookup(files, "statistics/rx_packets"))
        return FALSE;
    /* An interface that is switched off has no carrier that could be read. */
    gboolean off = !carrier && g_strcmp0(state, "down") == 0;
    ha_health_add(readings, off ? HA_HEALTH_UNREADABLE : HA_HEALTH_FINE, 0, name,
        g_strdup("the interface is administratively down"));
    if (carrier && *carrier == '0')
        ha_health_add(readings, HA_HEALTH_LINK_DOWN, 1, name, g_strdup("carrier 0"));
    const char *isolated = g_hash_table_lookup(files, "isolates"); /* hactld's own line: sn_isolated.h */
    g_auto(GStrv) networks = g_strsplit(isolated ? isolated : "", " ", -1);
    for (char **network = networks; *network; network++)
        ha_health_add(readings, HA_HEALTH_NETWORK, 1, *network, g_strdup_printf("uplink %s is down", name));
    if (flaps >= 5)
        ha_health_add(
            readings, HA_HEALTH_LINK_FLAP, 1, name, g_strdup_printf("carrier_down_count %" G_GUINT64_FORMAT, flaps));
    take_errors(files, name, readings);
    return TRUE;
}

/* `cat /proc/net/bonding/bond?` has several, and `tail` cuts off what a bond begins with. */
static gboolean take_bonds(const char *text, const char *name, GPtrArray *readings)
{
    g_auto(GStrv) bonds = g_strsplit(text, "Ethernet Channel Bonding Driver:", -1);
    gboolean known = FALSE;
    for (char **bond = bonds; *bond; bond++)
        if (strstr(*bond, "Bonding Mode:") || strstr(*bond, "Slave Interface:"))
            known |= take_bond(*bond, name, readings);
    return known;
}

gboolean hr_network(const char *text, const char *name, GPtrArray *readings)
{
    if (take_bonds(text, name, readings))
        return TRUE;
    g_autoptr(GHashTable) files = hr_sysfs(text);
    return files && take_interface(files, name, readings);
}
