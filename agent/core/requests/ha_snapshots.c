/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_snapshots.h"

#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_vm_name.h"

#include <string.h>

static const HaNeeds *needs_of(const HaView *view, const HaConfigVm *vm)
{
    return vm->definition ? ha_view_needs(view, vm->definition) : NULL;
}

static gboolean is_based_on(const HaNeeds *needs, const char *path)
{
    g_autofree char *name = g_strconcat(HA_DISK_READ, path, NULL);

    return g_ptr_array_find_with_equal_func(needs->disks, name, g_str_equal, NULL);
}

/* Does each disk keep its image, or get an overlay of it? A line is "TARGET FORMAT PATH". */
static gboolean keeps_tops(const HaNeeds *old, const HaNeeds *needs)
{
    g_auto(GStrv) before = g_strsplit(old->snapshot_tops ? old->snapshot_tops : "", "\n", -1);
    g_auto(GStrv) after = g_strsplit(needs->snapshot_tops ? needs->snapshot_tops : "", "\n", -1);
    gboolean kept = g_strv_length(before) == g_strv_length(after);

    for (guint i = 0; kept && before[i]; i++) {
        const char *path = strchr(before[i], '/');
        kept = g_str_equal(before[i], after[i]) ||
               (path && strncmp(before[i], after[i], (gsize)(path - before[i]) + 1) == 0 && is_based_on(needs, path));
    }
    return kept;
}

char *ha_snapshots_define_refusal(const HaView *view, const HaConfigVm *vm, const HaNeeds *needs, gboolean follows)
{
    const HaNeeds *old = needs_of(view, vm);
    g_autofree char *typed = ha_vm_name_typed(vm->name);

    if (old == NULL)
        return NULL;
    if (g_strcmp0(old->snapshots, needs->snapshots) != 0)
        return g_strdup_printf("the definition does not list the snapshots that %s has now, so it is older than a "
                               "snapshot operation or its <snap:snapshots> element was edited; make your change to the "
                               "current definition with 'hactl vm edit %s', or export it again",
            vm->name, typed);
    /* An admin must be able to correct a definition that lags behind the running VM. */
    if (keeps_tops(old, needs) || follows || ha_ground_stale_fact(view, vm->name))
        return NULL;
    return g_strdup_printf("the definition removes or replaces a disk of %s that has snapshots; after a restore, run "
                           "'hactl snapshot rescan %s', and otherwise first delete the snapshots that 'hactl snapshot "
                           "list %s' shows",
        vm->name, typed, typed);
}

char *ha_snapshots_remove_refusal(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = needs_of(view, vm);
    g_autofree char *typed = ha_vm_name_typed(vm->name);

    if (needs == NULL || needs->snapshots == NULL)
        return NULL;
    return g_strdup_printf("has snapshots, so its latest data is in overlay files; first delete the snapshots that "
                           "'hactl snapshot list %s' shows",
        typed);
}
