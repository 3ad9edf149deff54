/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_capacity.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_capacity_model.h"
#include "agent/core/plan/ha_loss.h"
#include "agent/core/util/ha_sorted.h"

static gint worse_first(gconstpointer a, gconstpointer b)
{
    const HaCapacityLoss *x = *(HaCapacityLoss *const *)a, *y = *(HaCapacityLoss *const *)b;
    if (x->n_short != y->n_short)
        return x->n_short > y->n_short ? -1 : 1;
    for (guint i = 0; i < MIN(x->hosts->len, y->hosts->len); i++) {
        gint order = strcmp(x->hosts->pdata[i], y->hosts->pdata[i]);
        if (order)
            return order;
    }
    return 0;
}

static void note_compromise(HaCapacity *capacity, const HaCapacityVm *vm)
{
    GPtrArray *names = capacity->compromised[vm->compromise];
    if (!ha_strings_find(names, vm->vm)) {
        g_ptr_array_add(names, g_strdup(vm->vm));
        ha_strings_sort(names);
    }
}

static void take_loss(Model *model, HaCapacity *capacity)
{
    HaCapacityLoss *loss = ha_capacity_model_lose(model);
    capacity->n_sets++;
    capacity->n_bad += loss->n_short > 0;
    for (guint i = 0; !loss->n_short && i < loss->compromised->len; i++)
        note_compromise(capacity, loss->compromised->pdata[i]);
    if (capacity->lose > 1 && !loss->n_short && !model->tells) {
        ha_capacity_loss_free(loss);
        return;
    }
    g_ptr_array_add(capacity->losses, loss);
    if (capacity->lose > 1 && capacity->losses->len > 2 * HA_CAPACITY_LISTED) {
        g_ptr_array_sort(capacity->losses, worse_first);
        g_ptr_array_set_size(capacity->losses, HA_CAPACITY_LISTED);
    }
}

typedef struct {
    Model *model;
    HaCapacity *capacity;
} Taker;

static gboolean take_set(const guint *lost, guint n, gpointer data)
{
    const Taker *taker = data;
    for (guint i = 0; i < n; i++)
        taker->model->lost[lost[i]] = TRUE;
    take_loss(taker->model, taker->capacity);
    for (guint i = 0; i < n; i++)
        taker->model->lost[lost[i]] = FALSE;
    return TRUE;
}

static gint by_used_descending(gconstpointer a, gconstpointer b, gpointer data)
{
    const Model *model = data;
    guint64 x = model->nodes[*(const guint *)a].used_mib, y = model->nodes[*(const guint *)b].used_mib;
    return x != y ? (x > y ? -1 : 1) : (gint) * (const guint *)a - (gint) * (const guint *)b;
}

static gint by_index(gconstpointer a, gconstpointer b)
{
    return (gint) * (const guint *)a - (gint) * (const guint *)b;
}

/* The hosts that can be lost; when their sets are too many, the fullest of them. */
static GArray *hosts_to_lose(Model *model, HaCapacity *capacity)
{
    GArray *hosts = g_array_new(FALSE, FALSE, sizeof(guint));
    for (guint i = 0; i < model->n_nodes; i++)
        if (((const HaConfigNode *)model->view->config->nodes->pdata[i])->state == HA_NODE_ONLINE)
            g_array_append_val(hosts, i);
    guint at_most = ha_loss_hosts_max(hosts->len, capacity->lose, HA_CAPACITY_SETS_MAX);
    capacity->exhaustive = at_most == hosts->len;
    if (!capacity->exhaustive) {
        g_array_sort_with_data(hosts, by_used_descending, model);
        g_array_set_size(hosts, at_most);
        g_array_sort(hosts, by_index);
    }
    return hosts;
}

static HaCapacity *capacity_new(guint lose)
{
    HaCapacity *capacity = g_new0(HaCapacity, 1);
    capacity->lose = lose;
    capacity->losses = g_ptr_array_new_with_free_func((GDestroyNotify)ha_capacity_loss_free);
    capacity->tied = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < HA_COMPROMISES; i++)
        capacity->compromised[i] = g_ptr_array_new_with_free_func(g_free);
    return capacity;
}

/* Of the hosts that are asked for, or else of any. */
static void note_tied(const Model *model, GPtrArray *tied)
{
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = &g_array_index(model->guests, Guest, i);
        if (guest->tied && (!model->tells || model->lost[guest->at]))
            g_ptr_array_add(tied, g_strdup(guest->vm->name));
    }
    ha_strings_sort(tied);
}

HaCapacity *ha_capacity_check(const HaView *view, guint lose)
{
    g_assert(lose >= 1 && lose <= HA_CAPACITY_LOSE_MAX && view->config);
    HaCapacity *capacity = capacity_new(lose);
    Model model = ha_capacity_model_new(view, ha_rules_of(view->config));
    g_autoptr(GArray) hosts = hosts_to_lose(&model, capacity);
    Taker taker = {&model, capacity};
    ha_loss_each(hosts, lose, take_set, &taker);
    note_tied(&model, capacity->tied);
    if (lose > 1)
        g_ptr_array_sort(capacity->losses, worse_first);
    ha_capacity_model_clear(&model);
    return capacity;
}

static HaCapacity *check_hosts(const HaView *view, HaRules *rules, const char *const *nodes, guint n)
{
    HaCapacity *capacity = capacity_new(n);
    capacity->exhaustive = TRUE;
    Model model = ha_capacity_model_new(view, rules);
    model.tells = TRUE;
    for (guint i = 0; i < n; i++) {
        guint index = 0;
        gboolean known = ha_sorted_index(view->config->nodes, nodes[i], &index);
        g_assert(known);
        model.lost[index] = TRUE;
    }
    take_loss(&model, capacity);
    note_tied(&model, capacity->tied);
    ha_capacity_model_clear(&model);
    return capacity;
}

HaCapacity *ha_capacity_check_node(const HaView *view, const char *node)
{
    return check_hosts(view, ha_rules_of(view->config), &node, 1);
}

HaCapacity *ha_capacity_check_site(const HaView *view, const char *site)
{
    g_autoptr(GPtrArray) nodes = ha_site_nodes(view->config, site);
    g_assert(nodes->len > 0);
    HaRules *rules = ha_rules_of(view->config);
    ha_rules_apart_by_host(rules); /* Pacemaker recovers VMs that are kept apart by site in one site if it has to */
    HaCapacity *capacity = check_hosts(view, rules, (const char *const *)nodes->pdata, nodes->len);
    capacity->site = g_strdup(site);
    return capacity;
}

void ha_capacity_free(HaCapacity *capacity)
{
    if (!capacity)
        return;
    g_ptr_array_unref(capacity->losses);
    g_ptr_array_unref(capacity->tied);
    for (guint i = 0; i < HA_COMPROMISES; i++)
        g_ptr_array_unref(capacity->compromised[i]);
    g_free(capacity->site);
    g_free(capacity);
}
