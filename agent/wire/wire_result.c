/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_result.h"

#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_note.h"
#include "agent/core/problem/ha_finding.h"
#include "agent/core/history/ha_usage.h"

static const HaField concern_fields[] = {
    {HA_AT(HaFinding, id), HA_FIELD_NAME},
    {HA_AT(HaFinding, severity), HA_FIELD_WORD, .end = HA_FINDING_SEVERITIES},
    {HA_AT(HaFinding, title), HA_FIELD_TEXT, HA_FIELD_EXACT},
    {HA_AT(HaFinding, subject), HA_FIELD_LABEL},
    {HA_AT(HaFinding, text), HA_FIELD_TEXT},
    {HA_AT(HaFinding, remedy), HA_FIELD_TEXT},
    {HA_AT(HaFinding, commands), HA_FIELD_TEXT, .list = HA_FIELD_UNLIMITED},
    {NULL},
};
static const HaRecord concern_record = {concern_fields, sizeof(HaFinding)};

WireType wire_concern = {"view.concerns", &concern_record, &hactl__concern__descriptor};
WireType wire_fence_device = {"view.fences", &ha_fence_device_record, &hactl__view_fence__descriptor};
WireType wire_fence_result = {"view.fence_results", &ha_fence_result_record, &hactl__view_fence_result__descriptor};

GBytes *wire_result_pack(Hactl__Result *message, gboolean last)
{
    g_autoptr(GError) error = NULL;
    WIRE_SET(message, last, last);
    GBytes *frame = wire_pack(&message->base, WIRE_RESULT_MAX, &error);
    return frame != NULL ? frame : wire_answer_build(0, HA_ANSWER_FAILED, error->message, NULL);
}

GBytes *wire_answer_build(guint64 request_id, HaAnswer answer, const char *text, const char *warning)
{
    g_autofree char *repaired = wire_text_repair_prose(text);
    g_autofree char *repaired_warning = wire_text_repair_prose(warning);
    Hactl__Answer message = HACTL__ANSWER__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    message.request_id = request_id;
    message.answer = answer;
    message.text = repaired;
    message.warning = repaired_warning;
    result.answer = &message;
    return wire_result_pack(&result, TRUE);
}

GBytes *wire_definition_build(const char *hash, GBytes *xml)
{
    Hactl__Definition message = HACTL__DEFINITION__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    message.hash = (char *)hash;
    message.xml.data = (guint8 *)g_bytes_get_data(xml, &message.xml.len);
    result.definition = &message;
    return wire_result_pack(&result, TRUE);
}

GBytes *wire_explanation_build(const GPtrArray *lines)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Explanation message = HACTL__EXPLANATION__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    message.n_lines = lines->len;
    message.lines = wire_arena_pointers(arena, lines->len);
    for (guint i = 0; i < lines->len; i++)
        message.lines[i] = wire_arena_prose(arena, lines->pdata[i]);
    result.explanation = &message;
    return wire_result_pack(&result, TRUE);
}

GBytes *wire_usage_build(const GArray *samples, gint64 now_s)
{
    g_autofree Hactl__UsageSample *all = g_new(Hactl__UsageSample, samples->len + 1);
    g_autofree Hactl__UsageSample **pointers = g_new(Hactl__UsageSample *, samples->len + 1);
    Hactl__Usage message = HACTL__USAGE__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    for (guint i = 0; i < samples->len; i++) {
        const HaUsageSample *sample = &g_array_index(samples, HaUsageSample, i);
        Hactl__UsageSample *one = pointers[i] = &all[i];
        hactl__usage_sample__init(one);
        one->time_s = sample->time_s;
        WIRE_SET(one, cpu_permille, sample->of[HA_USAGE_CPU]);
        WIRE_SET(one, memory_permille, sample->of[HA_USAGE_MEMORY]);
        WIRE_SET(one, disk_kib_per_s, sample->of[HA_USAGE_DISK]);
        WIRE_SET(one, net_in_kib_per_s, sample->of[HA_USAGE_NET_IN]);
        WIRE_SET(one, net_out_kib_per_s, sample->of[HA_USAGE_NET_OUT]);
    }
    message.time_s = now_s;
    message.n_samples = samples->len;
    message.samples = pointers;
    result.usage = &message;
    return wire_result_pack(&result, TRUE);
}

GBytes *wire_notes_build(const GPtrArray *notes, guint64 after_id, gboolean last)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Result result = HACTL__RESULT__INIT;
    guint first = notes->len;
    while (first > 0 && ((const HaNote *)g_ptr_array_index(notes, first - 1))->id > after_id)
        first--;
    result.n_notes = notes->len - first;
    if (result.n_notes)
        result.notes = wire_record_put_all(arena, &wire_note, notes->pdata + first, result.n_notes);
    return wire_result_pack(&result, last);
}
