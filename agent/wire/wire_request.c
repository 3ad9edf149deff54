/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_request.h"

#include "agent/core/requests/ha_request.h"
#include "agent/wire/wire_alert.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_fence.h"
#include "agent/wire/wire_group.h"
#include "agent/wire/wire_item.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_text.h"

#define IMAGES_MAX 256u

void wire_request_put(WireArena *arena, const HaRequest *request, const char *hash, Hactl__Request *ret_message)
{
    hactl__request__init(ret_message);
    ret_message->id = request->id;
    ret_message->kind = request->kind;
    ret_message->node = request->node;
    ret_message->vm = wire_item_label(arena, request->vm, WIRE_LABEL_MAX);
    ret_message->by = wire_arena_keep(arena, wire_text_repair_word(request->by));
    ret_message->hash = (char *)hash;
    ret_message->expected = request->expected;
    ret_message->disk_host = request->disk_host;
    if (request->images != NULL) {
        ret_message->images = (char **)request->images->pdata;
        ret_message->n_images = MIN(request->images->len, IMAGES_MAX);
    }
    ret_message->why = wire_item_label(arena, request->why, WIRE_LABEL_MAX);
    ret_message->policy = request->policy;
    ret_message->transport = request->transport;
    if (request->nodes != NULL) {
        ret_message->nodes = (char **)request->nodes->pdata;
        ret_message->n_nodes = MIN(request->nodes->len, HA_NODES_MAX);
    }
    WIRE_SET(ret_message, restart, request->restart);
    WIRE_SET(ret_message, returning, request->returning);
    WIRE_SET(ret_message, copies, request->copies);
    WIRE_SET(ret_message, running, request->running);
    WIRE_SET(ret_message, allow_local, request->allow_local);
    WIRE_SET(ret_message, deadline_s, MAX(request->deadline_s, 0));
    WIRE_SET(ret_message, force, request->force);
    ret_message->group_name = request->group_name;
    ret_message->from_group = request->from_group;
    WIRE_SET(ret_message, creating, request->creating);
    if (request->vms != NULL)
        ret_message->vms = wire_group_put_names(arena, request->vms, &ret_message->n_vms);
    if (request->group != NULL) {
        ret_message->group = wire_arena_array(arena, 1, sizeof *ret_message->group);
        wire_group_put(arena, request->group, ret_message->group);
    }
    if (request->fence != NULL)
        ret_message->fence = wire_fence_put_spec(arena, request->fence);
    WIRE_SET(ret_message, prune, request->prune);
    WIRE_SET(ret_message, stop, request->stop);
    WIRE_SET(ret_message, strict, request->strict);
    WIRE_SET(ret_message, quorum_device, request->quorum_device);
    ret_message->alert = request->alert ? wire_alert_put(arena, request->alert) : NULL;
    ret_message->manifest = request->manifest ? wire_manifest_put(arena, request->manifest) : NULL;
    ret_message->update = request->update ? wire_arena_keep(arena, ha_update_format(request->update)) : NULL;
}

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
    return TRUE;
}

static gboolean check_drain(const Hactl__Request *message, GError **error)
{
    if (!wire_text_count("request.nodes", message->n_nodes, HA_NODES_MAX, error))
        return FALSE;
    for (gsize i = 0; i < message->n_nodes; i++)
        if (!wire_text_node("request.nodes", message->nodes[i], error))
            return FALSE;
    return message->why == NULL || wire_text_label("request.why", message->why, WIRE_LABEL_MAX, error);
}

static gboolean check_migrate(const Hactl__Request *message, GError **error)
{
    return (message->policy == NULL || wire_text_label("request.policy", message->policy, WIRE_LABEL_MAX, error)) &&
           (message->transport == NULL ||
               wire_text_label("request.transport", message->transport, WIRE_LABEL_MAX, error));
}

static gboolean check(const Hactl__Request *message, GError **error)
{
    return wire_text_below("request.kind", message->kind, HA_REQUESTS, error) &&
           (message->node == NULL || wire_text_node("request.node", message->node, error)) &&
           (message->vm == NULL || wire_text_label("request.vm", message->vm, WIRE_LABEL_MAX, error)) &&
           wire_text_word("request.by", message->by, error) &&
           wire_text_at_most("request.deadline_s", (guint64)message->deadline_s, G_MAXINT64, error) &&
           (message->expected == NULL || wire_text_hash("request.expected", message->expected, error)) &&
           wire_text_prose("request.disk_host", message->disk_host, error) && is_complete(message, error) &&
           check_drain(message, error) && check_migrate(message, error) &&
           (message->fence == NULL ||
               wire_fence_check_spec(message->fence, message->kind == HA_REQUEST_FENCE_ADD, error));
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

/* What has no form of a name is none that anybody else has. */
static void take_images(const Hactl__Request *message, HaRequest *request)
{
    if (message->n_images == 0)
        return;
    request->images = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < MIN(message->n_images, IMAGES_MAX); i++)
        if (wire_text_label("", message->images[i], WIRE_KEY_MAX, NULL))
            g_ptr_array_add(request->images, g_strdup(message->images[i]));
}

static void take_drain(const Hactl__Request *message, HaRequest *request)
{
    request->why = g_strdup(message->why);
    if (message->n_nodes == 0)
        return;
    request->nodes = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < message->n_nodes; i++)
        g_ptr_array_add(request->nodes, g_strdup(message->nodes[i]));
}

HaRequest *wire_request_take(const Hactl__Request *message, GError **error)
{
    HaManifest *manifest = NULL;
    HaAlert *alert = NULL;
    g_autoptr(HaUpdate) update = NULL;
    if (!check(message, error) || !wire_request_check_manifest(message, error) ||
        !wire_update_wanted(message->update, &update, error))
        return NULL;
    if (message->alert && (alert = wire_alert_take("request.alert", message->alert, error)) == NULL)
        return NULL;
    if (message->manifest && (manifest = wire_manifest_take(message->manifest, error)) == NULL) {
        ha_alert_free(alert);
        return NULL;
    }
    HaRequest *request = ha_request_new((HaRequestKind)message->kind, message->id);
    request->manifest = manifest;
    request->alert = alert;
    request->node = g_strdup(message->node);
    request->vm = g_strdup(message->vm);
    request->by = g_strdup(message->by);
    request->restart = message->restart;
    request->returning = message->returning;
    request->copies = message->copies;
    request->running = message->running;
    request->allow_local = message->allow_local;
    request->deadline_s = message->deadline_s;
    request->expected = g_strdup(message->expected);
    request->disk_host = g_strdup(message->disk_host);
    take_images(message, request);
    take_drain(message, request);
    request->policy = g_strdup(message->policy);
    request->transport = g_strdup(message->transport);
    request->force = message->force;
    if (!wire_group_take_request(message, request, error)) {
        ha_request_free(request);
        return NULL;
    }
    if (message->fence != NULL)
        request->fence = wire_fence_take_spec(message->fence);
    request->prune = message->prune;
    request->stop = message->stop;
    request->strict = message->strict;
    request->quorum_device = message->quorum_device;
    request->update = g_steal_pointer(&update);
    return request;
}
