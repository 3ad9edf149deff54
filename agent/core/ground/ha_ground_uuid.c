/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two hosts with one system uuid, as boards of one series or copied virtual machines have it. libvirt takes them for
 * one host, and refuses every live migration between them. A fact's text is the uuid by which libvirt knows its host.
 */
#include "agent/core/ground/ha_ground.h"

static const char *uuid_of(const HaReport *report)
{
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_GROUND_UUID, "") : NULL;
    return fact ? fact->text : NULL;
}

static gboolean is_one(const HaReport *a, const HaReport *b)
{
    const char *uuid = uuid_of(a);
    return uuid && g_strcmp0(uuid, uuid_of(b)) == 0;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    const GPtrArray *nodes = view->config->nodes;
    for (guint i = 0; i < nodes->len; i++)
        for (guint j = 0; j < i; j++) {
            const HaReport *a = ha_ground_report(view, j);
            const HaReport *b = ha_ground_report(view, i);
            if (!is_one(a, b))
                continue;
            HaRemedy remedy = ha_remedy("on %s, set host_uuid = \"...\" in /etc/libvirt/libvirtd.conf to the output of "
                                        "`uuidgen`, then run `systemctl restart libvirtd`",
                b->node);
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, b->node, remedy,
                "the host has the same system UUID as %s (%s): libvirt treats both as one host, and refuses live "
                "migrations between them",
                a->node, uuid_of(b));
            break; /* one remedy a host */
        }
}

/* A start there is none of libvirt's concern. */
static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    HaWhere where = uuid_of(host) && needs->name ? ha_view_where(view, needs->name) : (HaWhere){0};
    const HaReport *source =
        where.node && g_strcmp0(where.node, host->node) != 0 ? ha_view_report(view, where.node) : NULL;
    return source && is_one(source, host)
               ? g_strdup_printf(
                     "the host has the same system UUID as %s, so libvirt refuses migrations between them", where.node)
               : NULL;
}

const HaGround ha_ground_uuid = {.id = HA_GROUND_UUID, .judge = judge, .forbids = forbids};
