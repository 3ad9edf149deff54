/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Leading: the term is taken in the CIB, then the group hears of it, then the leader acts (docs/internals/states.md, Leader). */
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_failover.h"
#include "agent/core/ha_leader.h"

#define TERM_PAUSE_MS 2000
#define TERM_SHOWN_MS 5000  /* after this, a term that the CIB does not show was lost with a replaced CIB */
#define TERM_ANSWER_MS 2000 /* after this, the CIB that shows the term counts as the answer to its write */

void ha_term_repeat_notes(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    guint first = notes->len > HA_NOTES_REPEATED ? notes->len - HA_NOTES_REPEATED : 0;
    for (guint i = 0; i < notes->len; i++) {
        if (i < first && !ha_note_is_failover(((const HaNote *)notes->pdata[i])->kind) &&
            !ha_memory_is_lasting(core->memory, i))
            continue;
        HaNote *note = ha_note_copy(notes->pdata[i]);
        note->repeated_to = MAX(note->repeated_to, ha_memory_newest(core->memory));
        note->age_ms = ha_failovers_age_ms(core->failovers, note, core->view->now_unix_ms);
        ha_emit(core, effects, HA_EFFECT_NOTE, 0)->note = note;
    }
}

/* Learnt when it has come round through the group, in the order in which everybody hears it: what a former leader said
 * before it is known then, what he says after it nobody takes in any more. */
static void introduce(HaCore *core, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_LEADER);
    note->node = g_strdup(core->view->self);
    note->value = core->my_term;
    note->id = (core->my_term << 32) + 1;
    note->time_s = core->view->now_s;
    core->note_counter = 1;
    core->introduced_ms = core->view->now_ms;
    ha_emit(core, effects, HA_EFFECT_NOTE, 0)->note = note;
}

/* Has the group heard of the term? */
static gboolean introduced(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    const HaNote *newest = notes->len ? notes->pdata[notes->len - 1] : NULL;
    if (newest && ha_note_term(newest->id) >= core->my_term)
        return TRUE;
    if (core->view->now_ms - core->introduced_ms >= HA_REPEAT_MS)
        introduce(core, effects);
    ha_wake_at(core, core->introduced_ms + HA_REPEAT_MS);
    return FALSE;
}

static void begin_term(HaCore *core, GPtrArray *effects)
{
    core->term_effect = 0;
    /* A replaced CIB has made a used term available again. Its note ids would count as known, so the next is taken. */
    if (ha_note_term(ha_memory_newest(core->memory)) >= core->term_asked)
        return;
    core->my_term = core->term_asked; /* the CIB that shows it may have come first */
    core->term_seen = MAX(core->term_seen, core->my_term);
    ha_term_repeat_notes(core, effects); /* who joined while nobody led heard nothing */
    introduce(core, effects);
}

void ha_term_done(HaCore *core, const HaEvent *event, GPtrArray *effects)
{
    if (event->outcome == HA_DONE_OK)
        begin_term(core, effects);
    else
        core->term_effect = 0;
}

/* If the answer is lost, nobody would lead until the write has timed out. */
static void recognize_term(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    if (!core->term_effect || view->config->term != core->term_asked ||
        g_strcmp0(view->config->term_owner, view->self) != 0)
        return;
    if (view->now_ms - core->term_tried_ms >= TERM_ANSWER_MS)
        begin_term(core, effects);
    else
        ha_wake_at(core, core->term_tried_ms + TERM_ANSWER_MS);
}

/* ---- who leads ---- */

/* Who comes back, and is the oldest, leads again. What was said without it is on its way to it: whoever led meanwhile
 * repeats that (ha_term_repeat_notes). Nothing comes when he has died since. */
static gboolean lacks_notes(HaCore *core)
{
    const HaView *view = core->view;
    guint64 newest = ha_memory_newest(core->memory);
    gint64 until_ms = core->members_since_ms + HA_LEADER_PATIENCE_MS;
    for (guint i = 0; view->now_ms < until_ms && i < view->members->len; i++) {
        const HaMember *member = view->members->pdata[i];
        const HaViewReport *last = member->node ? ha_view_last_report(view, member->node) : NULL;
        if (!last || last->report->newest_note <= newest)
            continue;
        ha_wake_at(core, until_ms);
        return TRUE;
    }
    return FALSE;
}

/* When partitions merge, Pacemaker may replace the CIB with a copy from before the term, which then never shows. */
static gboolean awaits_cib(HaCore *core)
{
    gint64 until_ms = core->introduced_ms + TERM_SHOWN_MS;
    if (core->my_term <= core->view->config->term || core->view->now_ms >= until_ms)
        return FALSE;
    ha_wake_at(core, until_ms);
    return TRUE;
}

/* The write under way belongs to a leadership that is over; whoever asked asks again. */
static void step_down(HaCore *core, GPtrArray *effects)
{
    core->my_term = 0;
    core->write_id = core->term_effect = core->confirm_effect = 0;
    ha_tool_end(core);
    core->write_done_ms = 0;
    ha_balance_forget(core);
    g_clear_pointer(&core->write_notes, g_ptr_array_unref);
    g_clear_pointer(&core->write_text, g_free);
    g_clear_pointer(&core->write_warning, g_free);
    core->write_request = 0;
    g_ptr_array_set_size(core->waiting, 0);
}

gboolean ha_term_lead(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!ha_core_is_leader(core)) {
        step_down(core, effects);
        return FALSE;
    }
    if (!config || !config->quorate || core->view->awaited)
        return FALSE;
    core->term_seen = MAX(core->term_seen, config->term);
    recognize_term(core, effects);
    gboolean ours = config->term == core->my_term && g_strcmp0(config->term_owner, core->view->self) == 0;
    /* While the CIB's picture lags behind the group, a newer term is heard first. Under the old one nobody would take
     * this core's notes in, not even itself: it would say them at every step. */
    if (core->my_term && ours && core->term_seen <= core->my_term)
        return introduced(core, effects);
    if (core->term_effect || awaits_cib(core) || lacks_notes(core))
        return FALSE;
    if (core->term_tried_ms && core->view->now_ms - core->term_tried_ms < TERM_PAUSE_MS) {
        ha_wake_at(core, core->term_tried_ms + TERM_PAUSE_MS);
        return FALSE;
    }
    core->my_term = 0;
    core->term_tried_ms = core->view->now_ms;
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_TERM, HA_WRITE_TIMEOUT_MS);
    effect->term = config->term;
    core->term_asked = config->term + 1;
    core->term_effect = effect->id;
    return FALSE;
}
