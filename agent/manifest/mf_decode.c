/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/manifest/mf_decode.h"

#include "agent/core/util/ha_decode.h"

GBytes *mf_decode(const char *data, gsize len)
{
    gsize decoded_len = 0;
    char *decoded = ha_decode(data, len, &decoded_len);
    return g_bytes_new_take(decoded, decoded_len);
}
