/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactld's handlers (hd_call.c) run on a simulated host's core. The linker's --wrap brings their results here. */
#include "tests/sim/admin/admin.h"

#include <sys/socket.h>
#include <unistd.h>

#include "agent/daemon/hd_pending.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/wire/wire_frame.h"

#define WATCH_MS 500     /* hd_viewers.h */
#define CATCH_UP_MS 5000 /* hd_pending.c */
#define CALL_BYTES 65536

typedef struct {
    int fd;
    gboolean called, over;
    WireCall call;
    guint host;
    guint64 generation;     /* of that host's hactld */
    gint64 next_ms;         /* of a watch */
    guint64 last_note;      /* that it has sent */
    guint64 request_id;     /* 0: none waits */
    guint leader;           /* that was asked */
    GBytes *answer;         /* held until the host has seen the change, */
    guint64 epoch;          /* which is this, */
    gint64 answer_until_ms; /* or until then */
} Connection;

static GList *connections; /* Connection* */
static Admin *served;

static void connection_free(gpointer data)
{
    Connection *connection = data;
    close(connection->fd);
    wire_call_clear(&connection->call);
    g_clear_pointer(&connection->answer, g_bytes_unref);
    g_free(connection);
}

void admin_hactld_accept(int fd)
{
    Connection *connection = g_new0(Connection, 1);
    connection->fd = fd;
    connections = g_list_append(connections, connection);
}

void admin_hactld_close(void)
{
    g_clear_list(&connections, connection_free);
}

guint admin_hactld_host(const Sim *sim)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_daemon_running(sim, i) && sim_group_quorate(sim, i))
            return i;
    return SIM_NOBODY;
}

/* A client that has gone, or reads too slowly, is cut off. */
static void send_frame(Connection *connection, GBytes *frame)
{
    gsize len;
    const void *data = g_bytes_get_data(frame, &len);
    connection->over |= send(connection->fd, data, len, MSG_NOSIGNAL | MSG_DONTWAIT) != (gssize)len;
}

/* @frame: (transfer full). */
static void send_result(Connection *connection, GBytes *frame, gboolean last)
{
    send_frame(connection, frame);
    g_bytes_unref(frame);
    connection->over |= last;
}

/* ---- requests ---- */

/* Returns: TRUE if a planted bug has answered. */
static gboolean answer_by_plant(Connection *connection, const HaRequest *request)
{
    gboolean arms = request->kind == HA_REQUEST_ARM;
    if (served->plant == ADMIN_PLANT_STRICT && arms)
        send_result(connection, wire_answer_build(0, HA_ANSWER_REFUSED, "not now", NULL), TRUE);
    else if ((served->plant == ADMIN_PLANT_DEAF && arms) ||
             (served->plant == ADMIN_PLANT_IDLE && request->kind == HA_REQUEST_EVEN_MEMORY))
        send_result(connection, wire_answer_build(0, HA_ANSWER_OK, "done", NULL), TRUE);
    return connection->over;
}

/* The simulator's checks must know what an admin has permitted. */
static void tell_checks(Sim *sim, const HaRequest *request)
{
    guint node = sim_find_node(sim, request->node);
    if (request->kind == HA_REQUEST_ALERT_ACK)
        sim->nodes[node].acked = TRUE;
    if (request->kind == HA_REQUEST_ALERT_RAISE)
        sim->nodes[node].ailed = MAX(sim->nodes[node].ailed, request->alert->grade);
}

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
void __wrap_io_control_send(IoControlClient *client, GBytes *frame);
void __wrap_io_control_finish(IoControlClient *client);
const char *__wrap_io_control_label(const IoControlClient *client);
HdPending *__wrap_hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash);
GBytes *__real_wire_cast_answer(const WireAnswer *answer);
GBytes *__wrap_wire_cast_answer(const WireAnswer *answer);

void __wrap_io_control_send(IoControlClient *client, GBytes *frame)
{
    send_frame((Connection *)client, frame);
}

void __wrap_io_control_finish(IoControlClient *client)
{
    ((Connection *)client)->over = TRUE;
}

const char *__wrap_io_control_label(const IoControlClient *client)
{
    return NULL;
}

HdPending *__wrap_hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash)
{
    Connection *connection = (Connection *)client;
    Sim *sim = served->sim;
    if (answer_by_plant(connection, request))
        return NULL;
    tell_checks(sim, request);
    g_free(request->by); /* the real user and host name would make runs differ */
    request->by = g_strdup_printf("root@%s", sim_node_name(sim, connection->host));
    connection->leader = sim_daemon_leader(sim);
    connection->request_id = sim_daemon_ask(sim, connection->host, g_steal_pointer(&connection->call.request));
    return NULL;
}

GBytes *__wrap_wire_cast_answer(const WireAnswer *answer)
{
    for (GList *at = connections; at; at = at->next) {
        Connection *connection = at->data;
        if (connection->request_id != answer->request_id)
            continue;
        connection->request_id = 0;
        connection->answer = wire_answer_build(0, answer->answer, answer->text, answer->warning);
        connection->epoch = served->sim->epoch;
        connection->answer_until_ms = served->sim->now_ms + CATCH_UP_MS;
    }
    return __real_wire_cast_answer(answer);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static void pass_on_answer(const Sim *sim, const HaCore *core, Connection *connection)
{
    const HaConfig *config = ha_core_view(core)->config;
    if (connection->request_id && sim_daemon_leader(sim) != connection->leader)
        send_result(connection, wire_answer_build(0, HA_ANSWER_FAILED, "the leader changed", NULL), TRUE);
    else if (connection->answer &&
             ((config && config->epoch >= connection->epoch) || sim->now_ms >= connection->answer_until_ms))
        send_result(connection, g_steal_pointer(&connection->answer), TRUE);
}

/* ---- other calls ---- */

static void send_view(const Sim *sim, const HaCore *core, Connection *connection)
{
    gboolean last = !connection->call.watch;
    gint64 now_ms = sim_clock_mono_ms(sim, connection->host);
    send_result(connection, wire_view_build(core, NULL, ha_core_view(core)->now_s, now_ms, last), last);
}

static void send_events(const HaCore *core, Connection *connection)
{
    const GPtrArray *all = ha_core_notes(core);
    g_autoptr(GPtrArray) notes = g_ptr_array_new();
    gboolean last = !connection->call.watch;
    for (guint i = 0; i < all->len; i++)
        if (ha_note_query_matches(&connection->call.query, all->pdata[i]))
            g_ptr_array_add(notes, all->pdata[i]);
    send_result(connection, wire_notes_build(notes, connection->last_note, last), last);
    connection->last_note = ha_core_newest_note(core);
}

static void answer_call(const Sim *sim, Connection *connection)
{
    static const Hactl__CallKind handled[] = {HACTL__CALL_KIND__CALL_PLAN, HACTL__CALL_KIND__CALL_REQUEST,
        HACTL__CALL_KIND__CALL_EXPLAIN, HACTL__CALL_KIND__CALL_CAPACITY, HACTL__CALL_KIND__CALL_EXPORT};
    HdDaemon daemon = {.core = sim_daemon_core(sim, connection->host), .quorate = TRUE};
    for (guint i = 0; i < G_N_ELEMENTS(handled); i++)
        for (guint j = 0; handled[i] == connection->call.kind && j < HD_KINDS_MAX; j++)
            if (hd_part_call.calls[j].answer && hd_part_call.calls[j].kind == handled[i]) {
                hd_part_call.calls[j].answer(&daemon, (IoControlClient *)connection, &connection->call);
                return;
            }
    send_result(connection, wire_answer_build(0, HA_ANSWER_FAILED, "this call is not simulated", NULL), TRUE);
}

static gboolean streams(const WireCall *call)
{
    return call->kind == HACTL__CALL_KIND__CALL_VIEW || call->kind == HACTL__CALL_KIND__CALL_EVENTS;
}

/* The client sends its whole call before it waits. */
static void take_call(const Sim *sim, Connection *connection)
{
    g_autofree guint8 *data = g_malloc(CALL_BYTES);
    g_autoptr(GError) error = NULL;
    const guint8 *payload;
    gsize len;
    gssize got = recv(connection->fd, data, CALL_BYTES, MSG_DONTWAIT);
    if (!wire_frame_whole(data, (gsize)MAX(got, 0), WIRE_FRAME_MAX, &payload, &len, &error) ||
        !wire_call_decode(payload, len, &connection->call, &error))
        g_error("the client has sent an invalid call: %s", error->message);
    connection->called = TRUE;
    connection->host = admin_hactld_host(sim);
    connection->generation = sim_daemon_generation(sim, connection->host);
    if (!streams(&connection->call))
        answer_call(sim, connection);
}

static void serve(const Sim *sim, Connection *connection)
{
    if (!connection->called)
        take_call(sim, connection);
    const HaCore *core = sim_daemon_core(sim, connection->host);
    connection->over |= !core || sim_daemon_generation(sim, connection->host) != connection->generation;
    if (connection->over)
        return;
    pass_on_answer(sim, core, connection);
    if (!streams(&connection->call) || sim->now_ms < connection->next_ms)
        return;
    connection->next_ms = sim->now_ms + WATCH_MS;
    if (connection->call.kind == HACTL__CALL_KIND__CALL_VIEW)
        send_view(sim, core, connection);
    else
        send_events(core, connection);
}

void admin_hactld_serve(Admin *admin)
{
    served = admin;
    for (GList *at = connections, *next; at; at = next) {
        Connection *connection = at->data;
        next = at->next;
        serve(admin->sim, connection);
        if (!connection->over)
            continue;
        connections = g_list_delete_link(connections, at);
        connection_free(connection);
    }
}
