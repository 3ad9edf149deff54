/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_fence.h"

#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/util/ha_sorted.h"

const char *ha_fence_gap_word(HaFenceGap gap)
{
    static const char *const words[HA_FENCE_GAPS] = {
        [HA_FENCE_GAP_NONE] = "none",
        [HA_FENCE_GAP_OFF] = "off",
        [HA_FENCE_GAP_NO_DEVICE] = "no-device",
        [HA_FENCE_GAP_UNCOVERED] = "uncovered",
        [HA_FENCE_GAP_SELF] = "self-only",
        [HA_FENCE_GAP_DISABLED] = "disabled",
        [HA_FENCE_GAP_FAILED] = "failed",
        [HA_FENCE_GAP_INEFFECTIVE] = "ineffective",
    };
    g_assert(gap < HA_FENCE_GAPS);
    return words[gap];
}

const char *ha_fence_gap_text(HaFenceGap gap)
{
    static const char *const texts[HA_FENCE_GAPS] = {
        [HA_FENCE_GAP_OFF] = "fencing is disabled (stonith-enabled=false)",
        [HA_FENCE_GAP_NO_DEVICE] = "the cluster has no fence device",
        [HA_FENCE_GAP_UNCOVERED] = "no fence device covers the host",
        [HA_FENCE_GAP_SELF] = "only the host itself is allowed to use its fence device",
        [HA_FENCE_GAP_DISABLED] = "the host's fence device is disabled (target-role=Stopped)",
        [HA_FENCE_GAP_FAILED] = "the host's fence device is not responding",
        [HA_FENCE_GAP_INEFFECTIVE] = "a fence_scsi or fence_mpath device without unfencing would report success and fence nothing",
    };
    g_assert(gap > HA_FENCE_GAP_NONE && gap < HA_FENCE_GAPS);
    return texts[gap];
}

const char *ha_fence_switch(gboolean renamed)
{
    return renamed ? "fencing-enabled" : "stonith-enabled";
}

HaRemedy ha_fence_gap_remedy(HaFenceGap gap, const char *node, const char *device)
{
    device = device ? device : gap == HA_FENCE_GAP_OFF ? ha_fence_switch(FALSE) : "DEVICE";
    switch (gap) {
    case HA_FENCE_GAP_OFF:
        return ha_remedy("add a fence device for every host, then run `hactl config set %s true`", device);
    case HA_FENCE_GAP_NO_DEVICE:
        return ha_remedy("add a fence device for every host with `hactl fence add NAME --agent=AGENT --host=%s`", node);
    case HA_FENCE_GAP_UNCOVERED:
        return ha_remedy(
            "add a device with `hactl fence add NAME --agent=AGENT --host=%s` (`hactl fence list` shows the existing ones)", node);
    case HA_FENCE_GAP_SELF:
        return ha_remedy("remove the location constraints that ban the device from the other hosts");
    case HA_FENCE_GAP_DISABLED:
        return ha_remedy("enable the device with `crm_resource --resource %s --meta --delete-parameter target-role`", device);
    case HA_FENCE_GAP_FAILED:
        return ha_remedy("find the cause with `hactl fence check`, repair the device, then run `crm_resource --cleanup -r %s`", device);
    case HA_FENCE_GAP_INEFFECTIVE:
        if (g_str_has_prefix(device, HA_FENCE_PREFIX))
            return ha_remedy("add a device that cuts the host's power if there is none, then run `hactl fence remove %s`", device);
        return ha_remedy("add a device that cuts the host's power if there is none, then run `crm_resource --resource %s --meta "
                         "--set-parameter target-role --parameter-value Stopped`", device);
    case HA_FENCE_GAP_NONE:
    case HA_FENCE_GAPS:
        break;
    }
    g_assert_not_reached();
}

const HaFenceAccess *ha_fence_bmc_of(const HaConfig *config, const char *node)
{
    for (guint i = 0; config && i < config->fences->len; i++) {
        const HaFenceDevice *device = config->fences->pdata[i];
        if (device->access && device->hosts->len == 1 && g_strcmp0(device->hosts->pdata[0], node) == 0)
            return device->access;
    }
    return NULL;
}

const HaFenceDevice *ha_fence_find(const HaConfig *config, const char *name)
{
    return ha_sorted_find(config->fences, name);
}

const HaFenceDevice *ha_fence_find_typed(const HaConfig *config, const char *name)
{
    g_autofree char *id = g_strconcat(HA_FENCE_PREFIX, name, NULL);
    const HaFenceDevice *own = ha_fence_find(config, id);
    return own ? own : ha_fence_find(config, name);
}

char *ha_fence_unfencing_refusal(const char *agent)
{
    return g_strdup_printf("%s needs unfencing, which is not safe for VMs: it leaves a fenced host and its VMs running, and "
                           "Pacemaker restarts every VM when such a device is added; use a device that cuts the host's "
                           "power (a BMC or a switched PDU), or sbd",
        agent);
}

/* ---- who covers whom ---- */

static gboolean names(const HaFenceDevice *device, const char *node)
{
    return device->asks || ha_strings_find(device->hosts, node);
}

/* Pacemaker prefers any other node to have it done by; a lone node can't be fenced by anybody, whatever it has. */
static gboolean another_may_use(const HaConfig *config, const HaFenceDevice *device, const char *node)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *other = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (g_strcmp0(other, node) != 0 && !ha_strings_find(device->banned, other))
            return TRUE;
    }
    return FALSE;
}

static HaFenceGap gap_with(
    const HaConfig *config, const HaFenceDevice *device, const char *node, const HaFenceDevice *without)
{
    if (!device || device == without || !names(device, node))
        return HA_FENCE_GAP_UNCOVERED;
    if (!another_may_use(config, device, node))
        return HA_FENCE_GAP_SELF;
    if (device->state == HA_FENCE_DISABLED)
        return HA_FENCE_GAP_DISABLED;
    if (ha_fence_agent_needs_keys(device->agent) && !config->unfencing)
        return HA_FENCE_GAP_INEFFECTIVE;
    return device->state == HA_FENCE_FAILED ? HA_FENCE_GAP_FAILED : HA_FENCE_GAP_NONE;
}

/* Of two the one that is closer to none: the enumeration's order, none apart. */
static HaFenceGap better(HaFenceGap a, HaFenceGap b)
{
    if (a == HA_FENCE_GAP_NONE || b == HA_FENCE_GAP_NONE)
        return HA_FENCE_GAP_NONE;
    return MAX(a, b);
}

/* All devices of a level are needed: the level is as good as its worst. */
static HaFenceGap gap_of_level(const HaConfig *config, const HaFenceLevel *level, const HaFenceDevice *without)
{
    HaFenceGap worst = level->devices->len ? HA_FENCE_GAP_NONE : HA_FENCE_GAP_UNCOVERED;
    for (guint i = 0; i < level->devices->len; i++) {
        if (config->fence_watchdog && g_str_equal(level->devices->pdata[i], HA_SBD_WATCHDOG_ID))
            continue;
        HaFenceGap gap = gap_with(config, ha_fence_find(config, level->devices->pdata[i]), level->node, without);
        if (gap != HA_FENCE_GAP_NONE)
            worst = worst == HA_FENCE_GAP_NONE ? gap : MIN(worst, gap);
    }
    return worst;
}

/* Pacemaker stops at the first device or level that reports success, so a working one next to it does not help. */
static gboolean may_succeed_falsely(const HaConfig *config, const char *node, const HaFenceDevice *without)
{
    g_autoptr(GPtrArray) levels = ha_fence_levels_of(config->fence_levels, node);
    for (guint i = 0; i < levels->len; i++)
        if (gap_of_level(config, levels->pdata[i], without) == HA_FENCE_GAP_INEFFECTIVE)
            return TRUE;
    for (guint i = 0; !levels->len && i < config->fences->len; i++)
        if (gap_with(config, config->fences->pdata[i], node, without) == HA_FENCE_GAP_INEFFECTIVE)
            return TRUE;
    return FALSE;
}

/* @without: nullable, a device to leave out. */
static HaFenceGap gap_of(const HaConfig *config, const char *node, const HaFenceDevice *without)
{
    HaFenceGap best = HA_FENCE_GAP_UNCOVERED;
    if (!config->stonith_enabled)
        return HA_FENCE_GAP_OFF;
    if (may_succeed_falsely(config, node, without))
        return HA_FENCE_GAP_INEFFECTIVE;
    if (config->fences->len == 0 && !config->fence_watchdog)
        return HA_FENCE_GAP_NO_DEVICE;
    g_autoptr(GPtrArray) levels = ha_fence_levels_of(config->fence_levels, node);
    for (guint i = 0; i < levels->len; i++)
        best = better(best, gap_of_level(config, levels->pdata[i], without));
    if (!levels->len && config->fence_watchdog)
        return HA_FENCE_GAP_NONE; /* whether that is safe, and enough after a power loss, is ha_power's question */
    for (guint i = 0; !levels->len && i < config->fences->len; i++)
        best = better(best, gap_with(config, config->fences->pdata[i], node, without));
    return best;
}

const char *ha_fence_gap_cost(HaFenceGap gap)
{
    switch (gap) {
    case HA_FENCE_GAP_OFF:
    case HA_FENCE_GAP_INEFFECTIVE:
        return "the VMs of a lost host are restarted elsewhere while they may still be running, which corrupts their disks";
    case HA_FENCE_GAP_NO_DEVICE:
        return "Pacemaker does not start, stop, migrate or recover any VM";
    case HA_FENCE_GAP_NONE:
    case HA_FENCE_GAP_UNCOVERED:
    case HA_FENCE_GAP_SELF:
    case HA_FENCE_GAP_DISABLED:
    case HA_FENCE_GAP_FAILED:
        return "its VMs cannot be recovered if the host fails";
    case HA_FENCE_GAPS:
        break;
    }
    g_assert_not_reached();
}

HaFenceGap ha_fence_gap_of(const HaConfig *config, const char *node)
{
    return gap_of(config, node, NULL);
}

HaRemedy ha_fence_remedy(const HaConfig *config, const char *node)
{
    HaFenceGap gap = ha_fence_gap_of(config, node);
    if (gap == HA_FENCE_GAP_OFF)
        return ha_fence_gap_remedy(gap, node, ha_fence_switch(config->fencing_renamed));
    for (guint i = 0; i < config->fences->len; i++)
        if (gap_with(config, config->fences->pdata[i], node, NULL) == gap)
            return ha_fence_gap_remedy(gap, node, ((const HaFenceDevice *)config->fences->pdata[i])->name);
    return ha_fence_gap_remedy(gap, node, NULL);
}

const char *ha_fence_needed_by(const HaConfig *config, const HaFenceDevice *device)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        if (gap_of(config, node, NULL) == HA_FENCE_GAP_NONE && gap_of(config, node, device) != HA_FENCE_GAP_NONE)
            return node;
    }
    return NULL;
}

HaFenceGap ha_fence_gap(const HaConfig *config, const char **ret_node)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        HaFenceGap gap = ha_fence_gap_of(config, node);
        if (gap == HA_FENCE_GAP_NONE)
            continue;
        if (ret_node)
            *ret_node = node;
        return gap;
    }
    return HA_FENCE_GAP_NONE;
}

char *ha_fence_qualify(const HaConfig *config, const char *capacity)
{
    const char *node = NULL;
    HaFenceGap gap = ha_fence_gap(config, &node);
    if (gap == HA_FENCE_GAP_NONE || gap == HA_FENCE_GAP_OFF || gap == HA_FENCE_GAP_INEFFECTIVE)
        return g_strdup(capacity);
    if (gap == HA_FENCE_GAP_NO_DEVICE)
        return g_strdup_printf("no VM can be recovered: %s; with a fence device: %s", ha_fence_gap_text(gap), capacity);
    return g_strdup_printf(
        "%s; but no VM can be recovered if %s fails: %s", capacity, node, ha_fence_gap_text(gap));
}

gboolean ha_fence_permits(const HaConfig *config, char **ret_why)
{
    const char *node = NULL;
    HaFenceGap gap = config->allow_unfenced ? HA_FENCE_GAP_NONE : ha_fence_gap(config, &node);
    if (gap == HA_FENCE_GAP_NONE)
        return TRUE;
    g_autofree char *remedy = ha_remedy_finish(ha_fence_remedy(config, node), NULL, NULL);
    if (ret_why)
        *ret_why = g_strdup_printf("%s cannot be fenced: %s; %s", node, ha_fence_gap_text(gap), remedy);
    return FALSE;
}

/* ---- an admin's word ---- */

static gboolean in_group(const HaView *view, const char *node)
{
    for (guint i = 0; i < view->members->len; i++)
        if (g_strcmp0(((const HaMember *)view->members->pdata[i])->node, node) == 0)
            return TRUE;
    return FALSE;
}

gboolean ha_fence_is_unseen(const HaView *view, const HaConfigNode *node)
{
    const char *at_start = ha_config_find_setting(view->config->properties, "startup-fencing");
    return node->state == HA_NODE_OFFLINE && node->adrift && !node->heard && !in_group(view, node->node) &&
           view->config->dc && view->config->stonith_enabled && g_strcmp0(at_start, "false") != 0;
}

char *ha_fence_confirm_refusal(const HaView *view, const char *node, gboolean force)
{
    const HaConfigNode *known = ha_config_find_node(view->config, node);
    if (!known)
        return g_strdup_printf("no host named %s; run 'hactl node list' to see the hosts", node);
    if (known->heard)
        return g_strdup_printf("%s is still a corosync member: the host is not off, and its VMs may be running; power it off "
                               "or stop corosync on it, then try again",
            node);
    if (in_group(view, node) || ha_view_report(view, node))
        return g_strdup_printf("hactld on %s is still responding: the host is not off, and its VMs may be running; power it "
                               "off and wait until 'hactl status' shows it as unclean",
            node);
    if (known->state != HA_NODE_UNCLEAN && !ha_fence_is_unseen(view, known))
        return g_strdup_printf("%s is %s and is not waiting to be fenced; only a host that 'hactl status' shows as "
                               "unclean needs to be confirmed",
            node, ha_node_state_word(known->state));
    HaBeatVerdict verdict = ha_beat_judge(view, node);
    return ha_beat_lives(verdict.sign) && !force ? ha_beat_objection(node, &verdict) : NULL;
}
