/* SPDX-License-Identifier: GPL-2.0-or-later */
/* QEMU holds what was deleted, renamed or replaced, and writes on. With its end that is lost; where the VM is moved to,
 * it would find no disk, or another one under its memory. */
#include "agent/core/ground/ha_ground_disk_gone.h"

#include "agent/core/ground/ha_ground.h"

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first = 0, n = ha_facts_of(report->facts, self->id, &first);
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        g_autofree char *what = NULL;
        g_autofree char *remedy = g_strdup_printf("on %s: %s", report->node, ha_ground_split(fact, &what));
        /* one that has just ended had closed its files before */
        if (ha_config_find_vm(view->config, fact->subject) && ha_report_find_vm(report, fact->subject))
            ha_ground_say(concerns, self, HA_GROUND_ERROR, fact->subject, remedy,
                "%s, so the data that the VM writes will be lost when it stops", what);
    }
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    ha_ground_each_host(self, view, judge_host, concerns);
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    const char *node = needs->name ? ha_view_where(view, needs->name).node : NULL;
    const HaReport *from = node && g_strcmp0(node, host->node) != 0 ? ha_view_report(view, node) : NULL;
    const HaFact *fact = from ? ha_facts_find(from->facts, HA_GROUND_GONE, needs->name) : NULL;
    g_autofree char *what = NULL;
    if (!fact)
        return NULL;
    ha_ground_split(fact, &what);
    return g_strdup_printf("%s, so the VM would not find its data on another host", what);
}

const HaGround ha_ground_disk_gone = {
    .id = HA_GROUND_GONE,
    .title = "a running VM's disk image is missing",
    .who = "the VM's host",
    .every_s = 30,
    .judge = judge,
    .forbids = forbids,
};
