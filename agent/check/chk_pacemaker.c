/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks of Pacemaker's configuration: properties, defaults, constraints that were left behind, other agents. */
#include <string.h>

#include "agent/check/chk_report.h"
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_sorted.h"

static const char *property(const ChkFacts *facts, const char *name)
{
    return facts->config ? ha_config_find_setting(facts->config->properties, name) : NULL;
}

static gboolean is(const char *value, const char *word)
{
    return value && g_ascii_strcasecmp(value, word) == 0;
}

static void away(const ChkFacts *facts, ChkReport *report)
{
    if (facts->cib_error)
        chk_find(report, facts->node, ha_remedy("check `systemctl status pacemaker`, and start Pacemaker with `systemctl start pacemaker`"), "%s",
            facts->cib_error);
}

static void quorum_ignored(const ChkFacts *facts, ChkReport *report)
{
    const char *policy = property(facts, "no-quorum-policy");
    if (is(policy, "ignore"))
        chk_find(report, "cluster", ha_remedy("run `hactl config set no-quorum-policy freeze`"),
            "no-quorum-policy=ignore: if the cluster splits, both halves start every VM");
    else if (is(policy, "suicide"))
        chk_find(report, "cluster", ha_remedy("run `hactl config set no-quorum-policy freeze`"),
            "no-quorum-policy=suicide: a host that loses quorum even briefly resets itself, killing all its VMs");
    else if (is(policy, "freeze") && !facts->config->stonith_enabled)
        chk_find(report, "cluster",
            ha_remedy("enable fencing with `hactl config set %s true`; until then, run `hactl config set "
                      "no-quorum-policy stop`",
                ha_fence_switch(facts->config->fencing_renamed)),
            "no-quorum-policy=freeze without fencing: a host that is cut off keeps its VMs running, and the others "
            "start "
            "them a second time");
}

/* Unset is Pacemaker's own default. Without fencing it is the better one. */
static void quorum_stops(const ChkFacts *facts, ChkReport *report)
{
    const char *policy = property(facts, "no-quorum-policy");
    if (facts->config && facts->config->stonith_enabled && (!policy || is(policy, "stop")))
        chk_find(report, "cluster", ha_remedy("run `hactl config set no-quorum-policy freeze`"),
            "no-quorum-policy=stop: if the cluster network fails for a few seconds, every VM is stopped");
}

static void maintenance(const ChkFacts *facts, ChkReport *report)
{
    if (facts->config && facts->config->maintenance)
        chk_find(report, "cluster", ha_remedy("run `hactl config unset maintenance-mode`"),
            "the cluster is in maintenance mode: Pacemaker does not start, stop or recover VMs");
}

/* With a strategy, a node without a stated capacity has none, and no VM with a size starts there. */
static void placement(const ChkFacts *facts, ChkReport *report)
{
    const char *strategy = property(facts, "placement-strategy");
    if (!strategy || is(strategy, "default"))
        return;
    for (guint i = 0; i < facts->config->nodes->len; i++) {
        const HaConfigNode *node = facts->config->nodes->pdata[i];
        if (node->mem_mib == 0)
            chk_find(report, node->node,
                ha_remedy("run `crm_attribute --utilization --node {} --name memory --update MIB` (and likewise for vcpu), or "
                          "`hactl config set placement-strategy default`"),
                "placement-strategy=%s, but the host has no utilization attributes, so no VM can start on it", strategy);
    }
}

/* Whatever the strategy, a host starts no VM for which it has no memory (resource-agents/start/ra_room.h). */
static void makes_room(const ChkFacts *facts, ChkReport *report)
{
    const char *strategy = property(facts, "placement-strategy");
    if (!strategy || is(strategy, "default"))
        return;
    for (guint i = 0; i < facts->config->nodes->len; i++)
        if (((const HaConfigNode *)facts->config->nodes->pdata[i])->mem_mib == 0)
            return; /* placement() says what is worse */
    chk_find(report, "cluster", ha_remedy("run `hactl config set placement-strategy default`"),
        "placement-strategy=%s: when memory is short, Pacemaker stops running VMs to start others, such as those of a failed host "
        "(with the default strategy it stops none, and each host checks its own free memory)",
        strategy);
}

static void health(const ChkFacts *facts, ChkReport *report)
{
    const char *strategy = property(facts, "node-health-strategy");
    if (is(strategy, "migrate-on-red") || is(strategy, "only-green"))
        chk_find(report, "cluster",
            ha_remedy("run `hactl config set node-health-base 10000`, then `hactl config set node-health-strategy "
                      "progressive`"),
            "node-health-strategy=%s: if all hosts are unhealthy, every VM is stopped, and during a drain Pacemaker moves the VMs on "
            "its own",
            strategy);
}

static const char *set_value(const ChkFacts *facts, const HaRecommended *row)
{
    const GPtrArray *set = row->scope == HA_SCOPE_PROPERTY ? facts->config->properties : facts->config->defaults;
    return ha_config_find_setting(set, row->name);
}

/* Its vote decides which half may fence at all. */
static gboolean has_quorum_device(const ChkFacts *facts)
{
    return chk_item_get(facts->cmap, "quorum.device.model") != NULL;
}

/* What other checks say better. */
static gboolean said_elsewhere(const ChkFacts *facts, const HaRecommended *row)
{
    return strcmp(row->name, "stonith-enabled") == 0 || strcmp(row->name, "no-quorum-policy") == 0 ||
           (strcmp(row->name, HA_FENCING_DELAY) == 0 && has_quorum_device(facts));
}

static void fencing_delay(const ChkFacts *facts, ChkReport *report)
{
    const char *delay = property(facts, HA_FENCING_DELAY);
    if (delay && g_ascii_strtoull(delay, NULL, 10) && has_quorum_device(facts))
        chk_find(report, "cluster", ha_remedy("run `hactl config set " HA_FENCING_DELAY " 0`"),
            HA_FENCING_DELAY "=%s delays the recovery of VMs after half of the hosts are lost, although the quorum device already "
                             "decides which half survives",
            delay);
}

static void unset(const ChkFacts *facts, ChkReport *report)
{
    guint n = 0;
    const HaRecommended *table = ha_recommended(&n);
    for (guint i = 0; facts->config && i < n; i++)
        if (!said_elsewhere(facts, &table[i]) && !set_value(facts, &table[i]))
            chk_find(report, table[i].name, ha_remedy("run `hactl init` without arguments to apply the missing settings"),
                "not set; recommended: %s, so that %s", table[i].value, table[i].why);
}

static void differs(const ChkFacts *facts, ChkReport *report)
{
    guint n = 0;
    const HaRecommended *table = ha_recommended(&n);
    for (guint i = 0; facts->config && i < n; i++) {
        const char *value = set_value(facts, &table[i]);
        if (value && !said_elsewhere(facts, &table[i]) && strcmp(value, table[i].value) != 0)
            chk_find(report, table[i].name, ha_remedy("see " HACTL_DOC_DIR "/failover.md, or keep the value if it is intended"),
                "set to %s; recommended: %s, so that %s", value, table[i].value, table[i].why);
    }
}

/* Pacemaker's own default counts where nothing is set. */
static guint64 buffer_here(const ChkFacts *facts)
{
    return facts->ipc_buffer_bytes ? facts->ipc_buffer_bytes : HA_IPC_BUFFER_DEFAULT_BYTES;
}

static void advise_buffer(const ChkFacts *facts, ChkReport *report, const char *found)
{
    HaRemedy fix = ha_remedy("set PCMK_ipc_buffer=%" G_GUINT64_FORMAT " in %s on every host, then drain each host in "
                             "turn and restart Pacemaker on it",
        ha_recommended_ipc_buffer(facts->cib_bytes),
        facts->pacemaker_defaults ? facts->pacemaker_defaults : "/etc/default/pacemaker");
    chk_find(report, facts->node, fix, "%s", found);
}

static void buffer(const ChkFacts *facts, ChkReport *report)
{
    if (facts->cib_error || buffer_here(facts) >= ha_recommended_ipc_buffer(facts->cib_bytes))
        return;
    g_autofree char *found = g_strdup_printf("PCMK_ipc_buffer is %" G_GUINT64_FORMAT " KiB, and the CIB is %" G_GUINT64_FORMAT " KiB: "
                                             "if the CIB keeps growing, it will become unreadable",
        buffer_here(facts) / 1024, facts->cib_bytes / 1024);
    advise_buffer(facts, report, found);
}

static void buffer_cost(const ChkFacts *facts, ChkReport *report)
{
    guint64 needed = ha_recommended_ipc_buffer(facts->cib_bytes);
    if (facts->cib_error || buffer_here(facts) < 4 * needed)
        return;
    g_autofree char *found =
        g_strdup_printf("PCMK_ipc_buffer is %" G_GUINT64_FORMAT " MiB, but %" G_GUINT64_FORMAT " MiB is enough: each connection to "
                        "Pacemaker uses %u times the buffer size in RAM, in total %" G_GUINT64_FORMAT " MiB of this host's /dev/shm",
            buffer_here(facts) >> 20, needed >> 20, HA_IPC_BUFFERS_PER_CONNECTION, facts->ipc_shm_bytes >> 20);
    advise_buffer(facts, report, found);
}

static void buffers_differ(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->hosts->len; i++) {
        const ChkHost *host = facts->hosts->pdata[i];
        if (host->reports && host->ipc_buffer_bytes != facts->ipc_buffer_bytes)
            chk_find(report, host->name,
                ha_remedy("set the same PCMK_ipc_buffer on every host; for each host that you change, run `hactl drain HOST`, `systemctl restart "
                          "pacemaker hactld` on that host, and `hactl undrain HOST --return`"),
                "PCMK_ipc_buffer is %" G_GUINT64_FORMAT " on that host, but %" G_GUINT64_FORMAT " on the local host",
                host->ipc_buffer_bytes, facts->ipc_buffer_bytes);
    }
}

static void left_by_tools(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->constraints->len; i++) {
        const ChkItem *item = facts->constraints->pdata[i];
        if (g_str_has_prefix(item->name, "cli-"))
            chk_find(report, item->value ? item->value : item->name, ha_remedy("run `crm_resource --clear --resource {}`"),
                "constraint %s is left over from an earlier 'crm_resource --move' or 'pcs resource move'", item->name);
    }
}

static void pins_left(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->constraints->len; i++) {
        const ChkItem *item = facts->constraints->pdata[i];
        const char *vm = g_str_has_prefix(item->name, "hactl-pin-") ? item->name + strlen("hactl-pin-") : NULL;
        const HaConfigVm *known = vm && facts->config ? ha_config_find_vm(facts->config, vm) : NULL;
        if (vm && facts->config && (!known || known->pin_since_s == 0))
            chk_find(report, vm, ha_remedy("remove the constraint with: cibadmin --delete --xpath \"//rsc_location[@id='hactl-pin-{}']\""),
                "constraint %s does not belong to any migration in progress", item->name);
    }
}

static void foreign(const ChkFacts *facts, ChkReport *report)
{
    for (guint i = 0; i < facts->foreign->len; i++)
        chk_find(report, facts->foreign->pdata[i],
            ha_remedy("run `hactl import-virtualdomain` to take over the VM without stopping it; otherwise the VM remains invisible to hactl"),
            "the VM is managed by ocf:heartbeat:VirtualDomain, not by hactl: a failed migration reboots the guest");
}

const ChkCheck chk_pacemaker_checks[] = {
    {"pacemaker-away", HA_FINDING_ERROR, away},
    {"quorum-policy", HA_FINDING_ERROR, quorum_ignored},
    {"quorum-stops", HA_FINDING_WARNING, quorum_stops},
    {"fencing-delay", HA_FINDING_WARNING, fencing_delay},
    {"placement", HA_FINDING_ERROR, placement},
    {"placement-stops", HA_FINDING_WARNING, makes_room},
    {"health-strategy", HA_FINDING_ERROR, health},
    {"maintenance", HA_FINDING_WARNING, maintenance},
    {"ipc-buffer", HA_FINDING_WARNING, buffer},
    {"ipc-buffer-cost", HA_FINDING_WARNING, buffer_cost},
    {"ipc-buffer-differs", HA_FINDING_WARNING, buffers_differ},
    {"constraint-left", HA_FINDING_WARNING, left_by_tools},
    {"pin-left", HA_FINDING_WARNING, pins_left},
    {"virtualdomain", HA_FINDING_WARNING, foreign},
    {"setting-unset", HA_FINDING_WARNING, unset},
    {"setting-differs", HA_FINDING_NOTE, differs},
    {0},
};
