/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl carries each VM's UEFI variables to the host that starts it. Where another VM has them in the same file, it
 * loses its own: boot entries, and the keys of Secure Boot. */
#include "agent/core/ground/ha_ground_nvram.h"

#include "agent/core/ground/ha_ground.h"

static const HaNeeds *needs_at(const HaView *view, guint i)
{
    const HaConfigVm *vm = view->config->vms->pdata[i];
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    return needs && needs->nvram ? needs : NULL;
}

char *ha_ground_nvram_warning(const HaView *view, const HaNeeds *needs)
{
    for (guint i = 0; needs->nvram && i < view->config->vms->len; i++) {
        const char *vm = ((const HaConfigVm *)view->config->vms->pdata[i])->name;
        const HaNeeds *other = needs_at(view, i);
        if (other && g_strcmp0(vm, needs->name) != 0 && g_str_equal(other->nvram, needs->nvram))
            return g_strdup_printf(
                "%s uses the same UEFI variables file as %s (%s): starting either VM may overwrite the other's "
                "variables; remove <nvram> from the definition so that the VM gets its own file",
                needs->name, vm, needs->nvram);
    }
    return NULL;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GHashTable) owners = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const char *vm = ((const HaConfigVm *)view->config->vms->pdata[i])->name;
        const HaNeeds *needs = needs_at(view, i);
        const char *owner = needs ? g_hash_table_lookup(owners, needs->nvram) : NULL;
        if (needs && !owner)
            g_hash_table_insert(owners, needs->nvram, (char *)vm);
        if (!owner)
            continue;
        HaRemedy remedy = ha_remedy("remove <nvram> from the definition of the cloned VM so that it gets its own file: "
                                    "run `hactl vm edit {}`, then `hactl vm restart {}`");
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, vm, remedy,
            "uses the same UEFI variables file as %s (%s): starting either VM may overwrite the other's boot entries "
            "and keys",
            owner, needs->nvram);
    }
}

const HaGround ha_ground_nvram = {.id = "uefi-shared", .judge = judge};
