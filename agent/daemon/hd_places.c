/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What libvirt's hook knows of the cluster (agent/hook), so that it can refuse to start a second copy of a VM. */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/ground/ha_ground_disk_used.h"
#include "agent/local/io_firmware.h"
#include "agent/state/hk_places.h"

struct HdPlaces {
    char *text;    /* of st_file_update() */
    gboolean used; /* some host writes to a VM's disk, as the file says */
    guint names;   /* hash_names() of the VMs in the file */
};

static void add_disks(const HkPlace *place, const GPtrArray *disks)
{
    for (guint i = 0; i < disks->len; i++)
        if (!g_ptr_array_find_with_equal_func(place->disks, disks->pdata[i], g_str_equal, NULL))
            g_ptr_array_add(place->disks, g_strdup(disks->pdata[i]));
}

/* Only what is certain is said to be so: a VM that the cluster is about to start may run elsewhere a moment later. */
static void add_place(const HdDaemon *daemon, HkPlaces *places, const HaConfigVm *vm, gboolean any_used)
{
    const HaView *view = ha_core_view(daemon->core);
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    HaWhere where = ha_view_where(view, vm->name);
    const char *uuid = where.report ? where.report->uuid : needs ? needs->uuid : NULL;
    HkPlaceKind kind = HK_PLACE_UNKNOWN;
    if (where.state == HA_VM_ABSENT)
        kind = vm->wanted_running ? HK_PLACE_UNKNOWN : HK_PLACE_NOWHERE;
    else if (where.state != HA_VM_UNKNOWN && where.node)
        kind = g_str_equal(where.node, daemon->self) ? HK_PLACE_HERE : HK_PLACE_AWAY;
    if (!uuid)
        return;
    HkPlace *place = hk_places_add(places, vm->name, uuid, kind, where.node);
    const HaNeeds *running =
        where.report && where.report->definition ? ha_view_needs(view, where.report->definition) : NULL;
    if (needs)
        add_disks(place, needs->disks);
    if (running)
        add_disks(place, running->disks);
    if (where.report)
        add_disks(place, where.report->disks);
    place->definition = g_strdup(vm->definition);
    place->used = any_used ? ha_ground_used(view, vm->name) : NULL;
}

static guint hash_names(const HaConfig *config)
{
    guint sum = 0;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        sum += g_str_hash(vm->name) + (vm->definition ? g_str_hash(vm->definition) : 0);
    }
    return sum;
}

static void write_places(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GError) error = NULL;
    if (!view->config || !view->quorate) /* what was known last stays */
        return;
    g_autofree char *boot = hk_places_boot();
    g_autoptr(HkPlaces) places = hk_places_new(boot, daemon->self);
    gboolean any_used = ha_ground_used_any(view);
    daemon->own.places->used = any_used;
    daemon->own.places->names = hash_names(view->config);
    for (guint i = 0; i < view->config->vms->len; i++)
        add_place(daemon, places, view->config->vms->pdata[i], any_used);
    g_autofree char *text = hk_places_format(places);
    if (!st_file_update(ST_PLACES, &daemon->own.places->text, text, &error))
        g_warning("cannot tell the libvirt hook where the VMs are running: %s", error->message);
    io_firmware_vouch(ST_PLACES_CURRENT, error == NULL);
}

/* The disks of a removed VM are free for the next one at once. */
static void config_changed(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (view->config && hash_names(view->config) != daemon->own.places->names)
        write_places(daemon);
}

/* That a host writes to a VM's disk must not wait for the next tick. */
static void take_report(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const HaView *view = ha_core_view(daemon->core);
    if (view->config && ha_ground_used_any(view) != daemon->own.places->used)
        write_places(daemon);
}

static void stop(HdDaemon *daemon)
{
    g_free(daemon->own.places->text);
}

const HdPart hd_part_places = {
    .size = sizeof(struct HdPlaces),
    .stop = stop,
    .tick = write_places,
    .config_changed = config_changed,
    .casts = {{WIRE_CAST_REPORT, take_report}},
};
