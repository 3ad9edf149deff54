/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_plan.h"

#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_cpu.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ground/ha_ground_transport.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_promises_private.h"
#include "agent/core/plan/ha_service.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/settings/ha_hardware.h"

static HaBlock check_rules(const HaConfigVm *vm, const char *node, const HaPromises *promises, char **ret_detail)
{
    if (promises->rules && ha_rules_forbid(promises->rules, vm->name, vm->group, node, ret_detail))
        return HA_BLOCK_NODE_RULE;
    return HA_BLOCK_NONE;
}

static void set_detail(char **ret_detail, char *detail)
{
    if (ret_detail)
        *ret_detail = detail;
    else
        g_free(detail);
}

/* What the question is: a node that is barred to a VM in one way may be open to it in another. */
typedef enum {
    MOVES = 1 << 0,      /* it runs, and is to be moved there */
    IN_SERVICE = 1 << 1, /* the node's drain and standby are about to end */
    FORGIVEN = 1 << 2,   /* failures are about to be cleaned up: all of them, */
    HEALED = 1 << 3,     /* or those that hactl cleans up by itself */
    LAST_RESORT = 1 << 4, /* the node's state does not count: ha_place_is_last_resort has accepted it */
    OPTIONAL = 1 << 5,    /* the VM could stay where it is, so the move must not go against a constraint's preference */
} Question;

static HaBlock check_failure(const HaConfigVm *vm, const char *node, Question question, char **ret_detail)
{
    const HaConfigPlace *place = ha_sorted_find(vm->places, node);
    if (!place || question & FORGIVEN || (question & HEALED && ha_bar_heals(place)))
        return HA_BLOCK_NONE;
    return ha_bar_failure(vm, node, ret_detail);
}

static HaBlock check_service(
    const HaView *view, const HaConfigVm *vm, const HaConfigNode *node, Question question, char **ret_detail)
{
    HaBlock block = question & LAST_RESORT ? HA_BLOCK_NONE : ha_service_state(node, (question & IN_SERVICE) != 0);
    if (block == HA_BLOCK_NODE_FAILING && ret_detail && node->grade == HA_GRADE_FAILING)
        set_detail(ret_detail, ha_hardware_cause(view, node->node));
    if (block == HA_BLOCK_NONE)
        block = ha_bar_constraint(view, vm, node->node, (question & MOVES) != 0, ret_detail);
    if (block == HA_BLOCK_NONE && question & OPTIONAL)
        block = ha_draw_check(view, vm, node->node, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_failure(vm, node->node, question, ret_detail);
    return block != HA_BLOCK_NONE ? block : ha_service_agent(view, node);
}

/* @here: nullable; where the VM runs. */
static Question question_of_move(const HaView *view, const char *here)
{
    const HaConfigNode *source = here ? ha_config_find_node(view->config, here) : NULL;
    return source && ha_node_wish(source)->kind != HA_WISH_DRAIN ? MOVES | OPTIONAL : MOVES;
}

/* @trusting: what the host has not looked at yet is taken for reachable. */
static HaBlock check_storage(const HaReport *report, const HaNeeds *needs, gboolean trusting, char **ret_detail)
{
    for (guint i = 0; i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        const HaReportStorage *storage = ha_report_find_storage(report, key);
        const char *problem = storage ? ha_report_storage_problem(storage) : HA_BLOCK_NOT_PROBED;
        if (storage ? !problem : trusting || ha_needs_is_hosts(key))
            continue;
        set_detail(ret_detail, g_strdup_printf("%s: %s", key, problem));
        return HA_BLOCK_NODE_STORAGE;
    }
    return HA_BLOCK_NONE;
}

static HaBlock check_bridges(const HaReport *report, const HaNeeds *needs, char **ret_detail)
{
    for (guint i = 0; i < needs->bridges->len; i++) {
        if (ha_report_has_bridge(report, needs->bridges->pdata[i]))
            continue;
        set_detail(ret_detail, g_strdup_printf("no bridge %s", (char *)needs->bridges->pdata[i]));
        return HA_BLOCK_NODE_BRIDGE;
    }
    return HA_BLOCK_NONE;
}

static HaBlock check_ground(const HaView *view, const HaReport *report, const HaNeeds *needs, char **ret_detail)
{
    char *why = ha_ground_forbids(view, report, needs);
    if (!why)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, why);
    return HA_BLOCK_NODE_GROUND;
}

const char *ha_place_cpu(const HaView *view, const char *vm)
{
    return ha_ground_cpu_of(view, vm);
}

static HaBlock check_cpu(const HaView *view, const char *vm, const HaReport *report, char **ret_detail)
{
    const char *cpu = report->cpu_lacks->len ? ha_place_cpu(view, vm) : NULL;
    const HaReportCpu *lack = cpu ? ha_report_find_cpu(report->cpu_lacks, cpu) : NULL;
    if (!lack)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, g_strdup(lack->text));
    return HA_BLOCK_NODE_CPU;
}

/* What libvirt would find only after it has started the VM's QEMU there, or not at all. */
static HaBlock check_move(
    const HaView *view, const char *vm, const HaReport *report, const HaNeeds *needs, char **ret_detail)
{
    const char *here = ha_view_where(view, vm).node;
    HaGroundMove move = {view, here ? ha_view_report(view, here) : NULL, report, needs};
    char *why = here ? ha_ground_forbids_move(&move) : NULL;
    if (!why)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, why);
    return HA_BLOCK_NODE_MOVE;
}

/* Only who insists on a way for the guest's memory is refused it. */
static HaBlock check_transport(
    const HaView *view, const char *here, const HaReport *report, const HaPromises *promises, char **ret_detail)
{
    const HaReport *from = here ? ha_view_report(view, here) : NULL;
    char *lack = here && !promises->started ? ha_ground_transport_lack(promises->transport, from, report) : NULL;
    if (!lack)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, lack);
    return HA_BLOCK_NODE_MOVE;
}

/* Has the host what the VM needs there? @live: it is to arrive running. */
static HaBlock check_host(const HaView *view, const char *vm, const HaReport *report, const HaNeeds *needs,
    gboolean live, char **ret_detail)
{
    g_autoptr(HaNeeds) renamed = ha_networks_needs_on(view->config, report->node, needs);
    needs = renamed ? renamed : needs;
    HaBlock block = check_storage(report, needs, FALSE, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_bridges(report, needs, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_ground(view, report, needs, ret_detail);
    if (block == HA_BLOCK_NONE && live)
        block = check_cpu(view, vm, report, ret_detail);
    if (block == HA_BLOCK_NONE && live)
        block = check_move(view, vm, report, needs, ret_detail);
    return block;
}

/* Of a VM that runs elsewhere with a disk that one host alone has: the disk goes along, or the VM doesn't move. */
static HaBlock check_copy(
    const HaView *view, const char *here, const HaReport *report, const HaNeeds *needs, char **ret_detail)
{
    const HaReport *from = here && needs->local_disk ? ha_view_report(view, here) : NULL;
    char *lack = from ? ha_ground_local_lack(from, report, needs) : NULL;
    if (!lack)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, lack);
    return HA_BLOCK_NODE_STORAGE;
}

static HaBlock check_ports(const char *vm, const char *node, const HaPromises *promises, char **ret_detail)
{
    char *taken = promises->seats ? ha_seats_port(promises->seats, vm, node) : NULL;
    if (!taken)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, taken);
    return HA_BLOCK_NODE_PORT;
}

static HaBlock check_pages(const char *vm, const HaReport *report, const HaPromises *promises, char **ret_detail)
{
    char *lack = promises->seats ? ha_seats_pages(promises->seats, vm, report) : NULL;
    if (!lack)
        return HA_BLOCK_NONE;
    set_detail(ret_detail, lack);
    return HA_BLOCK_NODE_STORAGE;
}

static guint64 free_mib(const HaView *view, const char *node, const HaPromises *promises, guint64 *ret_capacity_mib)
{
    guint64 used;
    ha_promises_node_mem(view, node, promises, ret_capacity_mib, &used);
    gint64 after = (gint64)used + ha_promises_get(promises, node);
    used = (guint64)MAX(after, 0);
    return *ret_capacity_mib > used ? *ret_capacity_mib - used : 0;
}

static HaBlock check_memory(
    const HaView *view, const char *vm, const char *node, const HaPromises *promises, char **ret_detail)
{
    guint64 capacity;
    guint64 available = free_mib(view, node, promises, &capacity);
    guint64 needed = ha_promises_subject(view, vm, promises).mem_mib + promises->demand_mib;
    if (needed <= available)
        return HA_BLOCK_NONE;
    set_detail(ret_detail,
        g_strdup_printf("needs %" G_GUINT64_FORMAT " MiB, %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT " MiB free",
            needed, available, capacity));
    return HA_BLOCK_NODE_MEMORY;
}

/* Where the plan has the other VM of a colocation. Returns: borrowed, nullable. */
static const char *partner_host(const HaView *view, const HaConfigVm *partner, const HaPromises *promises)
{
    const char *planned = g_hash_table_lookup(promises->coupled, partner->name);
    return planned ? planned : ha_promises_expected_on(view, partner, ha_view_where(view, partner->name));
}

/* The memory of @vm, and of the VMs that Pacemaker takes along with it. */
static guint64 colocated_mib(const HaView *view, const HaConfigVm *vm, const HaPromises *promises)
{
    const char *here = ha_view_where(view, vm->name).node;
    guint64 mem_mib = ha_view_vm_mem_mib(view, vm->name);
    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *coupling = vm->couplings->pdata[i];
        const HaConfigVm *partner =
            coupling->kind == HA_COUPLING_WITH ? ha_config_find_vm(view->config, coupling->other) : NULL;
        if (partner && g_strcmp0(partner_host(view, partner, promises), here) == 0)
            mem_mib += ha_view_vm_mem_mib(view, partner->name);
    }
    return mem_mib;
}

/* Pacemaker restarts a partner that is ordered after a resource. That must be permitted: by the plan, which then moves
 * the partner too, or by the drain of its host. */
static gboolean can_follow(const HaView *view, const HaConfigVm *partner, const HaPromises *promises)
{
    HaBlock block = ha_plan_movable(view, partner->name, NULL);
    if (block != HA_BLOCK_ORDERED || g_hash_table_contains(promises->coupled, partner->name))
        return block == HA_BLOCK_NONE || block == HA_BLOCK_ORDERED;
    const char *here = ha_view_where(view, partner->name).node;
    const HaConfigNode *host = here ? ha_config_find_node(view->config, here) : NULL;
    if (!host || ha_node_wish(host)->kind != HA_WISH_DRAIN || !ha_plan_leaves(view, partner, host))
        return FALSE;
    HaPermit permit = ha_wish_permit(ha_node_wish(host));
    return ha_plan_may_restart(view, partner->name, &permit);
}

/* Pacemaker takes @partner along to @node. Returns: (transfer full) why that would fail, or NULL. */
static char *follower_obstacle(const HaView *view, const HaConfigVm *vm, const HaConfigVm *partner, const char *node,
    Question question, const HaPromises *promises)
{
    guint64 capacity;
    if (!can_follow(view, partner, promises))
        return g_strdup("cannot migrate live");
    const HaNeeds *needs = ha_view_needs(view, partner->definition);
    if (check_service(view, partner, ha_config_find_node(view->config, node), question, NULL) != HA_BLOCK_NONE ||
        check_host(view, partner->name, ha_view_report(view, node), needs, TRUE, NULL) != HA_BLOCK_NONE)
        return g_strdup_printf("cannot migrate to %s", node);
    if (colocated_mib(view, vm, promises) > free_mib(view, node, promises, &capacity))
        return g_strdup_printf("does not fit on %s too", node);
    return NULL;
}

/* Returns: (transfer full) what the colocation's other VM does that keeps @vm off @node, or NULL. */
static char *colocation_obstacle(const HaView *view, const HaConfigVm *vm, const HaConfigCoupling *coupling,
    const char *node, Question question, const HaPromises *promises)
{
    gboolean apart = coupling->kind == HA_COUPLING_APART;
    const HaConfigVm *partner =
        apart || coupling->kind == HA_COUPLING_WITH ? ha_config_find_vm(view->config, coupling->other) : NULL;
    const char *there = partner ? partner_host(view, partner, promises) : NULL;
    if (!there || g_str_equal(there, node) != apart)
        return NULL;
    if (!apart && g_strcmp0(there, ha_view_where(view, vm->name).node) == 0)
        return follower_obstacle(view, vm, partner, node, question, promises);
    return g_strdup_printf("is placed on %s", there);
}

static HaBlock check_colocations(const HaView *view, const HaConfigVm *vm, const char *node, Question question,
    const HaPromises *promises, char **ret_detail)
{
    for (guint i = 0; i < vm->couplings->len; i++) {
        const HaConfigCoupling *coupling = vm->couplings->pdata[i];
        g_autofree char *obstacle = colocation_obstacle(view, vm, coupling, node, question, promises);
        if (!obstacle)
            continue;
        set_detail(ret_detail, ha_bar_colocation(vm, coupling, obstacle));
        return HA_BLOCK_NODE_BANNED;
    }
    return HA_BLOCK_NONE;
}

static HaBlock check(const HaView *view, const char *vm, const char *node, const HaPromises *promises,
    const GPtrArray *tried, gboolean in_service, char **ret_detail)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaConfigNode *target = ha_config_find_node(view->config, node);
    const HaNeeds *needs = known && known->definition ? ha_view_needs(view, known->definition) : NULL;
    if (!known || !target || !needs)
        return HA_BLOCK_UNKNOWN;

    const char *here = ha_promises_subject(view, vm, promises).where.node;
    if (g_strcmp0(here, node) == 0)
        return HA_BLOCK_NODE_SELF;
    if (g_strcmp0(promises->closed, node) == 0)
        return HA_BLOCK_NODE_DRAINING;
    gboolean must_leave = promises->started || g_strcmp0(promises->closed, here) == 0;
    Question question = !here ? 0 : must_leave ? MOVES : question_of_move(view, here);
    question |= (in_service ? IN_SERVICE : 0) | (promises->forgiving ? FORGIVEN : 0);
    HaBlock block = check_service(view, known, target, question, ret_detail);
    if (block == HA_BLOCK_NONE && tried && ha_strings_find(tried, node))
        block = HA_BLOCK_NODE_TRIED;
    if (block != HA_BLOCK_NONE)
        return block;
    block = check_rules(known, node, promises, ret_detail);
    if (block == HA_BLOCK_NONE && here)
        block = check_colocations(view, known, node, question, promises, ret_detail);
    if (block != HA_BLOCK_NONE)
        return block;
    const HaReport *report = ha_view_report(view, node);
    block = check_host(view, vm, report, needs, !promises->started, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_transport(view, here, report, promises, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_copy(view, here, report, needs, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_ports(vm, node, promises, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_pages(vm, report, promises, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_memory(view, vm, node, promises, ret_detail);
    return block;
}

gboolean ha_place_allows(const HaView *view, const char *vm, const char *node)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaConfigNode *target = ha_config_find_node(view->config, node);
    const HaNeeds *needs = known && known->definition ? ha_view_needs(view, known->definition) : NULL;
    const HaReport *report = ha_view_report(view, node);
    if (!known || !target || !needs || !report)
        return FALSE;
    const char *here = ha_view_where(view, vm).node;
    return (g_strcmp0(here, node) == 0 ||
               check_service(view, known, target, question_of_move(view, here), NULL) == HA_BLOCK_NONE) &&
           check_host(view, vm, report, needs, TRUE, NULL) == HA_BLOCK_NONE;
}

/* What it runs by, rather than its next start. */
static const HaNeeds *running_needs(const HaView *view, const char *vm)
{
    const HaReportVm *report = ha_view_where(view, vm).report;
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaNeeds *needs = report && report->definition ? ha_view_needs(view, report->definition) : NULL;
    return needs || !known || !known->definition ? needs : ha_view_needs(view, known->definition);
}

/* A VM that is on its way counts among the target's used memory already. */
static HaBlock check_memory_live(const HaView *view, const char *vm, const HaReport *target, char **ret_detail)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    g_autoptr(HaPromises) promises = ha_promises_new();
    if (ha_report_find_vm(target, vm) || (known && g_strcmp0(ha_config_vm_to(known), target->node) == 0))
        ha_promises_take(promises, target->node, ha_view_vm_mem_mib(view, vm));
    return check_memory(view, vm, target->node, promises, ret_detail);
}

HaBlock ha_place_check_live(const HaView *view, const char *vm, const char *node, char **ret_detail)
{
    const HaNeeds *needs = running_needs(view, vm);
    const HaReport *report = ha_view_report(view, node);
    if (!needs || !report || report->libvirt != HA_LIBVIRT_OK)
        return HA_BLOCK_UNKNOWN;
    g_autoptr(HaNeeds) renamed = ha_networks_needs_on(view->config, node, needs);
    needs = renamed ? renamed : needs;
    HaBlock block = check_storage(report, needs, TRUE, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_bridges(report, needs, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_cpu(view, vm, report, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_move(view, vm, report, needs, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_memory_live(view, vm, report, ret_detail);
    return block;
}

HaBlock ha_place_check(const HaView *view, const char *vm, const char *node, const HaPromises *promises,
    const GPtrArray *tried, char **ret_detail)
{
    return check(view, vm, node, promises, tried, FALSE, ret_detail);
}

HaBlock ha_place_check_home(
    const HaView *view, const char *vm, const char *node, const HaPromises *promises, char **ret_detail)
{
    return check(view, vm, node, promises, NULL, TRUE, ret_detail);
}

static HaBlock check_fixed(const HaView *view, const char *vm, const char *node, Question question, char **ret_detail)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaConfigNode *target = ha_config_find_node(view->config, node);
    const HaNeeds *needs = known && known->definition ? ha_view_needs(view, known->definition) : NULL;
    const HaReport *report = ha_view_report(view, node);
    if (!known || !target || !needs)
        return HA_BLOCK_UNKNOWN;
    g_autoptr(HaNeeds) renamed = ha_networks_needs_on(view->config, node, needs);
    needs = renamed ? renamed : needs;
    HaBlock block = check_service(view, known, target, HEALED | question, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_storage(report, needs, TRUE, ret_detail);
    if (block == HA_BLOCK_NONE)
        block = check_bridges(report, needs, ret_detail);
    if (block == HA_BLOCK_NONE && report)
        block = check_ground(view, report, needs, ret_detail);
    return block;
}

HaBlock ha_place_check_fixed(const HaView *view, const char *vm, const char *node, char **ret_detail)
{
    return check_fixed(view, vm, node, 0, ret_detail);
}

HaBlock ha_place_check_recovery(const HaView *view, const char *vm, const char *node, char **ret_detail)
{
    const HaConfigNode *target = ha_config_find_node(view->config, node);
    return check_fixed(view, vm, node, target && ha_place_is_last_resort(view, target) ? LAST_RESORT : 0, ret_detail);
}
