/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What changes is copied one level deep; the rest is the view's own. */
#include "agent/core/plan/ha_suppose.h"

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/util/ha_sorted.h"

struct HaSuppose {
    HaView view;
    HaConfig config;
    GPtrArray *vms;    /* HaConfigVm*: the view's, or one of ours */
    GPtrArray *nodes;  /* HaConfigNode*: the view's, or one of ours */
    GPtrArray *needs;  /* HaNeeds*: the view's, and what was added */
    GPtrArray *copies; /* HaConfigVm*, HaConfigNode*, HaNeeds*: shallow */
    GPtrArray *keys;   /* GPtrArray*: of needs that we copied */
    GArray *wishes;    /* HaWish: what the nodes' copies point into */
    GPtrArray *added;  /* HaConfigVm*: whole */
    HaPlacements *placements; /* nullable: ours */
};

static GPtrArray *borrow_all(const GPtrArray *array)
{
    GPtrArray *borrowed = g_ptr_array_sized_new(array->len);
    for (guint i = 0; i < array->len; i++)
        g_ptr_array_add(borrowed, array->pdata[i]);
    return borrowed;
}

HaSuppose *ha_suppose_new(const HaView *view)
{
    HaSuppose *suppose = g_new0(HaSuppose, 1);
    suppose->view = *view;
    suppose->config = *view->config;
    suppose->view.config = &suppose->config;
    suppose->vms = suppose->config.vms = borrow_all(view->config->vms);
    suppose->nodes = suppose->config.nodes = borrow_all(view->config->nodes);
    suppose->needs = suppose->view.needs = borrow_all(view->needs);
    suppose->copies = g_ptr_array_new_with_free_func(g_free);
    suppose->keys = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    suppose->added = g_ptr_array_new_with_free_func((GDestroyNotify)ha_config_vm_free);
    suppose->wishes = g_array_new(FALSE, FALSE, sizeof(HaWish));
    g_array_set_clear_func(suppose->wishes, (GDestroyNotify)ha_wish_clear);
    return suppose;
}

void ha_suppose_free(HaSuppose *suppose)
{
    if (!suppose)
        return;
    g_ptr_array_unref(suppose->vms);
    g_ptr_array_unref(suppose->nodes);
    g_ptr_array_unref(suppose->needs);
    g_ptr_array_unref(suppose->copies);
    g_ptr_array_unref(suppose->keys);
    g_ptr_array_unref(suppose->added);
    g_array_unref(suppose->wishes);
    ha_placements_free(suppose->placements);
    g_free(suppose);
}

const HaView *ha_suppose_view(const HaSuppose *suppose)
{
    return &suppose->view;
}

/* The VM, to be changed. */
static HaConfigVm *own_vm(HaSuppose *suppose, const char *name)
{
    guint index;
    gboolean found = ha_sorted_index(suppose->vms, name, &index);
    g_assert(found);
    HaConfigVm *copy = g_memdup2(suppose->vms->pdata[index], sizeof *copy);
    g_ptr_array_add(suppose->copies, copy);
    suppose->vms->pdata[index] = copy;
    return copy;
}

void ha_suppose_groups(HaSuppose *suppose, const GPtrArray *groups)
{
    suppose->config.groups = (GPtrArray *)groups;
}

void ha_suppose_member(HaSuppose *suppose, const char *vm, const char *group)
{
    own_vm(suppose, vm)->group = (char *)group;
}

void ha_suppose_placements(HaSuppose *suppose, GPtrArray *rules, const GPtrArray *members)
{
    HaPlacements *placements = ha_placements_new(rules);
    for (guint i = 0; !members && i < suppose->vms->len; i++) {
        const HaConfigVm *vm = suppose->vms->pdata[i];
        ha_placements_add_vm(placements, vm->name, vm->group);
    }
    for (guint i = 0; members && i < members->len; i++) {
        const HaRulesMember *member = members->pdata[i];
        ha_placements_add_vm(placements, member->vm, member->group);
        if (ha_sorted_find(suppose->vms, member->vm))
            ha_suppose_member(suppose, member->vm, member->group);
    }
    ha_placements_link(placements, suppose->config.groups);
    ha_placements_free(suppose->placements);
    suppose->placements = placements;
    suppose->config.placements = rules->len ? placements : NULL;
}

void ha_suppose_exempt(HaSuppose *suppose, const char *vm)
{
    own_vm(suppose, vm)->exempt = TRUE;
}

static gboolean probed_anywhere(const HaView *view, const char *key)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report && ha_report_find_storage(report, key))
            return TRUE;
    }
    return FALSE;
}

/* Storage is probed once a VM needs it: of the first one's nothing is known, which speaks against no host. */
static void add_needs(HaSuppose *suppose, const HaNeeds *needs)
{
    HaNeeds *copy = g_memdup2(needs, sizeof *needs);
    copy->storage = g_ptr_array_new();
    for (guint i = 0; i < needs->storage->len; i++)
        if (probed_anywhere(&suppose->view, needs->storage->pdata[i]))
            g_ptr_array_add(copy->storage, needs->storage->pdata[i]);
    g_ptr_array_add(suppose->keys, copy->storage);
    g_ptr_array_add(suppose->copies, copy);
    ha_sorted_put(suppose->needs, copy);
}

void ha_suppose_add(HaSuppose *suppose, const HaNeeds *needs, const char *group)
{
    HaConfigVm *vm = ha_config_vm_new(needs->name);
    vm->definition = g_strdup(needs->hash);
    vm->group = g_strdup(group);
    vm->mem_mib = needs->mem_mib;
    vm->vcpus = needs->vcpus;
    vm->managed = vm->live = TRUE;
    g_ptr_array_add(suppose->added, vm);
    ha_sorted_put(suppose->vms, vm);
    add_needs(suppose, needs);
    ha_suppose_placements(suppose, ha_placements_copy_rules(suppose->config.placements), NULL);
}

void ha_suppose_define(HaSuppose *suppose, const char *vm, const HaNeeds *needs)
{
    own_vm(suppose, vm)->definition = needs->hash;
    if (!ha_view_needs(&suppose->view, needs->hash))
        add_needs(suppose, needs);
}

gboolean ha_suppose_start(HaSuppose *suppose, const char *name)
{
    HaConfigVm *vm = own_vm(suppose, name);
    vm->wanted_running = TRUE;
    if (vm->pin || ha_view_where(&suppose->view, name).node)
        return TRUE;
    const HaNeeds *needs = vm->definition ? ha_view_needs(&suppose->view, vm->definition) : NULL;
    if (needs)
        add_needs(suppose, needs); /* it may have been added a moment ago */
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, &suppose->view);
    ha_promises_spare(promises, &suppose->view, NULL);
    ha_promises_forgive(promises);
    vm->pin = (char *)ha_place_pick(&suppose->view, name, promises, NULL, NULL);
    return vm->pin != NULL;
}

void ha_suppose_move(HaSuppose *suppose, const char *vm, const char *node)
{
    own_vm(suppose, vm)->pin = (char *)node;
}

/* The node, to be changed. */
static HaConfigNode *own_node(HaSuppose *suppose, const char *name)
{
    guint index;
    gboolean found = ha_sorted_index(suppose->nodes, name, &index);
    g_assert(found);
    HaConfigNode *copy = g_memdup2(suppose->nodes->pdata[index], sizeof *copy);
    g_ptr_array_add(suppose->copies, copy);
    suppose->nodes->pdata[index] = copy;
    return copy;
}

void ha_suppose_off(HaSuppose *suppose, const char *name)
{
    own_node(suppose, name)->state = HA_NODE_OFFLINE;
}

void ha_suppose_site(HaSuppose *suppose, const char *name, const char *site)
{
    own_node(suppose, name)->site = (char *)site;
}

void ha_suppose_close(HaSuppose *suppose, const char *name)
{
    HaConfigNode *node = own_node(suppose, name);
    node->wish = (HaWish){.kind = HA_WISH_DRAIN, .since_s = suppose->view.now_s};
    node->imposed = (HaWish){0};
}

void ha_suppose_wish(HaSuppose *suppose, const char *name, const char *text)
{
    HaConfigNode *node = own_node(suppose, name);
    ha_wish_parse(text, &node->wish);
    g_array_append_val(suppose->wishes, node->wish);
}

void ha_suppose_fail(HaSuppose *suppose, const char *name)
{
    own_node(suppose, name)->imposed = (HaWish){.kind = HA_WISH_DRAIN, .hardware = TRUE};
}

void ha_suppose_drain(HaSuppose *suppose, const char *name)
{
    HaConfigNode *node = own_node(suppose, name);
    node->wish.kind = HA_WISH_NONE;
    node->imposed = (HaWish){0};
}
