/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_patience.h"

MigHost *ra_patience_open(const RaEnv *env, const char *uri, GError **error)
{
    g_autofree char *cancel = ra_env_file(env, ST_CANCEL);
    const MigPatience patience = {
        .until_us = g_get_monotonic_time() + (gint64)ra_env_left_ms(env->end_us) * 1000 / 4,
        .stop_path = cancel,
    };

    return mig_host_open_patient(uri, &patience, error);
}
