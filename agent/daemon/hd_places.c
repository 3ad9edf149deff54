/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What libvirt's hook knows of the cluster (agent/hook), and libvirt's autostart: both keep a second copy from being
 * started past the cluster. */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/ground/ha_ground_disk_used.h"
#include "agent/state/hk_places.h"

#define AUTOSTART_MS 10000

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
    place->used = any_used ? ha_ground_used(view, vm->name) : NULL;
}

void hd_places_write(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GError) error = NULL;
    if (!view->config || !view->quorate) /* what was known last stays */
        return;
    g_autofree char *boot = hk_places_boot();
    g_autoptr(HkPlaces) places = hk_places_new(boot, daemon->self);
    gboolean any_used = ha_ground_used_any(view);
    daemon->places_used = any_used;
    for (guint i = 0; i < view->config->vms->len; i++)
        add_place(daemon, places, view->config->vms->pdata[i], any_used);
    g_autofree char *text = hk_places_format(places);
    if (!st_file_update(ST_PLACES, &daemon->places, text, &error))
        g_warning("cannot tell the libvirt hook where the VMs are running: %s", error->message);
}

void hd_places_heard(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (view->config && ha_ground_used_any(view) != daemon->places_used)
        hd_places_write(daemon);
}

/* ---- libvirt's autostart ---- */

static void tell_leader(HdDaemon *daemon, const char *vm)
{
    if (!ha_core_leader(daemon->core))
        return;
    HaRequest *request = ha_request_new(HA_REQUEST_AUTOSTART, 0);
    request->vm = g_strdup(vm);
    request->node = g_strdup(daemon->self);
    hd_ask(daemon, request, NULL);
    ha_request_free(request);
}

static void on_taken(const char *names, const GError *error, gpointer data)
{
    HdDaemon *daemon = data;
    if (error && !daemon->autostart_failed) /* once, not every ten seconds */
        g_warning("cannot check libvirt's autostart setting of the cluster's VMs: %s", error->message);
    daemon->autostart_failed = error != NULL;
    if (error)
        return;
    g_auto(GStrv) vms = g_strsplit(names, "\n", -1);
    for (guint i = 0; vms[i] && *vms[i]; i++) {
        g_message("disabled libvirt's autostart for %s, which would have started the VM when this host boots", vms[i]);
        tell_leader(daemon, vms[i]);
    }
}

/* ---- memory that libvirt has saved ---- */

static void on_forgotten(const char *names, const GError *error, gpointer data)
{
    g_auto(GStrv) vms = g_strsplit(error ? "" : names, "\n", -1); /* the next look is soon */
    for (guint i = 0; vms[i] && *vms[i]; i++)
        g_message("discarded the saved memory of %s on this host: the VM is running again, and its disks have changed",
            vms[i]);
}

/* One that was saved here and runs here again was started with that memory, or without it by the agent, which throws it
 * away at once. */
static void forget_saved(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GString) uuids = g_string_new(NULL);
    for (guint i = 0; i < view->config->vms->len; i++) {
        HaWhere where = ha_view_where(view, ((const HaConfigVm *)view->config->vms->pdata[i])->name);
        if (where.state == HA_VM_RUNNING && where.report && !g_str_equal(where.node, daemon->self))
            g_string_append_printf(uuids, "%s ", where.report->uuid);
    }
    if (uuids->len)
        io_libvirt_forget_saved(daemon->libvirt, uuids->str, on_forgotten, daemon);
}

void hd_places_autostart(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (!view->config || view->config->vms->len == 0 ||
        (daemon->autostart_ms && hd_now_ms() - daemon->autostart_ms < AUTOSTART_MS))
        return;
    daemon->autostart_ms = hd_now_ms();
    g_autoptr(GString) uuids = g_string_new(NULL);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (needs && needs->uuid)
            g_string_append_printf(uuids, "%s ", needs->uuid);
    }
    io_libvirt_no_autostart(daemon->libvirt, uuids->str, on_taken, daemon);
    forget_saved(daemon);
}

/* ---- a VM that is taken over ---- */

/* An answer that waits until libvirt's autostart was taken from the VM: from here on the cluster starts it. */
typedef struct {
    HdDaemon *daemon;
    WireAnswer answer; /* its texts are owned */
} TakeOver;

static void on_autostart_taken(const char *names, const GError *error, gpointer data)
{
    TakeOver *take = data;
    WireAnswer answer = take->answer;
    g_autofree char *text = answer.text, *warning = answer.warning, *more = NULL;
    const char *said =
        error      ? "could not check libvirt's autostart setting of the VM; hactld will retry shortly"
        : names[0] ? "libvirt's autostart was enabled for the VM and is now disabled, because the cluster starts the VM"
                   : NULL;
    if (said)
        answer.warning = more = warning ? g_strdup_printf("%s; %s", warning, said) : g_strdup(said);
    hd_answered(take->daemon, &answer);
    g_free(take);
}

void hd_take_over(HdDaemon *daemon, HdPending *pending, const WireAnswer *answer)
{
    const HaNeeds *needs = ha_view_needs(ha_core_view(daemon->core), pending->hash);
    TakeOver *take = g_new0(TakeOver, 1);
    take->daemon = daemon;
    take->answer = *answer;
    take->answer.text = g_strdup(answer->text);
    take->answer.warning = g_strdup(answer->warning);
    hd_mark(daemon, pending->taken, pending->hash);
    g_clear_pointer(&pending->taken, g_free);
    g_ptr_array_add(daemon->pending, pending);
    io_libvirt_no_autostart(daemon->libvirt, needs ? needs->uuid : "", on_autostart_taken, take);
}
