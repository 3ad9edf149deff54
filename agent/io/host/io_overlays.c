/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_overlays.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/definition/io_definition_store.h"
#include "agent/image/io_lineage.h"
#include "agent/io/host/io_running.h"
#include "agent/state/hk_places.h"

#define SETTLE_US (2UL * G_USEC_PER_SEC)

static char *definition_of(virDomainPtr domain)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    char uuid[VIR_UUID_STRING_BUFLEN];
    const HkPlace *place = places && virDomainGetUUIDString(domain, uuid) == 0 ? hk_places_find(places, uuid) : NULL;

    return place && place->definition ? io_definition_store_read(ST_DEFINITIONS, place->definition, NULL, NULL) : NULL;
}

static gboolean is_refused_now(virDomainPtr domain)
{
    g_autofree char *xml = definition_of(domain), *live = xml ? virDomainGetXMLDesc(domain, 0) : NULL;
    g_autoptr(IoLineage) lineage = live && io_lineage_has_strays(xml, live) ? io_lineage_read(xml) : NULL;
    g_autofree char *refusal = lineage ? ha_lineage_refusal(&lineage->model, virDomainGetName(domain)) : NULL;

    return refusal != NULL;
}

/* The definition and the marks on the storage change one after the other. */
static gboolean would_be_refused(virDomainPtr domain)
{
    if (!is_refused_now(domain))
        return FALSE;
    g_usleep(SETTLE_US);
    return is_refused_now(domain);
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
