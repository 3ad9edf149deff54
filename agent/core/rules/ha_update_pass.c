/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_update_pass.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"

void ha_update_pass_save(const HaUpdatePass *pass, GPtrArray *changes, HaNote *note, HaNote *other)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    changes = changes ? changes : ha_change_list_new();
    if (note)
        g_ptr_array_add(notes, note);
    if (other)
        g_ptr_array_add(notes, other);
    g_ptr_array_add(changes, ha_update_run_save(pass->update));
    ha_write(pass->core, pass->effects, changes, FALSE, notes, 0, NULL);
}

void ha_update_pass_enter(const HaUpdatePass *pass, HaUpdateStep step)
{
    pass->update->step = step;
    pass->update->since_s =
        MAX(pass->core->view->now_s, pass->update->since_s + 1); /* each order has a name of its own */
}

void ha_update_pass_halt(const HaUpdatePass *pass, char *why)
{
    g_autofree char *text = why;
    pass->update->halted = g_strdup(text);
    ha_update_pass_save(pass, NULL, ha_update_run_note(HA_NOTE_UPDATE_HALTED, pass->update->node, text), NULL);
}

void ha_update_pass_wait(const HaUpdatePass *pass, char *text)
{
    g_autofree char *before = pass->mark->said;
    pass->mark->said = text;
    if (g_strcmp0(before, text) != 0)
        ha_speak(pass->core, pass->effects, ha_update_run_note(HA_NOTE_UPDATE_STEP, pass->update->node, text));
}

gint64 ha_update_pass_lasts_s(const HaUpdatePass *pass)
{
    return pass->core->view->now_s - pass->update->since_s;
}

/* A big guest's migration takes hours, and Pacemaker does nothing else meanwhile. It has a deadline of its own. */
static gboolean is_migrating(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++)
        if (ha_move_state(view, view->config->vms->pdata[i]) == HA_MOVE_MOVING)
            return TRUE;
    return FALSE;
}

void ha_update_pass_blocked(const HaUpdatePass *pass, char *text)
{
    gint64 now_ms = pass->core->view->now_ms;
    if (!pass->mark->blocked_since_ms || is_migrating(pass->core->view))
        pass->mark->blocked_since_ms = now_ms;
    if (now_ms - pass->mark->blocked_since_ms >= HA_UPDATE_BLOCKED_MS)
        ha_update_pass_halt(pass, text);
    else
        ha_update_pass_wait(pass, text);
}

void ha_update_pass_await_storage(const HaUpdatePass *pass, char *text)
{
    gint64 now_ms = pass->core->view->now_ms;
    pass->mark->blocked_since_ms = 0;
    if (!pass->mark->storage_since_ms)
        pass->mark->storage_since_ms = now_ms;
    if (now_ms - pass->mark->storage_since_ms < HA_UPDATE_STORAGE_MS) {
        ha_update_pass_wait(pass, text);
        return;
    }
    g_autofree char *why = text;
    ha_update_pass_halt(pass, g_strconcat(why, ", then run 'hactl update'", NULL));
}

static HaNote *end_note(const HaUpdate *update)
{
    g_autofree char *left = ha_update_run_names(update->left);
    HaNote *note = ha_note_new(HA_NOTE_UPDATE_DONE);
    note->value = update->done;
    ha_update_run_left_out(update, NULL, note);
    note->text = g_strdup_printf("%u host%s updated%s%s", update->done, update->done == 1 ? "" : "s",
        *left ? "; skipped because the update was stopped: " : "", left);
    return note;
}

void ha_update_pass_go_on(HaUpdatePass *pass, HaNote *note)
{
    HaUpdate *update = pass->update;
    if (!update->stopping && update->left->len) {
        ha_update_pass_save(pass, NULL, note, NULL);
        return;
    }
    HaNote *end = end_note(update);
    pass->update = NULL;
    ha_update_pass_save(pass, NULL, note, end);
    pass->update = update;
}
