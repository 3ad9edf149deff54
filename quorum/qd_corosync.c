/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum/qd_corosync.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cmap.h>
#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

#define DEVICE "hactl-qdiskd" /* all nodes register the same name */

static gboolean away(GError **error, const char *what, cs_error_t code)
{
    g_set_error(
        error, QD_ERROR, QD_ERROR_AWAY, "cannot %s corosync: %s; is corosync running?", what, cs_strerror(code));
    return FALSE;
}

/* ---- corosync.conf, as it is in force ---- */

void qd_conf_free(QdConf *conf)
{
    if (!conf)
        return;
    g_free(conf->cluster);
    g_free(conf->disk);
    g_free(conf->server);
    g_free(conf);
}

/* Returns: (transfer full), NULL without the key. */
static char *get_text(cmap_handle_t map, const char *key)
{
    char *text = NULL;
    if (cmap_get_string(map, key, &text) != CS_OK)
        return NULL;
    char *copy = g_strdup(text);
    free(text); /* libcmap's, by malloc */
    return copy;
}

static guint32 get_number(cmap_handle_t map, const char *key, guint32 without)
{
    guint32 number = without;
    return cmap_get_uint32(map, key, &number) == CS_OK ? number : without;
}

static gboolean add_node(QdConf *conf, cmap_handle_t map, guint place, guint32 id, GError **error)
{
    if (id < 1 || id > QD_NODES_MAX) {
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "a host has node ID %u in corosync.conf; a quorum disk requires node IDs from 1 to %u", id, QD_NODES_MAX);
        return FALSE;
    }
    g_autofree char *key = g_strdup_printf("nodelist.node.%u.name", place);
    conf->nodes |= QD_NODE(id);
    g_autofree char *name = get_text(map, key);
    g_strlcpy(conf->names[id - 1], name ? name : "?", sizeof conf->names[id - 1]);
    return TRUE;
}

static gboolean read_nodes(QdConf *conf, cmap_handle_t map, GError **error)
{
    cmap_iter_handle_t iterator;
    char key[CMAP_KEYNAME_MAXLEN + 1];
    gboolean fits = TRUE;
    if (cmap_iter_init(map, "nodelist.node.", &iterator) != CS_OK)
        return away(error, "read the node list from", CS_ERR_NOT_EXIST);
    while (fits && cmap_iter_next(map, iterator, key, NULL, NULL) == CS_OK) {
        guint place;
        char rest[CMAP_KEYNAME_MAXLEN + 1];
        if (sscanf(key, "nodelist.node.%u.%255s", &place, rest) == 2 && strcmp(rest, "nodeid") == 0)
            fits = add_node(conf, map, place, get_number(map, key, 0), error);
    }
    cmap_iter_finalize(map, iterator);
    if (fits && (conf->node_id < 1 || conf->node_id > QD_NODES_MAX || !(conf->nodes & QD_NODE(conf->node_id)))) {
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "corosync.conf has no entry for this host's node ID %u; a quorum disk requires a nodelist", conf->node_id);
        return FALSE;
    }
    return fits;
}

static gboolean read_conf(QdConf *conf, cmap_handle_t map, GError **error)
{
    g_autofree char *model = get_text(map, "quorum.device.model");
    conf->cluster = get_text(map, "totem.cluster_name");
    if (!conf->cluster)
        conf->cluster = g_strdup("");
    conf->node_id = get_number(map, "runtime.votequorum.this_node_id", 0);
    conf->disk = g_strcmp0(model, QD_MODEL) == 0 ? get_text(map, "quorum.device.disk") : NULL;
    conf->server = g_strcmp0(model, "net") == 0 ? get_text(map, "quorum.device.net.host") : NULL;
    conf->timeout_ms = get_number(map, "quorum.device.timeout", 10000);
    conf->sync_timeout_ms = get_number(map, "quorum.device.sync_timeout", 30000);
    conf->detect_ms =
        get_number(map, "runtime.config.totem.token", 0) + get_number(map, "runtime.config.totem.consensus", 0);
    guint8 waits = 0;
    conf->waits_for_all = cmap_get_uint8(map, "quorum.wait_for_all", &waits) == CS_OK && waits;
    return read_nodes(conf, map, error);
}

QdConf *qd_conf_read(GError **error)
{
    cmap_handle_t map;
    cs_error_t code = cmap_initialize(&map);
    if (code != CS_OK) {
        away(error, "query", code);
        return NULL;
    }
    QdConf *conf = g_new0(QdConf, 1);
    if (!read_conf(conf, map, error))
        g_clear_pointer(&conf, qd_conf_free);
    cmap_finalize(map);
    return conf;
}

/* ---- the device ---- */

struct QdCorosync {
    votequorum_handle_t handle;
    QdCorosyncHandler handler;
    gpointer data;
    int fd;
};

static QdCorosync *owner(votequorum_handle_t handle)
{
    void *context = NULL;
    g_assert(votequorum_context_get(handle, &context) == CS_OK && context);
    return context;
}

static void on_nodes(votequorum_handle_t handle, uint64_t context, votequorum_ring_id_t ring, uint32_t n, uint32_t *ids)
{
    QdCorosync *corosync = owner(handle);
    QdNodes members = 0;
    for (uint32_t i = 0; i < n; i++)
        if (ids[i] >= 1 && ids[i] <= QD_NODES_MAX)
            members |= QD_NODE(ids[i]);
    corosync->handler.ring((QdRing){ring.nodeid, ring.seq}, members, corosync->data);
}

static void on_quorum(
    votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t n, votequorum_node_t *nodes)
{
    QdCorosync *corosync = owner(handle);
    corosync->handler.quorate(quorate != 0, corosync->data);
}

static cs_error_t begin(QdCorosync *corosync)
{
    cs_error_t code = votequorum_context_set(corosync->handle, corosync);
    if (code == CS_OK)
        code = votequorum_fd_get(corosync->handle, &corosync->fd);
    if (code == CS_OK)
        code = votequorum_qdevice_register(corosync->handle, DEVICE);
    return code == CS_OK ? votequorum_trackstart(corosync->handle, 0, CS_TRACK_CHANGES) : code;
}

QdCorosync *qd_corosync_new(const QdCorosyncHandler *handler, gpointer data, GError **error)
{
    votequorum_callbacks_t callbacks = {
        .votequorum_quorum_notify_fn = on_quorum, .votequorum_nodelist_notify_fn = on_nodes};
    QdCorosync *corosync = g_new0(QdCorosync, 1);
    corosync->handler = *handler;
    corosync->data = data;
    cs_error_t code = votequorum_initialize(&corosync->handle, &callbacks);
    if (code == CS_OK) {
        code = begin(corosync);
        if (code == CS_OK)
            return corosync;
        votequorum_finalize(corosync->handle);
    }
    g_free(corosync);
    if (code == CS_ERR_ACCESS)
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "corosync refuses the quorum device; remove two_node, last_man_standing, auto_tie_breaker and "
            "allow_downscale from corosync.conf");
    else if (code == CS_ERR_EXIST)
        g_set_error(error, QD_ERROR, QD_ERROR_CONF,
            "corosync already has a quorum device, and a cluster can have only one; stop corosync-qdevice on every "
            "host");
    else
        away(error, "register the quorum disk with", code);
    return NULL;
}

void qd_corosync_free(QdCorosync *corosync, gboolean forget)
{
    if (!corosync)
        return;
    if (forget)
        votequorum_qdevice_unregister(corosync->handle, DEVICE);
    votequorum_finalize(corosync->handle);
    g_free(corosync);
}

int qd_corosync_fd(const QdCorosync *corosync)
{
    return corosync->fd;
}

gboolean qd_corosync_dispatch(QdCorosync *corosync, GError **error)
{
    cs_error_t code = votequorum_dispatch(corosync->handle, CS_DISPATCH_ALL);
    return code == CS_OK || code == CS_ERR_TRY_AGAIN || away(error, "receive events from", code);
}

gboolean qd_corosync_vote(QdCorosync *corosync, gboolean yes, QdRing ring, GError **error)
{
    votequorum_ring_id_t for_ring = {.nodeid = ring.node_id, .seq = ring.seq};
    cs_error_t code = votequorum_qdevice_poll(corosync->handle, DEVICE, yes, for_ring);
    /* The ring is new, and this program will hear of it in a moment. */
    return code == CS_OK || code == CS_ERR_MESSAGE_ERROR || code == CS_ERR_TRY_AGAIN ||
           away(error, "send the vote to", code);
}

gboolean qd_corosync_count(guint32 node_id, QdCount *ret_count, GError **error)
{
    votequorum_handle_t handle;
    struct votequorum_info info;
    votequorum_callbacks_t callbacks = {0};
    cs_error_t code = votequorum_initialize(&handle, &callbacks);
    if (code != CS_OK)
        return away(error, "query", code);
    code = votequorum_getinfo(handle, node_id, &info);
    votequorum_finalize(handle);
    if (code != CS_OK)
        return away(error, "query", code);
    *ret_count = (QdCount){
        .quorate = (info.flags & VOTEQUORUM_INFO_QUORATE) != 0,
        .alive = (info.flags & VOTEQUORUM_INFO_QDEVICE_ALIVE) != 0,
        .cast = (info.flags & VOTEQUORUM_INFO_QDEVICE_CAST_VOTE) != 0,
        .votes = info.total_votes,
        .expected = info.highest_expected,
        .needed = info.quorum,
    };
    return TRUE;
}
