/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_rados.h"

#include "agent/core/settings/ha_rbd.h"
#include "agent/probe/io_child.h"

#include <errno.h>
#include <string.h>

#define VISIT_S 15U
#define PROBE_S 120U /* the caller's own timeout comes first */
#define KEY_TYPE_AES 1U

G_DEFINE_QUARK(io_rados_error, io_rados_error)

#define SET(member, text) g_strlcpy(ret_work->member, (text) ? (text) : "", sizeof ret_work->member)

static void fill_work(const IoRadosVisit *visit, guint timeout_s, IoRadosWork *ret_work)
{
    const IoRbd *rbd = visit->rbd;
    g_autofree char *marker = rbd->id ? g_strconcat(HA_RBD_STEM, rbd->id, NULL) : NULL;
    *ret_work = (IoRadosWork){.act = visit->act, .timeout_s = timeout_s, .asks_blocklist = visit->asks_blocklist != 0};
    SET(conf, rbd->conf);
    SET(monitors, rbd->monitors);
    SET(user, rbd->user);
    SET(key_file, rbd->key_file);
    SET(key, visit->key);
    SET(pool, rbd->pool);
    SET(object, marker);
}

/* ---- what went wrong ---- */

/* A key begins with its type, in 16 bits. */
static gboolean has_newer_key_type(const IoRadosVisit *visit)
{
    g_autofree char *stored = NULL;
    gsize len = 0;
    if (!visit->key && !(visit->rbd->key_file && g_file_get_contents(visit->rbd->key_file, &stored, NULL, NULL)))
        return FALSE;
    g_autofree guchar *bytes = g_base64_decode(visit->key ? visit->key : stored, &len);
    return len > 2 && bytes[0] > KEY_TYPE_AES && bytes[1] == 0;
}

static char *new_key_remedy(const IoRbd *rbd)
{
    return rbd->name ? g_strdup_printf(
                           "run 'hactl pool add %s --rbd %s --keyring FILE' with that keyring", rbd->name, rbd->pool)
                     : g_strdup("store that key on every host with 'virsh secret-set-value'");
}

static void set_login_error(const IoRadosVisit *visit, int code, const char *user, GError **error)
{
    g_autofree char *remedy = visit->key ? g_strdup("name its keyring with --keyring") : new_key_remedy(visit->rbd);
    if (code != ETIMEDOUT && has_newer_key_type(visit))
        g_set_error(error, IO_RADOS_ERROR, 0,
            "this host's Ceph library cannot use the type of the key of client.%s, such as aes256k; give the client a "
            "key "
            "of the type aes, and %s",
            user, remedy);
    else if (code == EACCES || code == EPERM || code == EINVAL || code == EIO)
        g_set_error(error, IO_RADOS_ERROR, 0,
            "Ceph rejects the key of client.%s; get the current one with 'ceph auth get client.%s', and %s", user, user,
            remedy);
    else
        g_set_error(error, IO_RADOS_ERROR, 0,
            "cannot log in to Ceph's monitors: %s; check their addresses, and that this host reaches their ports 3300 "
            "and 6789",
            g_strerror(code));
}

static gboolean judge(const IoRadosVisit *visit, const IoRadosFound *found, GError **error)
{
    const char *user = visit->rbd->user ? visit->rbd->user : "admin", *pool = visit->rbd->pool;
    int code = found->error;
    if (code == 0)
        return TRUE;
    if (found->step == IO_RADOS_AT_LIBRARY)
        g_set_error(error, IO_RADOS_ERROR, 0,
            "librados is not installed; install the packages ceph-common and qemu-block-extra");
    else if (found->step == IO_RADOS_AT_CONF)
        g_set_error(error, IO_RADOS_ERROR, 0,
            "Ceph cannot use its configuration file: %s; make a new one with 'ceph config generate-minimal-conf'",
            g_strerror(code));
    else if (found->step == IO_RADOS_AT_LOGIN)
        set_login_error(visit, code, user, error);
    else if (code == EACCES || code == EPERM)
        g_set_error(error, IO_RADOS_ERROR, 0,
            "client.%s may not %s the Ceph pool %s; as a Ceph admin, run 'ceph auth caps client.%s mon \"profile rbd\" "
            "osd \"profile rbd pool=%s\"'",
            user, visit->act == IO_RADOS_READ ? "read" : "write to", pool, user, pool);
    else if (found->step == IO_RADOS_AT_POOL && code == ENOENT)
        g_set_error(
            error, IO_RADOS_ERROR, 0, "Ceph has no pool named %s; run 'ceph osd pool ls' to see its pools", pool);
    else
        g_set_error(error, IO_RADOS_ERROR, 0,
            "Ceph's monitors respond, but the pool %s does not: %s; check 'ceph status', and that this host reaches "
            "the "
            "OSDs' ports 6800 to 7568",
            pool, g_strerror(code));
    return FALSE;
}

gboolean io_rados_visit(const IoRadosVisit *visit, IoRadosFound *ret_found, GError **error)
{
    IoRadosWork work;
    IoRadosFound found = {0};
    fill_work(visit, VISIT_S, &work);
    io_rados_work(&work, &found);
    if (!judge(visit, &found, error))
        return FALSE;
    *ret_found = found;
    return TRUE;
}

/* ---- the probe ---- */

struct IoRadosProbe {
    const IoRadosHandler *handler;
    gpointer data;
    IoRbd *rbd;
    IoChild *child;
};

static void probe_free(IoRadosProbe *probe)
{
    io_rbd_free(probe->rbd);
    g_free(probe);
}

/* A marker that somebody has deleted must not stop VMs: its OSD has answered. The pool's setup reports it. */
static void on_done(gconstpointer result, gpointer data)
{
    IoRadosProbe *probe = data;
    const IoRadosFound *found = result;
    HaReportStorage said = {0};
    g_autoptr(GError) error = NULL;
    if (!found)
        g_set_error_literal(&error, IO_RADOS_ERROR, 0, "the probe's process has ended unexpectedly");
    else if (judge(&(IoRadosVisit){probe->rbd, IO_RADOS_READ}, found, &error))
        said = (HaReportStorage){.latency_us = MAX(found->took_us, 1),
            .shared = TRUE,
            .total_bytes = found->total_bytes,
            .free_bytes = found->free_bytes};
    probe->handler->found(&said, error ? error->message : NULL, probe->data);
    probe_free(probe);
}

static void on_overdue(gpointer data)
{
    const IoRadosProbe *probe = data;
    probe->handler->overdue(probe->data);
}

static void on_returned(gpointer data)
{
    IoRadosProbe *probe = data;
    probe->handler->returned(probe->data);
    probe_free(probe);
}

IoRadosProbe *io_rados_begin(
    const char *key, guint timeout_ms, const IoRadosHandler *handler, gpointer data, GError **error)
{
    static const IoChildHandler child_handler = {on_done, on_overdue, on_returned};
    IoRbd *rbd = io_rbd_of_path(key, error);
    if (!rbd)
        return NULL;
    IoRadosProbe *probe = g_new0(IoRadosProbe, 1);
    IoRadosWork work;
    *probe = (IoRadosProbe){handler, data, rbd};
    fill_work(&(IoRadosVisit){rbd, IO_RADOS_READ}, PROBE_S, &work);
    probe->child = io_child_begin(
        IO_CHILD_RADOS, &work, sizeof work, sizeof(IoRadosFound), timeout_ms, &child_handler, probe, error);
    if (probe->child)
        return probe;
    probe_free(probe);
    return NULL;
}

void io_rados_allow_late(IoRadosProbe *probe, guint late_ms)
{
    io_child_allow_late(probe->child, late_ms);
}

void io_rados_drop(IoRadosProbe *probe)
{
    if (!probe)
        return;
    io_child_drop(probe->child);
    probe_free(probe);
}
