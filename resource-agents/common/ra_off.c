/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_off.h"

#include <glib/gstdio.h>

gint64 ra_off_until_us(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_OFF), *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, NULL))
        return 0;
    gint64 until_us = g_ascii_strtoll(text, NULL, 10);
    return until_us > 0 && g_get_monotonic_time() < until_us + RA_OFF_VOID_MS * (gint64)1000 ? until_us : 0;
}

void ra_off_end(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_OFF);

    g_unlink(path);
}
