/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_transport.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_versions.h"
#include "agent/core/settings/ha_policy.h"

#define ZSTD_SINCE HA_VERSION(9, 4) /* libvirt; mig_options.c has the same */

/* Returns: (transfer full) why this host has it not; NULL: it has, or has not said. */
static char *lack_of(HaTransport transport, const HaReport *host)
{
    const HaFact *card =
        transport == HA_TRANSPORT_RDMA ? ha_facts_find(host->facts, HA_GROUND_TRANSPORT, "rdma") : NULL;
    if (card && !card->value)
        return g_strdup_printf("%s has no RDMA adapter", host->node);
    guint32 libvirt = host->hypervisor ? ha_versions_parse(host->hypervisor).libvirt : 0;
    if (transport == HA_TRANSPORT_ZSTD && libvirt && libvirt < ZSTD_SINCE)
        return g_strdup_printf(
            "zstd needs libvirt 9.4 or later on both hosts, and %s has %u.%u", host->node, HA_VERSION_PARTS(libvirt));
    return NULL;
}

char *ha_ground_transport_lack(HaTransport transport, const HaReport *from, const HaReport *to)
{
    g_autofree char *there = lack_of(transport, to), *here = from ? lack_of(transport, from) : NULL;
    const char *lack = here ? here : there;
    return lack ? g_strdup_printf("%s; use --transport %s", lack,
                      ha_transport_word(transport == HA_TRANSPORT_ZSTD ? HA_TRANSPORT_XBZRLE : HA_TRANSPORT_PLAIN))
                : NULL;
}

static void judge_policy(const HaGround *self, const HaView *view, const HaPolicy *policy, GPtrArray *concerns)
{
    g_autoptr(GString) hosts = g_string_new(NULL);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *host = ha_ground_report(view, i);
        g_autofree char *lack = host ? lack_of(policy->transport, host) : NULL;
        if (lack)
            g_string_append_printf(hosts, "%s%s", hosts->len ? ", " : "", host->node);
    }
    if (hosts->len)
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, "cluster",
            ha_remedy("nothing to do, or choose another transport in the manifest"),
            "migration policy %s uses transport %s, which is not available on %s: migrations from and to there use "
            "another transport",
            policy->name, ha_transport_word(policy->transport), hosts->str);
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    g_autoptr(GPtrArray) policies = ha_policies_read(view->config);
    for (guint i = 0; i < policies->len; i++)
        judge_policy(self, view, policies->pdata[i], concerns);
}

const HaGround ha_ground_transport = {.id = HA_GROUND_TRANSPORT, .judge = judge};
