/* SPDX-License-Identifier: GPL-2.0-or-later */
/* QEMU asks for an image's size when it takes over a migrated VM. With a cached answer, it misses the end of a qcow2
 * file that has just grown, and allocates those clusters again. Nothing of hactl's runs at that moment. */
#include "agent/core/ground/ha_ground.h"

#include <string.h>

static gboolean has_image_on(const HaNeeds *needs, const char *point)
{
    for (guint i = 0; needs && i < needs->growing->len; i++) {
        const char *directory = needs->growing->pdata[i];
        if (g_str_has_prefix(directory, point) && strchr("/", directory[strlen(point)]))
            return TRUE;
    }
    return FALSE;
}

static gboolean is_used(const HaView *view, const char *point)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (vm->definition && has_image_on(ha_view_needs(view, vm->definition), point))
            return TRUE;
    }
    return FALSE;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (!is_used(view, fact->subject))
        return;
    if (fact->value)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, report->node,
            ha_remedy("make sure that the client's attribute cache is coherent or turned off"),
            "hactl cannot tell whether the FUSE mount %s caches file sizes; if it does, a VM with a qcow2 disk can "
            "lose its latest writes when it migrates to this host",
            fact->subject);
    else
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, ha_remedy(HA_GLUSTER_REMEDY),
            "the GlusterFS mount %s caches file sizes, so VMs with qcow2 disks on it do not migrate to this host: they "
            "could lose their latest writes",
            fact->subject);
}

static char *forbids_move(const HaGroundMove *move)
{
    for (guint i = 0; i < move->to->facts->len; i++) {
        const HaFact *fact = move->to->facts->pdata[i];
        if (!fact->value && g_str_equal(fact->id, HA_GROUND_GLUSTER) && has_image_on(move->needs, fact->subject))
            return g_strdup_printf(HA_GLUSTER_REFUSAL, fact->subject, move->to->node);
    }
    return NULL;
}

const HaGround ha_ground_gluster = {.id = HA_GROUND_GLUSTER, .judge_fact = judge_fact, .forbids_move = forbids_move};
