/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A bridge or interface that leads nowhere on one host, while it leads out on another: no VM is brought there.
 *
 * One that leads nowhere on any host is meant so: a network among VMs of a host, or the switch of all is off, and no
 * host is better than another.
 */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/util/ha_sorted.h"

static const HaFact *uplink(const HaReport *report, const char *name)
{
    return ha_facts_find(report->facts, "uplink", name);
}

static gboolean leads_out_elsewhere(const HaView *view, const HaReport *here, const char *name)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = report && report != here ? uplink(report, name) : NULL;
        if (fact && fact->value)
            return TRUE;
    }
    return FALSE;
}

/* Returns: borrowed; NULL: nothing is wrong with it there. */
static const HaFact *fault(const HaView *view, const HaReport *host, const char *name)
{
    const HaFact *fact = uplink(host, name);
    return fact && !fact->value && leads_out_elsewhere(view, host, name) ? fact : NULL;
}

static gboolean needs_it(const HaNeeds *needs, const char *name)
{
    g_autofree char *link = g_strconcat(HA_NEEDS_LINK, name, NULL);
    return ha_strings_find(needs->bridges, name) || ha_strings_find(needs->storage, link);
}

/* Returns: how many of the cluster's VMs need it; @ret_here: (transfer full) those that run there, nullable. */
static guint users(const HaView *view, const HaReport *host, const char *name, char **ret_here)
{
    guint n = 0;
    g_autoptr(GString) here = g_string_new(NULL);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (!needs || !needs_it(needs, name))
            continue;
        n++;
        if (ha_report_find_vm(host, vm->name))
            g_string_append_printf(here, "%s%s", here->len ? " " : "", vm->name);
    }
    *ret_here = here->len ? g_strdup(here->str) : NULL;
    return n;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *host, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *here = NULL;
    if (!fault(view, host, fact->subject) || !users(view, host, fact->subject, &here))
        return;
    HaRemedy remedy =
        ha_remedy_join(ha_remedy("run `ip -br link` on {} to check the interface; until the link is repaired, "),
            here ? ha_remedy("migrate the VMs away with `hactl drain {}`")
                 : ha_remedy("hactl places no VM that needs it on that host"));
    ha_finding_add(concerns, self->id, here ? HA_FINDING_ERROR : HA_FINDING_WARNING, host->node, remedy,
        "%s has no uplink on the host (%s), but has one on other hosts%s%s", fact->subject,
        fact->text ? fact->text : "no reason given", here ? ", so these VMs have no network: " : "", here ? here : "");
}

static char *say(const HaView *view, const HaReport *host, const char *name)
{
    const HaFact *fact = fault(view, host, name);
    return fact ? g_strdup_printf("%s has no uplink on the host: %s", name, fact->text ? fact->text : "no reason given")
                : NULL;
}

static char *forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    char *why = NULL;
    for (guint i = 0; i < needs->bridges->len && !why; i++)
        why = say(view, host, needs->bridges->pdata[i]);
    for (guint i = 0; i < needs->storage->len && !why; i++)
        if (g_str_has_prefix(needs->storage->pdata[i], HA_NEEDS_LINK))
            why = say(view, host, (const char *)needs->storage->pdata[i] + strlen(HA_NEEDS_LINK));
    return why;
}

const HaGround ha_ground_uplink = {.id = "uplink", .judge_fact = judge_fact, .forbids = forbids};
