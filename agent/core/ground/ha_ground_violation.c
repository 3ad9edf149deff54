/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recoveries and evacuations take priority over hard affinity and anti-affinity. The leader repairs them when it can.
 */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_override.h"
#include "agent/core/model/ha_violation.h"

/* @origin: nullable. */
static HaRemedy remedy_of(HaOverride override, const char *origin)
{
    switch (override) {
    case HA_OVERRIDE_DRAIN:
        return ha_remedy("when the maintenance is done, run `hactl undrain %s --return`", origin);
    case HA_OVERRIDE_UPDATE:
        return ha_remedy("wait for the update of %s; hactl then migrates the VMs back", origin);
    case HA_OVERRIDE_HARDWARE:
        return ha_remedy("repair %s, or bring another host into service; hactl then migrates the VMs", origin);
    case HA_OVERRIDE_SHUTDOWN:
    case HA_OVERRIDE_NONE:
        break;
    }
    return ha_remedy(
        "bring a host into service that can take the VMs, or free memory on one; hactl then migrates them");
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    HaPlacementIter iter = ha_placements_all(view->config->placements, view->config->groups);

    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *text = ha_violation(view, rule);
        if (text == NULL)
            continue;
        g_autoptr(GArray) members = ha_violation_members(view, rule);
        const char *origin = ha_violation_origin(view->config, members);
        HaOverride override = ha_override_of(view->config, origin);
        g_autofree char *cause = origin ? ha_override_cause(override, origin) : NULL;
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, rule->name, remedy_of(override, origin), "%s%s%s", text,
            cause ? ", while " : "", cause ? cause : "");
    }
}

const HaGround ha_ground_violation = {.id = "rule-violated", .judge = judge};
