/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_networks.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"

static void setting_free(gpointer data)
{
    HaConfigSetting *setting = data;
    g_free(setting->name);
    g_free(setting->value);
    g_free(setting);
}

static const HaField name_fields[] = {
    {HA_AT(HaConfigSetting, name), HA_FIELD_TEXT, HA_FIELD_EXACT},
    {HA_AT(HaConfigSetting, value), HA_FIELD_TEXT, HA_FIELD_EXACT},
    {NULL},
};
static const HaRecord name_record = {name_fields, sizeof(HaConfigSetting), (GDestroyNotify)setting_free};

static const HaField networks_fields[] = {
    {HA_AT(HaNetworks, node), HA_FIELD_NODE},
    {HA_AT(HaNetworks, names), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_SORTED, .list = HA_NETWORKS_NAMES_MAX,
        .record = &name_record},
    {NULL},
};
const HaRecord ha_networks_record = {networks_fields, sizeof(HaNetworks), (GDestroyNotify)ha_networks_free};

HaNetworks *ha_networks_new(const char *node)
{
    HaNetworks *networks = g_new0(HaNetworks, 1);
    networks->node = g_strdup(node);
    networks->names = g_ptr_array_new_with_free_func(setting_free);
    return networks;
}

void ha_networks_free(HaNetworks *networks)
{
    ha_record_free(&ha_networks_record, networks);
}

gboolean ha_networks_equal(const HaNetworks *a, const HaNetworks *b)
{
    g_autofree char *one = ha_networks_format(a), *other = ha_networks_format(b);
    return strcmp(a->node, b->node) == 0 && strcmp(one, other) == 0;
}

/* ---- text ---- */

gboolean ha_networks_name_check(const char *name)
{
    if (!name || !*name || strlen(name) > HA_NAME_MAX)
        return FALSE;
    for (const char *at = name; *at; at++)
        if (g_ascii_isspace(*at) || g_ascii_iscntrl(*at) || *at == '=' || *at == '/')
            return FALSE;
    return TRUE;
}

char *ha_networks_format(const HaNetworks *networks)
{
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < networks->names->len; i++) {
        const HaConfigSetting *pair = networks->names->pdata[i];
        g_string_append_printf(text, "%s%s=%s", i ? " " : "", pair->name, pair->value);
    }
    return g_strdup(text->str);
}

gboolean ha_networks_add(HaNetworks *networks, const char *name, const char *there)
{
    if (!ha_networks_name_check(name) || !ha_networks_name_check(there) ||
        networks->names->len == HA_NETWORKS_NAMES_MAX)
        return FALSE;
    HaConfigSetting *setting = g_new0(HaConfigSetting, 1);
    setting->name = g_strdup(name);
    setting->value = g_strdup(there);
    ha_sorted_put(networks->names, setting);
    return TRUE;
}

static gboolean take_pair(HaNetworks *networks, const char *pair)
{
    const char *equals = strchr(pair, '=');
    g_autofree char *name = equals ? g_strndup(pair, (gsize)(equals - pair)) : NULL;
    return name && ha_networks_add(networks, name, equals + 1);
}

HaNetworks *ha_networks_parse(const char *node, const char *text)
{
    HaNetworks *networks = ha_networks_new(node);
    g_auto(GStrv) pairs = ha_typed_pairs(text);
    for (char **pair = pairs; *pair; pair++)
        take_pair(networks, *pair);
    return networks;
}

char *ha_networks_unread(const char *text)
{
    g_autoptr(HaNetworks) networks = ha_networks_new("");
    g_auto(GStrv) pairs = ha_typed_pairs(text);
    for (char **pair = pairs; *pair; pair++)
        if (!take_pair(networks, *pair))
            return g_strdup(*pair);
    return NULL;
}

/* ---- the cluster's ---- */

GPtrArray *ha_networks_read(const HaConfig *config)
{
    GPtrArray *all = g_ptr_array_new_with_free_func((GDestroyNotify)ha_networks_free);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *property = config->properties->pdata[i];
        const char *node = property->name + strlen(HA_NETWORKS_PROPERTY);
        if (g_str_has_prefix(property->name, HA_NETWORKS_PROPERTY) && ha_node_name_check(node))
            g_ptr_array_add(all, ha_networks_parse(node, property->value));
    }
    ha_sorted_sort(all);
    return all;
}

HaNetworks *ha_networks_of(const HaConfig *config, const char *node)
{
    g_autofree char *name = g_strconcat(HA_NETWORKS_PROPERTY, node, NULL);
    const char *text = ha_config_find_setting(config->properties, name);
    return text ? ha_networks_parse(node, text) : NULL;
}

const char *ha_networks_there(const HaNetworks *networks, const char *name)
{
    const HaConfigSetting *pair = networks ? ha_sorted_find(networks->names, name) : NULL;
    return pair ? pair->value : name;
}

const char *ha_networks_usual(const HaNetworks *networks, const char *name)
{
    for (guint i = 0; networks && i < networks->names->len; i++) {
        const HaConfigSetting *pair = networks->names->pdata[i];
        if (strcmp(pair->value, name) == 0)
            return pair->name;
    }
    return name;
}

/* ---- needs ---- */

char *ha_networks_key(const HaNetworks *networks, const char *key)
{
    static const char *const prefixes[] = {HA_NEEDS_NETWORK, HA_NEEDS_LINK};
    for (guint i = 0; i < G_N_ELEMENTS(prefixes); i++)
        if (g_str_has_prefix(key, prefixes[i]))
            return g_strconcat(prefixes[i], ha_networks_there(networks, key + strlen(prefixes[i])), NULL);
    return g_strdup(key);
}

/* "BRIDGE SIZE" */
static char *mtu_there(const HaNetworks *networks, const char *mtu)
{
    const char *blank = strrchr(mtu, ' ');
    g_autofree char *bridge = blank ? g_strndup(mtu, (gsize)(blank - mtu)) : g_strdup(mtu);
    return g_strconcat(ha_networks_there(networks, bridge), blank, NULL);
}

static void add_all(GPtrArray *to, const GPtrArray *from)
{
    for (guint i = 0; i < from->len; i++)
        g_ptr_array_add(to, g_strdup(from->pdata[i]));
}

HaNeeds *ha_networks_needs(const HaNetworks *networks, const HaNeeds *needs)
{
    if (!networks || !networks->names->len)
        return NULL;
    HaNeeds *there = ha_needs_new();
    there->hash = g_strdup(needs->hash);
    there->name = g_strdup(needs->name);
    there->uuid = g_strdup(needs->uuid);
    there->mem_mib = needs->mem_mib;
    there->vcpus = needs->vcpus;
    there->huge_pages = needs->huge_pages;
    there->frees_pages = needs->frees_pages;
    there->local_disk = g_strdup(needs->local_disk);
    there->uncopied = g_strdup(needs->uncopied);
    there->based_disk = g_strdup(needs->based_disk);
    there->host_device = g_strdup(needs->host_device);
    there->nvram = g_strdup(needs->nvram);
    there->nvram_named = needs->nvram_named;
    there->tpm = g_strdup(needs->tpm);
    there->snapshots = g_strdup(needs->snapshots);
    there->snapshot_tops = g_strdup(needs->snapshot_tops);
    there->snapshot_unfinished = g_strdup(needs->snapshot_unfinished);
    there->snapshot_reverting = needs->snapshot_reverting;
    add_all(there->disks, needs->disks);
    add_all(there->growing, needs->growing);
    add_all(there->macs, needs->macs);
    add_all(there->ports, needs->ports);
    for (guint i = 0; i < needs->bridges->len; i++)
        g_ptr_array_add(there->bridges, g_strdup(ha_networks_there(networks, needs->bridges->pdata[i])));
    for (guint i = 0; i < needs->storage->len; i++)
        g_ptr_array_add(there->storage, ha_networks_key(networks, needs->storage->pdata[i]));
    for (guint i = 0; i < needs->mtus->len; i++)
        g_ptr_array_add(there->mtus, mtu_there(networks, needs->mtus->pdata[i]));
    ha_strings_sort(there->bridges);
    ha_strings_sort(there->storage);
    ha_strings_sort(there->mtus);
    return there;
}

HaNeeds *ha_networks_needs_on(const HaConfig *config, const char *node, const HaNeeds *needs)
{
    g_autoptr(HaNetworks) networks = ha_networks_of(config, node);
    return ha_networks_needs(networks, needs);
}

/* ---- the file ---- */

char *ha_networks_list(const GPtrArray *all)
{
    g_autoptr(GString) list = g_string_new(NULL);
    for (guint i = 0; i < all->len; i++) {
        const HaNetworks *networks = all->pdata[i];
        g_autofree char *text = ha_networks_format(networks);
        g_string_append_printf(list, "%s %s\n", networks->node, text);
    }
    return g_strdup(list->str);
}

HaNetworks *ha_networks_find(const char *list, const char *node)
{
    g_auto(GStrv) lines = g_strsplit(list ? list : "", "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) halves = g_strsplit(lines[i], " ", 2);
        if (halves[0] && halves[1] && strcmp(halves[0], node) == 0)
            return ha_networks_parse(node, halves[1]);
    }
    return NULL;
}
