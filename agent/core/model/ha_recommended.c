/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_recommended.h"

#include <string.h>

static const HaRecommended table[] = {
    {HA_SCOPE_PROPERTY, "stonith-enabled", "true", "a lost host is fenced before its VMs start elsewhere"},
    {HA_SCOPE_PROPERTY, "no-quorum-policy", "freeze",
        "VMs keep running if the cluster network fails, and only a partition with quorum fences hosts and recovers VMs"},
    {HA_SCOPE_PROPERTY, "cluster-ipc-limit", "5000", "a Pacemaker daemon may fall behind by that many messages (VMs times hosts)"},
    {HA_SCOPE_PROPERTY, "dc-deadtime", "5s", "the cluster elects a DC sooner after a power failure"},
    {HA_SCOPE_PROPERTY, "load-threshold", "0%", "a busy host recovers VMs as fast as an idle one"},
    {HA_SCOPE_PROPERTY, "node-action-limit", "30", "a host can start many VMs at once"},
    {HA_SCOPE_PROPERTY, "migration-limit", G_STRINGIFY(HA_MIGRATION_LIMIT), "a host takes part in at most two of Pacemaker's own migrations at a time"},
    {HA_SCOPE_PROPERTY, "node-health-strategy", "progressive", "Pacemaker avoids placing VMs on a host that is being drained"},
    {HA_SCOPE_PROPERTY, "node-health-base", "10000", "the health score never falls below 0, which would stop VMs"},
    {HA_SCOPE_PROPERTY, HA_FENCING_DELAY, "15s", "in an even split, the half with the more important VMs survives"},
    {HA_SCOPE_PROPERTY, "concurrent-fencing", "true", "hosts that fail together are fenced together, not one after another"},
    {HA_SCOPE_PROPERTY, "pe-error-series-max", "1000", "the scheduler's saved inputs do not fill the disk"},
    {HA_SCOPE_PROPERTY, "shutdown-lock", "false", "the VMs of a host that shuts down continue on other hosts"},
    {HA_SCOPE_DEFAULT, "resource-stickiness", "1000", "a running VM stays on its host when another host rejoins"},
    {HA_SCOPE_DEFAULT, "migration-threshold", "3", "a VM that keeps failing on one host is tried on another"},
    {HA_SCOPE_DEFAULT, "failure-timeout", "10min", "failures expire, and a VM is not banned from a host forever"},
};

const HaRecommended *ha_recommended(guint *ret_n)
{
    *ret_n = G_N_ELEMENTS(table);
    return table;
}

guint64 ha_recommended_ipc_buffer(guint64 configuration_bytes)
{
    guint64 bytes = HA_IPC_BUFFER_MIN_BYTES;
    while (bytes < configuration_bytes / 4 && bytes < HA_IPC_BUFFER_MAX_BYTES)
        bytes *= 2;
    return bytes;
}

static HaChange *change_for(const HaRecommended *row)
{
    HaChangeKind kind = row->scope == HA_SCOPE_PROPERTY ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_DEFAULT_SET;
    HaChange *change = ha_change_new(kind, NULL, NULL, row->value);
    change->name = g_strdup(row->name);
    return change;
}

/* An admin has switched fencing off: a host that is cut off has to end its VMs then, as Pacemaker's own default has it,
 * since the others start them all the same. With a quorum device there is no race for a delay to decide. */
static gboolean suits(const HaConfig *config, gboolean quorum_device, const HaRecommended *row)
{
    gboolean unfenced = !config->stonith_enabled && ha_config_find_setting(config->properties, "stonith-enabled");
    return !(unfenced && strcmp(row->name, "no-quorum-policy") == 0) &&
           !(quorum_device && strcmp(row->name, HA_FENCING_DELAY) == 0);
}

GPtrArray *ha_recommended_missing(const HaConfig *config, gboolean quorum_device, char **ret_other)
{
    GPtrArray *changes = ha_change_list_new();
    g_autoptr(GString) other = g_string_new(NULL);
    for (guint i = 0; i < G_N_ELEMENTS(table); i++) {
        const HaRecommended *row = &table[i];
        const GPtrArray *set = row->scope == HA_SCOPE_PROPERTY ? config->properties : config->defaults;
        const char *value = ha_config_find_setting(set, row->name);
        if (!suits(config, quorum_device, row))
            continue;
        if (!value)
            g_ptr_array_add(changes, change_for(row));
        else if (strcmp(value, row->value) != 0)
            g_string_append_printf(
                other, "%s%s=%s (recommended: %s)", other->len ? ", " : "", row->name, value, row->value);
    }
    if (ret_other)
        *ret_other = other->len ? g_strdup(other->str) : NULL;
    return changes;
}
