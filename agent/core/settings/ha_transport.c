/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_transport.h"

#include <string.h>

static const char *const words[HA_TRANSPORTS] = {
    [HA_TRANSPORT_AUTO] = "auto",
    [HA_TRANSPORT_PLAIN] = "plain",
    [HA_TRANSPORT_XBZRLE] = "xbzrle",
    [HA_TRANSPORT_PARALLEL] = "parallel",
    [HA_TRANSPORT_ZSTD] = "zstd",
    [HA_TRANSPORT_RDMA] = "rdma",
};

const char *ha_transport_word(HaTransport transport)
{
    g_assert(transport < HA_TRANSPORTS);
    return words[transport];
}

gboolean ha_transport_parse(const char *word, HaTransport *ret_transport)
{
    for (guint i = 0; i < HA_TRANSPORTS; i++) {
        if (strcmp(word, words[i]) != 0)
            continue;
        *ret_transport = (HaTransport)i;
        return TRUE;
    }
    return FALSE;
}
