/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_cluster.h"

#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/plan/ha_apart.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_promises.h"
#include "agent/core/plan/ha_seats.h"
#include "agent/core/model/ha_load.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"

#define LOAD_BITS 4u /* of a load that count: a plan made a moment later is the same plan */
#define PASS_PARTS 8u /* likewise of a pass over the memory; and guests that write little cost alike */

typedef struct {
    HaCluster *cluster;
    GHashTable *sets;  /* what decides where a VM may run, as text -> set + 1 */
    GHashTable *apart; /* group -> number + 1 */
    GHashTable *awaited; /* awaited_key: a VM of that anti-affinity rule is about to run on that node */
    HaSeats *seats;
    HaClusterLoad load;
    HaForecastCommon common;
    const HaLimits *limits;
    guint64 *bandwidth;   /* [node]: ha_plan_bandwidth */
    GHashTable *policies; /* const HaGroup*, nullable -> HaPolicy*, nullable */
} Builder;

/* ---- loads ---- */

static guint32 rounded(guint32 permille)
{
    guint shift = 0;
    while (permille >> shift >= 1u << LOAD_BITS)
        shift++;
    return shift ? ((permille + (1u << (shift - 1))) >> shift) << shift : permille;
}

static guint64 measured(const HaView *view, const char *vm)
{
    return rounded(ha_load_counted(ha_load_get(view->load, vm, view->now_ms))) * 1000ull;
}

/* What all VMs have in common, foreign ones included. */
static void learn_common(Builder *builder)
{
    const HaView *view = builder->cluster->view;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint k = 0; report && k < report->vms->len; k++) {
            const HaReportVm *vm = report->vms->pdata[k];
            const HaForecast *forecast = ha_load_forecast(view->load, vm->name);
            if (forecast)
                ha_forecast_share(forecast, vm->vcpus, &builder->common);
        }
    }
}

static gboolean is_forecast(const Builder *builder)
{
    return builder->load == HA_CLUSTER_EXPECTED || builder->load == HA_CLUSTER_AHEAD;
}

static double highest(const Builder *builder, const HaForecast *forecast)
{
    double load = 0;
    if (!ha_forecast_highest(forecast, HA_CLUSTER_AHEAD_HOURS, &load))
        builder->cluster->n_no_day++;
    return load;
}

/* @ret_variance: 0 when nothing is known of it. Returns: micro-cores. */
static guint64 load_of(const Builder *builder, const char *vm, guint32 vcpus, double *ret_variance)
{
    const HaView *view = builder->cluster->view;
    const HaForecast *forecast = is_forecast(builder) ? ha_load_forecast(view->load, vm) : NULL;
    *ret_variance = 0;
    if (builder->load == HA_CLUSTER_STATIC)
        return vcpus * 1000000ull;
    if (!forecast)
        return measured(view, vm);
    HaExpected expected = ha_forecast_get(forecast, vcpus, &builder->common);
    *ret_variance = expected.variance;
    if (builder->load == HA_CLUSTER_AHEAD)
        expected.load = MAX(expected.load, highest(builder, forecast));
    return (guint64)(expected.load * 1000000);
}

/* ---- costs ---- */

/* Read once for a group. Returns: borrowed, nullable. */
static const HaPolicy *policy_of(Builder *builder, const HaConfigVm *vm)
{
    const HaConfig *config = builder->cluster->view->config;
    const HaGroup *group = ha_config_group_of(config, vm);
    if (!g_hash_table_contains(builder->policies, group))
        g_hash_table_insert(builder->policies, (gpointer)group, ha_policy_of_vm(config, vm->name, NULL));
    return g_hash_table_lookup(builder->policies, group);
}

/* Pages that are written while it is sent are sent again. */
static guint64 cost_of(Builder *builder, const HaConfigVm *known, const HaReportVm *report, const HaSolveVm *vm)
{
    guint64 pages_mib = ha_view_huge_pages_mib(builder->cluster->view, known), mib = vm->mem_mib + pages_mib;
    double passes = ha_plan_passes(builder->limits, policy_of(builder, known), report,
        ha_plan_touched_bytes(report, mib, pages_mib > 0), builder->bandwidth[vm->node]);
    return mib * (guint64)(passes * PASS_PARTS) / PASS_PARTS;
}

/* ---- where a VM may run ---- */

static void add_strings(GString *text, const GPtrArray *strings)
{
    for (guint i = 0; i < strings->len; i++)
        g_string_append_printf(text, "%s\n", (const char *)strings->pdata[i]);
    g_string_append_c(text, '\t');
}

/* What an administrator or a failure keeps from it, or ties it to. */
static void add_bars(GString *text, const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->banned->len + vm->tied->len; i++) {
        const GPtrArray *ties = i < vm->banned->len ? vm->banned : vm->tied;
        const HaConfigTie *tie = ties->pdata[ties == vm->banned ? i : i - vm->banned->len];
        if (ha_config_find_tie(ties, tie->node, view->now_s) == tie)
            g_string_append_printf(text, "%c%s\n", ties == vm->banned ? '-' : '+', tie->node);
    }
    if (vm->scored->len) /* what the scores allow also depends on where the VM runs */
        g_string_append_printf(text, "=%s\n", vm->name);
    for (guint i = 0; i < vm->places->len; i++) {
        const char *node = ((const HaConfigPlace *)vm->places->pdata[i])->node;
        if (ha_bar_failure(vm, node, NULL) != HA_BLOCK_NONE)
            g_string_append_printf(text, "!%s\n", node);
    }
    g_string_append_c(text, '\t');
}

/* Level load is not worth a VM's leaving the site that its rules want it in. */
static gboolean keeps_site(const HaConfig *config, const HaConfigVm *vm, const char *here, const char *there)
{
    HaPlacementIter iter = ha_rules_for(config, vm);
    if (ha_site_same(config, here, there))
        return TRUE;
    HA_EACH_PLACEMENT (rule, iter)
        if (ha_placement_by_site(rule) || (rule->kind == HA_PLACEMENT_PREFER && rule->sites->len &&
                                              ha_rules_prefers(config, vm, here) && !ha_rules_prefers(config, vm, there)))
            return FALSE;
    return TRUE;
}

static char *awaited_key(const HaPlacement *rule, const char *node)
{
    return g_strdup_printf("%d%s\t%s", rule->of_group, rule->name, node);
}

/* The problem has a migrating VM on its source, and a crashed or starting one nowhere. */
static void find_awaited(Builder *builder)
{
    const HaView *view = builder->cluster->view;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (!ha_rules_has(view->config, vm, HA_PLACEMENT_APART))
            continue;
        HaWhere where = ha_view_where(view, vm->name);
        const char *node = ha_promises_expected_on(view, vm, where);
        HaPlacementIter iter = ha_rules_for(view->config, vm);
        HA_EACH_PLACEMENT (rule, iter)
            if (rule->kind == HA_PLACEMENT_APART && node && g_strcmp0(node, where.node) != 0)
                g_hash_table_add(builder->awaited, awaited_key(rule, node));
    }
}

static gboolean is_awaited(const Builder *builder, const HaConfigVm *vm, const char *node)
{
    HaPlacementIter iter = ha_rules_for(builder->cluster->view->config, vm);
    HA_EACH_PLACEMENT (rule, iter) {
        g_autofree char *key = rule->kind == HA_PLACEMENT_APART ? awaited_key(rule, node) : NULL;
        if (key && g_hash_table_contains(builder->awaited, key))
            return TRUE;
    }
    return FALSE;
}

static void find_seats(Builder *builder)
{
    const HaView *view = builder->cluster->view;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
        if (ha_seats_matter(needs))
            ha_seats_put(builder->seats, vm->name, needs, ha_promises_expected_on(view, vm, ha_view_where(view, vm->name)));
    }
}

/* @node: it reports. */
static gboolean has_seat(const Builder *builder, const HaConfigVm *vm, const char *node)
{
    g_autofree char *port = ha_seats_port(builder->seats, vm->name, node);
    g_autofree char *pages = ha_seats_pages(builder->seats, vm->name, ha_view_report(builder->cluster->view, node));
    return !port && !pages;
}

/* @confined: only the hosts of its site. */
static guint32 set_for(Builder *builder, const HaConfigVm *vm, const HaNeeds *needs, gboolean confined)
{
    const HaView *view = builder->cluster->view;
    const HaGroup *group = ha_config_group_of(view->config, vm);
    g_autoptr(GString) key = g_string_new(group ? group->name : "");
    const HaPlacedVm *placed = ha_placements_vm(view->config->placements, vm->name);
    for (guint i = 0; placed && i < placed->rules->len; i++)
        g_string_append_printf(key, "\n%s", ((const HaPlacement *)placed->rules->pdata[i])->name);
    g_string_append_c(key, '\t');
    add_strings(key, needs->storage);
    add_strings(key, needs->bridges);
    add_strings(key, needs->mtus);
    add_strings(key, needs->growing);
    add_bars(key, view, vm);
    g_string_append_printf(key, "%s\t", ha_seats_matter(needs) ? vm->name : "");
    const char *cpu = ha_place_cpu(view, vm->name);
    const char *here = ha_view_where(view, vm->name).node;
    g_string_append_printf(
        key, "%s\t%s", cpu ? cpu : "", ha_ground_move_key(here ? ha_view_report(view, here) : NULL));
    const char *site = ha_site_of(view->config, here);
    if (builder->cluster->sets)
        g_string_append_printf(key, "\t%s\t%d%d", site ? site : "", confined, ha_rules_prefers(view->config, vm, here));
    /* A failback would undo the move. A drain may still make room that way, since a failback waits for its end. */
    gboolean stays_preferred = builder->load != HA_CLUSTER_STATIC && !ha_failback_is_away(view->config, vm, here);
    g_string_append_printf(key, "\t%d", stays_preferred);
    guint known = GPOINTER_TO_UINT(g_hash_table_lookup(builder->sets, key->str));
    if (known)
        return known - 1;
    guint32 set = ha_problem_add_set(builder->cluster->problem);
    for (guint32 node = 0; node < view->config->nodes->len; node++) {
        const char *name = ha_cluster_node(builder->cluster, node);
        if (ha_rules_wants(view->config, vm, name) && /* a soft wish for certain nodes is kept too: no plan of ours breaks it */
            (confined ? ha_site_same(view->config, here, name) : keeps_site(view->config, vm, here, name)) &&
            !(stays_preferred && ha_failback_is_away(view->config, vm, name)) &&
            !is_awaited(builder, vm, name) && ha_place_allows(view, vm->name, name) &&
            has_seat(builder, vm, name))
            ha_problem_allow(builder->cluster->problem, set, node);
    }
    g_hash_table_insert(builder->sets, g_strdup(key->str), GUINT_TO_POINTER(set + 1));
    return set;
}

static guint32 apart_for(Builder *builder, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(builder->cluster->view->config, vm);
    if (!group || group->affinity != HA_AFFINITY_APART || vm->exempt)
        return HA_SOLVE_NONE;
    guint known = GPOINTER_TO_UINT(g_hash_table_lookup(builder->apart, group->name));
    if (known)
        return known - 1;
    g_hash_table_insert(
        builder->apart, g_strdup(group->name), GUINT_TO_POINTER(builder->cluster->problem->n_apart + 1));
    return builder->cluster->problem->n_apart++;
}

static gboolean held_together(const HaView *view, const HaConfigVm *vm)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    return (ha_rules_has(view->config, vm, HA_PLACEMENT_TOGETHER) && !vm->exempt) ||
           (group && group->evacuation == HA_EVACUATE_NEVER);
}

/* ---- building ---- */

static void add_vm(Builder *builder, const HaConfigVm *known)
{
    HaCluster *cluster = builder->cluster;
    const HaView *view = cluster->view;
    HaWhere where = ha_view_where(view, known->name);
    guint32 node = where.node ? ha_cluster_find_node(cluster, where.node) : HA_SOLVE_NONE;
    const HaNeeds *needs = known->definition ? ha_view_needs(view, known->definition) : NULL;
    if (node == HA_SOLVE_NONE)
        return;
    HaSolveVm *vm = &cluster->problem->vms[cluster->vms->len];
    vm->node = node;
    vm->mem_mib = ha_view_mem_there_mib(view, known, &where);
    vm->vcpus = where.report ? where.report->vcpus : known->vcpus;
    vm->load = load_of(builder, known->name, vm->vcpus, &vm->variance);
    vm->cost = cost_of(builder, known, where.report, vm);
    const HaGroup *group = ha_config_group_of(view->config, known);
    vm->tier = group ? group->tier : HA_TIER_DEFAULT;
    vm->apart = apart_for(builder, known);
    ha_apart_fill(cluster->problem, view->config, known, HA_RULE_SOFT, vm);
    vm->fixed = known->pin || !needs || (is_forecast(builder) && vm->variance <= 0) ||
                ha_plan_movable(view, known->name, NULL) != HA_BLOCK_NONE || held_together(view, known);
    vm->nodes = vm->fixed ? HA_SOLVE_NONE : set_for(builder, known, needs, FALSE);
    if (cluster->sets) {
        guint32 *sets = &cluster->sets[2 * (gsize)cluster->vms->len];
        sets[0] = vm->nodes;
        sets[1] = vm->fixed ? HA_SOLVE_NONE : set_for(builder, known, needs, TRUE);
    }
    g_ptr_array_add(cluster->vms, (gpointer)known);
}

/* Memory that is taken or promised on a node by what is not one of its VMs in the problem: the view knows the sum. */
static void fill_node(Builder *builder, guint32 node, const guint64 *own_mib)
{
    const HaView *view = builder->cluster->view;
    const HaConfigNode *known = view->config->nodes->pdata[node];
    const HaReport *report = ha_view_report(view, known->node);
    HaSolveNode *to = &builder->cluster->problem->nodes[node];
    guint64 used;
    ha_view_node_mem(view, known->node, &to->mem_mib, &used);
    to->mem_fixed_mib = used > own_mib[node] ? used - own_mib[node] : 0;
    to->cores = report ? report->cores : 0;
    to->takes =
        report && report->libvirt == HA_LIBVIRT_OK && report->cores && known->state == HA_NODE_ONLINE &&
        !known->standby && !known->maintenance && ha_node_wish(known)->kind != HA_WISH_DRAIN &&
        (builder->load == HA_CLUSTER_STATIC || known->grade < HA_GRADE_DEGRADED); /* no new VMs for balance's sake */
    for (guint i = 0; report && i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        guint32 managed = ha_cluster_find_vm(builder->cluster, vm->name);
        if (managed != HA_SOLVE_NONE)
            continue;
        double variance;
        to->load_fixed += load_of(builder, vm->name, vm->vcpus, &variance);
        to->variance_fixed += variance;
        to->vcpus_fixed += vm->vcpus;
    }
}

HaCluster *ha_cluster_new(const HaView *view, const HaLimits *limits, HaClusterLoad load)
{
    HaCluster *cluster = g_new0(HaCluster, 1);
    Builder builder = {.cluster = cluster,
        .load = load,
        .limits = limits,
        .seats = ha_seats_new(),
        .bandwidth = g_new0(guint64, view->config->nodes->len + 1),
        .policies = g_hash_table_new_full(NULL, NULL, NULL, (GDestroyNotify)ha_policy_free),
        .sets = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        .awaited = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
        .apart = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    const HaConfig *config = view->config;
    cluster->view = view;
    cluster->vms = g_ptr_array_new();
    cluster->problem = ha_problem_new(config->nodes->len, config->vms->len);
    ha_apart_reserve(cluster->problem, config);
    cluster->sets = ha_sites_used(config) ? g_new0(guint32, 2 * (gsize)config->vms->len + 1) : NULL;
    if (is_forecast(&builder))
        learn_common(&builder);
    for (guint32 node = 0; node < config->nodes->len; node++)
        builder.bandwidth[node] = ha_plan_bandwidth(view, limits, ha_cluster_node(cluster, node));
    find_awaited(&builder);
    find_seats(&builder);
    for (guint i = 0; i < config->vms->len; i++)
        add_vm(&builder, config->vms->pdata[i]);
    cluster->problem->n_vms = cluster->vms->len;
    g_autofree guint64 *own_mib = g_new0(guint64, config->nodes->len + 1);
    for (guint i = 0; i < cluster->vms->len; i++)
        own_mib[cluster->problem->vms[i].node] += cluster->problem->vms[i].mem_mib;
    for (guint32 node = 0; node < config->nodes->len; node++)
        fill_node(&builder, node, own_mib);
    g_hash_table_unref(builder.sets);
    g_hash_table_unref(builder.apart);
    g_hash_table_unref(builder.awaited);
    g_hash_table_unref(builder.policies);
    ha_seats_free(builder.seats);
    g_free(builder.bandwidth);
    return cluster;
}

void ha_cluster_free(HaCluster *cluster)
{
    if (!cluster)
        return;
    ha_problem_free(cluster->problem);
    g_ptr_array_unref(cluster->vms);
    g_free(cluster->sets);
    g_free(cluster);
}

gboolean ha_cluster_confine(HaCluster *cluster, gboolean confined)
{
    for (gsize vm = 0; cluster->sets && vm < cluster->vms->len; vm++)
        cluster->problem->vms[vm].nodes = cluster->sets[2 * vm + (confined ? 1 : 0)];
    return cluster->sets != NULL;
}

const char *ha_cluster_node(const HaCluster *cluster, guint32 node)
{
    return ((const HaConfigNode *)cluster->view->config->nodes->pdata[node])->node;
}

const char *ha_cluster_vm(const HaCluster *cluster, guint32 vm)
{
    return ((const HaConfigVm *)cluster->vms->pdata[vm])->name;
}

guint32 ha_cluster_find_node(const HaCluster *cluster, const char *node)
{
    guint index;
    return ha_sorted_index(cluster->view->config->nodes, node, &index) ? index : HA_SOLVE_NONE;
}

guint32 ha_cluster_find_vm(const HaCluster *cluster, const char *vm)
{
    guint index;
    return ha_sorted_index(cluster->vms, vm, &index) ? index : HA_SOLVE_NONE;
}
