/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_access.h"
#include "agent/daemon/hd_apply.h"
#include "agent/daemon/hd_define.h"
#include "agent/daemon/hd_history.h"
#include "agent/daemon/hd_notify.h"

#include <gio/gio.h>
#include <string.h>

#include "agent/core/entry/ha_explain.h"
#include "agent/core/entry/ha_explain_move.h"
#include "agent/core/model/ha_policy.h"
#include "agent/core/model/ha_unknown.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/definition/io_definition_fill.h"
#include "agent/definition/io_mount.h"

#define NOTES_ALL 0u

static void send_last(IoControlClient *client, GBytes *frame)
{
    io_control_send(client, frame);
    io_control_finish(client);
    g_bytes_unref(frame);
}

void hd_answer_now(IoControlClient *client, HaAnswer answer, const char *text)
{
    hd_access_answered(client, answer, text);
    send_last(client, wire_answer_build(0, answer, text, NULL));
}

/* ---- views ---- */

static gboolean on_viewers(gpointer data)
{
    HdDaemon *daemon = data;
    daemon->viewer_source = 0;
    if (hd_viewers_wait_ms(daemon->viewers, hd_now_ms()) < 0) /* they have gone */
        return G_SOURCE_REMOVE;
    gint64 begun_ms = hd_now_ms();
    g_autoptr(GBytes) frame = wire_view_build(daemon->core, hd_agreed_s(daemon, hd_now_s()), FALSE);
    hd_viewers_took(daemon->viewers, hd_now_ms() - begun_ms);
    if (!hd_viewers_send(daemon->viewers, frame, hd_now_ms()))
        hd_viewers_changed(daemon);
    return G_SOURCE_REMOVE;
}

void hd_viewers_changed(HdDaemon *daemon)
{
    gint64 wait_ms = hd_viewers_wait_ms(daemon->viewers, hd_now_ms());
    if (wait_ms < 0)
        return;
    g_clear_handle_id(&daemon->viewer_source, g_source_remove); /* news is told sooner than loads */
    daemon->viewer_source = g_timeout_add((guint)MAX(wait_ms, 1), on_viewers, daemon);
}

static void call_view(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    GBytes *frame = wire_view_build(daemon->core, hd_agreed_s(daemon, hd_now_s()), !call->watch);
    if (!call->watch) {
        send_last(client, frame);
        return;
    }
    io_control_send(client, frame);
    g_bytes_unref(frame);
    hd_viewers_add(daemon->viewers, client, call->picture, hd_now_ms());
}

/* ---- plans ---- */

static HaPlan *plan_drain(HdDaemon *daemon, const HaRequest *request)
{
    g_autoptr(GPtrArray) nodes = ha_request_drained(request);
    HaPermit permit = ha_request_permit(request);
    return ha_core_plan_drains(daemon->core, nodes, &permit);
}

static HaPlan *plan_migrate(HdDaemon *daemon, const HaRequest *request)
{
    g_autofree char *why = NULL; /* there is none: names_known */
    g_autofree char *instead =
        ha_policy_override(ha_core_view(daemon->core)->config, request->policy, request->transport, &why);
    return ha_core_plan_migrate(daemon->core, request->vm, request->node, request->copies, instead);
}

static HaPlan *plan_of(HdDaemon *daemon, const HaRequest *request)
{
    switch (request->kind) {
    case HA_REQUEST_DRAIN:
        return plan_drain(daemon, request);
    case HA_REQUEST_UNDRAIN:
        return request->returning ? ha_core_plan_return(daemon->core, request->node) : ha_plan_new(request->node);
    case HA_REQUEST_MIGRATE:
        return plan_migrate(daemon, request);
    case HA_REQUEST_BALANCE:
        return ha_core_plan_balance(daemon->core);
    case HA_REQUEST_PLAN_OFF:
        return ha_core_plan_off(daemon->core);
    case HA_REQUEST_ALERT_RAISE:
        return ha_core_plan_evacuate(daemon->core, request->node);
    default:
        g_assert_not_reached(); /* wire_call_decode lets only these through */
    }
}

/* Returns: borrowed, nullable. */
static const char *unknown_node(const HaConfig *config, const HaRequest *request)
{
    if (request->node && !ha_config_find_node(config, request->node))
        return request->node;
    const GPtrArray *lists[] = {request->nodes, request->update ? request->update->left : NULL};
    for (guint i = 0; i < G_N_ELEMENTS(lists); i++)
        for (guint j = 0; lists[i] && j < lists[i]->len; j++)
            if (!ha_config_find_node(config, lists[i]->pdata[j]))
                return lists[i]->pdata[j];
    return NULL;
}

/* Names that a plan or request needs, looked up where it was typed: the error comes at once. Returns: TRUE when they
 * exist. */
static gboolean names_known(HdDaemon *daemon, IoControlClient *client, const HaRequest *request)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autofree char *text = NULL;
    const char *unknown = unknown_node(config, request);
    g_autoptr(GPtrArray) names = ha_unknown_names(unknown ? config->nodes : config->vms);
    if (unknown)
        text = ha_unknown_text("host", "node", unknown, names);
    else if (request->kind != HA_REQUEST_VM_ADD && request->vm && !ha_config_find_vm(config, request->vm))
        text = ha_unknown_text("VM", "vm", request->vm, names);
    else
        g_free(ha_policy_override(config, request->policy, request->transport, &text));
    if (text)
        hd_answer_now(client, HA_ANSWER_UNKNOWN, text);
    return text == NULL;
}

static gboolean pacemaker_there(HdDaemon *daemon, IoControlClient *client)
{
    if (ha_core_view(daemon->core)->config)
        return TRUE;
    hd_answer_now(client, HA_ANSWER_NO_PACEMAKER,
        "Pacemaker's configuration cannot be read on this host; start Pacemaker here, or use another host");
    return FALSE;
}

static gboolean quorate_here(HdDaemon *daemon, IoControlClient *client)
{
    if (daemon->quorate)
        return TRUE;
    hd_answer_now(client, HA_ANSWER_NOT_QUORATE,
        "this host does not have quorum, so no changes can be made from it; restore its network, or use a host that "
        "has quorum");
    return FALSE;
}

static void call_plan(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client) ||
        !names_known(daemon, client, call->request))
        return;
    if (call->request->kind == HA_REQUEST_APPLY) {
        send_last(client, hd_apply_plan(daemon, call->request));
        return;
    }
    if (call->request->kind == HA_REQUEST_UPDATE) {
        g_autoptr(GPtrArray) turns = ha_update_run_plan(daemon->core, call->request->update);
        send_last(client, wire_update_build(turns));
        return;
    }
    g_autoptr(HaPlan) plan = plan_of(daemon, call->request);
    send_last(client, wire_plan_build(plan));
}

/* ---- requests ---- */

void hd_pending_free(HdPending *pending)
{
    g_free(pending->leader);
    g_free(pending->taken);
    g_free(pending->stored);
    g_free(pending->hash);
    g_clear_pointer(&pending->held, g_bytes_unref);
    g_free(pending);
}

guint64 hd_new_id(void)
{
    return ((guint64)g_random_int() << 32) | g_random_int() | 1u;
}

static gboolean can_ask(HdDaemon *daemon, IoControlClient *client)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client))
        return FALSE;
    if (ha_core_leader(daemon->core))
        return TRUE;
    hd_answer_now(client, HA_ANSWER_FAILED, "the hactl daemons are electing a leader; try again in a few seconds");
    return FALSE;
}

HdPending *hd_take_pending(HdDaemon *daemon, guint64 id)
{
    for (guint i = 0; i < daemon->pending->len; i++) {
        HdPending *pending = daemon->pending->pdata[i];
        if (pending->id == id)
            return g_ptr_array_steal_index(daemon->pending, i);
    }
    return NULL;
}

HdPending *hd_wait(HdDaemon *daemon, IoControlClient *client, guint64 id)
{
    HdPending *pending = g_new0(HdPending, 1);
    pending->id = id;
    pending->client = client;
    pending->until_ms = hd_now_ms() + HD_REQUEST_MS;
    pending->leader = g_strdup(ha_core_leader(daemon->core));
    g_ptr_array_add(daemon->pending, pending);
    return pending;
}

HdPending *hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash)
{
    request->id = hd_new_id();
    HdPending *pending = hd_wait(daemon, client, request->id);
    hd_cast(daemon, wire_cast_request(request, hash));
    return pending;
}

static void call_request(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (!can_ask(daemon, client) || !names_known(daemon, client, call->request))
        return;
    if (call->request->deadline_s) /* by this host's clock */
        call->request->deadline_s = MAX(hd_agreed_s(daemon, call->request->deadline_s), 1);
    if (!ha_request_has_definition(call->request->kind))
        hd_ask_leader(daemon, client, call->request, NULL);
    else if (call->request->kind == HA_REQUEST_VM_DEFINE)
        hd_define_change(daemon, client, g_steal_pointer(&call->request), g_steal_pointer(&call->xml));
    else if (call->xml)
        hd_define_given(daemon, client, g_steal_pointer(&call->request), g_steal_pointer(&call->xml));
    else
        hd_define_from_libvirt(daemon, client, g_steal_pointer(&call->request));
}

HdPending *hd_ask(HdDaemon *daemon, HaRequest *request, const char *hash)
{
    return hd_ask_leader(daemon, NULL, request, hash);
}

static void on_marked(const GError *error, gpointer data)
{
    if (error)
        g_warning("%s; the definition that the VM was started with is unknown until its next start", error->message);
}

void hd_mark(HdDaemon *daemon, const char *vm, const char *hash)
{
    io_libvirt_mark(daemon->libvirt, vm, hash, on_marked, NULL);
}

guint64 hd_epoch(const HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    return config ? config->epoch : 0;
}

static void pass_on(HdPending *pending)
{
    if (pending->client)
        send_last(pending->client, g_steal_pointer(&pending->held));
    hd_pending_free(pending);
}

void hd_answered(HdDaemon *daemon, const WireAnswer *answer)
{
    HdPending *pending = hd_take_pending(daemon, answer->request_id);
    if (!pending)
        return;
    if (pending->taken && answer->answer == HA_ANSWER_OK) {
        hd_take_over(daemon, pending, answer);
        return;
    }
    if (pending->client)
        hd_access_answered(pending->client, answer->answer, answer->text);
    else if (pending->taken)
        hd_follow_refused(daemon, pending->taken, answer->text);
    pending->held = wire_answer_build(0, answer->answer, answer->text, answer->warning);
    pending->epoch = answer->epoch;
    pending->until_ms = hd_now_ms() + HD_CATCH_UP_MS;
    if (hd_epoch(daemon) >= pending->epoch)
        pass_on(pending);
    else
        g_ptr_array_add(daemon->pending, pending);
}

static void expire(const HdPending *pending, gboolean led)
{
    if (!pending->client)
        return;
    hd_answer_now(pending->client, HA_ANSWER_FAILED,
        led ? "the request to the leader timed out; check the current state with 'hactl status', then run the command "
              "again"
            : "the leader changed during the request; check the current state with 'hactl status', then run the "
              "command again");
}

void hd_pending_expire(HdDaemon *daemon)
{
    const char *leader = ha_core_leader(daemon->core);
    for (guint i = daemon->pending->len; i-- > 0;) {
        HdPending *pending = daemon->pending->pdata[i];
        gboolean late = hd_now_ms() >= pending->until_ms, led = g_strcmp0(leader, pending->leader) == 0;
        if (pending->held && (late || hd_epoch(daemon) >= pending->epoch)) {
            pass_on(g_ptr_array_steal_index(daemon->pending, i));
        } else if (!pending->held && (late || !led)) {
            expire(pending, led);
            g_ptr_array_remove_index(daemon->pending, i);
        }
    }
}

/* ---- what a manifest brings ---- */

static void call_store(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    g_autoptr(GError) error = NULL;
    if (!can_ask(daemon, client))
        return;
    g_autofree char *last = hd_apply_store(daemon, call->definitions, call->keep, &error);
    if (!last)
        hd_answer_now(client, HA_ANSWER_REFUSED, error->message);
    else if (call->keep)
        hd_wait(daemon, client, hd_new_id())->stored = g_steal_pointer(&last);
    else
        hd_answer_now(client, HA_ANSWER_OK, "stored on this host");
}

void hd_stored(HdDaemon *daemon, const char *hash)
{
    for (guint i = daemon->pending->len; i-- > 0;) {
        const HdPending *pending = daemon->pending->pdata[i];
        if (g_strcmp0(pending->stored, hash) == 0)
            hd_answered(daemon, &(WireAnswer){.request_id = pending->id, .answer = HA_ANSWER_OK, .text = "kept"});
    }
}

static void call_export(HdDaemon *daemon, IoControlClient *client)
{
    if (pacemaker_there(daemon, client))
        send_last(client, hd_apply_export(daemon));
}

/* ---- events, definitions ---- */

void hd_listeners_note(HdDaemon *daemon, const HaNote *note)
{
    if (!daemon->listeners->len)
        return;
    g_autoptr(GPtrArray) one = g_ptr_array_new();
    g_ptr_array_add(one, (gpointer)note);
    g_autoptr(GBytes) frame = wire_notes_build(one, NOTES_ALL, FALSE);
    for (guint i = 0; i < daemon->listeners->len; i++)
        io_control_send(daemon->listeners->pdata[i], frame);
}

static void call_definition(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    g_autoptr(GError) error = NULL;
    gsize len;
    const HaView *view = ha_core_view(daemon->core);
    const HaConfigVm *vm = ha_config_find_vm(view->config, call->vm);
    if (!vm || !vm->definition) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such VM in the cluster; run 'hactl vm list' to see the VMs");
        return;
    }
    const HaReportVm *report = call->running ? ha_view_where(view, call->vm).report : NULL;
    const char *hash = call->running ? (report ? report->definition : NULL) : vm->definition;
    if (!hash) {
        hd_answer_now(client, HA_ANSWER_REFUSED,
            "the definition that the VM was started with was not recorded; it will be recorded at the VM's next start");
        return;
    }
    char *xml = io_definition_store_get(daemon->store, hash, &len, &error);
    if (!xml) {
        hd_answer_now(client, HA_ANSWER_FAILED, error->message);
        return;
    }
    g_autoptr(GBytes) bytes = g_bytes_new_take(xml, len);
    send_last(client, wire_definition_build(hash, bytes));
}

/* Any member can answer: all of them know what the leader knows. */
static void call_explain(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    g_autoptr(GPtrArray) lines =
        call->moves ? ha_explain_moves(daemon->core, call->vm) : ha_explain(daemon->core, call->vm, call->node);
    if (!lines)
        hd_answer_now(client, HA_ANSWER_UNKNOWN,
            call->node && call->vm ? "no such VM or host; run 'hactl vm list' or 'hactl node list' to see the names"
            : call->vm             ? "no such VM; run 'hactl vm list' to see the VMs"
                                   : "no such host; run 'hactl node list' to see the hosts");
    else
        send_last(client, wire_explanation_build(lines));
}

static void call_capacity(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client))
        return;
    const HaView *view = ha_core_view(daemon->core);
    if (call->node && !ha_config_find_node(view->config, call->node)) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such host; run 'hactl node list' to see the hosts");
        return;
    }
    guint lose = call->lose ? call->lose : MAX(ha_spare_hosts(view->config), 1);
    g_autoptr(HaCapacity) capacity = call->node ? ha_capacity_check_node(view, call->node) : ha_capacity_check(view, lose);
    send_last(client, wire_capacity_build(capacity, ha_core_view(daemon->core)->config));
}

/* Any member can answer, as for an explanation. */
static void call_compat(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    g_autofree char *text = NULL;
    if (call->node && !ha_config_find_node(config, call->node)) {
        g_autoptr(GPtrArray) names = ha_unknown_names(config->nodes);
        text = ha_unknown_text("host", "node", call->node, names);
    } else if (call->vm && !ha_config_find_vm(config, call->vm)) {
        g_autoptr(GPtrArray) names = ha_unknown_names(config->vms);
        text = ha_unknown_text("VM", "vm", call->vm, names);
    }
    g_autofree char *instead = text ? NULL : ha_policy_override(config, call->policy, call->transport, &text);
    HaLimits limits = ha_core_limits(daemon->core);
    limits.copies = call->copies;
    limits.instead = instead;
    g_autoptr(HaCompat) compat =
        text ? NULL : ha_compat_new(ha_core_view(daemon->core), &limits, call->vm, call->node);
    if (text)
        hd_answer_now(client, HA_ANSWER_UNKNOWN, text);
    else if (!compat)
        hd_answer_now(client, HA_ANSWER_REFUSED,
            "there are too many VMs and hosts to compare at once; run 'hactl compat VM' or 'hactl compat --node NODE'");
    else
        send_last(client, wire_compat_build(compat));
}

/* Without quorum too: it may be what brings quorum back. The reports tell who took it. */
static void call_layout(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    hd_cast(daemon, wire_cast_layout(call->layout));
    hd_answer_now(client, HA_ANSWER_OK, "sent to every host");
}

/* ---- the table ---- */

static void on_call(IoControlClient *client, WireCall *call, guint uid, gpointer data)
{
    HdDaemon *daemon = data;
    (void)uid; /* hd_access.c has judged it */
    switch (call->kind) {
    case HACTL__CALL_KIND__CALL_VIEW:
        call_view(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_PLAN:
        call_plan(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_REQUEST:
        call_request(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_EVENTS:
        hd_history_call(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_DEFINITION:
        call_definition(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_EXPLAIN:
        if (pacemaker_there(daemon, client))
            call_explain(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_COMPAT:
        if (pacemaker_there(daemon, client))
            call_compat(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_STORE:
        call_store(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_LAYOUT:
        call_layout(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_EXPORT:
        call_export(daemon, client);
        return;
    case HACTL__CALL_KIND__CALL_CAPACITY:
        call_capacity(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_NOTIFY_TEST:
        hd_notify_call(daemon, client, call);
        return;
    case HACTL__CALL_KIND__CALL_DISK:
        hd_disk_call(daemon, client, call->disk_order);
        return;
    case HACTL__CALL_KIND__CALL_BASELINE:
        hd_baseline_call(daemon, client);
        return;
    case HACTL__CALL_KIND__CALL_WHO: /* hd_access.c has answered it */
    case _HACTL__CALL_KIND_IS_INT_SIZE:
        break;
    }
    g_assert_not_reached();
}

static void on_gone(IoControlClient *client, gpointer data)
{
    HdDaemon *daemon = data;
    hd_viewers_gone(daemon->viewers, client);
    g_ptr_array_remove_fast(daemon->listeners, client);
    hd_history_gone(daemon, client);
    for (guint i = 0; i < daemon->pending->len; i++) {
        HdPending *pending = daemon->pending->pdata[i];
        if (pending->client == client)
            pending->client = NULL; /* the request goes on */
    }
}

const IoControlHandler hd_control_handler = {.call = on_call, .gone = on_gone};
