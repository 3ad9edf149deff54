/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_daemons.h"

#include <corosync/cpg.h>
#include <string.h>

GHashTable *ra_daemons_read(const char *group)
{
    GHashTable *ids = g_hash_table_new(NULL, NULL);
    struct cpg_iteration_description_t member;
    cpg_iteration_handle_t iteration = 0;
    cpg_handle_t handle = 0;

    if (cpg_initialize(&handle, &(cpg_callbacks_t){0}) != CS_OK)
        return ids;
    if (cpg_iteration_initialize(handle, CPG_ITERATION_ALL, NULL, &iteration) == CS_OK) {
        while (cpg_iteration_next(iteration, &member) == CS_OK)
            if (strncmp(member.group.value, group, member.group.length) == 0)
                g_hash_table_insert(ids, GUINT_TO_POINTER(member.nodeid), GUINT_TO_POINTER(member.pid));
        cpg_iteration_finalize(iteration);
    }
    cpg_finalize(handle);
    return ids;
}

gboolean ra_daemons_is_first(GHashTable *daemons, guint32 node_id)
{
    g_autoptr(GList) ids = g_hash_table_get_keys(daemons);

    for (const GList *id = ids; id; id = id->next)
        if (GPOINTER_TO_UINT(id->data) < node_id)
            return FALSE;
    return g_hash_table_contains(daemons, GUINT_TO_POINTER(node_id));
}

guint32 ra_daemons_self_id(void)
{
    cpg_handle_t handle = 0;
    unsigned int id = 0;

    if (cpg_initialize(&handle, &(cpg_callbacks_t){0}) != CS_OK)
        return 0;
    cs_error_t code = cpg_local_get(handle, &id);
    cpg_finalize(handle);
    return code == CS_OK ? id : 0;
}
