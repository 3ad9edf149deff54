/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_run_private.h"

#include "agent/core/model/ha_carry.h"
#include "agent/core/model/ha_lvm.h"
#include "agent/definition/io_mount.h"
#include "agent/definition/io_trail.h"
#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_image.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_store.h"
#include "agent/state/st_file.h"
#include "agent/io/storage/io_lvm.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define STEP_MS 500
#define FIRST_STEP_MS 25 /* the copy of a small disk is over in a moment */
#define FORGET_MS 2000

/* ---- what both kinds need ---- */

gboolean dk_run_cancelled(const DkRun *run)
{
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, run->job->vm, "cancel"), *id = NULL;

    return g_atomic_int_get(run->outside->stop) ||
           (g_file_get_contents(path, &id, NULL, NULL) && strcmp(id, run->job->id) == 0);
}

gboolean dk_run_must_end(DkRun *run)
{
    const DkCopy *job = run->job;
    guint64 free_bytes = 0, total_bytes = 0;

    if (run->why || dk_run_cancelled(run))
        return TRUE;
    if (!job->made || !dk_file_room(job->to_path, &free_bytes, &total_bytes) ||
        !ha_carry_must_stop(free_bytes, total_bytes))
        return FALSE;
    g_autofree char *dir = g_path_get_dirname(job->to_path);
    run->why = g_strdup_printf("the copy was stopped because %s was running out of space; free up space there", dir);
    return TRUE;
}

/* For the journal: what GLib sends there itself bears no unit when the process ends right after. */
static void say(const DkRun *run, const char *what)
{
    g_printerr("%s of %s: %s\n", run->job->disk, run->job->vm, what);
}

static void tell(DkRun *run, DkStateKind kind)
{
    run->state.kind = kind;
    run->state.in_step = run->job->in_step;
    dk_state_write(ST_DISK_RUNS, run->job->vm, &run->state);
}

void dk_run_wait(DkRun *run, GError *error)
{
    if (error && g_strcmp0(run->state.why, error->message) != 0)
        say(run, error->message);
    g_free(run->state.why);
    run->state.why = error ? g_strdup(error->message) : NULL;
    tell(run, error ? DK_STATE_WAITING : DK_STATE_COPYING);
    g_clear_error(&error);
}

gboolean dk_run_note(DkRun *run, GError **error)
{
    return dk_copy_write(ST_DISK_COPIES, run->job, error);
}

static char *definition_of(const DkNext *next, GError **error)
{
    return io_definition_store_read(ST_DEFINITIONS, next->definition, NULL, error);
}

DkAt dk_run_next(DkRun *run, DkNext *ret_next)
{
    g_auto(DkNext) next = {0};
    GError *error = NULL;
    g_autofree char *xml = dk_cib_read(run->job->vm, &next, &error) ? definition_of(&next, &error) : NULL;

    if (xml == NULL) {
        dk_run_wait(run, error);
        return DK_AT_UNKNOWN;
    }
    *ret_next = next;
    next = (DkNext){0};
    return dk_domain_at(xml, run->job->disk, run->job->from, run->job->to, NULL);
}

char *dk_run_publish(DkRun *run, const DkNext *next, GError **error)
{
    g_autofree char *old = definition_of(next, error), *xml = old ? dk_domain_with(old, run->job->xml) : NULL;
    g_autofree char *hash = xml ? io_definition_hash(xml, strlen(xml)) : NULL;
    g_autoptr(GError) why = NULL;

    if (old && !xml)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "cannot add the copy to the VM's definition");
    /* Without hactld here what the hosts have been given will do, unless an admin has changed the VM since. */
    if (hash && !run->outside->publish(xml, &why) && g_strcmp0(hash, run->job->published) != 0) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    return g_steal_pointer(&hash);
}

/* ---- the end ---- */

/* Read back before the source is given up. */
static gboolean is_whole(const DkCopy *job, GError **error)
{
    g_auto(IoImage) image = {0};

    if (!dk_image_read(dk_copy_target(job), &image, error))
        return FALSE;
    if (image.size_bytes == job->size_bytes)
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "the size of %s differs from that of %s; the source was kept", job->to, job->from);
    return FALSE;
}

static IoTrailImage target_of(const DkCopy *job)
{
    return (IoTrailImage){job->to_path ? job->to_path : job->to, job->to_path ? job->format : NULL, job->xml};
}

/* Returns: FALSE if it has to be tried again. */
static gboolean record_former(const DkRun *run)
{
    const DkCopy *job = run->job;
    g_autofree char *entry = io_trail_entry(job->from, job->from_path, target_of(job));

    return !entry || run->outside->record_former(job->uuid, (const char *const[]){entry, NULL}, NULL);
}

/* This must not hold up a move out of a full pool. */
static void leave_trail(const DkRun *run)
{
    const DkCopy *job = run->job;
    const IoTrailImage from = {job->from_path, job->from_format}, to = target_of(job);
    g_autoptr(GError) error = NULL;

    gboolean shared = job->from_path && io_mount_is_shared(job->from_path);
    if (!(shared ? io_trail_leave(job->uuid, from, to, &error) : io_trail_end(job->uuid, to.path, &error)))
        say(run, error->message);
}

static gboolean give_up_source(DkRun *run, GError **error)
{
    const DkCopy *job = run->job;

    leave_trail(run);
    if (job->source != DK_SOURCE_KEEP && ha_lvm_parse(job->from_address, NULL, NULL)) {
        (void)io_lvm_deactivate_path("", job->from_address, NULL); /* an active volume keeps its name */
        return run->outside->set_aside(job, &run->state.where, error);
    }
    return dk_file_give_up(job, g_get_real_time() / G_USEC_PER_SEC, &run->state.where, error);
}

static gboolean clear_up(DkRun *run, gboolean moved, GError **error)
{
    if (!moved)
        return dk_file_drop(run->job, error);
    return is_whole(run->job, error) && dk_file_keep(run->job, error) && give_up_source(run, error);
}

/* Without hactld here nobody can be told: it will be back. Who ends before that leaves the job to the next. */
static void forget(const DkRun *run, gboolean recorded)
{
    g_autofree char *cancel = dk_copy_run_path(ST_DISK_RUNS, run->job->vm, "cancel");

    while (!(recorded || record_former(run)) || !run->outside->forget(run->job, &run->state)) {
        if (g_atomic_int_get(run->outside->stop))
            return;
        g_usleep(FORGET_MS * 1000);
    }
    g_unlink(cancel);
    dk_copy_remove(ST_DISK_COPIES, run->job->vm, run->job->id);
}

/* Volumes of LVM pools are active only while they are needed. If this fails, so does the copy, with its own reason. */
static void activate(const DkCopy *job)
{
    const char *paths[] = {job->from_address, job->to_address};

    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++) {
        g_autoptr(GError) error = NULL;
        if (!io_lvm_activate_path("", paths[i], &error))
            g_warning("%s", error->message);
    }
}

/* The one that a running VM goes on with is open, and stays active until libvirt's hook releases it. */
static void deactivate(const DkCopy *job, gboolean moved)
{
    g_autoptr(GError) error = NULL;

    if (!io_lvm_deactivate_path("", moved ? job->from_address : job->to_address, &error))
        g_warning("%s", error->message);
    (void)io_lvm_deactivate_path("", moved ? job->to_address : job->from_address, NULL);
}

gboolean dk_run_end(DkRun *run, gboolean moved)
{
    GError *error = NULL;
    gboolean cancelled = !run->why && dk_run_cancelled(run);

    if (!clear_up(run, moved, &error)) {
        dk_run_wait(run, error);
        return FALSE;
    }
    gboolean recorded = !moved || record_former(run);
    deactivate(run->job, moved);
    g_free(run->state.why);
    run->state.why = moved || cancelled ? NULL : g_strdup(run->why ? run->why : "the VM has stopped");
    say(run, moved ? "storage move completed" : cancelled ? "storage move canceled" : run->state.why);
    tell(run, moved ? DK_STATE_MOVED : cancelled ? DK_STATE_CANCELLED : DK_STATE_FAILED);
    forget(run, recorded);
    return TRUE;
}

/* ---- a VM that runs ---- */

static gboolean look(DkRun *run, DkLook *ret_look, DkNext *next)
{
    g_autofree char *xml = NULL;
    const DkCopy *job = run->job;
    DkLook at = {
        .cancelled = dk_run_must_end(run),
        .lags = dk_rule_lags(run->first_bytes, run->state.done_bytes),
        .begun = job->begun,
        .in_step = job->in_step,
        .stopped = job->stopped,
    };

    switch (dk_host_look(&run->host, job->uuid, &xml)) {
    case DK_HOST_SILENT:
        dk_run_wait(run, g_error_new(DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "libvirt is not responding"));
        return FALSE;
    case DK_HOST_HERE:
        at.present = TRUE;
        at.live = dk_domain_at(xml, job->disk, job->from, job->to, &at.mirror);
        break;
    case DK_HOST_GONE:
        break;
    }
    /* While it copies nothing depends on it, and asking costs a process. */
    gboolean copies = at.mirror == DK_MIRROR_COPYING && !at.stopped && !at.cancelled;
    at.next = copies ? DK_AT_FROM : dk_run_next(run, next);
    *ret_look = at;
    return TRUE;
}

static gboolean copy(DkRun *run, const DkNext *next, GError **error)
{
    g_autoptr(GError) why = NULL;
    char *hash = dk_run_publish(run, next, error);

    if (hash == NULL)
        return FALSE;
    g_free(run->job->published);
    run->job->published = hash;
    run->begun_us = g_get_monotonic_time();
    run->job->begun = TRUE;
    if (!dk_run_note(run, error))
        return FALSE;
    if (!dk_host_copy(&run->host, run->job, &why))
        run->why = g_strdup(why->message);
    return TRUE;
}

static gboolean again(DkRun *run, GError **error)
{
    say(run, "the guest is writing faster than the disk can be copied; restarting the copy with synchronous writes to "
             "both images");
    run->job->in_step = TRUE;
    run->job->begun = FALSE;
    return dk_run_note(run, error);
}

static gboolean set_stopped(DkRun *run, gboolean stopped, GError **error)
{
    run->job->stopped = stopped;
    return dk_run_note(run, error);
}

static gboolean resume(DkRun *run, GError **error)
{
    return dk_host_stop(&run->host, run->job->uuid, FALSE, error) && set_stopped(run, FALSE, error);
}

/*
 * The guest stands still from before the last write to the source until the next start would take the copy. Everything
 * that takes its time is done before. What fails half-way is taken up by the next look.
 */
static gboolean switch_over(DkRun *run, DkNext *next, GError **error)
{
    g_autofree char *hash = dk_run_publish(run, next, error);

    if (hash == NULL || !dk_cib_is_quiet(run->job->vm, next, error))
        return FALSE;
    g_free(next->same_run);
    next->same_run = dk_cib_same_run(run->job->vm, error);
    if (next->same_run == NULL || !set_stopped(run, TRUE, error))
        return FALSE;
    gint64 began_us = g_get_monotonic_time();
    gboolean ok = dk_host_stop(&run->host, run->job->uuid, TRUE, error) &&
                  dk_host_abort(&run->host, run->job, TRUE, error) && dk_cib_define(run->job->vm, next, hash, error) &&
                  dk_host_stop(&run->host, run->job->uuid, FALSE, error);
    run->state.pause_ms = (guint32)((g_get_monotonic_time() - began_us) / 1000);
    return ok && set_stopped(run, FALSE, error);
}

static gboolean define(DkRun *run, const DkNext *next, GError **error)
{
    g_autofree char *hash = dk_run_publish(run, next, error);

    return hash && dk_cib_define(run->job->vm, next, hash, error);
}

static void wait_on(DkRun *run)
{
    gint64 taken_ms = (g_get_monotonic_time() - run->begun_us) / 1000;

    dk_host_progress(&run->host, run->job, &run->state.done_bytes, &run->state.total_bytes);
    if (run->first_bytes == 0 && run->state.done_bytes) /* before that QEMU has not counted it */
        run->first_bytes = run->state.total_bytes;
    dk_run_wait(run, NULL);
    g_usleep((gulong)MIN(dk_state_left_ms(&run->state, taken_ms) / 2 + FIRST_STEP_MS, STEP_MS) * 1000);
}

/* Returns: TRUE when it is over. */
static gboolean act(DkRun *run, const DkLook *at, DkNext *next)
{
    DkAct what = dk_rule_next(at);
    GError *error = NULL;
    gboolean ok = TRUE;

    switch (what) {
    case DK_ACT_WAIT:
        wait_on(run);
        break;
    case DK_ACT_COPY:
        ok = copy(run, next, &error);
        break;
    case DK_ACT_ABORT:
        ok = dk_host_abort(&run->host, run->job, FALSE, &error);
        break;
    case DK_ACT_AGAIN:
        ok = again(run, &error);
        break;
    case DK_ACT_SWITCH:
        ok = switch_over(run, next, &error);
        break;
    case DK_ACT_DEFINE:
        ok = define(run, next, &error);
        break;
    case DK_ACT_RESUME:
        ok = resume(run, &error);
        break;
    case DK_ACT_MOVED:
    case DK_ACT_BACK:
        if (what == DK_ACT_BACK && at->present && !at->cancelled)
            run->why =
                g_strdup(at->next == DK_AT_FROM
                             ? "the VM was restarted during the copy, or the source or the target had an I/O error"
                             : "the VM's definition was changed to use another image during the copy");
        if (dk_run_end(run, what == DK_ACT_MOVED))
            return TRUE;
        g_usleep(STEP_MS * 1000);
        break;
    case DK_ACT_LEAVE:
        g_free(run->why);
        run->why = g_strdup(DK_STATE_BOTH_KEPT);
        run->job->made = FALSE;
        return dk_run_end(run, FALSE);
    }
    if (!ok) {
        dk_run_wait(run, error);
        g_usleep(STEP_MS * 1000);
    }
    return FALSE;
}

static gboolean live_step(DkRun *run)
{
    g_auto(DkNext) next = {0};
    DkLook at = {0};
    GError *error = NULL;
    g_autofree char *same_run = run->job->stopped ? dk_cib_same_run(run->job->vm, &error) : NULL;

    if (error) {
        dk_run_wait(run, error);
    } else if (look(run, &at, &next) && at.next != DK_AT_UNKNOWN) {
        next.same_run = g_steal_pointer(&same_run);
        return act(run, &at, &next);
    }
    g_usleep(STEP_MS * 1000);
    return FALSE;
}

gboolean dk_run(const char *vm, const DkRunOutside *outside, GError **error)
{
    int lock = dk_copy_lock(ST_DISK_RUNS, vm);
    g_autoptr(GError) why = NULL;
    DkRun run = {.outside = outside, .begun_us = g_get_monotonic_time()};

    if (lock < 0)
        return TRUE;
    run.job = dk_copy_read(ST_DISK_COPIES, vm, &why);
    if (run.job) {
        run.state.id = g_strdup(run.job->id);
        activate(run.job);
        while (!(run.job->off ? dk_off_step(&run) : live_step(&run)))
            ;
    }
    dk_host_close(&run.host);
    dk_state_clear(&run.state);
    dk_copy_free(run.job);
    g_free(run.why);
    close(lock);
    if (why == NULL)
        return TRUE;
    g_propagate_error(error, g_steal_pointer(&why));
    return FALSE;
}
