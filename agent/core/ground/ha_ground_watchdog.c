/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Pacemaker takes it on trust that sbd resets a lost host in time. Each host's sbd has to match what the CIB assumes.
 */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/fencing/ha_power.h"

#define ENABLE "`hactl fence watchdog enable`"
#define DISABLE "`hactl fence watchdog disable`"
#define TWICE "so its VMs can run twice"

static char *text_of(HaPowerFault fault, const HaConfig *config, const HaSbd *sbd)
{
    switch (fault) {
    case HA_POWER_FAULT_NOT_RUNNING:
        return g_strdup("sbd is not running, but Pacemaker relies on it to reset the host, " TWICE);
    case HA_POWER_FAULT_NO_WATCHDOG:
        return g_strdup("sbd runs without a watchdog device: nothing resets the host if it hangs, " TWICE);
    case HA_POWER_FAULT_OTHER_NAME:
        return g_strdup_printf("sbd looks for the host under the name %s, which is not its name in the cluster, and "
                               "may never reset it, " TWICE,
            sbd->node);
    case HA_POWER_FAULT_DISK_AND_WAIT:
        return g_strdup("stonith-watchdog-timeout is set although sbd has a disk: if the host is cut off but still "
                        "reads the disk, it keeps running while the others assume that it was reset, " TWICE);
    case HA_POWER_FAULT_NO_DISK:
        return g_strdup("a fence_sbd device fences the host, but its sbd reads no disk, " TWICE);
    case HA_POWER_FAULT_TWO_NODE:
        return g_strdup("sbd has neither a disk nor a third vote, so this host resets itself when the other one fails");
    case HA_POWER_FAULT_DISTRUSTED:
        return g_strdup_printf("the quorum device's sync_timeout (%u s) exceeds the watchdog timeout (%u s), so sbd "
                               "distrusts the quorum and can reset a healthy host",
            sbd->ring.sync_ms / 1000, sbd->timeout_s);
    case HA_POWER_FAULT_SHORT_WAIT:
        return g_strdup_printf(
            "the host can need %u s to reset itself, and stonith-watchdog-timeout is not longer, " TWICE,
            ha_sbd_reset_s(&sbd->ring, sbd->timeout_s));
    case HA_POWER_FAULT_NOT_ENABLED:
        return g_strdup("sbd is running but not enabled, so it will be missing after the next boot");
    case HA_POWER_FAULT_AUTOMATIC_WAIT:
        return g_strdup_printf("stonith-watchdog-timeout is negative (%d), so the wait depends on the settings of "
                               "whichever host fences, and can be too short for this one",
            config->watchdog_wait_s);
    case HA_POWER_FAULT_UNUSED:
        return g_strdup("sbd is running and can reset the host, but Pacemaker does not use it for fencing");
    case HA_POWER_FAULT_STARTS_UNASKED:
        return g_strdup("sbd is enabled but was not set up: at the next boot it either arms a watchdog or keeps "
                        "Pacemaker from starting");
    case HA_POWER_FAULT_NONE:
        break;
    }
    g_assert_not_reached();
}

static HaRemedy remedy_of(HaPowerFault fault)
{
    if (fault == HA_POWER_FAULT_TWO_NODE)
        return ha_remedy(
            "keep both hosts running, and follow \"Two hosts without a disk\" in watchdog.md of the manual");
    if (fault == HA_POWER_FAULT_UNUSED || fault == HA_POWER_FAULT_STARTS_UNASKED)
        return ha_remedy("complete the setup with " ENABLE ", or turn sbd off with " DISABLE);
    return ha_remedy("run " ENABLE ", which corrects the settings on all hosts");
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    HaSbd sbd;
    if (!ha_sbd_read(host->facts, &sbd))
        return;
    HaPowerFault fault = ha_power_fault(view->config, host->node, &sbd);
    guint32 needed_s = ha_sbd_timeout_for_vms(view->config->vms->len, sbd.disk != NULL);
    if (fault != HA_POWER_FAULT_NONE) {
        g_autofree char *text = text_of(fault, view->config, &sbd);
        ha_finding_add(concerns, self->id, fault <= HA_POWER_FAULT_UNSAFE_LAST ? HA_FINDING_ERROR : HA_FINDING_WARNING,
            host->node, remedy_of(fault), "%s", text);
    } else if (sbd.runs && sbd.timeout_s < needed_s) {
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, host->node, remedy_of(fault),
            "the watchdog timeout is %u s, but this many VMs need %u s: sbd can reset the host while Pacemaker is "
            "busy with a cold start or a large failover",
            sbd.timeout_s, needed_s);
    } else if (g_strcmp0(sbd.watchdog, HA_SBD_SOFTDOG) == 0) {
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, host->node,
            ha_remedy("enable a hardware watchdog in the host's firmware, then run " ENABLE),
            "sbd uses the kernel's software watchdog, which cannot reset the host if the kernel itself hangs");
    }
}

const HaGround ha_ground_watchdog = {.id = "watchdog", .judge_host = judge_host};
