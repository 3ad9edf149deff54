/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_unmet.h"

#include "agent/core/rules/ha_lock_wait.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ha_fence.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/model/ha_halt.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/model/ha_shutdown.h"

void ha_unmet_clear(HaUnmet *unmet)
{
    g_clear_pointer(&unmet->why, g_free);
    g_clear_pointer(&unmet->remedy, g_free);
}

static HaUnmet by_halt(HaHalt halt)
{
    const char *remedy = NULL, *text = ha_halt_text(halt, &remedy);
    return (HaUnmet){.why = g_strdup(text), .remedy = g_strdup(remedy), .halted = TRUE};
}

/* Managed again, it might run twice: the host that it was sent to has to be asked first. */
static HaUnmet by_border(const HaConfigVm *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    return (HaUnmet){
        .why = g_strdup_printf("the VM was being migrated to %s, and may be running there", vm->away),
        .remedy = g_strdup_printf("run 'hactl migrate %s --to-uri \"%s\"' to query that host", typed, vm->away),
        .halted = TRUE,
    };
}

static HaUnmet by_management(const HaConfigVm *vm)
{
    if (vm->away)
        return by_border(vm);
    g_autofree char *id = ha_vm_name_id(vm->name);
    return (HaUnmet){
        .why = g_strdup_printf(
            "Pacemaker is not managing the VM (%s)", vm->maintenance ? "maintenance" : "is-managed=false"),
        .remedy = g_strdup_printf("run 'crm_resource --resource %s --meta --set-parameter %s'", id,
            vm->maintenance ? "maintenance --parameter-value false" : "is-managed --parameter-value true"),
        .halted = TRUE,
    };
}

/* ---- a VM that is to run ---- */

static const HaConfigNode *lost_node(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (node->state == HA_NODE_UNCLEAN)
            return node;
    }
    return NULL;
}

/* Pacemaker starts nothing, wherever it ran, before every lost host is fenced. */
static HaUnmet by_fencing(const HaConfig *config, const HaConfigNode *node)
{
    HaFenceGap gap = ha_fence_gap_of(config, node->node);
    if (gap == HA_FENCE_GAP_NONE)
        return (HaUnmet){
            .why = g_strdup_printf("%s is lost, and Pacemaker starts no VM until that host is fenced", node->node),
            .remedy = g_strdup(HA_WORDING_NO_ACTION " yet, but if fencing takes minutes, run 'hactl fence check'"),
        };
    g_autofree char *remedy = ha_remedy_finish(ha_fence_remedy(config, node->node), NULL, NULL);
    return (HaUnmet){
        .why = g_strdup_printf("%s is lost and cannot be fenced (%s), and Pacemaker starts no VM until it is",
            node->node, ha_fence_gap_text(gap)),
        .remedy = g_strdup_printf("%s, or, if that is not possible, verify in person that the host is powered off and "
                                  "run 'hactl fence confirm %s'",
            remedy, node->node),
    };
}

/* "on node1 3 times, on node2 at startup" */
static char *failures_text(const HaConfigVm *vm)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (ha_bar_failure(vm, place->node, NULL) == HA_BLOCK_NONE)
            continue;
        g_string_append_printf(text, "%son %s ", text->len ? ", " : "", place->node);
        if (place->start_refusal || place->failures >= HA_FAILURES_MAX)
            g_string_append(text, "at startup");
        else
            g_string_append_printf(text, "%u time%s", place->failures, place->failures == 1 ? "" : "s");
    }
    return g_string_free(text, FALSE);
}

/* Pacemaker's bar is lifted by hactl when the cause has gone (ha_start_refused.h). What is to be done may stand in the
 * reason. */
static HaUnmet by_refusal(const char *reason)
{
    g_autofree char *what = NULL;
    const char *remedy = g_str_has_prefix(reason, HA_ROOM_USED) ? ha_remedy_split(reason, HA_SPLIT_LAST, &what) : "";
    return (HaUnmet){
        .why = ha_bar_shown(what ? what : reason),
        .remedy = g_strconcat(*remedy ? remedy : "fix the cause", ", and the VM will start automatically", NULL),
    };
}

static HaUnmet by_lock(const HaView *view, const HaConfigVm *vm)
{
    return (HaUnmet){
        .why = ha_lock_wait_reason(view, vm),
        .remedy =
            g_strdup("the VM starts automatically when the lock is released. A file server keeps the locks of a failed "
                     "host until its lease ends ('hactl check' shows the lease of NFS mounts). If no host has "
                     "failed, end the process that uses the image"),
    };
}

static HaUnmet by_failures(const HaView *view, const HaConfigVm *vm, const char *reason)
{
    if (ha_lock_wait_on(view, vm, NULL))
        return by_lock(view, vm);
    if (ha_bar_heals_by_itself(reason))
        return by_refusal(reason);
    g_autofree char *where = failures_text(vm), *typed = ha_vm_name_typed(vm->name);
    const HaGroup *group = ha_config_group_of(view->config, vm);
    g_autofree char *until =
        group && group->restart_window_s ? g_strdup_printf(" for %u s", group->restart_window_s) : g_strdup("");
    return (HaUnmet){
        .why = *where ? g_strdup_printf(
                            "the VM failed (%s), and Pacemaker will not retry it there%s: %s", where, until, reason)
                      : g_strdup(reason),
        .remedy = g_strdup_printf(
            "fix the cause (with 'hactl vm edit %s' if it is in the definition), then run 'hactl vm start %s'", typed,
            typed),
    };
}

/* A host has it, and its guest is not known to run: another place is not what it lacks. */
static HaUnmet by_state(const HaConfigVm *vm, HaWhere where)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    return (HaUnmet){
        .why = g_strdup_printf(
            "the VM has not started successfully on %s (state: %s)", where.node, ha_vm_state_word(where.state)),
        .remedy = g_strdup_printf("run 'hactl vm show %s' and 'crm_mon -1' for details", typed),
    };
}

/* Returns: a node that has no verdict on the VM's storage yet, borrowed; NULL: none. */
static const HaCandidate *still_probing(const GPtrArray *candidates)
{
    for (guint i = 0; i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        if (candidate->block == HA_BLOCK_NODE_STORAGE &&
            ha_wording_block_awaits(candidate->block, candidate->detail, NULL) == HA_AWAITS_PROBE)
            return candidate;
    }
    return NULL;
}

HaUnmet ha_unmet_by_place(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (where.node)
        return by_state(vm, where);
    g_autoptr(HaPromises) none = ha_promises_new();
    GPtrArray *candidates = NULL;
    ha_promises_obey(none, view);
    const char *node = ha_place_pick(view, vm->name, none, NULL, &candidates);
    const HaCandidate *probing = node ? NULL : still_probing(candidates);
    if (probing) {
        HaUnmet unmet = {
            .why = g_strdup_printf(HA_UNMET_PROBING " on %s (%s)", probing->node, probing->detail),
            .remedy = g_strdup("wait for the result, which 'hactl pool list' shows"),
        };
        g_ptr_array_unref(candidates);
        return unmet;
    }
    GString *text = g_string_new("no host can run the VM: ");
    for (guint i = 0; !node && i < candidates->len; i++) {
        const HaCandidate *candidate = candidates->pdata[i];
        g_string_append_printf(text, "%s%s: %s", i ? "; " : "", candidate->node, ha_block_text(candidate->block, NULL));
        if (candidate->detail)
            g_string_append_printf(text, " (%s)", candidate->detail);
    }
    g_ptr_array_unref(candidates);
    if (node && ha_lock_wait_is_reported(view, vm)) {
        g_string_free(text, TRUE);
        return (HaUnmet){
            .why = g_strdup(HA_UNMET_NOT_STARTED " yet: an image was locked, and the start is being repeated"),
            .remedy = g_strdup("the VM starts automatically when the lock is released"),
        };
    }
    if (node) {
        g_string_truncate(text, 0);
        g_string_append_printf(text, HA_UNMET_NOT_STARTED ", although %s could run it", node);
    }
    char *way_out = node ? NULL : ha_bar_way_out(view, vm);
    return (HaUnmet){
        .why = g_string_free(text, FALSE),
        .remedy =
            way_out ? way_out
            : node  ? g_strdup("run 'crm_mon -1' and 'crm_simulate -sL' to see what blocks the start")
                    : g_strdup("fix the cause on one of the hosts or add a host, and the VM will start automatically"),
    };
}

static HaUnmet of_wanted(const HaView *view, const HaConfigVm *vm)
{
    const HaConfigNode *lost = lost_node(view->config);
    if (lost)
        return by_fencing(view->config, lost);
    if (!ha_start_failed_is_down(view, vm))
        return (HaUnmet){0}; /* it is being started, or nobody knows whether it runs */
    const char *reason = ha_start_failed_reason(view, vm);
    return reason ? by_failures(view, vm, reason) : ha_unmet_by_place(view, vm);
}

/* ---- a VM that is to be off ---- */

static HaUnmet of_unwanted(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (!place->failed || place->pending != HA_OP_NONE)
            continue;
        g_autofree char *id = ha_vm_name_id(vm->name);
        return (HaUnmet){
            .why = g_strdup_printf("an operation on the VM failed on %s, and Pacemaker is taking no further action: %s",
                place->node, place->exit_reason ? place->exit_reason : "no reason given"),
            .remedy = g_strdup_printf("fix the cause, then run 'crm_resource --cleanup -r %s'", id),
        };
    }
    return (HaUnmet){0};
}

HaUnmet ha_unmet_halted(const HaView *view, const HaConfigVm *vm)
{
    HaHalt halt = ha_halt_of(view->config);
    if (halt != HA_HALT_NONE)
        return by_halt(halt);
    return vm->managed ? (HaUnmet){0} : by_management(vm);
}

HaUnmet ha_unmet_of(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    gboolean runs = where.node != NULL;
    if (runs == vm->wanted_running || vm->off.since_s || ha_shutdown_parked(vm))
        return (HaUnmet){0};
    HaUnmet halted = ha_unmet_halted(view, vm);
    if (halted.why)
        return halted;
    return vm->wanted_running ? of_wanted(view, vm) : of_unwanted(vm);
}
