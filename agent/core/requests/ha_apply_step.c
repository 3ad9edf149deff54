/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_apply_step.h"

#include <string.h>

#include "agent/core/model/ha_discovery.h"
#include "agent/core/requests/ha_apply_pass.h"
#include "agent/core/util/ha_sorted.h"

#define FEW_VMS 250u     /* among more, each action takes Pacemaker longer in proportion */
#define START_ACTIONS 2u /* the start or the reload, and the monitor */

typedef enum { PHASE_REMOVE, PHASE_STOP, PHASE_DEFINE, PHASE_START } Phase;

/* All that the manifest wants of one VM goes into one step. */
typedef struct {
    const char *vm; /* first: sorted by it; borrowed from the manifest or the configuration */
    Phase phase;
    guint depth; /* of its group in the start order */
    guint tier;
    guint actions;
    gboolean later;
    gboolean joins; /* another group, in the first step */
} Work;

typedef struct {
    const HaConfig *config;
    const HaManifest *manifest;
    GHashTable *depths; /* group's name, borrowed -> its depth; only looked up */
    guint probes;       /* of a new VM */
} Order;

/* ---- the order ---- */

static const HaGroup *group_after(const Order *order, const char *name)
{
    const HaGroup *group = ha_sorted_find(order->manifest->groups, name);
    return group ? group : ha_config_find_group(order->config, name);
}

/* How many groups have to start before this one, one after the other. The plan has refused circles. */
static guint depth_of(const Order *order, const HaGroup *group)
{
    guint depth = 0;
    if (g_hash_table_contains(order->depths, group->name))
        return GPOINTER_TO_UINT(g_hash_table_lookup(order->depths, group->name));
    g_hash_table_insert(order->depths, group->name, NULL);
    for (guint i = 0; i < group->after->len; i++) {
        const HaGroup *before = group_after(order, group->after->pdata[i]);
        if (before)
            depth = MAX(depth, depth_of(order, before) + 1);
    }
    g_hash_table_insert(order->depths, group->name, GUINT_TO_POINTER(depth));
    return depth;
}

static gint compare(guint a, guint b)
{
    return (a > b) - (a < b);
}

static gint compare_work(gconstpointer a, gconstpointer b)
{
    const Work *left = *(const Work *const *)a, *right = *(const Work *const *)b;
    if (left->phase != right->phase)
        return compare(left->phase, right->phase);
    if (left->depth != right->depth) /* what starts last is stopped first */
        return left->phase == PHASE_STOP ? compare(right->depth, left->depth) : compare(left->depth, right->depth);
    return left->tier != right->tier ? compare(left->tier, right->tier) : strcmp(left->vm, right->vm);
}

/* ---- the work ---- */

static gboolean is_paced(const HaChange *change)
{
    return change->vm && change->kind != HA_CHANGE_VM_GROUP_SET;
}

static Work *work_of(const Order *order, GPtrArray *works, const char *vm)
{
    Work *work = (Work *)ha_sorted_find(works, vm);
    if (work)
        return work;
    const HaManifestVm *wanted = ha_sorted_find(order->manifest->vms, vm);
    const HaGroup *group = wanted ? group_after(order, wanted->group) : NULL;
    work = g_new0(Work, 1);
    *work = (Work){.vm = wanted ? wanted->name : ha_config_find_vm(order->config, vm)->name, .phase = PHASE_DEFINE};
    work->depth = group ? depth_of(order, group) : 0;
    work->tier = group ? group->tier : HA_TIER_DEFAULT;
    ha_sorted_put(works, work);
    return work;
}

static void note_change(const Order *order, Work *work, const HaChange *change)
{
    const HaConfigVm *old = ha_config_find_vm(order->config, change->vm);
    if (change->kind == HA_CHANGE_VM_REMOVE) { /* each host deletes its history */
        work->phase = PHASE_REMOVE;
        work->actions += old->places->len;
    } else if (change->kind == HA_CHANGE_VM_DEFINE) {
        work->actions += old->wanted_running ? START_ACTIONS : 0;
    } else {
        work->phase = change->running || change->kind == HA_CHANGE_VM_ADD ? PHASE_START : PHASE_STOP;
        work->actions += old || change->running ? START_ACTIONS : 0;
        work->actions += old ? 0 : order->probes;
    }
}

/* Returns: (transfer full) Work*, ascending vm. */
static GPtrArray *list_work(const HaView *view, const HaManifest *manifest, const GPtrArray *changes)
{
    g_autoptr(GHashTable) depths = g_hash_table_new(g_str_hash, g_str_equal);
    GPtrArray *works = g_ptr_array_new_with_free_func(g_free);
    guint n_added = 0;
    for (guint i = 0; i < changes->len; i++)
        n_added += ((const HaChange *)changes->pdata[i])->kind == HA_CHANGE_VM_ADD;
    gboolean unprobed =
        ha_view_everyone_answered(view) && ha_discovery_is_limited(view, MIN(n_added, HA_APPLY_STEP_VMS));
    Order order = {view->config, manifest, depths, unprobed ? 0 : view->config->nodes->len};
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (!is_paced(change))
            continue;
        Work *work = work_of(&order, works, change->vm);
        note_change(&order, work, change);
        if (change->kind == HA_CHANGE_VM_ADD && unprobed && ha_view_where(view, change->vm).node)
            work->actions += view->config->nodes->len;
    }
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        Work *work = change->kind == HA_CHANGE_VM_GROUP_SET ? (Work *)ha_sorted_find(works, change->vm) : NULL;
        if (work)
            work->joins = TRUE;
    }
    return works;
}

guint ha_apply_step_actions(guint n_vms)
{
    return HA_APPLY_STEP_ACTIONS * FEW_VMS / MAX(n_vms, FEW_VMS);
}

/* Returns: how many of @works it has marked as later. */
static guint defer(const GPtrArray *works, guint n_vms)
{
    guint actions_max = ha_apply_step_actions(n_vms);
    g_autoptr(GPtrArray) ordered = g_ptr_array_new();
    guint actions = 0, n_later = 0;
    g_ptr_array_extend(ordered, (GPtrArray *)works, NULL, NULL);
    g_ptr_array_sort(ordered, compare_work);
    for (guint i = 0; i < ordered->len; i++) {
        Work *work = ordered->pdata[i];
        actions += work->actions;
        work->later = i > 0 && (actions > actions_max || i >= HA_APPLY_STEP_VMS);
        n_later += work->later ? 1 : 0;
    }
    return n_later;
}

/* ---- the cut ---- */

static gboolean is_later(const GPtrArray *works, const char *vm)
{
    const Work *work = ha_sorted_find(works, vm);
    return work && work->later;
}

static gboolean waits(const GPtrArray *works, const HaChange *change)
{
    if (change->kind == HA_CHANGE_GROUP_DELETE || change->kind == HA_CHANGE_PROPERTY_DROP)
        return TRUE;
    return is_paced(change) && is_later(works, change->vm);
}

static gboolean line_waits(const GPtrArray *works, const HaApplyLine *line)
{
    if (g_str_has_prefix(line->subject, HA_APPLY_VMS ".")) {
        const Work *work = ha_sorted_find(works, line->subject + strlen(HA_APPLY_VMS "."));
        return work && work->later && !work->joins;
    }
    return line->kind == HA_APPLY_REMOVE && !g_str_has_prefix(line->subject, "hosts.");
}

guint ha_apply_step(const HaView *view, const HaManifest *manifest, HaApply *apply)
{
    g_autoptr(GPtrArray) works = list_work(view, manifest, apply->changes);
    guint n_later = defer(works, view->config->vms->len);
    if (n_later == 0)
        return 0;
    for (guint i = apply->changes->len; i-- > 0;)
        if (waits(works, apply->changes->pdata[i]))
            g_ptr_array_remove_index(apply->changes, i);
    for (guint i = apply->lines->len; i-- > 0;)
        if (line_waits(works, apply->lines->pdata[i]))
            g_ptr_array_remove_index(apply->lines, i);
    return n_later;
}

char *ha_apply_step_answer(guint n_written, guint n_left)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "%u change%s written", n_written, n_written == 1 ? "" : "s");
    if (n_left)
        g_string_append_printf(text, HA_WORDING_LEFT "%u", n_left);
    return g_string_free(text, FALSE);
}
