/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_refused.h"

#include "agent/core/model/ha_refusal.h"

char *ra_refused(const RaEnv *env, const char *node)
{
    g_autofree char *text = ra_env_text(env, ST_REFUSED);

    return ha_refusal_find(text, g_get_monotonic_time() / 1000, env->vm, node);
}
