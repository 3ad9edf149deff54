/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_request.h"

#include "agent/core/requests/ha_request.h"
#include "agent/wire/wire_alert.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_update.h"

static void put_request(WireArena *arena, gconstpointer object, gpointer out)
{
    const HaRequest *request = object;
    Hactl__Request *message = out;
    if (request->images != NULL) {
        message->images = (char **)request->images->pdata;
        message->n_images = MIN(request->images->len, HA_REQUEST_IMAGES_MAX);
    }
    message->update = request->update ? wire_arena_keep(arena, ha_update_format(request->update)) : NULL;
}

/* What has no form of a name is none that anybody else has. */
static void read_images(gconstpointer in, gpointer object)
{
    const Hactl__Request *message = in;
    HaRequest *request = object;
    if (message->n_images == 0)
        return;
    request->images = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < MIN(message->n_images, HA_REQUEST_IMAGES_MAX); i++)
        if (wire_text_label("", message->images[i], WIRE_KEY_MAX, NULL))
            g_ptr_array_add(request->images, g_strdup(message->images[i]));
}

WireType wire_request = {"request", &ha_request_record, &hactl__request__descriptor, .put = put_request,
    .read = read_images, .parts = {&wire_group, &wire_manifest, &wire_alert, &wire_placement, &wire_pool_spec}};

WireType wire_fence_spec = {"fence", &ha_fence_spec_record, &hactl__fence_device__descriptor};

static gboolean has_field(const Hactl__Request *message, const char *name)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field_by_name(message->base.descriptor, name);
    g_assert(field);
    if (field->label == PROTOBUF_C_LABEL_REPEATED)
        return G_STRUCT_MEMBER(size_t, message, field->quantifier_offset) > 0;
    if (field->type == PROTOBUF_C_TYPE_STRING || field->type == PROTOBUF_C_TYPE_MESSAGE)
        return G_STRUCT_MEMBER(gpointer, message, field->offset) != NULL;
    return G_STRUCT_MEMBER(gint64, message, field->offset) != 0;
}

static gboolean is_complete(const Hactl__Request *message, GError **error)
{
    const HaRequestRow *row = ha_request_row((HaRequestKind)message->kind);
    for (guint i = 0; i < G_N_ELEMENTS(row->needs); i++)
        if (row->needs[i] && !has_field(message, row->needs[i])) {
            g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "request.%s is required for this kind of request",
                row->needs[i]);
            return FALSE;
        }
    if (message->kind != HA_REQUEST_FENCE_ADD || !message->fence || message->fence->agent)
        return TRUE;
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "request.fence.agent is required to add a fence device");
    return FALSE;
}

/* It has to fit in one multicast message. */
gboolean wire_request_check_manifest(const Hactl__Request *message, GError **error)
{
    if (message->manifest == NULL)
        return TRUE;
    if (message->kind != HA_REQUEST_APPLY) {
        g_set_error(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, "request.manifest is allowed only in an APPLY request");
        return FALSE;
    }
    gsize bytes = protobuf_c_message_get_packed_size(&message->manifest->base);
    if (bytes <= WIRE_MANIFEST_BYTES_MAX)
        return TRUE;
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_TOO_MANY,
        "the manifest's size is %" G_GSIZE_FORMAT
        " KiB without its definitions, but the limit is %u KiB; split its VMs into several files",
        bytes / 1024, WIRE_MANIFEST_BYTES_MAX / 1024);
    return FALSE;
}

HaRequest *wire_request_take(const Hactl__Request *message, GError **error)
{
    HaUpdate *update = NULL;
    if (!wire_record_check(&wire_request, message, error) || !is_complete(message, error) ||
        !wire_request_check_manifest(message, error) || !wire_update_wanted(message->update, &update, error))
        return NULL;
    HaRequest *request = wire_record_read(&wire_request, message);
    request->update = update;
    return request;
}
