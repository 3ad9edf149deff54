/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_history.h"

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

struct HdHistory {
    HdDaemon *daemon;
    IoHistory *io;
    HaHistory *known;    /* NULL until the disk was read, or given up */
    GPtrArray *early;    /* HaNote*: heard until then */
    GPtrArray *recalled; /* nullable: HaNote*: for the core, once it knows the configuration */
    guint load_source;   /* 0: the disk was read, or given up */
    GPtrArray *readings; /* Reading* */
    HdHistoryShare *share;
};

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

static void take_new(HdHistory *history, const HaNote *note)
{
    if (!ha_history_add(history->known, note->id, note->time_s))
        return;
    io_history_add(history->io, note);
    say(history, note);
    hd_listeners_note(history->daemon, note);
    for (guint i = 0; i < history->readings->len; i++) {
        const Reading *reading = history->readings->pdata[i];
        if (reading->watch && reading->client)
            g_ptr_array_add(reading->since, ha_note_copy(note));
    }
}

void hd_history_hear(HdDaemon *daemon, const HaNote *note)
{
    HdHistory *history = daemon->history;
    if (history->known)
        take_new(history, note);
    else
        g_ptr_array_add(history->early, ha_note_copy(note));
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

static void on_loaded(HaHistory *known, GPtrArray *newest, gpointer data)
{
    HdHistory *history = data;
    g_clear_handle_id(&history->load_source, g_source_remove);
    begin(history, known);
    history->recalled = newest;
    hd_history_look(history->daemon);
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

HdHistory *hd_history_new(HdDaemon *daemon, const char *dir)
{
    HdHistory *history = g_new0(HdHistory, 1);
    history->daemon = daemon;
    history->early = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    history->readings = g_ptr_array_new_with_free_func(reading_free);
    history->io = io_history_new(dir, IO_HISTORY_BYTES_MAX, &io_handler, history);
    history->load_source = g_timeout_add(LOAD_MS, on_load_overdue, history);
    history->share = hd_history_share_new(daemon, history->io);
    return history;
}

void hd_history_free(HdHistory *history)
{
    if (!history)
        return;
    g_clear_handle_id(&history->load_source, g_source_remove);
    hd_history_share_free(history->share);
    io_history_free(history->io);
    ha_history_free(history->known);
    g_clear_pointer(&history->recalled, g_ptr_array_unref);
    g_ptr_array_unref(history->early);
    g_ptr_array_unref(history->readings);
    g_free(history);
}

/* ---- what hosts tell each other ---- */

void hd_history_take(HdDaemon *daemon, guint32 from, WireHistory *told)
{
    HdHistory *history = daemon->history;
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

void hd_history_hello(HdDaemon *daemon)
{
    hd_history_share_hello(daemon->history->share);
}

void hd_history_look(HdDaemon *daemon)
{
    HdHistory *history = daemon->history;
    if (history->recalled && ha_core_view(daemon->core)->config) {
        ha_core_recall(daemon->core, history->recalled);
        g_clear_pointer(&history->recalled, g_ptr_array_unref);
    }
    if (history->known)
        hd_history_share_look(history->share, history->known);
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
        g_ptr_array_add(reading->daemon->listeners, client);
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
    g_ptr_array_remove(reading->daemon->history->readings, reading);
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

void hd_history_call(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    HdHistory *history = daemon->history;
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

void hd_history_gone(HdDaemon *daemon, const IoControlClient *client)
{
    for (guint i = 0; i < daemon->history->readings->len; i++) {
        Reading *reading = daemon->history->readings->pdata[i];
        if (reading->client == client)
            reading->client = NULL;
    }
}
