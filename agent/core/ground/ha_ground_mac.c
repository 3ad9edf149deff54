/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two VMs with one MAC address, which nothing but their users' complaints would tell. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_mac.h"
#include "agent/core/util/ha_vm_name.h"

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) clashes = ha_mac_clashes(view);
    for (guint i = 0; i < clashes->len; i++) {
        const HaMacClash *clash = clashes->pdata[i];
        g_autofree char *typed = ha_vm_name_typed(clash->other);
        HaRemedy remedy = ha_remedy(
            "run `hactl vm edit %s` and remove <mac> so that the VM gets a new address, then restart the VM", typed);
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, clash->vm, remedy,
            "has the same MAC address (%s) as %s: if they are on the same network, both lose their connections",
            clash->mac, clash->other);
    }
}

const HaGround ha_ground_mac = {.id = "mac", .judge = judge};
