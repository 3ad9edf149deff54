/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The calls on the control sockets that are answered from the core, or passed on to the leader. */
#include "agent/daemon/hd_define.h"
#include "agent/daemon/hd_definitions.h"
#include "agent/daemon/hd_pending.h"
#include "agent/daemon/hd_pools.h"

#include "agent/core/model/ha_site.h"
#include "agent/core/entry/ha_dry_run.h"
#include "agent/core/entry/ha_explain.h"
#include "agent/core/entry/ha_explain_move.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_unknown.h"
#include "agent/core/plan/ha_spare.h"
#include "agent/core/requests/ha_group_preview.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/mount/io_mount.h"
#include "agent/wire/wire_definition.h"
#include "agent/wire/wire_manifest.h"
#include "agent/core/settings/ha_hardware.h"

/* ---- plans ---- */

/* Sorted, without doubles. */
static GPtrArray *configured_hashes(const HaConfig *config)
{
    GPtrArray *hashes = g_ptr_array_new();
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->definition)
            g_ptr_array_add(hashes, vm->definition);
    }
    ha_strings_sort(hashes);
    return hashes;
}

/* What no VM of the cluster has yet, or this host lacks. Peers that lack one that a VM has ask for it by themselves. */
static GPtrArray *missing_hashes(const HdDaemon *daemon, const HaManifest *manifest)
{
    g_autoptr(GPtrArray) configured = configured_hashes(ha_core_view(daemon->core)->config);
    GPtrArray *missing = g_ptr_array_new();
    for (guint i = 0; i < manifest->vms->len; i++) {
        const HaManifestVm *vm = manifest->vms->pdata[i];
        if (vm->hash && (!ha_strings_find(configured, vm->hash) || !io_definition_store_has(daemon->store, vm->hash)))
            g_ptr_array_add(missing, vm->hash);
    }
    return missing;
}

static GBytes *plan_apply(HdDaemon *daemon, const HaRequest *request)
{
    HaApplyFlags flags = {.prune = request->prune, .stop = request->stop, .allow_local = request->allow_local};
    g_autoptr(HaApply) apply = ha_apply_plan(ha_core_view(daemon->core), request->manifest, flags);
    g_autoptr(GPtrArray) missing = missing_hashes(daemon, request->manifest);
    return wire_apply_build(apply, missing);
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
    if (ha_core_view(daemon->core)->config && !ha_core_view(daemon->core)->awaited)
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

static void call_plan(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client) ||
        !names_known(daemon, client, call->request))
        return;
    if (call->request->kind == HA_REQUEST_APPLY) {
        hd_send_last(client, plan_apply(daemon, call->request));
        return;
    }
    if (ha_group_preview_takes(call->request->kind)) {
        g_auto(HaGroupPreview) preview = ha_group_preview(daemon->core, call->request);
        hd_send_last(client, wire_answer_build(0, preview.answer, preview.text, preview.warning));
        return;
    }
    g_autofree char *refusal = ha_dry_run_refusal(daemon->core, call->request);
    if (refusal) {
        hd_answer_now(client, HA_ANSWER_REFUSED, refusal);
        return;
    }
    if (call->request->kind == HA_REQUEST_UPDATE) {
        g_autoptr(GPtrArray) turns = ha_update_run_plan(daemon->core, call->request->update);
        hd_send_last(client, wire_update_build(turns));
        return;
    }
    g_autoptr(HaPlan) plan = ha_dry_run_plan(daemon->core, call->request);
    hd_send_last(client, wire_plan_build(plan));
}

/* ---- requests ---- */

static gboolean can_ask(HdDaemon *daemon, IoControlClient *client)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client))
        return FALSE;
    if (ha_core_leader(daemon->core))
        return TRUE;
    hd_answer_now(client, HA_ANSWER_FAILED, "the hactl daemons are electing a leader; try again in a few seconds");
    return FALSE;
}

static void call_request(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (call->request->kind == HA_REQUEST_VM_HOLD) /* the leader decides by the report, so that goes first */
        hd_report_now(daemon);
    if (!can_ask(daemon, client) || !names_known(daemon, client, call->request))
        return;
    g_autofree char *too_old = call->request->for_s ? ha_hardware_timed_mute_refusal(ha_core_view(daemon->core)) : NULL;
    if (too_old) {
        hd_answer_now(client, HA_ANSWER_REFUSED, too_old);
        return;
    }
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

/* ---- what a manifest brings ---- */

/* hactld's own words for what libvirt would refuse, before anything is kept. */
static void check_definition(const WireDefinition *definition, GError **error)
{
    gsize len;
    const char *text = g_bytes_get_data(definition->xml, &len);
    g_autoptr(HaNeeds) needs = io_definition_parse(text, len, io_mount_is_shared, error);
    if (!needs)
        g_prefix_error(error, "definition %.12s...: ", definition->hash);
}

/* All definitions are checked before any is kept. When the last one's multicast comes back, every host has them. A dry
 * run keeps them on this host only. */
static void call_store(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    g_autoptr(GError) error = NULL;
    const WireDefinition *last = NULL;
    if (!can_ask(daemon, client))
        return;
    for (guint i = 0; !error && i < call->definitions->len; i++)
        check_definition(call->definitions->pdata[i], &error);
    if (error || !hd_definitions_learn_all(daemon, call->definitions, &error)) {
        hd_answer_now(client, HA_ANSWER_REFUSED, error->message);
        return;
    }
    if (!call->keep) {
        hd_answer_now(client, HA_ANSWER_OK, "stored on this host");
        return;
    }
    for (guint i = 0; i < call->definitions->len; i++) {
        last = call->definitions->pdata[i];
        hd_pools_name(daemon, ha_view_needs(ha_core_view(daemon->core), last->hash));
    }
    hd_cast(daemon, wire_cast_definitions(call->definitions));
    hd_wait(daemon, client, hd_new_id())->stored = g_strdup(last->hash);
}

static void call_export(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (!pacemaker_there(daemon, client))
        return;
    g_autoptr(HaManifest) manifest = ha_apply_export(ha_core_view(daemon->core)->config);
    hd_send_last(client, wire_manifest_build(manifest));
}

/* ---- questions ---- */

static void call_definition(HdDaemon *daemon, IoControlClient *client, WireCall *call)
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
    hd_send_last(client, wire_definition_build(hash, bytes));
}

/* Any member can answer: all of them know what the leader knows. */
static void call_explain(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (!pacemaker_there(daemon, client))
        return;
    g_autoptr(GPtrArray) lines =
        call->moves ? ha_explain_moves(daemon->core, call->vm) : ha_explain(daemon->core, call->vm, call->node);
    if (!lines)
        hd_answer_now(client, HA_ANSWER_UNKNOWN,
            call->node && call->vm ? "no such VM or host; run 'hactl vm list' or 'hactl node list' to see the names"
            : call->vm             ? "no such VM; run 'hactl vm list' to see the VMs"
                                   : "no such host; run 'hactl node list' to see the hosts");
    else
        hd_send_last(client, wire_explanation_build(lines));
}

static void call_capacity(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    if (!quorate_here(daemon, client) || !pacemaker_there(daemon, client))
        return;
    const HaView *view = ha_core_view(daemon->core);
    if (call->node && !ha_config_find_node(view->config, call->node)) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such host; run 'hactl node list' to see the hosts");
        return;
    }
    g_autoptr(GPtrArray) hosts = call->site ? ha_site_nodes(view->config, call->site) : NULL;
    if (hosts && !hosts->len) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, "no such site; run 'hactl node list' to see the hosts and their sites");
        return;
    }
    guint lose = call->lose ? call->lose : MAX(ha_spare_hosts(view->config), 1);
    g_autoptr(HaCapacity) capacity = call->site   ? ha_capacity_check_site(view, call->site)
                                     : call->node ? ha_capacity_check_node(view, call->node)
                                                  : ha_capacity_check(view, lose);
    hd_send_last(client, wire_capacity_build(capacity, ha_core_view(daemon->core)->config));
}

/* Any member can answer, as for an explanation. */
static void call_compat(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    const HaRequest names = {.node = call->node, .vm = call->vm, .policy = call->policy, .transport = call->transport};
    if (!pacemaker_there(daemon, client) || !names_known(daemon, client, &names))
        return;
    g_autofree char *why = NULL; /* there is none: names_known */
    g_autofree char *instead =
        ha_policy_override(ha_core_view(daemon->core)->config, call->policy, call->transport, &why);
    HaLimits limits = ha_core_limits(daemon->core);
    limits.copies = call->copies;
    limits.instead = instead;
    g_autoptr(HaCompat) compat = ha_compat_new(ha_core_view(daemon->core), &limits, call->vm, call->node);
    if (!compat)
        hd_answer_now(client, HA_ANSWER_REFUSED,
            "there are too many VMs and hosts to compare at once; run 'hactl compat VM' or 'hactl compat --node NODE'");
    else
        hd_send_last(client, wire_compat_build(compat));
}

/* Without quorum too: it may be what brings quorum back. The reports tell who took it. */
static void call_layout(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    hd_cast(daemon, wire_cast_layout(call->layout));
    hd_answer_now(client, HA_ANSWER_OK, "sent to every host");
}

const HdPart hd_part_call = {
    .calls =
        {
            {HACTL__CALL_KIND__CALL_PLAN, call_plan},
            {HACTL__CALL_KIND__CALL_REQUEST, call_request},
            {HACTL__CALL_KIND__CALL_STORE, call_store},
            {HACTL__CALL_KIND__CALL_EXPORT, call_export},
            {HACTL__CALL_KIND__CALL_DEFINITION, call_definition},
            {HACTL__CALL_KIND__CALL_EXPLAIN, call_explain},
            {HACTL__CALL_KIND__CALL_CAPACITY, call_capacity},
            {HACTL__CALL_KIND__CALL_COMPAT, call_compat},
            {HACTL__CALL_KIND__CALL_LAYOUT, call_layout},
        },
};
