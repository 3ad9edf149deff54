/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Wishes on nodes: what each still lacks, and how it ends (docs/internals/states.md, rules R7 and R8). The moves of all of them
 * go into one wave (ha_wave.h). */
#include "agent/core/rules/ha_drain.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_drain_work.h"
#include "agent/core/plan/ha_suppose.h"
#include "agent/core/rules/ha_drain_targets.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/rules/ha_return_home.h"
#include "agent/core/rules/ha_host_leaves.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_plan_repair.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/rules/ha_wave.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/rules/ha_rule.h"

typedef struct {
    char *node;
    gint64 partial_since_ms; /* nothing more can move, since; 0 not */
    gint64 restart_until_ms; /* the end of its evacuation waits for a crashed VM until then; 0 it does not */
    gint64 wish_since_s;     /* the wish that this is about */
} Drain;
static const HaRecallKind DRAINS = {HA_RECALL_NODES, sizeof(Drain), NULL};

/* ---- ends ---- */

static gboolean nothing_active(const HaCore *core, const char *node)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        const HaConfigPlace *place = ha_sorted_find(vm->places, node);
        if (vm->managed && g_strcmp0(ha_stray_missing(core->view, vm), node) == 0)
            return FALSE;
        if (g_strcmp0(ha_view_where(core->view, vm->name).incoming, node) == 0 || g_strcmp0(vm->mark.to, node) == 0)
            return FALSE;
        if (place && (place->active || place->pending == HA_OP_START || place->pending == HA_OP_MIGRATE_FROM))
            return FALSE;
    }
    return TRUE;
}

/* A VM has left, and its pin has not gone yet: it goes when the scheduler says that nothing would move, if need be not
 * before the standby. */
static gboolean pins_left(const HaCore *core, const char *node)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        const HaNote *begun = ha_memory_begun(core->memory, vm->name);
        gboolean empties = vm->pin_reason == HA_REASON_DRAIN || g_strcmp0(vm->pin_by, HA_REPAIR_BY) == 0;
        if (vm->pin && empties && begun && g_strcmp0(begun->from, node) == 0)
            return TRUE;
    }
    return FALSE;
}

static HaNote *end_note(HaNoteKind kind, const char *node, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->node = g_strdup(node);
    note->text = text && *text ? g_strdup(text) : NULL;
    return note;
}

static gboolean last_said(const HaCore *core, const char *node, HaNoteKind kind)
{
    const HaNote *note = ha_memory_last_of_node(core->memory, node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    return note && note->kind == kind;
}

/* @note: (transfer full), nullable. */
static void write_list(HaCore *core, GPtrArray *effects, GPtrArray *changes, HaNote *note)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    if (note)
        g_ptr_array_add(notes, note);
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

static void write_standby(HaCore *core, GPtrArray *effects, const char *node, HaNote *note)
{
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_SET, NULL, node, NULL));
    write_list(core, effects, changes, note);
}

/* Has "nothing more can move" held for @patience_ms? */
static gboolean held_for(HaCore *core, Drain *mark, gint64 patience_ms)
{
    if (!mark->partial_since_ms)
        mark->partial_since_ms = core->view->now_ms;
    if (core->view->now_ms - mark->partial_since_ms >= patience_ms)
        return TRUE;
    ha_wake_at(core, mark->partial_since_ms + patience_ms);
    return FALSE;
}

static gboolean is_named(const HaNote *note, const char *vm)
{
    return note->staying && g_ptr_array_find_with_equal_func(note->staying, vm, g_str_equal, NULL);
}

static HaNote *partial_note(const char *node, const HaDrainWork *wish)
{
    HaNote *note = end_note(HA_NOTE_DRAIN_PARTIAL, node, wish->stays->str);
    note->staying = g_ptr_array_ref(wish->staying);
    return note;
}

/* Was the end of this drain told, with every VM that stays? One that was recovered onto the node since then is news. */
static gboolean partial_said(const HaCore *core, const char *node, const HaPlan *plan)
{
    if (!last_said(core, node, HA_NOTE_DRAIN_PARTIAL))
        return FALSE;
    const HaNote *note = ha_memory_last_of_node(core->memory, node, HA_NOTE_DRAIN_PARTIAL, HA_NOTE_DRAIN_PARTIAL);
    for (guint i = 0; i < plan->moves->len; i++)
        if (!is_named(note, ((const HaPlanMove *)plan->moves->pdata[i])->vm))
            return FALSE;
    for (guint i = 0; i < plan->stops->len; i++)
        if (!is_named(note, plan->stops->pdata[i]))
            return FALSE;
    return TRUE;
}

/* An admin moved one where its group forbids it ("only_on", hard), past Pacemaker. That brings it back as soon as it
 * knows, and stops it when the node that may have it is in standby. */
static gboolean comes_back_to(const HaView *view, const char *node)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!vm->managed || !vm->wanted_running || ha_rules_ban(view->config, vm, node))
            continue;
        const char *at = ha_view_where(view, vm->name).node;
        if (at && ha_rules_ban(view->config, vm, at))
            return TRUE;
    }
    return FALSE;
}

/* A VM that no host reports may have been migrated to @node with virsh. */
static gboolean may_hide_vm(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    for (guint i = 0; (!report || report->libvirt != HA_LIBVIRT_OK) && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        HaWhere where = ha_view_where(view, vm->name);
        if (vm->managed && vm->wanted_running && (!where.node || (where.leaving && !where.incoming && !vm->pin)))
            return TRUE;
    }
    return FALSE;
}

static gboolean standby_waits(const HaView *view, const char *node)
{
    return ha_view_recovering(view) || comes_back_to(view, node) || may_hide_vm(view, node);
}

/* A reboot ends the standby that the shutdown has set, and the drain sets it again. That is no news unless a VM has had
 * to leave the host since. */
static gboolean done_said(const HaCore *core, const char *node)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    const HaNote *last = ha_memory_last_of_node(core->memory, node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    if (!last || last->kind != HA_NOTE_DRAIN_DONE)
        return FALSE;
    for (guint i = notes->len; notes->pdata[--i] != last;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_MOVE_BEGUN && note->reason == HA_REASON_DRAIN && g_strcmp0(note->from, node) == 0)
            return FALSE;
    }
    return TRUE;
}

/* Its stickiness outweighs the health score, so Pacemaker restarts a crashed VM on the failing host. Between the stop
 * and the start, the fail count may not have arrived yet, or have been cleaned up: the host's report of the end covers
 * that. */
static gboolean may_restart_on(const HaView *view, const HaConfigVm *vm, const HaConfigNode *node)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node->node);
    const HaReport *report = ha_view_report(view, node->node);
    gboolean was_here = (place && (place->active || place->pending == HA_OP_START || place->failures)) ||
                        (report && ha_sorted_find(report->ends, vm->name));
    return was_here && vm->wanted_running && node->state == HA_NODE_ONLINE && !ha_view_where(view, vm->name).node &&
           ha_plan_leaves(view, vm, node);
}

/* An evacuation is not complete while a VM may boot on its host, but that start may never come. */
static gboolean awaits_restart(HaCore *core, const HaConfigNode *node, Drain *mark)
{
    const HaView *view = core->view;
    gboolean awaits = FALSE;
    for (guint i = 0; !awaits && i < view->config->vms->len; i++)
        awaits = may_restart_on(view, view->config->vms->pdata[i], node);
    if (!awaits || !mark->restart_until_ms)
        mark->restart_until_ms = awaits ? view->now_ms + HA_RECOVERY_PATIENCE_MS : 0;
    if (view->now_ms >= mark->restart_until_ms)
        return FALSE;
    ha_wake_at(core, mark->restart_until_ms);
    return TRUE;
}

static void end_drain(HaCore *core, const HaConfigNode *node, const HaDrainWork *wish, Drain *mark, GPtrArray *effects)
{
    if (wish->stays->len) {
        if (held_for(core, mark, HA_STABLE_MS) && !partial_said(core, node->node, wish->plan))
            ha_speak(core, effects, partial_note(node->node, wish));
        return;
    }
    if (!nothing_active(core, node->node)) {
        mark->partial_since_ms = 0;
        return;
    }
    if (!node->standby && standby_waits(core->view, node->node) && !held_for(core, mark, HA_RECOVERY_PATIENCE_MS))
        return;
    mark->partial_since_ms = 0;
    gboolean done = !pins_left(core, node->node) && !done_said(core, node->node);
    if (!node->standby && ha_write_ready(core))
        write_standby(core, effects, node->node, done ? end_note(HA_NOTE_DRAIN_DONE, node->node, NULL) : NULL);
    else if (node->standby && done)
        ha_speak(core, effects, end_note(HA_NOTE_DRAIN_DONE, node->node, NULL));
}

/* A node that is down, or just coming up, keeps its wish: its VMs come home when it is there. */
static gboolean can_take(const HaCore *core, const HaConfigNode *node)
{
    const HaReport *report = ha_view_report(core->view, node->node);
    return node->state == HA_NODE_ONLINE && !node->standby && report && report->libvirt == HA_LIBVIRT_OK;
}

/* Who is home, or wanted nowhere, has no way left to go; who stays away keeps its home for a second `hactl undrain
 * --return`. */
static void forget_homes_reached(const HaCore *core, const char *node, GPtrArray *changes)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        gboolean at_home = g_strcmp0(ha_view_where(core->view, vm->name).node, node) == 0;
        if (g_strcmp0(vm->home, node) == 0 && (at_home || !vm->wanted_running))
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_CLEAR, vm->name, NULL, NULL));
    }
}

/* What a shutdown would cut off: the VMs that found no other host, or whose time is over, and those of groups that stop
 * with their host. All at once and last, in the order that Pacemaker stops them in. */
static void shut_down_rest(HaCore *core, const HaConfigNode *node, HaDrainWork *wish, Drain *mark, HaWave *wave)
{
    for (guint i = 0; i < wish->plan->moves->len; i++) {
        const HaPlanMove *move = wish->plan->moves->pdata[i];
        if (ha_host_leaves_may_stop(core->view, move->vm))
            g_ptr_array_add(wish->due, move->vm);
    }
    if (wish->due->len && held_for(core, mark, HA_STABLE_MS))
        ha_wave_park(core, wave, node, wish->due);
}

/* A VM that is tied to its present host needs an admin. */
static gboolean may_return_later(const HaPlan *plan)
{
    for (guint i = 0; i < plan->moves->len; i++) {
        HaBlock block = ((const HaPlanMove *)plan->moves->pdata[i])->block;
        if (block != HA_BLOCK_HOST_DEVICE && block != HA_BLOCK_LOCAL_DISK && block != HA_BLOCK_TOGETHER)
            return TRUE;
    }
    return FALSE;
}

/* It is being restarted, so it is in no plan. */
static gboolean has_vm_down(const HaView *view, const char *node)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (g_strcmp0(vm->home, node) == 0 && vm->wanted_running && !ha_view_where(view, vm->name).node)
            return TRUE;
    }
    return FALSE;
}

/* Is a VM of @node running elsewhere, or on its way? */
static gboolean has_vm_away(const HaView *view, const char *node)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (g_strcmp0(vm->home, node) == 0 && vm->wanted_running &&
            (vm->pin || g_strcmp0(ha_view_where(view, vm->name).node, node) != 0))
            return TRUE;
    }
    return FALSE;
}

/* The rest of a return that has ended. After an evacuation, hactl-alert-return decides anew. */
static void resume_return(HaCore *core, const HaConfigNode *node, HaWave *wave, GPtrArray *effects)
{
    if (node->imposed.hardware || !has_vm_away(core->view, node->node)) {
        if (!ha_write_ready(core))
            return;
        GPtrArray *changes = ha_change_list_new();
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_CLEAR, NULL, node->node, NULL));
        if (!node->imposed.hardware)
            forget_homes_reached(core, node->node, changes);
        write_list(core, effects, changes, NULL);
    } else if (ha_node_wish(node)->resumes && can_take(core, node) && !core->queued && !wave->moves) {
        HaDrainWork wish = ha_drain_work_read(core, node);
        ha_wave_fill(core, wave, node, wish.ready);
        ha_drain_work_clear(&wish);
    }
}

/* VMs that have come home to @node in this return, and that Pacemaker takes away again. */
static void add_moving_on(const HaCore *core, const char *node, GString *stays)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    const HaNote *begun = ha_memory_last_of_node(core->memory, node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    for (guint i = notes->len; begun && i-- > 0 && notes->pdata[i] != begun;) {
        const HaNote *note = notes->pdata[i];
        g_autofree char *why = ha_note_moves_on_text(note);
        if (why && note->reason == HA_REASON_RETURN && g_strcmp0(note->to, node) == 0)
            g_string_append_printf(stays, "%s%s: %s", stays->len ? "; " : "", note->vm, why);
    }
}

/* The plan of a return only has the VMs whose host is known. */
static HaNote *return_note(const HaCore *core, const char *node, const HaDrainWork *wish)
{
    g_autoptr(GString) stays = g_string_new(wish->stays->str);
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        if (g_strcmp0(vm->home, node) == 0 && vm->wanted_running && !ha_view_where(core->view, vm->name).node)
            g_string_append_printf(stays, "%s%s: no host reports it as running", stays->len ? "; " : "", vm->name);
    }
    add_moving_on(core, node, stays);
    HaNote *note = end_note(HA_NOTE_RETURN_DONE, node, stays->str);
    note->value = ha_return_home_count_others(core, node);
    return note;
}

static void end_return(HaCore *core, const HaConfigNode *node, const HaDrainWork *wish, Drain *mark, GPtrArray *effects)
{
    if (wish->plan->moves->len && !can_take(core, node)) {
        mark->partial_since_ms = 0;
        return;
    }
    if (wish->plan->moves->len && !held_for(core, mark, HA_RETURN_PATIENCE_MS))
        return;
    if (!ha_write_ready(core))
        return;
    mark->partial_since_ms = 0;
    GPtrArray *changes = ha_change_list_new();
    g_autofree char *rest = may_return_later(wish->plan) || has_vm_down(core->view, node->node)
                                ? ha_wish_resume(core->view->now_s, node->wish.by ? node->wish.by : "admin")
                                : NULL;
    g_ptr_array_add(changes, ha_change_new(rest ? HA_CHANGE_WISH_SET : HA_CHANGE_WISH_CLEAR, NULL, node->node, rest));
    forget_homes_reached(core, node->node, changes);
    ha_return_home_forget(core->view->config, changes);
    write_list(core, effects, changes, return_note(core, node->node, wish));
}

/* An admin has set standby, and Pacemaker has failed to migrate every VM that is left. It would try for ever. */
static gboolean standby_is_stuck(const HaCore *core, const HaConfigNode *node)
{
    const HaView *view = core->view;
    guint failed = 0;
    if (!node->standby || node->state != HA_NODE_ONLINE || core->tool_effect)
        return FALSE;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!vm->managed || !ha_view_is_on(view, vm, node->node))
            continue;
        if (ha_move_state(view, vm) != HA_MOVE_REVOKED)
            return FALSE;
        failed++;
    }
    return failed > 0;
}

gboolean ha_drain_postpones_standby(const HaCore *core, const char *name)
{
    const HaConfigNode *node = name ? ha_config_find_node(core->view->config, name) : NULL;
    const HaWish *asked = node ? ha_node_wish(node) : NULL;
    return asked && asked->kind == HA_WISH_DRAIN && asked->hold == HA_HOLD_NONE && !asked->hardware && !asked->leaving &&
           standby_is_stuck(core, node);
}

static void postpone_standby(HaCore *core, const HaConfigNode *node, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_CLEAR, NULL, node->node, NULL));
    write_list(core, effects, changes, end_note(HA_NOTE_NODE_STATE, node->node, "standby -> draining"));
}

static void reconcile_wish(HaCore *core, const HaConfigNode *node, HaWave *wave, GPtrArray *effects)
{
    const HaWish *asked = ha_node_wish(node);
    Drain *mark = ha_recall_of(core->recall, &DRAINS, node->node);
    if (asked->hold != HA_HOLD_NONE || ha_queue_is_full(core, node))
        return;
    if (ha_drain_postpones_standby(core, node->node) && ha_write_ready(core)) {
        postpone_standby(core, node, effects);
        return;
    }
    HaDrainWork wish = ha_drain_work_read(core, node);
    if (asked->kind == HA_WISH_DRAIN)
        ha_drain_targets_keep(core, node, wish.plan);
    if (mark->wish_since_s != asked->since_s)
        mark->partial_since_ms = 0;
    mark->wish_since_s = asked->since_s;
    if (asked->kind == HA_WISH_RETURN && !can_take(core, node))
        g_ptr_array_set_size(wish.ready, 0);
    if (wish.ready->len || wish.waiting || wish.under_way) {
        mark->partial_since_ms = mark->restart_until_ms = 0;
        ha_wave_fill(core, wave, node, wish.ready);
    } else if (asked->leaving) {
        shut_down_rest(core, node, &wish, mark, wave);
    } else if (asked->hardware) {
        if (wish.stays->len ? held_for(core, mark, HA_STABLE_MS) : !awaits_restart(core, node, mark))
            ha_evacuate_end(core, node->node, wish.stays->str, effects);
    } else if (wish.due->len || wish.stopping) {
        mark->partial_since_ms = 0;
        ha_wave_park(core, wave, node, wish.due);
    } else if (asked->kind == HA_WISH_DRAIN) {
        end_drain(core, node, &wish, mark, effects);
    } else {
        end_return(core, node, &wish, mark, effects);
    }
    if (asked->deadline_s > core->view->now_s)
        ha_wake_at(core, core->view->now_ms + (asked->deadline_s - core->view->now_s) * 1000);
    ha_drain_work_clear(&wish);
}

/* Only when Pacemaker moves nothing and a write is possible. Starts at most one write. */
static void ha_drain_reconcile(HaCore *core, GPtrArray *effects)
{
    HaWave wave;
    ha_wave_init(core, &wave);
    for (guint i = 0; i < core->view->config->nodes->len; i++) {
        const HaConfigNode *node = core->view->config->nodes->pdata[i];
        if (ha_node_wish(node)->kind != HA_WISH_NONE)
            reconcile_wish(core, node, &wave, effects);
    }
    for (guint i = 0; i < core->view->config->nodes->len; i++) {
        const HaConfigNode *node = core->view->config->nodes->pdata[i];
        if (node->wish.resumes)
            resume_return(core, node, &wave, effects);
    }
    ha_wake_at(core, ha_memory_next_retry(core->memory, core->view->now_ms));
    ha_wave_write(core, &wave, effects);
}

/* ---- steps that share a write ---- */

void ha_drain_add_first_wave(HaCore *core, GPtrArray *changes, GPtrArray *notes, GPtrArray *effects)
{
    HaView *real = core->view;
    g_autoptr(HaSuppose) suppose = ha_suppose_new(real);
    if (g_hash_table_size(ha_memory_tried(core->memory))) /* the drain's first event makes the leader forget them */
        return;
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (ha_node_wish(ha_config_find_node(real->config, change->node))->kind != HA_WISH_NONE)
            return;
        ha_suppose_wish(suppose, change->node, change->value);
    }
    HaView supposed = *ha_suppose_view(suppose);
    HaWave wave;
    core->view = &supposed;
    ha_wave_init(core, &wave);
    for (guint i = 0; i < supposed.config->nodes->len; i++) {
        const HaConfigNode *node = supposed.config->nodes->pdata[i];
        if (node == real->config->nodes->pdata[i])
            continue;
        HaDrainWork wish = ha_drain_work_read(core, node);
        ha_drain_targets_keep(core, node, wish.plan);
        ha_wave_fill(core, &wave, node, wish.ready);
        ha_drain_work_clear(&wish);
    }
    core->view = real;
    ha_wave_hand_over(core, &wave, changes, notes, effects);
}

static gboolean lacks_only_standby(const HaCore *core, const HaConfigNode *node)
{
    const HaWish *asked = ha_node_wish(node);
    if (asked->kind != HA_WISH_DRAIN || asked->hold != HA_HOLD_NONE || asked->leaving || asked->hardware ||
        node->standby || !nothing_active(core, node->node) || standby_waits(core->view, node->node))
        return FALSE;
    HaDrainWork wish = ha_drain_work_read(core, node);
    gboolean empty = wish.plan->moves->len + wish.plan->stops->len == 0 && !wish.under_way;
    ha_drain_work_clear(&wish);
    return empty;
}

void ha_drain_add_standby(const HaCore *core, GPtrArray *changes)
{
    for (guint i = 0; i < core->view->config->nodes->len && !ha_recovery_first_of(core, NULL); i++) {
        const HaConfigNode *node = core->view->config->nodes->pdata[i];
        if (lacks_only_standby(core, node))
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_STANDBY_SET, NULL, node->node, NULL));
    }
}

/* ---- what displays ask ---- */

HaDrainState ha_core_drain(const HaCore *core, const char *node)
{
    const HaConfigNode *known = ha_config_find_node(core->view->config, node);
    const HaWish *asked = known ? ha_node_wish(known) : NULL;
    if (!known || asked->kind == HA_WISH_NONE)
        return HA_DRAIN_NONE;
    if (asked->kind == HA_WISH_RETURN)
        return HA_DRAIN_RETURNING;
    if (ha_drain_work_under_way(core, known))
        return HA_DRAIN_MOVING;
    if (asked->leaving)
        return ha_host_leaves_state(core, known);
    if (asked->hold != HA_HOLD_NONE)
        return HA_DRAIN_NONE;
    HaDrainWork wish = ha_drain_work_read(core, known);
    gboolean empty = wish.plan->moves->len + wish.plan->stops->len == 0;
    gboolean idle = !wish.ready->len && !wish.waiting && !wish.due->len && !wish.stopping;
    ha_drain_work_clear(&wish);
    if (asked->hardware)
        return empty ? HA_DRAIN_NONE : idle ? HA_DRAIN_PARTIAL : HA_DRAIN_MOVING;
    if (!empty)
        return idle && last_said(core, node, HA_NOTE_DRAIN_PARTIAL) ? HA_DRAIN_PARTIAL : HA_DRAIN_MOVING;
    return known->standby && nothing_active(core, node) && !pins_left(core, node) ? HA_DRAIN_DONE : HA_DRAIN_SETTLING;
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    const HaConfigNode *home = vm->home ? ha_config_find_node(core->view->config, vm->home) : NULL;
    const char *where = ha_view_where(core->view, vm->name).node;
    const HaConfigNode *node = where ? ha_config_find_node(core->view->config, where) : NULL;
    return ha_move_state(core->view, vm) == HA_MOVE_NONE &&
           ((node && ha_node_wish(node)->kind == HA_WISH_DRAIN) ||
               (home && home != node && ha_node_wish(home)->kind == HA_WISH_RETURN));
}

const HaRule ha_rule_drain = {.act = ha_drain_reconcile, .wants = wants};
