/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_site_name.h"

#include <string.h>

gboolean ha_site_name_valid(const char *site)
{
    return site && g_ascii_isalnum(*site) && strlen(site) <= HA_SITE_NAME_MAX &&
           site[strspn(site, "abcdefghijklmnopqrstuvwxyz0123456789-_.")] == '\0';
}
