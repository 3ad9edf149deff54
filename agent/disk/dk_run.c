/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_run_private.h"

#include "agent/core/migration/ha_carry.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/mount/io_mount.h"
#include "agent/image/io_trail.h"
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
    g_autofree char *path = dk_copy_run_path(ST_DISK_RUNS, run->copy->vm, "cancel"), *id = NULL;

    return g_atomic_int_get(run->outside->stop) ||
           (g_file_get_contents(path, &id, NULL, NULL) && strcmp(id, run->copy->id) == 0);
}

gboolean dk_run_must_end(DkRun *run)
{
    const DkCopy *copy = run->copy;
    guint64 free_bytes = 0, total_bytes = 0;

    if (run->why || dk_run_cancelled(run))
        return TRUE;
    if (!copy->made || !dk_file_room(copy->to_path, &free_bytes, &total_bytes) ||
        !ha_carry_must_stop(free_bytes, total_bytes))
        return FALSE;
    g_autofree char *dir = g_path_get_dirname(copy->to_path);
    run->why = g_strdup_printf("the copy was stopped because %s was running out of space; free up space there", dir);
    return TRUE;
}

/* For the journal: what GLib sends there itself bears no unit when the process ends right after. */
static void say(const DkRun *run, const char *what)
{
    g_printerr("%s of %s: %s\n", run->copy->disk, run->copy->vm, what);
}

static void tell(DkRun *run, DkStateKind kind)
{
    run->state.kind = kind;
    run->state.in_step = run->copy->in_step;
    dk_state_write(ST_DISK_RUNS, run->copy->vm, &run->state);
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
    return dk_copy_write(ST_DISK_COPIES, run->copy, error);
}

static char *definition_of(const DkNext *next, GError **error)
{
    return io_definition_store_read(ST_DEFINITIONS, next->definition, NULL, error);
}

DkAt dk_run_next(DkRun *run, DkNext *ret_next)
{
    g_auto(DkNext) next = {0};
    GError *error = NULL;
    g_autofree char *xml = dk_cib_read(run->copy->vm, &next, &error) ? definition_of(&next, &error) : NULL;

    if (xml == NULL) {
        dk_run_wait(run, error);
        return DK_AT_UNKNOWN;
    }
    *ret_next = next;
    next = (DkNext){0};
    return dk_domain_at(xml, run->copy->disk, run->copy->from, run->copy->to, NULL);
}

char *dk_run_publish(DkRun *run, const DkNext *next, GError **error)
{
    g_autofree char *old = definition_of(next, error), *xml = old ? dk_domain_with(old, run->copy->xml) : NULL;
    g_autofree char *hash = xml ? io_definition_hash(xml, strlen(xml)) : NULL;
    g_autoptr(GError) why = NULL;

    if (old && !xml)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "cannot add the copy to the VM's definition");
    /* Without hactld here what the hosts have been given will do, unless an admin has changed the VM since. */
    if (hash && !run->outside->publish(xml, &why) && g_strcmp0(hash, run->copy->published) != 0) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    return g_steal_pointer(&hash);
}

/* ---- the end ---- */

/* Read back before the source is given up. */
static gboolean is_whole(const DkCopy *copy, GError **error)
{
    g_auto(IoImage) image = {0};

    if (!dk_image_read(dk_copy_target(copy), &image, error))
        return FALSE;
    if (image.size_bytes == copy->size_bytes)
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
        "the size of %s differs from that of %s; the source was kept", copy->to, copy->from);
    return FALSE;
}

static IoTrailImage target_of(const DkCopy *copy)
{
    return (IoTrailImage){copy->to_path ? copy->to_path : copy->to, copy->to_path ? copy->format : NULL, copy->xml};
}

/* Returns: FALSE if it has to be tried again. */
static gboolean record_former(const DkRun *run)
{
    const DkCopy *copy = run->copy;
    g_autofree char *entry = run->no_trail ? io_trail_entry_instead(copy->from, copy->from_path, target_of(copy))
                                           : io_trail_entry(copy->from, copy->from_path, target_of(copy));

    return !entry || run->outside->record_former(copy->uuid, (const char *const[]){entry, NULL}, NULL);
}

/* This must not hold up a move out of a full pool. The hosts' list of former disks then has the record. */
static void leave_trail(DkRun *run)
{
    const DkCopy *copy = run->copy;
    const IoTrailImage from = {copy->from_path, copy->from_format}, to = target_of(copy);
    g_autoptr(GError) error = NULL;

    gboolean shared = copy->from_path && io_mount_is_shared(copy->from_path);
    if (!(shared ? io_trail_leave(copy->uuid, from, to, &error) : io_trail_end(copy->uuid, to.path, &error)))
        say(run, error->message);
    run->no_trail = shared && error;
}

static gboolean give_up_source(DkRun *run, GError **error)
{
    const DkCopy *copy = run->copy;

    leave_trail(run);
    if (copy->source != DK_SOURCE_KEEP && ha_rbd_is_pooled(copy->from))
        return run->outside->set_aside(copy, &run->state.where, error);
    if (copy->source != DK_SOURCE_KEEP && ha_lvm_parse(copy->from_address, NULL, NULL)) {
        (void)io_lvm_deactivate_path("", copy->from_address, NULL); /* an active volume keeps its name */
        return run->outside->set_aside(copy, &run->state.where, error);
    }
    return dk_file_give_up(copy, g_get_real_time() / G_USEC_PER_SEC, &run->state.where, error);
}

static gboolean clear_up(DkRun *run, gboolean moved, GError **error)
{
    if (!moved)
        return dk_file_drop(run->copy, error);
    return is_whole(run->copy, error) && dk_file_keep(run->copy, error) && give_up_source(run, error);
}

/* Without hactld here nobody can be told: it will be back. Who ends before that leaves the copy to the next. */
static void forget(const DkRun *run, gboolean recorded)
{
    g_autofree char *cancel = dk_copy_run_path(ST_DISK_RUNS, run->copy->vm, "cancel");

    while (!(recorded || record_former(run)) || !run->outside->forget(run->copy, &run->state)) {
        if (g_atomic_int_get(run->outside->stop))
            return;
        g_usleep(FORGET_MS * 1000);
    }
    g_unlink(cancel);
    dk_copy_remove(ST_DISK_COPIES, run->copy->vm, run->copy->id);
}

/* Volumes of LVM pools are active only while they are needed. If this fails, so does the copy, with its own reason. */
static void activate(const DkCopy *copy)
{
    const char *paths[] = {copy->from_address, copy->to_address};

    for (gsize i = 0; i < G_N_ELEMENTS(paths); i++) {
        g_autoptr(GError) error = NULL;
        if (!io_lvm_activate_path("", paths[i], &error))
            g_warning("%s", error->message);
    }
}

/* The one that a running VM goes on with is open, and stays active until libvirt's hook releases it. */
static void deactivate(const DkCopy *copy, gboolean moved)
{
    g_autoptr(GError) error = NULL;

    if (!io_lvm_deactivate_path("", moved ? copy->from_address : copy->to_address, &error))
        g_warning("%s", error->message);
    (void)io_lvm_deactivate_path("", moved ? copy->to_address : copy->from_address, NULL);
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
    deactivate(run->copy, moved);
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
    const DkCopy *copy = run->copy;
    DkLook at = {
        .cancelled = dk_run_must_end(run),
        .lags = dk_rule_lags(run->first_bytes, run->state.done_bytes),
        .begun = copy->begun,
        .in_step = copy->in_step,
        .stopped = copy->stopped,
    };

    switch (dk_host_look(&run->host, copy->uuid, &xml)) {
    case DK_HOST_SILENT:
        dk_run_wait(run, g_error_new(DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "libvirt is not responding"));
        return FALSE;
    case DK_HOST_HERE:
        at.present = TRUE;
        at.live = dk_domain_at(xml, copy->disk, copy->from, copy->to, &at.mirror);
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

static gboolean begin_copy(DkRun *run, const DkNext *next, GError **error)
{
    g_autoptr(GError) why = NULL;
    char *hash = dk_run_publish(run, next, error);

    if (hash == NULL)
        return FALSE;
    g_free(run->copy->published);
    run->copy->published = hash;
    run->begun_us = g_get_monotonic_time();
    run->copy->begun = TRUE;
    if (!dk_run_note(run, error))
        return FALSE;
    if (!dk_host_copy(&run->host, run->copy, &why))
        run->why = g_strdup(why->message);
    return TRUE;
}

static gboolean again(DkRun *run, GError **error)
{
    say(run, "the guest is writing faster than the disk can be copied; restarting the copy with synchronous writes to "
             "both images");
    run->copy->in_step = TRUE;
    run->copy->begun = FALSE;
    return dk_run_note(run, error);
}

static gboolean set_stopped(DkRun *run, gboolean stopped, GError **error)
{
    run->copy->stopped = stopped;
    return dk_run_note(run, error);
}

static gboolean resume(DkRun *run, GError **error)
{
    return dk_host_stop(&run->host, run->copy->uuid, FALSE, error) && set_stopped(run, FALSE, error);
}

/*
 * The guest stands still from before the last write to the source until the next start would take the copy. Everything
 * that takes its time is done before. What fails half-way is taken up by the next look.
 */
static gboolean switch_over(DkRun *run, DkNext *next, GError **error)
{
    g_autofree char *hash = dk_run_publish(run, next, error);

    if (hash == NULL || !dk_cib_is_quiet(run->copy->vm, next, error))
        return FALSE;
    g_free(next->same_run);
    next->same_run = dk_cib_same_run(run->copy->vm, error);
    if (next->same_run == NULL || !set_stopped(run, TRUE, error))
        return FALSE;
    gint64 began_us = g_get_monotonic_time();
    gboolean ok =
        dk_host_stop(&run->host, run->copy->uuid, TRUE, error) && dk_host_abort(&run->host, run->copy, TRUE, error) &&
        dk_cib_define(run->copy->vm, next, hash, error) && dk_host_stop(&run->host, run->copy->uuid, FALSE, error);
    run->state.pause_ms = (guint32)((g_get_monotonic_time() - began_us) / 1000);
    return ok && set_stopped(run, FALSE, error);
}

static gboolean define(DkRun *run, const DkNext *next, GError **error)
{
    g_autofree char *hash = dk_run_publish(run, next, error);

    return hash && dk_cib_define(run->copy->vm, next, hash, error);
}

static void wait_on(DkRun *run)
{
    gint64 taken_ms = (g_get_monotonic_time() - run->begun_us) / 1000;

    dk_host_progress(&run->host, run->copy, &run->state.done_bytes, &run->state.total_bytes);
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
        ok = begin_copy(run, next, &error);
        break;
    case DK_ACT_ABORT:
        ok = dk_host_abort(&run->host, run->copy, FALSE, &error);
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
        run->copy->made = FALSE;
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
    g_autofree char *same_run = run->copy->stopped ? dk_cib_same_run(run->copy->vm, &error) : NULL;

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
    run.copy = dk_copy_read(ST_DISK_COPIES, vm, &why);
    if (run.copy) {
        run.state.id = g_strdup(run.copy->id);
        tell(&run, DK_STATE_COPYING); /* on saturated storage the first step can outlast the command's patience */
        activate(run.copy);
        while (!(run.copy->off ? dk_off_step(&run) : live_step(&run)))
            ;
    }
    dk_host_close(&run.host);
    dk_state_clear(&run.state);
    dk_copy_free(run.copy);
    g_free(run.why);
    close(lock);
    if (why == NULL)
        return TRUE;
    g_propagate_error(error, g_steal_pointer(&why));
    return FALSE;
}
