/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hosts with different versions of QEMU, as half-way through an upgrade. A VM moves live to a newer one. The way back
 * is what QEMU gives no word for: it mostly works, and when it does not the VM stays where it is.
 */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_versions.h"

static HaVersions versions_of(const HaReport *host)
{
    return host && host->hypervisor ? ha_versions_parse(host->hypervisor) : (HaVersions){0};
}

static char *warns_move(const HaGroundMove *move)
{
    HaVersions from = versions_of(move->from), to = versions_of(move->to);
    if (!from.qemu || !to.qemu || from.qemu == to.qemu)
        return NULL;
    if (from.qemu < to.qemu)
        return g_strdup_printf("the VM may be unable to migrate back: %s has QEMU %u.%u, and %s has the older %u.%u; "
                               "upgrade %s before migrating back",
            move->to->node, HA_VERSION_PARTS(to.qemu), move->from->node, HA_VERSION_PARTS(from.qemu), move->from->node);
    return g_strdup_printf("%s has the older QEMU %u.%u, and %s has %u.%u: the migration may fail, in which case the "
                           "VM stays on the source host; upgrade %s first",
        move->to->node, HA_VERSION_PARTS(to.qemu), move->from->node, HA_VERSION_PARTS(from.qemu), move->to->node);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    guint32 newest = 0;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        newest = MAX(newest, versions_of(ha_view_report(view, node)).qemu);
    }
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        guint32 qemu = versions_of(ha_view_report(view, node)).qemu;
        if (qemu && qemu < newest)
            ha_finding_add(concerns, self->id, HA_FINDING_NOTE, node, ha_remedy("upgrade QEMU on that host too"),
                "the host has QEMU %u.%u, but others have %u.%u: VMs that migrate to those hosts may be unable to "
                "migrate back live",
                HA_VERSION_PARTS(qemu), HA_VERSION_PARTS(newest));
    }
}

const HaGround ha_ground_versions = {.id = "versions", .judge = judge, .warns_move = warns_move};
