/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_lock.h"

char *ha_lock_text(HaLockState state, const char *path)
{
    g_assert(state != HA_LOCK_FREE);
    if (state == HA_LOCK_BLOCKED)
        return g_strdup_printf("opening %s blocks (a lock or lease on the file system, or slow storage)", path);
    return g_strdup_printf("%s is locked by a failed host or another process", path);
}
