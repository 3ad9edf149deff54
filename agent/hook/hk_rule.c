/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/hook/hk_rule.h"

#include "agent/core/plan/ha_bar.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/state/hk_ticket.h"

#include <string.h>

#define ELSEWHERE "may be running on another host"

/* Returns: (transfer full) where the VM is or may be; NULL: nowhere but here. */
static char *whereabouts(const HkPlaces *places, const HkPlace *place, gboolean current, const char *boot)
{
    if (strcmp(places->boot, boot) != 0) /* others may have recovered it since */
        return g_strdup(ELSEWHERE " (this host has had no cluster status since it booted)");
    if (place->kind == HK_PLACE_AWAY)
        return g_strdup_printf("is running on %s", place->node);
    if (place->kind == HK_PLACE_UNKNOWN)
        return g_strdup_printf(
            "may be running on %s or about to be started", place->node ? place->node : "another host");
    return current ? NULL
                   : g_strdup(ELSEWHERE " (this host has no current cluster status, because hactld is not running)");
}

/* Returns: (transfer full) what to do instead of starting it here past the cluster. */
static char *remedy(const HkPlaces *places, const HkPlace *place, const char *boot)
{
    g_autofree char *vm = ha_vm_name_typed(place->vm);

    if (strcmp(places->boot, boot) != 0 || place->kind == HK_PLACE_UNKNOWN)
        return g_strdup_printf("run 'hactl vm show %s' to see where it is, or 'hactl vm start %s' to start it", vm, vm);
    if (place->kind == HK_PLACE_AWAY)
        return g_strdup_printf("run 'hactl migrate %s --to %s'", vm, places->self);
    return g_strdup("run 'systemctl start hactld', then try again");
}

static char *refuse(const HkDomain *domain, const HkPlace *place, const char *offence, const char *instead)
{
    g_autofree char *id = ha_vm_name_id(domain->name);

    return g_strdup_printf(
        "hactl: %s. Instead, %s. Only if you are certain that %s is not running anywhere, run 'touch %s/%s' and start "
        "the domain again",
        offence, instead, place->vm, ST_TICKETS, id);
}

/* Returns: (transfer full) nullable: why this one would be another copy of the place's VM. */
static char *judge_copy(
    const HkPlaces *places, const HkPlace *place, gboolean current, const char *boot, const HkDomain *domain)
{
    g_autofree char *where = whereabouts(places, place, current, boot);

    if (where == NULL)
        return NULL;
    g_autofree char *instead = remedy(places, place, boot);
    g_autofree char *offence =
        g_strdup_printf("%s is managed by the cluster and %s; a second copy would corrupt its disks", place->vm, where);
    return refuse(domain, place, offence, instead);
}

/* Returns: (transfer full) nullable: why two machines can't both have what they have in common. */
static char *judge_disk(
    const HkPlaces *places, const HkPlace *place, gboolean current, const char *boot, const HkDomain *domain)
{
    const char *others = NULL, *disk = ha_disk_common(domain->disks, place->disks, &others);

    if (disk == NULL)
        return NULL;
    if (strcmp(place->vm, domain->name) == 0)
        return judge_copy(places, place, current, boot, domain);
    g_autofree char *where = whereabouts(places, place, current, boot);
    if (where == NULL && place->kind == HK_PLACE_HERE)
        where = g_strdup("is running on this host");
    if (where == NULL && ha_disk_is_read(others)) /* what it is based on must not change while it is down, either */
        where = g_strdup("is stopped");
    if (where == NULL)
        return NULL;
    if (!ha_disk_is_read(disk) && !ha_disk_is_read(others)) {
        g_autofree char *offence =
            g_strdup_printf("%s would write to %s, a disk of the cluster VM %s, which %s; " HA_DISK_HARM, domain->name,
                disk, place->vm, where);
        return refuse(domain, place, offence, HA_DISK_REMEDY);
    }
    g_autofree char *what = ha_disk_offence("would write", disk, place->vm, others);
    g_autofree char *offence =
        g_strdup_printf("%s %s, a cluster VM that %s; " HA_DISK_BASE_HARM, domain->name, what, where);
    return refuse(domain, place, offence, HA_DISK_BASE_REMEDY);
}

/* Returns: borrowed, nullable: a disk that is written to in @disks, but not in @others. */
static const char *written_only_in(const GPtrArray *disks, const GPtrArray *others)
{
    for (guint i = 0; i < disks->len; i++) {
        gboolean only = !ha_disk_is_read(disks->pdata[i]);
        for (guint j = 0; only && j < others->len; j++)
            only = ha_disk_is_read(others->pdata[j]) || !ha_disk_same(disks->pdata[i], others->pdata[j]);
        if (only)
            return disks->pdata[i];
    }
    return NULL;
}

/* libvirt's own definition may be older than a snapshot or a storage move. Returns: (transfer full), nullable. */
static char *judge_outdated(const HkPlace *place, const HkDomain *domain)
{
    const char *old = written_only_in(domain->disks, place->disks);
    const char *current = written_only_in(place->disks, domain->disks);

    if (place->kind != HK_PLACE_NOWHERE || old == NULL || current == NULL)
        return NULL;
    g_autofree char *vm = ha_vm_name_typed(place->vm);
    return g_strdup_printf("hactl: %s is managed by the cluster, and this definition is outdated: it has the disk %s, "
                           "but the VM uses %s. Instead, run 'hactl vm start %s'",
        place->vm, old, current, vm);
}

char *hk_rule_refusal(const HkPlaces *places, gboolean current, const char *boot, const HkDomain *domain)
{
    const HkPlace *own = domain->uuid ? hk_places_find(places, domain->uuid) : NULL;
    char *refusal = own ? judge_copy(places, own, current, boot, domain) : NULL;

    if (refusal == NULL && own && own->used)
        return g_strdup_printf("hactl: " HA_ROOM_USED "%s", own->used);
    if (refusal == NULL && own)
        refusal = judge_outdated(own, domain);

    for (guint i = 0; refusal == NULL && i < places->vms->len; i++) {
        const HkPlace *place = g_ptr_array_index(places->vms, i);
        if (place != own)
            refusal = judge_disk(places, place, current, boot, domain);
    }
    return refusal;
}

char *hk_rule_disk(const HkPlaces *places, const HkDomain *domain)
{
    const HkPlace *own = domain->uuid ? hk_places_find(places, domain->uuid) : NULL;

    if (own && own->used)
        return g_strconcat(HA_ROOM_USED, own->used, NULL);
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = g_ptr_array_index(places->vms, i);
        const char *others = NULL, *disk = place == own ? NULL : ha_disk_common(domain->disks, place->disks, &others);
        if (disk == NULL && own && place != own)
            disk = ha_disk_common(own->disks, place->disks, &others);
        if (disk && (place->kind == HK_PLACE_HERE || place->kind == HK_PLACE_AWAY || ha_disk_is_read(others))) {
            g_autofree char *offence = ha_disk_offence("would write", disk, place->vm, others);
            return g_strdup_printf(
                "the VM %s%s%s", offence, place->node ? ", which is running on " : "", place->node ? place->node : "");
        }
    }
    return NULL;
}

/* The VM of this name that has one of its disks, under another uuid. */
static const HkPlace *find_namesake(const HkPlaces *places, const HkDomain *domain)
{
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = g_ptr_array_index(places->vms, i);
        if (strcmp(place->vm, domain->name) == 0 && ha_disk_common(domain->disks, place->disks, NULL))
            return place;
    }
    return NULL;
}

char *hk_rule_restore(const HkPlaces *places, const HkDomain *domain)
{
    const HkPlace *place = domain->uuid ? hk_places_find(places, domain->uuid) : NULL;

    if (place == NULL)
        place = find_namesake(places, domain);
    if (place == NULL || strcmp(place->vm, domain->name) != 0) /* another one is judged when it is started */
        return NULL;
    g_autofree char *vm = ha_vm_name_typed(place->vm), *id = ha_vm_name_id(place->vm);
    return g_strdup_printf("hactl: %s is managed by the cluster, which boots a saved VM from scratch: its disks may "
                           "have changed since the save, and restoring the old memory would corrupt them. Instead, run "
                           "'virsh managedsave-remove %s' (or delete the save file), then 'hactl vm start %s'. Only if "
                           "you are certain that the VM has not run since it was saved, run 'touch %s/%s' and "
                           "restore it again",
        place->vm, vm, vm, ST_TICKETS, id);
}
