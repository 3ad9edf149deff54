/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_watchdog_plan.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/core/fencing/ha_power.h"
#include "agent/io/cib/io_cib_watchdog.h"

#include <string.h>

#define BEFORE_WAIT_MAX_S 600u

G_GNUC_PRINTF(2, 3) static gboolean refuse(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(CLI_ERROR, CLI_EXIT_REFUSED, format, args));
    va_end(args);
    return FALSE;
}

static const CliWatchdogHost *host_at(const CliWatchdogInput *input, guint i)
{
    return input->hosts->pdata[i];
}

/* ---- refusals ---- */

gboolean cli_watchdog_check_devices(const HaConfig *config, GError **error)
{
    for (guint i = 0; i < config->fences->len; i++) {
        const HaFenceDevice *device = config->fences->pdata[i];
        gboolean own = g_str_equal(device->name, IO_CIB_WATCHDOG_DEVICE);
        if (ha_power_is_sbd(device) == own)
            continue;
        const char *why =
            own ? "has the name that this command needs" : "uses sbd, and this command does not manage it";
        if (g_str_has_prefix(device->name, HA_FENCE_PREFIX))
            return refuse(error, "fence device %s %s; remove it first with 'hactl fence remove %s --force'",
                device->name, why, device->name + strlen(HA_FENCE_PREFIX));
        return refuse(error, "fence device %s %s; remove it first, for example with 'pcs stonith delete %s'",
            device->name, why, device->name);
    }
    return TRUE;
}

gboolean cli_watchdog_check_restarts(const GPtrArray *hosts, const HaRing *ring, GError **error)
{
    for (guint i = 0; ring->two_node && i < hosts->len; i++) {
        const CliWatchdogHost *host = hosts->pdata[i];
        if (host->runs && !host->settings.disk)
            return refuse(error,
                "sbd on %s has neither a disk nor a third vote, and would reset that host as soon as the other one "
                "restarts corosync; follow \"Two hosts without a disk\" in " HACTL_DOC_DIR "/watchdog.md",
                host->node);
    }
    return TRUE;
}

static gboolean check_hosts(const CliWatchdogInput *input, GError **error)
{
    if (!cli_watchdog_check_restarts(input->hosts, &input->ring, error))
        return FALSE;
    for (guint i = 0; i < input->hosts->len; i++)
        if (host_at(input, i)->obstacle)
            return refuse(error, "%s: %s", host_at(input, i)->node, host_at(input, i)->obstacle);
    return TRUE;
}

static gboolean has_bmc(const HaConfig *config, const char *node)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        if (ha_power_is_bmc(device) && !ha_power_is_kdump(device) && device->state != HA_FENCE_DISABLED)
            return TRUE;
    }
    return FALSE;
}

/* A BMC is tried first, and powers off a host whose kernel hangs. A host that already runs sbd was accepted before. */
static gboolean check_softdog(const CliWatchdogInput *input, GError **error)
{
    for (guint i = 0; !input->allow_softdog && i < input->hosts->len; i++) {
        const CliWatchdogHost *host = host_at(input, i);
        if (host->softdog && !host->runs && !has_bmc(input->config, host->node))
            return refuse(error,
                "%s has neither a hardware watchdog nor a BMC as a fence device, so its VMs could run twice after its "
                "kernel has hung; enable the watchdog in its firmware, add its BMC with 'hactl fence add', or accept "
                "that risk with --allow-softdog",
                host->node);
    }
    return TRUE;
}

static gboolean check_without_disk(const CliWatchdogInput *input, GError **error)
{
    if (input->hosts->len < 3 && !input->ring.sync_ms)
        return refuse(error, "with two hosts and no disk, the surviving host would reset itself too; add a third vote "
                             "with 'hactl quorum server add ADDRESS', or use --disk DEVICE");
    if (input->links < 2 && !input->force && !input->config->watchdog_wait_s)
        return refuse(error, "without a disk every host resets itself when it loses quorum, and corosync has only one "
                             "link, so one switch reboot would reset all hosts; use --disk DEVICE, add a second link "
                             "to corosync.conf, or use --force if the link is a bond over two switches");
    return TRUE;
}

static gboolean is_member(const CliWatchdogInput *input, const char *name)
{
    for (guint i = 0; i < input->hosts->len; i++)
        if (g_ascii_strcasecmp(host_at(input, i)->node, name) == 0)
            return TRUE;
    return FALSE;
}

static gboolean disk_in_use(const CliWatchdogInput *input)
{
    for (guint i = 0; i < input->hosts->len; i++)
        if (host_at(input, i)->runs && host_at(input, i)->settings.disk)
            return TRUE;
    return FALSE;
}

/* A disk that this cluster uses may have the slots of hosts that have left it. */
static gboolean check_slots(const CliWatchdogInput *input, const CliWatchdogHost *host, GError **error)
{
    for (guint i = 0; host->slots && host->slots[i] && !disk_in_use(input); i++)
        if (!is_member(input, host->slots[i]))
            return refuse(error,
                "%s is an sbd disk with a slot for %s, which is not a host of this cluster; choose "
                "another disk, or overwrite its first 4 MiB with zeros if no cluster uses it",
                input->disk, host->slots[i]);
    return TRUE;
}

static gboolean check_disk(const CliWatchdogInput *input, GError **error)
{
    const CliWatchdogHost *first = host_at(input, 0);
    for (guint i = 0; i < input->hosts->len; i++) {
        const CliWatchdogHost *host = host_at(input, i);
        if (host->runs && host->settings.disk && !g_str_equal(host->settings.disk, input->disk))
            return refuse(error, "sbd on %s is using another disk, %s; run 'hactl fence watchdog disable' first",
                host->node, host->settings.disk);
        if (host->disk == CLI_DISK_UNUSABLE || host->disk == CLI_DISK_NONE)
            return refuse(error, "%s cannot use %s: %s; every host needs the disk under the same name", host->node,
                input->disk, host->disk_text ? host->disk_text : "no reason given");
        if (host->disk == CLI_DISK_DATA && (host->installed || first->disk != CLI_DISK_SBD))
            return refuse(error,
                "%s is not empty, as read on %s, and hactl does not overwrite data; choose another "
                "disk, or overwrite its first 4 MiB with zeros if nothing uses it",
                input->disk, host->node);
        if (host->disk != CLI_DISK_DATA && (host->disk != first->disk || g_strcmp0(host->disk_text, first->disk_text)))
            return refuse(error, "%s is not the same disk on %s and on %s; give a LUN that all hosts share",
                input->disk, first->node, host->node);
    }
    return check_slots(input, first, error);
}

/* ---- the plan ---- */

/* Running the command again keeps a longer timeout that the admin chose. */
static guint32 timeout_of(const CliWatchdogInput *input)
{
    guint32 least =
        MAX(ha_sbd_timeout_min(&input->ring), ha_sbd_timeout_for_vms(input->config->vms->len, input->disk != NULL));
    if (input->timeout_s)
        return input->timeout_s;
    for (guint i = 0; i < input->hosts->len; i++) {
        const CliWatchdogHost *host = host_at(input, i);
        guint32 timeout_s = input->disk ? host->disk_timeout_s : host->settings.timeout_s;
        if ((host->current || (host->runs && input->disk)) && g_strcmp0(host->settings.disk, input->disk) == 0 &&
            timeout_s >= least)
            return timeout_s;
    }
    return MAX(least, ha_sbd_timeout_recommended(&input->ring, input->disk != NULL));
}

/* The longest that any host's other devices take before the wait begins. */
static guint32 before_wait_s(const CliWatchdogInput *input)
{
    guint32 longest_s = 0;
    for (guint i = 0; i < input->hosts->len; i++) {
        g_autoptr(GPtrArray) devices = ha_power_devices(input->config, host_at(input, i)->node);
        guint32 sum_s = 0;
        for (guint j = 0; j < devices->len; j++) {
            const HaFenceDevice *device = devices->pdata[j];
            sum_s += device->delay_s + MAX(device->timeout_s, input->bmc_timeout_s);
        }
        longest_s = MAX(longest_s, sum_s);
    }
    return MIN(longest_s, BEFORE_WAIT_MAX_S) + (input->ring.two_node ? input->config->priority_delay_s : 0);
}

gboolean cli_watchdog_plan(const CliWatchdogInput *input, CliWatchdogPlan *ret_plan, GError **error)
{
    const CliWatchdogHost *first = host_at(input, 0);
    guint32 timeout_s = timeout_of(input), least = ha_sbd_timeout_min(&input->ring);
    if (!check_hosts(input, error) || !check_softdog(input, error) ||
        !cli_watchdog_check_devices(input->config, error) ||
        !(input->disk ? check_disk(input, error) : check_without_disk(input, error)))
        return FALSE;
    if (least > HA_SBD_TIMEOUT_MAX_S)
        return refuse(error,
            "corosync's timeouts would need a watchdog timeout of %u s, and the limit is %u s; lower "
            "token and the quorum device's sync_timeout in corosync.conf",
            least, HA_SBD_TIMEOUT_MAX_S);
    if (timeout_s < least || timeout_s > HA_SBD_TIMEOUT_MAX_S)
        return refuse(error, "a watchdog timeout of %u s does not suit corosync's timeouts; choose %u s to %u s",
            timeout_s, least, HA_SBD_TIMEOUT_MAX_S);
    HaSbdTimes times = ha_sbd_times(&input->ring, input->disk != NULL, timeout_s);
    times.delay_s += before_wait_s(input);
    gboolean formats = input->disk && (first->disk_timeout_s != timeout_s || first->disk_wait_s != times.wait_s);
    if (formats && disk_in_use(input))
        return refuse(error,
            "the disk needs a new header (timeout %u s, msgwait %u s), which cannot be written while "
            "sbd uses it; run 'hactl fence watchdog disable' first",
            timeout_s, times.wait_s);
    *ret_plan = (CliWatchdogPlan){times, {timeout_s, times.delay_s, (char *)input->disk}, formats};
    return TRUE;
}

gboolean cli_watchdog_plan_restarts(const CliWatchdogPlan *plan, const CliWatchdogHost *host)
{
    return !host->current || host->settings.timeout_s != plan->settings.timeout_s ||
           host->settings.delay_s < plan->settings.delay_s || g_strcmp0(host->settings.disk, plan->settings.disk) != 0;
}

/* ---- shown ---- */

G_GNUC_PRINTF(3, 4) static void item(GString *out, guint width, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *wrapped = cli_format_wrap(text, 4, 4, width);
    g_string_append_printf(out, "  - %s\n", wrapped);
}

static void show_costs(const CliWatchdogInput *input, const CliWatchdogPlan *plan, guint width, GString *out)
{
    g_string_append(out, "\nWhat this costs\n");
    if (input->disk) {
        item(out, width,
            "A host resets itself, with its VMs, if it loses both quorum and the disk for %u s. Keep the disk off the "
            "switch of the cluster network, and its path failover below that time.",
            plan->times.timeout_s);
        item(out, width, "A host cannot start Pacemaker while it cannot read the disk.");
    } else {
        item(out, width,
            "A host resets itself, with its VMs, if it loses quorum for about %u s. An outage of the whole cluster "
            "network, such as a switch reboot, therefore resets every host. So does losing half of the votes.",
            plan->times.timeout_s);
        item(out, width, "'hactl disarm' is refused, because it cannot stop the watchdog.");
    }
    item(out, width, "After each boot a host waits %u s before it starts Pacemaker.", plan->times.delay_s);
    for (guint i = 0; i < input->hosts->len; i++)
        if (host_at(input, i)->softdog)
            item(out, width,
                "%s has no hardware watchdog. The software watchdog cannot reset a kernel that hangs with interrupts "
                "off, and if such a host resumes later, its VMs run twice.",
                host_at(input, i)->node);
}

void cli_watchdog_plan_show(const CliWatchdogInput *input, const CliWatchdogPlan *plan, guint width, GString *out)
{
    g_string_append_printf(out, "Plan: watchdog fencing %s%s\n", input->disk ? "with the disk " : "without a disk",
        input->disk ? input->disk : "");
    for (guint i = 0; i < input->hosts->len; i++) {
        const CliWatchdogHost *host = host_at(input, i);
        item(out, width, "%s: %s; %s%s", host->node, host->watchdog, host->installed ? "" : "install sbd, ",
            cli_watchdog_plan_restarts(plan, host) ? "drain, restart corosync and Pacemaker, undrain" : "no change");
    }
    if (plan->formats)
        item(out, width, "Write an sbd header to the disk.");
    item(out, width, "The watchdog timeout is %u s, and the other hosts wait %u s for a lost host to reset.",
        plan->times.timeout_s, plan->times.wait_s);
    if (before_wait_s(input) >= input->bmc_timeout_s)
        item(out, width, "A host's BMC and other fence devices are tried first, for up to %u s each.",
            input->bmc_timeout_s);
    if (!input->config->stonith_enabled)
        item(out, width, "Fencing, which is disabled now, is enabled in the last step.");
    show_costs(input, plan, width, out);
}
