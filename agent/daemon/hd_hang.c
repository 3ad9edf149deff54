/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_hang - which VMs of this host hang on a pool that it has lost (ha_hang.h).
 *
 * While a pool is lost, each VM with a disk there is looked at once a second (io_stall.h), without libvirt. The result
 * goes into the host's report, and into a mark for the resource agent. A pool on which a VM of another host hangs is
 * probed more often: the leader acts only on a recent answer.
 *
 * A pool whose probe hangs while its data still moves is saturated (ha_flow.h). Its VMs are reported as hung all the
 * same, because the kernel holds writes of them, but their delay counts from the last progress.
 */
#include "agent/daemon/hd_daemon.h"

#include "agent/base/io_every.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/base/io_task.h"
#include "agent/io/storage/io_flow.h"
#include "agent/io/storage/io_stall.h"
#include "agent/migrate/mig_qemu.h"

#include <errno.h>
#include <glib/gstdio.h>

#define STEP_MS 1000
#define LOOK_MS 30000
#define EARLY_MS                                                                                                       \
    2000 /* the leader counts the same delay, from a report: the mark must be due before its stop comes                \
          */

typedef struct HdHang HdHang;

/* One look, and what is kept for the next. It belongs to the thread while that runs. */
typedef struct {
    char *vm, *key;
    char **others;
    gboolean probe_hangs;
    pid_t pid;
    IoStall *stall;   /* nullable */
    IoFlow *counters; /* nullable */
    HaFlow flow;
    gboolean runs, stalled, progress;
    GError *error;
} Look;

/* One VM on one lost pool. */
typedef struct {
    char *name; /* "KEY VM"; watches are sorted by it */
    HdHang *hang;
    char *vm, *key;
    Look *look;   /* nullable */
    IoTask *task; /* nullable: under way */
    gboolean wanted, hung, warned;
    gboolean exited;    /* QEMU did, while it hung */
    gint64 progress_ms; /* monotonic: when the pool's data was last seen to move; 0 never */
    gint64 due_ms;
} Watch;

struct HdHang {
    HdDaemon *daemon;
    GPtrArray *watches; /* Watch* */
    guint source;
};

/* ---- in a thread ---- */

static void look_free(gpointer data)
{
    Look *look = data;

    g_free(look->vm);
    g_free(look->key);
    g_strfreev(look->others);
    io_stall_free(look->stall);
    io_flow_free(look->counters);
    ha_flow_clear(&look->flow);
    g_clear_error(&look->error);
    g_free(look);
}

/* A process that is exiting has none. */
static gboolean has_command_line(pid_t pid)
{
    g_autofree char *path = g_strdup_printf("/proc/%d/cmdline", (int)pid), *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) && *text;
}

static gboolean data_moves(Look *look)
{
    if (look->counters == NULL)
        look->counters = io_flow_new(look->key);
    GArray *counters = io_flow_read(look->counters, look->error ? NULL : &look->error);
    return counters && ha_flow_sample(&look->flow, counters, g_get_monotonic_time() / 1000);
}

static gpointer look_work(gpointer data)
{
    Look *look = data;
    MigQemu qemu;

    g_clear_error(&look->error);
    look->stalled = FALSE;
    look->runs = mig_qemu_open(&qemu, NULL, look->vm, NULL) && has_command_line(qemu.pid);
    if (look->runs && look->pid != qemu.pid) {
        io_stall_free(look->stall);
        look->stall = io_stall_new("/proc", qemu.pid, look->key, (const char *const *)look->others);
        look->pid = qemu.pid;
    }
    if (look->runs)
        io_stall_look(look->stall, g_get_monotonic_time() / 1000, look->probe_hangs, &look->stalled, &look->error);
    look->runs = look->runs && has_command_line(qemu.pid);
    if (!look->runs)
        g_clear_error(&look->error);
    mig_qemu_clear(&qemu);
    look->progress = data_moves(look) && look->probe_hangs;
    return look;
}

/* ---- marks ---- */

/* A VM may hang on several pools. */
static void write_mark(const HdHang *hang, const char *vm)
{
    HaHangMark mark = {.written_ms = g_get_monotonic_time() / 1000, .due_ms = G_MAXINT64};
    g_autofree char *path = st_file_of(ST_HUNG, vm);
    g_autoptr(GError) error = NULL;

    for (guint i = 0; i < hang->watches->len; i++) {
        const Watch *watch = hang->watches->pdata[i];

        if (watch->hung && g_str_equal(watch->vm, vm)) {
            mark.due_ms = MIN(mark.due_ms, watch->due_ms);
            mark.outlives_qemu = mark.outlives_qemu || ha_hang_outlives_qemu(watch->key);
        }
    }
    if (mark.due_ms == G_MAXINT64) {
        if (g_unlink(path) != 0 && errno != ENOENT)
            g_warning("cannot remove %s: %s", path, g_strerror(errno));
        return;
    }
    g_autofree char *text = ha_hang_mark_format(&mark);
    g_mkdir_with_parents(ST_HUNG, 0700); /* if this fails, the next line says why */
    if (!st_file_write(path, text, &error))
        g_warning("cannot tell the resource agent that %s hangs: %s", vm, error->message);
}

static void set_hung(Watch *watch, gboolean hung)
{
    if (watch->hung == hung)
        return;
    watch->hung = hung;
    g_message("disk I/O of %s on %s %s", watch->vm, watch->key, hung ? "hangs" : "no longer hangs");
    write_mark(watch->hang, watch->vm);
    hd_report_soon(watch->hang->daemon);
}

/* ---- watches ---- */

static void watch_free(gpointer data)
{
    Watch *watch = data;

    io_task_drop(watch->task);
    g_clear_pointer(&watch->look, look_free);
    g_free(watch->name);
    g_free(watch->vm);
    g_free(watch->key);
    g_free(watch);
}

static void note_progress(Watch *watch)
{
    if (watch->progress_ms == 0)
        g_message("%s is saturated: its probe times out, but data still moves, so %s waits", watch->key, watch->vm);
    watch->progress_ms = g_get_monotonic_time() / 1000;
}

/* Writes that the kernel has taken over from a QEMU that was killed hang for as long as the pool does. */
static void on_looked(gpointer result, gpointer data)
{
    Watch *watch = data;
    Look *look = result;

    watch->task = NULL;
    watch->look = look;
    if (look->error && !watch->warned)
        g_warning("cannot tell whether disk I/O of %s hangs: %s", watch->vm, look->error->message);
    watch->warned = look->error != NULL;
    if (look->progress)
        note_progress(watch);
    watch->exited = watch->exited || (watch->hung && !look->runs && ha_hang_outlives_qemu(watch->key));
    set_hung(watch, look->stalled || watch->exited);
}

static void on_overdue(gpointer data)
{
    g_warning("cannot tell whether disk I/O of %s hangs: /proc is not responding", ((const Watch *)data)->vm);
}

static void on_returned(gpointer data)
{
    ((Watch *)data)->task = NULL;
}

static Look *look_new(const Watch *watch, const HaNeeds *needs)
{
    Look *look = g_new0(Look, 1);
    GPtrArray *others = g_ptr_array_new();

    for (guint i = 0; i < needs->storage->len; i++)
        if (!g_str_equal(needs->storage->pdata[i], watch->key))
            g_ptr_array_add(others, g_strdup(needs->storage->pdata[i]));
    g_ptr_array_add(others, NULL);
    look->vm = g_strdup(watch->vm);
    look->key = g_strdup(watch->key);
    look->others = (char **)g_ptr_array_free(others, FALSE);
    return look;
}

static void begin_look(Watch *watch, const HaNeeds *needs, gboolean probe_hangs)
{
    static const IoTaskHandler handler = {on_looked, on_overdue, on_returned};
    Look *look = watch->look ? g_steal_pointer(&watch->look) : look_new(watch, needs);
    g_autoptr(GError) error = NULL;

    look->probe_hangs = probe_hangs;
    watch->task = io_task_run("storage-stall", look_work, look, NULL, look_free, LOOK_MS, &handler, watch, &error);
    if (watch->task == NULL) {
        watch->look = look;
        g_warning("cannot tell whether disk I/O of %s hangs: %s", watch->vm, error->message);
    }
}

static Watch *watch_of(HdHang *hang, const char *vm, const char *key)
{
    g_autofree char *name = g_strconcat(key, " ", vm, NULL);
    Watch *watch = ha_sorted_find(hang->watches, name);

    if (watch)
        return watch;
    watch = g_new0(Watch, 1);
    *watch = (Watch){.name = g_steal_pointer(&name), .hang = hang, .vm = g_strdup(vm), .key = g_strdup(key)};
    ha_sorted_put(hang->watches, watch);
    return watch;
}

/* ---- each second ---- */

static void watch_vm(HdHang *hang, const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *needs = ha_hang_needs(view, vm);

    for (guint i = 0; needs && i < needs->disk_pools->len; i++) {
        const char *key = needs->disk_pools->pdata[i];
        IoStorageLoss loss;

        if (!io_storage_lost(hang->daemon->storage, key, &loss))
            continue;
        Watch *watch = watch_of(hang, vm->name, key);
        watch->wanted = TRUE;
        watch->due_ms = MAX(loss.good_ms, watch->progress_ms) + ha_hang_delay_ms(view->config, vm) - EARLY_MS;
        if (watch->hung)
            write_mark(hang, vm->name);
        if (watch->task == NULL)
            begin_look(watch, needs, loss.probe_hangs);
    }
}

/* By libvirt's account or by Pacemaker's: libvirt may hang, or have forgotten a QEMU that was killed. */
static gboolean is_here(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, view->self);

    return (place && (place->active || place->failed || place->pending == HA_OP_STOP)) ||
           ha_view_is_on(view, vm, view->self);
}

static void confirm_for_others(const HdHang *hang, const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        guint first = 0, n = report ? ha_facts_of(report->facts, HA_HANG, &first) : 0;

        for (guint k = first; k < first + n; k++)
            io_storage_probe_soon(hang->daemon->storage, ((const HaFact *)report->facts->pdata[k])->text);
    }
}

static gboolean on_step(gpointer data)
{
    HdHang *hang = data;
    const HaView *view = ha_core_view(hang->daemon->core);
    gboolean any_lost = io_storage_any_lost(hang->daemon->storage);

    if (view->config == NULL)
        return G_SOURCE_CONTINUE;
    confirm_for_others(hang, view);
    for (guint i = 0; any_lost && i < view->config->vms->len; i++)
        if (is_here(view, view->config->vms->pdata[i]))
            watch_vm(hang, view, view->config->vms->pdata[i]);
    for (guint i = hang->watches->len; i-- > 0;) {
        Watch *watch = hang->watches->pdata[i];

        if (watch->wanted) {
            watch->wanted = FALSE;
            continue;
        }
        set_hung(watch, FALSE);
        g_ptr_array_remove_index(hang->watches, i);
    }
    return G_SOURCE_CONTINUE;
}

static void start(HdDaemon *daemon)
{
    HdHang *hang = daemon->own.hang;

    hang->daemon = daemon;
    hang->watches = g_ptr_array_new_with_free_func(watch_free);
    hang->source = io_every(STEP_MS, on_step, hang);
}

/* The marks stay, and expire. */
static void stop(HdDaemon *daemon)
{
    HdHang *hang = daemon->own.hang;
    g_source_remove(hang->source);
    g_ptr_array_unref(hang->watches);
}

/* The leader counts the delay from this age, also a leader of an earlier version. */
static void report_progress(const Watch *watch, HaReport *report)
{
    gint64 age_ms = MAX(g_get_monotonic_time() / 1000 - watch->progress_ms, 1);

    for (guint i = 0; i < report->storage->len; i++) {
        HaReportStorage *pool = report->storage->pdata[i];

        if (!pool->ok && g_str_equal(pool->key, watch->key))
            pool->good_age_ms = (guint32)MIN(pool->good_age_ms, age_ms);
    }
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    HdHang *hang = daemon->own.hang;
    for (guint i = 0; i < hang->watches->len; i++) {
        const Watch *watch = hang->watches->pdata[i];

        if (watch->hung)
            g_ptr_array_add(report->facts, ha_fact_new(HA_HANG, watch->vm, watch->key, 0));
        if (watch->progress_ms)
            report_progress(watch, report);
    }
}

const HdPart hd_part_hang = {.size = sizeof(HdHang), .start = start, .stop = stop, .fill_report = fill_report};
