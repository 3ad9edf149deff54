/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_weight.h"

#include "agent/core/model/ha_report.h"

guint32 ha_weight_of_tier(guint32 tier)
{
    return (HA_WEIGHT_NORMAL << HA_TIER_DEFAULT) >> CLAMP(tier, HA_TIER_MIN, HA_TIER_MAX);
}

guint32 ha_weight_of_vm(const HaConfig *config, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    return ha_weight_of_tier(group ? group->tier : HA_TIER_DEFAULT);
}

gboolean ha_weight_is_used(const HaConfig *config)
{
    for (guint i = 1; i < config->vms->len; i++)
        if (ha_weight_of_vm(config, config->vms->pdata[i]) != ha_weight_of_vm(config, config->vms->pdata[0]))
            return TRUE;
    return FALSE;
}

guint32 ha_weight_next(guint32 current, guint32 wanted)
{
    for (guint32 tier = HA_TIER_MIN; tier <= HA_TIER_MAX; tier++)
        if (current == ha_weight_of_tier(tier))
            return wanted;
    return wanted ? wanted : current;
}

const char *ha_weight_state_word(guint state)
{
    static const char *const words[HA_WEIGHT_STATES] = {"unknown", "default", "tier", "ineffective", "definition"};
    return words[state < HA_WEIGHT_STATES ? state : HA_WEIGHT_UNKNOWN];
}
