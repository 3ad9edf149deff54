/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_settings.h"

G_STATIC_ASSERT(HA_CONF_REDFISH - HA_CONF_EDAC == SN_REDFISH); /* both name the sensors in one order */

HdSettings hd_settings_of(const HaConf *conf)
{
    HdSettings settings = {
        .core =
            {
                .moves_per_node = (guint32)ha_conf_number(conf, HA_CONF_MOVES_PER_NODE),
                .moves_per_cluster = (guint32)ha_conf_number(conf, HA_CONF_MOVES_PER_CLUSTER),
                .attempts = (guint32)ha_conf_number(conf, HA_CONF_ATTEMPTS),
                .retry_delay_ms = (guint32)ha_conf_number(conf, HA_CONF_RETRY_DELAY_MS),
                .cap_mibps = (guint32)ha_conf_number(conf, HA_CONF_BANDWIDTH_MIBPS),
                .host_mibps = (guint32)ha_conf_number(conf, HA_CONF_HOST_MIBPS),
                .pause_ms = (guint32)ha_conf_number(conf, HA_CONF_DOWNTIME_MS),
                .per_node_set = ha_conf_state(conf, HA_CONF_MOVES_PER_NODE) != HA_CONF_UNSET,
                .per_cluster_set = ha_conf_state(conf, HA_CONF_MOVES_PER_CLUSTER) != HA_CONF_UNSET,
            },
        .handover_s = (guint32)ha_conf_number(conf, HA_CONF_HANDOVER_S),
        .reserve_bytes = ha_conf_number(conf, HA_CONF_RESERVE_MIB) << 20,
    };
    const char *metrics = ha_conf_text(conf, HA_CONF_METRICS_TEXTFILE);
    for (SnKind kind = 0; kind < SN_KINDS; kind++)
        settings.sensors_off[kind] = !ha_conf_number(conf, HA_CONF_EDAC + kind);
    g_strlcpy(settings.metrics_path, metrics ? metrics : "", sizeof settings.metrics_path);
    return settings;
}
