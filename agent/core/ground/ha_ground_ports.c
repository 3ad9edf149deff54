/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

static const HaFact *own(const HaReport *host)
{
    return ha_facts_find(host->facts, HA_GROUND_PORTS, "");
}

static const char *range_of(const HaReport *host)
{
    const HaFact *fact = own(host);
    return fact && fact->text ? fact->text : "49152-49215";
}

static char *occupied(const HaReport *host)
{
    const HaFact *fact = own(host);
    return fact && !fact->value
               ? g_strdup_printf("all migration ports on %s (TCP %s) are in use; run 'ss -ltnp' on %s to see what is "
                                 "using them, or raise migration_port_max in /etc/libvirt/qemu.conf",
                     host->node, range_of(host), host->node)
               : NULL;
}

static char *forbids_move(const HaGroundMove *move)
{
    char *why = occupied(move->to);
    const HaFact *shut = move->from ? ha_facts_find(move->from->facts, HA_GROUND_PORTS, move->to->node) : NULL;
    if (why || !shut)
        return why;
    return g_strdup_printf("%s cannot reach the migration ports of %s, TCP %s (%s); open them in the firewall of %s "
                           "and in any firewall between the hosts",
        move->from->node, move->to->node, range_of(move->to), shut->text, move->to->node);
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    g_autoptr(GString) shut = g_string_new(NULL);
    guint first, n = ha_facts_of(host->facts, self->id, &first);
    for (guint k = 0; k < n; k++) {
        const HaFact *fact = host->facts->pdata[first + k];
        if (*fact->subject && ha_view_report(view, fact->subject))
            g_string_append_printf(shut, "%s%s (%s)", shut->len ? ", " : "", fact->subject, fact->text);
    }
    if (shut->len)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, host->node,
            ha_remedy("open TCP ports 49152-49215 in the hosts' firewalls and in any firewall between them"),
            "no VM can migrate live from the host to %s: the migration ports are blocked", shut->str);
    if (own(host) && !own(host)->value)
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, host->node,
            ha_remedy("run `ss -ltnp` on that host to see what is using them, or raise migration_port_max in "
                      "/etc/libvirt/qemu.conf"),
            "all migration ports on the host (TCP %s) are in use", range_of(host));
}

const HaGround ha_ground_ports = {.id = HA_GROUND_PORTS, .judge_host = judge_host, .forbids_move = forbids_move};
