/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_next_boot.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_sorted.h"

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

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first = 0, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        if (ha_needs_is_hosts(fact->subject) && !is_needed(view, fact->subject))
            continue;
        g_autofree char *what = NULL;
        g_autofree char *remedy = g_strdup_printf("on %s: %s", report->node, ha_ground_split(fact, &what));
        ha_ground_say(concerns, self, fact->value ? HA_GROUND_WARNING : HA_GROUND_NOTE, report->node, remedy,
            "after the host's next boot, %s", what);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

const HaGround ha_ground_next_boot = {
    .id = HA_NEXT_BOOT,
    .title = "a host's setup will not survive a reboot",
    .who = "every host",
    .every_s = 60,
    .judge = judge,
};
