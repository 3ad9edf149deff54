/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of fencing: is every host covered, do the devices answer, who can read their passwords. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/ha_fence.h"
#include "agent/core/util/ha_sorted.h"

#define TEST_AGE_MAX_S (180 * 86400)

static void gap(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; facts->config && i < facts->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)facts->config->nodes->pdata[i])->node;
        HaFenceGap gap = ha_fence_gap_of(facts->config, node);
        if (gap != HA_FENCE_GAP_NONE)
            chk_find(report, node, ha_fence_remedy(facts->config, node), "%s", ha_fence_gap_text(gap));
    }
}

/* Pacemaker's own answer, which counts where a device is asked whom it can fence. */
static void no_target(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->fence_targets->len; i++) {
        const ChkProbe *target = facts->fence_targets->pdata[i];
        if (target->answer == CHK_BAD && facts->config &&
            ha_fence_gap_of(facts->config, target->name) == HA_FENCE_GAP_NONE)
            chk_find(report, target->name, ha_remedy("check `stonith_admin --list {}` and `hactl fence list`"),
                "Pacemaker finds no device that can fence the host%s%s", target->text ? ": " : "",
                target->text ? target->text : "");
    }
}

static void silent(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->fence_devices->len; i++) {
        const ChkProbe *device = facts->fence_devices->pdata[i];
        if (device->answer == CHK_BAD)
            chk_find(report, device->name,
                ha_remedy("check the device's address, user name, password and network, then run `crm_resource --cleanup -r {}`"),
                "the device does not respond to %s: %s", facts->node, device->text ? device->text : "no reason given");
    }
}

static void unchecked(const ChkFacts *facts, ChkReport *report)
{
    const GPtrArray *const lists[] = {facts->fence_devices, facts->fence_targets};
    for (gsize i = 0; i < G_N_ELEMENTS(lists); i++)
        for (guint j = 0; j < lists[i]->len; j++) {
            const ChkProbe *probe = lists[i]->pdata[j];
            if (probe->answer == CHK_UNKNOWN && probe->text)
                chk_find(report, probe->name, ha_remedy("check this host's load and `crm_mon -1`, then run `hactl fence check`"),
                    "Pacemaker on %s could not be queried: %s", facts->node, probe->text);
        }
}

static void monitored(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; facts->config && i < facts->config->fences->len; i++) {
        const HaFenceDevice *device = facts->config->fences->pdata[i];
        if (device->state == HA_FENCE_FAILED)
            chk_find(report, device->name, ha_remedy("repair the device, then run `crm_resource --cleanup -r {}`"),
                "the device's monitor operation failed on %s%s%s", device->node ? device->node : "every host", device->reason ? ": " : "",
                device->reason ? device->reason : "");
    }
}

static void in_cib(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->clear_passwords->len; i++) {
        const ChkItem *item = facts->clear_passwords->pdata[i];
        HaRemedy fix = item->value ? ha_remedy("put the password in a file that only root can read, on every host, and use %s to "
                                               "print it (see " HACTL_DOC_DIR "/failover.md)", item->value)
                                   : ha_remedy("keep the haclient group empty");
        chk_find(report, item->name, fix,
            "the password is stored in the CIB, where the haclient group can read it, and in every backup of the CIB");
    }
}

static void readers(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; facts->clear_passwords->len && i < facts->haclient->len; i++) {
        const char *user = facts->haclient->pdata[i];
        chk_find(report, user,
            ha_remedy("remove the user from the group with `gpasswd --delete {} haclient`, or remove the passwords from the CIB"),
            "the user is in the haclient group and can read the passwords of the fence devices");
    }
}

static void files(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->secrets->len; i++) {
        const ChkSecret *secret = facts->secrets->pdata[i];
        if (secret->hangs)
            chk_find(report, secret->path, ha_remedy("keep the file on each host's own disk, so that fencing does not depend on the storage"),
                "the file's storage does not respond on %s", facts->node);
        else if (!secret->there)
            chk_find(report, secret->path, ha_remedy("copy the file from a host that has it (owner root, mode 600)"),
                "the configuration refers to this file, but it is missing on %s", facts->node);
        else if (secret->mode & 077)
            chk_find(report, secret->path, ha_remedy("run `chmod 600 {}`"), "the file has mode %03o, so users other than its owner can read it",
                secret->mode);
        else if (secret->uid != 0)
            chk_find(report, secret->path, ha_remedy("run `chown root {}`"), "the file is owned by user ID %u, not by root", secret->uid);
    }
}

/* Only two hosts without a quorum device fence each other: everywhere else one side at most may fence at all. */
static void delayed(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0;
         facts->cmap->len && !chk_item_number(facts->cmap, "quorum.two_node") && i < facts->fence_delays->len; i++) {
        const ChkItem *item = facts->fence_delays->pdata[i];
        g_auto(GStrv) words = g_strsplit(item->name, " ", 2); /* device, parameter */
        chk_find(report, words[0], ha_remedy("run `crm_resource --resource {} --delete-parameter %s`", words[1]),
            "%s=%s delays the recovery of a failed host's VMs, although quorum already decides which side fences",
            words[1], item->value);
    }
}

/* priority-fencing-delay decides nothing while the VMs of both hosts weigh the same. */
static void tie(const ChkFacts *facts, ChkReport *report)
{
    const HaConfig *config = facts->config;
    if (!config || !config->stonith_enabled || config->nodes->len != 2 || facts->fence_delays->len ||
        !chk_item_number(facts->cmap, "quorum.two_node"))
        return;
    const char *node = ((const HaConfigNode *)config->nodes->pdata[0])->node;
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
    if (devices->len)
        chk_find(report, ((const HaFenceDevice *)devices->pdata[0])->name,
            ha_remedy("run `crm_resource --resource {} --set-parameter pcmk_delay_base --parameter-value %s:5s`, or add a "
                      "quorum device",
                node),
            "if the cluster network fails while the VMs of both hosts have the same total priority, the hosts can fence "
            "each other");
}

static void allowed(const ChkFacts *facts, ChkReport *report)
{
    if (facts->config && facts->config->allow_unfenced)
        chk_find(report, "cluster", ha_remedy("once every host can be fenced, run `hactl config unset hactl-allow-unfenced`"),
            "hactl-allow-unfenced is set: load balancing and evacuation may place VMs on hosts from which they cannot be recovered");
}

static void tested(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0;
         facts->history_known && facts->config && facts->config->stonith_enabled && i < facts->config->nodes->len;
         i++) {
        const char *node = ((const HaConfigNode *)facts->config->nodes->pdata[i])->node;
        gint64 when_s = (gint64)chk_item_number(facts->fenced, node);
        if (!when_s)
            chk_find(report, node, ha_remedy("run `hactl drain {} && hactl fence test {}`"),
                "the host has not been fenced since the cluster started, so its fencing is unverified");
        else if (facts->now_s - when_s > TEST_AGE_MAX_S)
            chk_find(report, node, ha_remedy("run `hactl drain {} && hactl fence test {}`"), "the host was last fenced %d days ago",
                (int)((facts->now_s - when_s) / 86400));
    }
}

static void power_loss(const ChkFacts *facts, ChkReport *report)
{
    g_autoptr(GPtrArray) groups = ha_power_groups_new();
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        ha_power_groups_add(groups, host->name, host->power);
    }
    for (guint i = 0; i < groups->len; i++) {
        const HaPowerGroup *group = groups->pdata[i];
        g_autofree char *text = ha_power_text(group->power);
        chk_find(report, "cluster", ha_power_remedy(group->power.way), "%s: %s", group->hosts->str, text);
    }
}

const ChkCheck chk_fence_checks[] = {
    {"fence-gap", HA_FINDING_ERROR, gap},
    {"fence-no-device", HA_FINDING_ERROR, no_target},
    {"fence-silent", HA_FINDING_ERROR, silent},
    {"fence-failed", HA_FINDING_ERROR, monitored},
    {"fence-file", HA_FINDING_ERROR, files},
    {"fence-reader", HA_FINDING_ERROR, readers},
    {"fence-unchecked", HA_FINDING_WARNING, unchecked},
    {"fence-delay", HA_FINDING_WARNING, delayed},
    {"fence-tie", HA_FINDING_WARNING, tie},
    {"fence-allowed", HA_FINDING_WARNING, allowed},
    {"fence-password", HA_FINDING_NOTE, in_cib},
    {"power-loss", HA_FINDING_NOTE, power_loss},
    {"fence-tested", HA_FINDING_NOTE, tested},
    {0},
};
