/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_history - events that outlive this daemon, its host, and a power cut of all hosts.
 *
 * Each host keeps all events on its own disk (io_history.h). One that was away asks the others for what it missed, and
 * gets just that. The journal gets each event once in its life.
 */
#include "agent/daemon/hd_history_share.h"

#define LOAD_MS 5000u /* so long events wait for what the disk has */
#define READ_MS 5000u /* then a client gets what is in memory */
#define OLD_S 60      /* an event that is older is told with its time */

/* A client that waits for events from the disk. */
typedef struct {
    HdDaemon *daemon;
    IoControlClient *client; /* NULL: it has gone, or has its answer */
    HaNoteQuery query;
    gboolean watch;
    GPtrArray *since; /* HaNote*: said since it asked, for who watches */
    guint deadline;
} Reading;

typedef struct HdHistory {
    HdDaemon *daemon;
    IoHistory *io;
    HaHistory *known;     /* NULL until the disk was read, or given up */
    GPtrArray *early;     /* HaNote*: heard until then */
    GPtrArray *recalled;  /* nullable: HaNote*: for the core, once it knows the configuration */
    guint load_source;    /* 0: the disk was read, or given up */
    GPtrArray *readings;  /* Reading* */
    GPtrArray *listeners; /* IoControlClient*: they follow the events */
    HdHistoryShare *share;
} HdHistory;

static void reading_free(gpointer data)
{
    Reading *reading = data;
    g_clear_handle_id(&reading->deadline, g_source_remove);
    ha_note_query_clear(&reading->query);
    g_ptr_array_unref(reading->since);
    g_free(reading);
}

/* ---- each event once ---- */

static void say(const HdHistory *history, const HaNote *note)
{
    g_autofree char *sentence = ha_note_sentence(note);
    gint64 now_s = hd_agreed_s(history->daemon, hd_now_s());
    if (now_s - note->time_s < OLD_S) {
        g_message("%s", sentence);
        return;
    }
    g_autoptr(GDateTime) time = g_date_time_new_from_unix_local(note->time_s);
    g_autofree char *when = time ? g_date_time_format(time, "%F %T") : g_strdup("an unknown time");
    g_message("earlier event, from %s: %s", when, sentence);
}

static void tell_listeners(const HdHistory *history, const HaNote *note)
{
    if (!history->listeners->len)
        return;
    g_autoptr(GPtrArray) one = g_ptr_array_new();
    g_ptr_array_add(one, (gpointer)note);
    g_autoptr(GBytes) frame = wire_notes_build(one, 0, FALSE);
    for (guint i = 0; i < history->listeners->len; i++)
        io_control_send(history->listeners->pdata[i], frame);
}

static void take_new(HdHistory *history, const HaNote *note)
{
    if (!ha_history_add(history->known, note->id, note->time_s))
        return;
    io_history_add(history->io, note);
    say(history, note);
    tell_listeners(history, note);
    for (guint i = 0; i < history->readings->len; i++) {
        const Reading *reading = history->readings->pdata[i];
        if (reading->watch && reading->client)
            g_ptr_array_add(reading->since, ha_note_copy(note));
    }
}

/* An event was multicast, perhaps not for the first time. */
static void take_note(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HdHistory *history = daemon->own.history;
    if (history->known)
        take_new(history, cast->note);
    else
        g_ptr_array_add(history->early, ha_note_copy(cast->note));
    hd_step(daemon, &(HaEvent){.kind = HA_EVENT_NOTE, .note = g_steal_pointer(&cast->note)});
}

/* ---- what the disk has ---- */

static void begin(HdHistory *history, HaHistory *known)
{
    if (history->known) { /* the disk was given up, and answers now */
        ha_history_join(known, history->known);
        ha_history_free(history->known);
    }
    history->known = known;
    for (guint i = 0; i < history->early->len; i++)
        take_new(history, history->early->pdata[i]);
    g_ptr_array_set_size(history->early, 0);
}

static void tick(HdDaemon *daemon)
{
    HdHistory *history = daemon->own.history;
    if (history->recalled && ha_core_view(daemon->core)->config) {
        ha_core_recall(daemon->core, history->recalled);
        g_clear_pointer(&history->recalled, g_ptr_array_unref);
    }
    if (history->known)
        hd_history_share_look(history->share, history->known);
}

static void on_loaded(HaHistory *known, GPtrArray *newest, gpointer data)
{
    HdHistory *history = data;
    g_clear_handle_id(&history->load_source, g_source_remove);
    begin(history, known);
    history->recalled = newest;
    tick(history->daemon);
}

static void on_told(const char *text, gpointer data)
{
    (void)data;
    g_warning("%s", text);
}

static const IoHistoryHandler io_handler = {on_loaded, on_told};

static gboolean on_load_overdue(gpointer data)
{
    HdHistory *history = data;
    history->load_source = 0;
    g_warning("cannot read the event history yet: the disk that holds %s is not responding", ST_EVENTS);
    begin(history, ha_history_new());
    return G_SOURCE_REMOVE;
}

static void start(HdDaemon *daemon)
{
    HdHistory *history = daemon->own.history;
    history->daemon = daemon;
    history->early = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    history->readings = g_ptr_array_new_with_free_func(reading_free);
    history->listeners = g_ptr_array_new();
    history->io = io_history_new(ST_EVENTS, IO_HISTORY_BYTES_MAX, &io_handler, history);
    history->load_source = g_timeout_add(LOAD_MS, on_load_overdue, history);
    history->share = hd_history_share_new(daemon, history->io);
}

static void stop(HdDaemon *daemon)
{
    HdHistory *history = daemon->own.history;
    g_clear_handle_id(&history->load_source, g_source_remove);
    hd_history_share_free(history->share);
    io_history_free(history->io);
    ha_history_free(history->known);
    g_clear_pointer(&history->recalled, g_ptr_array_unref);
    g_ptr_array_unref(history->early);
    g_ptr_array_unref(history->readings);
    g_ptr_array_unref(history->listeners);
}

/* ---- what hosts tell each other ---- */

static void take_history(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    WireHistory *told = g_steal_pointer(&cast->history);
    HdHistory *history = daemon->own.history;
    guint fresh = 0;
    for (guint i = 0; history->known && i < told->notes->len; i++) {
        const HaNote *note = told->notes->pdata[i];
        if (!ha_history_add(history->known, note->id, note->time_s))
            continue;
        io_history_add(history->io, note);
        fresh++;
    }
    hd_history_share_take(history->share, from, told, fresh);
}

static void host_joined(HdDaemon *daemon)
{
    hd_history_share_hello(daemon->own.history->share);
}

/* ---- clients ---- */

static gboolean matches_time(guint64 id, gint64 time_s, gconstpointer query)
{
    (void)id;
    return ha_note_query_time(query, time_s);
}

static gboolean matches(const HaNote *note, gconstpointer query)
{
    return ha_note_query_matches(query, note);
}

static const IoHistoryFilter query_filter = {matches_time, matches};

static void query_free(gpointer data)
{
    ha_note_query_clear(data);
    g_free(data);
}

static HaNoteQuery query_copy(const HaNoteQuery *query)
{
    HaNoteQuery copy = *query;
    copy.names = query->names ? g_ptr_array_ref(query->names) : NULL; /* written no more */
    return copy;
}

static void answer(Reading *reading, const GPtrArray *notes)
{
    IoControlClient *client = g_steal_pointer(&reading->client);
    g_autoptr(GBytes) frame = wire_notes_build(notes, 0, !reading->watch);
    io_control_send(client, frame);
    if (!reading->watch)
        io_control_finish(client);
    else
        g_ptr_array_add(reading->daemon->own.history->listeners, client);
}

static gboolean has(const GPtrArray *notes, const HaNote *note)
{
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *known = notes->pdata[i];
        if (known->id == note->id && known->time_s == note->time_s)
            return TRUE;
    }
    return FALSE;
}

static void on_read(GPtrArray *notes, gpointer data)
{
    Reading *reading = data;
    for (guint i = 0; reading->client && i < reading->since->len; i++) {
        const HaNote *note = reading->since->pdata[i];
        if (ha_note_query_matches(&reading->query, note) && !has(notes, note))
            g_ptr_array_add(notes, ha_note_copy(note));
    }
    if (reading->client)
        answer(reading, notes);
    g_ptr_array_unref(notes);
    g_ptr_array_remove(reading->daemon->own.history->readings, reading);
}

/* The disk hangs: the core remembers the newest. */
static gboolean on_read_overdue(gpointer data)
{
    Reading *reading = data;
    const GPtrArray *notes = ha_core_notes(reading->daemon->core);
    g_autoptr(GPtrArray) found = g_ptr_array_new();
    reading->deadline = 0;
    for (guint i = 0; reading->client && i < notes->len; i++)
        if (ha_note_query_matches(&reading->query, notes->pdata[i]))
            g_ptr_array_add(found, notes->pdata[i]);
    if (reading->client)
        answer(reading, found);
    return G_SOURCE_REMOVE;
}

static void call_events(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    HdHistory *history = daemon->own.history;
    Reading *reading = g_new0(Reading, 1);
    HaNoteQuery *asked = g_new0(HaNoteQuery, 1);
    *asked = query_copy(&call->query);
    reading->daemon = daemon;
    reading->client = client;
    reading->query = query_copy(&call->query);
    reading->watch = call->watch;
    reading->since = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    reading->deadline = g_timeout_add(READ_MS, on_read_overdue, reading);
    g_ptr_array_add(history->readings, reading);
    io_history_read(history->io, &query_filter, asked, query_free, asked->lines ? asked->lines : HA_EVENTS_KEPT, FALSE,
        on_read, reading);
}

static void client_gone(HdDaemon *daemon, IoControlClient *client)
{
    g_ptr_array_remove_fast(daemon->own.history->listeners, client);
    for (guint i = 0; i < daemon->own.history->readings->len; i++) {
        Reading *reading = daemon->own.history->readings->pdata[i];
        if (reading->client == client)
            reading->client = NULL;
    }
}

const HdPart hd_part_history = {
    .size = sizeof(HdHistory),
    .start = start,
    .stop = stop,
    .tick = tick,
    .config_changed = tick,
    .host_joined = host_joined,
    .client_gone = client_gone,
    .casts = {{WIRE_CAST_NOTE, take_note}, {WIRE_CAST_HISTORY, take_history}},
    .calls = {{HACTL__CALL_KIND__CALL_EVENTS, call_events}},
};
