/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a core sees of a host's loss. Three signs come in any order: corosync's group is without the host, Pacemaker has
 * it unclean, Pacemaker has it offline (fenced, or an admin confirmed that it is off; then its history is gone, so that
 * its VMs must have been noted before). A host without its hactld, or one that was shut down in order, is no loss.
 * A host that its watchdog has reset can be back in the group before Pacemaker has it offline: its boot time tells that
 * from a cut that has healed.
 */
#include "agent/core/ha_core_private.h"

#include <string.h>

#include "agent/core/rules/ha_all_off.h"
#include "agent/core/rules/ha_failover_arrival.h"
#include "agent/core/rules/ha_failover_say.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/rules/ha_rule.h"

#define OLD_SUSPICION_MS 60000    /* its hactld had been away for long: that was not when the host was lost */
#define UNPLACED_PATIENCE_MS 8000 /* nothing has been started for so long, and the VM does not run */
#define FIRST_REPORT_MS 15000     /* hactld starts after Pacemaker */
#define LATE_FENCE_LOG_MS 60000   /* after that, a logged fencing may be another one */
#define SAME_BOOT_S 5             /* a boot time is calculated back from now, and clocks are set */

static const HaConfigPlace *place_at(const HaConfigVm *vm, const char *node)
{
    return ha_sorted_find(vm->places, node);
}

/* A mover has migrated it to @node, and Pacemaker may still have it on the source. */
static gboolean has_left_for(const HaView *view, const HaConfigVm *vm, const char *node)
{
    return g_strcmp0(vm->mark.to, node) == 0 && ha_mover_phase(view, vm, NULL) == HA_MARK_LEFT;
}

/* Pacemaker's history shows a VM as active on a host that it has crashed on or migrated away from. The host's report
 * knows better. */
static gboolean may_run_at(const HaView *view, const HaConfigVm *vm, const HaConfigPlace *place)
{
    const HaConfigNode *node = ha_config_find_node(view->config, place->node);
    const HaReport *report = ha_view_report(view, place->node);
    if (report && report->libvirt == HA_LIBVIRT_OK)
        return ha_view_is_on(view, vm, place->node) && ha_report_find_vm(report, vm->name);
    return node && node->state == HA_NODE_ONLINE && !place->failed_migrate_to && !place->leaving_for &&
           !place->left_for;
}

/* What is being stopped there does not run again: half a migration that its host's loss has ended, for instance. Nor
 * does what failed to start there: Pacemaker has it active until it is stopped. */
static const char *active_elsewhere(const HaView *view, const HaConfigVm *vm, const char *node)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        gboolean runs = place->active && place->pending != HA_OP_STOP && !place->start_refusal;
        gboolean stale = has_left_for(view, vm, node) && g_str_equal(place->node, vm->mark.from);
        if (runs && !stale && strcmp(place->node, node) != 0 && may_run_at(view, vm, place))
            return place->node;
    }
    return NULL;
}

/* ---- signs ---- */

/* It arrived there, and Pacemaker had no time to record it. */
static gboolean had_landed(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaViewReport *last = ha_view_last_report(view, node);
    const HaReportVm *told = last ? ha_report_find_vm(last->report, vm->name) : NULL;
    return has_left_for(view, vm, node) || (told && told->state == HA_VM_RUNNING && g_strcmp0(vm->pin, node) == 0);
}

/* Pacemaker's history of the host, as long as there is one. A start in progress may have booted the VM. */
static void note_vms(const HaView *view, HaFailover *failover)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaConfigPlace *place = place_at(vm, failover->node);
        gboolean there =
            (place && (place->active || place->pending == HA_OP_START)) || had_landed(view, vm, failover->node);
        if (there && vm->wanted_running && vm->managed)
            ha_failover_vm(failover, vm->name);
    }
}

static gboolean has_member(const GPtrArray *members, guint32 node_id)
{
    for (guint i = 0; i < members->len; i++)
        if (((const HaMember *)members->pdata[i])->node_id == node_id)
            return TRUE;
    return FALSE;
}

static gint64 unix_ms(const HaView *view, gint64 at_ms)
{
    return view->now_unix_ms - (view->now_ms - at_ms);
}

/* @report: nullable. Returns: 0: it does not tell. */
static gint64 booted_s(const HaReport *report)
{
    const HaFact *booted = report ? ha_facts_find(report->facts, HA_BOOTED, "") : NULL;
    return booted ? booted->value : 0;
}

/* Pacemaker's history is rebuilt after each election of a DC, and lacks a migration whose end it has missed.
 * @config: NULL during a gap; ha_host_lost_catch_up() then drops the VMs that are not the cluster's. */
static void note_reported_vms(const HaConfig *config, const HaReport *report, HaFailover *failover)
{
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *told = report->vms->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(config, told->name);
        gboolean there = told->state == HA_VM_RUNNING || told->state == HA_VM_MIGRATING ||
                         told->state == HA_VM_PAUSED || told->state == HA_VM_IO_ERROR;
        if (there && (!config || (vm && vm->wanted_running && vm->managed)))
            ha_failover_vm(failover, told->name);
    }
}

void ha_host_lost_members(HaCore *core, const GPtrArray *members)
{
    const HaView *view = core->view;
    const HaConfig *config = view->awaited ? NULL : view->config;
    for (guint i = 0; i < view->members->len; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        const HaViewReport *last = node ? ha_view_last_report(view, node) : NULL;
        if (!last || has_member(members, last->report->node_id) || (config && !ha_config_find_node(config, node)))
            continue;
        HaFailover *open = ha_failovers_open(core->failovers, node);
        if (open) {
            open->heard_again_ms = unix_ms(view, last->at_ms);
            open->booted_again_s = booted_s(last->report);
            continue;
        }
        HaFailover *failover =
            ha_failovers_suspect(core->failovers, node, unix_ms(view, last->at_ms), view->now_unix_ms);
        failover->booted_s = booted_s(last->report);
        note_reported_vms(config, last->report, failover);
        if (config)
            note_vms(view, failover);
    }
}

void ha_host_lost_left(HaCore *core, guint32 node_id)
{
    const HaView *view = core->view;
    for (guint i = 0; node_id && view->config && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        HaFailover *failover = node->node_id == node_id ? ha_failovers_open(core->failovers, node->node) : NULL;
        if (failover && !failover->confirmed && view->now_unix_ms - failover->declared_ms > HA_STABLE_MS)
            failover->heard_ms = failover->declared_ms = view->now_unix_ms;
    }
}

/* Shut down in order, its VMs went elsewhere or were stopped: their history says so. */
static gboolean any_vm_lost(const HaView *view, const HaFailover *failover)
{
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaConfigVm *vm = ha_config_find_vm(view->config, ((const HaFailoverVm *)failover->vms->pdata[i])->vm);
        const HaConfigPlace *place = vm ? place_at(vm, failover->node) : NULL;
        if (vm && vm->wanted_running && !active_elsewhere(view, vm, failover->node) && (!place || place->active))
            return TRUE;
    }
    return FALSE;
}

/* What left before the host was lost is not to be recovered. */
static void drop_moved_away(const HaView *view, HaFailover *failover)
{
    for (guint i = failover->vms->len; i-- > 0;) {
        const HaConfigVm *vm = ha_config_find_vm(view->config, ((const HaFailoverVm *)failover->vms->pdata[i])->vm);
        const HaConfigPlace *place = vm ? place_at(vm, failover->node) : NULL;
        if (!vm || (active_elsewhere(view, vm, failover->node) && !(place && place->active)))
            g_ptr_array_remove_index(failover->vms, i);
    }
}

/* A status section that was built anew has nothing on a host that is missing. Pacemaker is about to fence it. */
static gboolean is_unseen(const HaView *view, const HaConfigNode *node)
{
    return node->adrift && !node->heard && view->config->fencing && !has_member(view->members, node->node_id);
}

/* A member whose controller is away may be back in a moment: it is waited for. */
static gboolean unclean_for_certain(HaCore *core, const HaConfigNode *node, HaFailover *failover)
{
    const HaView *view = core->view;
    if (node->state != HA_NODE_UNCLEAN || node->unjoined) {
        failover->unclean_since_ms = 0;
        return FALSE;
    }
    if (!has_member(view->members, node->node_id))
        return TRUE;
    if (!failover->unclean_since_ms)
        failover->unclean_since_ms = view->now_ms;
    ha_wake_at(core, failover->unclean_since_ms + HA_STABLE_MS);
    return view->now_ms - failover->unclean_since_ms >= HA_STABLE_MS;
}

/* When the cut heals, Pacemaker has a host offline for an instant that runs on: its hactld is back in the group then.
 * So may be that of a fenced host that boots quickly. */
static gboolean is_off(const HaView *view, const HaConfigNode *node)
{
    return node->state == HA_NODE_OFFLINE &&
           (node->down || (!has_member(view->members, node->node_id) && !is_unseen(view, node)));
}

/* A core that has only heard of the loss from another goes by the clocks. */
static gboolean has_rebooted(const HaView *view, const HaFailover *failover)
{
    gint64 now_booted_s = booted_s(ha_view_report(view, failover->node));
    if (!now_booted_s)
        return FALSE;
    return failover->booted_s ? ABS(now_booted_s - failover->booted_s) > SAME_BOOT_S
                              : now_booted_s * 1000 > failover->heard_ms;
}

static void confirm(HaCore *core, const HaConfigNode *node, HaFailover *failover)
{
    const HaView *view = core->view;
    gboolean gone = (is_off(view, node) || is_unseen(view, node)) && any_vm_lost(view, failover);
    if (failover->confirmed || (!unclean_for_certain(core, node, failover) && !gone))
        return;
    failover->confirmed = TRUE;
    if (view->now_unix_ms - failover->declared_ms > OLD_SUSPICION_MS)
        failover->heard_ms = failover->declared_ms = view->now_unix_ms;
    drop_moved_away(view, failover);
}

/* Pacemaker may have fenced a host and recovered its VMs during a gap, so that it no longer shows any sign of the loss.
 */
void ha_host_lost_catch_up(HaCore *core, gint64 since_ms)
{
    const HaView *view = core->view;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        HaFailover *failover = ha_failovers_open(core->failovers, node->node);
        if (!failover || failover->confirmed || failover->declared_ms < unix_ms(view, since_ms) - HA_STABLE_MS)
            continue;
        for (guint j = failover->vms->len; j-- > 0;) {
            const HaConfigVm *vm = ha_config_find_vm(view->config, ((const HaFailoverVm *)failover->vms->pdata[j])->vm);
            if (!vm || !vm->wanted_running || !vm->managed)
                g_ptr_array_remove_index(failover->vms, j);
        }
        const HaViewReport *last = ha_view_parting(view, node->node);
        gboolean went = is_off(view, node) || has_rebooted(view, failover), orderly = last && last->report->leaving_s;
        failover->confirmed = ha_core_is_leader(core) && went && !orderly && failover->vms->len > 0;
    }
}

/* ---- what becomes of the VMs ---- */

/* The host has booted since it was fenced, and runs it again: those that waited for others may go there. */
static gboolean is_back(const HaView *view, const HaFailover *failover, const HaConfigVm *vm, const HaWhere *where)
{
    if (failover->rebooted && where->state != HA_VM_RUNNING)
        return FALSE; /* Pacemaker's history of the host may still be that of before the boot */
    const HaConfigNode *node = ha_config_find_node(view->config, failover->node);
    const HaConfigPlace *place = place_at(vm, failover->node);
    if (!(failover->fenced_ms || failover->rebooted) || !node || node->state != HA_NODE_ONLINE || !place)
        return FALSE;
    if (place->pending == HA_OP_START) /* it may wait for the guest for minutes */
        return where->state == HA_VM_RUNNING && has_rebooted(view, failover);
    return place->active && may_run_at(view, vm, place);
}

/* Pacemaker counts a VM as active after a failed start or probe, until it has stopped it. */
static gboolean has_failed_at(const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = place_at(vm, node);
    return place && (place->failed || place->start_refusal);
}

/* A report is older than what Pacemaker has begun since. */
static gboolean is_being_stopped(const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = place_at(vm, node);
    return place && place->pending == HA_OP_STOP;
}

/* What the target of a mark has may be half a migration. Its start finds that out. */
static gboolean awaits_adoption(const HaConfigVm *vm, const char *node)
{
    const HaConfigPlace *place = place_at(vm, node);
    return g_strcmp0(vm->mark.to, node) == 0 &&
           (!place || !place->active || place->pending == HA_OP_START || has_failed_at(vm, node));
}

/* Returns: borrowed; NULL if @vm does not run again. */
static const char *recovered_on(const HaView *view, const HaFailover *failover, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    gboolean seen =
        where.state == HA_VM_RUNNING && strcmp(where.node, failover->node) != 0 && !is_being_stopped(vm, where.node);
    const char *to = seen ? where.node : active_elsewhere(view, vm, failover->node);
    if (!to && is_back(view, failover, vm, &where))
        to = failover->node;
    if (!to || is_being_stopped(vm, to) || awaits_adoption(vm, to) || (!seen && has_failed_at(vm, to)))
        return NULL;
    return to;
}

/* A recovery is judged anew until a leader has reported it: a core that has hung may have seen it in an outdated CIB.
 */
static void observe_vm(const HaView *view, const HaFailover *failover, HaFailoverVm *entry)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, entry->vm);
    entry->unwanted = !vm || !vm->wanted_running;
    if (entry->recovered_ms && entry->told && !entry->why)
        return;
    const char *to = vm && (!entry->unwanted || entry->recovered_ms) ? recovered_on(view, failover, vm) : NULL;
    if (g_strcmp0(to, entry->to) == 0)
        return;
    entry->recovered_ms = to ? view->now_unix_ms : 0;
    g_free(entry->to);
    entry->to = g_strdup(to);
}

static gboolean is_settled(const HaFailoverVm *vm)
{
    return vm->recovered_ms || vm->unwanted || vm->why;
}

static gboolean all_settled(const HaFailover *failover)
{
    for (guint i = 0; i < failover->vms->len; i++)
        if (!is_settled(failover->vms->pdata[i]))
            return FALSE;
    return TRUE;
}

/* Pacemaker has nothing to do any more that a VM may be waiting for. */
static gboolean pacemaker_quiet(const HaConfig *config)
{
    if (!config->dc)
        return FALSE;
    for (guint i = 0; i < config->nodes->len; i++)
        if (((const HaConfigNode *)config->nodes->pdata[i])->state == HA_NODE_UNCLEAN)
            return FALSE;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        for (guint j = 0; j < vm->places->len; j++) {
            HaOp pending = ((const HaConfigPlace *)vm->places->pdata[j])->pending;
            if (pending != HA_OP_NONE && pending != HA_OP_MONITOR)
                return FALSE;
        }
    }
    return TRUE;
}

static char *why_not(const HaView *view, const HaConfigVm *vm)
{
    g_auto(HaUnmet) unmet = ha_unmet_of(view, vm);
    if (!unmet.why)
        unmet = ha_unmet_by_place(view, vm);
    return g_strdup_printf("%s; %s", unmet.why, unmet.remedy);
}

static void observe_unplaced(HaCore *core, HaFailover *failover)
{
    gint64 now_ms = core->view->now_ms;
    if (all_settled(failover) || !pacemaker_quiet(core->view->config)) {
        failover->quiet_since_ms = 0;
        return;
    }
    if (!failover->quiet_since_ms)
        failover->quiet_since_ms = now_ms;
    if (now_ms - failover->quiet_since_ms < UNPLACED_PATIENCE_MS) {
        ha_wake_at(core, failover->quiet_since_ms + UNPLACED_PATIENCE_MS);
        return;
    }
    for (guint i = 0; i < failover->vms->len; i++) {
        HaFailoverVm *vm = failover->vms->pdata[i];
        if (!is_settled(vm))
            vm->why = why_not(core->view, ha_config_find_vm(core->view->config, vm->vm));
    }
}

/* ---- one host ---- */

/* Nothing waits for it, and nothing is done because of it. Who was seen alive once is not called dead later. */
static void observe_heartbeat(const HaView *view, HaFailover *failover)
{
    HaBeatVerdict verdict = ha_beat_judge(view, failover->node);
    if (verdict.sign == HA_BEAT_UNKNOWN || (failover->lives && !ha_beat_lives(verdict.sign)))
        return;
    failover->lives = ha_beat_lives(verdict.sign);
    g_free(failover->heartbeat);
    failover->heartbeat = ha_beat_record(&verdict);
}

static gboolean fencing_is_logged(const HaView *view, const HaFailover *failover)
{
    return ha_fence_used_succeeded(view, failover->node, (view->now_unix_ms - failover->heard_ms) / 1000 + 1);
}

/* The CIB may show the fencing of a host that boots quickly only for an instant. With sbd a reset is the fencing.
 * Without it, the fence device may have failed and the power come back, so the fencers' logs decide. */
static gboolean rebooted_by_fencing(const HaView *view, const HaFailover *failover)
{
    return (view->config->has_watchdog && !view->config->disarmed) || fencing_is_logged(view, failover);
}

static void observe(HaCore *core, const HaConfigNode *node, HaFailover *failover)
{
    const HaView *view = core->view;
    if (node->state != HA_NODE_OFFLINE || is_unseen(view, node))
        failover->offline_ms = 0;
    else if (!failover->offline_ms)
        failover->offline_ms = view->now_unix_ms;
    if (failover->confirmed && !failover->fenced_ms && has_rebooted(view, failover))
        failover->rebooted = TRUE;
    if (!failover->fenced_ms && !failover->rebooted) {
        const HaReport *report = ha_view_report(view, failover->node);
        if (report && !has_rebooted(view, failover)) /* the network has healed before the fencing */
            note_reported_vms(view->config, report, failover);
        note_vms(view, failover);
        observe_heartbeat(view, failover);
    }
    confirm(core, node, failover);
    if (!failover->confirmed)
        return;
    failover->rejoined |= node->state == HA_NODE_ONLINE && has_rebooted(view, failover);
    gboolean off = is_off(view, node), empty = failover->rebooted && node->state != HA_NODE_UNCLEAN;
    gboolean reset = empty && rebooted_by_fencing(view, failover);
    if ((off || reset) && view->config->fencing && !failover->fenced_ms)
        failover->fenced_ms = failover->offline_ms ? failover->offline_ms : view->now_unix_ms;
    if (off || empty || node->state == HA_NODE_ONLINE)
        failover->state = HA_FAILOVER_RECOVERING;
    for (guint i = 0; i < failover->vms->len; i++)
        observe_vm(view, failover, failover->vms->pdata[i]);
    if (failover->state == HA_FAILOVER_RECOVERING)
        observe_unplaced(core, failover);
}

/* Only the host's first report tells whether it has rebooted. */
static gboolean awaits_report(HaCore *core, HaFailover *failover)
{
    const HaView *view = core->view;
    if (!failover->booted_s || ha_view_report(view, failover->node))
        return FALSE;
    if (!failover->online_since_ms)
        failover->online_since_ms = view->now_ms;
    if (view->now_ms - failover->online_since_ms >= FIRST_REPORT_MS)
        return FALSE;
    ha_wake_at(core, failover->online_since_ms + FIRST_REPORT_MS);
    return TRUE;
}

static void speak(HaCore *core, const HaConfigNode *node, HaFailover *failover, GPtrArray *effects)
{
    gboolean back =
        node->state == HA_NODE_ONLINE && core->view->config->fencing && !failover->fenced_ms && !failover->rebooted;
    if (!failover->id)
        ha_failover_say_begun(core, failover, effects);
    ha_failover_say_lives(core, failover, effects);
    if (failover->fenced_ms && !failover->fenced_told)
        ha_failover_say_fenced(core, failover, effects);
    if (back) {
        if (!awaits_report(core, failover))
            ha_failover_say_void(core, failover, effects);
        return;
    }
    ha_failover_say_vms(core, failover, effects);
    if (failover->state == HA_FAILOVER_RECOVERING && all_settled(failover) &&
        !ha_failover_arrival_awaits(core, failover))
        ha_failover_say_end(core, failover, effects);
}

/* A host that boots quickly can be back in the group before the CIB shows anything of its fencing. */
static gboolean awaits_fencing(const HaView *view, const HaFailover *failover)
{
    return failover->booted_s && view->now_unix_ms - failover->declared_ms <= OLD_SUSPICION_MS &&
           any_vm_lost(view, failover) &&
           (!booted_s(ha_view_report(view, failover->node)) || has_rebooted(view, failover));
}

static gboolean is_lost_again(const HaView *view, const HaConfigNode *node, const HaFailover *failover)
{
    return failover->id && failover->rejoined && node->state == HA_NODE_UNCLEAN && !node->unjoined &&
           !has_member(view->members, node->node_id);
}

/* The second loss gets a record of its own, which takes over the VMs that the first one still waits for. */
static HaFailover *suspect_again(HaCore *core, const HaFailover *first)
{
    gint64 now_ms = core->view->now_unix_ms, booted_again_s = first->booted_again_s;
    g_autofree char *node = g_strdup(first->node); /* a new record may displace the oldest */
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < first->vms->len; i++) {
        const HaFailoverVm *vm = first->vms->pdata[i];
        if (!vm->unwanted && !vm->recovered_ms)
            g_ptr_array_add(names, g_strdup(vm->vm));
    }
    HaFailover *second =
        ha_failovers_suspect(core->failovers, node, first->heard_again_ms ? first->heard_again_ms : now_ms, now_ms);
    second->booted_s = booted_again_s;
    for (guint i = 0; i < names->len; i++)
        ha_failover_vm(second, names->pdata[i]);
    return second;
}

/* Events only name the host, so its first failover has to end before the second one is announced. */
static void end_overtaken(HaCore *core, const char *node, GPtrArray *effects)
{
    HaFailover *first = ha_failovers_overtaken(core->failovers, node);
    if (!first)
        return;
    for (guint i = 0; i < first->vms->len; i++) {
        HaFailoverVm *vm = first->vms->pdata[i];
        if (!is_settled(vm))
            vm->why = g_strdup_printf("%s was lost again before the VM's start had finished", node);
    }
    ha_failover_say_vms(core, first, effects);
    ha_failover_say_end(core, first, effects);
}

static void watch_node(HaCore *core, const HaConfigNode *node, GPtrArray *effects)
{
    const HaView *view = core->view;
    HaFailover *last = ha_failovers_newest(core->failovers, node->node);
    HaFailover *failover = ha_failovers_open(core->failovers, node->node);
    gboolean unclean = node->state == HA_NODE_UNCLEAN;
    /* The leader's event can end a failover before this host's CIB shows the fencing. That is no new loss. */
    if (last)
        last->still_unclean = unclean && (last->still_unclean || last->state == HA_FAILOVER_LOST);
    if (!failover && unclean && !node->unjoined && !(last && last->still_unclean))
        failover = ha_failovers_suspect(core->failovers, node->node, view->now_unix_ms, view->now_unix_ms);
    if (!failover)
        return;
    if (is_lost_again(view, node, failover))
        failover = suspect_again(core, failover);
    gboolean member = has_member(view->members, node->node_id);
    if (!failover->confirmed && member && node->state == HA_NODE_ONLINE && !awaits_fencing(view, failover)) {
        ha_failovers_drop(core->failovers, failover);
        return;
    }
    observe(core, node, failover);
    if (!effects || !failover->confirmed)
        return;
    end_overtaken(core, node->node, effects);
    speak(core, node, failover, effects);
}

/* A VM that found no place and runs in the end: its record is completed, unless its host was lost once more since. */
static void watch_late(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    if (failover->state != HA_FAILOVER_PARTIAL || ha_failovers_newest(core->failovers, failover->node) != failover)
        return;
    for (guint i = 0; i < failover->vms->len; i++) {
        HaFailoverVm *vm = failover->vms->pdata[i];
        if (!vm->why)
            continue;
        observe_vm(core->view, failover, vm);
        vm->told &= !vm->recovered_ms;
    }
    if (effects)
        ha_failover_say_vms(core, failover, effects);
}

/* The fencers' logs are read when the host rejoins, so their report can come after the end of the failover. */
static void watch_late_fencing(HaCore *core, HaFailover *failover, GPtrArray *effects)
{
    const HaView *view = core->view;
    if (!effects || !failover->ended_ms || !failover->rebooted || failover->fenced_told || !view->config->fencing ||
        view->now_unix_ms - failover->ended_ms > LATE_FENCE_LOG_MS ||
        ha_failovers_newest(core->failovers, failover->node) != failover || !fencing_is_logged(view, failover))
        return;
    failover->fenced_ms = failover->ended_ms; /* an estimate: no later than the first recovery */
    for (guint i = 0; i < failover->vms->len; i++) {
        const HaFailoverVm *vm = failover->vms->pdata[i];
        if (vm->recovered_ms)
            failover->fenced_ms = MIN(failover->fenced_ms, vm->recovered_ms);
    }
    ha_failover_say_fenced(core, failover, effects);
}

/* Observe; @effects: nullable, the leader also speaks of what was not said yet. */
static void ha_host_lost_watch(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    if (!view->config || !view->config->quorate || !view->quorate)
        return; /* the others look lost from here */
    ha_failover_arrival_watch(core);
    for (guint i = 0; i < view->config->nodes->len; i++)
        watch_node(core, view->config->nodes->pdata[i], effects);
    const GPtrArray *records = ha_failovers_list(core->failovers);
    for (guint i = 0; i < records->len; i++) {
        watch_late_fencing(core, records->pdata[i], effects);
        watch_late(core, records->pdata[i], effects);
    }
}

const HaRule ha_rule_host_lost = {.observe = ha_host_lost_watch};
