/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_refused.h"

#include "agent/core/migration/ha_refusal.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/state/st_hold.h"
#include "resource-agents/start/ra_room.h"

char *ra_refused(const RaEnv *env, const char *node)
{
    g_autofree char *text = ra_env_text(env, ST_REFUSED), *directory = ra_env_path(env, ST_HOLDS);
    g_autoptr(GPtrArray) holds = ha_facts_new();

    st_hold_add_facts(directory, holds); /* a snapshot command runs on the VM's host, also while hactld is down */
    const HaFact *hold = ha_facts_find(holds, HA_VM_HOLD_FACT, env->vm);
    if (hold)
        return g_strdup_printf("a command is changing the VM: %s; try again when it has finished", hold->text);
    gint64 now_ms = g_get_monotonic_time() / 1000;
    if (text && ha_refusal_is_fresh(text, now_ms))
        return ha_refusal_find(text, now_ms, env->vm, node);
    return env->abroad ? NULL : ra_room_on_target(env, node);
}
