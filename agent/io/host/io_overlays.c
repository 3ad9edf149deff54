/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_overlays.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/definition/io_lineage.h"
#include "agent/io/host/io_running.h"

static gboolean would_be_refused(virDomainPtr domain)
{
    g_autofree char *xml = virDomainGetXMLDesc(domain, 0);
    g_autoptr(IoLineage) lineage = xml && io_lineage_has_strays(xml) ? io_lineage_read(xml) : NULL;
    g_autofree char *refusal = lineage ? ha_lineage_refusal(&lineage->model, virDomainGetName(domain)) : NULL;
    g_autofree char *after = refusal ? virDomainGetXMLDesc(domain, 0) : NULL;
    int state = 0;

    /* A snapshot command may have switched the disk meanwhile. It pauses the guest until a merged overlay is marked. */
    return after && g_str_equal(xml, after) && virDomainGetState(domain, &state, NULL, 0) == 0 &&
           state == VIR_DOMAIN_RUNNING;
}

static void look_at_vm(virDomainPtr domain, GPtrArray *facts)
{
    if (would_be_refused(domain))
        g_ptr_array_add(facts, ha_fact_new(HA_GROUND_OVERLAY, virDomainGetName(domain), NULL, 1));
}

void io_overlays_look(GPtrArray *facts)
{
    io_running_each(look_at_vm, facts);
}
