/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_missing.h"

#include "agent/definition/io_definition.h"

#include <string.h>

/* So that media count as the host's own files. Its disks are seen to before the start (ra_pool.h). */
static gboolean nothing_is_shared(const char *path G_GNUC_UNUSED)
{
    return FALSE;
}

/* libvirt quotes names. */
static gboolean quotes(const char *message, const char *name)
{
    g_autofree char *quoted = g_strdup_printf("'%s'", name);

    return strstr(message, quoted) != NULL;
}

gboolean ra_missing_is(const char *message, const char *xml)
{
    static const char *const kinds[] = {HA_NEEDS_NETWORK, HA_NEEDS_LINK, HA_NEEDS_FILE};
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), nothing_is_shared, NULL);

    for (guint i = 0; needs && i < needs->bridges->len; i++)
        if (quotes(message, needs->bridges->pdata[i]))
            return TRUE;
    for (guint i = 0; needs && i < needs->storage->len; i++)
        for (guint k = 0; k < G_N_ELEMENTS(kinds); k++) {
            const char *key = needs->storage->pdata[i];
            if (g_str_has_prefix(key, kinds[k]) && quotes(message, key + strlen(kinds[k])))
                return TRUE;
        }
    return FALSE;
}
