/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_versions.h"

#include <string.h>

static guint32 version_after(const char *text, const char *name)
{
    const char *at = strstr(text, name);
    char *end = NULL;
    guint64 major = at ? g_ascii_strtoull(at + strlen(name), &end, 10) : 0;
    guint64 minor = end && *end == '.' ? g_ascii_strtoull(end + 1, NULL, 10) : 0;
    return major <= G_MAXUINT16 && minor <= G_MAXUINT16 ? HA_VERSION(major, minor) : 0;
}

HaVersions ha_versions_parse(const char *hypervisor)
{
    return (HaVersions){
        .qemu = version_after(hypervisor, "QEMU "),
        .libvirt = version_after(hypervisor, "libvirt "),
    };
}

gboolean ha_versions_hactl_before(const char *version, guint minor)
{
    return version && g_str_has_prefix(version, "0.") && g_ascii_strtoull(version + 2, NULL, 10) < minor;
}
