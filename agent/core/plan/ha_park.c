/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_park.h"

#include "agent/core/plan/ha_plan.h"

gboolean ha_park_due(const HaConfigVm *vm, const char *node)
{
    return vm->wanted_running || g_strcmp0(vm->parked, node) != 0;
}

gboolean ha_park_restarts(const HaConfigVm *vm)
{
    return g_strcmp0(vm->parked ? vm->parked : vm->off.with, HA_PARK_RESTART) == 0;
}

gboolean ha_park_stop_requested(const HaConfigVm *vm)
{
    return vm->off.since_s && !vm->off.with;
}

gboolean ha_park_off_requested(const HaConfigVm *vm)
{
    return vm->off.since_s && (!vm->off.with || ha_park_restarts(vm));
}

gboolean ha_park_wanted(const HaConfigVm *vm)
{
    return (vm->wanted_running && !ha_park_stop_requested(vm)) || vm->parked;
}

gboolean ha_park_stops(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaGroup *group = ha_config_find_group(view->config, vm->group);
    HaBlock block = ha_plan_movable(view, vm->name, NULL);
    if (block == HA_BLOCK_UNMANAGED || block == HA_BLOCK_NODE_MAINTENANCE || block == HA_BLOCK_NO_DEVICE ||
        block == HA_BLOCK_PACEMAKER)
        return FALSE;
    if (!ha_park_due(vm, node) || (vm->off.since_s && !vm->off.to && g_strcmp0(vm->off.with, node) == 0))
        return TRUE; /* it is being shut down, whatever its group says: a shutdown of the host asks for others too */
    return vm->wanted_running && block != HA_BLOCK_UNKNOWN && block != HA_BLOCK_BUSY && group &&
           group->evacuation == HA_EVACUATE_STOP;
}
