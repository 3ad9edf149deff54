/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_carry.h"

#define KEPT_FREE 20U /* below it a pool is full (docs/storage.md) */

guint64 ha_carry_room(guint64 free_bytes, guint64 total_bytes)
{
    guint64 reserve = total_bytes / KEPT_FREE;

    return free_bytes > reserve ? free_bytes - reserve : 0;
}

gboolean ha_carry_must_stop(guint64 free_bytes, guint64 total_bytes)
{
    return free_bytes < total_bytes / KEPT_FREE / 2;
}

char *ha_carry_against_room(const char *dir, guint64 free_bytes, guint64 needed_bytes)
{
    return g_strdup_printf("%s has %" G_GUINT64_FORMAT " MiB free on the target, but the copy needs %" G_GUINT64_FORMAT
                           " MiB plus a reserve of 5 %% of the file system; free up space there",
        dir, free_bytes >> 20, needed_bytes >> 20);
}

char *ha_carry_against_pending(const char *path)
{
    return g_strdup_printf(
        "the local disk %s is not attached until the VM's next start, and would not be copied; restart the VM first",
        path);
}

gboolean ha_carry_asked(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", -1);

    return g_strv_contains((const char *const *)words, HA_CARRY_WORD);
}

char *ha_carry_against_image(const char *disk, const char *format, gboolean encrypted)
{
    if (encrypted)
        return g_strdup_printf("disk %s is encrypted and cannot be copied live; copy it while the VM is off", disk);
    if (g_str_equal(format, "raw") || g_str_equal(format, "qcow2"))
        return NULL;
    return g_strdup_printf("disk %s has format %s, but only raw and qcow2 can be copied; convert it with 'qemu-img "
                           "convert' while the VM is off",
        disk, format);
}

char *ha_carry_against_base(const char *disk)
{
    return g_strdup_printf("the VM's definition names a backing image for disk %s, but the copy has none; remove the "
                           "disk's <backingStore> with 'hactl vm edit'",
        disk);
}
