/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_carry.h"

gboolean ha_carry_asked(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", -1);

    return g_strv_contains((const char *const *)words, HA_CARRY_WORD);
}

char *ha_carry_against_image(const char *disk, const char *format, gboolean encrypted)
{
    if (encrypted)
        return g_strdup_printf("disk %s is encrypted, and is not copied; copy it while the VM is off", disk);
    if (g_str_equal(format, "raw") || g_str_equal(format, "qcow2"))
        return NULL;
    return g_strdup_printf(
        "disk %s is %s, and only raw and qcow2 are copied; convert it while the VM is off, with 'qemu-img convert'",
        disk, format);
}

char *ha_carry_against_base(const char *disk)
{
    return g_strdup_printf("the VM's definition says what disk %s is based on, and the copy is based on nothing; "
                           "take its <backingStore> out with 'hactl vm edit'",
        disk);
}
