/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_rbd.h"

#include <string.h>

#define SCHEME "rbd://"
#define CONF_PREFIX HA_RBD_CONF_DIR "/" HA_RBD_STEM
#define CONF_SUFFIX ".conf"
#define NAME_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_"

char *ha_rbd_path(const char *name, const char *ceph_pool)
{
    return g_strconcat(SCHEME HA_RBD_STEM, name, "/", ceph_pool, NULL);
}

char *ha_rbd_conf(const char *name)
{
    return g_strconcat(CONF_PREFIX, name, CONF_SUFFIX, NULL);
}

char *ha_rbd_name_of_conf(const char *file)
{
    const char *name = file && g_str_has_prefix(file, CONF_PREFIX) ? file + strlen(CONF_PREFIX) : "";
    gsize length = strspn(name, NAME_CHARACTERS);
    return length && g_str_equal(name + length, CONF_SUFFIX) ? g_strndup(name, length) : NULL;
}

gboolean ha_rbd_is_url(const char *text)
{
    return text && g_str_has_prefix(text, SCHEME);
}

GStrv ha_rbd_split(const char *path)
{
    if (!path || !g_str_has_prefix(path, SCHEME HA_RBD_STEM))
        return NULL;
    g_auto(GStrv) parts = g_strsplit(path + strlen(SCHEME HA_RBD_STEM), "/", 3);
    gboolean valid = parts[0] && parts[1] && *parts[0] && !parts[0][strspn(parts[0], NAME_CHARACTERS)] && *parts[1] &&
                     (!parts[2] || (*parts[2] && !strpbrk(parts[2], "/@")));
    return valid ? g_steal_pointer(&parts) : NULL;
}

gboolean ha_rbd_is_pooled(const char *path)
{
    g_auto(GStrv) parts = ha_rbd_split(path);
    return parts != NULL;
}
