/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_cluster.h"

#include <string.h>

#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_types.h"
#include "agent/setup/su_lines.h"
#include "agent/setup/su_members.h"

#define CLUSTER_NAME_MAX 64u

G_DEFINE_QUARK(su - error - quark, su_error)

/* ---- nodes ---- */

void su_node_free(SuNode *node)
{
    if (!node)
        return;
    g_free(node->name);
    g_ptr_array_unref(node->addresses);
    g_free(node);
}

static gboolean is_loopback(const char *address)
{
    return g_str_has_prefix(address, "127.") || strcmp(address, "::1") == 0 || strcmp(address, "localhost") == 0;
}

/* What a line of corosync.conf can hold, and an address is made of. */
static gboolean is_address(const char *text)
{
    return *text != '\0' &&
           strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:-_") == strlen(text);
}

static gboolean add_address(SuNode *node, const char *address, GError **error)
{
    if (!is_address(address) || is_loopback(address)) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "host %s: '%s' is not an address that other hosts can reach; specify its address on the cluster network as %s=ADDRESS",
            node->name, address, node->name);
        return FALSE;
    }
    g_ptr_array_add(node->addresses, g_strdup(address));
    return TRUE;
}

SuNode *su_node_new(const char *text, GError **error)
{
    const char *equals = strchr(text, '=');
    g_autoptr(SuNode) node = g_new0(SuNode, 1);
    node->name = equals ? g_strndup(text, (gsize)(equals - text)) : g_strdup(text);
    node->addresses = g_ptr_array_new_with_free_func(g_free);
    if (!ha_node_name_check(node->name)) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "'%s' is not a valid host name; use the name that 'uname -n' prints on that host", node->name);
        return NULL;
    }
    g_auto(GStrv) addresses = g_strsplit(equals ? equals + 1 : node->name, ",", -1);
    for (guint i = 0; addresses[i]; i++)
        if (!add_address(node, addresses[i], error))
            return NULL;
    if (node->addresses->len == 0 || node->addresses->len > SU_LINKS_MAX) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT, "host %s: specify 1 to %u addresses, one for each link", node->name,
            SU_LINKS_MAX);
        return NULL;
    }
    return g_steal_pointer(&node);
}

char *su_node_addresses(const SuNode *node)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < node->addresses->len; i++)
        g_string_append_printf(text, "%s%s", i ? "," : "", (const char *)node->addresses->pdata[i]);
    return g_string_free(text, FALSE);
}

gboolean su_cluster_check_node(const SuCluster *cluster, const SuNode *node, GError **error)
{
    for (guint i = 0; i < cluster->nodes->len; i++) {
        const SuNode *other = cluster->nodes->pdata[i];
        if (strcmp(other->name, node->name) == 0) {
            g_set_error(error, SU_ERROR, SU_ERROR_CONTENT, "host %s is listed twice; list each host once", node->name);
            return FALSE;
        }
        if (other->addresses->len != node->addresses->len) {
            g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
                "host %s has %u address%s, but %s has %u; give every host one address for each link", other->name,
                other->addresses->len, other->addresses->len == 1 ? "" : "es", node->name, node->addresses->len);
            return FALSE;
        }
        for (guint j = 0; j < node->addresses->len; j++) {
            if (!g_ptr_array_find_with_equal_func(other->addresses, node->addresses->pdata[j], g_str_equal, NULL))
                continue;
            g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
                "hosts %s and %s have the same address %s; give each host its own address", other->name, node->name,
                (char *)node->addresses->pdata[j]);
            return FALSE;
        }
    }
    return TRUE;
}

/* ---- the cluster ---- */

void su_cluster_free(SuCluster *cluster)
{
    if (!cluster)
        return;
    g_free(cluster->name);
    g_ptr_array_unref(cluster->nodes);
    g_free(cluster);
}

static gboolean check_size(const SuCluster *cluster, GError **error)
{
    if (cluster->nodes->len >= 2 && cluster->nodes->len <= SU_NODES_MAX)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "a cluster must have 2 to %u hosts, not %u; list all of them, for example "
        "'hactl init node1=10.0.0.1 node2=10.0.0.2 node3=10.0.0.3'",
        SU_NODES_MAX, cluster->nodes->len);
    return FALSE;
}

static gboolean check_name(const char *name, GError **error)
{
    if (is_address(name) && strlen(name) <= CLUSTER_NAME_MAX)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
        "'%s' is not a valid cluster name; use at most %u letters, digits, '-', '_' and '.'", name, CLUSTER_NAME_MAX);
    return FALSE;
}

SuCluster *su_cluster_new(const char *name, char *const *nodes, GError **error)
{
    g_autoptr(SuCluster) cluster = g_new0(SuCluster, 1);
    cluster->name = g_strdup(name);
    cluster->token_ms = HA_RECOMMENDED_TOKEN_MS;
    cluster->nodes = g_ptr_array_new_with_free_func((GDestroyNotify)su_node_free);
    if (!check_name(name, error))
        return NULL;
    for (guint i = 0; nodes[i]; i++) {
        SuNode *node = su_node_new(nodes[i], error);
        if (!node)
            return NULL;
        gboolean fits = su_cluster_check_node(cluster, node, error);
        g_ptr_array_add(cluster->nodes, node);
        if (!fits)
            return NULL;
    }
    return check_size(cluster, error) ? g_steal_pointer(&cluster) : NULL;
}

SuCluster *su_cluster_of_conf(const char *conf)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    SuCluster *cluster = g_new0(SuCluster, 1);
    cluster->name = g_strdup(members->cluster);
    cluster->nodes = g_ptr_array_new_with_free_func((GDestroyNotify)su_node_free);
    for (guint i = 0; i < members->nodes->len; i++) {
        const SuMember *member = members->nodes->pdata[i];
        g_auto(GStrv) addresses = g_strsplit(member->addresses, ",", -1);
        SuNode *node = g_new0(SuNode, 1);
        node->name = g_strdup(member->name);
        node->addresses = g_ptr_array_new_with_free_func(g_free);
        for (guint j = 0; addresses[j]; j++)
            g_ptr_array_add(node->addresses, g_strdup(addresses[j]));
        g_ptr_array_add(cluster->nodes, node);
    }
    return cluster;
}

const SuNode *su_cluster_find(const SuCluster *cluster, const char *node)
{
    for (guint i = 0; i < cluster->nodes->len; i++) {
        const SuNode *one = cluster->nodes->pdata[i];
        if (strcmp(one->name, node) == 0)
            return one;
    }
    return NULL;
}

gboolean su_cluster_parse_token(const char *text, guint *ret_ms, GError **error)
{
    char *end = NULL;
    gdouble number = g_ascii_strtod(text, &end);
    gboolean plain = end == text + strspn(text, "0123456789."); /* no sign, exponent or "inf" */
    const char *unit = end + strspn(end, " ");
    gdouble ms = strcmp(unit, "s") == 0 ? number * 1000 : !*unit || strcmp(unit, "ms") == 0 ? number : 0;
    if (!plain || ms < SU_TOKEN_MIN_MS || ms > SU_TOKEN_MAX_MS) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "--token: \"%s\" is not a time between %u s and %u s; use a value such as 3s or 1500ms", text,
            SU_TOKEN_MIN_MS / 1000, SU_TOKEN_MAX_MS / 1000);
        return FALSE;
    }
    *ret_ms = (guint)(ms + 0.5);
    return TRUE;
}

/* ---- corosync.conf ---- */

static void append_node(GString *text, const SuNode *node, guint id)
{
    g_string_append(text, "    node {\n");
    for (guint i = 0; i < node->addresses->len; i++)
        g_string_append_printf(text, "        ring%u_addr: %s\n", i, (char *)node->addresses->pdata[i]);
    g_string_append_printf(text, "        name: %s\n        nodeid: %u\n    }\n", node->name, id);
}

/* Corosync wants each brace on a line of its own. */
char *su_cluster_conf(const SuCluster *cluster)
{
    GString *text = g_string_new("# Written by 'hactl init'. Keep this file the same on every host.\n");
    g_string_append_printf(text,
        "totem {\n    version: 2\n    config_version: 1\n    cluster_name: %s\n    transport: knet\n    crypto_cipher: aes256\n    "
        "crypto_hash: sha256\n"
        "    token: %u\n    token_coefficient: %u\n}\n",
        cluster->name, cluster->token_ms, HA_RECOMMENDED_TOKEN_COEFFICIENT_MS);
    /* No log file: each distribution has another directory for it, and corosync does not start if that is missing. */
    g_string_append(text, "logging {\n    to_logfile: no\n    to_syslog: yes\n}\n");
    g_string_append_printf(text, "quorum {\n    provider: corosync_votequorum\n%s}\nnodelist {\n",
        cluster->nodes->len == 2 ? "    two_node: 1\n" : "");
    for (guint i = 0; i < cluster->nodes->len; i++)
        append_node(text, cluster->nodes->pdata[i], i + 1);
    g_string_append(text, "}\n");
    return g_string_free(text, FALSE);
}

typedef struct {
    char *name;    /* of the cluster */
    gboolean used; /* a host has an address that others can reach */
} Sight;

/* Where a cluster has no node list, its interface has the network. */
static gboolean is_an_address(const char *key)
{
    return (g_str_has_prefix(key, "ring") && g_str_has_suffix(key, "_addr")) || strcmp(key, "bindnetaddr") == 0;
}

static void look_at(const SuLine *line, gpointer data)
{
    Sight *sight = data;
    if (line->kind != SU_LINE_ITEM)
        return;
    if (strcmp(line->key, "cluster_name") == 0) {
        g_free(sight->name);
        sight->name = g_strdup(line->value);
    }
    sight->used |= is_an_address(line->key) && !is_loopback(line->value);
}

static gboolean is_same(const char *existing, const char *wanted)
{
    g_autoptr(SuMembers) a = su_members_of_conf(existing), b = su_members_of_conf(wanted);
    g_autofree char *differ = su_members_differ(a, b);
    return !differ;
}

SuConf su_cluster_judge_conf(const char *existing, const char *wanted, char **ret_name)
{
    Sight sight = {0};
    su_lines_each(existing ? existing : "", look_at, &sight);
    if (ret_name)
        *ret_name = g_steal_pointer(&sight.name);
    g_free(sight.name);
    if (sight.used && wanted && is_same(existing, wanted))
        return SU_CONF_SAME;
    return sight.used ? SU_CONF_OTHER : SU_CONF_NONE;
}

gboolean su_cluster_conf_has_node(const char *conf, const char *node)
{
    g_autoptr(SuMembers) members = su_members_of_conf(conf);
    return su_members_find(members, node) != NULL;
}
