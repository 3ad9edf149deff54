/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_snapshots.h"

#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/model/ha_vm_name.h"

static const HaNeeds *needs_of(const HaView *view, const HaConfigVm *vm)
{
    return vm->definition ? ha_view_needs(view, vm->definition) : NULL;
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
    if (g_strcmp0(old->snapshot_tops, needs->snapshot_tops) == 0 || follows || ha_ground_stale_fact(view, vm->name))
        return NULL;
    return g_strdup_printf("the definition removes or replaces a disk of %s that has snapshots; first delete the "
                           "snapshots that 'hactl snapshot list %s' shows",
        vm->name, typed);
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
