/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_storage_lost.h"

#include <string.h>

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_plan_setback.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/rules/ha_stray.h"
#include "agent/core/storage/ha_hang.h"

#define LOOK_MS 5000         /* where no host can take it */
#define CONFIRM_MS 1000      /* for the target's next probe */
#define PROBES_MS 10000      /* hosts of earlier versions have probed every pool again by then */
#define GIVES_UP_MS 15000    /* from the end of a hang to the disk error that it has become */
#define STUCK_MOVE_MS 3000   /* for a cancelled migration to end */
#define FENCE_AGAIN_MS 60000 /* a fencing that failed is asked for again */
#define BY "hactl"

typedef struct {
    char *name;
    gint64 stuck_since_ms; /* it stands still, and its host does not reach its storage; 0 not */
    gint64 stuck_next_ms;  /* not before */
    gboolean stuck_said;   /* what becomes of it */
    gint64 hung_since_ms;  /* its host says that it hangs; 0 not */
    gint64 hung_last_ms;   /* when that was last seen; 0 never */
    gint64 good_ms;        /* the pool's last good answer on that host; may be below 0 */
    gint64 nowhere_ms;     /* when it was last seen that no host reaches the pool; 0 never */
    gboolean pinned;       /* it was sent elsewhere for this hang */
} Stuck;
static const HaRecallKind STUCK = {HA_RECALL_VMS, sizeof(Stuck), NULL};

typedef struct {
    char *name;
    gint64 until_ms; /* live moves give way to a hung VM */
} Urgent;
static const HaRecallKind URGENT = {HA_RECALL_CLUSTER, sizeof(Urgent), NULL};

/* ---- what is lost ---- */

/* Returns: borrowed, NULL: @node says of no storage of @vm that it is out of reach. */
static const HaReportStorage *lost_on(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaReport *report = node ? ha_view_report(view, node) : NULL;
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    for (guint i = 0; report && needs && i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        const HaReportStorage *storage = ha_needs_is_hosts(key) ? NULL : ha_report_find_storage(report, key);
        if (storage && !storage->ok)
            return storage;
    }
    return NULL;
}

/* A host that booted during the outage has an empty mount point, and no other host's answer shows that it is foreign.
 */
static gboolean is_unmounted(const HaReportStorage *storage)
{
    return storage->total_bytes && !storage->shared;
}

static gboolean reached_anywhere(const HaView *view, const char *key)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *report = node->state == HA_NODE_ONLINE ? ha_view_report(view, node->node) : NULL;
        const HaReportStorage *storage = report ? ha_report_find_storage(report, key) : NULL;
        if (storage && !ha_report_storage_problem(storage) && !is_unmounted(storage))
            return TRUE;
    }
    return FALSE;
}

/* The pool that counts: the one on which @vm hangs, else any that is lost. */
static const HaReportStorage *culprit(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaReportStorage *hung = ha_hang_pool(view, vm->name, node);
    return hung ? hung : lost_on(view, vm, node);
}

/* In view time. @pool: of @node's report, with an age. */
static gint64 good_at_ms(const HaView *view, const char *node, const HaReportStorage *pool)
{
    return ha_view_last_report(view, node)->at_ms - pool->good_age_ms;
}

/* ---- since when ---- */

static void watch_errors(HaCore *core, const HaReport *report)
{
    gint64 now_ms = core->view->now_ms;
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *said = report->vms->pdata[i];
        const HaConfigVm *vm = said->state == HA_VM_IO_ERROR ? ha_config_find_vm(core->view->config, said->name) : NULL;
        if (!vm || !lost_on(core->view, vm, report->node))
            continue;
        Stuck *mark = ha_recall_of(core->recall, &STUCK, vm->name);
        gboolean hung_before = mark->hung_last_ms && now_ms - mark->hung_last_ms <= GIVES_UP_MS;
        if (!mark->stuck_since_ms)
            mark->stuck_since_ms = hung_before ? MAX(mark->good_ms, 1) : now_ms;
    }
}

static void watch_hangs(HaCore *core, const HaReport *report)
{
    const HaView *view = core->view;
    guint first = 0, n = ha_facts_of(report->facts, HA_HANG, &first);
    for (guint i = first; i < first + n; i++) {
        const HaConfigVm *vm = ha_config_find_vm(view->config, ((const HaFact *)report->facts->pdata[i])->subject);
        const HaReportStorage *pool = vm ? ha_hang_pool(view, vm->name, report->node) : NULL;
        if (!pool || !ha_view_is_on(view, vm, report->node))
            continue;
        Stuck *mark = ha_recall_of(core->recall, &STUCK, vm->name);
        if (!mark->hung_since_ms)
            mark->hung_since_ms = view->now_ms;
        mark->hung_last_ms = view->now_ms;
        mark->good_ms = good_at_ms(view, report->node, pool);
    }
}

static gboolean has_lost_any(const HaReport *report)
{
    for (guint i = 0; i < report->storage->len; i++)
        if (!((const HaReportStorage *)report->storage->pdata[i])->ok)
            return TRUE;
    return FALSE;
}

/* A VM that is idle while the server is down for all may begin to hang later, while its host is still reconnecting. */
static void watch_outage(HaCore *core, const HaReport *report)
{
    guint n = has_lost_any(report) ? report->vms->len : 0;
    for (guint i = 0; i < n; i++) {
        const HaConfigVm *vm = ha_config_find_vm(core->view->config, ((const HaReportVm *)report->vms->pdata[i])->name);
        const HaReportStorage *lost = vm ? lost_on(core->view, vm, report->node) : NULL;
        if (lost && !reached_anywhere(core->view, lost->key))
            ((Stuck *)ha_recall_of(core->recall, &STUCK, vm->name))->nowhere_ms = core->view->now_ms;
    }
}

static void watch_host(HaCore *core, const HaReport *report)
{
    watch_outage(core, report);
    watch_errors(core, report);
    watch_hangs(core, report);
}

static gboolean is_marked(const Stuck *mark)
{
    return mark->stuck_since_ms || mark->hung_since_ms;
}

/* The agent lets a paused VM go on at each monitor, and QEMU pauses it again: what counts is its storage. */
static void forget_recovered(HaCore *core)
{
    const HaView *view = core->view;
    const GPtrArray *marks = ha_recall_all(core->recall, &STUCK);
    for (guint i = 0; i < marks->len; i++) {
        Stuck *mark = marks->pdata[i];
        const HaConfigVm *vm = is_marked(mark) || mark->hung_last_ms || mark->nowhere_ms
                                   ? ha_config_find_vm(view->config, mark->name)
                                   : NULL;
        const char *node = vm ? ha_view_where(view, mark->name).node : NULL;
        const HaReportStorage *lost = vm ? culprit(view, vm, node) : NULL;
        if (!lost)
            *mark = (Stuck){.name = mark->name};
        else if (!reached_anywhere(view, lost->key))
            mark->nowhere_ms = view->now_ms;
        if (!ha_hang_pool(view, mark->name, node))
            mark->hung_since_ms = 0;
    }
}

/* Note since when which VM stands still so. */
static void ha_storage_lost_watch(HaCore *core, GPtrArray *effects G_GNUC_UNUSED)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const HaReport *report = ha_view_report(core->view, ((const HaConfigNode *)config->nodes->pdata[i])->node);
        if (report)
            watch_host(core, report);
    }
    if (config)
        forget_recovered(core);
}

/* ---- what is done ---- */

typedef struct {
    HaCore *core;
    GPtrArray *effects;
    HaPromises *promises;
    GPtrArray *changes, *notes;
    const char *doomed; /* the host that this pass may get fenced; NULL: none yet */
} Pass;

/* Somebody wants it to run, and it can't. libvirt may hang with the VM, and say nothing of it. */
static gboolean is_stuck(const HaCore *core, const HaConfigVm *vm, const HaWhere *where, const Stuck *mark)
{
    gboolean hangs = mark->hung_since_ms && (where->state == HA_VM_RUNNING || where->state == HA_VM_MIGRATING ||
                                                where->state == HA_VM_UNKNOWN);
    return (hangs || where->state == HA_VM_IO_ERROR) && where->copies <= 1 && vm->managed && vm->wanted_running &&
           !vm->off.since_s && g_strcmp0(core->tool_vm, vm->name) != 0;
}

/* Nothing of it is under way. */
static gboolean at_rest(const HaCore *core, const HaConfigVm *vm)
{
    return !ha_config_vm_acts(vm) && !vm->pin && ha_move_state(core->view, vm) == HA_MOVE_NONE;
}

/* Only a failed recovery says anything against its target, and for a hang only one that was begun for this hang. */
static const HaAttempts *attempts_of(const HaCore *core, const Stuck *mark)
{
    const HaAttempts *attempts = ha_memory_attempts(core->memory, mark->name);
    return attempts && attempts->reason == HA_REASON_STORAGE && (!mark->hung_since_ms || mark->pinned) ? attempts
                                                                                                       : NULL;
}

/* A hang counts from the pool's last good answer. The VM's own requests must have hung for most of the delay too: a
 * probe may fail for hours while the VM works. */
static gint64 due_ms_of(const HaView *view, const HaConfigVm *vm, const Stuck *mark)
{
    gint64 delay_ms = ha_hang_delay_ms(view->config, vm), due_ms = G_MAXINT64;
    if (mark->hung_since_ms)
        due_ms = MAX(mark->good_ms, mark->hung_since_ms - HA_STORAGE_DELAY_MIN_S * (gint64)1000) + delay_ms;
    return mark->stuck_since_ms ? MIN(due_ms, mark->stuck_since_ms + delay_ms) : due_ms;
}

static gboolean has_come(HaCore *core, gint64 at_ms)
{
    if (core->view->now_ms >= at_ms)
        return TRUE;
    ha_wake_at(core, at_ms);
    return FALSE;
}

static gboolean is_due(HaCore *core, const HaConfigVm *vm, const Stuck *mark)
{
    const HaAttempts *attempts = attempts_of(core, mark);
    gint64 due_ms = MAX(due_ms_of(core->view, vm, mark), mark->stuck_next_ms);
    return has_come(core, attempts ? MAX(due_ms, attempts->retry_at_ms) : due_ms);
}

/* When the server fails for all hosts, some of them find out later than others; when it returns, likewise. */
static gboolean is_confirmed(
    const HaView *view, const HaConfigVm *vm, const Stuck *mark, const char *to, const char *key)
{
    const HaReport *report = ha_view_report(view, to);
    const HaReportStorage *pool = report ? ha_report_find_storage(report, key) : NULL;
    gint64 grace_ms = MAX(ha_hang_delay_ms(view->config, vm), mark->hung_since_ms ? HA_STORAGE_RECONNECT_MS : 0);
    if (mark->nowhere_ms && view->now_ms - mark->nowhere_ms < grace_ms)
        return FALSE;
    if (!mark->hung_since_ms)
        return TRUE;
    if (!pool || !pool->good_age_ms)
        return view->now_ms - mark->hung_since_ms >= PROBES_MS;
    return good_at_ms(view, to, pool) >= mark->hung_since_ms - HA_HANG_STALL_MS;
}

static void say_once(const Pass *pass, Stuck *mark, const char *node, char *text)
{
    g_autofree char *owned = text;
    if (mark->stuck_said)
        return;
    mark->stuck_said = TRUE;
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(mark->name);
    note->node = g_strdup(node);
    note->text = g_steal_pointer(&owned);
    ha_speak(pass->core, pass->effects, note);
}

static void look_later(const Pass *pass, Stuck *mark, gint64 pause_ms)
{
    mark->stuck_next_ms = pass->core->view->now_ms + pause_ms;
    ha_wake_at(pass->core, mark->stuck_next_ms);
}

/* Pacemaker stops it there, and starts it on @to only when that has succeeded, or the host is fenced. */
static void restart_elsewhere(const Pass *pass, const HaConfigVm *vm, const char *to, HaPlanMove *move)
{
    guint64 mem_mib = ha_view_vm_mem_mib(pass->core->view, vm->name);
    move->to = g_strdup(to);
    move->mode = HA_MOVE_RESTART;
    move->reason = HA_REASON_STORAGE;
    g_ptr_array_add(pass->changes, ha_pin_change(pass->core, vm->name, to, HA_MOVE_RESTART, HA_REASON_STORAGE, BY));
    g_ptr_array_add(pass->notes, ha_begun_note(move));
    ha_promises_add(pass->promises, to, mem_mib);
    ha_promises_move(pass->promises, vm->name, to);
}

static gboolean all_online(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++)
        if (((const HaConfigNode *)config->nodes->pdata[i])->state != HA_NODE_ONLINE)
            return FALSE;
    return TRUE;
}

static gboolean none_unclean(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++)
        if (((const HaConfigNode *)config->nodes->pdata[i])->state == HA_NODE_UNCLEAN)
            return FALSE;
    return TRUE;
}

/* One host at a time: those that are left have to keep their quorum. Says why not, and looks again later. */
static gboolean may_lose_host(Pass *pass, const char *node, const char *key, Stuck *mark)
{
    const HaView *view = pass->core->view;
    HaFenceGap gap = ha_fence_gap_of(view->config, node);
    const char *why = gap != HA_FENCE_GAP_NONE      ? ha_fence_gap_text(gap)
                      : !ha_votes_spare(view, node) ? "the other hosts would lose quorum"
                                                    : NULL;
    if (why)
        say_once(pass, mark, node,
            g_strdup_printf("%s cannot access storage %s and cannot be fenced: %s; the VM is waiting for its storage",
                node, key, why));
    if (why || !none_unclean(view->config) || pass->core->tool_effect ||
        (pass->doomed && strcmp(pass->doomed, node) != 0)) {
        look_later(pass, mark, why ? LOOK_MS : CONFIRM_MS);
        return FALSE;
    }
    pass->doomed = node;
    return TRUE;
}

/* The host's other VMs end with it: none of them asks for a second fencing, and no stop is begun there. */
static void fence_host(Pass *pass, const HaConfigVm *vm, const char *node, const char *key, Stuck *mark)
{
    HaCore *core = pass->core;
    const GPtrArray *marks = ha_recall_all(core->recall, &STUCK);
    if (!may_lose_host(pass, node, key, mark))
        return;
    if (pass->changes->len) {
        look_later(pass, mark, LOOK_MS);
        return;
    }
    ha_tool_run(core, pass->effects, HA_EFFECT_FENCE, vm->name, node);
    mark->stuck_said = FALSE;
    say_once(pass, mark, node, g_strdup_printf("%s cannot access storage %s and is being fenced", node, key));
    for (guint i = 0; i < marks->len; i++) {
        Stuck *other = marks->pdata[i];
        if (is_marked(other) && g_strcmp0(ha_view_where(core->view, other->name).node, node) == 0)
            look_later(pass, other, FENCE_AGAIN_MS);
    }
}

static void say_why_not(
    const Pass *pass, Stuck *mark, const char *node, const HaReportStorage *lost, const GPtrArray *candidates)
{
    g_autofree char *refused = ha_candidates_refused(candidates);
    if (!reached_anywhere(pass->core->view, lost->key))
        say_once(
            pass, mark, node, g_strdup_printf("no host can access storage %s: the VM is waiting for it", lost->key));
    else
        say_once(pass, mark, node,
            g_strdup_printf(
                "%s cannot access storage %s, and no other host can run the VM: %s", node, lost->key, refused));
    look_later(pass, mark, LOOK_MS);
}

static HaOnStorageLoss policy_of(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    return group ? group->on_storage_loss : HA_STORAGE_RESTART;
}

/* Returns: borrowed: where @vm is to run instead; NULL: it stays for now, and it was said why. Sets move->candidates.
 */
static const char *choose_target(
    const Pass *pass, const HaConfigVm *vm, const char *node, Stuck *mark, HaPlanMove *move)
{
    const HaView *view = pass->core->view;
    const HaReportStorage *lost = culprit(view, vm, node);
    GHashTable *tried = attempts_of(pass->core, mark) ? ha_memory_tried(pass->core->memory) : NULL;
    const char *to = ha_plan_setback_pick(view, move, pass->promises, tried);

    if (!to || !reached_anywhere(view, lost->key))
        say_why_not(pass, mark, node, lost, move->candidates);
    else if (policy_of(view, vm) == HA_STORAGE_WAIT)
        say_once(pass, mark, node,
            g_strdup_printf(
                "%s cannot access storage %s: the VM is waiting for it (its group has on_storage_loss=wait)", node,
                lost->key));
    else if (!is_confirmed(view, vm, mark, to, lost->key))
        look_later(pass, mark, CONFIRM_MS);
    else
        return to;
    return NULL;
}

static void recover(Pass *pass, const HaConfigVm *vm, const char *node, Stuck *mark)
{
    const HaView *view = pass->core->view;
    const char *key = culprit(view, vm, node)->key;
    gboolean stop_fences = mark->hung_since_ms && ha_hang_outlives_qemu(key);
    HaPlanMove *move = ha_plan_move_new(vm->name, node);
    const char *to = choose_target(pass, vm, node, mark, move);

    if (to && policy_of(view, vm) == HA_STORAGE_FENCE) {
        if (all_online(view->config))
            fence_host(pass, vm, node, key, mark);
        else
            look_later(pass, mark, LOOK_MS);
    } else if (to && (!stop_fences || may_lose_host(pass, node, key, mark))) {
        g_autofree char *choice = ha_candidates_choice(move->candidates, to, NULL);
        move->detail = g_strdup_printf("%s cannot access %s, and %s is %s", node, key, to, choice);
        mark->pinned = TRUE;
        restart_elsewhere(pass, vm, to, move);
    }
    ha_plan_move_free(move);
}

/* A migration whose QEMU waits for the disks can't be cancelled, and Pacemaker stops nothing while it is in flight. */
static void clear_the_way(Pass *pass, const HaConfigVm *vm, const char *node, Stuck *mark)
{
    HaCore *core = pass->core;
    HaPlanMove *move = ha_plan_move_new(vm->name, node);
    const char *to = choose_target(pass, vm, node, mark, move);
    Urgent *urgent = ha_recall_own(core->recall, &URGENT);

    if (to && at_rest(core, vm)) {
        urgent->until_ms = core->view->now_ms + LOOK_MS;
        ha_wake_at(core, core->view->now_ms + CONFIRM_MS);
    } else if (to && has_come(core, mark->hung_since_ms + STUCK_MOVE_MS)) {
        fence_host(pass, vm, node, culprit(core->view, vm, node)->key, mark);
    }
    ha_plan_move_free(move);
}

static gboolean is_ready(const HaCore *core, const HaConfigVm *vm, const Stuck *mark G_GNUC_UNUSED)
{
    return at_rest(core, vm) && !ha_stray_missing(core->view, vm); /* else Pacemaker would stop it on the wrong host */
}

/* Its own live move, or the cleanup after that, is stuck; or other moves are in flight. */
static gboolean is_held_up(const HaCore *core, const HaConfigVm *vm, const Stuck *mark)
{
    if (!mark->hung_since_ms)
        return FALSE;
    if (at_rest(core, vm))
        return core->in_flight;
    return ha_move_state(core->view, vm) != HA_MOVE_NONE && (!vm->pin || vm->pin_mode == HA_MOVE_LIVE);
}

/* @act on each VM whose time is over and of which @applies holds. Starts at most one write, or one fencing. */
static void each_due(HaCore *core, GPtrArray *effects,
    gboolean (*applies)(const HaCore *core, const HaConfigVm *vm, const Stuck *mark),
    void (*act)(Pass *pass, const HaConfigVm *vm, const char *node, Stuck *mark))
{
    g_autoptr(HaPromises) promises = NULL;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    Pass pass = {.core = core, .effects = effects, .changes = changes, .notes = notes};

    const GPtrArray *marks = ha_recall_all(core->recall, &STUCK);
    for (guint i = 0; i < marks->len; i++) {
        Stuck *mark = marks->pdata[i];
        const HaConfigVm *vm = is_marked(mark) ? ha_config_find_vm(core->view->config, mark->name) : NULL;
        if (!vm || !is_due(core, vm, mark))
            continue;
        HaWhere where = ha_view_where(core->view, vm->name);
        if (!is_stuck(core, vm, &where, mark) || !applies(core, vm, mark))
            continue;
        if (!promises) {
            pass.promises = promises = ha_promises_new();
            ha_promises_obey(promises, core->view);
            ha_promises_start(promises, TRUE);
        }
        act(&pass, vm, where.node, mark);
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, g_steal_pointer(&notes), 0, NULL);
}

/* Only when no move is in flight and a write is possible. */
static void ha_storage_lost_reconcile(HaCore *core, GPtrArray *effects)
{
    each_due(core, effects, is_ready, recover);
}

/* A restart that is under way may have its host fenced: that is waited for. */
static void ha_storage_hung_reconcile(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *marks = ha_recall_all(core->recall, &STUCK);
    for (guint i = 0; i < marks->len; i++) {
        const Stuck *mark = marks->pdata[i];
        const HaConfigVm *vm = mark->hung_since_ms ? ha_config_find_vm(core->view->config, mark->name) : NULL;
        if (vm && vm->pin && vm->pin_reason == HA_REASON_STORAGE)
            return;
    }
    each_due(core, effects, is_held_up, clear_the_way);
}

const char *ha_storage_lost_ends_move(HaCore *core, const HaConfigVm *vm)
{
    const HaView *view = core->view;
    const Urgent *urgent = ha_recall_own(core->recall, &URGENT);
    if (!ha_recovery_first_may_end(view, vm))
        return NULL;
    if (ha_hang_pool(view, vm->name, ha_move_source(view, vm)))
        return "the VM's disk I/O is hanging";
    const HaReportStorage *there = lost_on(view, vm, vm->pin);
    if (there && ha_hang_probe_hangs(there))
        return "the VM's storage is not responding on the target host";
    if (ha_move_is_marked(vm))
        return NULL;
    return view->now_ms < urgent->until_ms ? "recovering a VM whose storage is hanging takes priority" : NULL;
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    return is_marked(ha_recall_of(core->recall, &STUCK, vm->name));
}

const HaRule ha_rule_storage_lost = {
    .observe = ha_storage_lost_watch, .act = ha_storage_lost_reconcile, .wants = wants};
const HaRule ha_rule_storage_hung = {.act = ha_storage_hung_reconcile};
