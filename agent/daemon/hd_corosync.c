/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The process group: its members and quorum go to the core, and each message goes to the parts that take it. */
#include "agent/daemon/hd_daemon.h"

#include <string.h>

#include "agent/io/corosync/io_quorum.h"
#include "agent/mount/io_mount.h"

typedef struct {
    guint32 node_id;
    char *node;
    guint64 joined;
} HdPeer;

struct HdCorosync {
    IoQuorum *quorum;
    GPtrArray *peers; /* HdPeer*: who has spoken, members or not */
};

static void peer_free(HdPeer *peer)
{
    g_free(peer->node);
    g_free(peer);
}

static HdPeer *peer_of(HdDaemon *daemon, guint32 node_id)
{
    for (guint i = 0; i < daemon->own.corosync->peers->len; i++) {
        HdPeer *peer = daemon->own.corosync->peers->pdata[i];
        if (peer->node_id == node_id)
            return peer;
    }
    return NULL;
}

/* ---- members ---- */

static void tell_members(HdDaemon *daemon, guint32 left_id)
{
    GPtrArray *members = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    for (guint i = 0; i < daemon->member_ids->len; i++) {
        guint32 id = g_array_index(daemon->member_ids, guint32, i);
        const HdPeer *peer = peer_of(daemon, id);
        g_ptr_array_add(members, ha_member_new(id, peer ? peer->node : NULL, peer ? peer->joined : 0));
    }
    hd_step(daemon,
        &(HaEvent){.kind = HA_EVENT_MEMBERS, .members = members, .quorate = daemon->quorate, .left_id = left_id});
}

static void on_host(guint32 node_id, gboolean member, gpointer data)
{
    if (!member && !hd_is_member(data, node_id))
        tell_members(data, node_id);
}

static void forget_absent_peers(HdDaemon *daemon)
{
    for (guint i = daemon->own.corosync->peers->len; i-- > 0;)
        if (!hd_is_member(daemon, ((const HdPeer *)daemon->own.corosync->peers->pdata[i])->node_id))
            g_ptr_array_remove_index(daemon->own.corosync->peers, i);
}

static void on_members(const guint32 *node_ids, guint n, guint64 ring_seq, gpointer data)
{
    HdDaemon *daemon = data;
    guint known = 0;
    for (guint i = 0; i < n; i++)
        known += hd_is_member(daemon, node_ids[i]);
    if (known < n)
        HD_PARTS_CALL(daemon, host_joined);
    g_array_set_size(daemon->member_ids, 0);
    g_array_append_vals(daemon->member_ids, node_ids, n);
    forget_absent_peers(daemon);
    tell_members(daemon, 0);
    hd_report_soon(daemon);
}

static void on_state(gboolean connected, gpointer data)
{
    HdDaemon *daemon = data;
    if (connected)
        return;
    g_message("not connected to corosync: %s", io_cpg_last_error(daemon->cpg));
    on_members(NULL, 0, 0, data);
}

static void on_quorate(gboolean quorate, gpointer data)
{
    HdDaemon *daemon = data;
    daemon->quorate = quorate;
    io_cib_set_quorate(daemon->cib, quorate); /* about a second before the CIB itself says so */
    g_message("this partition is %s", quorate ? "quorate" : "not quorate");
    tell_members(daemon, 0);
}

/* ---- messages ---- */

static void take_report(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HdPeer *peer = peer_of(daemon, from);
    gboolean news = !peer || peer->joined != cast->joined || strcmp(peer->node, cast->report->node) != 0;
    if (!peer) {
        peer = g_new0(HdPeer, 1);
        peer->node_id = from;
        g_ptr_array_add(daemon->own.corosync->peers, peer);
    }
    if (news) {
        g_free(peer->node);
        peer->node = g_strdup(cast->report->node);
        peer->joined = cast->joined;
    }
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_REPORT, .report = g_steal_pointer(&cast->report)});
    if (news)
        tell_members(daemon, 0);
}

static void take_request(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HaRequest *request = cast->request;
    gboolean defines = ha_request_has_definition(request->kind);
    if (defines && ha_core_is_leader(daemon->core)) {
        g_autoptr(GError) error = NULL;
        gsize len;
        g_autofree char *xml = io_definition_store_get(daemon->store, cast->hash, &len, &error);
        request->needs = xml ? io_definition_parse(xml, len, io_mount_is_shared, &error) : NULL;
        if (!request->needs) {
            WireAnswer answer = {.request_id = request->id, .answer = HA_ANSWER_FAILED, .text = error->message};
            hd_cast(daemon, wire_cast_answer(&answer));
            return;
        }
        for (guint i = 0; request->images && i < request->images->len; i++)
            g_ptr_array_add(request->needs->disks, g_strdup(request->images->pdata[i]));
    } else if (defines) {
        return;
    }
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_REQUEST, .request = g_steal_pointer(&cast->request)});
}

static void on_message(guint32 from, const guint8 *bytes, gsize len, gpointer data)
{
    HdDaemon *daemon = data;
    g_autoptr(GError) error = NULL;
    g_auto(WireCast) cast = {0};
    if (!wire_cast_decode(bytes, len, &cast, &error)) {
        g_warning("ignoring a message from node ID %u: %s", from, error->message);
        return;
    }
    for (const HdPart *const *part = daemon->parts; *part; part++)
        for (guint i = 0; i < HD_KINDS_MAX && (*part)->casts[i].take; i++)
            if ((*part)->casts[i].kind == cast.kind)
                (*part)->casts[i].take(daemon, from, &cast);
}

static void start(HdDaemon *daemon)
{
    daemon->member_ids = g_array_new(FALSE, FALSE, sizeof(guint32));
    daemon->own.corosync->peers = g_ptr_array_new_with_free_func((GDestroyNotify)peer_free);
    daemon->cpg = io_cpg_new(
        IO_CPG_GROUP, &(IoCpgHandler){.state = on_state, .members = on_members, .message = on_message}, daemon);
    daemon->own.corosync->quorum = io_quorum_new(&(IoQuorumHandler){.quorate = on_quorate, .member = on_host}, daemon);
}

static void stop(HdDaemon *daemon)
{
    io_quorum_free(daemon->own.corosync->quorum);
    io_cpg_free(daemon->cpg);
    g_ptr_array_unref(daemon->own.corosync->peers);
    g_array_unref(daemon->member_ids);
}

const HdPart hd_part_corosync = {
    .size = sizeof(struct HdCorosync),
    .start = start,
    .stop = stop,
    .casts = {{WIRE_CAST_REPORT, take_report}, {WIRE_CAST_REQUEST, take_request}},
};
