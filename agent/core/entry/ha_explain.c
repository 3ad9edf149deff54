/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/entry/ha_explain.h"

#include <string.h>

#include "agent/core/entry/ha_explain_rules.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/plan/ha_balance_plan.h"
#include "agent/core/plan/ha_supply.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/entry/ha_explain_wait.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/ha_fence.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_lock_wait.h"
#include "agent/core/rules/ha_start_refused.h"
#include "agent/core/rules/ha_disarmed.h"
#include "agent/core/rules/ha_rulebook.h"
#include "agent/core/rules/ha_update_run.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_shutdown_run.h"
#include "agent/core/entry/ha_explain_hardware.h"

#define PERCENT "%u.%u %%"
#define PERCENT_OF(permille) (guint)(permille) / 10, (guint)(permille) % 10

static void say(GPtrArray *lines, const char *format, ...) G_GNUC_PRINTF(2, 3);
static void say(GPtrArray *lines, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_ptr_array_add(lines, g_strdup_vprintf(format, args));
    va_end(args);
}

/* ---- a VM ---- */

static void say_uses(const HaCore *core, const char *vm, GPtrArray *lines)
{
    const HaTrend *trends = ha_load_trends(core->view->load, vm);
    g_autoptr(GString) text = g_string_new(NULL);
    for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++) {
        g_autofree char *amount = ha_resource_amount(resource, trends[resource].recent);
        if (trends[resource].seconds > 0)
            g_string_append_printf(text, "%s%s of %s", text->len ? ", " : "", amount, ha_resource_name(resource));
    }
    if (text->len)
        say(lines, "in the last minute the VM used %s", text->str);
}

static void say_where(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    HaLoadFigure load = ha_load_get(core->view->load, vm->name, core->view->now_ms);
    guint64 mem_mib = ha_view_guest_mib(core->view, vm->name);
    if (!where.node) {
        g_autofree char *typed = ha_vm_name_typed(vm->name);
        g_autofree char *stopped =
            g_strdup_printf("the VM is configured to be stopped; run 'hactl vm start %s' to start it", typed);
        say(lines, "%s is %s: %s", vm->name, ha_vm_state_word(where.state),
            ha_park_restarts(vm)          ? "the VM is being restarted"
            : ha_shutdown_parked(vm)      ? "the VM was stopped by 'hactl shutdown', and will start again by itself"
            : vm->parked                  ? "the VM was shut down by the drain of its host"
            : !vm->wanted_running         ? stopped
            : where.state == HA_VM_ABSENT ? "the VM should be running, but Pacemaker has not started it"
                                          : "not all hosts have reported, so the VM may or may not be running");
        return;
    }
    say(lines,
        "%s is on %s (%s), with %" G_GUINT64_FORMAT " MiB; CPU usage over %u s: " PERCENT
        " of a core on average, peak " PERCENT,
        vm->name, where.node, ha_vm_state_word(where.state), mem_mib, load.seconds, PERCENT_OF(load.mean_permille),
        PERCENT_OF(load.peak_permille));
    say_uses(core, vm->name, lines);
}

/* What keeps it down, or up, though no host refused it. */
static void say_unmet(const HaView *view, const HaConfigVm *vm, GPtrArray *lines)
{
    g_auto(HaUnmet) unmet = ha_unmet_of(view, vm);
    if (unmet.why && (unmet.halted || !ha_start_failed_anywhere(vm)))
        say(lines, "%s; %s", unmet.why, unmet.remedy);
}

/* Where it failed, and what was said there. */
static void say_bars(const HaView *view, const HaConfigVm *vm, GPtrArray *lines)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        g_autofree char *refusal = ha_bar_shown(place->start_refusal);
        if (refusal)
            say(lines, "the VM failed to start on %s, and Pacemaker has banned it from that host: %s", place->node, refusal);
        else if (ha_bar_failure(vm, place->node, NULL) != HA_BLOCK_NONE)
            say(lines, "the VM failed %u time%s on %s, and Pacemaker has banned it from that host%s%s", place->failures,
                place->failures == 1 ? "" : "s", place->node, place->exit_reason ? ": " : "",
                place->exit_reason ? place->exit_reason : "");
    }
    g_autofree char *id = ha_vm_name_id(vm->name), *typed = ha_vm_name_typed(vm->name);
    gboolean runs = ha_view_where(view, vm->name).node != NULL;
    if (ha_lock_wait_on(view, vm, NULL))
        say(lines, "hactl will start the VM as soon as the image lock is released");
    else if (ha_start_refused_is(vm))
        say(lines, "hactl will retry the start as soon as a host can run the VM");
    else if (ha_start_failed_anywhere(vm))
        say(lines, "fix the cause, then run '%s %s' to allow another attempt",
            runs ? "crm_resource --cleanup -r" : "hactl vm start", runs ? id : typed);
}

static const HaNote *last_note(const HaCore *core, const char *vm, HaNoteKind kind)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == kind && g_strcmp0(note->vm, vm) == 0)
            return note;
    }
    return NULL;
}

/* Says so if a failover, or a later start, decided where the VM runs. Returns: whether that came after @begun. */
static gboolean say_started(const HaCore *core, const HaConfigVm *vm, const HaNote *begun, GPtrArray *lines)
{
    const HaNote *recovered = last_note(core, vm->name, HA_NOTE_VM_RECOVERED);
    const HaNote *landed = last_note(core, vm->name, HA_NOTE_MOVE_LANDED);
    const HaNote *last = recovered && (!landed || recovered->id > landed->id) ? recovered : landed;
    const char *node = ha_view_where(core->view, vm->name).node;
    if (!last)
        return FALSE;
    gboolean newest = !begun || last->id > begun->id;
    if (last == recovered)
        say(lines, "failover: %s was lost, and the VM was restarted on %s %.1f s later; run 'hactl failover list' for details",
            last->node ? last->node : "its host", last->to ? last->to : "another host", (double)last->value / 1000);
    gboolean elsewhere = newest && node && last->to && strcmp(node, last->to) != 0;
    if (elsewhere)
        say(lines, "the VM was last %s %s, and has since been started on %s or moved there outside hactl",
            last == recovered               ? "recovered on"
            : last->mode == HA_MOVE_RESTART ? "restarted on"
                                            : "migrated to",
            last->to, node);
    return elsewhere || (newest && last == recovered);
}

/* The newest move, with the numbers that decided it, as they were noted when it began. */
static void say_last_move(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    const HaNote *begun = last_note(core, vm->name, HA_NOTE_MOVE_BEGUN);
    HaMoveStatus status = ha_core_move(core, vm->name);
    g_autofree char *alert = ha_core_move_alert(core, vm->name, &status);
    ha_explain_waiting(core, vm, lines);
    if (status.state != HA_MOVE_NONE && status.state != HA_MOVE_QUEUED)
        say(lines, "a %s%s%s is under way (state: %s, reason: %s)", ha_note_move_noun(status.mode),
            !status.to ? "" : status.mode == HA_MOVE_RESTART ? " on " : " to ",
            status.to ? status.to : "", ha_move_wait_text(status.state, status.wait),
            ha_note_reason_text(status.reason, alert, ha_failback_moves(vm)));
    gboolean started = say_started(core, vm, begun, lines);
    if (begun)
        say(lines, "last %s%s: from %s to %s (reason: %s): %s", ha_note_move_noun(begun->mode),
            started ? " before that" : "", begun->from ? begun->from : "an unknown host",
            begun->to ? begun->to : "an unknown host", ha_note_reason_text(begun->reason, begun->alert, begun->failback),
            begun->text ? begun->text : "no details recorded");
    else if (!started && status.state == HA_MOVE_NONE && ha_view_where(core->view, vm->name).node)
        say(lines, "no migration of the VM is recorded in the last %u event%s: Pacemaker started it on its current host",
            ha_memory_notes(core->memory)->len, ha_memory_notes(core->memory)->len == 1 ? "" : "s");
    if (begun && begun->others && !started)
        say(lines, "other hosts at the start of that %s: %s", ha_note_move_noun(begun->mode), begun->others);
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm->name);
    if (attempts)
        g_ptr_array_add(lines, ha_attempts_text(attempts));
    ha_explain_hardware_vm(core, vm, started ? NULL : begun, lines);
}

static void say_policy(const HaConfig *config, const HaConfigVm *vm, GPtrArray *lines)
{
    const HaGroup *group = ha_config_group_of(config, vm);
    if (group)
        say(lines, "group %s: tier %u, evacuation %s, balance %s%s%s%s", group->name, group->tier,
            ha_evacuation_word(group->evacuation), ha_balance_word(group->balance),
            group->affinity == HA_AFFINITY_NONE ? "" : ", affinity ",
            group->affinity == HA_AFFINITY_NONE ? "" : ha_affinity_word(group->affinity),
            ha_group_apart_by_site(group) ? " by site" : "");
}

static char *candidate_text(const HaCandidate *candidate)
{
    if (candidate->block == HA_BLOCK_NONE)
        return g_strdup_printf("can run the VM: %s", candidate->detail);
    return g_strdup_printf("%s%s%s%s", ha_block_text(candidate->block, NULL), candidate->detail ? " (" : "",
        candidate->detail ? candidate->detail : "", candidate->detail ? ")" : "");
}

static void say_movable(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    g_autofree char *detail = NULL;
    HaBlock block = ha_plan_movable(core->view, vm->name, &detail);
    if (block != HA_BLOCK_NONE) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words(block, detail, vm->name, NULL, &remedy);
        say(lines, "live migration is not possible: %s; %s", text, remedy);
    }
}

/* Would 'hactl migrate' accept the VM, given a target? */
static gboolean can_migrate(const HaView *view, const HaConfigVm *vm)
{
    return ha_plan_movable(view, vm->name, NULL) == HA_BLOCK_NONE && ha_move_state(view, vm) == HA_MOVE_NONE;
}

static void say_candidates(const HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    g_autoptr(HaPromises) none = ha_promises_new();
    GPtrArray *candidates;
    ha_promises_obey(none, core->view);
    ha_promises_spare(none, core->view, NULL);
    const char *best = ha_place_pick(core->view, vm->name, none, NULL, &candidates);
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    if (best && can_migrate(core->view, vm))
        say(lines, "'hactl migrate %s' would choose %s", typed, best);
    else if (best)
        say(lines, "the best host for the VM is %s", best);
    for (guint i = 0; i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        g_autofree char *text = candidate_text(candidate);
        say(lines, "%s: %s", candidate->node, text);
    }
    g_ptr_array_unref(candidates);
}

static void say_waiting(HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    g_autofree char *why = NULL;
    const HaRuleRow *row = ha_rulebook_waiting(core, vm, &why);
    if (row)
        say(lines, "the leader's rule %s has a pending action for the VM, and is waiting %s", row->name, why);
}

static void say_disarmed(const HaConfig *config, GPtrArray *lines)
{
    if (!config->disarmed)
        return;
    g_autofree char *said = ha_disarmed_said(&config->disarm);
    say(lines, "the cluster was disarmed %s (no host is fenced and no VM is started, stopped, migrated or recovered "
        "until that time is over or you run 'hactl arm')", said);
}

static void say_shutdown(const HaView *view, GPtrArray *lines)
{
    g_autofree char *sentence = ha_shutdown_run_sentence(view);
    if (sentence)
        say(lines, "%s", sentence);
}

static void explain_vm(HaCore *core, const HaConfigVm *vm, GPtrArray *lines)
{
    say_where(core, vm, lines);
    say_disarmed(core->view->config, lines);
    say_shutdown(core->view, lines);
    say_waiting(core, vm, lines);
    say_unmet(core->view, vm, lines);
    say_bars(core->view, vm, lines);
    say_last_move(core, vm, lines);
    say_policy(core->view->config, vm, lines);
    ha_explain_rules_vm(core->view, vm, lines);
    if (ha_view_where(core->view, vm->name).node)
        say_movable(core, vm, lines);
    say_candidates(core, vm, lines);
}

/* ---- a VM on a node ---- */

static void say_preference(const HaCore *core, const HaConfigVm *vm, const char *node, GPtrArray *lines)
{
    g_autoptr(HaPromises) none = ha_promises_new();
    GPtrArray *candidates;
    ha_promises_obey(none, core->view);
    ha_promises_spare(none, core->view, NULL);
    const char *best = ha_place_pick(core->view, vm->name, none, NULL, &candidates);
    for (guint i = 0; i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        if (strcmp(candidate->node, node) == 0)
            say(lines, "%s can run the VM: %s", node, candidate->detail);
        else if (best && strcmp(candidate->node, best) == 0)
            say(lines, "the best host for the VM is %s: %s", best, candidate->detail);
    }
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    if (can_migrate(core->view, vm))
        say(lines, "hactl does not migrate a running VM without a reason; to migrate it, run 'hactl migrate %s --to %s'", typed, node);
    g_ptr_array_unref(candidates);
}

static void explain_pair(const HaCore *core, const HaConfigVm *vm, const char *node, GPtrArray *lines)
{
    g_autoptr(HaPromises) none = ha_promises_new();
    g_autofree char *detail = NULL;
    ha_promises_obey(none, core->view);
    HaBlock block = ha_place_check(core->view, vm->name, node, none, NULL, &detail);
    if (block == HA_BLOCK_NODE_SELF) {
        say(lines, "%s is on %s", vm->name, node);
        say_last_move(core, vm, lines);
        return;
    }
    if (block != HA_BLOCK_NONE) {
        g_autofree char *remedy = NULL;
        g_autofree char *text = ha_block_words(block, detail, vm->name, node, &remedy);
        say(lines, "%s cannot run on %s: %s; %s", vm->name, node, text, remedy);
        say_where(core, vm, lines);
        return;
    }
    say(lines, "nothing prevents %s from running on %s", vm->name, node);
    say_where(core, vm, lines);
    say_movable(core, vm, lines);
    say_preference(core, vm, node, lines);
}

/* ---- a node ---- */

static void say_wish(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    const char *effect = node->grade == HA_GRADE_FAILING ? "end the drain" : "put the host back into service";
    ha_explain_hardware_node(core, node, lines);
    if (ha_node_wish(node)->kind != HA_WISH_NONE && !ha_node_wish(node)->hardware)
        say(lines, "drain state: %s, requested by %s; run 'hactl undrain %s' to %s",
            ha_drain_state_text(ha_core_drain(core, node->node)),
            ha_node_wish(node)->by ? ha_node_wish(node)->by : "an admin", node->node, effect);
    else if (node->standby && node->grade != HA_GRADE_FAILING)
        say(lines, "the host is in standby and accepts no VMs; run 'hactl undrain %s' to put it back into service",
            node->node);
    ha_explain_arrivals(core, node, lines);
    g_autoptr(HaUpdate) update = ha_update_run_of(core->view->config);
    g_autofree char *updating = update ? ha_update_run_sentence(update) : NULL;
    if (updating && (g_strcmp0(update->node, node->node) == 0 ||
                        g_ptr_array_find_with_equal_func(update->left, node->node, g_str_equal, NULL)))
        say(lines, "an update of the hosts is in progress, requested by %s: %s", update->by ? update->by : "an admin", updating);
    HaFenceGap gap = ha_fence_gap_of(core->view->config, node->node);
    if (gap != HA_FENCE_GAP_NONE) {
        g_autofree char *remedy = ha_remedy_finish(ha_fence_remedy(core->view->config, node->node), NULL, NULL);
        say(lines, "the host cannot be fenced: %s; %s", ha_fence_gap_text(gap), remedy);
    }
}

static void say_supply(const HaCore *core, const char *node, HaResource resource, GPtrArray *lines)
{
    HaSupply supply = ha_supply_of(core->view, node, resource);
    g_autofree char *used = ha_resource_amount(resource, supply.used);
    g_autofree char *capacity = ha_resource_amount(resource, supply.capacity);
    const char *full = resource == HA_RESOURCE_MEMORY ? "; the host stalls on memory" : "; the link is saturated";
    if (supply.known)
        say(lines, "%s used in the last minute: %s%s%s%s", ha_resource_name(resource), used,
            supply.capacity > 0 ? " of " : "", supply.capacity > 0 ? capacity : "", supply.exhausted ? full : "");
}

static void say_load(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    HaLimits limits = ha_core_limits(core);
    g_autoptr(HaCluster) cluster = ha_cluster_new(core->view, &limits, HA_CLUSTER_MEASURED);
    guint32 number = ha_cluster_find_node(cluster, node->node);
    const HaSolveNode *it = &cluster->problem->nodes[number];
    HaSolveLoad load = ha_problem_load(cluster->problem);
    guint64 used_mib = it->mem_fixed_mib, busy = it->load_fixed;
    guint n = 0;
    for (guint32 vm = 0; vm < cluster->problem->n_vms; vm++)
        if (cluster->problem->vms[vm].node == number) {
            used_mib += cluster->problem->vms[vm].mem_mib;
            busy += cluster->problem->vms[vm].load;
            n++;
        }
    say(lines, "%u managed VM%s running on the host; %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " MiB are in use", n,
        n == 1 ? " is" : "s are", used_mib, it->mem_mib);
    if (it->cores)
        say(lines, "VMs used " PERCENT " of the host's CPU over five minutes; the average of all hosts is " PERCENT,
            PERCENT_OF(busy / (it->cores * 1000ull)), PERCENT_OF(load.mean_permille));
    if (it->load_fixed)
        say(lines, "this includes " PERCENT " used by domains that hactl does not manage or migrate",
            PERCENT_OF(it->load_fixed / (MAX(it->cores, 1) * 1000ull)));
    for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++)
        say_supply(core, node->node, resource, lines);
    say(lines, it->takes ? "the host accepts VMs" : "the host currently accepts no VMs");
}

static void say_balance(const HaCore *core, GPtrArray *lines)
{
    const HaConfig *config = core->view->config;
    guint level = ha_balance_level_of(config);
    g_autofree char *why = NULL;
    if (!level)
        say(lines, "automatic load balancing is off (hactl-balance-level)");
    else if (!ha_fence_permits(config, &why))
        say(lines, "automatic load balancing is suspended: %s", why);
    else {
        g_autofree char *sentence = ha_balance_explain(core, level);
        say(lines, "balance: %s", sentence);
    }
}

static void explain_node(const HaCore *core, const HaConfigNode *node, GPtrArray *lines)
{
    const HaReport *report = ha_view_report(core->view, node->node);
    say(lines, "%s is %s%s%s", node->node, ha_node_state_word(node->state), node->maintenance ? ", in maintenance" : "",
        !report                            ? "; its hactld is not reporting"
        : report->libvirt != HA_LIBVIRT_OK ? "; its libvirt is unreachable"
                                           : "");
    say_disarmed(core->view->config, lines);
    say_shutdown(core->view, lines);
    HaBeatVerdict verdict = ha_beat_judge(core->view, node->node);
    g_autofree char *heartbeat = ha_beat_sentence(&verdict);
    if (heartbeat)
        say(lines, "%s", heartbeat);
    say_wish(core, node, lines);
    ha_explain_rules_node(core->view, node, lines);
    say_load(core, node, lines);
    say_balance(core, lines);
}

GPtrArray *ha_explain(HaCore *core, const char *vm, const char *node)
{
    const HaConfig *config = core->view->config;
    const HaConfigVm *known_vm = vm ? ha_config_find_vm(config, vm) : NULL;
    const HaConfigNode *known_node = node ? ha_config_find_node(config, node) : NULL;
    if ((vm && !known_vm) || (node && !known_node))
        return NULL;
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    if (vm && node)
        explain_pair(core, known_vm, node, lines);
    else if (vm)
        explain_vm(core, known_vm, lines);
    else
        explain_node(core, known_node, lines);
    return lines;
}
