/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_held.h"

#include "agent/core/ha_core_private.h"

typedef struct {
    guint64 id, term;
    HaRequest *request; /* NULL while it is among the waiting ones */
    gint64 since_ms;
    char *why; /* NULL: its first write has not ended */
} Edit;

typedef struct {
    char *name;
    GPtrArray *edits; /* Edit*, the next to be repeated first */
    gint64 next_ms;
} Held;

static void edit_free(gpointer data)
{
    Edit *edit = data;
    ha_request_free(edit->request);
    g_free(edit->why);
    g_free(edit);
}

static void held_clear(void *data)
{
    g_clear_pointer(&((Held *)data)->edits, g_ptr_array_unref);
}

static const HaRecallKind HELD = {HA_RECALL_CLUSTER, sizeof(Held), held_clear};

static Held *held_of(HaCore *core)
{
    Held *held = ha_recall_own(core->recall, &HELD);
    if (!held->edits)
        held->edits = g_ptr_array_new_with_free_func(edit_free);
    return held;
}

/* Returns: (transfer full), nullable. */
static Edit *take(Held *held, guint64 id)
{
    for (guint i = 0; i < held->edits->len; i++)
        if (((const Edit *)held->edits->pdata[i])->id == id)
            return g_ptr_array_steal_index(held->edits, i);
    return NULL;
}

static gboolean is_edit(HaRequestKind kind)
{
    return kind == HA_REQUEST_VM_DEFINE || kind == HA_REQUEST_APPLY || kind == HA_REQUEST_GROUP_SET ||
           kind == HA_REQUEST_GROUP_VMS;
}

void ha_held_keep(HaCore *core, HaRequest *request)
{
    Held *held = held_of(core);
    Edit *edit = take(held, request->id);
    if (!is_edit(request->kind) || !core->write_id || held->edits->len >= HA_REQUESTS_WAITING_MAX) {
        g_clear_pointer(&edit, edit_free);
        ha_request_free(request);
        return;
    }
    if (edit) {
        ha_write_warn(core, g_strdup_printf("the change was held for %" G_GINT64_FORMAT " s, because Pacemaker was "
                                            "electing a DC or busy with other actions",
                                (core->view->now_ms - edit->since_ms + 500) / 1000));
    } else {
        edit = g_new0(Edit, 1);
        *edit = (Edit){.id = request->id, .term = core->my_term, .since_ms = core->view->now_ms};
    }
    edit->request = request;
    g_ptr_array_add(held->edits, edit);
}

gboolean ha_held_write_done(HaCore *core, HaOutcome outcome, const char *said)
{
    Held *held = held_of(core);
    Edit *edit = take(held, core->write_request);
    if (!edit || outcome != HA_DONE_REFUSED) {
        g_clear_pointer(&edit, edit_free);
        return FALSE;
    }
    g_free(edit->why);
    edit->why = g_strdup(said);
    g_ptr_array_add(held->edits, edit);
    held->next_ms = core->view->now_ms + HA_HELD_PAUSE_MS;
    return TRUE;
}

static gboolean is_waiting(const HaCore *core, guint64 id)
{
    for (guint i = 0; i < core->waiting->len; i++)
        if (((const HaRequest *)core->waiting->pdata[i])->id == id)
            return TRUE;
    return FALSE;
}

/* Returns: FALSE if @edit is over. */
static gboolean stays(HaCore *core, const Edit *edit, GPtrArray *effects)
{
    if (edit->term != core->my_term)
        return FALSE;
    if (!edit->request)
        return is_waiting(core, edit->id);
    if (edit->id == core->write_request || !edit->why)
        return edit->id == core->write_request;
    if (core->view->now_ms < edit->since_ms + HA_HELD_MS)
        return TRUE;
    ha_answer(core, effects, edit->id, HA_ANSWER_REFUSED, "%s", edit->why);
    return FALSE;
}

void ha_held_release(HaCore *core, GPtrArray *effects)
{
    Held *held = held_of(core);
    for (guint i = held->edits->len; i-- > 0;)
        if (!stays(core, held->edits->pdata[i], effects))
            g_ptr_array_remove_index(held->edits, i);
    Edit *first = held->edits->len ? held->edits->pdata[0] : NULL;
    if (!first || !first->request || core->write_id || core->waiting->len)
        return;
    if (core->view->now_ms < held->next_ms) {
        ha_wake_at(core, held->next_ms);
        return;
    }
    core->first_waits_ms = 0;
    g_ptr_array_add(core->waiting, g_steal_pointer(&first->request));
}
