/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_probe.h"

#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_run.h"

#define POLL_MS 200

/* Any host can emulate; what a guest runs on does not matter here. */
static const char form[] = "<domain type='%s'><name>%s</name><memory unit='MiB'>16</memory><vcpu>1</vcpu>"
                           "<os><type>hvm</type></os><devices><controller type='usb' model='none'/>"
                           "<memballoon model='none'/></devices></domain>";

typedef struct {
    const MigProbe *probe;
    MigHost *own, *other;
    gboolean created, sent; /* libvirt was asked to start the guest here, and to migrate it */
} Run;

static gboolean is_interrupted(const MigProbe *probe)
{
    return probe->is_interrupted && probe->is_interrupted(NULL);
}

static gint64 step_end_us(const MigProbe *probe)
{
    return g_get_monotonic_time() + (gint64)probe->step_ms * 1000;
}

/* Connects, and removes the guest of an earlier run that was killed. */
static MigHost *prepare(const MigProbe *probe, const char *uri, GError **error)
{
    g_autoptr(MigHost) host = mig_host_open_patient(uri, NULL, error);

    if (host == NULL)
        return NULL;
    mig_host_set_patience(host, NULL); /* step_ms is long enough */
    mig_host_leave_when(host, probe->is_interrupted, NULL);
    mig_host_destroy(host, probe->name, probe->step_ms, NULL);
    return mig_host_check_answered(host, error) ? g_steal_pointer(&host) : NULL;
}

static gboolean start(Run *run, GError **error)
{
    const MigProbe *probe = run->probe;
    g_autofree char *emulated = g_strdup_printf(form, "qemu", probe->name);
    g_autofree char *real = g_strdup_printf(form, "kvm", probe->name);

    run->created = TRUE;
    if (mig_host_create(run->own, emulated, probe->step_ms, NULL))
        return TRUE;
    return mig_host_check_answered(run->own, error) && mig_host_create(run->own, real, probe->step_ms, error);
}

static gboolean move(const MigProbe *probe, MigHost *from, const char *to, GError **error)
{
    g_autofree char *stream = mig_run_stream_uri(to);
    g_auto(MigOptions) options = {0};
    gint64 end_us = step_end_us(probe);
    MigWait end = MIG_WAIT_PENDING;
    MigWish wish;

    mig_wish_init(&wish);
    wish.stream_uri = stream;
    wish.encrypt = probe->encrypt;
    if (!mig_options_make(&wish, &options, error))
        return FALSE;
    mig_host_migrate_begin(from, probe->name, to, &options);
    while (end == MIG_WAIT_PENDING && g_get_monotonic_time() < end_us && !is_interrupted(probe))
        end = mig_host_wait(from, POLL_MS, error);
    if (end == MIG_WAIT_PENDING)
        g_set_error(
            error, MIG_ERROR, MIG_ERROR_TIMEOUT, "the migration did not complete within %d s", probe->step_ms / 1000);
    if (end != MIG_WAIT_DONE)
        g_prefix_error(error, "cannot migrate the test VM to %s: ", to);
    return end == MIG_WAIT_DONE;
}

static MigProbeResult try_steps(Run *run, GError **error)
{
    const MigProbe *probe = run->probe;

    run->own = prepare(probe, probe->local, error);
    if (run->own == NULL)
        return MIG_PROBE_START;
    run->other = prepare(probe, probe->there, error);
    if (run->other == NULL)
        return MIG_PROBE_CONNECT;
    if (!start(run, error))
        return MIG_PROBE_START;
    run->sent = TRUE;
    if (!move(probe, run->own, probe->there, error) || !move(probe, run->other, probe->here, error))
        return MIG_PROBE_MIGRATE;
    return MIG_PROBE_OK;
}

/* On a connection of its own: one whose call hangs answers nothing else. Returns: libvirt has no such guest now. */
static gboolean remove_guest(const MigProbe *probe, const char *uri, gint64 end_us)
{
    const MigPatience patience = {.until_us = end_us};
    g_autoptr(MigHost) host = mig_host_open_patient(uri, &patience, NULL);
    g_autoptr(GError) error = NULL;

    return host && (mig_host_destroy(host, probe->name, MIG_HOST_CALL_MS, &error) ||
                       g_error_matches(error, MIG_ERROR, MIG_ERROR_ABSENT));
}

/* A start or migration that was given up can still create the guest, so it is removed until that call has ended.
 * Returns: the URI of a libvirt that may still have it, or NULL. */
static const char *clean(const Run *run)
{
    const MigProbe *probe = run->probe;
    gint64 end_us = step_end_us(probe);

    for (;;) {
        gboolean calling = mig_host_is_calling(run->own) || mig_host_is_calling(run->other);
        gboolean gone_here = remove_guest(probe, probe->local, end_us);
        gboolean gone_there = !run->sent || remove_guest(probe, probe->there, end_us);

        if (gone_here && gone_there && !calling)
            return NULL;
        if (g_get_monotonic_time() >= end_us)
            return gone_there ? probe->local : probe->there;
        g_usleep((gulong)POLL_MS * 1000);
    }
}

MigProbeResult mig_probe(const MigProbe *probe, const char **ret_left, GError **error)
{
    Run run = {.probe = probe};
    MigProbeResult result = try_steps(&run, error);

    if (result != MIG_PROBE_OK && is_interrupted(probe)) {
        result = MIG_PROBE_INTERRUPTED;
        g_clear_error(error);
        g_set_error_literal(error, MIG_ERROR, MIG_ERROR_ABORTED, "interrupted");
    }
    *ret_left = run.created ? clean(&run) : NULL;
    g_clear_pointer(&run.own, mig_host_close);
    g_clear_pointer(&run.other, mig_host_close);
    return result;
}
