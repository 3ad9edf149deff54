/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_job.h"

#include "agent/state/st_hold.h"
#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_job.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <unistd.h>

HaJob *io_job_read(const char *directory, const char *id, GError **error)
{
    g_autofree char *path = g_build_filename(directory, id, NULL), *frame = NULL;
    const guint8 *payload = NULL;
    gsize len = 0;
    if (!g_file_get_contents(path, &frame, &len, error))
        return NULL;
    ProtobufCMessage *message = wire_frame_whole((const guint8 *)frame, len, WIRE_FRAME_MAX, &payload, &len, error)
                                    ? wire_unpack("Job", wire_job.message, payload, len, error)
                                    : NULL;
    HaJob *job = message ? wire_record_take(&wire_job, message, error) : NULL;
    wire_unpack_free(message);
    if (!job)
        g_prefix_error(error, "%s is damaged: ", path);
    return job;
}

/* The limit leaves room for several records in a host's report. */
gboolean io_job_write(const char *directory, const HaJob *job, GError **error)
{
    g_assert(ha_job_id_valid(job->id));
    g_autoptr(WireArena) arena = wire_arena_new();
    g_autofree char *path = g_build_filename(directory, job->id, NULL);
    g_autoptr(GBytes) frame =
        wire_pack(wire_record_put(arena, &wire_job, job), WIRE_FRAME_MAX / (2 * HA_JOBS_PER_REPORT), error);
    return frame && g_file_set_contents_full(path, g_bytes_get_data(frame, NULL), (gssize)g_bytes_get_size(frame),
                        G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}

static char *cancel_path(const char *directory, const char *id)
{
    return g_strdup_printf("%s/%s.canceled", directory, id);
}

/* A symbolic link is created with its content, and only once. */
gboolean io_job_mark_canceled(const char *directory, const char *id, const char *by, GError **error)
{
    g_autofree char *path = cancel_path(directory, id);
    if (symlink(by, path) == 0 || errno == EEXIST)
        return TRUE;
    g_set_error(error, G_FILE_ERROR, g_file_error_from_errno(errno), "cannot create %s: %s", path, g_strerror(errno));
    return FALSE;
}

char *io_job_canceled_by(const char *directory, const char *id)
{
    g_autofree char *path = cancel_path(directory, id);
    return g_file_read_link(path, NULL);
}

gboolean io_job_cancel(const char *directory, const char *id, const char *by, GError **error)
{
    g_autoptr(HaJob) job = ha_job_id_valid(id) ? io_job_read(directory, id, NULL) : NULL;
    if (!job || !job->cancelable || !job->pid || !io_job_is_alive(directory, id))
        return TRUE;
    if (!io_job_mark_canceled(directory, id, by, error))
        return FALSE;
    if (kill((pid_t)job->pid, SIGINT) == 0 || errno == ESRCH)
        return TRUE;
    g_set_error(error, G_FILE_ERROR, g_file_error_from_errno(errno), "cannot signal process %u: %s", job->pid,
        g_strerror(errno));
    return FALSE;
}

void io_job_remove(const char *directory, const char *id)
{
    g_autofree char *path = g_build_filename(directory, id, NULL), *log = io_job_log_path(directory, id);
    g_autofree char *canceled = cancel_path(directory, id);
    g_unlink(canceled);
    g_unlink(path);
    g_unlink(log);
}

GStrv io_job_ids(const char *directory)
{
    g_autoptr(GStrvBuilder) ids = g_strv_builder_new();
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));)
        if (ha_job_id_valid(name))
            g_strv_builder_add(ids, name);
    return g_strv_builder_end(ids);
}

char *io_job_log_path(const char *directory, const char *id)
{
    return g_strdup_printf("%s/%s.log", directory, id);
}

gboolean io_job_is_alive(const char *directory, const char *id)
{
    g_autofree char *log = io_job_log_path(directory, id);
    return st_hold_is_locked(log);
}
