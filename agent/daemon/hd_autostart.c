/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_autostart.h"

#include "agent/daemon/hd_definitions.h"

#define AUTOSTART_MS 30000

struct HdAutostart {
    gint64 next_ms;
    gboolean failed; /* the last check did */
};

static void tell_leader(HdDaemon *daemon, const char *vm)
{
    if (!ha_core_leader(daemon->core))
        return;
    HaRequest *request = ha_request_new(HA_REQUEST_AUTOSTART, 0);
    request->vm = g_strdup(vm);
    request->node = g_strdup(daemon->self);
    hd_ask_leader(daemon, NULL, request, NULL);
    ha_request_free(request);
}

static void on_taken(const char *names, const GError *error, gpointer data)
{
    HdDaemon *daemon = data;
    if (error && !daemon->own.autostart->failed) /* once, not every ten seconds */
        g_warning("cannot check libvirt's autostart setting of the cluster's VMs: %s", error->message);
    daemon->own.autostart->failed = error != NULL;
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

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    if (!view->config || view->config->vms->len == 0 || !hd_is_due(&daemon->own.autostart->next_ms, AUTOSTART_MS))
        return;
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

gboolean hd_take_over(HdDaemon *daemon, const HdPending *pending, const WireAnswer *answer)
{
    if (answer->answer != HA_ANSWER_OK)
        return FALSE;
    const HaNeeds *needs = ha_view_needs(ha_core_view(daemon->core), pending->hash);
    TakeOver *take = g_new0(TakeOver, 1);
    take->daemon = daemon;
    take->answer = *answer;
    take->answer.text = g_strdup(answer->text);
    take->answer.warning = g_strdup(answer->warning);
    hd_mark(daemon, pending->taken, pending->hash);
    io_libvirt_no_autostart(daemon->libvirt, needs ? needs->uuid : "", on_autostart_taken, take);
    return TRUE;
}

const HdPart hd_part_autostart = {.size = sizeof(struct HdAutostart), .tick = tick};
