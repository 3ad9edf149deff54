/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_evacuate.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_fence.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/plan/ha_uplink_loss.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_site_leave.h"
#include "agent/core/settings/ha_grading.h"

typedef struct {
    char *node;
    gboolean seen;         /* its grade is known */
    HaHealthGrade grade;   /* last spoken of */
    gint64 warned_since_s; /* since when it warns, as its alerts say; 0 it never did */
    gint64 warned_ms;      /* the same on the view's clock, which nobody sets */
    gint64 failed_s;       /* when this core saw it become failing; 0 never */
    gboolean failing;      /* its VMs are to leave */
    HaHold hold;           /* why they stay, as last spoken of */
    gboolean making_room;  /* it has a turn, to migrate VMs of other hosts first */
} Hardware;
static const HaRecallKind HARDWARE = {HA_RECALL_NODES, sizeof(Hardware), NULL};

gint64 ha_evacuate_decay_s(const HaConfig *config)
{
    return (gint64)ha_option_of(config, HA_OPTION_ALERT_DECAY);
}

/* How many hosts may be emptied for their hardware at a time: a quarter of the cluster, at least one. */
static guint ha_evacuate_at_once(const HaConfig *config)
{
    return MAX(config->nodes->len / 4, 1);
}

/* At the beginning of that second, not of one like this within it. */
static void wake_at_unix(HaCore *core, gint64 unix_s)
{
    ha_wake_at(core, core->view->now_ms + unix_s * 1000 - core->view->now_unix_ms);
}

/* ---- who is failing ---- */

typedef struct {
    HaConfigNode *node;
    gint64 since_s;    /* of its first such alert */
    const char *clock; /* nullable: by whose clock; borrowed from the alert */
    gint64 warned_ms;  /* the same on the view's clock */
    gint64 failing_s;  /* since when that makes it failing; to come: only if it stays */
    gboolean acked;    /* an admin knows of it: it is no sign of a common cause any more */
    gboolean uplinks;  /* as in HaWish */
    gboolean is_now;   /* it is failing by now */
} Failing;

/* Returns: FALSE when none of @alerts makes it failing, nor will. */
static gboolean failing_of(const HaView *view, HaConfigNode *node, const GPtrArray *alerts, const GPtrArray *gradings,
    gint64 decay_s, Failing *ret_failing)
{
    Failing failing = {.node = node, .since_s = G_MAXINT64, .failing_s = G_MAXINT64, .acked = TRUE};
    gint64 otherwise_s = G_MAXINT64; /* when it fails by more than an uplink */
    for (guint i = 0; i < alerts->len; i++) {
        const HaAlert *alert = alerts->pdata[i];
        gint64 failing_s = ha_grading_failing_s(gradings, alert);
        if (failing_s == G_MAXINT64 || !ha_alert_counts(alert, view->now_s, decay_s))
            continue;
        gint64 since_s = ha_alert_heavy_s(alert);
        failing.clock = since_s < failing.since_s ? alert->clock : failing.clock;
        failing.since_s = MIN(failing.since_s, since_s);
        failing.failing_s = MIN(failing.failing_s, failing_s);
        failing.acked &= alert->acked;
        if (!ha_uplink_loss_is(view, node, alert))
            otherwise_s = MIN(otherwise_s, failing_s);
    }
    /* A host that is failing may have an alert from a clock that is ahead. */
    failing.uplinks = otherwise_s > MAX(view->now_s, failing.failing_s);
    *ret_failing = failing;
    return failing.failing_s != G_MAXINT64;
}

/* An alert bears the clock of the leader that wrote it. Releases that did not name it: that is the one that leads when
 * the alert is first seen. What that clock was is kept: any may be set, and its host may die. */
static gint64 warned_ms(HaCore *core, const Failing *failing)
{
    Hardware *mark = ha_recall_of(core->recall, &HARDWARE, failing->node->node);
    const HaView *view = core->view;
    const char *writer = failing->clock ? failing->clock : view->config->term_owner;
    const HaViewReport *last = writer ? ha_view_last_report(view, writer) : NULL;
    if (mark->warned_since_s != failing->since_s) {
        gint64 since_s = failing->since_s - (last ? ha_clock_skew_s(view, writer) : 0);
        /* A time in the future means that the clock was further ahead than is known here. */
        mark->warned_ms = view->now_ms - MAX(view->now_s - since_s, 0) * 1000;
        mark->warned_since_s = last ? failing->since_s : 0;
    }
    return mark->warned_ms;
}

static gint by_since(gconstpointer a, gconstpointer b)
{
    const Failing *x = a, *y = b;
    if (x->since_s != y->since_s)
        return x->since_s < y->since_s ? -1 : 1;
    return strcmp(x->node->node, y->node->node);
}

/* ---- the wish ---- */

static void impose(const Failing *failing)
{
    HaConfigNode *node = failing->node;
    if (ha_node_wish(node)->kind != HA_WISH_DRAIN) /* an admin's, or a shutdown's: it asks for more */
        node->imposed = (HaWish){.kind = HA_WISH_DRAIN,
            .since_s = failing->since_s,
            .by = (char *)HA_EVACUATE_BY,
            .hardware = TRUE,
            .uplinks = failing->uplinks};
}

/* @retries: a VM whose quick attempts have failed counts too, if its next retry is due. */
static gboolean may_leave(const HaCore *core, const HaConfigVm *vm, const HaConfigNode *node, gboolean retries)
{
    const HaView *view = core->view;
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
    if (!ha_plan_leaves(view, vm, node))
        return FALSE;
    if (ha_move_state(view, vm) != HA_MOVE_NONE) /* a pin that was kept still names the host that the VM has left */
        return g_strcmp0(ha_move_source(view, vm), node->node) == 0 && !ha_move_kept_is_reported(core, vm);
    gboolean given_up = attempts && attempts->attempts >= core->settings.attempts &&
                        (attempts->restarted || !ha_plan_may_restart(view, vm->name, NULL));
    gboolean due = retries && given_up && ha_memory_may_retry(core->memory, vm->name, view->now_ms) &&
                   ha_plan_movable(view, vm->name, NULL) == HA_BLOCK_NONE;
    if (!ha_view_is_on(view, vm, node->node) || (given_up && !due))
        return FALSE;
    g_autoptr(HaPromises) none = ha_promises_new();
    return ha_plan_can_leave(view, vm->name) && ha_place_any(view, vm->name, none);
}

static gboolean room_is_being_made(const HaConfig *config)
{
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->pin && vm->pin_reason == HA_REASON_BALANCE && g_strcmp0(vm->pin_by, HA_EVACUATE_BY) == 0)
            return TRUE;
    }
    return FALSE;
}

static gboolean has_work(const HaCore *core, const HaConfigNode *node, gboolean retries)
{
    for (guint i = 0; i < core->view->config->vms->len; i++)
        if (may_leave(core, core->view->config->vms->pdata[i], node, retries))
            return TRUE;
    return FALSE;
}

gboolean ha_evacuate_has_work(const HaCore *core, const HaConfigNode *node)
{
    return has_work(core, node, FALSE);
}

gboolean ha_evacuate_may_retry(const HaCore *core, const HaConfigNode *node)
{
    const HaConfig *config = core->view->config;
    guint busy = room_is_being_made(config);
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *other = config->nodes->pdata[i];
        const HaWish *wish = ha_node_wish(other);
        busy += other != node && wish->hardware && wish->hold == HA_HOLD_NONE && other->state == HA_NODE_ONLINE &&
                has_work(core, other, strcmp(other->node, node->node) < 0);
    }
    return busy < ha_evacuate_at_once(config);
}

/* Do its VMs fit elsewhere once VMs of other hosts have been migrated? */
static gboolean makes_room(const HaCore *core, const HaConfigNode *node)
{
    g_autoptr(HaPlan) plan = ha_core_plan_drain(core, node->node, NULL);
    return plan->moves->len && ((const HaPlanMove *)plan->moves->pdata[0])->reason == HA_REASON_BALANCE;
}

/* ---- who has to wait ---- */

/* While daemons restart, the skew of the clock that dated an alert can be misjudged: the recorded times count too. */
static gboolean warned_together(const Failing *one, const Failing *other)
{
    return ABS(other->warned_ms - one->warned_ms) <= HA_EVACUATE_COMMON_S * 1000 ||
           ABS(other->since_s - one->since_s) <= HA_EVACUATE_COMMON_S;
}

/* How many hosts warned, unknown to any admin, within minutes of this one? Where a room gets hot, the second host is
 * not failing yet when the first one is: it counts for that one. */
static guint companions(const GArray *failing, const Failing *one)
{
    guint n = 0;
    for (guint i = 0; i < failing->len; i++) {
        const Failing *other = &g_array_index(failing, Failing, i);
        gboolean is_alike = other->is_now || one->failing_s > one->since_s;
        n += is_alike && !other->acked && warned_together(one, other);
    }
    return n;
}

static HaHold take_turn(guint *turns)
{
    if (*turns == 0)
        return HA_HOLD_TURN;
    --*turns;
    return HA_HOLD_NONE;
}

static HaHold hold_of(const HaCore *core, const GArray *failing, const Failing *one)
{
    const HaView *view = core->view;
    if (!one->acked && !one->node->imposed.site && companions(failing, one) > ha_evacuate_at_once(view->config))
        return HA_HOLD_COMMON;
    return ha_fence_permits(view->config, NULL) ? HA_HOLD_NONE : HA_HOLD_FENCING;
}

/* A host keeps its turn while room is being made for it. Hosts that have yet to make room come last, since that may
 * fail for good. */
static void hand_out_turns(HaCore *core, const GArray *failing)
{
    guint turns = ha_evacuate_at_once(core->view->config);
    g_autoptr(GPtrArray) stuck = g_ptr_array_new();
    g_autoptr(GPtrArray) working = g_ptr_array_new();
    for (guint i = 0; i < failing->len; i++) {
        const Failing *one = &g_array_index(failing, Failing, i);
        HaConfigNode *node = one->node;
        Hardware *mark = ha_recall_of(core->recall, &HARDWARE, node->node);
        if (!ha_node_wish(node)->hardware)
            continue;
        node->imposed.hold = hold_of(core, failing, one);
        mark->making_room = mark->making_room && room_is_being_made(core->view->config);
        if (node->imposed.hold != HA_HOLD_NONE || node->state != HA_NODE_ONLINE)
            continue;
        if (mark->making_room)
            node->imposed.hold = take_turn(&turns);
        else
            g_ptr_array_add(ha_evacuate_has_work(core, node) ? working : stuck, node);
    }
    for (guint i = 0; i < working->len; i++)
        ((HaConfigNode *)working->pdata[i])->imposed.hold = take_turn(&turns);
    for (guint i = 0; i < stuck->len; i++) {
        HaConfigNode *node = stuck->pdata[i];
        Hardware *mark = ha_recall_of(core->recall, &HARDWARE, node->node);
        if (!makes_room(core, node))
            continue;
        node->imposed.hold = take_turn(&turns);
        mark->making_room = node->imposed.hold == HA_HOLD_NONE;
    }
}

gboolean ha_evacuate_holds_back(const HaView *view, const HaConfigVm *vm)
{
    const char *source = ha_move_source(view, vm);
    const HaConfigNode *from = source ? ha_config_find_node(view->config, source) : NULL;
    return from && ha_node_wish(from)->hardware && ha_node_wish(from)->hold == HA_HOLD_COMMON &&
           vm->pin_reason == HA_REASON_DRAIN && g_strcmp0(vm->pin_by, HA_EVACUATE_BY) == 0 &&
           strcmp(source, vm->pin) != 0;
}

char *ha_evacuate_hold_text(const HaCore *core, const char *node, HaHold hold)
{
    const char *site = ha_site_of(core->view->config, node);
    char *why = NULL;
    switch (hold) {
    case HA_HOLD_COMMON:
        if (ha_site_leave_warns(core->view, site))
            return g_strdup_printf(
                "all hosts of site %s raised hardware alerts, but the healthy hosts of other sites do not have enough "
                "memory for their VMs; stop VMs, or run 'hactl alert ack %s' to evacuate as many as fit",
                site, node);
        return g_strdup_printf(
            "several hosts raised hardware alerts within %d minutes, which suggests a common cause (power, cooling, a "
            "switch, monitoring); investigate, then run 'hactl alert ack %s' to allow the evacuation",
            HA_EVACUATE_COMMON_S / 60, node);
    case HA_HOLD_TURN:
        return g_strdup_printf("at most %u of %u hosts can be evacuated at a time for failing hardware",
            ha_evacuate_at_once(core->view->config), core->view->config->nodes->len);
    case HA_HOLD_FENCING:
        if (!ha_fence_permits(core->view->config, &why))
            return why;
        break;
    case HA_HOLD_NONE:
        break;
    }
    return g_strdup("the evacuation is about to start");
}

/* ---- what is said of it ---- */

static void say(HaCore *core, GPtrArray *effects, HaNoteKind kind, const char *node, char *text)
{
    HaNote *note = ha_note_new(kind);
    note->node = g_strdup(node);
    note->text = text;
    note->alert = kind == HA_NOTE_GRADE ? NULL : ha_hardware_cause(core->view, node);
    ha_speak(core, effects, note);
}

/* A change of the grade ends what was said about an earlier evacuation. */
static HaNoteKind last_said(const HaCore *core, const char *node)
{
    const HaNote *last = ha_memory_last_of_node(core->memory, node, HA_NOTE_GRADE, HA_NOTE_EVACUATION_HELD);
    return last ? last->kind : HA_NOTE_GRADE;
}

/* The host died before its evacuation ended. Its VMs were restarted, which the failover reports. */
static gboolean was_lost(const HaCore *core, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(core->view->config, node);
    const HaNote *last = ha_memory_last_of_node(core->memory, node, HA_NOTE_GRADE, HA_NOTE_EVACUATION_HELD);
    const HaNote *lost = ha_memory_last_of_node(core->memory, node, HA_NOTE_NODE_FENCED, HA_NOTE_NODE_FENCED);
    return known->state == HA_NODE_UNCLEAN || (last && lost && lost->id > last->id);
}

/* VMs whose group keeps them on @node, or that hactl does not manage. Returns: (transfer full) NULL if none. */
static char *exempt_text(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; report && i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        const HaConfigVm *known = ha_config_find_vm(view->config, vm->name);
        if (vm->state != HA_VM_ABSENT && vm->state != HA_VM_INCOMING &&
            (!known || !ha_plan_leaves(view, known, ha_config_find_node(view->config, node))))
            g_ptr_array_add(names, vm->name);
    }
    g_autofree char *list = ha_note_join(names);
    gboolean uplinks = ha_node_wish(ha_config_find_node(view->config, node))->uplinks;
    return names->len ? g_strdup_printf(
                            "%s (%skept by group settings, or not managed)", list, uplinks ? "on other networks, " : "")
                      : NULL;
}

void ha_evacuate_end(HaCore *core, const char *node, const char *stays, GPtrArray *effects)
{
    HaNoteKind last = last_said(core, node);
    gboolean online = ha_config_find_node(core->view->config, node)->state == HA_NODE_ONLINE;
    if (!*stays && (last == HA_NOTE_EVACUATION_BEGUN || last == HA_NOTE_EVACUATION_PARTIAL) && !was_lost(core, node))
        say(core, effects, HA_NOTE_EVACUATION_DONE, node, exempt_text(core->view, node));
    else if (*stays && online && last != HA_NOTE_EVACUATION_PARTIAL)
        say(core, effects, HA_NOTE_EVACUATION_PARTIAL, node, g_strdup(stays));
}

static void watch_grade(HaCore *core, const HaConfigNode *node, Hardware *mark, GPtrArray *effects)
{
    if (mark->seen && effects && mark->grade != node->grade)
        say(core, effects, HA_NOTE_GRADE, node->node,
            g_strdup_printf("%s -> %s", ha_health_grade_name(mark->grade), ha_health_grade_name(node->grade)));
    mark->grade = node->grade;
    mark->seen = TRUE;
}

/* The move of a VM that has left can still name @node, until Pacemaker has the VM on the target. */
static gboolean has_vm_to_move(const HaCore *core, const HaConfigNode *node)
{
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (ha_view_is_on(core->view, vm, node->node) && may_leave(core, vm, node, FALSE))
            return TRUE;
    }
    return FALSE;
}

/* Nobody led when the host began to fail, or a VM has come to it since. Without this event there would be no end
 * either. */
static gboolean begins_unsaid(const HaCore *core, const HaConfigNode *node)
{
    if (!ha_node_wish(node)->hardware || ha_node_wish(node)->hold != HA_HOLD_NONE || node->state != HA_NODE_ONLINE)
        return FALSE;
    HaNoteKind last = last_said(core, node->node);
    if (last == HA_NOTE_EVACUATION_DONE)
        return has_vm_to_move(core, node);
    return last != HA_NOTE_EVACUATION_BEGUN && last != HA_NOTE_EVACUATION_PARTIAL && ha_evacuate_has_work(core, node);
}

static void watch_wish(HaCore *core, const HaConfigNode *node, Hardware *mark, GPtrArray *effects)
{
    HaHold hold = ha_node_wish(node)->hold;
    gboolean news = ha_node_wish(node)->hardware && (!mark->failing || mark->hold != hold);
    if (effects && (news ? ha_evacuate_has_work(core, node) || makes_room(core, node) : begins_unsaid(core, node))) {
        if (hold == HA_HOLD_NONE)
            say(core, effects, HA_NOTE_EVACUATION_BEGUN, node->node,
                node->imposed.site
                    ? g_strdup_printf(
                          "to another site, because all hosts of site %s raised hardware alerts", node->site)
                    : NULL);
        else
            say(core, effects, HA_NOTE_EVACUATION_HELD, node->node, ha_evacuate_hold_text(core, node->node, hold));
    }
    mark->failing = ha_node_wish(node)->hardware;
    mark->hold = hold;
}

/* ---- the whole ---- */

static void wake_at_next_end(HaCore *core, const HaConfigNode *node, gint64 decay_s)
{
    for (guint i = 0; i < node->alerts->len; i++) {
        const HaAlert *alert = node->alerts->pdata[i];
        gint64 end_s = ha_alert_end_s(alert, decay_s);
        if (alert->muted_until_s > core->view->now_s)
            wake_at_unix(core, alert->muted_until_s);
        if (end_s != G_MAXINT64 && end_s > core->view->now_s)
            wake_at_unix(core, end_s);
    }
}

/* Its sensors warn, and that is not in the CIB yet, where nothing is written while VMs move: it is no reason to move
 * any, but one not to. */
static gboolean told_by(const HaCore *core, HaConfigNode *node, const GPtrArray *gradings, gint64 decay_s, Failing *one)
{
    const HaReport *report = ha_view_report(core->view, node->node);
    if (!report || !report->alerts->len)
        return FALSE;
    g_autoptr(GPtrArray) alerts = ha_alerts_fold(node->alerts, report, core->view->now_s, decay_s);
    if (!failing_of(core->view, node, alerts, gradings, decay_s, one))
        return FALSE;
    one->clock = NULL;
    one->warned_ms = core->view->now_ms;
    one->is_now = one->failing_s <= core->view->now_s;
    return TRUE;
}

/* Its grade, and the wish that follows. */
static void grade_node(HaCore *core, HaConfigNode *node, const GPtrArray *gradings, gint64 decay_s, GArray *failing)
{
    gint64 now_s = core->view->now_s;
    Failing one;
    node->grade = ha_grading_worst(gradings, node->alerts, now_s, decay_s);
    wake_at_next_end(core, node, decay_s);
    if (failing_of(core->view, node, node->alerts, gradings, decay_s, &one)) {
        one.warned_ms = warned_ms(core, &one);
        one.is_now = node->grade == HA_GRADE_FAILING;
        if (one.is_now)
            impose(&one);
        else
            wake_at_unix(core, one.failing_s);
    } else if (!told_by(core, node, gradings, decay_s, &one)) {
        return;
    }
    g_array_append_val(failing, one);
}

/* A host that is only degraded fails with its site. It takes a turn like the others, but is nobody's companion. */
static void fail_with_site(HaConfigNode *node, gint64 since_s, GArray *failing)
{
    Failing one = {.node = node, .since_s = since_s, .acked = TRUE};
    node->grade = HA_GRADE_FAILING;
    impose(&one);
    for (guint i = 0; i < failing->len; i++)
        if (g_array_index(failing, Failing, i).node == node)
            return;
    g_array_append_val(failing, one);
}

static void leave_site(HaCore *core, const char *site, GArray *failing)
{
    const HaView *view = core->view;
    if (!ha_site_leave_warns(view, site))
        return;
    HaLimits limits = ha_core_limits(core);
    if (!ha_site_leave_has_room(view, &limits))
        return;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        HaConfigNode *node = view->config->nodes->pdata[i];
        gint64 since_s = g_strcmp0(node->site, site) == 0 ? ha_site_leave_since_s(view, node) : 0;
        if (since_s && node->grade != HA_GRADE_FAILING)
            fail_with_site(node, since_s, failing);
        if (since_s && node->imposed.hardware)
            node->imposed.site = TRUE;
    }
}

/* Each alert that makes a host failing is a new reason to leave it, also if it is being drained already. */
static void renew_attempts(HaCore *core, const HaConfigNode *node, const GPtrArray *gradings, gint64 decay_s)
{
    Hardware *mark = ha_recall_of(core->recall, &HARDWARE, node->node);
    if (node->grade != HA_GRADE_FAILING)
        return;
    if (mark->seen && mark->grade != HA_GRADE_FAILING) /* also by an unmute, a new grading, or with its site */
        mark->failed_s = core->view->now_s;
    ha_memory_forget_before(core->memory, core->view, node->node, mark->failed_s);
    for (guint i = 0; i < node->alerts->len; i++) {
        const HaAlert *alert = node->alerts->pdata[i];
        if (ha_alert_counts(alert, core->view->now_s, decay_s))
            ha_memory_forget_before(core->memory, core->view, node->node, ha_grading_failing_s(gradings, alert));
    }
}

/* Every node's grade, and the wishes that follow. @effects: nullable, the leader also speaks. */
static void ha_evacuate_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!config)
        return;
    gint64 decay_s = ha_evacuate_decay_s(config);
    g_autoptr(GPtrArray) gradings = ha_gradings_read(config);
    g_autoptr(GArray) failing = g_array_new(FALSE, FALSE, sizeof(Failing));
    for (guint i = 0; i < config->nodes->len; i++)
        grade_node(core, config->nodes->pdata[i], gradings, decay_s, failing);
    g_autoptr(GPtrArray) sites = ha_sites(config);
    for (guint i = 0; i < sites->len; i++)
        leave_site(core, sites->pdata[i], failing);
    for (guint i = 0; i < config->nodes->len; i++)
        renew_attempts(core, config->nodes->pdata[i], gradings, decay_s);
    g_array_sort(failing, by_since);
    hand_out_turns(core, failing);
    for (guint i = 0; i < config->nodes->len; i++) {
        HaConfigNode *node = config->nodes->pdata[i];
        Hardware *mark = ha_recall_of(core->recall, &HARDWARE, node->node);
        watch_grade(core, node, mark, effects);
        watch_wish(core, node, mark, effects);
    }
}

/* ---- the dry run of an alert ---- */

/* The same judgement as hold_of, with @raised in place of its host's alerts. */
static HaHold supposed_hold(const HaCore *core, const Failing *raised, const GPtrArray *gradings, gint64 decay_s)
{
    const HaView *view = core->view;
    g_autoptr(GArray) failing = g_array_new(FALSE, FALSE, sizeof(Failing));
    for (guint i = 0; i < view->config->nodes->len; i++) {
        HaConfigNode *node = view->config->nodes->pdata[i];
        Failing one = *raised;
        if (node != raised->node && !failing_of(view, node, node->alerts, gradings, decay_s, &one))
            continue;
        one.warned_ms = view->now_ms - (view->now_s - one.since_s) * 1000;
        one.is_now = one.failing_s <= view->now_s;
        g_array_append_val(failing, one);
    }
    Failing one = *raised;
    one.warned_ms = view->now_ms - (view->now_s - one.since_s) * 1000;
    return hold_of(core, failing, &one);
}

static HaPlan *plan_failing(const HaCore *core, const char *node)
{
    g_autoptr(HaSuppose) suppose = ha_suppose_new(core->view);
    ha_suppose_fail(suppose, node);
    const HaView *view = ha_suppose_view(suppose);
    HaLimits limits = ha_core_limits(core);
    limits.moves_per_wave =
        MAX(limits.moves_per_wave, ha_core_moves_from(core, ha_config_find_node(view->config, node)));
    return ha_plan_drain_on(view, &limits, node, NULL, ha_memory_tried(core->memory), NULL);
}

HaPlan *ha_core_plan_evacuate(const HaCore *core, const char *node, const HaAlert *alert)
{
    const HaView *view = core->view;
    HaConfigNode *known = (HaConfigNode *)ha_config_find_node(view->config, node);
    gint64 decay_s = ha_evacuate_decay_s(view->config);
    g_autoptr(GPtrArray) gradings = ha_gradings_read(view->config);
    g_autoptr(GPtrArray) alerts = ha_alerts_fold(known->alerts, NULL, view->now_s, decay_s);
    ha_alerts_put(alerts, ha_alert_copy(alert), view->now_s);
    Failing raised;
    if (!failing_of(view, known, alerts, gradings, decay_s, &raised)) {
        HaPlan *none = ha_plan_new(node);
        none->why =
            g_strdup_printf("With this alert the hardware of %s would be graded %s, so it would not be evacuated.",
                node, ha_health_grade_name(ha_grading_worst(gradings, alerts, view->now_s, decay_s)));
        return none;
    }
    HaPlan *plan = plan_failing(core, node);
    HaHold hold = known->wish.kind == HA_WISH_DRAIN ? HA_HOLD_NONE : supposed_hold(core, &raised, gradings, decay_s);
    if (hold != HA_HOLD_NONE) {
        g_autofree char *text = ha_evacuate_hold_text(core, node, hold);
        g_free(plan->why);
        plan->why = g_strdup_printf("These migrations would not start by themselves: %s.", text);
    }
    return plan;
}

const HaRule ha_rule_evacuate = {.wish = ha_evacuate_watch};
