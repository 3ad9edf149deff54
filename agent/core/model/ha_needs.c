/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_needs.h"

#include "agent/core/util/ha_vm_name.h"

gboolean ha_needs_is_hosts(const char *key)
{
    static const char *const prefixes[] = {HA_NEEDS_FILE, HA_NEEDS_LINK, HA_NEEDS_NETWORK, HA_NEEDS_ADDRESS,
        HA_NEEDS_USB, HA_NEEDS_HUGE_PAGES, HA_NEEDS_PROGRAM, HA_NEEDS_MACHINE, HA_NEEDS_PROCESSORS, HA_NEEDS_NUMA,
        HA_NEEDS_SECRET};
    for (gsize i = 0; i < G_N_ELEMENTS(prefixes); i++)
        if (g_str_has_prefix(key, prefixes[i]))
            return TRUE;
    return FALSE;
}

HaNeeds *ha_needs_new(void)
{
    HaNeeds *needs = g_new0(HaNeeds, 1);
    needs->bridges = g_ptr_array_new_with_free_func(g_free);
    needs->storage = g_ptr_array_new_with_free_func(g_free);
    needs->growing = g_ptr_array_new_with_free_func(g_free);
    needs->disk_pools = g_ptr_array_new_with_free_func(g_free);
    needs->disks = g_ptr_array_new_with_free_func(g_free);
    needs->macs = g_ptr_array_new_with_free_func(g_free);
    needs->ports = g_ptr_array_new_with_free_func(g_free);
    needs->mtus = g_ptr_array_new_with_free_func(g_free);
    return needs;
}

void ha_needs_free(HaNeeds *needs)
{
    if (!needs)
        return;
    g_free(needs->hash);
    g_free(needs->name);
    g_free(needs->uuid);
    g_ptr_array_unref(needs->bridges);
    g_ptr_array_unref(needs->storage);
    g_ptr_array_unref(needs->disk_pools);
    g_ptr_array_unref(needs->growing);
    g_ptr_array_unref(needs->disks);
    g_ptr_array_unref(needs->macs);
    g_ptr_array_unref(needs->ports);
    g_ptr_array_unref(needs->mtus);
    g_free(needs->local_disk);
    g_free(needs->uncopied);
    g_free(needs->based_disk);
    g_free(needs->host_device);
    g_free(needs->nvram);
    g_free(needs->tpm);
    g_free(needs->snapshots);
    g_free(needs->snapshot_tops);
    g_free(needs->snapshot_unfinished);
    g_free(needs);
}

/* ---- templates ---- */

static char *placeholder(const char *text)
{
    static const char *const marks[][2] = {{"{{", "}}"}, {"{%", "%}"}, {"${", "}"}};
    for (guint i = 0; text && i < G_N_ELEMENTS(marks); i++) {
        const char *begin = strstr(text, marks[i][0]), *end = begin ? strstr(begin + 2, marks[i][1]) : NULL;
        if (end)
            return g_strndup(begin, (gsize)(end - begin) + strlen(marks[i][1]));
    }
    return NULL;
}

char *ha_needs_template(const HaNeeds *needs)
{
    const GPtrArray *const lists[] = {needs->storage, needs->disks, needs->bridges};
    char *found = placeholder(needs->name);
    if (!found)
        found = placeholder(needs->local_disk);
    for (guint i = 0; i < G_N_ELEMENTS(lists); i++)
        for (guint k = 0; !found && lists[i] && k < lists[i]->len; k++)
            found = placeholder(lists[i]->pdata[k]);
    return found;
}

char *ha_needs_start_refusal(const HaNeeds *needs)
{
    if (!needs || !needs->snapshot_reverting)
        return NULL;
    g_autofree char *typed = ha_vm_name_typed(needs->name);
    return g_strdup_printf("a revert of its disks is unfinished; run 'hactl snapshot revert %s %s --force'", typed,
        needs->snapshot_unfinished);
}
