/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_nfs_client.h"

enum { MINOR, SERVER, PORT, ADDRESS, OWNER, WORDS };

char *ha_nfs_client_format(const HaNfsClient *client)
{
    return g_strdup_printf(
        "%u %s %u %s %s", client->minor, client->server, client->port, client->address, client->owner);
}

HaNfsClient *ha_nfs_client_parse(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", WORDS);
    guint64 minor = 0, port = 0;

    if (g_strv_length(words) != WORDS || !g_ascii_string_to_unsigned(words[MINOR], 10, 1, 2, &minor, NULL) ||
        !g_ascii_string_to_unsigned(words[PORT], 10, 1, G_MAXUINT16, &port, NULL))
        return NULL;
    HaNfsClient *client = g_new(HaNfsClient, 1);
    *client = (HaNfsClient){
        (guint32)minor, g_strdup(words[SERVER]), (guint16)port, g_strdup(words[ADDRESS]), g_strdup(words[OWNER])};
    return client;
}

void ha_nfs_client_free(HaNfsClient *client)
{
    g_free(client->server);
    g_free(client->address);
    g_free(client->owner);
    g_free(client);
}
