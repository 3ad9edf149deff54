/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain_move.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"

static gboolean ends_a_move(HaNoteKind kind)
{
    return kind == HA_NOTE_MOVE_LANDED || kind == HA_NOTE_MOVE_FAILED || kind == HA_NOTE_MOVE_LOST ||
           kind == HA_NOTE_MOVE_CANCELLED;
}

/* The end of the move that notes[begun] began; NULL: none was said. */
static const HaNote *end_of(const GPtrArray *notes, guint begun)
{
    const char *vm = ((const HaNote *)notes->pdata[begun])->vm;
    for (guint i = begun + 1; i < notes->len; i++) {
        const HaNote *note = notes->pdata[i];
        if (g_strcmp0(note->vm, vm) != 0)
            continue;
        if (note->kind == HA_NOTE_MOVE_BEGUN)
            return NULL;
        if (ends_a_move(note->kind))
            return note;
    }
    return NULL;
}

static char *age(gint64 seconds)
{
    if (seconds < 120)
        return g_strdup_printf("%d s", (int)MAX(seconds, 0));
    if (seconds < 7200)
        return g_strdup_printf("%d min", (int)(seconds / 60));
    return g_strdup_printf("%d h", (int)(seconds / 3600));
}

/* Returns: (transfer full). */
static char *end_text(const HaCore *core, const HaNote *begun, const HaNote *end)
{
    if (!end) {
        HaMoveStatus status = ha_core_move(core, begun->vm);
        const HaNote *under_way = ha_memory_begun(core->memory, begun->vm);
        gboolean this_one = under_way && under_way->id == begun->id && status.state != HA_MOVE_NONE;
        return this_one ? g_strdup_printf("under way (state: %s)", ha_move_wait_text(status.state, status.wait))
                        : g_strdup("outcome not recorded");
    }
    const char *why = end->text ? end->text : "no reason given";
    if (end->kind == HA_NOTE_MOVE_FAILED)
        return g_strdup_printf("failed, the VM stayed on the source host: %s", why);
    if (end->kind == HA_NOTE_MOVE_CANCELLED)
        return g_strdup_printf("canceled%s%s", end->text ? ": " : "", end->text ? ha_note_cancel_reason(end) : "");
    if (end->kind == HA_NOTE_MOVE_LOST)
        return g_strdup_printf("did not complete (%s), and the VM was left to Pacemaker", why);
    return g_strdup_printf(
        "completed in %" G_GUINT64_FORMAT ".%u s", end->value / 1000, (guint)(end->value % 1000 / 100));
}

/* Returns: (transfer full) "2 migrations and 1 restart". */
static char *count_text(guint migrations, guint restarts)
{
    GString *text = g_string_new(migrations || restarts ? NULL : "no migration");
    if (migrations)
        g_string_append_printf(text, "%u migration%s", migrations, migrations == 1 ? "" : "s");
    if (restarts)
        g_string_append_printf(text, "%s%u restart%s", migrations ? " and " : "", restarts, restarts == 1 ? "" : "s");
    return g_string_free(text, FALSE);
}

GPtrArray *ha_explain_moves(const HaCore *core, const char *vm)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    if (!ha_config_find_vm(core->view->config, vm))
        return NULL;
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    guint restarts = 0;
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *begun = notes->pdata[i];
        if (begun->kind != HA_NOTE_MOVE_BEGUN || g_strcmp0(begun->vm, vm) != 0)
            continue;
        g_autofree char *ago = age(core->view->now_s - begun->time_s), *end = end_text(core, begun, end_of(notes, i));
        g_autofree char *reason = g_strconcat(ha_note_reason_text(begun->reason, begun->alert, begun->failback),
            begun->alert ? ", " : NULL, begun->alert, NULL);
        restarts += begun->mode == HA_MOVE_RESTART;
        g_ptr_array_add(lines,
            g_strdup_printf("%s ago %sfrom %s to %s (reason: %s): %s; %s%s%s", ago,
                begun->mode == HA_MOVE_RESTART ? "restart " : "", begun->from ? begun->from : "an unknown host",
                begun->to ? begun->to : "an unknown host", reason, begun->text ? begun->text : "no details recorded",
                end, begun->others ? "; other hosts at the start: " : "", begun->others ? begun->others : ""));
    }
    g_autofree char *found = count_text(lines->len - restarts, restarts);
    g_ptr_array_insert(lines, 0,
        g_strdup_printf("%s of %s found in the last %u event%s", found, vm, notes->len, notes->len == 1 ? "" : "s"));
    return lines;
}
