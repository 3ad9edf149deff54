/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_spare.h"

#include "agent/core/util/ha_vm_name.h"

char *ha_spare_breach(const HaView *view, const HaView *would_be, const char *place_lacking)
{
    guint spare = ha_spare_hosts(view->config);
    if (!spare)
        return NULL;
    if (place_lacking) {
        g_autofree char *typed = ha_vm_name_typed(place_lacking);
        return g_strdup_printf("no host can run %s, even without a host failure; run 'hactl explain %s' to see what each host lacks",
            place_lacking, typed);
    }
    g_autoptr(HaCapacity) before = ha_capacity_check(view, spare);
    if (before->n_bad)
        return NULL;
    g_autoptr(HaCapacity) after = ha_capacity_check(would_be, spare);
    const HaCapacityVm *first = ha_capacity_first(after, FALSE);
    if (!first)
        return NULL;
    g_autofree char *text = ha_capacity_sentence(after);
    return g_strdup_printf(
        "after this change, %s (%s: %s); add memory or a host, stop other VMs, or lower " HA_SPARE_PROPERTY, text, first->vm, first->why);
}
