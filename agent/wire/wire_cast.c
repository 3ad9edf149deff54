/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_cast.h"

#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_pool.h"
#include "agent/wire/wire_request.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_note.h"
#include "agent/wire/wire_report.h"

static const HaField answer_fields[] = {
    {HA_AT(WireAnswer, request_id), HA_FIELD_NUMBER},
    {HA_AT(WireAnswer, answer), HA_FIELD_WORD, .end = HA_ANSWER_FAILED + 1},
    {HA_AT(WireAnswer, text), HA_FIELD_TEXT},
    {HA_AT(WireAnswer, warning), HA_FIELD_TEXT},
    {HA_AT(WireAnswer, epoch), HA_FIELD_NUMBER},
    {NULL},
};
static const HaRecord answer_record = {answer_fields, sizeof(WireAnswer)};
static WireType wire_answer = {"answer", &answer_record, &hactl__answer__descriptor};

static const HaField cancel_fields[] = {
    {HA_AT(WireOrder, vm), HA_FIELD_LABEL},
    {HA_AT(WireOrder, node), HA_FIELD_NODE},
    {HA_AT(WireOrder, on), HA_FIELD_YES_NO},
    {NULL},
};
static const HaRecord cancel_record = {cancel_fields, sizeof(WireOrder)};
static WireType wire_cancel = {"cancel", &cancel_record, &hactl__cancel__descriptor};

static const HaField off_fields[] = {
    {HA_AT(WireOrder, vm), HA_FIELD_LABEL},
    {HA_AT(WireOrder, node), HA_FIELD_NODE},
    {HA_AT(WireOrder, left_ms), HA_FIELD_NUMBER},
    {NULL},
};
static const HaRecord off_record = {off_fields, sizeof(WireOrder)};
static WireType wire_off = {"off", &off_record, &hactl__off__descriptor};

static const HaField resume_fields[] = {
    {HA_AT(WireOrder, request_id), HA_FIELD_NUMBER},
    {HA_AT(WireOrder, vm), HA_FIELD_LABEL},
    {HA_AT(WireOrder, node), HA_FIELD_NODE},
    {NULL},
};
static const HaRecord resume_record = {resume_fields, sizeof(WireOrder)};
static WireType wire_resume = {"resume", &resume_record, &hactl__resume__descriptor};

static const HaField test_fields[] = {
    {HA_AT(WireOrder, request_id), HA_FIELD_NUMBER},
    {HA_AT(WireOrder, node), HA_FIELD_NODE},
    {HA_AT(WireOrder, by), HA_FIELD_USER},
    {NULL},
};
static const HaRecord test_record = {test_fields, sizeof(WireOrder)};
static WireType wire_test = {"notify_test", &test_record, &hactl__notify_test__descriptor};

static const HaField update_fields[] = {
    {HA_AT(WireUpdateOrder, node), HA_FIELD_NODE},
    {HA_AS("id", WireUpdateOrder, order.id), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .max = G_MAXINT64},
    {HA_AS("reboot", WireUpdateOrder, order.reboot), HA_FIELD_YES_NO},
    {HA_AS("booted_s", WireUpdateOrder, order.booted_s), HA_FIELD_NUMBER},
    {HA_AS("command", WireUpdateOrder, order.command), HA_FIELD_TEXT},
    {NULL},
};
static const HaRecord update_record = {update_fields, sizeof(WireUpdateOrder)};
static WireType wire_update = {"update_order", &update_record, &hactl__update_order__descriptor};

void wire_cast_clear(WireCast *cast)
{
    g_clear_pointer(&cast->report, ha_report_free);
    g_clear_pointer(&cast->note, ha_note_free);
    g_clear_pointer(&cast->request, ha_request_free);
    g_clear_pointer(&cast->hash, g_free);
    ha_record_clear(&answer_record, &cast->answer);
    g_clear_pointer(&cast->definition.hash, g_free);
    g_clear_pointer(&cast->definition.xml, g_bytes_unref);
    g_clear_pointer(&cast->wanted, g_ptr_array_unref);
    g_clear_pointer(&cast->definitions, g_ptr_array_unref);
    ha_record_clear(&resume_record, &cast->resume);
    ha_record_clear(&cancel_record, &cast->cancel);
    ha_record_clear(&off_record, &cast->off);
    g_clear_pointer(&cast->firmwares, g_ptr_array_unref);
    g_clear_pointer(&cast->layout, wire_layout_free);
    g_clear_pointer(&cast->history, wire_history_free);
    ha_record_clear(&test_record, &cast->test);
    g_clear_pointer(&cast->disk_order, wire_disk_order_free);
    ha_record_free(&update_record, g_steal_pointer(&cast->update_order));
    g_clear_pointer(&cast->task, wire_task_free);
}

/* ---- encoders ---- */

static GBytes *pack(Hactl__Cast__BodyCase kind, gpointer body, GError **error)
{
    Hactl__Cast cast = HACTL__CAST__INIT;
    cast.body_case = kind;
    cast.report = body; /* all bodies share one pointer */
    return wire_pack(&cast.base, WIRE_FRAME_MAX, error);
}

/* A message whose parts are all bounded below WIRE_FRAME_MAX. */
static GBytes *pack_bounded(Hactl__Cast__BodyCase kind, gpointer body)
{
    GBytes *frame = pack(kind, body, NULL);
    g_assert(frame != NULL);
    return frame;
}

static GBytes *pack_record(Hactl__Cast__BodyCase kind, WireType *type, gconstpointer object)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    return pack_bounded(kind, wire_record_put(arena, type, object));
}

GBytes *wire_cast_report(const HaReport *report, guint64 joined, GError **error)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Report *message = wire_record_put(arena, &wire_report, report);
    message->joined = joined;
    wire_pool_split(message);
    GBytes *frame = pack(HACTL__CAST__BODY_REPORT, message, error);
    if (frame == NULL)
        g_prefix_error(error, "cannot multicast the report of %s with %u VMs: ", report->node, report->vms->len);
    return frame;
}

GBytes *wire_cast_note(const HaNote *note)
{
    return pack_record(HACTL__CAST__BODY_NOTE, &wire_note, note);
}

GBytes *wire_cast_request(const HaRequest *request, const char *hash)
{
    g_assert(ha_request_has_definition(request->kind) == (hash != NULL));
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request *message = wire_record_put(arena, &wire_request, request);
    message->hash = (char *)hash;
    return pack_bounded(HACTL__CAST__BODY_REQUEST, message);
}

GBytes *wire_cast_answer(const WireAnswer *answer)
{
    return pack_record(HACTL__CAST__BODY_ANSWER, &wire_answer, answer);
}

GBytes *wire_cast_definition(const char *hash, GBytes *xml)
{
    g_assert(ha_hash_check(hash));
    g_assert(g_bytes_get_size(xml) <= HA_DEFINITION_BYTES_MAX);
    Hactl__Definition message = HACTL__DEFINITION__INIT;
    message.hash = (char *)hash;
    message.xml.data = (guint8 *)g_bytes_get_data(xml, &message.xml.len);
    return pack_bounded(HACTL__CAST__BODY_DEFINITION, &message);
}

GBytes *wire_cast_definitions(const GPtrArray *definitions)
{
    g_assert(definitions->len > 0);
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Definitions message = HACTL__DEFINITIONS__INIT;
    message.n_definitions = definitions->len;
    message.definitions = wire_definitions_put(arena, definitions);
    return pack_bounded(HACTL__CAST__BODY_DEFINITIONS, &message);
}

GBytes *wire_cast_definition_wanted(const GPtrArray *hashes)
{
    g_assert(hashes->len > 0);
    Hactl__DefinitionWanted message = HACTL__DEFINITION_WANTED__INIT;
    message.hashes = (char **)hashes->pdata;
    message.n_hashes = MIN(hashes->len, WIRE_WANTED_MAX);
    return pack_bounded(HACTL__CAST__BODY_DEFINITION_WANTED, &message);
}

GBytes *wire_cast_cancel(const char *vm, const char *node, gboolean on)
{
    const WireOrder order = {.node = (char *)node, .vm = (char *)vm, .on = on};
    return pack_record(HACTL__CAST__BODY_CANCEL, &wire_cancel, &order);
}

GBytes *wire_cast_off(const char *vm, const char *node, gint64 left_ms)
{
    const WireOrder order = {.node = (char *)node, .vm = (char *)vm, .left_ms = left_ms};
    return pack_record(HACTL__CAST__BODY_OFF, &wire_off, &order);
}

GBytes *wire_cast_resume(guint64 request_id, const char *vm, const char *node)
{
    const WireOrder order = {.node = (char *)node, .vm = (char *)vm, .request_id = request_id};
    return pack_record(HACTL__CAST__BODY_RESUME, &wire_resume, &order);
}

GBytes *wire_cast_notify_test(guint64 request_id, const char *node, const char *by)
{
    const WireOrder order = {.node = (char *)node, .request_id = request_id, .by = (char *)by};
    return pack_record(HACTL__CAST__BODY_NOTIFY_TEST, &wire_test, &order);
}

GBytes *wire_cast_update(const char *node, const HaUpdateOrder *order)
{
    return pack_record(HACTL__CAST__BODY_UPDATE_ORDER, &wire_update, &(WireUpdateOrder){(char *)node, *order});
}

GBytes *wire_cast_disk_order(const WireDiskOrder *order)
{
    Hactl__DiskOrder message = HACTL__DISK_ORDER__INIT;
    wire_disk_order_put(order, &message);
    return pack_bounded(HACTL__CAST__BODY_DISK_ORDER, &message);
}

GBytes *wire_cast_firmwares(const GPtrArray *firmwares)
{
    g_assert(firmwares->len > 0 && firmwares->len <= WIRE_FIRMWARES_MAX);
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Firmwares message = HACTL__FIRMWARES__INIT;
    message.n_firmwares = firmwares->len;
    message.firmwares = wire_firmwares_put(arena, firmwares);
    return pack_bounded(HACTL__CAST__BODY_FIRMWARES, &message);
}

GBytes *wire_cast_layout(const WireLayout *layout)
{
    Hactl__Layout message;
    wire_layout_put(layout, &message);
    return pack_bounded(HACTL__CAST__BODY_LAYOUT, &message);
}

GBytes *wire_cast_task(WireCastKind kind, const WireTask *task)
{
    Hactl__Task message;
    wire_task_put(task, &message);
    return pack_bounded(kind == WIRE_CAST_TASK ? HACTL__CAST__BODY_TASK : HACTL__CAST__BODY_TASK_RESULT, &message);
}

/* ---- decoders ---- */

static gboolean take_request(const Hactl__Request *message, WireCast *cast, GError **error)
{
    cast->kind = WIRE_CAST_REQUEST;
    cast->request = wire_request_take(message, error);
    if (cast->request == NULL)
        return FALSE;
    gboolean wanted = ha_request_has_definition(cast->request->kind);
    if (!wanted && message->hash != NULL) {
        g_set_error(
            error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "request.hash is allowed only in a VM_ADD or VM_DEFINE request");
        return FALSE;
    }
    if (wanted && !wire_text_hash("request.hash", message->hash, error))
        return FALSE;
    cast->hash = g_strdup(message->hash);
    return TRUE;
}

static gboolean take_definition(const Hactl__Definition *message, WireCast *cast, GError **error)
{
    cast->kind = WIRE_CAST_DEFINITION;
    g_autoptr(WireDefinition) definition = wire_definition_take(message, error);
    if (definition == NULL)
        return FALSE;
    cast->definition.hash = g_steal_pointer(&definition->hash);
    cast->definition.xml = g_bytes_ref(definition->xml);
    return TRUE;
}

static gboolean take_wanted(const Hactl__DefinitionWanted *message, WireCast *cast, GError **error)
{
    cast->kind = WIRE_CAST_DEFINITION_WANTED;
    if (message->n_hashes == 0) {
        g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "definition_wanted.hashes is missing");
        return FALSE;
    }
    if (!wire_text_count("definition_wanted.hashes", message->n_hashes, WIRE_WANTED_MAX, error))
        return FALSE;
    cast->wanted = g_ptr_array_new_full((guint)message->n_hashes, g_free);
    for (gsize i = 0; i < message->n_hashes; i++) {
        if (!wire_text_hash("definition_wanted.hashes", message->hashes[i], error))
            return FALSE;
        g_ptr_array_add(cast->wanted, g_strdup(message->hashes[i]));
    }
    return TRUE;
}

static gboolean take_body(const Hactl__Cast *message, WireCast *cast, GError **error)
{
    switch (message->body_case) {
    case HACTL__CAST__BODY_REPORT:
        cast->kind = WIRE_CAST_REPORT;
        cast->joined = message->report->joined;
        cast->report = wire_report_take(message->report, error);
        return cast->report != NULL;
    case HACTL__CAST__BODY_NOTE:
        cast->kind = WIRE_CAST_NOTE;
        cast->note = wire_record_take(&wire_note, message->note, error);
        return cast->note != NULL;
    case HACTL__CAST__BODY_REQUEST:
        return take_request(message->request, cast, error);
    case HACTL__CAST__BODY_ANSWER:
        cast->kind = WIRE_CAST_ANSWER;
        return wire_record_take_into(&wire_answer, message->answer, &cast->answer, error);
    case HACTL__CAST__BODY_DEFINITION:
        return take_definition(message->definition, cast, error);
    case HACTL__CAST__BODY_DEFINITION_WANTED:
        return take_wanted(message->definition_wanted, cast, error);
    case HACTL__CAST__BODY_DEFINITIONS:
        cast->kind = WIRE_CAST_DEFINITIONS;
        cast->definitions = wire_definitions_take(message->definitions->definitions, message->definitions->n_definitions, error);
        return cast->definitions != NULL;
    case HACTL__CAST__BODY_CANCEL:
        cast->kind = WIRE_CAST_CANCEL;
        return wire_record_take_into(&wire_cancel, message->cancel, &cast->cancel, error);
    case HACTL__CAST__BODY_OFF:
        cast->kind = WIRE_CAST_OFF;
        return wire_record_take_into(&wire_off, message->off, &cast->off, error);
    case HACTL__CAST__BODY_FIRMWARES:
        cast->kind = WIRE_CAST_FIRMWARES;
        cast->firmwares = wire_firmwares_take(message->firmwares->firmwares, message->firmwares->n_firmwares, error);
        return cast->firmwares != NULL;
    case HACTL__CAST__BODY_LAYOUT:
        cast->kind = WIRE_CAST_LAYOUT;
        cast->layout = wire_layout_take(message->layout, error);
        return cast->layout != NULL;
    case HACTL__CAST__BODY_HISTORY:
        cast->kind = WIRE_CAST_HISTORY;
        cast->history = wire_history_take(message->history, error);
        return cast->history != NULL;
    case HACTL__CAST__BODY_RESUME:
        cast->kind = WIRE_CAST_RESUME;
        return wire_record_take_into(&wire_resume, message->resume, &cast->resume, error);
    case HACTL__CAST__BODY_NOTIFY_TEST:
        cast->kind = WIRE_CAST_NOTIFY_TEST;
        return wire_record_take_into(&wire_test, message->notify_test, &cast->test, error);
    case HACTL__CAST__BODY_DISK_ORDER:
        cast->kind = WIRE_CAST_DISK_ORDER;
        cast->disk_order = wire_disk_order_take(message->disk_order, error);
        return cast->disk_order != NULL;
    case HACTL__CAST__BODY_UPDATE_ORDER:
        cast->kind = WIRE_CAST_UPDATE_ORDER;
        cast->update_order = wire_record_take(&wire_update, message->update_order, error);
        return cast->update_order != NULL;
    case HACTL__CAST__BODY_TASK:
    case HACTL__CAST__BODY_TASK_RESULT:
        cast->kind = message->body_case == HACTL__CAST__BODY_TASK ? WIRE_CAST_TASK : WIRE_CAST_TASK_RESULT;
        cast->task = wire_task_take(message->task, error);
        return cast->task != NULL;
    case HACTL__CAST__BODY__NOT_SET:
    case _HACTL__CAST__BODY__CASE_IS_INT_SIZE:
        break;
    }
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_SYNTAX,
        "message of an unknown kind: the sender may be running a newer version of hactl");
    return FALSE;
}

gboolean wire_cast_decode(const guint8 *data, gsize len, WireCast *ret_cast, GError **error)
{
    const guint8 *payload = NULL;
    gsize payload_len = 0;
    if (!wire_frame_whole(data, len, WIRE_FRAME_MAX, &payload, &payload_len, error))
        return FALSE;
    Hactl__Cast *message = (Hactl__Cast *)wire_unpack("Cast", &hactl__cast__descriptor, payload, payload_len, error);
    if (message == NULL)
        return FALSE;
    WireCast cast = {0};
    gboolean ok = take_body(message, &cast, error);
    wire_unpack_free(&message->base);
    if (ok)
        *ret_cast = cast;
    else
        wire_cast_clear(&cast);
    return ok;
}
