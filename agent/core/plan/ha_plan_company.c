/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan_company.h"

#include "agent/core/model/ha_note.h"

static gboolean landed_with(const HaNote *note, const HaNote *other)
{
    return other->kind == HA_NOTE_MOVE_LANDED && other->time_s == note->time_s && g_strcmp0(other->vm, note->vm) != 0;
}

HaPlanAlone ha_plan_company_alone(const HaLimits *limits, guint index)
{
    const GPtrArray *notes = limits->notes;
    const HaNote *note = notes->pdata[index];
    HaPlanAlone alone = {G_MAXUINT64, note->transfer ? note->transfer->bandwidth_bytes_per_s : 0};
    guint first = index, end = index + 1;
    while (first > 0 && landed_with(note, notes->pdata[first - 1]))
        first--;
    while (end < notes->len && landed_with(note, notes->pdata[end]))
        end++;
    if (end - first == 1 || !note->transfer)
        return alone;

    guint64 out_bytes = 0, in_bytes = 0, wave_ms = 0;
    for (guint i = first; i < end; i++) {
        const HaNote *other = notes->pdata[i];
        guint64 sent_bytes = other->transfer ? other->transfer->sent_bytes : 0;
        out_bytes += g_strcmp0(other->from, note->from) == 0 ? sent_bytes : 0;
        in_bytes += g_strcmp0(other->to, note->to) == 0 ? sent_bytes : 0;
        wave_ms = MAX(wave_ms, other->value);
    }
    alone.rest_max_ms = (guint64)note->transfer->setup_ms + limits->overhead_ms;
    if (wave_ms <= note->transfer->setup_ms)
        return alone;
    /* The upper bound is for a slow target among fast ones. */
    guint64 own = alone.bandwidth_bytes_per_s,
            all = MAX(out_bytes, in_bytes) * 1000 / (wave_ms - note->transfer->setup_ms);
    alone.bandwidth_bytes_per_s = CLAMP(all, own, own * MAX(limits->moves_per_node, 1));
    return alone;
}
