/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/fencing/ha_power.h"

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"

#define PACEMAKER_S 2u /* to elect a DC and to schedule, before the fencing and after it */
#define LEVEL_MAX 9u
#define PADDING_MARGIN_S 5u

/* ---- devices ---- */

gboolean ha_power_is_bmc(const HaFenceDevice *device)
{
    static const char *const prefixes[] = {"fence_ipmi", "fence_ilo", "fence_idrac", "fence_drac", "fence_imm",
        "fence_redfish", "fence_irmc", "fence_rsa", "fence_rsb", "fence_amt", "fence_alom", "fence_kdump"};
    for (guint i = 0; device->agent && i < G_N_ELEMENTS(prefixes); i++)
        if (g_str_has_prefix(device->agent, prefixes[i]))
            return TRUE;
    return FALSE;
}

gboolean ha_power_is_kdump(const HaFenceDevice *device)
{
    return g_strcmp0(device->agent, "fence_kdump") == 0;
}

static gboolean is_disk(const HaFenceDevice *device)
{
    return g_strcmp0(device->agent, HA_SBD_AGENT) == 0 || g_strcmp0(device->agent, "external/sbd") == 0;
}

gboolean ha_power_is_sbd(const HaFenceDevice *device)
{
    return is_disk(device) || g_strcmp0(device->agent, "fence_watchdog") == 0;
}

static gboolean names(const HaFenceDevice *device, const char *node)
{
    return device->asks || ha_strings_find(device->hosts, node);
}

static gboolean works(const HaFenceDevice *device, const char *node)
{
    return device && names(device, node) && device->state != HA_FENCE_DISABLED && device->state != HA_FENCE_FAILED;
}

GPtrArray *ha_power_devices(const HaConfig *config, const char *node)
{
    GPtrArray *devices = g_ptr_array_new();
    for (guint i = 0, bmcs = 0; i < config->fences->len; i++) {
        HaFenceDevice *device = config->fences->pdata[i];
        if (!names(device, node) || ha_power_is_sbd(device))
            continue;
        gint index = ha_power_is_bmc(device) ? (gint)bmcs++ : -1;
        g_ptr_array_insert(devices, ha_power_is_kdump(device) ? 0 : index, device); /* a reset would end the dump */
    }
    return devices;
}

gboolean ha_power_is_combined(const HaConfig *config, const char *node, const char *one, const char *other)
{
    g_autoptr(GPtrArray) levels = ha_fence_levels_of(config->fence_levels, node);
    for (guint i = 0; i < levels->len; i++) {
        const HaFenceLevel *level = levels->pdata[i];
        if (!ha_strings_find(level->devices, one) != !ha_strings_find(level->devices, other))
            return FALSE;
    }
    return levels->len > 0;
}

static guint32 timeout_of(const HaConfig *config, const HaFenceDevice *device)
{
    return device->timeout_s ? device->timeout_s : config->fencing_timeout_s;
}

guint32 ha_power_device_s(const HaConfig *config, const HaFenceDevice *device)
{
    return device->delay_s + timeout_of(config, device);
}

static const HaFenceDevice *disk_of(const HaConfig *config, const char *node)
{
    for (guint i = 0; i < config->fences->len; i++) {
        const HaFenceDevice *device = config->fences->pdata[i];
        if (is_disk(device) && names(device, node) && device->state != HA_FENCE_DISABLED)
            return device;
    }
    return NULL;
}

/* A resource named "watchdog" limits the wait to the hosts that it lists. */
static gboolean waits_for(const HaConfig *config, const char *node)
{
    const HaFenceDevice *limit = ha_sorted_find(config->fences, HA_SBD_WATCHDOG_ID);
    return config->watchdog_wait_s != 0 && (!limit || names(limit, node));
}

/* ---- faults ---- */

static guint32 wait_of(const HaConfig *config, const HaSbd *sbd)
{
    return config->watchdog_wait_s > 0 ? (guint32)config->watchdog_wait_s : 2 * sbd->timeout_s;
}

static HaPowerFault fault_of_running(const HaConfig *config, gboolean waits, gboolean writes, const HaSbd *sbd)
{
    if ((waits || writes) && !sbd->watchdog)
        return HA_POWER_FAULT_NO_WATCHDOG;
    if (waits && sbd->disk)
        return HA_POWER_FAULT_DISK_AND_WAIT;
    if (writes && !sbd->disk)
        return HA_POWER_FAULT_NO_DISK;
    if (!sbd->disk && sbd->ring.two_node)
        return HA_POWER_FAULT_TWO_NODE;
    if (!sbd->disk && sbd->ring.sync_ms / 1000 > sbd->timeout_s)
        return HA_POWER_FAULT_DISTRUSTED;
    if (waits && wait_of(config, sbd) <= ha_sbd_reset_s(&sbd->ring, sbd->timeout_s))
        return HA_POWER_FAULT_SHORT_WAIT;
    if (!waits && !writes)
        return HA_POWER_FAULT_UNUSED;
    if (!sbd->enabled)
        return HA_POWER_FAULT_NOT_ENABLED;
    return waits && config->watchdog_wait_s < 0 ? HA_POWER_FAULT_AUTOMATIC_WAIT : HA_POWER_FAULT_NONE;
}

HaPowerFault ha_power_fault(const HaConfig *config, const char *node, const HaSbd *sbd)
{
    gboolean waits = waits_for(config, node), writes = disk_of(config, node) != NULL;
    if (sbd->runs && (waits || writes) && sbd->node && g_ascii_strcasecmp(sbd->node, node) != 0)
        return HA_POWER_FAULT_OTHER_NAME;
    if (sbd->runs)
        return fault_of_running(config, waits, writes, sbd);
    if (waits || writes)
        return HA_POWER_FAULT_NOT_RUNNING;
    return sbd->enabled ? HA_POWER_FAULT_STARTS_UNASKED : HA_POWER_FAULT_NONE;
}

/* ---- what Pacemaker would try, and for how long ---- */

typedef struct {
    const HaConfig *config;
    const char *node;
    guint32 wait_s, msgwait_s; /* of the watchdog, and of the disk */
    guint32 spent_s;           /* on the devices so far */
    gboolean any;              /* there was a device at all */
    gboolean last;             /* no level follows: Pacemaker skips the watchdog in any other */
} Attempt;

/* Before 2.1.8 Pacemaker adds up the devices of the levels only, and a lost host's watchdog is none of them.
 * Source: get_op_total_timeout(). */
static guint32 allowed_s(const Attempt *attempt)
{
    const HaConfig *config = attempt->config;
    guint32 sum_s = 0;
    g_autoptr(GPtrArray) levels = ha_fence_levels_of(config->fence_levels, attempt->node);
    for (guint i = 0; i < levels->len; i++) {
        const HaFenceLevel *level = levels->pdata[i];
        for (guint j = 0; j < level->devices->len; j++) {
            const HaFenceDevice *device = ha_sorted_find(config->fences, level->devices->pdata[j]);
            if (device && !ha_power_is_sbd(device) && device->state != HA_FENCE_DISABLED)
                sum_s += ha_power_device_s(config, device);
        }
    }
    if (config->times_watchdog)
        sum_s += attempt->wait_s;
    return (sum_s ? sum_s : config->fencing_timeout_s) * 6 / 5;
}

/* The watchdog's turn has to come while the query for devices is still open. */
static HaPowerWay try_watchdog(Attempt *attempt)
{
    gboolean reached = attempt->spent_s < attempt->config->fencing_timeout_s * 6 / 5;
    attempt->spent_s += attempt->wait_s;
    return reached && attempt->spent_s < allowed_s(attempt) ? HA_POWER_BY_WATCHDOG : HA_POWER_TIMEOUT;
}

/* Returns: how @id fences the host; HA_POWER_ONLY_BMC if it fails, and Pacemaker goes on. */
static HaPowerWay try_device(Attempt *attempt, const char *id)
{
    const HaFenceDevice *device = ha_sorted_find(attempt->config->fences, id);
    if (g_str_equal(id, HA_SBD_WATCHDOG_ID))
        return attempt->last && waits_for(attempt->config, attempt->node) ? try_watchdog(attempt) : HA_POWER_ONLY_BMC;
    if (!device || !names(device, attempt->node) || device->state == HA_FENCE_DISABLED)
        return HA_POWER_ONLY_BMC;
    if (ha_fence_agent_needs_keys(device->agent) && !attempt->config->unfencing)
        return HA_POWER_UNSAFE;
    attempt->any |= ha_power_is_bmc(device);
    attempt->spent_s += device->delay_s;
    if (is_disk(device) && works(device, attempt->node)) {
        attempt->spent_s += attempt->msgwait_s;
        return timeout_of(attempt->config, device) > attempt->msgwait_s ? HA_POWER_BY_DISK : HA_POWER_TIMEOUT;
    }
    if (works(device, attempt->node) && !ha_power_is_bmc(device) && !ha_power_is_sbd(device))
        return HA_POWER_BY_DEVICE;
    attempt->spent_s += timeout_of(attempt->config, device);
    return HA_POWER_ONLY_BMC;
}

/* All devices of a level have to succeed. */
static HaPowerWay try_level(Attempt *attempt, const HaFenceLevel *level)
{
    HaPowerWay way = HA_POWER_ONLY_BMC;
    for (guint i = 0; i < level->devices->len; i++) {
        way = try_device(attempt, level->devices->pdata[i]);
        if (!ha_power_recovers(way))
            break;
    }
    return way;
}

/* Returns: HA_POWER_UNKNOWN if the host has no levels. */
static HaPowerWay try_levels(Attempt *attempt)
{
    g_autoptr(GPtrArray) levels = ha_fence_levels_of(attempt->config->fence_levels, attempt->node);
    HaPowerWay way = HA_POWER_UNKNOWN;
    for (guint i = 0; i < levels->len; i++) {
        const HaFenceLevel *level = levels->pdata[i], *last = levels->pdata[levels->len - 1];
        if (level->index < 1 || level->index > LEVEL_MAX)
            continue;
        attempt->last = level->index == last->index;
        way = try_level(attempt, level);
        if (way != HA_POWER_ONLY_BMC)
            break;
    }
    return way;
}

/* The counterpart of allowed_s(). */
guint ha_power_padding(const HaConfig *config, const GPtrArray *devices)
{
    guint32 least_s = G_MAXUINT32; /* the others may be disabled */
    guint times = 0;
    for (guint i = 0; i < devices->len; i++)
        least_s = MIN(least_s, MAX(ha_power_device_s(config, devices->pdata[i]), 1));
    while (devices->len && times * least_s * 6 / 5 + least_s / 5 < (guint32)config->watchdog_wait_s + PADDING_MARGIN_S)
        times++;
    return times;
}

/* Pacemaker takes the devices in an order of its own, so the worst one counts. It waits for the watchdog only if no
 * device names the host. */
static HaPowerWay try_without_levels(Attempt *attempt)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(attempt->config, attempt->node);
    const HaFenceDevice *disk = disk_of(attempt->config, attempt->node);
    if (disk)
        g_ptr_array_add(devices, (gpointer)disk);
    attempt->last = TRUE;
    if (devices->len == 0)
        return try_device(attempt, HA_SBD_WATCHDOG_ID);
    HaPowerWay way = HA_POWER_ONLY_BMC;
    for (guint i = 0; i < devices->len && way == HA_POWER_ONLY_BMC; i++)
        way = try_device(attempt, ((const HaFenceDevice *)devices->pdata[i])->name);
    return way;
}

static HaPowerWay try_all(Attempt *attempt)
{
    const HaConfig *config = attempt->config;
    if (!config->stonith_enabled)
        return HA_POWER_NO_DEVICE;
    HaPowerWay way = try_levels(attempt);
    if (way == HA_POWER_UNKNOWN)
        way = try_without_levels(attempt);
    if (way != HA_POWER_ONLY_BMC)
        return way;
    if (waits_for(config, attempt->node) || works(disk_of(config, attempt->node), attempt->node))
        return HA_POWER_NO_LEVELS;
    return attempt->any ? HA_POWER_ONLY_BMC : HA_POWER_NO_DEVICE;
}

gboolean ha_power_self_fences(const HaConfig *config, const char *node)
{
    Attempt attempt = {.config = config, .node = node, .wait_s = (guint32)MAX(config->watchdog_wait_s, 0)};
    if (waits_for(config, node) && (!config->has_watchdog || disk_of(config, node)))
        return FALSE;
    HaPowerWay way = try_all(&attempt);
    return way == HA_POWER_BY_WATCHDOG || way == HA_POWER_BY_DISK;
}

/* Without concurrent-fencing, the hosts of a dark site are fenced one after another, and no VM starts before the last.
 * Pacemaker 3 has it on by default. */
static guint32 fencings_in_a_row(const HaConfig *config, const HaConfigNode *node)
{
    const char *set = ha_config_find_setting(config->properties, "concurrent-fencing");
    const char *version = ha_config_find_setting(config->properties, "dc-version");
    gboolean concurrent = version && g_ascii_strtoull(version, NULL, 10) >= 3;
    guint32 n = 0;
    if (set)
        ha_typed_yes(set, &concurrent);
    for (guint i = 0; !concurrent && node && node->site && i < config->nodes->len; i++)
        n += g_strcmp0(((const HaConfigNode *)config->nodes->pdata[i])->site, node->site) == 0;
    return MAX(n, 1);
}

/* The agent's run time on the slowest host. Without a host list Pacemaker runs it once more, to get that list. */
static guint32 agent_s(const HaView *view, const HaFenceDevice *device)
{
    gint64 slowest_ms = 0;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        const HaFact *login = report ? ha_facts_find(report->facts, "fence-login", device->name) : NULL;
        if (login && !login->text)
            slowest_ms = MAX(slowest_ms, login->value);
    }
    return (guint32)(slowest_ms / 1000) * (device->asks ? 2 : 1);
}

HaPower ha_power_recovery(const HaView *view, const char *node)
{
    const HaConfig *config = view->config;
    const HaConfigNode *known = ha_config_find_node(config, node);
    const HaViewReport *last = ha_view_last_report(view, node);
    HaSbd sbd = {0};
    gboolean told = last && ha_sbd_read(last->report->facts, &sbd);
    HaPowerFault fault = told ? ha_power_fault(config, node, &sbd) : HA_POWER_FAULT_NONE;
    if (fault != HA_POWER_FAULT_NONE && fault <= HA_POWER_FAULT_UNSAFE_LAST)
        return (HaPower){HA_POWER_UNSAFE, 0};
    Attempt attempt = {config, node, wait_of(config, &sbd), ha_sbd_times(&sbd.ring, TRUE, sbd.timeout_s).wait_s};
    HaPowerWay way = try_all(&attempt);
    if (!ha_power_recovers(way))
        return (HaPower){way, 0};
    if (known && known->state == HA_NODE_ONLINE && !ha_votes_spare(view, node))
        return (HaPower){HA_POWER_NO_QUORUM, 0};
    if (!told)
        return (HaPower){way == HA_POWER_BY_DEVICE ? way : HA_POWER_UNKNOWN, 0};
    if (way == HA_POWER_BY_DISK)
        attempt.spent_s += agent_s(view, disk_of(config, node));
    /* Pacemaker applies priority-fencing-delay only if the hosts that are left are no majority. */
    guint32 delay_s = config->nodes->len == 2 ? config->priority_delay_s : 0;
    guint32 fencing_s = attempt.spent_s * fencings_in_a_row(config, known);
    return (HaPower){way, (ha_sbd_detect_ms(&sbd.ring) + 999) / 1000 + PACEMAKER_S + fencing_s + delay_s};
}

/* ---- words ---- */

gboolean ha_power_recovers(HaPowerWay way)
{
    return way == HA_POWER_BY_DEVICE || way == HA_POWER_BY_WATCHDOG || way == HA_POWER_BY_DISK;
}

static const struct {
    const char *word, *text;
} ways[HA_POWER_WAYS] = {
    [HA_POWER_UNKNOWN] = {"unknown", NULL},
    [HA_POWER_BY_DEVICE] = {"device", "plus the fence device's response time, if that device has power of its own"},
    [HA_POWER_BY_WATCHDOG] = {"watchdog", "watchdog"},
    [HA_POWER_BY_DISK] = {"disk", "watchdog with a disk"},
    [HA_POWER_ONLY_BMC] = {"only-bmc", "a BMC loses its power together with its host"},
    [HA_POWER_NO_DEVICE] = {"no-device", "there is no working fence device"},
    [HA_POWER_NO_LEVELS] = {"no-levels", "no fencing level falls back to the watchdog"},
    [HA_POWER_TIMEOUT] = {"timeout", "Pacemaker's fencing timeout is shorter than the wait for the watchdog"},
    [HA_POWER_NO_QUORUM] = {"no-quorum", "the remaining hosts would have no quorum"},
    [HA_POWER_UNSAFE] = {"unsafe", "fencing is misconfigured"},
};

const char *ha_power_word(HaPowerWay way)
{
    g_assert(way < HA_POWER_WAYS);
    return ways[way].word;
}

char *ha_power_text(HaPower power)
{
    g_assert(power.way > HA_POWER_UNKNOWN && power.way < HA_POWER_WAYS);
    const char *text = ways[power.way].text;
    if (power.way == HA_POWER_UNSAFE)
        return g_strdup_printf("VMs are not recovered safely: %s", text);
    if (!ha_power_recovers(power.way))
        return g_strdup_printf("VMs wait for an administrator: %s", text);
    if (!power.recovery_s)
        return g_strdup("VMs restart elsewhere, if the fence device has power of its own");
    return g_strdup_printf(
        "VMs begin to start elsewhere within %u s (%s), or later if the hosts are overloaded", power.recovery_s, text);
}

HaRemedy ha_power_remedy(HaPowerWay way)
{
    if (ha_power_recovers(way))
        return ha_remedy("nothing to do (VMs may also wait for the lost host's image locks)");
    if (way == HA_POWER_NO_QUORUM)
        return ha_remedy("bring the other hosts back, or add a third vote with `hactl quorum server add ADDRESS`");
    return ha_remedy("run `hactl fence watchdog enable --dry-run` to see what watchdog fencing needs");
}

static void group_free(gpointer data)
{
    HaPowerGroup *group = data;
    g_string_free(group->hosts, TRUE);
    g_free(group);
}

GPtrArray *ha_power_groups_new(void)
{
    return g_ptr_array_new_with_free_func(group_free);
}

void ha_power_groups_add(GPtrArray *groups, const char *node, HaPower power)
{
    if (power.way == HA_POWER_UNKNOWN)
        return;
    for (guint i = 0; i < groups->len; i++) {
        HaPowerGroup *group = groups->pdata[i];
        if (group->power.way == power.way && group->power.recovery_s == power.recovery_s) {
            g_string_append_printf(group->hosts, ", %s", node);
            return;
        }
    }
    HaPowerGroup *group = g_new0(HaPowerGroup, 1);
    *group = (HaPowerGroup){power, g_string_new(node)};
    g_ptr_array_add(groups, group);
}
