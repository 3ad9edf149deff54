/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What snapshots have left behind. While a command holds the VM, these states are part of its work. */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/storage/ha_vm_hold.h"

static gboolean is_held(const HaView *view, const char *vm)
{
    g_autofree char *hold = ha_vm_hold_text(view, vm, NULL);

    return hold != NULL;
}

static const char *unfinished_of(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;

    return needs ? needs->snapshot_unfinished : NULL;
}

static void judge_unfinished(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *name = unfinished_of(view, vm);
        if (name == NULL || is_held(view, vm->name))
            continue;
        if (ha_view_needs(view, vm->definition)->snapshot_reverting) {
            ha_finding_add(concerns, self->id, HA_FINDING_ERROR, vm->name,
                ha_remedy("run `hactl snapshot revert {} %s --force`", name),
                "the revert to its snapshot %s was interrupted, so it cannot start", name);
            continue;
        }
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, vm->name,
            ha_remedy("run `hactl snapshot delete {} %s`", name),
            "the creation or deletion of its snapshot %s was interrupted, which blocks other snapshot commands", name);
    }
}

/* An unfinished snapshot has to be deleted first. */
static void judge_overlay(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, fact->subject);

    if (!vm || g_strcmp0(ha_view_where(view, vm->name).node, report->node) != 0 || unfinished_of(view, vm) ||
        is_held(view, vm->name))
        return;
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, vm->name,
        ha_remedy("while the VM is running, run `hactl snapshot rescan {}`"),
        "the storage has images that may be newer than those in its definition, so its next start or failover would be "
        "refused");
}

const HaGround ha_ground_snapshots = {.id = "snapshot-unfinished", .judge = judge_unfinished};
const HaGround ha_ground_overlay = {.id = HA_GROUND_OVERLAY, .judge_fact = judge_overlay};
