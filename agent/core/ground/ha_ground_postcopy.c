/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_postcopy.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_versions.h"
#include "agent/core/settings/ha_policy.h"

const char *ha_ground_postcopy_lack(const HaReport *host)
{
    const HaFact *fact = ha_facts_find(host->facts, HA_GROUND_POSTCOPY, "");
    if (!fact || fact->value)
        return NULL;
    return fact->text ? fact->text : "no reason given; set vm.unprivileged_userfaultfd to 1 with sysctl";
}

/* Parallel streams lose the guest at that switch: the agent leaves the step out (mig_options.c). */
#define PARALLEL_SINCE HA_VERSION(10, 1) /* QEMU */

static gboolean rules_it_out(HaTransport transport, const HaReport *host)
{
    guint32 qemu = host && host->hypervisor ? ha_versions_parse(host->hypervisor).qemu : 0;
    return transport == HA_TRANSPORT_RDMA ||
           ((transport == HA_TRANSPORT_PARALLEL || transport == HA_TRANSPORT_ZSTD) && qemu && qemu < PARALLEL_SINCE);
}

/* A move that needs this last step is given up instead. */
static char *warns_move(const HaGroundMove *move)
{
    const char *lack = ha_ground_postcopy_lack(move->to);
    g_autoptr(HaPolicy) policy = ha_policy_of_vm(move->view->config, move->needs->name, move->instead);
    if (!policy || !ha_ladder_has_postcopy(ha_ladder_of(policy->like)))
        return NULL;
    if (rules_it_out(policy->transport, move->from) || rules_it_out(policy->transport, move->to))
        return g_strdup_printf("transport %s does not support post-copy, the last step of this VM's migration policy; "
                               "use --transport plain",
            ha_transport_word(policy->transport));
    return lack ? g_strdup_printf("%s does not support post-copy, the last step of this VM's migration policy: %s",
                      move->to->node, lack)
                : NULL;
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    const char *lack = ha_ground_postcopy_lack(host);
    g_autofree char *what = NULL;
    const char *remedy = ha_remedy_split(lack, HA_SPLIT_FIRST, &what);
    if (lack)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, host->node,
            *remedy ? ha_remedy_received(remedy) : ha_remedy("check QEMU's permissions on that host"),
            "VMs cannot migrate to the host with post-copy, the last resort for busy VMs: %s", what);
}

const HaGround ha_ground_postcopy = {.id = HA_GROUND_POSTCOPY, .judge_host = judge_host, .warns_move = warns_move};
