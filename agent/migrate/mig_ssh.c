/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_ssh.h"

#include <string.h>

static void add_ssh_options(GStrvBuilder *words, GUri *uri, GHashTable *parameters)
{
    const char *key = g_hash_table_lookup(parameters, "keyfile");
    g_autofree char *port = g_strdup_printf("%d", g_uri_get_port(uri));

    g_strv_builder_add_many(words, "-o", "BatchMode=yes", NULL);
    if (g_strcmp0(g_hash_table_lookup(parameters, "no_verify"), "1") == 0)
        g_strv_builder_add_many(words, "-o", "StrictHostKeyChecking=no", NULL);
    if (key)
        g_strv_builder_add_many(words, "-i", key, NULL);
    if (g_uri_get_port(uri) > 0)
        g_strv_builder_add_many(words, "-p", port, NULL);
    if (g_uri_get_userinfo(uri))
        g_strv_builder_add_many(words, "-l", g_uri_get_userinfo(uri), NULL);
}

GStrv mig_ssh_command(const char *uri, const char *script)
{
    g_autoptr(GUri) parsed = g_uri_parse(uri, G_URI_FLAGS_ENCODED_QUERY, NULL);
    const char *host = parsed ? g_uri_get_host(parsed) : NULL;

    if (host == NULL || *host == '\0' || strcmp(g_uri_get_scheme(parsed), "qemu+ssh") != 0)
        return NULL;
    const char *query = g_uri_get_query(parsed);
    g_autoptr(GHashTable) parameters = g_uri_parse_params(query ? query : "", -1, "&;", G_URI_PARAMS_NONE, NULL);
    /* With these the libvirt behind the URI may be on another host than the one that ssh reaches. */
    if (parameters == NULL || g_hash_table_contains(parameters, "command") ||
        g_hash_table_contains(parameters, "socket"))
        return NULL;
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_strv_builder_add(words, "ssh");
    add_ssh_options(words, parsed, parameters);
    g_strv_builder_add_many(words, "--", host, script, NULL);
    return g_strv_builder_end(words);
}
