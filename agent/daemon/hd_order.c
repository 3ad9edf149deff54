/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The leader's orders for a VM on this host: resume it, cancel its migration, or ask its guest to shut down. */
#include "agent/daemon/hd_daemon.h"
#include "agent/io/libvirt/io_off.h"

#include <string.h>

struct HdOrder {
    IoOff *off;
};

typedef struct {
    HdDaemon *daemon;
    guint64 request_id;
    char *vm;
} Resume;

static void answer(HdDaemon *daemon, guint64 request_id, HaAnswer answer, char *text)
{
    hd_cast(daemon, wire_cast_answer(&(WireAnswer){
                        .request_id = request_id, .answer = answer, .text = text, .epoch = hd_epoch(daemon)}));
    g_free(text);
}

static void on_resumed(const GError *error, gpointer data)
{
    Resume *resume = data;
    answer(resume->daemon, resume->request_id, error ? HA_ANSWER_FAILED : HA_ANSWER_OK,
        error ? g_strdup(error->message) : g_strdup_printf("%s resumed on %s", resume->vm, resume->daemon->self));
    g_free(resume->vm);
    g_free(resume);
}

static void take_resume(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const char *vm = cast->resume.vm;
    if (strcmp(cast->resume.node, daemon->self) != 0)
        return;
    g_autofree char *held = io_doubt_held(daemon->doubt, vm), *target = io_doubt_target(daemon->doubt, vm);
    if (held || target) {
        answer(daemon, cast->resume.request_id, HA_ANSWER_REFUSED,
            g_strdup_printf("%s may already be running on %s, and stays paused here until the migration's outcome is "
                            "known; it resumes automatically",
                vm, held ? held : target));
        return;
    }
    Resume *resume = g_new0(Resume, 1);
    *resume = (Resume){daemon, cast->resume.request_id, g_strdup(vm)};
    io_libvirt_resume(daemon->libvirt, vm, on_resumed, resume);
}

static void on_cancelled(const GError *error, gpointer data)
{
    if (error)
        g_warning("cannot cancel a migration: %s", error->message);
}

static void take_cancel(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    g_autoptr(GError) error = NULL;
    g_autofree char *held =
        io_doubt_held(daemon->doubt, cast->cancel.vm); /* its migration is over, and libvirt hangs */
    if (strcmp(cast->cancel.node, daemon->self) != 0 || (held && cast->cancel.on))
        return;
    if (cast->cancel.on)
        io_libvirt_cancel(daemon->libvirt, cast->cancel.vm, on_cancelled, NULL);
    else if (!io_libvirt_uncancel(daemon->libvirt, cast->cancel.vm, &error))
        g_warning("%s", error->message);
}

static void take_off(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    g_autoptr(GError) error = NULL;
    const HaConfigVm *vm = ha_config_find_vm(ha_core_view(daemon->core)->config, cast->off.vm);
    if (strcmp(cast->off.node, daemon->self) != 0)
        return;
    if (!io_off_ask(daemon->own.order->off, cast->off.vm, vm ? vm->definition : NULL, cast->off.left_ms, &error))
        g_warning("cannot ask the guest of %s to shut down: %s", cast->off.vm, error->message);
}

static void start(HdDaemon *daemon)
{
    daemon->own.order->off = io_off_new(ST_OFF, IO_AGENT_PATH);
}

static void stop(HdDaemon *daemon)
{
    io_off_free(daemon->own.order->off);
}

const HdPart hd_part_order = {
    .size = sizeof(struct HdOrder),
    .start = start,
    .stop = stop,
    .casts = {{WIRE_CAST_RESUME, take_resume}, {WIRE_CAST_CANCEL, take_cancel}, {WIRE_CAST_OFF, take_off}},
};
