/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_disk_used.h"

#include "agent/core/ground/ha_ground_disk_used.h"
#include "agent/core/model/ha_fact.h"
#include "agent/mount/io_mount_use.h"

/* What writes outweighs what may. */
static const IoMountUse *use_of(const HkPlace *place, const GPtrArray *uses)
{
    const IoMountUse *found = NULL;

    for (guint i = 0; i < place->disks->len && !(found && found->writes); i++) {
        const IoMountUse *use = io_mount_use_find(uses, place->disks->pdata[i]);
        found = use ? use : found;
    }
    return found;
}

void io_disk_used_find(const HkPlaces *places, const GPtrArray *uses, GPtrArray *facts)
{
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        const IoMountUse *use = use_of(place, uses);
        g_autofree char *text = use ? g_strdup_printf("%s; %s", use->how, use->remedy) : NULL;
        if (use)
            g_ptr_array_add(facts, ha_fact_new(HA_GROUND_USED, place->vm, text, use->writes));
    }
}

void io_disk_used_look(GPtrArray *facts)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);

    if (!places)
        return;
    g_autoptr(GPtrArray) uses = io_mount_uses("");
    io_disk_used_find(places, uses, facts);
}
