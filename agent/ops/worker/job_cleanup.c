/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/worker/job_cleanup.h"

#include "agent/base/io_run.h"
#include "agent/base/io_user.h"
#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/image/io_overlay.h"
#include "agent/io/io_job.h"
#include "agent/job/job_process.h"
#include "agent/ops/pool/cli_pool_find.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/ops/v2v/cli_v2v_run.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/setup/su_service.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

/* ---- on the job's host ---- */

/* For an older hactl, which does not say who asks. */
gboolean cli_task_job_cancel(const char *input, GString *output, GError **error)
{
    return io_job_cancel(ST_JOB_RUNS, input, "root", error);
}

/* Programs that the worker has started, such as qemu-img, may still be writing. */
gboolean cli_task_job_tidy(const char *input, GString *output, GError **error)
{
    g_autofree char *scope = job_process_scope(input);
    const char *const argv[] = {"systemctl", "kill", "--signal=KILL", scope, NULL};
    if (su_service_has_systemd())
        io_run_free(io_run(argv, NULL, IO_RUN_QUICK_MS)); /* it fails if none is left */
    g_autoptr(HaJob) job = io_job_read(ST_JOBS, input, error);
    for (guint i = 0; job && i < job->files->len; i++) {
        const HaJobFile *file = job->files->pdata[i];
        g_autofree char *name = g_path_get_basename(file->path);
        struct stat found;
        if (file->temporary && g_str_has_prefix(name, "hactl-") && lstat(file->path, &found) == 0 &&
            S_ISDIR(found.st_mode) && found.st_uid == 0)
            cli_v2v_dir_remove(file->path, job->command);
    }
    return job != NULL;
}

/* ---- on any host ---- */

/* Asking an LVM pool for room also frees its unfinished volumes. */
static gboolean find_volume(
    const HaPoolSpec *pool, const char *path, const char *title, gboolean *ret_found, GError **error)
{
    return cli_volume_room(pool, 0, title, error) && cli_volume_exists(pool, path, title, ret_found, error);
}

/* @pool: NULL for an overlay outside the pools, which is never disposable. */
static gboolean clean_volume(const HaPoolSpec *pool, const HaJobFile *file, const char *title, GError **error)
{
    gboolean found = !pool;
    if (pool && !find_volume(pool, file->path, title, &found, error))
        return FALSE;
    g_autoptr(GHashTable) users =
        found ? cli_disk_users_find(NULL, (const char *const[]){file->path, NULL}, title, error) : NULL;
    if (!users)
        return !found;
    const char *user = g_hash_table_lookup(users, file->path);
    if (user)
        printf("kept %s: it is used by %s\n", file->path, user);
    else if (!file->disposable || !pool)
        printf("kept %s: no VM uses it, but one may have written to it; delete it if you do not need it\n", file->path);
    else if (cli_volume_remove(pool, file->path, file->identity, title, error))
        printf("deleted %s\n", file->path);
    else
        return FALSE;
    return TRUE;
}

static gboolean confirm(const HaJob *job, const char *title, GError **error)
{
    g_autoptr(GString) stake = g_string_new(NULL);
    for (guint i = 0; i < job->files->len; i++) {
        const HaJobFile *file = job->files->pdata[i];
        if (file->disposable)
            g_string_append_printf(stake, "This deletes %s, unless it is in use.\n", file->path);
    }
    return stake->len == 0 || cli_ask_job(title, stake->str, job->id, error);
}

gboolean job_cleanup(const HaJob *job, gboolean ask, const char *title, GError **error)
{
    g_autoptr(WireResult) result = !ask || confirm(job, title, error) ? cli_client_view(title, error) : NULL;
    for (guint i = 0; result && i < job->files->len; i++) {
        const HaJobFile *file = job->files->pdata[i];
        g_autoptr(HaPoolSpec) pool = cli_pool_of_path_in(result->view, file->path);
        if (file->temporary)
            continue;
        struct stat found;
        if (!pool && !io_overlay_is(file->path))
            printf("kept %s on %s, which may be incomplete; delete it if you do not need it\n", file->path, job->node);
        else if (!pool && io_user_stat(file->path, &found) != 0)
            printf("%s is not on this host; if %s has it, leave it there unless you are sure that no VM uses it\n",
                file->path, job->node);
        else if (!clean_volume(pool, file, title, error))
            return FALSE;
    }
    return result != NULL;
}
