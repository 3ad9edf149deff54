/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_history_share.h"

#define HELLO_MS 5000  /* the newcomer's report has come by then, and what the leader repeats */
#define FIRST_MS 500   /* the first host begins to send after this */
#define TURN_MS 3000   /* the next one when nobody has sent for so long */
#define PAUSE_MS 100u  /* between two messages */
#define READ_MAX 1024u /* events at once from the disk */
#define ASKED_MAX 128u

struct HdHistoryShare {
    HdDaemon *daemon;
    IoHistory *io;
    gint64 hello_ms;         /* when to say what this host has; 0: it was said */
    GPtrArray *asked;        /* WireHistory*: what others have */
    HaHistory *told;         /* what anybody has sent since */
    GPtrArray *owed;         /* nullable: HaNote*, read from the disk and not sent */
    gboolean reading, again; /* from the disk; somebody asked meanwhile */
    gint64 next_ms;          /* not before */
    guint source;
    guint fresh; /* events that came here since that was last said */
    guint said;  /* `fresh`, when last looked at */
};

HdHistoryShare *hd_history_share_new(HdDaemon *daemon, IoHistory *io)
{
    HdHistoryShare *share = g_new0(HdHistoryShare, 1);
    share->daemon = daemon;
    share->io = io;
    share->asked = g_ptr_array_new_with_free_func((GDestroyNotify)wire_history_free);
    share->told = ha_history_new();
    return share;
}

void hd_history_share_free(HdHistoryShare *share)
{
    g_clear_handle_id(&share->source, g_source_remove);
    g_clear_pointer(&share->owed, g_ptr_array_unref);
    g_ptr_array_unref(share->asked);
    ha_history_free(share->told);
    g_free(share);
}

/* ---- who takes part ---- */

static gboolean keeps_events(const HdDaemon *daemon, guint32 node_id)
{
    const HaView *view = ha_core_view(daemon->core);
    for (guint i = 0; i < view->members->len; i++) {
        const HaMember *member = view->members->pdata[i];
        const HaViewReport *last = member->node ? ha_view_last_report(view, member->node) : NULL;
        if (member->node_id == node_id)
            return last && last->report->history;
    }
    return FALSE;
}

static guint others(const HdDaemon *daemon, gboolean lower)
{
    guint n = 0;
    for (guint i = 0; i < daemon->member_ids->len; i++) {
        guint32 id = g_array_index(daemon->member_ids, guint32, i);
        n += id != daemon->self_id && (!lower || id < daemon->self_id) && keeps_events(daemon, id);
    }
    return n;
}

void hd_history_share_hello(HdHistoryShare *share)
{
    share->hello_ms = hd_now_ms() + HELLO_MS;
}

static void say_what_came(HdHistoryShare *share)
{
    if (share->fresh && share->fresh == share->said) {
        g_message("added %u event%s that this host had missed; run 'hactl events' to see the history", share->fresh,
            share->fresh == 1 ? "" : "s");
        share->fresh = 0;
    }
    share->said = share->fresh;
}

void hd_history_share_look(HdHistoryShare *share, const HaHistory *known)
{
    say_what_came(share);
    if (!share->hello_ms || hd_now_ms() < share->hello_ms)
        return;
    share->hello_ms = 0;
    if (!others(share->daemon, FALSE))
        return;
    g_autoptr(GArray) runs = ha_history_runs(known);
    hd_cast(share->daemon, wire_history_ask(runs, ha_history_since(known)));
}

/* ---- what others lack ---- */

/* For the thread that reads: written no more. */
typedef struct {
    GPtrArray *asked; /* WireHistory* */
    GArray *told;     /* HaHistoryRun */
} Debt;

static void debt_free(gpointer data)
{
    Debt *debt = data;
    g_ptr_array_unref(debt->asked);
    g_array_unref(debt->told);
    g_free(debt);
}

static gboolean is_owed(guint64 id, gint64 time_s, gconstpointer data)
{
    const Debt *debt = data;
    gboolean lacking = FALSE;
    for (guint i = 0; !lacking && i < debt->asked->len; i++) {
        const WireHistory *asked = debt->asked->pdata[i];
        lacking = ha_history_lacks(asked->runs, asked->since_s, id, time_s);
    }
    return lacking && ha_history_lacks(debt->told, 0, id, time_s);
}

static const IoHistoryFilter debt_filter = {is_owed, NULL};

static gboolean on_turn(gpointer data);

static void wait_for_turn(HdHistoryShare *share)
{
    if (!share->source && share->asked->len)
        share->source = g_timeout_add((guint)CLAMP(share->next_ms - hd_now_ms(), 1, 3600000), on_turn, share);
}

/* Nothing more is lacking, as far as this host has it. */
static void settle(HdHistoryShare *share)
{
    g_ptr_array_unref(share->asked);
    share->asked = g_ptr_array_new_with_free_func((GDestroyNotify)wire_history_free);
    ha_history_free(share->told);
    share->told = ha_history_new();
}

static void on_read(GPtrArray *notes, gpointer data)
{
    HdHistoryShare *share = data;
    share->reading = FALSE;
    if (notes->len && !share->again) {
        share->owed = notes;
    } else {
        g_ptr_array_unref(notes);
        if (!share->again)
            settle(share);
    }
    wait_for_turn(share);
}

static void read_more(HdHistoryShare *share)
{
    Debt *debt = g_new0(Debt, 1);
    debt->asked = g_ptr_array_new_with_free_func((GDestroyNotify)wire_history_free);
    for (guint i = 0; i < share->asked->len; i++) {
        const WireHistory *asked = share->asked->pdata[i];
        WireHistory *copy = g_new0(WireHistory, 1);
        copy->since_s = asked->since_s;
        copy->runs = g_array_ref(asked->runs);
        g_ptr_array_add(debt->asked, copy);
    }
    debt->told = ha_history_runs(share->told);
    share->reading = TRUE;
    share->again = FALSE;
    io_history_read(share->io, &debt_filter, debt, debt_free, READ_MAX, TRUE, on_read, share);
}

/* What came back from the group meanwhile is not sent again. */
static void send_some(HdHistoryShare *share)
{
    g_autoptr(GPtrArray) some = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    while (share->owed->len && some->len < WIRE_HISTORY_NOTES_MAX) {
        HaNote *note = g_ptr_array_steal_index(share->owed, 0);
        if (ha_history_add(share->told, note->id, note->time_s))
            g_ptr_array_add(some, note);
        else
            ha_note_free(note);
    }
    if (some->len)
        hd_cast(share->daemon, wire_history_tell(some));
    if (!share->owed->len)
        g_clear_pointer(&share->owed, g_ptr_array_unref);
}

static gboolean on_turn(gpointer data)
{
    HdHistoryShare *share = data;
    share->source = 0;
    if (share->reading)
        return G_SOURCE_REMOVE;
    if (hd_now_ms() >= share->next_ms) {
        share->next_ms = hd_now_ms() + PAUSE_MS;
        if (!share->owed) {
            read_more(share);
            return G_SOURCE_REMOVE;
        }
        send_some(share);
    }
    wait_for_turn(share);
    return G_SOURCE_REMOVE;
}

/* Who asks now did not hear what was sent before. */
static void take_ask(HdHistoryShare *share, WireHistory *asked)
{
    if (!share->asked->len && !share->reading)
        share->next_ms = hd_now_ms() + FIRST_MS + TURN_MS * (gint64)others(share->daemon, TRUE);
    if (share->asked->len == ASKED_MAX)
        g_ptr_array_remove_index(share->asked, 0);
    g_ptr_array_add(share->asked, asked);
    g_clear_pointer(&share->owed, g_ptr_array_unref);
    ha_history_free(share->told);
    share->told = ha_history_new();
    share->again = TRUE;
    wait_for_turn(share);
}

void hd_history_share_take(HdHistoryShare *share, guint32 from, WireHistory *told, guint fresh)
{
    gboolean own = from == share->daemon->self_id;
    share->fresh += fresh;
    for (guint i = 0; i < told->notes->len; i++) {
        const HaNote *note = told->notes->pdata[i];
        ha_history_add(share->told, note->id, note->time_s);
    }
    if (!own && !told->notes->len) {
        take_ask(share, told);
        return;
    }
    if (!own)
        share->next_ms = hd_now_ms() + TURN_MS * (gint64)(others(share->daemon, TRUE) + 1);
    wire_history_free(told);
}
