/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_halt.h"

#include "agent/core/model/ha_shutdown.h"

static HaHalt halt_with(const HaConfig *config, guint n_devices)
{
    if (ha_shutdown_holds(config))
        return HA_HALT_SHUTDOWN;
    if (config->disarmed)
        return HA_HALT_DISARMED;
    if (config->maintenance)
        return HA_HALT_MAINTENANCE;
    if (config->stop_all)
        return HA_HALT_STOP_ALL;
    gboolean can_fence = n_devices > 0 || config->fence_watchdog || config->has_watchdog;
    return config->stonith_enabled && !can_fence ? HA_HALT_NO_DEVICE : HA_HALT_NONE;
}

HaHalt ha_halt_of(const HaConfig *config)
{
    return halt_with(config, config->fences->len);
}

HaHalt ha_halt_without(const HaConfig *config, const char *name)
{
    guint others = 0;
    for (guint i = 0; i < config->fences->len; i++)
        others += g_strcmp0(((const HaFenceDevice *)config->fences->pdata[i])->name, name) != 0;
    return halt_with(config, others);
}

const char *ha_halt_text(HaHalt halt, const char **ret_remedy)
{
    const char *text = NULL, *remedy = NULL;
    switch (halt) {
    case HA_HALT_NO_DEVICE:
        text = ha_block_text(HA_BLOCK_NO_DEVICE, &remedy);
        break;
    case HA_HALT_DISARMED:
        text =
            "the cluster is disarmed: Pacemaker fences no host, and no VM is started, stopped, migrated or recovered";
        remedy = "run 'hactl arm' when the maintenance work is done";
        break;
    case HA_HALT_MAINTENANCE:
        text = "the cluster is in maintenance mode: Pacemaker does not start, stop or recover any VM";
        remedy = "end maintenance mode with 'hactl config unset maintenance-mode'";
        break;
    case HA_HALT_STOP_ALL:
        text = "stop-all-resources is set: Pacemaker stops every VM and starts none";
        remedy = "unset the property with 'hactl config unset stop-all-resources'";
        break;
    case HA_HALT_SHUTDOWN:
        text = "'hactl shutdown' is in progress: no host is fenced, and no VM is started, migrated or recovered";
        remedy = "run 'hactl status' to see how far it is";
        break;
    case HA_HALT_NONE:
        g_assert_not_reached();
    }
    if (ret_remedy)
        *ret_remedy = remedy;
    return text;
}
