/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/history/ha_note_query.h"

#include <string.h>

#include "agent/core/history/ha_update_record.h"
#include "agent/core/util/ha_vm_name.h"

void ha_note_query_clear(HaNoteQuery *query)
{
    g_clear_pointer(&query->names, g_ptr_array_unref);
}

gboolean ha_note_query_time(const HaNoteQuery *query, gint64 time_s)
{
    return (!query->since_s || time_s >= query->since_s) && (!query->until_s || time_s <= query->until_s);
}

gboolean ha_note_is_move_end(HaNoteKind kind)
{
    return kind >= HA_NOTE_MOVE_LANDED && kind <= HA_NOTE_MOVE_CANCELLED;
}

gboolean ha_note_is_failover(HaNoteKind kind)
{
    return kind >= HA_NOTE_FAILOVER_BEGUN && kind <= HA_NOTE_FAILOVER_VOID;
}

/* "vms.web1: ...", "groups.web: ..." */
static gboolean changes(const HaNote *note, const char *name)
{
    for (guint i = 0; note->changes && i < note->changes->len; i++) {
        const char *change = note->changes->pdata[i], *subject = strchr(change, '.');
        if (subject && g_str_has_prefix(subject + 1, name) && g_str_has_prefix(subject + 1 + strlen(name), ": "))
            return TRUE;
    }
    return FALSE;
}

/* What a lost host ran is told in its text alone. */
static gboolean ran(const HaNote *note, const char *name)
{
    if (note->kind != HA_NOTE_FAILOVER_BEGUN || !note->text)
        return FALSE;
    g_auto(GStrv) names = ha_vm_name_list_read(note->text);
    return g_strv_contains((const char *const *)names, name);
}

gboolean ha_note_is_about(const HaNote *note, const char *name)
{
    return g_strcmp0(note->vm, name) == 0 || g_strcmp0(note->node, name) == 0 || g_strcmp0(note->from, name) == 0 ||
           g_strcmp0(note->to, name) == 0 || changes(note, name) || ran(note, name);
}

gboolean ha_note_query_matches(const HaNoteQuery *query, const HaNote *note)
{
    if (!ha_note_query_time(query, note->time_s) || (query->failovers && !ha_note_is_failover(note->kind)) ||
        (query->changes && !note->changes) || (query->moves && !ha_note_is_move_end(note->kind)) ||
        (query->updates && !ha_note_is_update(note->kind)))
        return FALSE;
    for (guint i = 0; query->names && i < query->names->len; i++)
        if (ha_note_is_about(note, query->names->pdata[i]))
            return TRUE;
    return !query->names || !query->names->len;
}
