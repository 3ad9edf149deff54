/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/history/ha_update_record.h"

#include <string.h>

static void pause_free(gpointer data)
{
    g_free(((HaUpdatePause *)data)->vm);
    g_free(data);
}

static void host_free(gpointer data)
{
    HaUpdatedHost *host = data;
    g_free(host->node);
    g_free(host->installed);
    g_free(host->halted);
    g_ptr_array_unref(host->pauses);
    g_free(host);
}

static void record_free(gpointer data)
{
    HaUpdateRecord *record = data;
    g_free(record->text);
    g_free(record->end);
    g_ptr_array_unref(record->hosts);
    g_free(record);
}

gboolean ha_note_is_update(HaNoteKind kind)
{
    return kind >= HA_NOTE_UPDATE_BEGUN && kind <= HA_NOTE_UPDATE_DONE;
}

/* Hosts come one after the other; one that stood still may begin anew. */
static HaUpdatedHost *host_of(HaUpdateRecord *record, const HaNote *note)
{
    for (guint i = 0; i < record->hosts->len; i++) {
        HaUpdatedHost *host = record->hosts->pdata[i];
        if (g_strcmp0(host->node, note->node) == 0)
            return host;
    }
    HaUpdatedHost *host = g_new0(HaUpdatedHost, 1);
    host->node = g_strdup(note->node);
    host->begun_s = note->time_s;
    host->pauses = g_ptr_array_new_with_free_func(pause_free);
    g_ptr_array_add(record->hosts, host);
    return host;
}

/* @to: of a member. */
static void put(char **to, const char *text)
{
    g_free(*to);
    *to = g_strdup(text);
}

static void take_update(HaUpdateRecord *record, const HaNote *note)
{
    HaUpdatedHost *host = note->node ? host_of(record, note) : NULL;
    record->halted = note->kind == HA_NOTE_UPDATE_HALTED;
    if (host && note->kind == HA_NOTE_UPDATE_HALTED) {
        put(&host->halted, note->text);
    } else if (host && note->kind == HA_NOTE_UPDATE_INSTALLED) {
        put(&host->installed, note->text);
        g_clear_pointer(&host->halted, g_free);
        host->install_ms = note->value;
        host->packages = note->changes;
        host->kept = note->kept;
    } else if (host && note->kind == HA_NOTE_UPDATE_HOST_DONE) {
        g_clear_pointer(&host->halted, g_free);
        host->ended_s = note->time_s;
    } else if (note->kind == HA_NOTE_UPDATE_DONE) {
        record->ended_s = note->time_s;
        put(&record->end, note->text);
    }
}

/* The one that is worked on. */
static HaUpdatedHost *present(const HaUpdateRecord *record)
{
    HaUpdatedHost *last = record->hosts->len ? record->hosts->pdata[record->hosts->len - 1] : NULL;
    return last && !last->ended_s ? last : NULL;
}

static void take_move(HaUpdatedHost *host, const HaNote *note)
{
    HaUpdatePause *pause = NULL;
    for (guint i = 0; i < host->pauses->len && !pause; i++)
        if (strcmp(((HaUpdatePause *)host->pauses->pdata[i])->vm, note->vm) == 0)
            pause = host->pauses->pdata[i];
    if (!pause) {
        pause = g_new0(HaUpdatePause, 1);
        pause->vm = g_strdup(note->vm);
        g_ptr_array_add(host->pauses, pause);
    }
    if (note->transfer && note->transfer->pause_ms) {
        pause->known = TRUE;
        pause->pause_ms = MAX(pause->pause_ms, note->transfer->pause_ms);
    }
}

static void take_other(HaUpdatedHost *host, const HaNote *note)
{
    gboolean ours = g_strcmp0(note->node, host->node) == 0;
    gboolean moved = note->kind == HA_NOTE_MOVE_LANDED && note->vm &&
                     (note->reason == HA_REASON_DRAIN || note->reason == HA_REASON_RETURN) &&
                     (g_strcmp0(note->from, host->node) == 0 || g_strcmp0(note->to, host->node) == 0);
    if (moved)
        take_move(host, note);
    else if (ours && note->kind == HA_NOTE_DRAIN_DONE && !host->emptied_s)
        host->emptied_s = note->time_s; /* it is told again after a boot */
    else if (ours && host->emptied_s && (note->kind == HA_NOTE_RETURN_BEGUN || note->kind == HA_NOTE_DRAIN_CANCELLED)) {
        host->empty_ms += (note->time_s - host->emptied_s) * 1000;
        host->emptied_s = 0;
    }
}

static gint by_pause(gconstpointer a, gconstpointer b)
{
    const HaUpdatePause *one = *(HaUpdatePause *const *)a, *other = *(HaUpdatePause *const *)b;
    if (one->pause_ms != other->pause_ms)
        return one->pause_ms > other->pause_ms ? -1 : 1;
    return strcmp(one->vm, other->vm);
}

static void sort_pauses(const GPtrArray *records)
{
    for (guint i = 0; i < records->len; i++) {
        const HaUpdateRecord *record = records->pdata[i];
        for (guint j = 0; j < record->hosts->len; j++)
            g_ptr_array_sort(((HaUpdatedHost *)record->hosts->pdata[j])->pauses, by_pause);
    }
}

static HaUpdateRecord *record_new(const HaNote *note)
{
    HaUpdateRecord *record = g_new0(HaUpdateRecord, 1);
    record->id = note->value ? (gint64)note->value : note->time_s;
    record->text = g_strdup(note->text);
    record->hosts = g_ptr_array_new_with_free_func(host_free);
    return record;
}

GPtrArray *ha_update_records(const GPtrArray *notes)
{
    GPtrArray *records = g_ptr_array_new_with_free_func(record_free);
    HaUpdateRecord *record = NULL; /* nullable: the one under way */
    for (guint i = 0; i < notes->len; i++) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_UPDATE_BEGUN)
            g_ptr_array_add(records, record = record_new(note));
        else if (record && ha_note_is_update(note->kind))
            take_update(record, note);
        else if (record && present(record))
            take_other(present(record), note);
        if (note->kind == HA_NOTE_UPDATE_DONE)
            record = NULL;
    }
    sort_pauses(records);
    return records;
}
