/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_control.h"

#include "agent/core/requests/ha_request.h"
#include "agent/wire/wire_alert.h"

#include "agent/core/ha_fence.h"
#include "agent/wire/wire_block.h"
#include "agent/wire/wire_definition.h"
#include "agent/wire/wire_frame.h"
#include "agent/wire/wire_job.h"
#include "agent/wire/wire_request.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_result.h"

/* ---- Call ---- */

void wire_call_clear(WireCall *call)
{
    g_clear_pointer(&call->request, ha_request_free);
    g_clear_pointer(&call->xml, g_bytes_unref);
    g_clear_pointer(&call->vm, g_free);
    g_clear_pointer(&call->node, g_free);
    g_clear_pointer(&call->site, g_free);
    g_clear_pointer(&call->by, g_free);
    g_clear_pointer(&call->policy, g_free);
    g_clear_pointer(&call->transport, g_free);
    g_clear_pointer(&call->definitions, g_ptr_array_unref);
    g_clear_pointer(&call->layout, wire_layout_free);
    g_clear_pointer(&call->disk_order, wire_disk_order_free);
    g_clear_pointer(&call->task, wire_task_free);
    g_clear_pointer(&call->job, g_free);
    ha_note_query_clear(&call->query);
}

static gboolean mismatch(GError **error, const char *text)
{
    g_set_error_literal(error, WIRE_ERROR, WIRE_ERROR_MISMATCH, text);
    return FALSE;
}

static gboolean take_request(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->request == NULL)
        return mismatch(error, "call.request is required for this kind of call");
    if (message->request->hash != NULL)
        return mismatch(error, "call.request.hash must not be set: hactld computes it");
    call->request = wire_request_take(message->request, error);
    if (call->request == NULL)
        return FALSE;
    call->request->id = 0;
    return message->kind != HACTL__CALL_KIND__CALL_PLAN || ha_request_row(call->request->kind)->dry_run ||
           mismatch(error, "call.request.kind: only drain, undrain, migrate, balance, apply, group, update and alert requests can be planned");
}

static gboolean take_xml(const Hactl__Call *message, WireCall *call, GError **error)
{
    gboolean wanted = message->kind == HACTL__CALL_KIND__CALL_REQUEST && ha_request_has_definition(call->request->kind);
    if (!wanted)
        return !message->has_xml || mismatch(error, "call.xml is allowed only in a request that defines a VM");
    if (!message->has_xml) /* vm names a domain that the host's own libvirt has */
        return (call->request->kind == HA_REQUEST_VM_ADD && call->request->vm != NULL) ||
               mismatch(error, "call.xml is missing: a VM's definition needs its libvirt XML, or a domain's name");
    if (!wire_text_content("call.xml", message->xml.data, message->xml.len, error))
        return FALSE;
    call->xml = g_bytes_new(message->xml.data, message->xml.len);
    return TRUE;
}

/* Names of things that may or may not exist: labels, no more. */
static gboolean take_explain(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->vm == NULL && message->node == NULL)
        return mismatch(error, "call.vm or call.node is required in an explain call");
    if (message->moves && (message->vm == NULL || message->node != NULL))
        return mismatch(error, "call.moves requires call.vm, and cannot be combined with call.node");
    if (message->vm && !wire_text_label("call.vm", message->vm, WIRE_LABEL_MAX, error))
        return FALSE;
    if (message->node && !wire_text_label("call.node", message->node, WIRE_LABEL_MAX, error))
        return FALSE;
    call->vm = g_strdup(message->vm);
    call->node = g_strdup(message->node);
    call->moves = message->moves;
    return TRUE;
}

/* Names of things that may or may not exist, again. */
static gboolean take_compat(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->moves)
        return mismatch(error, "call.moves is allowed only in an explain call");
    if ((message->vm && !wire_text_label("call.vm", message->vm, WIRE_LABEL_MAX, error)) ||
        (message->node && !wire_text_label("call.node", message->node, WIRE_LABEL_MAX, error)) ||
        (message->policy && !wire_text_label("call.policy", message->policy, WIRE_LABEL_MAX, error)) ||
        (message->transport && !wire_text_label("call.transport", message->transport, WIRE_LABEL_MAX, error)))
        return FALSE;
    call->vm = g_strdup(message->vm);
    call->node = g_strdup(message->node);
    call->policy = g_strdup(message->policy);
    call->transport = g_strdup(message->transport);
    call->copies = message->copies;
    return TRUE;
}

static gboolean take_notify_test(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->vm != NULL || message->moves)
        return mismatch(error, "call.vm is not allowed in a notification test");
    if ((message->node && !wire_text_node("call.node", message->node, error)) ||
        !wire_text_word("call.by", message->by, error))
        return FALSE;
    call->node = g_strdup(message->node);
    call->by = g_strdup(message->by);
    return TRUE;
}

static gboolean take_lost(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->vm != NULL || message->moves)
        return mismatch(error, "call.vm is not allowed in a capacity call");
    if (message->node && !wire_text_label("call.node", message->node, WIRE_LABEL_MAX, error))
        return FALSE;
    call->node = g_strdup(message->node);
    return TRUE;
}

static gboolean take_usage(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->node == NULL || message->vm != NULL || message->moves)
        return mismatch(error, "a usage call takes call.node, and nothing else");
    return take_lost(message, call, error);
}

static gboolean take_vm(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->kind == HACTL__CALL_KIND__CALL_USAGE)
        return take_usage(message, call, error);
    if (message->kind == HACTL__CALL_KIND__CALL_EXPLAIN)
        return take_explain(message, call, error);
    if (message->kind == HACTL__CALL_KIND__CALL_NOTIFY_TEST)
        return take_notify_test(message, call, error);
    if (message->kind == HACTL__CALL_KIND__CALL_COMPAT)
        return take_compat(message, call, error);
    if (message->kind == HACTL__CALL_KIND__CALL_CAPACITY)
        return take_lost(message, call, error);
    if (message->node != NULL)
        return mismatch(error, "call.node is not allowed in this kind of call");
    if (message->moves)
        return mismatch(error, "call.moves is allowed only in an explain call");
    if (message->kind != HACTL__CALL_KIND__CALL_DEFINITION)
        return message->vm == NULL || mismatch(error, "call.vm is not allowed in this kind of call");
    if (message->vm == NULL)
        return mismatch(error, "call.vm is required in a definition call");
    if (!wire_text_label("call.vm", message->vm, WIRE_LABEL_MAX, error))
        return FALSE;
    call->vm = g_strdup(message->vm);
    call->running = message->running;
    return TRUE;
}

static gboolean take_definitions(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->kind != HACTL__CALL_KIND__CALL_STORE)
        return message->n_definitions == 0 ||
               mismatch(error, "call.definitions is allowed only in a store call");
    call->keep = message->keep;
    call->definitions = wire_definitions_take(message->definitions, message->n_definitions, error);
    return call->definitions != NULL;
}

static gboolean take_site(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->site == NULL)
        return TRUE;
    if (message->kind != HACTL__CALL_KIND__CALL_CAPACITY || message->node != NULL || message->has_lose)
        return mismatch(error, "call.site is allowed only in a capacity call without call.node and call.lose");
    if (!wire_text_label("call.site", message->site, WIRE_LABEL_MAX, error))
        return FALSE;
    call->site = g_strdup(message->site);
    return TRUE;
}

static gboolean take_lose(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (message->kind != HACTL__CALL_KIND__CALL_CAPACITY)
        return !message->has_lose || mismatch(error, "call.lose is allowed only in a capacity call");
    call->lose = message->lose;
    return wire_text_below("call.lose", message->lose, HA_CAPACITY_LOSE_MAX + 1, error);
}

static gboolean take_layout(const Hactl__Call *message, WireCall *call, GError **error)
{
    gboolean wanted = message->kind == HACTL__CALL_KIND__CALL_LAYOUT;
    if (wanted != (message->layout != NULL))
        return mismatch(
            error, "call.layout is required in a call that changes corosync.conf, and not allowed in any other");
    call->layout = wanted ? wire_layout_take(message->layout, error) : NULL;
    return !wanted || call->layout;
}

static gboolean take_query(const Hactl__Call *message, HaNoteQuery *query, GError **error)
{
    gboolean given = message->has_since_s || message->has_until_s || message->n_names || message->has_failovers ||
                     message->has_changes || message->has_only_moves || message->has_only_updates || message->has_lines;
    if (message->kind != HACTL__CALL_KIND__CALL_EVENTS)
        return !given || mismatch(error, "call.since_s and the other event filters are allowed only in an events call");
    if (!wire_text_count("call.names", message->n_names, HA_VMS_MAX, error))
        return FALSE;
    query->names = g_ptr_array_new_with_free_func(g_free);
    for (gsize i = 0; i < message->n_names; i++) {
        if (!wire_text_label("call.names", message->names[i], WIRE_LABEL_MAX, error))
            return FALSE;
        g_ptr_array_add(query->names, g_strdup(message->names[i]));
    }
    query->since_s = message->since_s;
    query->until_s = message->until_s;
    query->failovers = message->failovers;
    query->changes = message->changes;
    query->moves = message->only_moves;
    query->updates = message->only_updates;
    query->lines = message->lines;
    return wire_text_at_most("call.lines", message->lines, HA_EVENTS_TOLD_MAX, error);
}

static gboolean take_disk_order(const Hactl__Call *message, WireCall *call, GError **error)
{
    gboolean wanted = message->kind == HACTL__CALL_KIND__CALL_DISK;
    if (wanted != (message->disk_order != NULL))
        return mismatch(error, "call.disk_order is required in a disk copy call, and not allowed in any other");
    call->disk_order = wanted ? wire_disk_order_take(message->disk_order, error) : NULL;
    return !wanted || call->disk_order;
}

static gboolean take_task(const Hactl__Call *message, WireCall *call, GError **error)
{
    gboolean wanted = message->kind == HACTL__CALL_KIND__CALL_TASK;
    if (wanted != (message->task != NULL))
        return mismatch(error, "call.task is required in a task call, and not allowed in any other");
    call->task = wanted ? wire_task_take(message->task, error) : NULL;
    return !wanted || call->task;
}

static gboolean take_job(const Hactl__Call *message, WireCall *call, GError **error)
{
    if ((message->kind == HACTL__CALL_KIND__CALL_JOB) != (message->job != NULL))
        return mismatch(error, "call.job is required in a job call, and not allowed in any other");
    call->job = g_strdup(message->job);
    return TRUE;
}

static gboolean kind_check(const Hactl__Call *message, GError **error)
{
    /* protobuf-c passes on any number that it reads for an enumeration. */
    if (protobuf_c_enum_descriptor_get_value(&hactl__call_kind__descriptor, message->kind) != NULL)
        return TRUE;
    g_set_error(error, WIRE_ERROR, WIRE_ERROR_RANGE, "call.kind has the unknown value %d", (int)message->kind);
    return FALSE;
}

static gboolean take_call(const Hactl__Call *message, WireCall *call, GError **error)
{
    if (!kind_check(message, error))
        return FALSE;
    call->kind = message->kind;
    call->watch = message->watch;
    call->picture = message->picture;
    gboolean has_request = call->kind == HACTL__CALL_KIND__CALL_PLAN || call->kind == HACTL__CALL_KIND__CALL_REQUEST;
    if (!has_request && message->request != NULL)
        return mismatch(error, "call.request is not allowed in this kind of call");
    if (has_request && !take_request(message, call, error))
        return FALSE;
    return take_xml(message, call, error) && take_vm(message, call, error) &&
           take_definitions(message, call, error) && take_lose(message, call, error) && take_site(message, call, error) &&
           take_layout(message, call, error) && take_disk_order(message, call, error) &&
           take_task(message, call, error) && take_job(message, call, error) && take_query(message, &call->query, error);
}

gboolean wire_call_decode(const guint8 *data, gsize len, WireCall *ret_call, GError **error)
{
    Hactl__Call *message = (Hactl__Call *)wire_unpack("Call", &hactl__call__descriptor, data, len, error);
    if (message == NULL)
        return FALSE;
    WireCall call = {0};
    gboolean ok = take_call(message, &call, error);
    wire_unpack_free(&message->base);
    if (ok)
        *ret_call = call;
    else
        wire_call_clear(&call);
    return ok;
}

GBytes *wire_call_encode(const Hactl__Call *call, GError **error)
{
    if (call->request != NULL && !wire_request_check_manifest(call->request, error)) /* it knows what is too large */
        return NULL;
    g_autoptr(GBytes) frame = wire_pack(&call->base, WIRE_FRAME_MAX, error);
    if (frame == NULL)
        return NULL;
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    g_auto(WireCall) checked = {0};
    if (!wire_call_decode(data + WIRE_FRAME_HEADER_BYTES, len - WIRE_FRAME_HEADER_BYTES, &checked, error))
        return NULL;
    return g_steal_pointer(&frame);
}

/* ---- Result, the client's side ---- */

static gboolean nodes_check(const Hactl__View *view, GError **error)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (!wire_text_below("view.nodes.state", node->state, HA_NODE_STATES, error) ||
            !wire_text_below("view.nodes.drain", node->drain, HA_DRAIN_STATES, error) ||
            !wire_text_below("view.nodes.fence_gap", node->fence_gap, HA_FENCE_GAPS, error) ||
            !wire_text_below("view.nodes.grade", node->grade, HA_GRADE_FAILING + 1, error) ||
            !wire_record_check_words(&wire_alert, node->alerts, node->n_alerts, error) ||
            (node->report != NULL &&
                !wire_text_below("view.nodes.report.libvirt", node->report->libvirt, HA_LIBVIRT_OK + 1, error)))
            return FALSE;
    }
    return TRUE;
}

static gboolean vms_check(const Hactl__View *view, GError **error)
{
    for (gsize i = 0; i < view->n_vms; i++) {
        const Hactl__ViewVm *vm = view->vms[i];
        if (!wire_text_below("view.vms.state", vm->state, HA_VM_STATES, error) ||
            !wire_text_below("view.vms.move", vm->move, HA_MOVE_STATES, error) ||
            !wire_text_below("view.vms.move_reason", vm->move_reason, HA_REASONS, error) ||
            !wire_text_below("view.vms.move_mode", vm->move_mode, HA_MOVE_RESTART + 1, error) ||
            !wire_text_below("view.vms.block", vm->block, HA_BLOCKS, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean notes_check(Hactl__Note *const *notes, gsize n, GError **error)
{
    for (gsize i = 0; i < n; i++)
        if (!wire_text_below("notes.kind", notes[i]->kind, HA_NOTES, error) ||
            !wire_text_below("notes.reason", notes[i]->reason, HA_REASONS, error) ||
            !wire_text_below("notes.newer_reason", notes[i]->newer_reason, HA_REASONS, error))
            return FALSE;
    return TRUE;
}

static gboolean view_check(const Hactl__View *view, GError **error)
{
    for (gsize i = 0; i < view->n_groups; i++)
        if (!wire_record_check(&wire_group, view->groups[i], error))
            return FALSE;
    for (gsize i = 0; i < view->n_rules; i++)
        if (!wire_record_check(&wire_placement, view->rules[i]->rule, error))
            return FALSE;
    for (gsize i = 0; i < view->n_pools; i++)
        if (!wire_record_check(&wire_pool_spec, view->pools[i]->spec, error))
            return FALSE;
    return nodes_check(view, error) && vms_check(view, error) && notes_check(view->notes, view->n_notes, error) &&
           wire_record_check_words(&wire_job, view->jobs, view->n_jobs, error) &&
           wire_record_check_words(&wire_fence_device, view->fences, view->n_fences, error) &&
           wire_record_check_words(&wire_fence_result, view->fence_results, view->n_fence_results, error) &&
           wire_record_check_words(&wire_concern, view->concerns, view->n_concerns, error);
}

static gboolean result_check(const Hactl__Result *result, GError **error)
{
    if (result->answer != NULL &&
        !wire_text_below("answer.answer", result->answer->answer, HA_ANSWER_FORBIDDEN + 1, error))
        return FALSE;
    return (result->view == NULL || view_check(result->view, error)) &&
           wire_record_check_words(&wire_plan, &result->plan, 1, error) &&
           wire_record_check_words(&wire_compat, &result->compat, 1, error) &&
           wire_record_check_words(&wire_apply, &result->apply, 1, error) &&
           notes_check(result->notes, result->n_notes, error);
}

WireResult *wire_result_decode(const guint8 *data, gsize len, GError **error)
{
    g_autoptr(WireResult) result = (Hactl__Result *)wire_unpack("Result", &hactl__result__descriptor, data, len, error);
    if (result == NULL || !result_check(result, error))
        return NULL;
    wire_block_join_all(result);
    if (result->apply)
        wire_apply_upgrade(result->apply);
    return g_steal_pointer(&result);
}

void wire_result_free(WireResult *result)
{
    wire_unpack_free((ProtobufCMessage *)result);
}
