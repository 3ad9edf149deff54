/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_core.h"

#include <string.h>

#include "agent/core/ha_core_private.h"

#include "agent/core/entry/ha_held.h"
#include "agent/core/requests/ha_request.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_foreign_move.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/rules/ha_move_kept.h"
#include "agent/core/ha_leader.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_rulebook.h"
#include "agent/core/migration/ha_host_load.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/util/ha_sorted.h"


void ha_settings_init(HaSettings *settings)
{
    *settings = (HaSettings){.moves_per_node = 2,
        .moves_per_cluster = 4,
        .attempts = 3,
        .retry_delay_ms = 10000,
        .pause_ms = HA_OUTLOOK_PAUSE_MS};
}

/* ---- requests ---- */

gboolean ha_request_has_definition(HaRequestKind kind)
{
    return kind == HA_REQUEST_VM_ADD || kind == HA_REQUEST_VM_DEFINE || kind == HA_REQUEST_VM_RENAME;
}

/* ---- life ---- */

void ha_core_set(HaCore *core, const HaSettings *settings)
{
    core->settings = *settings;
    ha_memory_set(core->memory, settings);
}

HaCore *ha_core_new(const HaSettings *settings, const char *self, guint32 self_id)
{
    HaCore *core = g_new0(HaCore, 1);
    core->settings = *settings;
    core->view = ha_view_new(self, self_id);
    core->memory = ha_memory_new(settings);
    core->failovers = ha_failovers_new();
    core->gap = ha_gap_new();
    core->next_effect_id = 1;
    core->waiting = g_ptr_array_new_with_free_func((GDestroyNotify)ha_request_free);
    core->recall = ha_recall_new();
    core->next_deadline_ms = G_MAXINT64;
    return core;
}

void ha_core_free(HaCore *core)
{
    if (!core)
        return;
    ha_view_free(core->view);
    ha_memory_free(core->memory);
    ha_failovers_free(core->failovers);
    ha_gap_free(core->gap);
    g_ptr_array_unref(core->waiting);
    ha_recall_free(core->recall);
    g_clear_pointer(&core->write_notes, g_ptr_array_unref);
    g_free(core->write_text);
    g_free(core->write_warning);
    g_free(core->tool_vm);
    g_free(core->confirm_node);
    g_free(core->confirm_by);
    g_free(core->incumbent);
    g_free(core->followed);
    g_free(core);
}

/* ---- effects ---- */

void ha_effect_free(HaEffect *effect)
{
    if (!effect)
        return;
    if (effect->changes)
        g_ptr_array_unref(effect->changes);
    g_free(effect->vm);
    g_free(effect->node);
    ha_note_free(effect->note);
    g_free(effect->text);
    g_free(effect->warning);
    g_free(effect->order.command);
    g_free(effect);
}

/* ---- completions ---- */

static HaAnswer answer_for(HaOutcome outcome)
{
    if (outcome == HA_DONE_OK)
        return HA_ANSWER_OK;
    return outcome == HA_DONE_WOULD_MOVE ? HA_ANSWER_REFUSED : HA_ANSWER_FAILED;
}

static void write_done(HaCore *core, const HaEvent *event, GPtrArray *effects)
{
    GPtrArray *notes = g_steal_pointer(&core->write_notes);
    g_autofree char *text = g_steal_pointer(&core->write_text);
    core->write_id = 0;
    core->write_done_ms = event->outcome == HA_DONE_WOULD_MOVE ? 0 : core->view->now_ms; /* nothing was written */
    if (event->outcome == HA_DONE_WOULD_MOVE && !core->write_request) /* an admin's request holds no pins */
        ha_moves_hold(core, event->text);
    for (guint i = 0; notes && event->outcome == HA_DONE_OK && i < notes->len; i++)
        ha_speak(core, effects, ha_note_copy(notes->pdata[i]));
    g_autofree char *said =
        event->outcome == HA_DONE_OK && text ? g_strdup(text) : ha_outcome_text(event->outcome, event->text);
    g_autofree char *warning = g_steal_pointer(&core->write_warning);
    if (core->write_request && ha_held_write_done(core, event->outcome, said))
        core->write_done_ms = 0; /* no new configuration is to be expected */
    else if (core->write_request)
        ha_answer(core, effects, core->write_request, answer_for(event->outcome), "%s", said)->warning =
            event->outcome == HA_DONE_OK ? g_steal_pointer(&warning) : NULL;
    core->write_request = 0;
    if (notes)
        g_ptr_array_unref(notes);
}

/* A failure that shows after a clean-up that succeeded is a new one. A refresh leaves failures as they are. */
static void tool_done(HaCore *core, const HaEvent *event)
{
    if (event->outcome == HA_DONE_OK && core->tool_vm && core->tool_kind != HA_EFFECT_REFRESH)
        ha_moves_cleaned(core, core->tool_vm);
    ha_tool_end(core);
}

/* crm_resource waits a minute for the reply of a host that was lost after it began. The others have answered by now. */
static void give_up_tool(HaCore *core)
{
    if (core->tool_until_ms && core->view->now_ms >= core->tool_until_ms)
        ha_tool_end(core);
    else if (core->tool_until_ms)
        ha_wake_at(core, core->tool_until_ms);
}

static void effect_done(HaCore *core, const HaEvent *event, GPtrArray *effects)
{
    if (event->effect_id == core->write_id)
        write_done(core, event, effects);
    else if (event->effect_id == core->term_effect)
        ha_term_done(core, event, effects);
    else if (event->effect_id == core->tool_effect)
        tool_done(core, event);
    else if (event->effect_id == core->confirm_effect)
        ha_fence_confirm_done(core, event, effects);
}

/* ---- requests that wait ---- */

static gboolean depends_on_stop(const HaRequest *request, const HaConfigVm *vm)
{
    if (request->kind == HA_REQUEST_APPLY)
        return request->prune && request->manifest->vms->len && !ha_sorted_find(request->manifest->vms, vm->name);
    return (request->kind == HA_REQUEST_VM_REMOVE || request->kind == HA_REQUEST_VM_START) &&
           g_strcmp0(request->vm, vm->name) == 0;
}

/* 'hactl vm stop' returns when the VM is off, which can be a moment before Pacemaker knows. Returns: nullable. */
static const HaConfigVm *stop_awaited_by(const HaView *view, const HaRequest *request)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (depends_on_stop(request, vm) && ha_guest_off_unrecorded(view, vm))
            return vm;
    }
    return NULL;
}

/* A VM counts as off only while every host reports. A hactld or libvirtd that was restarted needs a moment for that. */
static gboolean lacks_report(const HaView *view, const HaRequest *request)
{
    if (request->kind != HA_REQUEST_VM_REMOVE && request->kind != HA_REQUEST_VM_RENAME)
        return FALSE;
    const HaConfigVm *vm = ha_config_find_vm(view->config, request->vm);
    return vm && !vm->wanted_running && ha_view_where(view, vm->name).state == HA_VM_UNKNOWN;
}

/* An undrain also takes away the reason for a migration that begins during its write, so it lets short ones end first. */
static gboolean awaits_pin(const HaView *view, const HaRequest *request)
{
    const HaConfigVm *vm = ha_request_row(request->kind)->places_vms ? ha_foreign_move_unpinned(view) : NULL;
    return (vm && g_strcmp0(request->vm, vm->name) != 0) ||
           (request->kind == HA_REQUEST_UNDRAIN && ha_foreign_move_is_due(view));
}

static gboolean may_wait(HaCore *core)
{
    if (!core->first_waits_ms)
        core->first_waits_ms = core->view->now_ms;
    if (core->view->now_ms >= core->first_waits_ms + HA_REQUEST_WAIT_MS)
        return FALSE;
    ha_wake_at(core, core->first_waits_ms + HA_REQUEST_WAIT_MS);
    return TRUE;
}

static void do_waiting(HaCore *core, GPtrArray *effects)
{
    ha_held_release(core, effects);
    while (core->waiting->len && ha_write_ready(core)) {
        const HaRequest *first = core->waiting->pdata[0];
        const HaConfigVm *stopping = stop_awaited_by(core->view, first);
        gboolean unknown = lacks_report(core->view, first);
        gboolean early = stopping || unknown || awaits_pin(core->view, first);
        if ((first->vm && g_strcmp0(first->vm, core->tool_vm) == 0) || (early && may_wait(core)))
            return;
        HaRequest *request = g_ptr_array_steal_index(core->waiting, 0);
        core->first_waits_ms = 0;
        if (stopping && request->kind != HA_REQUEST_VM_START) /* a start removes the marker of the stop itself */
            ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
                "%s cannot be removed yet: it is off, but Pacemaker has not finished its stop; try again when "
                "'crm_resource --wait' returns",
                stopping->name);
        else if (unknown)
            ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
                "cannot verify that %s is off, because a host is not reporting its VMs; fix the problem that 'hactl "
                "status' shows, then run the command again",
                request->vm);
        else
            ha_request_do(core, request, effects);
        ha_held_keep(core, request);
    }
}

/* They would be done when nobody expects it any more. The command asks again when Pacemaker is back. */
static void refuse_waiting(HaCore *core, GPtrArray *effects)
{
    for (guint i = 0; i < core->waiting->len; i++)
        ha_answer(core, effects, ((const HaRequest *)core->waiting->pdata[i])->id, HA_ANSWER_NO_PACEMAKER,
            "the leader, %s, cannot read the cluster configuration; start Pacemaker there and run the command again",
            core->view->self);
    g_ptr_array_set_size(core->waiting, 0);
}

static void take_request(HaCore *core, HaRequest *request, GPtrArray *effects)
{
    if (!ha_core_is_leader(core)) {
        ha_request_free(request);
    } else if (core->waiting->len >= HA_REQUESTS_WAITING_MAX) {
        ha_answer(
            core, effects, request->id, HA_ANSWER_REFUSED, "too many requests are waiting at the leader; try again shortly");
        ha_request_free(request);
    } else {
        if (!core->waiting->len)
            core->first_waits_ms = 0;
        g_ptr_array_add(core->waiting, request);
    }
}

/* ---- events ---- */

static gboolean same_members(const GPtrArray *a, const GPtrArray *b)
{
    if (a->len != b->len)
        return FALSE;
    for (guint i = 0; i < a->len; i++)
        if (((const HaMember *)a->pdata[i])->node_id != ((const HaMember *)b->pdata[i])->node_id)
            return FALSE;
    return TRUE;
}

static gboolean anybody_new(const GPtrArray *before, const GPtrArray *now)
{
    guint known = 0;
    for (guint i = 0; i < now->len; i++)
        for (guint j = 0; j < before->len; j++)
            known += ((const HaMember *)now->pdata[i])->node_id == ((const HaMember *)before->pdata[j])->node_id;
    return known < now->len;
}

static void take_members(HaCore *core, HaEvent *event)
{
    gboolean news = anybody_new(core->view->members, event->members);
    if ((event->quorate && !core->view->quorate) || news)
        core->joined_ms = event->now_ms;
    if (news && core->view->members->len && !ha_core_is_leader(core))
        core->behind = TRUE; /* the others' leader leads until they have heard this host: each request has one leader */
    if (!same_members(core->view->members, event->members))
        core->members_since_ms = event->now_ms;
    if (core->tool_effect && core->tool_kind != HA_EFFECT_FENCE && anybody_new(event->members, core->view->members))
        core->tool_until_ms = event->now_ms + HA_STABLE_MS;
    ha_host_lost_left(core, event->left_id);
    ha_host_lost_members(core, event->members);
    g_ptr_array_unref(core->view->members);
    core->view->members = g_steal_pointer(&event->members);
    core->view->quorate = event->quorate;
    ha_view_drop_absent(core->view);
}

/* What was asked while this host stood still is the other leader's to do. */
static void follow(HaCore *core, const char *leader)
{
    g_free(core->followed);
    core->followed = g_strdup(leader);
    core->behind = TRUE;
    g_ptr_array_set_size(core->waiting, 0);
}

/* Everybody hears it at the same point of the group's order. One that was sent before this host stood still does not
 * count: it was overtaken by what others did since. */
static void take_own_report(HaCore *core, const HaReport *report)
{
    if (!report->time_s || ABS(core->view->own_unix_ms / 1000 - report->time_s) * 1000 < HA_LEADER_AWAKE_MS)
        core->behind = FALSE;
}

static void look_at_pause(HaCore *core, gint64 now_ms)
{
    gint64 pause_ms = core->view->now_ms ? now_ms - core->view->now_ms : 0;
    if (pause_ms >= HA_LEADER_AWAKE_MS)
        core->view->awake_ms = now_ms;
    if (pause_ms >= HA_LEADER_SILENCE_MS)
        core->behind = TRUE;
}

static void take_note(HaCore *core, const HaNote *note)
{
    core->term_seen = MAX(core->term_seen, ha_note_term(note->id));
    if (!ha_memory_learn(core->memory, note, core->view->now_ms))
        return;
    ha_failovers_hear(core->failovers, note, core->view->now_unix_ms);
    if (note->kind == HA_NOTE_LEADER && note->node && strcmp(note->node, core->view->self) != 0)
        follow(core, note->node);
}

void ha_core_recall(HaCore *core, const GPtrArray *notes)
{
    guint first = notes->len;
    g_assert(core->view->config);
    while (first > 0) { /* ids begin anew with a cluster */
        const HaNote *note = notes->pdata[first - 1], *next = first < notes->len ? notes->pdata[first] : NULL;
        if (ha_note_term(note->id) > core->view->config->term || (next && note->id >= next->id))
            break;
        first--;
    }
    if (first < notes->len && !ha_memory_newest(core->memory))
        core->recalled_s = ((const HaNote *)notes->pdata[notes->len - 1])->time_s;
    for (guint i = first; i < notes->len; i++)
        if (ha_memory_learn(core->memory, notes->pdata[i], core->view->now_ms))
            ha_failovers_learn(core->failovers, notes->pdata[i]);
}

static void apply_event(HaCore *core, HaEvent *event, GPtrArray *effects)
{
    switch (event->kind) {
    case HA_EVENT_TICK:
        break;
    case HA_EVENT_MEMBERS:
        take_members(core, event);
        break;
    case HA_EVENT_REPORT:
        if (g_strcmp0(event->report->node, core->view->self) == 0)
            take_own_report(core, event->report);
        ha_host_load_put_report(core->view, g_steal_pointer(&event->report));
        break;
    case HA_EVENT_CONFIG:
        ha_gap_put(core->gap, g_steal_pointer(&event->config), event->returning);
        break;
    case HA_EVENT_NEEDS:
        ha_view_put_needs(core->view, g_steal_pointer(&event->needs));
        break;
    case HA_EVENT_REQUEST:
        take_request(core, g_steal_pointer(&event->request), effects);
        break;
    case HA_EVENT_DONE:
        effect_done(core, event, effects);
        break;
    case HA_EVENT_NOTE:
        take_note(core, event->note);
        g_clear_pointer(&event->note, ha_note_free);
        break;
    case HA_EVENT_NEEDS_GONE:
        ha_view_drop_needs(core->view, event->text);
        break;
    }
}

static gboolean newcomers(const HaView *view)
{
    for (guint i = 0; i < view->members->len; i++)
        if (!((const HaMember *)view->members->pdata[i])->node)
            return TRUE;
    return FALSE;
}

/* Somebody has to, also where the leader was lost as they came: then the oldest does that is known from before. */
static gboolean tells_newcomers(const HaCore *core)
{
    const char *leader = ha_core_leader(core);
    return g_strcmp0(leader ? leader : ha_leader_oldest(core->view), core->view->self) == 0;
}

/* A host may become the leader just after it joined, when the leader that was to tell it the notes is lost. It waits
 * for them before it takes a term (ha_term.c). If it reports meanwhile that it lacks some, the first member that has
 * them repeats them. @reporter: nullable; whose report has just come. */
static gboolean tells_new_leader(const HaCore *core, const char *reporter)
{
    const HaView *view = core->view;
    if (!reporter || view->now_ms - core->members_since_ms >= HA_LEADER_PATIENCE_MS ||
        g_strcmp0(reporter, ha_core_leader(core)) != 0 || ha_core_is_leader(core))
        return FALSE;
    if (view->config && g_strcmp0(view->config->term_owner, reporter) == 0)
        return FALSE; /* its own notes have overtaken its report */
    guint64 newest = ha_memory_newest(core->memory);
    const HaViewReport *of_leader = ha_view_last_report(view, reporter);
    guint64 known = of_leader ? of_leader->report->newest_note : 0;
    if (!known || known >= newest)
        return FALSE; /* 0: it knows of no move to end a second time, or is too old to say */
    for (guint i = 0; i < view->members->len; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        const HaViewReport *last = node ? ha_view_last_report(view, node) : NULL;
        if (g_strcmp0(node, view->self) == 0)
            return TRUE;
        if (last && last->report->newest_note >= newest)
            return FALSE;
    }
    return FALSE;
}

static void remember_leader(HaCore *core)
{
    char *leader = g_strdup(ha_core_leader(core));
    g_free(core->incumbent);
    core->incumbent = leader;
}

static void look_at_gap(HaCore *core, HaEventKind kind, GPtrArray *effects)
{
    HaView *view = core->view;
    gint64 blind_ms = ha_gap_look(core->gap, view);
    if (!view->config || view->awaited) {
        refuse_waiting(core, effects);
        ha_wake_at(core, ha_gap_deadline_ms(core->gap));
        return;
    }
    if (kind == HA_EVENT_CONFIG || blind_ms)
        ha_recall_forget(core->recall, view->config);
    if (blind_ms)
        ha_host_lost_catch_up(core, blind_ms);
}

void ha_core_step(HaCore *core, HaEvent *event, GPtrArray *effects)
{
    look_at_pause(core, event->now_ms);
    core->view->now_ms = event->now_ms;
    core->view->own_unix_ms = event->now_s * 1000 + event->now_part_ms;
    core->view->now_unix_ms = ha_clock_now(core->view, core->view->own_unix_ms);
    core->view->now_s = core->view->now_unix_ms / 1000;
    ha_failovers_follow_clock(core->failovers, core->view->now_unix_ms - event->now_ms);
    core->next_deadline_ms = G_MAXINT64;
    g_autofree char *reporter = event->kind == HA_EVENT_REPORT ? g_strdup(event->report->node) : NULL;
    apply_event(core, event, effects);
    if (event->kind == HA_EVENT_NEEDS) { /* they come by the thousand, and one pass of the rules does for all */
        ha_wake_at(core, event->now_ms);
        return;
    }
    give_up_tool(core);
    look_at_gap(core, event->kind, effects);
    if (core->view->config)
        ha_move_kept_find(core);
    gboolean leads = ha_term_lead(core, effects), outdated = core->view->config && core->view->awaited;
    if (!outdated)
        ha_rulebook_wish(core, leads ? effects : NULL);
    if (!outdated && core->view->config)
        ha_memory_expire(core->memory, core->view);
    if ((event->kind == HA_EVENT_MEMBERS && newcomers(core->view) && tells_newcomers(core)) ||
        tells_new_leader(core, reporter)) /* with a term or not: it is no write */
        ha_term_repeat_notes(core, effects);
    if (leads) {
        ha_say_unsaid(core, effects);
        do_waiting(core, effects);
    }
    if (!outdated)
        ha_rulebook_observe(core, leads ? effects : NULL);
    if (leads)
        ha_rulebook_act(core, effects);
    remember_leader(core);
    if (core->view->now_ms - core->members_since_ms < HA_LEADER_PATIENCE_MS)
        ha_wake_at(core, core->members_since_ms + HA_LEADER_PATIENCE_MS);
}

gint64 ha_core_next_deadline(const HaCore *core)
{
    return core->next_deadline_ms;
}

/* ---- what others ask ---- */

const HaView *ha_core_view(const HaCore *core)
{
    return core->view;
}

const GPtrArray *ha_core_notes(const HaCore *core)
{
    return ha_memory_notes(core->memory);
}

guint64 ha_core_newest_note(const HaCore *core)
{
    return ha_memory_newest(core->memory);
}

const HaFailovers *ha_core_failovers(const HaCore *core)
{
    return core->failovers;
}
