/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_room_guard.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/migrate/mig_host.h"

#define EVERY_MS 1000
#define CALL_MS 3000
#define RETRY_MS 15000 /* the migration is not watched while we wait for a silent target */

struct MigRoomGuard {
    char *uri;
    GPtrArray *paths; /* char* */
    MigHost *target;  /* NULL: not connected */
    gint64 next_us;
};

MigRoomGuard *mig_room_guard_new(const char *uri, const MigDomain *disks)
{
    MigRoomGuard *guard = g_new0(MigRoomGuard, 1);

    guard->uri = g_strdup(uri);
    guard->paths = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < disks->disks->len; i++)
        g_ptr_array_add(guard->paths, g_strdup(((const MigDisk *)disks->disks->pdata[i])->file));
    return guard;
}

void mig_room_guard_free(MigRoomGuard *guard)
{
    if (guard == NULL)
        return;
    g_clear_pointer(&guard->target, mig_host_close);
    g_ptr_array_unref(guard->paths);
    g_free(guard->uri);
    g_free(guard);
}

static char *check_all(MigRoomGuard *guard)
{
    for (guint i = 0; guard->target && i < guard->paths->len; i++) {
        MigRoom room = {0};
        if (!mig_host_file_room(guard->target, guard->paths->pdata[i], &room, CALL_MS, NULL))
            g_clear_pointer(&guard->target, mig_host_close);
        else if (ha_carry_must_stop(room.free_bytes, room.total_bytes))
            return g_strdup_printf(
                "the copy was aborted because the target's file system for %s is nearly full; free up space there",
                (const char *)guard->paths->pdata[i]);
    }
    return NULL;
}

char *mig_room_guard_veto(gpointer data)
{
    MigRoomGuard *guard = data;

    if (g_get_monotonic_time() < guard->next_us)
        return NULL;
    if (guard->target == NULL)
        guard->target = mig_host_open(guard->uri, CALL_MS, NULL);
    char *why = check_all(guard);
    guard->next_us = g_get_monotonic_time() + (gint64)(guard->target ? EVERY_MS : RETRY_MS) * 1000;
    return why;
}
