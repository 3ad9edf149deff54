/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/history/ha_history.h"

typedef struct {
    gint64 time_s;
    guint64 id;
} Entry;

struct HaHistory {
    GArray *entries; /* Entry, in the order of ha_history_compare */
    gint64 since_s;
};

gint ha_history_compare(gint64 time_a_s, guint64 id_a, gint64 time_b_s, guint64 id_b)
{
    if (time_a_s != time_b_s)
        return time_a_s < time_b_s ? -1 : 1;
    return (id_a > id_b) - (id_a < id_b);
}

HaHistory *ha_history_new(void)
{
    HaHistory *history = g_new0(HaHistory, 1);
    history->entries = g_array_new(FALSE, FALSE, sizeof(Entry));
    return history;
}

void ha_history_free(HaHistory *history)
{
    if (!history)
        return;
    g_array_unref(history->entries);
    g_free(history);
}

guint ha_history_len(const HaHistory *history)
{
    return history->entries->len;
}

/* Where it is, or belongs. Nearly always that is the end. */
static guint place_of(const HaHistory *history, guint64 id, gint64 time_s)
{
    guint low = 0, high = history->entries->len;
    while (low < high) {
        guint middle = low + (high - low) / 2;
        const Entry *entry = &g_array_index(history->entries, Entry, middle);
        if (ha_history_compare(entry->time_s, entry->id, time_s, id) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

gboolean ha_history_add(HaHistory *history, guint64 id, gint64 time_s)
{
    const Entry entry = {time_s, id};
    guint at = place_of(history, id, time_s);
    const Entry *there = at < history->entries->len ? &g_array_index(history->entries, Entry, at) : NULL;
    if (time_s < history->since_s || (there && there->id == id && there->time_s == time_s))
        return FALSE;
    g_array_insert_val(history->entries, at, entry);
    return TRUE;
}

void ha_history_join(HaHistory *history, const HaHistory *other)
{
    for (guint i = 0; i < other->entries->len; i++) {
        const Entry *entry = &g_array_index(other->entries, Entry, i);
        ha_history_add(history, entry->id, entry->time_s);
    }
}

void ha_history_forget(HaHistory *history, gint64 since_s)
{
    history->since_s = MAX(history->since_s, since_s);
    guint n = place_of(history, 0, history->since_s);
    if (n)
        g_array_remove_range(history->entries, 0, n);
}

gint64 ha_history_since(const HaHistory *history)
{
    return history->since_s;
}

/* ---- what another host lacks ---- */

static gboolean follows(const HaHistoryRun *run, const Entry *entry)
{
    return entry->id == run->id + run->n && run->n < G_MAXUINT32;
}

GArray *ha_history_runs(const HaHistory *history)
{
    GArray *runs = g_array_new(FALSE, FALSE, sizeof(HaHistoryRun));
    for (guint i = 0; i < history->entries->len; i++) {
        const Entry *entry = &g_array_index(history->entries, Entry, i);
        HaHistoryRun *last = runs->len ? &g_array_index(runs, HaHistoryRun, runs->len - 1) : NULL;
        if (last && follows(last, entry)) {
            last->n++;
            last->to_s = entry->time_s;
            continue;
        }
        const HaHistoryRun run = {.id = entry->id, .n = 1, .from_s = entry->time_s, .to_s = entry->time_s};
        g_array_append_val(runs, run);
    }
    if (runs->len > HA_HISTORY_RUNS_MAX)
        g_array_remove_range(runs, 0, runs->len - HA_HISTORY_RUNS_MAX);
    return runs;
}

gboolean ha_history_lacks(const GArray *runs, gint64 since_s, guint64 id, gint64 time_s)
{
    if (time_s < since_s)
        return FALSE;
    for (guint i = runs->len; i-- > 0;) {
        const HaHistoryRun *run = &g_array_index(runs, HaHistoryRun, i);
        if (id - run->id < run->n && time_s >= run->from_s && time_s <= run->to_s)
            return FALSE;
    }
    return runs->len < HA_HISTORY_RUNS_MAX || time_s >= g_array_index(runs, HaHistoryRun, 0).from_s;
}
