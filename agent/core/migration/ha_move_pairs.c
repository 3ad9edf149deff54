/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_move_pairs.h"

#include <string.h>

typedef struct {
    HaMovePair *pair;
    GArray *move_ms, *transfer_ms, *pause_ms, *bandwidth, *off; /* guint64 */
} Tally;

void ha_move_pair_free(HaMovePair *pair)
{
    g_free(pair->from);
    g_free(pair->to);
    g_free(pair);
}

static Tally *tally_new(const HaNote *note)
{
    Tally *tally = g_new0(Tally, 1);
    GArray **numbers[] = {&tally->move_ms, &tally->transfer_ms, &tally->pause_ms, &tally->bandwidth, &tally->off};
    tally->pair = g_new0(HaMovePair, 1);
    tally->pair->from = g_strdup(note->from);
    tally->pair->to = g_strdup(note->to);
    for (guint i = 0; i < G_N_ELEMENTS(numbers); i++)
        *numbers[i] = g_array_new(FALSE, FALSE, sizeof(guint64));
    return tally;
}

static void tally_free(gpointer data)
{
    Tally *tally = data;
    g_array_unref(tally->move_ms);
    g_array_unref(tally->transfer_ms);
    g_array_unref(tally->pause_ms);
    g_array_unref(tally->bandwidth);
    g_array_unref(tally->off);
    g_free(tally);
}

static gint by_number(gconstpointer a, gconstpointer b)
{
    guint64 x = *(const guint64 *)a, y = *(const guint64 *)b;
    return x < y ? -1 : x > y;
}

static guint64 median(GArray *numbers)
{
    g_array_sort(numbers, by_number);
    return numbers->len ? g_array_index(numbers, guint64, numbers->len / 2) : 0;
}

static void add(GArray *numbers, guint64 number)
{
    if (number)
        g_array_append_val(numbers, number);
}

static Tally *tally_of(GPtrArray *tallies, const HaNote *note)
{
    for (guint i = 0; i < tallies->len; i++) {
        Tally *tally = tallies->pdata[i];
        if (strcmp(tally->pair->from, note->from) == 0 && strcmp(tally->pair->to, note->to) == 0)
            return tally;
    }
    Tally *tally = tally_new(note);
    g_ptr_array_add(tallies, tally);
    return tally;
}

static guint64 off_permille(guint64 took_ms, guint64 forecast_ms)
{
    return (took_ms > forecast_ms ? took_ms - forecast_ms : forecast_ms - took_ms) * 1000 / took_ms;
}

static void learn(Tally *tally, const HaNote *note)
{
    if (note->kind == HA_NOTE_MOVE_FAILED || note->kind == HA_NOTE_MOVE_LOST) {
        tally->pair->failed++;
        return;
    }
    tally->pair->landed++;
    add(tally->move_ms, note->value);
    if (!note->transfer)
        return;
    add(tally->transfer_ms, note->transfer->took_ms);
    add(tally->pause_ms, note->transfer->pause_ms);
    add(tally->bandwidth, note->transfer->bandwidth_bytes_per_s);
    if (note->value && note->transfer->forecast_ms)
        add(tally->off, MAX(off_permille(note->value, note->transfer->forecast_ms), 1));
}

static gint by_hosts(gconstpointer a, gconstpointer b)
{
    const HaMovePair *x = *(const HaMovePair *const *)a, *y = *(const HaMovePair *const *)b;
    gint order = strcmp(x->from, y->from);
    return order ? order : strcmp(x->to, y->to);
}

GPtrArray *ha_move_pairs(const GPtrArray *notes)
{
    GPtrArray *pairs = g_ptr_array_new_with_free_func((GDestroyNotify)ha_move_pair_free);
    g_autoptr(GPtrArray) tallies = g_ptr_array_new_with_free_func(tally_free);
    for (guint i = 0; i < notes->len; i++) {
        const HaNote *note = notes->pdata[i];
        gboolean counts =
            note->kind == HA_NOTE_MOVE_LANDED || note->kind == HA_NOTE_MOVE_FAILED || note->kind == HA_NOTE_MOVE_LOST;
        if (counts && note->mode == HA_MOVE_LIVE && note->from && note->to)
            learn(tally_of(tallies, note), note);
    }
    for (guint i = 0; i < tallies->len; i++) {
        Tally *tally = tallies->pdata[i];
        tally->pair->move_ms = median(tally->move_ms);
        tally->pair->transfer_ms = median(tally->transfer_ms);
        tally->pair->pause_ms = median(tally->pause_ms);
        tally->pair->bandwidth_bytes_per_s = median(tally->bandwidth);
        tally->pair->forecast_off_permille = median(tally->off);
        g_ptr_array_add(pairs, tally->pair);
    }
    g_ptr_array_sort(pairs, by_hosts);
    return pairs;
}
