/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/util/ha_sorted.h"

static gboolean is_needed(const HaView *view, const char *key)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (needs && ha_strings_find(needs->storage, key))
            return TRUE;
    }
    return FALSE;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (ha_needs_is_hosts(fact->subject) && !is_needed(view, fact->subject))
        return;
    g_autofree char *what = NULL;
    HaRemedy remedy = ha_ground_remedy_of(report, fact, &what);
    ha_finding_add(concerns, self->id, fact->value ? HA_FINDING_WARNING : HA_FINDING_NOTE, report->node, remedy,
        "after the host's next boot, %s", what);
}

const HaGround ha_ground_next_boot = {.id = HA_NEXT_BOOT, .judge_fact = judge_fact};
