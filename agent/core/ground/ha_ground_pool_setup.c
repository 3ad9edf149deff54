/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host that could not set a named pool up, or remove it. The probes keep VMs off a host that lacks their storage. */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/settings/ha_pool_spec.h"

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    g_autofree char *what = NULL;
    g_autofree char *property = g_strconcat(HA_POOL_PROPERTY, fact->subject, NULL);
    HaRemedy remedy = ha_remedy_received(ha_remedy_split(fact->text, HA_SPLIT_LAST, &what));
    if (!*fact->subject)
        ha_finding_add(
            concerns, self->id, HA_FINDING_ERROR, report->node, remedy, "cannot set up the named pools: %s", what);
    else if (ha_config_find_setting(view->config->properties, property))
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node, remedy, "pool %s is not usable: %s",
            fact->subject, what);
    else
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, remedy,
            "pool %s was removed from the cluster, but not yet from this host: %s", fact->subject, what);
}

const HaGround ha_ground_pool_setup = {.id = HA_POOL_SETUP_FACT, .judge_fact = judge_fact};
