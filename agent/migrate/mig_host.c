/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_host_private.h"

#include "agent/migrate/mig_error.h"

#include <libvirt/virterror.h>

#define CLOSE_WAIT_MS 500
#define MOOT_MS 5
#define PATIENCE_STEP_MS 100

static MigHostArgs *args_new(const char *vm, const char *text)
{
    MigHostArgs *args = g_new0(MigHostArgs, 1);

    args->vm = g_strdup(vm);
    args->text = g_strdup(text);
    return args;
}

static void args_free(MigHostArgs *args)
{
    g_free(args->vm);
    g_free(args->text);
    g_free(args->arch);
    g_free(args->machine);
    g_free(args->virt_type);
    g_free(args->format);
    g_free(args->layout);
    mig_options_clear(&args->options);
    g_free(args->ret_text);
    g_clear_pointer(&args->ret_domains, g_ptr_array_unref);
    g_clear_pointer(&args->ret_names, g_ptr_array_unref);
    g_free(args);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC(MigHostArgs, args_free)

/* ---- the host's thread ---- */

static void host_unref(MigHost *host)
{
    if (!g_atomic_int_dec_and_test(&host->refs))
        return;
    g_clear_pointer(&host->args, args_free);
    g_clear_error(&host->error);
    g_mutex_clear(&host->lock);
    g_cond_clear(&host->changed);
    g_free(host->uri);
    g_free(host->stop_path);
    g_free(host);
}

static void run_call(MigHost *host)
{
    MigHostCall call = host->call;
    MigHostArgs *args = host->args;
    g_autoptr(GError) error = NULL;

    g_mutex_unlock(&host->lock);
    gboolean ok = call(host, args, &error);
    g_mutex_lock(&host->lock);

    host->ok = ok;
    g_clear_error(&host->error);
    host->error = g_steal_pointer(&error);
    host->call = NULL;
    g_cond_broadcast(&host->changed);
}

static gpointer host_thread(gpointer data)
{
    MigHost *host = data;

    g_mutex_lock(&host->lock);
    while (!host->closing) {
        if (host->call)
            run_call(host);
        else
            g_cond_wait(&host->changed, &host->lock);
    }
    g_mutex_unlock(&host->lock);

    if (host->conn)
        virConnectClose(host->conn);

    g_mutex_lock(&host->lock);
    host->closed = TRUE;
    g_cond_broadcast(&host->changed);
    g_mutex_unlock(&host->lock);
    host_unref(host);
    return NULL;
}

/* ---- in the caller's thread ----------------------------------------------------------------------------------- */

static void begin(MigHost *host, MigHostCall call, MigHostArgs *args)
{
    g_mutex_lock(&host->lock);
    g_assert(host->stuck || host->call == NULL);
    if (host->stuck) {
        args_free(args);
    } else {
        g_clear_pointer(&host->args, args_free);
        host->args = args;
        host->call = call;
        g_cond_broadcast(&host->changed);
    }
    g_mutex_unlock(&host->lock);
}

static gboolean fail_unanswered(const MigHost *host, GError **error)
{
    g_set_error(
        error, MIG_ERROR, MIG_ERROR_TIMEOUT, "libvirt at %s did not respond within %d ms", host->uri, host->waited_ms);
    return FALSE;
}

gboolean mig_host_check_answered(MigHost *host, GError **error)
{
    return !host->stuck || fail_unanswered(host, error);
}

gboolean mig_host_is_calling(MigHost *host)
{
    g_mutex_lock(&host->lock);
    gboolean calling = host->call != NULL;
    g_mutex_unlock(&host->lock);
    return calling;
}

MigWait mig_host_wait(MigHost *host, gint timeout_ms, GError **error)
{
    gint64 end_us = g_get_monotonic_time() + (gint64)timeout_ms * 1000;
    MigWait result = MIG_WAIT_PENDING;

    g_mutex_lock(&host->lock);
    while (host->call && !host->stuck && g_cond_wait_until(&host->changed, &host->lock, end_us))
        ;
    if (host->stuck) {
        result = MIG_WAIT_FAILED;
        fail_unanswered(host, error);
    } else if (host->call == NULL) {
        result = host->ok ? MIG_WAIT_DONE : MIG_WAIT_FAILED;
        if (host->error)
            g_propagate_error(error, g_steal_pointer(&host->error));
    }
    g_mutex_unlock(&host->lock);
    return result;
}

void mig_host_leave_when(MigHost *host, gboolean (*is_moot)(gpointer), gpointer data)
{
    host->is_moot = is_moot;
    host->moot_data = data;
}

static MigWait wait_unless_moot(MigHost *host, gint timeout_ms, GError **error)
{
    gint64 end_us = g_get_monotonic_time() + (gint64)timeout_ms * 1000;
    MigWait wait = mig_host_wait(host, host->is_moot ? MIN(timeout_ms, MOOT_MS) : timeout_ms, error);

    while (wait == MIG_WAIT_PENDING && host->is_moot && g_get_monotonic_time() < end_us && !host->is_moot(host->moot_data))
        wait = mig_host_wait(host, MOOT_MS, error);
    return wait;
}

void mig_host_set_patience(MigHost *host, const MigPatience *patience)
{
    g_free(host->stop_path);
    host->patient_us = patience ? patience->until_us : 0;
    host->stop = patience ? patience->stop : NULL;
    host->stop_path = patience ? g_strdup(patience->stop_path) : NULL;
}

static gboolean is_patient(const MigHost *host, gint waited_ms)
{
    return waited_ms < MIG_HOST_PATIENCE_MS && g_get_monotonic_time() < host->patient_us &&
           !(host->stop && g_atomic_int_get(host->stop)) &&
           !(host->stop_path && g_file_test(host->stop_path, G_FILE_TEST_EXISTS)) &&
           !(host->is_moot && host->is_moot(host->moot_data));
}

/* Returns the results, borrowed until the next call; NULL and an error otherwise. Takes args. */
static MigHostArgs *finish(MigHost *host, MigHostCall call, MigHostArgs *args, gint timeout_ms, GError **error)
{
    begin(host, call, args);
    MigWait wait = wait_unless_moot(host, timeout_ms, error);
    for (; wait == MIG_WAIT_PENDING && is_patient(host, timeout_ms); timeout_ms += PATIENCE_STEP_MS)
        wait = mig_host_wait(host, PATIENCE_STEP_MS, error);
    switch (wait) {
    case MIG_WAIT_DONE:
        return host->args;
    case MIG_WAIT_FAILED:
        return NULL;
    case MIG_WAIT_PENDING:
        break;
    }
    g_mutex_lock(&host->lock);
    host->stuck = TRUE;
    g_mutex_unlock(&host->lock);
    host->waited_ms = timeout_ms;
    fail_unanswered(host, error);
    return NULL;
}

static void silence(void *data G_GNUC_UNUSED, virErrorPtr error G_GNUC_UNUSED)
{
}

static void prepare_libvirt(void)
{
    static gsize once = 0;

    if (g_once_init_enter(&once)) {
        virInitialize();
        virSetErrorFunc(NULL, silence);
        g_once_init_leave(&once, 1);
    }
}

static MigHost *open_host(const char *uri, gint timeout_ms, const MigPatience *patience, GError **error)
{
    g_autoptr(MigHost) host = g_new0(MigHost, 1);

    prepare_libvirt();
    g_mutex_init(&host->lock);
    g_cond_init(&host->changed);
    host->uri = g_strdup(uri);
    mig_host_set_patience(host, patience);
    host->refs = 2; /* ours and the thread's */
    g_thread_unref(g_thread_new("libvirt", host_thread, host));
    return finish(host, mig_host_call_open, args_new(NULL, NULL), timeout_ms, error) ? g_steal_pointer(&host) : NULL;
}

MigHost *mig_host_open(const char *uri, gint timeout_ms, GError **error)
{
    return open_host(uri, timeout_ms, NULL, error);
}

MigHost *mig_host_open_patient(const char *uri, const MigPatience *patience, GError **error)
{
    static const MigPatience endless = {.until_us = G_MAXINT64};

    return open_host(uri, MIG_HOST_OPEN_MS, patience ? patience : &endless, error);
}

void mig_host_close(MigHost *host)
{
    gint64 end_us = g_get_monotonic_time() + CLOSE_WAIT_MS * 1000;

    g_mutex_lock(&host->lock);
    host->closing = TRUE;
    g_cond_broadcast(&host->changed);
    /* A client that leaves without a word is an error in libvirt's log: give an idle thread the time to say it. */
    while (host->call == NULL && !host->closed && g_cond_wait_until(&host->changed, &host->lock, end_us))
        ;
    g_mutex_unlock(&host->lock);
    host_unref(host);
}

static gboolean look(
    MigHost *host, const char *vm, gboolean with_job, MigLook *ret_look, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->flag = with_job;
    args = finish(host, mig_host_call_look, args, timeout_ms, error);
    if (args)
        *ret_look = args->ret_look;
    return args != NULL;
}

gboolean mig_host_look(MigHost *host, const char *vm, MigLook *ret_look, gint timeout_ms, GError **error)
{
    return look(host, vm, TRUE, ret_look, timeout_ms, error);
}

gboolean mig_host_glance(MigHost *host, const char *vm, MigLook *ret_look, gint timeout_ms, GError **error)
{
    return look(host, vm, FALSE, ret_look, timeout_ms, error);
}

char *mig_host_xml(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_xml, args_new(vm, NULL), timeout_ms, error);

    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

char *mig_host_live_xml(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->flag = TRUE;
    args = finish(host, mig_host_call_xml, args, timeout_ms, error);
    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

char *mig_host_name_of(MigHost *host, const char *uuid, gint timeout_ms)
{
    MigHostArgs *args = finish(host, mig_host_call_name_of, args_new(NULL, uuid), timeout_ms, NULL);

    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

char *mig_host_uuid(MigHost *host, gint timeout_ms)
{
    MigHostArgs *args = finish(host, mig_host_call_uuid, args_new(NULL, NULL), timeout_ms, NULL);

    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

gboolean mig_host_sample(MigHost *host, const char *vm, MigSample *ret_sample, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_sample, args_new(vm, NULL), timeout_ms, error);

    if (args)
        *ret_sample = args->ret_sample;
    return args != NULL;
}

gboolean mig_host_figures(MigHost *host, const char *vm, MigFigures *ret_figures, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_figures, args_new(vm, NULL), timeout_ms, error);

    if (args)
        *ret_figures = args->ret_figures;
    return args != NULL;
}

void mig_host_domain_free(MigHostDomain *domain)
{
    g_free(domain->name);
    g_free(domain);
}

GPtrArray *mig_host_domains(MigHost *host, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_domains, args_new(NULL, NULL), timeout_ms, error);

    return args ? g_steal_pointer(&args->ret_domains) : NULL;
}

gboolean mig_host_memory(MigHost *host, guint64 *ret_bytes, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_memory, args_new(NULL, NULL), timeout_ms, error);

    if (args)
        *ret_bytes = args->ret_room.total_bytes;
    return args != NULL;
}

GPtrArray *mig_host_names(MigHost *host, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_names, args_new(NULL, NULL), timeout_ms, error);

    return args ? g_steal_pointer(&args->ret_names) : NULL;
}

gboolean mig_host_create(MigHost *host, const char *xml, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_create, args_new(NULL, xml), timeout_ms, error) != NULL;
}

gboolean mig_host_shutdown(MigHost *host, const char *vm, gboolean acpi_only, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->flag = acpi_only;
    return finish(host, mig_host_call_shutdown, args, timeout_ms, error) != NULL;
}

gboolean mig_host_destroy(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_destroy, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_undefine(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_undefine, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_suspend(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_suspend, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_resume(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_resume, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_guest_answers(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_guest_answers, args_new(vm, NULL), timeout_ms, error) != NULL;
}

char **mig_host_addresses(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_addresses, args_new(vm, NULL), timeout_ms, error);

    return args ? g_strsplit(args->ret_text, " ", -1) : NULL;
}

const char *mig_host_busy(MigHost *host, const char *vm, gint timeout_ms)
{
    MigHostArgs *args = finish(host, mig_host_call_busy, args_new(vm, NULL), timeout_ms, NULL);

    return args ? args->ret_busy : NULL;
}

gboolean mig_host_has_disk_error(MigHost *host, const char *vm, gint timeout_ms)
{
    MigHostArgs *args = finish(host, mig_host_call_disk_error, args_new(vm, NULL), timeout_ms, NULL);

    return args && args->ret_there;
}

gboolean mig_host_abort_job(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_abort_job, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_permit_downtime(MigHost *host, const char *vm, guint downtime_ms, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->number = downtime_ms;
    return finish(host, mig_host_call_permit_downtime, args, timeout_ms, error) != NULL;
}

gboolean mig_host_set_speed(MigHost *host, const char *vm, guint64 mibps, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->number = mibps;
    return finish(host, mig_host_call_set_speed, args, timeout_ms, error) != NULL;
}

gboolean mig_host_start_postcopy(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(vm, NULL);

    args->flag = TRUE;
    return finish(host, mig_host_call_postcopy, args, timeout_ms, error) != NULL;
}

gboolean mig_host_break_postcopy(MigHost *host, const char *vm, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_postcopy, args_new(vm, NULL), timeout_ms, error) != NULL;
}

gboolean mig_host_versions(MigHost *host, MigVersions *ret_versions, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_versions, args_new(NULL, NULL), timeout_ms, error);

    if (args)
        *ret_versions = args->ret_versions;
    return args != NULL;
}

gboolean mig_host_written(MigHost *host, const char *vm, guint64 *ret_bytes_per_s, gint timeout_ms)
{
    MigHostArgs *args = finish(host, mig_host_call_written, args_new(vm, NULL), timeout_ms, NULL);

    if (args == NULL || !args->ret_there)
        return FALSE;
    *ret_bytes_per_s = args->number;
    return TRUE;
}

gboolean mig_host_compare_cpu(MigHost *host, const char *arch, const char *machine, const char *virt_type,
    const char *cpu_xml, gint timeout_ms, GError **error)
{
    MigHostArgs *args = args_new(NULL, cpu_xml);

    args->arch = g_strdup(arch);
    args->machine = g_strdup(machine);
    args->virt_type = g_strdup(virt_type);
    return finish(host, mig_host_call_compare_cpu, args, timeout_ms, error) != NULL;
}

gboolean mig_host_file_make(
    MigHost *host, const char *path, const char *format, guint64 size_bytes, const char *layout, GError **error)
{
    MigHostArgs *args = args_new(NULL, path);

    args->format = g_strdup(format ? format : "raw");
    args->layout = g_strdup(layout ? layout : "");
    args->number = size_bytes;
    args->flag = format == NULL;
    return finish(host, mig_host_call_file_make, args, MIG_HOST_FILE_MS, error) != NULL;
}

char *mig_host_file_xml(MigHost *host, const char *path, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_file_xml, args_new(NULL, path), MIG_HOST_FILE_MS, error);

    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

static char *query(MigHost *host, const char *vm, const char *command, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_query, args_new(vm, command), MIG_HOST_CALL_MS, error);

    return args ? g_steal_pointer(&args->ret_text) : NULL;
}

char *mig_host_blocks(MigHost *host, const char *vm, GError **error)
{
    return query(host, vm, "{\"execute\":\"query-block\"}", error);
}

gboolean mig_host_has_sent_all(MigHost *host, const char *vm)
{
    g_autofree char *reply = query(host, vm, "{\"execute\":\"query-migrate\"}", NULL);

    return reply && strstr(reply, "\"status\":\"completed\"");
}

gboolean mig_host_file_find(MigHost *host, const char *path, gboolean *ret_there, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_file_find, args_new(NULL, path), MIG_HOST_FILE_MS, error);

    if (args)
        *ret_there = args->ret_there;
    return args != NULL;
}

gboolean mig_host_file_drop(MigHost *host, const char *path, GError **error)
{
    return finish(host, mig_host_call_file_drop, args_new(NULL, path), MIG_HOST_FILE_MS, error) != NULL;
}

gboolean mig_host_checkpoint_define(
    MigHost *host, const char *vm, const char *xml, gboolean *ret_broken, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_checkpoint_define, args_new(vm, xml), timeout_ms, error);

    if (args)
        *ret_broken = !args->ret_there;
    return args != NULL;
}

gboolean mig_host_checkpoint_delete(MigHost *host, const char *vm, const char *name, gint timeout_ms, GError **error)
{
    return finish(host, mig_host_call_checkpoint_delete, args_new(vm, name), timeout_ms, error) != NULL;
}

gboolean mig_host_file_room(MigHost *host, const char *path, MigRoom *ret_room, gint timeout_ms, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_file_room, args_new(NULL, path), timeout_ms, error);

    if (args)
        *ret_room = args->ret_room;
    return args != NULL;
}

gboolean mig_host_disk_size(MigHost *host, const char *vm, const char *disk, MigDiskSize *ret_size, GError **error)
{
    MigHostArgs *args = finish(host, mig_host_call_disk_size, args_new(vm, disk), MIG_HOST_CALL_MS, error);

    if (args)
        *ret_size = args->ret_size;
    return args != NULL;
}

void mig_host_migrate_begin(MigHost *host, const char *vm, const char *target_uri, MigOptions *options)
{
    MigHostArgs *args = args_new(vm, target_uri);

    args->options = *options;
    *options = (MigOptions){0};
    begin(host, mig_host_call_migrate, args);
}
