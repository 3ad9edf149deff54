/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_drain_request.h"

#include "agent/core/rules/ha_drain.h"
#include "agent/core/rules/ha_drain_targets.h"
#include "agent/core/rules/ha_rulebook.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/storage/ha_replicas.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_suppose.h"

/* ---- the plan ---- */

/* Returns: (transfer full) all of them drained. */
static HaSuppose *suppose_drained(const HaCore *core, const GPtrArray *nodes)
{
    HaSuppose *suppose = ha_suppose_new(core->view);
    for (guint i = 0; i < nodes->len; i++)
        ha_suppose_close(suppose, nodes->pdata[i]);
    return suppose;
}

static HaPlan *plan_of(const HaCore *core, const HaSuppose *suppose, const GPtrArray *nodes, const HaPermit *permit)
{
    HaLimits limits = ha_core_limits(core);
    limits.copies = permit && permit->copies;
    return ha_plan_drain_all(ha_suppose_view(suppose), &limits, nodes, permit, ha_memory_tried(core->memory));
}

/* The plan itself has no obstacle for a VM whose migrations fail, so its summary names those. */
static void add_failures(const HaCore *core, HaPlan *plan)
{
    g_autoptr(GString) why = g_string_new(plan->why);
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        const HaAttempts *attempts = ha_memory_attempts(core->memory, move->vm);
        if (!attempts || move->block != HA_BLOCK_NONE)
            continue;
        g_autofree char *text = ha_attempts_text(attempts);
        g_string_append_printf(why, "%s%s is tried again (%s).", why->len ? " " : "", move->vm, text);
    }
    g_free(plan->why);
    plan->why = why->len ? g_strdup(why->str) : NULL;
}

HaPlan *ha_core_plan_drains(const HaCore *core, const GPtrArray *nodes, const HaPermit *permit)
{
    g_autoptr(HaSuppose) suppose = nodes->len > 1 ? suppose_drained(core, nodes) : NULL;
    HaPlan *plan = suppose ? plan_of(core, suppose, nodes, permit) : ha_core_plan_asked(core, nodes->pdata[0], permit);
    g_autofree char *advice = ha_replicas_advice(core->view, nodes);
    if (advice) {
        g_autofree char *before = plan->why;
        plan->why = g_strconcat(advice, before ? " " : NULL, before, NULL);
    }
    add_failures(core, plan);
    return plan;
}

HaPermit ha_request_permit(const HaRequest *request)
{
    return (HaPermit){.restart = request->restart,
        .restarts = request->vms,
        .copies = request->copies,
        .suspends_rules = request->suspends_rules};
}

GPtrArray *ha_request_drained(const HaRequest *request)
{
    GPtrArray *nodes = g_ptr_array_new();
    g_ptr_array_add(nodes, request->node);
    for (guint i = 0; request->nodes && i < request->nodes->len; i++)
        if (!g_ptr_array_find_with_equal_func(nodes, request->nodes->pdata[i], g_str_equal, NULL))
            g_ptr_array_add(nodes, request->nodes->pdata[i]);
    return nodes;
}

/* ---- may they? ---- */

/* Returns: borrowed; NULL: they are all known. */
static const char *unknown_of(const HaCore *core, const GPtrArray *nodes)
{
    for (guint i = 0; i < nodes->len; i++)
        if (!ha_config_find_node(core->view->config, nodes->pdata[i]))
            return nodes->pdata[i];
    return NULL;
}

/* Returns: borrowed; NULL unless @nodes are exactly the hosts of one site. */
static const char *whole_site(const HaConfig *config, const GPtrArray *nodes)
{
    const char *site = ha_site_of(config, nodes->pdata[0]);
    g_autoptr(GPtrArray) hosts = ha_site_nodes(config, site);
    for (guint i = 1; i < nodes->len; i++)
        if (!ha_site_same(config, nodes->pdata[0], nodes->pdata[i]))
            return NULL;
    return hosts->len == nodes->len ? site : NULL;
}

/* One after the other the drains could end, each with the room that the last one left free again. */
static gboolean finds_room(HaCore *core, const HaRequest *request, const GPtrArray *nodes, GPtrArray *effects)
{
    if (nodes->len == 1)
        return TRUE;
    g_autoptr(HaSuppose) suppose = suppose_drained(core, nodes);
    HaPermit permit = ha_request_permit(request);
    g_autoptr(HaPlan) plan = plan_of(core, suppose, nodes, &permit);
    for (guint i = 0; i < plan->moves->len; i++) {
        const HaPlanMove *move = plan->moves->pdata[i];
        if (move->block != HA_BLOCK_NO_TARGET)
            continue;
        const char *site = whole_site(core->view->config, nodes);
        g_autofree char *what = site ? g_strconcat("site ", site, NULL) : g_strdup("these hosts together");
        if (move->suspendable)
            ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
                "cannot drain %s, because a hard rule leaves %s on %s no target host: %s; %s (no drain was started)",
                what, move->vm, move->from, move->detail, move->remedy);
        else if (site)
            ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
                "cannot drain site %s, because %s on %s would have no target host: %s; stop the VM, free memory in "
                "another site, or make its group's rule soft (no drain was started)",
                site, move->vm, move->from, move->detail);
        else
            ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
                "cannot drain these hosts together, because %s on %s would have no target host: %s; drain them one at "
                "a "
                "time, starting with 'hactl drain %s' (no drain was started)",
                move->vm, move->from, move->detail, move->from);
        return FALSE;
    }
    for (guint i = 0; i < nodes->len; i++)
        ha_drain_targets_keep(core, ha_config_find_node(ha_suppose_view(suppose)->config, nodes->pdata[i]), plan);
    return TRUE;
}

/* ---- the change ---- */

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

static HaNote *begun_note(const HaRequest *request, const char *node, const char *why)
{
    HaNote *note = ha_note_new(HA_NOTE_DRAIN_BEGUN);
    note->node = g_strdup(node);
    note->text = why ? g_strdup_printf("%s: %s", by_of(request), why) : g_strdup(by_of(request));
    return note;
}

/* Each VM of @some is one of @others. Both nullable. */
static gboolean are_among(const GPtrArray *some, const GPtrArray *others)
{
    for (guint i = 0; some && i < some->len; i++)
        if (!others || !g_ptr_array_find_with_equal_func((GPtrArray *)others, some->pdata[i], g_str_equal, NULL))
            return FALSE;
    return TRUE;
}

/* An admin's drain of it is under way, and asked for as it is. */
static gboolean is_drained(const HaConfigNode *node, const HaRequest *request)
{
    const HaWish *wish = ha_node_wish(node);
    return wish->kind == HA_WISH_DRAIN && !wish->leaving && !wish->hardware && wish->restart == request->restart &&
           are_among(wish->restarts, request->vms) && are_among(request->vms, wish->restarts) &&
           wish->copies == request->copies && wish->suspends_rules == request->suspends_rules &&
           wish->deadline_s == request->deadline_s;
}

/* What failed before may be tried afresh. */
static void ask_again(HaCore *core, const HaRequest *request, const HaConfigNode *node, GPtrArray *effects)
{
    ha_speak(core, effects, begun_note(request, node->node, ha_node_wish(node)->why));
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "%s is already being drained, requested by %s", node->node,
        ha_node_wish(node)->by ? ha_node_wish(node)->by : "hactl");
}

static void add_drain(
    HaCore *core, const HaRequest *request, const HaConfigNode *node, GPtrArray *changes, GPtrArray *notes)
{
    const HaWish *old = ha_node_wish(node);
    gboolean same = is_drained(node, request), drained = old->kind == HA_WISH_DRAIN && !old->leaving && !old->hardware;
    HaWish wish = {.kind = HA_WISH_DRAIN,
        .restart = request->restart,
        .restarts = request->vms,
        .copies = request->copies,
        .suspends_rules = request->suspends_rules,
        .since_s = same ? old->since_s : core->view->now_s,
        .deadline_s = request->deadline_s,
        .by = same && old->by ? old->by : (char *)by_of(request),
        .why = request->why ? request->why
               : drained    ? old->why
                            : NULL};
    g_autofree char *text = ha_wish_format(&wish);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, node->node, text));
    g_ptr_array_add(notes, begun_note(request, node->node, wish.why));
}

static char *answer_text(const GPtrArray *nodes)
{
    GString *text = g_string_new("drain of ");
    for (guint i = 0; i < nodes->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)nodes->pdata[i]);
    g_string_append(text, " started");
    return g_string_free(text, FALSE);
}

void ha_drain_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autoptr(GPtrArray) nodes = ha_request_drained(request);
    const char *unknown = unknown_of(core, nodes);
    if (unknown) {
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no host named %s; run 'hactl node list' to see the hosts", unknown);
        return;
    }
    if (request->vms && request->vms->len > HA_PERMIT_VMS_MAX) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "--restart lists %u VMs, but the limit is %u; use --restart without names to allow a restart of all VMs",
            request->vms->len, HA_PERMIT_VMS_MAX);
        return;
    }
    const HaConfigNode *first = ha_config_find_node(core->view->config, request->node);
    gboolean news = request->why && g_strcmp0(request->why, ha_node_wish(first)->why) != 0;
    if (nodes->len == 1 && is_drained(first, request) && !news) {
        ask_again(core, request, first, effects);
        return;
    }
    if (!finds_room(core, request, nodes, effects))
        return;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (guint i = 0; i < nodes->len; i++)
        add_drain(core, request, ha_config_find_node(core->view->config, nodes->pdata[i]), changes, notes);
    if (ha_rulebook_is_idle(core, &ha_rule_drain))
        ha_drain_add_first_wave(core, changes, notes, effects);
    ha_write(core, effects, changes, FALSE, notes, request->id, answer_text(nodes));
}
