/* SPDX-License-Identifier: GPL-2.0-or-later */
/* QEMU asks for an image's size when it takes over a migrated VM. With a cached answer, it misses the end of a qcow2
 * file that has just grown, and allocates those clusters again. Nothing of hactl's runs at that moment. */
#include "agent/core/ground/ha_ground.h"

static void judge_fact(const HaGround *self, const HaView *view G_GNUC_UNUSED, const HaReport *report,
    const HaFact *fact, GPtrArray *concerns)
{
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node,
        ha_remedy("add the mount option attribute-timeout=0, then drain the host and mount the volume again"),
        "the GlusterFS mount %s caches file sizes, so a VM with a qcow2 disk can lose its latest writes when it "
        "migrates to this host",
        fact->subject);
}

const HaGround ha_ground_gluster = {.id = HA_GROUND_GLUSTER, .judge_fact = judge_fact};
