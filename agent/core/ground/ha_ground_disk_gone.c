/* SPDX-License-Identifier: GPL-2.0-or-later */
/* QEMU holds what was deleted, renamed or replaced, and writes on. With its end that is lost; where the VM is moved to,
 * it would find no disk, or another one under its memory. */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    /* one that has just ended had closed its files before */
    if (!ha_config_find_vm(view->config, fact->subject) || !ha_report_find_vm(report, fact->subject))
        return;
    g_autofree char *what = NULL;
    HaRemedy remedy = ha_ground_remedy_of(report, fact, &what);
    ha_finding_add(concerns, self->id, HA_FINDING_ERROR, fact->subject, remedy,
        "%s, so the data that the VM writes will be lost when it stops", what);
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    const char *node = needs->name ? ha_view_where(view, needs->name).node : NULL;
    const HaReport *from = node && g_strcmp0(node, host->node) != 0 ? ha_view_report(view, node) : NULL;
    const HaFact *fact = from ? ha_facts_find(from->facts, HA_GROUND_GONE, needs->name) : NULL;
    g_autofree char *what = NULL;
    if (!fact)
        return NULL;
    ha_remedy_split(fact->text, HA_SPLIT_LAST, &what);
    return g_strdup_printf("%s, so the VM would not find its data on another host", what);
}

const HaGround ha_ground_disk_gone = {.id = HA_GROUND_GONE, .judge_fact = judge_fact, .forbids = forbids};
