/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_disk_host.h"

#include <string.h>

static char *key_of(const char *path)
{
    g_autofree char *escaped = g_uri_escape_string(path, "/", FALSE);

    return g_strconcat(escaped, "=", NULL);
}

void ha_disk_host_add(GString *images, const char *path, const char *identity)
{
    g_autofree char *key = key_of(path);

    if (images->len + strlen(key) + strlen(identity) < HA_DISK_HOST_IMAGES_MAX)
        g_string_append_printf(images, "%s%s%s", images->len ? " " : "", key, identity);
}

char *ha_disk_host_format(const char *node, gint64 now_s, const char *images)
{
    return g_strdup_printf("%s %" G_GINT64_FORMAT " %s", node, now_s, images);
}

char *ha_disk_host_node(const char *record)
{
    const char *blank = record ? strchr(record, ' ') : NULL;

    return blank ? g_strndup(record, (gsize)(blank - record)) : NULL;
}

const char *ha_disk_host_images(const char *record)
{
    const char *first = record ? strchr(record, ' ') : NULL, *second = first ? strchr(first + 1, ' ') : NULL;

    return second ? second + 1 : "";
}

char *ha_disk_host_identity(const char *images, const char *path)
{
    g_auto(GStrv) words = g_strsplit(images, " ", -1);
    g_autofree char *key = key_of(path);

    for (char **word = words; *word; word++)
        if (g_str_has_prefix(*word, key))
            return g_strdup(*word + strlen(key));
    return NULL;
}
