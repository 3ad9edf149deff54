/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Would a manifest make the cluster larger than it may grow (ha_size.h)? */
#include "agent/core/requests/ha_apply_pass.h"

#include "agent/core/model/ha_size.h"
#include "agent/core/util/ha_sorted.h"

static void add(GPtrArray *changes, HaSizeChange change)
{
    g_ptr_array_add(changes, g_memdup2(&change, sizeof change));
}

void ha_apply_check_size(HaApplyPass *pass)
{
    g_autoptr(GPtrArray) changes = g_ptr_array_new_with_free_func(g_free);

    for (guint i = 0; i < pass->manifest->vms->len; i++) {
        const HaManifestVm *vm = pass->manifest->vms->pdata[i];
        if (vm->hash)
            add(changes, (HaSizeChange){.vm = vm->name, .needs = ha_view_needs(pass->view, vm->hash)});
    }
    for (guint i = 0; i < pass->config->vms->len; i++) {
        const HaConfigVm *vm = pass->config->vms->pdata[i];
        if (ha_apply_is_removed(pass, HA_CHANGE_VM_REMOVE, vm->name))
            add(changes, (HaSizeChange){.vm = vm->name, .removed = TRUE});
    }
    ha_sorted_sort(changes);
    char *refusal = ha_size_refusal(pass->view, changes);
    if (refusal)
        ha_apply_say(pass, HA_APPLY_REFUSE, HA_APPLY_VMS, NULL, refusal);
}
