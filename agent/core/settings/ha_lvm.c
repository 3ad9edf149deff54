/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_lvm.h"

#include <string.h>

#define DIRECTORY "/dev/" HA_LVM_GROUP
#define KEY "block:" DIRECTORY
#define MAPPER "/dev/mapper/"
#define VM_CHARS_MAX 32u /* LVM limits the names of group and volume together */
#define LABEL_CHARS_MAX 12u

char *ha_lvm_path(const char *pool, const char *volume)
{
    return g_strconcat(DIRECTORY, pool, "/", volume, NULL);
}

static void append_doubled(GString *text, const char *name)
{
    for (; *name; name++) {
        g_string_append_c(text, *name);
        if (*name == '-')
            g_string_append_c(text, '-');
    }
}

char *ha_lvm_mapping(const char *pool, const char *volume)
{
    GString *text = g_string_new(NULL);

    append_doubled(text, HA_LVM_GROUP);
    append_doubled(text, pool);
    g_string_append_c(text, '-');
    append_doubled(text, volume);
    return g_string_free(text, FALSE);
}

static gboolean is_name(const char *name)
{
    for (const char *at = name; *at; at++)
        if (!g_ascii_isalnum(*at) && !strchr("+_.-", *at))
            return FALSE;
    return *name != '\0' && *name != '-' && *name != '.';
}

/* "my--vg-lv" is /dev/my-vg/lv. */
static char *path_of_mapping(const char *mapping)
{
    GString *path = g_string_new("/dev/");

    for (const char *at = mapping; *at; at++) {
        if (at[0] == '-' && at[1] == '-')
            g_string_append_c(path, *at++);
        else
            g_string_append_c(path, *at == '-' ? '/' : *at);
    }
    return g_string_free(path, FALSE);
}

gboolean ha_lvm_parse(const char *path, char **ret_pool, char **ret_volume)
{
    if (!path)
        return FALSE;
    g_autofree char *plain = g_str_has_prefix(path, MAPPER) ? path_of_mapping(path + strlen(MAPPER)) : g_strdup(path);
    if (!g_str_has_prefix(plain, DIRECTORY))
        return FALSE;
    g_auto(GStrv) names = g_strsplit(plain + strlen(DIRECTORY), "/", -1);
    if (g_strv_length(names) != 2 || !is_name(names[0]) || !is_name(names[1]))
        return FALSE;
    if (ret_pool)
        *ret_pool = g_strdup(names[0]);
    if (ret_volume)
        *ret_volume = g_strdup(names[1]);
    return TRUE;
}

char *ha_lvm_key(const char *pool)
{
    return g_strconcat(KEY, pool, NULL);
}

const char *ha_lvm_pool_of_key(const char *key)
{
    return g_str_has_prefix(key, KEY) && is_name(key + strlen(KEY)) ? key + strlen(KEY) : NULL;
}

/* Without underscores, because LVM reserves words such as "_rimage" anywhere in a name. */
static void append_plain(GString *text, const char *name, guint max)
{
    g_string_append_c(text, '-');
    for (guint i = 0; name[i] && i < max; i++)
        g_string_append_c(text, g_ascii_isalnum(name[i]) || name[i] == '-' ? name[i] : '.');
}

char *ha_lvm_volume_name(const char *vm, const char *label, guint attempt)
{
    GString *text = g_string_new("vm");

    append_plain(text, vm, VM_CHARS_MAX);
    append_plain(text, label, LABEL_CHARS_MAX);
    if (attempt > 1)
        g_string_append_printf(text, ".%u", attempt);
    return g_string_free(text, FALSE);
}
