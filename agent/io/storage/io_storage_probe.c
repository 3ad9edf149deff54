/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_storage_probe.h"

#include "agent/core/storage/ha_hang.h"
#include "agent/io/storage/io_backend.h"
#include "agent/io/storage/io_host_probe.h"
#include "agent/probe/io_look.h"
#include "agent/local/io_storage_way.h"
#include "agent/base/io_task.h"
#include "agent/probe/io_rados.h"

#include <errno.h>
#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>

#define LIBVIRT_PATIENCE 15u /* times the timeout for storage: a libvirt that is starting VMs answers late */

struct IoProbe {
    const IoProbeHandler *handler; /* NULL once dropped */
    gpointer data;
    char *key;
    guint timeout_ms;
    gint64 begun_us;
    IoStorageWay way;
    /* a path */
    IoLook *look;
    /* an RBD pool */
    IoRadosProbe *rados;
    /* what the host has of its own */
    IoTask *task;
    /* network */
    GCancellable *cancellable;
    guint pending; /* connections being tried */
    guint timeout_source;
    gboolean answered;
    char *last_reason;
    /* answered at once */
    guint idle_source;
};

static void probe_free(IoProbe *probe)
{
    g_clear_handle_id(&probe->timeout_source, g_source_remove);
    g_clear_handle_id(&probe->idle_source, g_source_remove);
    g_clear_object(&probe->cancellable);
    g_free(probe->last_reason);
    io_storage_way_clear(&probe->way);
    g_free(probe->key);
    g_free(probe);
}

static void tell_verdict(const IoProbe *probe, HaReportStorage said, const char *reason)
{
    said.key = probe->key;
    said.ok = reason == NULL;
    said.reason = (char *)reason;
    if (said.latency_us == 0)
        said.latency_us = (guint32)CLAMP(g_get_monotonic_time() - probe->begun_us, 1, G_MAXUINT32);
    probe->handler->verdict(&said, probe->data);
}

/* ---- paths ---- */

static void on_found(const IoLookFound *found, gpointer data)
{
    IoProbe *probe = data;
    HaReportStorage said = {.latency_us = MAX(found->took_us, 1)};
    g_autofree char *reason = found->error ? g_strdup_printf("%s: %s", probe->way.path, g_strerror(found->error))
                                           : io_storage_way_wrong(&probe->way, found->mode);
    g_autoptr(HaDevice) device = NULL;

    if (!reason && probe->way.type == S_IFDIR)
        io_look_directory_on(found, io_backend_shared_type(probe->way.path), &said);
    else if (!reason && probe->way.type == S_IFBLK)
        said.device = device = io_look_device(found);
    tell_verdict(probe, said, reason);
    probe_free(probe);
}

static gpointer ask_host(gpointer key)
{
    return io_host_probe("", key);
}

static void on_asked(gpointer reason, gpointer data)
{
    IoProbe *probe = data;
    HaReportStorage said = {0};

    io_host_probe_size("", probe->key, &said.total_bytes, &said.free_bytes);
    tell_verdict(probe, said, reason);
    g_free(reason);
    probe_free(probe);
}

static void on_look_overdue(gpointer data)
{
    IoProbe *probe = data;
    g_autofree char *reason = g_strdup_printf("no response within %u ms: " HA_HANG_REASON, probe->timeout_ms);

    probe->handler->hang(reason, probe->data);
}

static void on_look_returned(gpointer data)
{
    IoProbe *probe = data;

    probe->handler->returned(probe->data);
    probe_free(probe);
}

/* ---- verdicts without a look ---- */

static gboolean on_idle(gpointer data)
{
    IoProbe *probe = data;

    probe->idle_source = 0;
    tell_verdict(probe, (HaReportStorage){0}, probe->last_reason);
    probe_free(probe);
    return G_SOURCE_REMOVE;
}

static void refuse(IoProbe *probe, char *reason)
{
    probe->last_reason = reason;
    probe->idle_source = g_idle_add(on_idle, probe);
}

static void on_task_overdue(gpointer data)
{
    IoProbe *probe = data;

    if (!io_host_probe_asks_libvirt(probe->key)) {
        on_look_overdue(probe);
        return;
    }
    g_autofree char *reason =
        g_strdup_printf("libvirt did not respond within %u ms; check libvirtd and its log", probe->timeout_ms);
    probe->handler->hang(reason, probe->data);
}

static void begin_task(IoProbe *probe)
{
    static const IoTaskHandler handler = {on_asked, on_task_overdue, on_look_returned};
    g_autoptr(GError) error = NULL;

    if (io_host_probe_asks_libvirt(probe->key))
        probe->timeout_ms *= LIBVIRT_PATIENCE;
    probe->task = io_task_run(
        "storage-probe", ask_host, g_strdup(probe->key), g_free, g_free, probe->timeout_ms, &handler, probe, &error);
    if (probe->task == NULL)
        refuse(probe, g_strdup(error->message));
}

static void begin_look(IoProbe *probe)
{
    static const IoLookHandler handler = {on_found, on_look_overdue, on_look_returned};
    g_autoptr(GError) error = NULL;

    probe->look = io_look_begin(probe->way.path, probe->timeout_ms, &handler, probe, &error);
    if (probe->look == NULL)
        refuse(probe, g_strdup(error->message));
}

static void on_ceph_found(const HaReportStorage *said, const char *reason, gpointer data)
{
    tell_verdict(data, *said, reason);
    probe_free(data);
}

static void begin_ceph(IoProbe *probe)
{
    static const IoRadosHandler handler = {on_ceph_found, on_look_overdue, on_look_returned};
    g_autoptr(GError) error = NULL;

    probe->rados = io_rados_begin(probe->key, probe->timeout_ms, &handler, probe, &error);
    if (probe->rados == NULL)
        refuse(probe, g_strdup(error->message));
}

/* ---- network ---- */

static void tell(IoProbe *probe, gboolean ok)
{
    probe->answered = TRUE;
    g_clear_handle_id(&probe->timeout_source, g_source_remove);
    if (probe->handler)
        tell_verdict(probe, (HaReportStorage){0}, ok ? NULL : probe->last_reason);
    g_cancellable_cancel(probe->cancellable); /* last: the probe is freed when every connection has come back */
}

static void on_connected(GObject *source, GAsyncResult *result, gpointer data)
{
    IoProbe *probe = data;
    g_autoptr(GError) error = NULL;
    GSocketConnection *connection = g_socket_client_connect_to_host_finish(G_SOCKET_CLIENT(source), result, &error);

    if (!probe->answered && connection)
        tell(probe, TRUE);
    else if (!probe->answered) {
        g_free(probe->last_reason);
        probe->last_reason = g_strdup(error->message);
        if (probe->pending == 1)
            tell(probe, FALSE);
    }
    g_clear_object(&connection);
    if (--probe->pending == 0)
        probe_free(probe);
}

static gboolean on_timeout(gpointer data)
{
    IoProbe *probe = data;

    probe->timeout_source = 0;
    g_free(probe->last_reason);
    probe->last_reason = g_strdup_printf("no connection within %u ms", probe->timeout_ms);
    tell(probe, FALSE);
    return G_SOURCE_REMOVE;
}

static void begin_connect(IoProbe *probe)
{
    char *const *addresses = probe->way.addresses; /* at least one */
    g_autoptr(GSocketClient) client = g_socket_client_new();

    g_socket_client_set_enable_proxy(client, FALSE);
    probe->cancellable = g_cancellable_new();
    probe->timeout_source = g_timeout_add(probe->timeout_ms, on_timeout, probe);
    for (guint i = 0; addresses[i]; i++) {
        probe->pending++;
        g_socket_client_connect_to_host_async(client, addresses[i], 0, probe->cancellable, on_connected, probe);
    }
}

/* ---- outside ---- */

static void begin(IoProbe *probe)
{
    io_storage_way(probe->key, &probe->way);
    switch (probe->way.kind) {
    case IO_STORAGE_BY_HOST:
        begin_task(probe);
        return;
    case IO_STORAGE_BY_PATH:
        begin_look(probe);
        return;
    case IO_STORAGE_BY_CEPH:
        begin_ceph(probe);
        return;
    case IO_STORAGE_BY_SERVER:
        begin_connect(probe);
        return;
    case IO_STORAGE_NOT_KNOWN:
        refuse(probe, g_strdup("this version of hactld does not support this kind of storage"));
        return;
    }
    g_assert_not_reached();
}

IoProbe *io_probe_begin(const char *key, guint timeout_ms, const IoProbeHandler *handler, gpointer data)
{
    IoProbe *probe = g_new0(IoProbe, 1);

    probe->handler = handler;
    probe->data = data;
    probe->key = g_strdup(key);
    probe->timeout_ms = timeout_ms;
    probe->begun_us = g_get_monotonic_time();
    begin(probe);
    return probe;
}

void io_probe_allow_late(IoProbe *probe, guint late_ms)
{
    if (probe->look)
        io_look_allow_late(probe->look, late_ms);
    if (probe->rados)
        io_rados_allow_late(probe->rados, late_ms);
}

void io_probe_drop(IoProbe *probe)
{
    if (probe == NULL)
        return;
    if (probe->cancellable) { /* its connections still have to come back; the last one frees it */
        probe->handler = NULL;
        if (!probe->answered)
            tell(probe, FALSE);
        return;
    }
    io_task_drop(probe->task);
    io_look_drop(probe->look);
    io_rados_drop(probe->rados);
    probe_free(probe);
}
