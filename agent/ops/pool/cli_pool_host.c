/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_host.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define TRIAL ".trial"

/* The records of one name, locked. */
typedef struct {
    const CliPoolHost *host;
    int lock;
    char *kept_path, *trial_path;
    HaPoolSpec *kept, *trial; /* nullable */
} Records;

static void records_free(Records *records)
{
    close(records->lock);
    g_free(records->kept_path);
    g_free(records->trial_path);
    ha_pool_spec_free(records->kept);
    ha_pool_spec_free(records->trial);
    g_free(records);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Records, records_free)

static gboolean fail(const char *what, const char *path, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s; check the host's file system", what, path,
        g_strerror(errno));
    return FALSE;
}

static HaPoolSpec *read_record(const char *path)
{
    g_autofree char *line = st_file_read(path);
    return line ? ha_pool_spec_parse_line(line, TRUE, NULL) : NULL;
}

static Records *records_open(const CliPoolHost *host, const char *name, GError **error)
{
    g_autofree char *path = g_strdup_printf("%s/.%s.lock", host->records, name);
    int lock = g_mkdir_with_parents(host->records, 0700) == 0 ? open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (lock < 0 || flock(lock, LOCK_EX) != 0) {
        fail("lock", path, error);
        if (lock >= 0)
            close(lock);
        return NULL;
    }
    Records *records = g_new0(Records, 1);
    *records = (Records){.host = host, .lock = lock, .kept_path = g_build_filename(host->records, name, NULL)};
    records->trial_path = g_strconcat(records->kept_path, TRIAL, NULL);
    records->kept = read_record(records->kept_path);
    records->trial = read_record(records->trial_path);
    return records;
}

static gboolean same(const HaPoolSpec *a, const HaPoolSpec *b)
{
    return a && b && ha_record_equal(&ha_pool_spec_record, a, b);
}

static gboolean write_record(const char *path, const HaPoolSpec *pool, GError **error)
{
    g_autofree char *line = ha_pool_spec_line(pool);
    return g_file_set_contents_full(
        path, line, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}

/* Ends a record. @old: nullable: its pool, which is torn down unless @heir (nullable) has the same setup. */
static gboolean retire(
    const Records *records, const char *path, const HaPoolSpec *old, const HaPoolSpec *heir, GError **error)
{
    if (old && !(heir && ha_pool_spec_matches(heir, old))) {
        const CliPoolKind *kind = records->host->kind(old, error);
        if (!kind || (kind->tear_down && !kind->tear_down(old, error)))
            return FALSE;
    }
    return unlink(path) == 0 || errno == ENOENT || fail("remove", path, error);
}

static gboolean begin_trial(const CliPoolHost *host, const HaPoolSpec *pool, gboolean set_up, GError **error)
{
    const CliPoolKind *kind = host->kind(pool, error);
    g_autoptr(Records) records = kind ? records_open(host, pool->name, error) : NULL;
    if (!records)
        return FALSE;
    if (records->kept && !ha_pool_spec_matches(records->kept, pool)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "another pool named %s is still set up on this host; run 'hactl status' to see why, or choose another name",
            pool->name);
        return FALSE;
    }
    if (!same(records->kept, pool) && (!retire(records, records->trial_path, records->trial, pool, error) ||
                                          !write_record(records->trial_path, pool, error)))
        return FALSE;
    return !set_up || !kind->set_up || kind->set_up(pool, error);
}

gboolean cli_pool_host_try(const CliPoolHost *host, const HaPoolSpec *pool, GError **error)
{
    return begin_trial(host, pool, TRUE, error);
}

gboolean cli_pool_host_record_trial(const CliPoolHost *host, const HaPoolSpec *pool, GError **error)
{
    return begin_trial(host, pool, FALSE, error);
}

gboolean cli_pool_host_undo(const CliPoolHost *host, const HaPoolSpec *pool, GError **error)
{
    g_autoptr(Records) records = records_open(host, pool->name, error);
    if (!records || !same(records->trial, pool))
        return records != NULL;
    /* If this fails, the expired record makes hactld retry at once. */
    if (utimensat(AT_FDCWD, records->trial_path, (const struct timespec[]){{0}, {0}}, 0) != 0)
        return fail("update", records->trial_path, error);
    return retire(records, records->trial_path, pool, records->kept, error);
}

gboolean cli_pool_host_remove(const CliPoolHost *host, const HaPoolSpec *pool, GError **error)
{
    g_autoptr(Records) records = records_open(host, pool->name, error);
    return records && (!same(records->trial, pool) || retire(records, records->trial_path, pool, NULL, error)) &&
           (!same(records->kept, pool) || retire(records, records->kept_path, pool, NULL, error));
}

/* ---- as the cluster has it ---- */

static gboolean sync_wanted(const CliPoolHost *host, const HaPoolSpec *pool, GError **error)
{
    const CliPoolKind *kind = host->kind(pool, error);
    g_autoptr(Records) records = kind ? records_open(host, pool->name, error) : NULL;
    if (!records)
        return FALSE;
    if (!same(records->kept, pool) && (!retire(records, records->kept_path, records->kept, pool, error) ||
                                          !write_record(records->kept_path, pool, error)))
        return FALSE;
    return retire(records, records->trial_path, records->trial, pool, error) &&
           (!kind->set_up || kind->set_up(pool, error)) && (!kind->verify || kind->verify(pool, error));
}

static gboolean is_on_trial(const Records *records)
{
    struct stat file;
    return records->trial && stat(records->trial_path, &file) == 0 &&
           ABS(g_get_real_time() / G_USEC_PER_SEC - file.st_mtime) < CLI_POOL_TRIAL_S;
}

static gboolean sync_unwanted(const CliPoolHost *host, const char *name, GError **error)
{
    g_autoptr(Records) records = records_open(host, name, error);
    if (!records)
        return FALSE;
    const HaPoolSpec *trial = is_on_trial(records) ? records->trial : NULL;
    return retire(records, records->kept_path, records->kept, trial, error) &&
           (trial || retire(records, records->trial_path, records->trial, NULL, error));
}

/* Returns: (transfer full) char*, ascending. */
static GPtrArray *recorded_names(const CliPoolHost *host)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GDir) directory = g_dir_open(host->records, 0, NULL);
    for (const char *file = NULL; directory && (file = g_dir_read_name(directory));) {
        g_autofree char *name = g_strndup(file, strlen(file) - (g_str_has_suffix(file, TRIAL) ? strlen(TRIAL) : 0));
        if (ha_pool_name_valid(name) && !g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL))
            g_ptr_array_add(names, g_steal_pointer(&name));
    }
    ha_strings_sort(names);
    return names;
}

static void report(GString *problems, const char *name, const GError *error)
{
    g_autofree char *text = cli_format_clean(error->message);
    g_string_append_printf(problems, "%s %s\n", name, text);
}

static gboolean is_listed(char **lines, const char *name)
{
    for (char **line = lines; *line; line++)
        if (g_str_has_prefix(*line, name) && (*line)[strlen(name)] == ' ')
            return TRUE;
    return FALSE;
}

/* Old pools go first, because a new one may have the same mount point. */
void cli_pool_host_sync(const CliPoolHost *host, const char *wanted, GString *problems)
{
    g_auto(GStrv) lines = g_strsplit(wanted, "\n", -1);
    g_autoptr(GPtrArray) recorded = recorded_names(host);
    for (guint i = 0; i < recorded->len; i++) {
        g_autoptr(GError) error = NULL;
        if (!is_listed(lines, recorded->pdata[i]) && !sync_unwanted(host, recorded->pdata[i], &error))
            report(problems, recorded->pdata[i], error);
    }
    for (char **line = lines; *line; line++) {
        g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse_line(*line, TRUE, NULL);
        g_autoptr(GError) error = NULL;
        if (pool && !sync_wanted(host, pool, &error))
            report(problems, pool->name, error);
    }
}

/* ---- the tasks ---- */

const CliPoolHost cli_pool_this_host = {ST_NAMED_POOLS, cli_pool_kind};

gboolean cli_task_pool_inspect(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, FALSE, error);
    const CliPoolKind *kind = pool ? cli_pool_kind(pool, error) : NULL;
    return kind && (!kind->inspect || kind->inspect(pool, error));
}

gboolean cli_task_pool_try(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    return pool && cli_pool_host_try(&cli_pool_this_host, pool, error);
}

gboolean cli_task_pool_undo(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    return pool && cli_pool_host_undo(&cli_pool_this_host, pool, error);
}

gboolean cli_task_pool_remove(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    return pool && cli_pool_host_remove(&cli_pool_this_host, pool, error);
}

gboolean cli_task_pool_sync(const char *input, GString *output, GError **error)
{
    cli_pool_host_sync(&cli_pool_this_host, input, output);
    return TRUE;
}
