/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_pending.h"

#define CATCH_UP_MS 5000u /* an answer waits so long at most for this host's picture to show what was done */

struct HdPendingList {
    GPtrArray *all; /* HdPending* */
};

/* hd_access.c labels the clients whose requests are logged. */
static void log_answer(const IoControlClient *client, HaAnswer answer, const char *text)
{
    const char *label = io_control_label(client);
    if (!label)
        return;
    if (answer == HA_ANSWER_OK)
        g_message("%s: done", label);
    else
        g_message("%s: failed: %s", label, text ? text : "no reason given");
}

void hd_send_last(IoControlClient *client, GBytes *frame)
{
    io_control_send(client, frame);
    io_control_finish(client);
    g_bytes_unref(frame);
}

void hd_answer_now(IoControlClient *client, HaAnswer answer, const char *text)
{
    log_answer(client, answer, text);
    hd_send_last(client, wire_answer_build(0, answer, text, NULL));
}

static void pending_free(HdPending *pending)
{
    g_free(pending->leader);
    g_free(pending->taken);
    g_free(pending->stored);
    g_free(pending->hash);
    g_clear_pointer(&pending->held, g_bytes_unref);
    g_free(pending);
}

guint64 hd_new_id(void)
{
    return ((guint64)g_random_int() << 32) | g_random_int() | 1u;
}

HdPending *hd_wait(HdDaemon *daemon, IoControlClient *client, guint64 id)
{
    HdPending *pending = g_new0(HdPending, 1);
    pending->id = id;
    pending->client = client;
    pending->until_ms = hd_now_ms() + HD_REQUEST_MS;
    pending->leader = g_strdup(ha_core_leader(daemon->core));
    g_ptr_array_add(daemon->own.pending->all, pending);
    return pending;
}

static HdPending *find(const HdDaemon *daemon, guint64 id)
{
    for (guint i = 0; i < daemon->own.pending->all->len; i++) {
        HdPending *pending = daemon->own.pending->all->pdata[i];
        if (pending->id == id)
            return pending;
    }
    return NULL;
}

IoControlClient *hd_end_wait(HdDaemon *daemon, guint64 id)
{
    HdPending *pending = find(daemon, id);
    IoControlClient *client = pending ? pending->client : NULL;
    g_ptr_array_remove(daemon->own.pending->all, pending);
    return client;
}

HdPending *hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash)
{
    request->id = hd_new_id();
    HdPending *pending = hd_wait(daemon, client, request->id);
    hd_cast(daemon, wire_cast_request(request, hash));
    return pending;
}

static void pass_on(HdDaemon *daemon, HdPending *pending)
{
    if (pending->client)
        hd_send_last(pending->client, g_steal_pointer(&pending->held));
    g_ptr_array_remove(daemon->own.pending->all, pending);
}

void hd_answered(HdDaemon *daemon, const WireAnswer *answer)
{
    HdPending *pending = find(daemon, answer->request_id);
    if (!pending)
        return;
    HdIntercept intercept = pending->intercept;
    pending->intercept = NULL;
    if (intercept && intercept(daemon, pending, answer))
        return;
    if (pending->client)
        log_answer(pending->client, answer->answer, answer->text);
    pending->held = wire_answer_build(0, answer->answer, answer->text, answer->warning);
    pending->epoch = answer->epoch;
    pending->until_ms = hd_now_ms() + CATCH_UP_MS;
    if (hd_epoch(daemon) >= pending->epoch)
        pass_on(daemon, pending);
}

static void take_answer(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    hd_answered(daemon, &cast->answer);
}

void hd_stored(HdDaemon *daemon, const char *hash)
{
    for (guint i = daemon->own.pending->all->len; i-- > 0;) {
        const HdPending *pending = daemon->own.pending->all->pdata[i];
        if (g_strcmp0(pending->stored, hash) == 0)
            hd_answered(daemon, &(WireAnswer){.request_id = pending->id, .answer = HA_ANSWER_OK, .text = "kept"});
    }
}

static void expire(const HdPending *pending, gboolean led)
{
    if (!pending->client)
        return;
    hd_answer_now(pending->client, HA_ANSWER_FAILED,
        led ? "the request to the leader timed out; check the current state with 'hactl status', then run the command "
              "again"
            : "the leader changed during the request; check the current state with 'hactl status', then run the "
              "command again");
}

/* Answers the requests whose time is over, or whose leader is gone. */
static void stepped(HdDaemon *daemon)
{
    const char *leader = ha_core_leader(daemon->core);
    for (guint i = daemon->own.pending->all->len; i-- > 0;) {
        HdPending *pending = daemon->own.pending->all->pdata[i];
        gboolean late = hd_now_ms() >= pending->until_ms, led = g_strcmp0(leader, pending->leader) == 0;
        if (pending->held && (late || hd_epoch(daemon) >= pending->epoch)) {
            pass_on(daemon, pending);
        } else if (!pending->held && (late || !led)) {
            expire(pending, led);
            g_ptr_array_remove_index(daemon->own.pending->all, i);
        }
    }
}

static void client_gone(HdDaemon *daemon, IoControlClient *client)
{
    for (guint i = 0; i < daemon->own.pending->all->len; i++) {
        HdPending *pending = daemon->own.pending->all->pdata[i];
        if (pending->client == client)
            pending->client = NULL; /* the request goes on */
    }
}

static void start(HdDaemon *daemon)
{
    daemon->own.pending->all = g_ptr_array_new_with_free_func((GDestroyNotify)pending_free);
}

static void stop(HdDaemon *daemon)
{
    g_ptr_array_unref(daemon->own.pending->all);
}

const HdPart hd_part_pending = {
    .size = sizeof(struct HdPendingList),
    .start = start,
    .stop = stop,
    .stepped = stepped,
    .client_gone = client_gone,
    .casts = {{WIRE_CAST_ANSWER, take_answer}},
};
