/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_conf_row.h"

#include "agent/core/util/ha_subnet.h"

#include <string.h>

static gboolean is_uri(const char *text)
{
    const char *percent = strchr(text, '%');
    return strstr(text, "://") && percent && percent[1] == 's' && !strchr(percent + 1, '%');
}

static gboolean is_textfile(const char *text)
{
    return text[0] == '/' && strlen(text) < 256 && g_str_has_suffix(text, ".prom");
}

/* As useradd takes them, and a directory's with their domain. */
static gboolean is_group(const char *text)
{
    return strlen(text) < 256 && !strpbrk(text, ":,/\t") && text[0] != '-';
}

static gboolean is_path(const char *text)
{
    return text[0] == '/';
}

#define SENSOR(name)                                                                                                   \
    {                                                                                                                  \
        "sensors", name, HA_CONF_YES, 0, 0, 1, 1, 1, NULL, "yes or no", FALSE                                          \
    }

static const HaConfRow rows[HA_CONF_KEYS] = {
    [HA_CONF_MOVES_PER_NODE] = {"drain", "moves_per_node", HA_CONF_AMOUNT, HA_TYPED_COUNT, 1, 64, 2, 2, NULL,
        "a number from 1 to 64", TRUE},
    [HA_CONF_MOVES_PER_CLUSTER] = {"drain", "moves_per_cluster", HA_CONF_AMOUNT, HA_TYPED_COUNT, 1, 1024, 4, 4, NULL,
        "a number from 1 to 1024", TRUE},
    [HA_CONF_ATTEMPTS] = {"drain", "attempts", HA_CONF_AMOUNT, HA_TYPED_COUNT, 1, 100, 3, 3, NULL,
        "a number from 1 to 100", TRUE},
    [HA_CONF_RETRY_DELAY_MS] = {"drain", "retry_delay_ms", HA_CONF_AMOUNT, HA_TYPED_TIME_MS, 100, 3600000, 10000, 10000,
        NULL, "100 to 3600000 milliseconds, or a time such as 10s", TRUE},
    [HA_CONF_HANDOVER_S] = {"shutdown", "handover_s", HA_CONF_AMOUNT, HA_TYPED_TIME_S, 30, 3000, 600, 600, NULL,
        "30 to 3000 seconds, or a time such as 10min", FALSE},
    [HA_CONF_RESERVE_MIB] = {"host", "reserve_mib", HA_CONF_AMOUNT, HA_TYPED_MIB, 0, 1u << 24, 0, 0, NULL,
        "a number of MiB, or a size such as 4G (0 for the default)", FALSE},
    [HA_CONF_EDAC] = SENSOR("edac"),
    [HA_CONF_HWMON] = SENSOR("hwmon"),
    [HA_CONF_NETWORK] = SENSOR("network"),
    [HA_CONF_KMSG] = SENSOR("kmsg"),
    [HA_CONF_SMARTCTL] = SENSOR("smartctl"),
    [HA_CONF_IPMI_SEL] = SENSOR("ipmi-sel"),
    [HA_CONF_IPMI_SENSORS] = SENSOR("ipmi-sensors"),
    [HA_CONF_REDFISH] = SENSOR("redfish"),
    [HA_CONF_ALERT_ADDRESS] = {"alertd", "address", HA_CONF_TEXT, 0, 0, 0, 0, 0, NULL, "an address", FALSE},
    [HA_CONF_ALERT_PORT] = {"alertd", "port", HA_CONF_AMOUNT, HA_TYPED_COUNT, 1, 65535, 9724, 9724, NULL,
        "a number from 1 to 65535", FALSE},
    [HA_CONF_ALERT_TOKEN_FILE] = {"alertd", "token_file", HA_CONF_TEXT, 0, 0, 0, 0, 0, is_path, "an absolute path",
        FALSE},
    [HA_CONF_ALERT_HOST_LABEL] = {"alertd", "host_label", HA_CONF_TEXT, 0, 0, 0, 0, 0, NULL, "a label", FALSE},
    [HA_CONF_METRICS_TEXTFILE] = {"metrics", "textfile", HA_CONF_TEXT, 0, 0, 0, 0, 0, is_textfile,
        "an absolute path that ends in .prom, as node_exporter requires", FALSE},
    [HA_CONF_MIGRATION_URI] = {"migration", "uri", HA_CONF_TEXT, 0, 0, 0, 0, 0, is_uri,
        "a libvirt URI with one %s for the target host's name, such as qemu+tls://%s/system", TRUE},
    [HA_CONF_ENCRYPT] = {"migration", "encrypt", HA_CONF_YES, 0, 0, 1, 0, 1, NULL, "yes or no", TRUE},
    [HA_CONF_DOWNTIME_MS] = {"migration", "downtime_ms", HA_CONF_AMOUNT, HA_TYPED_TIME_MS, 0, 4000, 300, 300, NULL,
        "at most 4000 milliseconds, or a time such as 0.5s", TRUE},
    /* Half of a gigabit link: who wants a limit shares the network, perhaps with corosync. */
    [HA_CONF_BANDWIDTH_MIBPS] = {"migration", "bandwidth_mibps", HA_CONF_AMOUNT, HA_TYPED_MIBPS, 0, 1000000, 0, 60,
        NULL, "a number of MiB/s, or a rate such as 800 Mbit/s (0 for no limit)", TRUE},
    [HA_CONF_VIEW_GROUP] = {"access", "view_group", HA_CONF_TEXT, 0, 0, 0, 0, 0, is_group, "the name of a group", TRUE},
    [HA_CONF_OPERATE_GROUP] = {"access", "operate_group", HA_CONF_TEXT, 0, 0, 0, 0, 0, is_group, "the name of a group",
        TRUE},
    /* Hosts may call the card otherwise. */
    [HA_CONF_MOVES_NETWORK] = {"migration", "network", HA_CONF_TEXT, 0, 0, 0, 0, 0, ha_subnet_fits,
        "a network such as 10.0.5.0/24, or the name of an interface", FALSE},
    [HA_CONF_HOST_MIBPS] = {"migration", "host_mibps", HA_CONF_AMOUNT, HA_TYPED_MIBPS, 0, 1000000, 0, 60, NULL,
        "a number of MiB/s, or a rate such as 8 Gbit/s (0 for no separate limit)", TRUE},
    [HA_CONF_HOOK_S] = {"migration", "hook_s", HA_CONF_AMOUNT, HA_TYPED_TIME_S, 1, 300, 30, 30, NULL,
        "1 to 300 seconds, or a time such as 1min", TRUE},
};

const HaConfRow *ha_conf_row(HaConfKey key)
{
    g_assert(key < HA_CONF_KEYS);
    return &rows[key];
}

const char *const *ha_conf_sections(void)
{
    static const char *const sections[] = {
        "drain", "shutdown", "host", "sensors", "alertd", "metrics", "migration", "access", NULL};
    return sections;
}
