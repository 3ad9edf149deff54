/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The records' tables agree with hactl.proto, and produce the bytes that released versions send. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_note.h"
#include "agent/wire/wire_report.h"
#include "agent/wire/wire_request.h"
#include "agent/wire/wire_result.h"

#include <string.h>

/* Fields of hactl.proto that have no row, because hand-written code in agent/wire converts them. */
static const char *const special_cases[] = {"Alert.counts", "Alert.fault", "Apply.missing", "Capacity.text",
    "Candidate.newer_block", "Compat.outlooks", "CompatCase.newer_block", "Migration.step", "Note.newer_reason",
    "PlanMove.newer_block", "PlanMove.outlook", "PoolSpec.newer_kind", "Report.joined", "Report.more_storage",
    "ReportEnd.newer_how", "ReportStorage.device_marks", "ReportStorage.device_memory", "ReportStorage.device_name",
    "ReportStorage.device_sectors", "ReportStorage.device_used", "ReportStorage.needed_by", "ReportVm.images",
    "ReportVm.migration", "ReportVm.written_bytes_per_s", "Request.hash", "Request.update", NULL};

static gboolean types_match(const HaField *row, ProtobufCType type)
{
    gboolean wide = row->size == sizeof(guint64), narrow = row->size == sizeof(guint32);
    gboolean is_signed = type == PROTOBUF_C_TYPE_INT64 || type == PROTOBUF_C_TYPE_SINT64;
    if (row->type == HA_FIELD_NUMBER)
        return wide ? type == PROTOBUF_C_TYPE_UINT64 || is_signed : narrow && type == PROTOBUF_C_TYPE_UINT32;
    if (row->type == HA_FIELD_BYTES)
        return wide && type == PROTOBUF_C_TYPE_UINT64;
    if (row->type == HA_FIELD_TIME)
        return wide && is_signed;
    if (row->type == HA_FIELD_YES_NO)
        return narrow && type == PROTOBUF_C_TYPE_BOOL;
    if (row->type == HA_FIELD_WORD)
        return narrow && type == PROTOBUF_C_TYPE_UINT32 && row->end > 0 && (row->word || !row->doc);
    if (row->size != sizeof(gpointer))
        return FALSE;
    return row->type == HA_FIELD_RECORD ? row->record && type == PROTOBUF_C_TYPE_MESSAGE
                                        : !row->record && type == PROTOBUF_C_TYPE_STRING;
}

static const ProtobufCFieldDescriptor *assert_row(const HaField *row, const ProtobufCMessageDescriptor *message)
{
    const ProtobufCFieldDescriptor *field = protobuf_c_message_descriptor_get_field_by_name(message, row->key);
    if (!field)
        fail_msg("hactl.proto lacks %s.%s", message->short_name, row->key);
    else if (!types_match(row, field->type) || (row->list != 0) != (field->label == PROTOBUF_C_LABEL_REPEATED))
        fail_msg("the row of %s.%s has another type than its field", message->short_name, row->key);
    else if (field->label == PROTOBUF_C_LABEL_REQUIRED && row->flags & (HA_FIELD_OPTIONAL | HA_FIELD_DETAIL))
        fail_msg("%s.%s is required, but its row is optional", message->short_name, row->key);
    return field;
}

static void assert_fields_have_rows(const HaRecord *record, const ProtobufCMessageDescriptor *message)
{
    for (guint i = 0; i < message->n_fields; i++) {
        g_autofree char *name = g_strconcat(message->short_name, ".", message->fields[i].name, NULL);
        guint rows = g_strv_contains(special_cases, name);
        for (const HaField *row = record->fields; row->key; row++)
            rows += strcmp(row->key, message->fields[i].name) == 0;
        if (rows != 1)
            fail_msg("%s needs one row or one special case, but has %u", name, rows);
    }
}

/* @decoded: it can arrive in a message, so its parts have to be freed. */
static void assert_record(const HaRecord *record, const ProtobufCMessageDescriptor *message, gboolean decoded)
{
    assert_fields_have_rows(record, message);
    for (const HaField *row = record->fields; row->key; row++) {
        if (row->flags & HA_FIELD_DETAIL)
            assert_true(row > record->fields && row[-1].flags & (HA_FIELD_OPTIONAL | HA_FIELD_DETAIL));
        if (row->flags & HA_FIELD_CUSTOM)
            continue;
        const ProtobufCFieldDescriptor *field = assert_row(row, message);
        if (!row->record)
            continue;
        if (row->flags & (HA_FIELD_UNIQUE | HA_FIELD_SORTED))
            assert_true(row->record->fields[0].offset == 0 && row->record->fields[0].type > HA_FIELD_RECORD);
        assert_true(!decoded || row->record->free);
        assert_record(row->record, field->descriptor, decoded);
    }
}

static void rows_and_fields_match(void **state)
{
    const WireType *decoded[] = {&wire_report, &wire_migration, &wire_note, &wire_request, NULL};
    const WireType *results[] = {&wire_plan, &wire_capacity, &wire_compat, &wire_apply, &wire_update_turn,
        &wire_concern, &wire_fence_device, &wire_fence_result, NULL};
    for (const WireType **type = decoded; *type; type++)
        assert_record((*type)->record, (*type)->message, TRUE);
    for (const WireType **type = results; *type; type++)
        assert_record((*type)->record, (*type)->message, FALSE);
}

static void what_json_shows_of_a_vm_is_in_the_view(void **state)
{
    for (const HaField *row = ha_report_vm_record.fields; row->key; row++)
        if (row->flags & HA_FIELD_VIEW)
            assert_row(row, &hactl__view_vm__descriptor);
        else if (row->doc)
            fail_msg("%s has a description, so it needs HA_FIELD_VIEW", row->key);
}

/* hactl reads what hactld sends without checking it. */
static void an_unchecked_element_without_a_name_is_dropped(void **state)
{
    Hactl__Transfer nameless = HACTL__TRANSFER__INIT, *transfers[] = {&nameless, &nameless};
    Hactl__Report message = HACTL__REPORT__INIT;
    message.transfers = transfers;
    message.n_transfers = G_N_ELEMENTS(transfers);
    g_autoptr(HaReport) report = wire_record_read(&wire_report, &message);
    assert_int_equal(report->transfers->len, 0);
}

static GBytes *encode(const WireCast *cast)
{
    if (cast->report)
        return wire_cast_report(cast->report, cast->joined, NULL);
    if (cast->note)
        return wire_cast_note(cast->note);
    if (cast->request)
        return wire_cast_request(cast->request, cast->hash);
    if (cast->cancel.node)
        return wire_cast_cancel(cast->cancel.vm, cast->cancel.node, cast->cancel.on);
    if (cast->off.node)
        return wire_cast_off(cast->off.vm, cast->off.node, cast->off.left_ms);
    if (cast->resume.node)
        return wire_cast_resume(cast->resume.request_id, cast->resume.vm, cast->resume.node);
    if (cast->test.node)
        return wire_cast_notify_test(cast->test.request_id, cast->test.node, cast->test.by);
    if (cast->update_order)
        return wire_cast_update(cast->update_order->node, &cast->update_order->order);
    return wire_cast_answer(&cast->answer);
}

/*
 * frozen.txt has one frame per line, with every member set, from the hand-written encoders of hactl 0.10. It is never
 * regenerated: a new field has to be absent when a host does not know it.
 */
static void frozen_bytes_are_decoded_and_encoded_unchanged(void **state)
{
    g_autofree char *text = NULL;
    assert_true(g_file_get_contents(HA_SOURCE_DIR "/tests/unit/wire/frozen.txt", &text, NULL, NULL));
    g_auto(GStrv) words = g_strsplit_set(g_strchomp(text), " \n", -1);
    assert_int_equal(g_strv_length(words), 2 * 9);
    for (char **word = words; *word; word += 2) {
        gsize len = 0;
        g_autofree guint8 *data = g_base64_decode(word[1], &len);
        g_autoptr(GBytes) frozen = g_bytes_new(data, len);
        g_auto(WireCast) cast = {0};
        assert_true(wire_cast_decode(data, len, &cast, NULL));
        g_autoptr(GBytes) again = encode(&cast);
        if (!g_bytes_equal(frozen, again))
            fail_msg("the bytes of a %s have changed; does a new row lack HA_FIELD_OPTIONAL?", word[0]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_and_fields_match),
        cmocka_unit_test(what_json_shows_of_a_vm_is_in_the_view),
        cmocka_unit_test(an_unchecked_element_without_a_name_is_dropped),
        cmocka_unit_test(frozen_bytes_are_decoded_and_encoded_unchanged),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
