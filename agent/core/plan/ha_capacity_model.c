/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_capacity_model.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_crowding.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/util/ha_sorted.h"

#define REASONS_SHOWN 3u
#define EFFORT 100000u

/* What a VM gives up to be restarted, in the order in which the packing tries it. */
typedef enum { KEEP_ALL = 0, VIOLATE_AFFINITY = 1 << 0, USE_LAST_RESORT = 1 << 1, GIVE_ALL = (1 << 2) - 1 } Concession;

/* ---- the model ---- */

static guint node_index(const HaConfig *config, const char *node)
{
    guint index;
    return node && ha_sorted_index(config->nodes, node, &index) ? index : NOWHERE;
}

static gint by_size(gconstpointer a, gconstpointer b)
{
    const Guest *x = a, *y = b;
    if (x->mem_mib != y->mem_mib)
        return x->mem_mib > y->mem_mib ? -1 : 1;
    return strcmp(x->vm->name, y->vm->name);
}

static gboolean has_hard_rule(const HaConfig *config, const HaConfigVm *vm)
{
    HaPlacementIter iter = ha_rules_for(config, vm);
    HA_EACH_PLACEMENT (rule, iter)
        if (rule->strength == HA_RULE_HARD && rule->kind != HA_PLACEMENT_PREFER)
            return TRUE;
    return FALSE;
}

static void add_guest(Model *model, const HaConfigVm *vm)
{
    const HaView *view = model->view;
    const char *where = ha_view_where(view, vm->name).node;
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    guint here = node_index(view->config, where);
    Guest guest = {.vm = vm,
        .mem_mib = ha_view_vm_mem_mib(view, vm->name),
        .at = vm->pin ? node_index(view->config, vm->pin) : here,
        .ruled = has_hard_rule(view->config, vm),
        .bound = ha_rules_bond(view->config, vm),
        .seated = ha_seats_matter(needs),
        .tied = needs && needs->local_disk};
    if (guest.seated)
        ha_seats_put(model->seats, vm->name, needs, vm->pin ? vm->pin : where);
    ha_rules_put(model->rules, vm->name, vm->group, vm->pin ? vm->pin : where);
    if (here != NOWHERE && guest.at != here) /* ha_view_node_mem has it on both */
        model->nodes[here].used_mib -= MIN(guest.mem_mib, model->nodes[here].used_mib);
    if (vm->wanted_running && vm->managed && guest.at != NOWHERE)
        g_array_append_val(model->guests, guest);
    else if (vm->wanted_running && vm->managed && guest.mem_mib)
        g_array_append_val(model->waiting_mib, guest.mem_mib);
}

Model ha_capacity_model_new(const HaView *view, HaRules *rules)
{
    const HaConfig *config = view->config;
    Model model = {.view = view, .n_nodes = config->nodes->len, .rules = rules, .seats = ha_seats_new()};
    model.nodes = g_new0(Node, model.n_nodes);
    model.lost = g_new0(gboolean, model.n_nodes);
    model.free_mib = g_new0(guint64, model.n_nodes);
    model.guests = g_array_new(FALSE, FALSE, sizeof(Guest));
    model.waiting_mib = g_array_new(FALSE, FALSE, sizeof(guint64));
    model.effort = EFFORT;
    for (guint i = 0; i < model.n_nodes; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        model.nodes[i].name = node->node;
        model.nodes[i].last_resort = ha_place_is_last_resort(view, node);
        model.nodes[i].degraded = node->grade >= HA_GRADE_DEGRADED;
        model.nodes[i].takes = model.nodes[i].last_resort || ha_place_in_service(view, node);
        ha_view_node_mem(view, node->node, &model.nodes[i].capacity_mib, &model.nodes[i].used_mib);
    }
    for (guint i = 0; i < config->vms->len; i++)
        add_guest(&model, config->vms->pdata[i]);
    g_array_sort(model.guests, by_size);
    model.verdicts = g_new0(guint8, (gsize)model.guests->len * model.n_nodes + 1);
    return model;
}

void ha_capacity_model_clear(Model *model)
{
    g_free(model->nodes);
    g_free(model->lost);
    g_free(model->free_mib);
    g_free(model->verdicts);
    g_array_unref(model->guests);
    g_array_unref(model->waiting_mib);
    ha_rules_free(model->rules);
    ha_seats_free(model->seats);
}

static Guest *guest_at(const Model *model, guint index)
{
    return &g_array_index(model->guests, Guest, index);
}

/* What does not depend on where the others are. */
static gboolean allowed_fixed(Model *model, guint guest, guint node)
{
    guint8 *verdict = &model->verdicts[(gsize)guest * model->n_nodes + node];
    if (*verdict == UNASKED)
        *verdict = ha_place_check_recovery(
                       model->view, guest_at(model, guest)->vm->name, model->nodes[node].name, NULL) == HA_BLOCK_NONE
                       ? ALLOWED
                       : FORBIDDEN;
    return *verdict == ALLOWED;
}

/* What does: the rules of its group; ports and huge pages that others use. @ret_why: nullable; (transfer full). */
static gboolean others_allow(const Model *model, const Guest *guest, guint node, Concession concession, char **ret_why)
{
    const char *vm = guest->vm->name, *name = model->nodes[node].name;
    if (guest->ruled &&
        (concession & VIOLATE_AFFINITY ? ha_rules_exclude(model->rules, vm, guest->vm->group, name, ret_why)
                                       : ha_rules_forbid(model->rules, vm, guest->vm->group, name, ret_why)))
        return FALSE;
    if (!guest->seated)
        return TRUE;
    g_autofree char *port = ha_seats_port(model->seats, vm, name);
    char *why = port ? g_strdup_printf("another VM uses the same port (%s)", port)
                     : ha_seats_pages(model->seats, vm, ha_view_report(model->view, name));
    gboolean allows = why == NULL;
    if (ret_why)
        *ret_why = why;
    else
        g_free(why);
    return allows;
}

static gboolean allowed(Model *model, guint index, guint node, Concession concession)
{
    return (!model->nodes[node].last_resort || concession & USE_LAST_RESORT) && allowed_fixed(model, index, node) &&
           others_allow(model, guest_at(model, index), node, concession, NULL);
}

/* ---- one packing ---- */

static gboolean stays(const Model *model, guint node)
{
    return model->nodes[node].takes && !model->lost[node];
}

static void empty_hosts(Model *model)
{
    for (guint i = 0; i < model->n_nodes; i++) {
        const Node *node = &model->nodes[i];
        model->free_mib[i] =
            stays(model, i) && node->capacity_mib > node->used_mib ? node->capacity_mib - node->used_mib : 0;
    }
}

static void tell(Model *model, const Guest *guest, const char *node)
{
    if (guest->ruled)
        ha_rules_put(model->rules, guest->vm->name, guest->vm->group, node);
    if (guest->seated)
        ha_seats_move(model->seats, guest->vm->name, node);
}

/* The others' idea of where the lost hosts' VMs are: nowhere, or back where they were. */
static void tell_all(Model *model, gboolean back)
{
    for (guint i = 0; i < model->guests->len; i++) {
        Guest *guest = guest_at(model, i);
        if (!model->lost[guest->at])
            continue;
        guest->placed = FALSE;
        if (!back) {
            guest->to = NOWHERE;
            guest->violates = FALSE;
        }
        tell(model, guest, back ? model->nodes[guest->at].name : NULL);
    }
}

/* @tightly: the fullest host that has room, else the emptiest of the healthy ones. */
static gboolean is_better(const Model *model, guint node, guint best, gboolean tightly)
{
    if (!tightly && model->nodes[node].degraded != model->nodes[best].degraded)
        return model->nodes[best].degraded;
    return tightly ? model->free_mib[node] < model->free_mib[best] : model->free_mib[node] > model->free_mib[best];
}

static guint pick(Model *model, guint guest, guint64 needed_mib, gboolean tightly, Concession concession)
{
    guint best = NOWHERE;
    for (guint i = 0; i < model->n_nodes; i++) {
        if (!stays(model, i) || model->free_mib[i] < needed_mib)
            continue;
        if ((best == NOWHERE || is_better(model, i, best, tightly)) && allowed(model, guest, i, concession))
            best = i;
    }
    return best;
}

/* Is this one of those that have to go where @guest goes, itself included? */
static gboolean goes_along(const Model *model, const Guest *guest, const Guest *other)
{
    return model->lost[other->at] && !other->placed && !other->tied &&
           (other == guest || (guest->bound && other->bound == guest->bound));
}

static void put(Model *model, Guest *guest, guint node)
{
    model->free_mib[node] -= MIN(guest->mem_mib, model->free_mib[node]);
    guest->placed = TRUE;
    guest->to = node;
    guest->violates = guest->ruled && ha_rules_violated(model->rules, guest->vm->name, guest->vm->group,
                                          model->nodes[node].name, &guest->violated);
    tell(model, guest, model->nodes[node].name);
}

static gboolean takes_followers(Model *model, const Guest *guest, guint node)
{
    for (guint i = 0; guest->bound && i < model->guests->len; i++)
        if (goes_along(model, guest, guest_at(model, i)) && !allowed(model, i, node, KEEP_ALL))
            return FALSE;
    return TRUE;
}

/* A group that moves as one takes a host with room for all of it; where there is none, as many as fit. */
static gboolean place(Model *model, guint index, gboolean tightly)
{
    Guest *guest = guest_at(model, index);
    guint64 together_mib = guest->mem_mib;
    if (guest->tied)
        return FALSE;
    for (guint i = 0; guest->bound && i < model->guests->len; i++)
        if (i != index && goes_along(model, guest, guest_at(model, i)))
            together_mib += guest_at(model, i)->mem_mib;
    guint node = pick(model, index, together_mib, tightly, KEEP_ALL);
    gboolean all = node != NOWHERE && takes_followers(model, guest, node);
    for (Concession concession = KEEP_ALL; node == NOWHERE && concession <= GIVE_ALL; concession++)
        node = pick(model, index, guest->mem_mib, tightly, concession);
    if (node == NOWHERE)
        return FALSE;
    for (guint i = 0; all && guest->bound && i < model->guests->len; i++)
        if (i != index && goes_along(model, guest, guest_at(model, i)))
            put(model, guest_at(model, i), node);
    put(model, guest, node);
    return TRUE;
}

/* Returns: how many find no place; @down: guint indexes of them. */
static guint pack(Model *model, gboolean tightly, GArray *down)
{
    empty_hosts(model);
    tell_all(model, FALSE);
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = guest_at(model, i);
        if (model->lost[guest->at] && !guest->placed && !place(model, i, tightly))
            g_array_append_val(down, i);
    }
    tell_all(model, TRUE);
    return down->len;
}

/* ---- one loss ---- */

static void capacity_vm_free(HaCapacityVm *vm)
{
    g_free(vm->vm);
    g_free(vm->why);
    g_free(vm);
}

static void place_free(HaCapacityPlace *place)
{
    g_free(place->vm);
    g_free(place->node);
    g_free(place);
}

void ha_capacity_loss_free(HaCapacityLoss *loss)
{
    g_ptr_array_unref(loss->placed);
    g_ptr_array_unref(loss->compromised);
    g_ptr_array_unref(loss->hosts);
    g_ptr_array_unref(loss->down);
    g_free(loss);
}

static char *why_not(Model *model, guint index, guint node)
{
    const Guest *guest = guest_at(model, index);
    g_autofree char *detail = NULL;
    const char *name = model->nodes[node].name;
    HaBlock block = ha_place_check_recovery(model->view, guest->vm->name, name, &detail);
    if (block == HA_BLOCK_NONE && !others_allow(model, guest, node, GIVE_ALL, &detail))
        block = HA_BLOCK_NODE_RULE;
    return g_strdup_printf("%s: %s", name, detail ? detail : ha_block_text(block, NULL));
}

static char *why_nowhere(Model *model, guint guest)
{
    g_autoptr(GString) text = g_string_new("none of the remaining hosts can run it");
    guint shown = 0;
    for (guint i = 0; i < model->n_nodes && shown < REASONS_SHOWN; i++) {
        if (model->lost[i] || allowed(model, guest, i, GIVE_ALL))
            continue;
        g_autofree char *why = why_not(model, guest, i);
        g_string_append_printf(text, "%s%s", shown++ ? ", " : ": ", why);
    }
    return g_strdup(text->str);
}

/* @ret_nowhere: it is no matter of memory. */
static char *why_down(Model *model, guint guest, gboolean *ret_nowhere)
{
    if (guest_at(model, guest)->tied) {
        const char *host = model->nodes[guest_at(model, guest)->at].name;
        return g_strdup_printf("its disk is only on %s, so it stays down until %s is back", host, host);
    }
    guint64 most_mib = 0;
    guint allowing = 0;
    empty_hosts(model);
    for (guint i = 0; i < model->n_nodes; i++) {
        if (!stays(model, i) || !allowed(model, guest, i, GIVE_ALL))
            continue;
        allowing++;
        most_mib = MAX(most_mib, model->free_mib[i]);
    }
    *ret_nowhere = !allowing;
    if (!allowing)
        return why_nowhere(model, guest);
    return g_strdup_printf("needs %" G_GUINT64_FORMAT " MiB, and the %u remaining host%s that can run it ha%s at most "
                           "%" G_GUINT64_FORMAT " MiB free before the other VMs are placed%s",
        guest_at(model, guest)->mem_mib, allowing, allowing == 1 ? "" : "s", allowing == 1 ? "s" : "ve", most_mib,
        guest_at(model, guest)->seated ? ", some of which need the same ports or huge pages" : "");
}

static void add_down(Model *model, HaCapacityLoss *loss, const GArray *down)
{
    guint64 free_mib = 0, needed_mib = loss->mem_mib;
    empty_hosts(model);
    for (guint i = 0; i < model->n_nodes; i++)
        free_mib += model->free_mib[i];
    tell_all(model, FALSE);
    for (guint i = 0; i < down->len; i++) {
        guint index = g_array_index(down, guint, i);
        HaCapacityVm *vm = g_new0(HaCapacityVm, 1);
        vm->vm = g_strdup(guest_at(model, index)->vm->name);
        vm->mem_mib = guest_at(model, index)->mem_mib;
        vm->why = why_down(model, index, &vm->nowhere);
        vm->tied = guest_at(model, index)->tied;
        loss->n_short += !vm->tied;
        needed_mib -= vm->tied ? vm->mem_mib : 0;
        g_ptr_array_add(loss->down, vm);
    }
    tell_all(model, TRUE);
    loss->could_fit = loss->n_short && needed_mib <= free_mib;
    ha_sorted_sort(loss->down);
}

static HaCapacityVm *compromise_of(const Model *model, const Guest *guest)
{
    g_autofree char *owner = guest->violates ? ha_placement_owner(&guest->violated) : NULL;
    HaCapacityVm *vm = g_new0(HaCapacityVm, 1);
    vm->vm = g_strdup(guest->vm->name);
    vm->mem_mib = guest->mem_mib;
    if (model->nodes[guest->to].last_resort) {
        const HaConfigNode *node = model->view->config->nodes->pdata[guest->to];
        gboolean failing = node->grade == HA_GRADE_FAILING;
        vm->compromise = failing ? HA_COMPROMISE_FAILING : HA_COMPROMISE_DRAINED;
        vm->why = g_strdup_printf("would restart on %s, %s, because no other host can take it", node->node,
            failing ? "whose hardware is failing" : "which is being drained");
    } else if (guest->violated.kind == HA_PLACEMENT_TOGETHER) {
        vm->compromise = HA_COMPROMISE_PARTS;
        vm->why = g_strdup_printf("would run apart from other VMs of %s", owner);
    } else {
        gboolean by_site = ha_placement_by_site(&guest->violated);
        vm->compromise = by_site ? HA_COMPROMISE_SITE : HA_COMPROMISE_HOST;
        vm->why = g_strdup_printf("would share a %s with another VM of %s", by_site ? "site" : "host", owner);
    }
    return vm;
}

/* Of the packing at hand. */
static void add_placed(const Model *model, HaCapacityLoss *loss)
{
    g_ptr_array_set_size(loss->placed, 0);
    g_ptr_array_set_size(loss->compromised, 0);
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = guest_at(model, i);
        if (!model->lost[guest->at] || guest->to == NOWHERE)
            continue;
        if (guest->violates || model->nodes[guest->to].last_resort)
            g_ptr_array_add(loss->compromised, compromise_of(model, guest));
        if (!model->tells)
            continue;
        HaCapacityPlace *place = g_new0(HaCapacityPlace, 1);
        place->vm = g_strdup(guest->vm->name);
        place->mem_mib = guest->mem_mib;
        place->node = g_strdup(model->nodes[guest->to].name);
        g_ptr_array_add(loss->placed, place);
    }
    ha_sorted_sort(loss->placed);
    ha_sorted_sort(loss->compromised);
}

/* The memory of the VMs that start after the loss, except the one at @but. Returns: (transfer full) guint64. */
static GArray *rivals_of(const Model *model, guint but)
{
    GArray *rivals = g_array_copy(model->waiting_mib);
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = guest_at(model, i);
        if (i != but && model->lost[guest->at] && !guest->tied)
            g_array_append_val(rivals, guest->mem_mib);
    }
    return rivals;
}

/* @starting_mib: of all VMs that start, this one included. */
static gboolean may_be_crowded_out(Model *model, guint index, guint64 starting_mib)
{
    guint64 mem_mib = guest_at(model, index)->mem_mib, to_fill_mib = 0, free_mib[HA_NODES_MAX];
    guint n = 0;
    for (guint i = 0; i < model->n_nodes && n < HA_NODES_MAX; i++) {
        if (!stays(model, i) || model->free_mib[i] < mem_mib || !allowed(model, index, i, GIVE_ALL))
            continue;
        free_mib[n++] = model->free_mib[i];
        to_fill_mib += model->free_mib[i] - mem_mib + 1;
        if (to_fill_mib > starting_mib - mem_mib)
            return FALSE;
    }
    g_autoptr(GArray) rivals = rivals_of(model, index);
    return ha_crowding_is_possible(mem_mib, free_mib, n, rivals, &model->effort);
}

/* The packing is one way in which the VMs fit. Pacemaker does not count memory, and may choose another. */
static void add_uncertain(Model *model, HaCapacityLoss *loss)
{
    guint64 starting_mib = loss->mem_mib;
    for (guint i = 0; i < model->waiting_mib->len; i++)
        starting_mib += g_array_index(model->waiting_mib, guint64, i);
    empty_hosts(model);
    tell_all(model, FALSE);
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = guest_at(model, i);
        if (!model->lost[guest->at] || guest->tied || !may_be_crowded_out(model, i, starting_mib))
            continue;
        HaCapacityVm *vm = g_new0(HaCapacityVm, 1);
        vm->vm = g_strdup(guest->vm->name);
        vm->mem_mib = guest->mem_mib;
        vm->compromise = HA_COMPROMISE_ORDER;
        vm->why = g_strdup_printf("may stay down: if other VMs start first, no host may have %" G_GUINT64_FORMAT
                                  " MiB left; migrate VMs so that one host has more free memory",
            guest->mem_mib);
        ha_sorted_put(loss->compromised, vm);
    }
    tell_all(model, TRUE);
}

HaCapacityLoss *ha_capacity_model_lose(Model *model)
{
    HaCapacityLoss *loss = g_new0(HaCapacityLoss, 1);
    loss->hosts = g_ptr_array_new_with_free_func(g_free);
    loss->down = g_ptr_array_new_with_free_func((GDestroyNotify)capacity_vm_free);
    loss->placed = g_ptr_array_new_with_free_func((GDestroyNotify)place_free);
    loss->compromised = g_ptr_array_new_with_free_func((GDestroyNotify)capacity_vm_free);
    for (guint i = 0; i < model->n_nodes; i++)
        if (model->lost[i])
            g_ptr_array_add(loss->hosts, g_strdup(model->nodes[i].name));
    for (guint i = 0; i < model->guests->len; i++) {
        const Guest *guest = guest_at(model, i);
        loss->n_vms += model->lost[guest->at];
        loss->mem_mib += model->lost[guest->at] ? guest->mem_mib : 0;
    }
    g_autoptr(GArray) down = g_array_new(FALSE, FALSE, sizeof(guint));
    guint n = pack(model, FALSE, down);
    add_placed(model, loss);
    if (n) {
        g_autoptr(GArray) tighter = g_array_new(FALSE, FALSE, sizeof(guint));
        gboolean better = pack(model, TRUE, tighter) < n;
        if (better)
            add_placed(model, loss);
        add_down(model, loss, better ? tighter : down);
    }
    if (!loss->n_short)
        add_uncertain(model, loss);
    return loss;
}
