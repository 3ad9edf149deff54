/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_cib.h"

#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_start_refused.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/plan/ha_park.h"
#include "agent/sim/sim_alert.h"
#include "agent/sim/sim_check.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_disarm.h"
#include "agent/sim/sim_group.h"
#include "agent/sim/sim_guest.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_law.h"
#include "agent/sim/sim_life.h"
#include "agent/sim/sim_named.h"
#include "agent/sim/sim_net.h"
#include "agent/sim/sim_pacemaker.h"
#include "agent/sim/sim_plant.h"
#include "agent/sim/sim_progress.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_schedule.h"
#include "agent/sim/sim_shutdown.h"
#include "agent/core/model/ha_shutdown.h"

#define RECORDED_MS 40 /* from the DC's decision until the pending action stands in the CIB */

/* ---- the picture ---- */

static HaConfigNode *node_picture(const Sim *sim, guint index, gboolean quorate, guint members)
{
    const SimNode *node = &sim->nodes[index];
    HaConfigNode *picture = ha_config_node_new(node->name);
    picture->node_id = index + 1;
    picture->state = node->state;
    if (!quorate)
        picture->state = members & (1u << index) ? HA_NODE_ONLINE : HA_NODE_UNCLEAN;
    picture->standby = node->standby;
    picture->is_dc = sim->dc == index;
    picture->health = node->health;
    picture->site = g_strdup(node->site);
    ha_wish_parse(node->wish, &picture->wish);
    g_ptr_array_unref(picture->alerts);
    picture->alerts = ha_alerts_parse(node->alerts);
    sim_alert_picture(sim, picture);
    return picture;
}

static HaConfigVm *vm_picture(const Sim *sim, const SimVm *vm)
{
    HaConfigVm *picture = ha_config_vm_new(vm->name);
    picture->definition = g_strdup(vm->hash);
    picture->group = g_strdup(vm->group->policy->name);
    picture->mem_mib = vm->mem_mib;
    picture->vcpus = vm->vcpus;
    picture->priority = vm->group->priority;
    picture->wanted_running = vm->wanted_running;
    picture->managed = TRUE;
    picture->home = vm->home == SIM_NOBODY ? NULL : g_strdup(sim_node_name(sim, vm->home));
    picture->parked = vm->parked == SIM_NOBODY    ? NULL
                      : vm->parked == SIM_SHUTDOWN ? g_strdup(HA_SHUTDOWN_PARKED)
                      : vm->parked == SIM_RESTART ? g_strdup(HA_PARK_RESTART)
                                                  : g_strdup(sim_node_name(sim, vm->parked));
    picture->placed = g_strdup(vm->placed);
    picture->unwell = g_strdup(vm->unwell);
    picture->probe_on = g_strdup(vm->probe_on);
    picture->probe_also = g_strdup(vm->probe_also);
    ha_off_parse(vm->off, &picture->off);
    sim_life_picture(sim, vm, picture);
    if (vm->pin != SIM_NOBODY) {
        ha_move_note_parse(vm->pin_text, picture);
        picture->pin = g_strdup(sim_node_name(sim, vm->pin));
    }
    if (vm->mark)
        picture->mark = (HaMark){vm->mark, g_strdup(sim_node_name(sim, vm->mark_from)), g_strdup(picture->pin)};
    picture->threshold = vm->group->policy->restarts + 1;
    picture->live = vm->pin == SIM_NOBODY || vm->pin_mode == HA_MOVE_LIVE;
    for (guint i = 0; i < sim->n_nodes; i++) {
        const SimPlace *place = &vm->places[i];
        if (!place->known || sim->nodes[i].state == HA_NODE_OFFLINE)
            continue;
        HaConfigPlace *copy = ha_config_place_new(sim_node_name(sim, i));
        copy->active = place->active;
        copy->pending = place->pending;
        if (place->pending == HA_OP_MIGRATE_TO && vm->act == SIM_ACT_MIGRATE_TO)
            copy->leaving_for = g_strdup(sim_node_name(sim, vm->act_to));
        copy->failed_migrate_to = place->failed_migrate_to;
        copy->failures = place->refused_ms > sim->now_ms ? HA_FAILURES_MAX : place->crashes;
        copy->found_stopped = place->crashes > 0;
        copy->exit_reason = g_strdup(place->reason);
        copy->start_refusal = place->refused_ms > sim->now_ms ? g_strdup(place->refusal) : NULL;
        g_ptr_array_add(picture->places, copy);
    }
    return picture;
}

static HaGroup *group_picture(const Sim *sim, const SimGroup *group)
{
    HaGroup *picture = ha_group_copy(group->policy);
    if (sim->plant == SIM_PLANT_LAWLESS)
        picture->affinity_strength = picture->only_on_strength = HA_RULE_SOFT;
    if (sim->plant == SIM_PLANT_CURFEW)
        picture->evacuation = HA_EVACUATE_STOP;
    if (sim->plant == SIM_PLANT_HOMESICK)
        picture->failback_delay_s = HA_FAILBACK_DELAY_MIN_S;
    if (sim->plant == SIM_PLANT_MEDDLE)
        picture->alert = HA_ALERT_EVACUATE;
    return picture;
}

/* One device for all. */
static HaFenceDevice *fence_picture(void)
{
    HaFenceDevice *device = ha_fence_device_new("hactl-fence-all");
    device->asks = TRUE;
    return device;
}

HaConfig *sim_cib_picture(const Sim *sim, guint node)
{
    HaConfig *config = ha_config_new();
    config->epoch = sim->epoch;
    config->num_updates = sim->updates;
    config->quorate = sim_group_quorate(sim, node);
    config->dc = sim->dc == SIM_NOBODY ? NULL : g_strdup(sim_node_name(sim, sim->dc));
    config->term = sim->term;
    config->term_owner = g_strdup(sim->term_owner);
    config->moves_per_node = sim->migration_limit;
    config->moves_per_cluster = sim->moves_per_cluster;
    config->probes_limited = sim->probes_limited;
    config->fencing = config->stonith_enabled = TRUE;
    config->has_watchdog = (sim->fence_methods & (SIM_FENCE_WATCHDOG | SIM_FENCE_SBD_DISK)) != 0;
    g_ptr_array_add(config->fences, fence_picture());
    if (sim->plant != SIM_PLANT_RASH)
        ha_disarm_parse(sim->disarm, &config->disarm);
    for (guint i = 0; i < sim->n_nodes; i++)
        g_ptr_array_add(config->nodes, node_picture(sim, i, config->quorate, sim->nodes[node].members));
    for (guint i = 0; i < sim->n_vms; i++)
        g_ptr_array_add(config->vms, vm_picture(sim, &sim->vms[i]));
    ha_config_add_setting(config->properties, "node-health-strategy", "progressive");
    ha_config_add_setting(config->properties, "node-health-base", G_STRINGIFY(SIM_HEALTH_BASE));
    if (sim->balance_level)
        ha_config_add_setting(config->properties, "hactl-balance-level", sim->balance_level);
    if (sim->quiet)
        ha_config_add_setting(config->properties, "hactl-balance-quiet", sim->quiet);
    if (sim->balance_memory)
        ha_config_add_setting(config->properties, "hactl-balance-memory", "even");
    if (sim->batch_limit)
        ha_config_add_setting(config->properties, "batch-limit", sim->batch_limit);
    if (sim->transition_delay)
        ha_config_add_setting(config->properties, "transition-delay", sim->transition_delay);
    if (sim->movers)
        ha_config_add_setting(config->properties, HA_MOVER_PROPERTY, sim->movers);
    if (sim->update)
        ha_config_add_setting(config->properties, HA_UPDATE_PROPERTY, sim->update);
    for (guint i = 0; i < sim->groups->len; i++)
        g_ptr_array_add(config->groups, group_picture(sim, sim->groups->pdata[i]));
    sim_shutdown_picture(sim, config);
    sim_named_picture(sim, config);
    ha_config_sort(config);
    return config;
}

/* ---- changes ---- */

static void pin_set(Sim *sim, const HaChange *change)
{
    SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
    vm->pin = sim_find_node(sim, change->node);
    g_auto(HaMark) mark = ha_mark_parse(change->name);
    vm->mark = mark.id;
    vm->mark_from = mark.id ? sim_find_node(sim, mark.from) : SIM_NOBODY;
    vm->pin_mode = change->mode;
    g_free(vm->pin_text);
    vm->pin_text = g_strdup(change->value);
}

static void pin_clear(Sim *sim, const HaChange *change)
{
    SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
    gboolean target_there = vm->pin != SIM_NOBODY && sim->nodes[vm->pin].state == HA_NODE_ONLINE;
    gboolean runs = sim_host_where(sim, sim_find_vm(sim, change->vm)) != SIM_NOBODY; /* else it is only started anew */
    if (sim_pacemaker_in_flight(vm) && target_there && vm->wanted_running && runs)
        sim_fail(sim, SIM_RESTARTED, "the pin of %s is removed while its migration is in flight: Pacemaker reboots it",
            vm->name);
    sim_cib_unpin(vm);
}

void sim_cib_unpin(SimVm *vm)
{
    vm->pin = SIM_NOBODY;
    vm->mark = 0;
    g_clear_pointer(&vm->pin_text, g_free);
}

static void set_home(Sim *sim, const HaChange *change)
{
    sim->vms[sim_find_vm(sim, change->vm)].home =
        change->kind == HA_CHANGE_HOME_SET ? sim_find_node(sim, change->node) : SIM_NOBODY;
}

static void set_wish(Sim *sim, const HaChange *change)
{
    SimNode *node = &sim->nodes[sim_find_node(sim, change->node)];
    g_free(node->wish);
    node->wish = change->kind == HA_CHANGE_WISH_SET ? g_strdup(change->value) : NULL;
    node->health = node->wish && g_str_has_prefix(node->wish, "drain") ? HA_SCORE_REPEL : 0;
}

static void set_alerts(Sim *sim, const HaChange *change)
{
    SimNode *node = &sim->nodes[sim_find_node(sim, change->node)];
    g_free(node->alerts);
    node->alerts = g_strdup(change->value);
    node->health = change->repels ? HA_SCORE_REPEL : 0;
}

static void set_standby(Sim *sim, const HaChange *change)
{
    guint node = sim_find_node(sim, change->node);
    sim->nodes[node].standby = change->kind == HA_CHANGE_STANDBY_SET;
    if (sim->nodes[node].standby)
        sim_check_standby(sim, node);
}

static void set_role(Sim *sim, const HaChange *change, gboolean running, guint parked)
{
    SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
    vm->wanted_running = running;
    vm->parked = parked;
    vm->excused = TRUE;
    g_clear_pointer(&vm->off, g_free);
}

/* With a drain that may, or by an admin who wants it restarted. */
static void park(Sim *sim, const HaChange *change)
{
    if (strcmp(change->node, HA_SHUTDOWN_PARKED) == 0) {
        set_role(sim, change, FALSE, SIM_SHUTDOWN);
        return;
    }
    gboolean restart = strcmp(change->node, HA_PARK_RESTART) == 0;
    guint node = restart ? SIM_RESTART : sim_find_node(sim, change->node);
    if (!restart)
        sim_law_park(sim, sim_find_vm(sim, change->vm), node);
    set_role(sim, change, FALSE, node);
}

/* An admin, or a drain that may, has its guest asked to shut down. */
static void set_off(Sim *sim, const HaChange *change)
{
    guint index = sim_find_vm(sim, change->vm);
    SimVm *vm = &sim->vms[index];
    HaOff off = {0};
    ha_off_parse(change->value, &off);
    if (off.with && strcmp(off.with, HA_PARK_RESTART) != 0)
        (off.to ? sim_law_restart : sim_law_park)(sim, index, sim_find_node(sim, off.with));
    ha_off_clear(&off);
    g_free(vm->off);
    vm->off = g_strdup(change->value);
    vm->excused |= vm->off != NULL;
}

static void set_probe_hosts(Sim *sim, const HaChange *change)
{
    SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
    g_free(vm->probe_on);
    g_free(vm->probe_also);
    vm->probe_on = g_strdup(change->node);
    vm->probe_also = g_strdup(change->value);
    guint node = sim_find_node(sim, change->node);
    if (node != SIM_NOBODY && !vm->places[node].known && sim->nodes[node].state == HA_NODE_ONLINE)
        vm->places[node] = (SimPlace){.known = TRUE, .active = sim_host_has(sim, node, (guint)(vm - sim->vms))};
}

static void set_property(Sim *sim, const HaChange *change)
{
    char **kept = g_str_equal(change->name, HA_UPDATE_PROPERTY)   ? &sim->update
                  : g_str_equal(change->name, HA_MOVER_PROPERTY)  ? &sim->movers
                  : g_str_equal(change->name, "batch-limit")      ? &sim->batch_limit
                  : g_str_equal(change->name, "transition-delay") ? &sim->transition_delay
                                                                  : NULL;
    g_assert(kept); /* no admin of the simulator asks for others */
    g_free(*kept);
    *kept = g_strdup(change->value);
}

static void apply(Sim *sim, const HaChange *change)
{
    sim_trace(sim, "CIB: change %d %s %s %s", (int)change->kind, change->vm ? change->vm : "",
        change->node ? change->node : "", change->value ? change->value : "");
    switch (change->kind) {
    case HA_CHANGE_PIN_SET:
        pin_set(sim, change);
        break;
    case HA_CHANGE_PIN_CLEAR:
        pin_clear(sim, change);
        break;
    case HA_CHANGE_HOME_SET:
    case HA_CHANGE_HOME_CLEAR:
        set_home(sim, change);
        break;
    case HA_CHANGE_WISH_SET:
    case HA_CHANGE_WISH_CLEAR:
        set_wish(sim, change);
        break;
    case HA_CHANGE_ALERTS_SET:
        set_alerts(sim, change);
        break;
    case HA_CHANGE_STANDBY_SET:
    case HA_CHANGE_STANDBY_CLEAR:
        set_standby(sim, change);
        break;
    case HA_CHANGE_ROLE_SET:
        set_role(sim, change, change->running, SIM_NOBODY);
        break;
    case HA_CHANGE_PARK:
        park(sim, change);
        break;
    case HA_CHANGE_UNPARK:
        if (sim->vms[sim_find_vm(sim, change->vm)].parked != SIM_RESTART &&
            sim->vms[sim_find_vm(sim, change->vm)].parked != SIM_SHUTDOWN)
            sim_law_unpark(sim, sim_find_vm(sim, change->vm));
        set_role(sim, change, TRUE, SIM_NOBODY);
        break;
    case HA_CHANGE_OFF_SET:
    case HA_CHANGE_OFF_CLEAR:
        set_off(sim, change);
        break;
    case HA_CHANGE_UNWELL_SET: {
        SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
        g_free(vm->unwell);
        vm->unwell = g_strdup(change->value);
        break;
    }
    case HA_CHANGE_PLACED_SET: {
        SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
        g_free(vm->placed);
        vm->placed = g_strdup(change->value);
        break;
    }
    case HA_CHANGE_VM_RENAME:     /* no simulated admin asks for it */
    case HA_CHANGE_MONITOR_SET:   /* the simulated cluster is too small for it */
    case HA_CHANGE_CLONE_ORDER_SET: /* the simulated cluster has no clones */
    case HA_CHANGE_CLONE_ORDER_CLEAR:
    case HA_CHANGE_DISK_HOST_SET: /* simulated hosts have no files, and report no images */
        break;
    case HA_CHANGE_PROBE_HOSTS_SET:
        set_probe_hosts(sim, change);
        break;
    case HA_CHANGE_PROBES_LIMIT:
    case HA_CHANGE_PROBES_FREE:
        sim->probes_limited = change->kind == HA_CHANGE_PROBES_LIMIT;
        break;
    case HA_CHANGE_DISARM_SET:
    case HA_CHANGE_DISARM_CLEAR:
        sim_disarm_set(sim, change->value);
        break;
    case HA_CHANGE_GROUP_SET:
        sim_rules_set(sim, change->policy);
        break;
    case HA_CHANGE_GROUP_DELETE:
        sim_rules_delete(sim, change->group);
        break;
    case HA_CHANGE_VM_GROUP_SET:
        sim_rules_join(sim, sim_find_vm(sim, change->vm), change->group);
        break;
    case HA_CHANGE_PROPERTY_SET:
    case HA_CHANGE_PROPERTY_DROP:
        if (!sim_shutdown_set(sim, change) && !sim_named_set(sim, change))
            set_property(sim, change);
        break;
    case HA_CHANGE_VM_DEFINE:
        sim_life_define(&sim->vms[sim_find_vm(sim, change->vm)], change->value);
        break;
    case HA_CHANGE_VM_ADD:
    case HA_CHANGE_VM_REMOVE:
    case HA_CHANGE_DEFAULT_SET:
    case HA_CHANGE_FENCE_ADD:
    case HA_CHANGE_FENCE_REMOVE:
    case HA_CHANGE_POLICY_COPY:
    case HA_CHANGE_SITE_SET:
    case HA_CHANGES:
        g_assert_not_reached(); /* no admin of the simulator asks for it */
    }
}

/* Returns: (transfer full) the VMs that the removal of their pins would move, NULL for none. */
static char *movers(const Sim *sim, const GPtrArray *changes)
{
    gboolean unpinned[SIM_VMS_MAX] = {FALSE};
    guint chosen[SIM_VMS_MAX];
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == HA_CHANGE_PIN_CLEAR)
            unpinned[sim_find_vm(sim, change->vm)] = TRUE;
    }
    sim_schedule(sim, unpinned, chosen);
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < sim->n_vms; i++) {
        const SimVm *vm = &sim->vms[i];
        gboolean moves = chosen[i] != SIM_NOBODY && !vm->places[chosen[i]].active;
        if (unpinned[i] && (moves || sim_pacemaker_in_flight(vm)))
            ha_vm_name_list_add(names, vm->name);
    }
    return g_string_free(names, names->len == 0);
}

static gboolean may_stay(const Sim *sim, const SimVm *vm, guint node)
{
    return !sim->nodes[node].standby && sim_life_location(vm, node) != -SIM_INFINITY;
}

/* The predicate that a pin's write bears (io_cib_change.h). */
static gboolean meets_migration(const Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind != HA_CHANGE_PIN_SET && change->kind != HA_CHANGE_PIN_CLEAR)
            continue;
        const SimVm *vm = &sim->vms[sim_find_vm(sim, change->vm)];
        if (change->kind == HA_CHANGE_PIN_CLEAR && change->node &&
            sim->nodes[sim_find_node(sim, change->node)].state == HA_NODE_ONLINE)
            return TRUE;
        if (change->kind == HA_CHANGE_PIN_CLEAR && change->name && !may_stay(sim, vm, sim_find_node(sim, change->name)))
            return TRUE;
        gboolean keeps = change->kind == HA_CHANGE_PIN_SET && sim_find_node(sim, change->node) == vm->act_to;
        if (vm->act == SIM_ACT_MIGRATE_TO && !keeps && sim->now_ms - vm->act_since_ms >= RECORDED_MS)
            return TRUE;
    }
    return FALSE;
}

/* The predicate that a standby's write bears. */
static gboolean meets_start(const Sim *sim, const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        guint node = change->kind == HA_CHANGE_STANDBY_SET ? sim_find_node(sim, change->node) : SIM_NOBODY;
        for (guint j = 0; node != SIM_NOBODY && sim->nodes[node].state == HA_NODE_ONLINE && j < sim->n_vms; j++) {
            const SimPlace *place = &sim->vms[j].places[node];
            if (place->pending == HA_OP_START || (place->active && place->started))
                return TRUE;
        }
    }
    return FALSE;
}

/* ---- tools ---- */

static void probe(Sim *sim, guint vm, guint node)
{
    SimPlace *place = &sim->vms[vm].places[node];
    g_free(place->reason);
    *place = (SimPlace){.known = TRUE, .active = sim_host_has(sim, node, vm), .pending = place->pending};
}

void sim_cib_probe(Sim *sim, guint vm, guint nodes)
{
    sim_trace(sim, "probe %s %#x", sim->vms[vm].name, nodes);
    for (guint i = 0; i < sim->n_nodes; i++)
        if ((nodes & (1U << i)) && sim->nodes[i].state == HA_NODE_ONLINE && sim->nodes[i].powered)
            probe(sim, vm, i);
    sim_pacemaker_changed(sim);
}

static gboolean is_tool(HaEffectKind kind)
{
    return kind == HA_EFFECT_CLEANUP || kind == HA_EFFECT_PROBE || kind == HA_EFFECT_REFRESH;
}

static void clean_up(Sim *sim, const HaEffect *effect)
{
    guint vm = sim_find_vm(sim, effect->vm);
    sim_trace(sim, "%s %s %s",
        effect->kind == HA_EFFECT_CLEANUP ? "cleanup"
        : effect->kind == HA_EFFECT_PROBE ? "probe"
                                          : "refresh",
        effect->vm, effect->node ? effect->node : "");
    /* A refresh deletes finished records by their call IDs (io_cib_forget.c), and so none of a later migration. It
     * leaves failures for the cleanup. */
    if (effect->kind == HA_EFFECT_REFRESH && sim_pacemaker_in_flight(&sim->vms[vm]))
        return;
    for (guint i = 0; i < sim->n_nodes; i++) {
        const SimPlace *place = &sim->vms[vm].places[i];
        gboolean asked = effect->kind == HA_EFFECT_CLEANUP ? place->failed_migrate_to || place->refusal
                                                           : !effect->node || i == sim_find_node(sim, effect->node);
        if (effect->kind == HA_EFFECT_REFRESH && place->failed_migrate_to)
            continue;
        if (asked && sim->nodes[i].state == HA_NODE_ONLINE && sim->nodes[i].powered)
            probe(sim, vm, i);
    }
    sim_pacemaker_changed(sim);
}

/* ---- effects ---- */

typedef struct {
    HaEffect *effect;
    guint64 generation;
    gboolean faulty, lost; /* it answers TIMED_OUT or FAILED; it is not even carried out */
} Write;

static void write_free(gpointer data)
{
    Write *write = data;
    ha_effect_free(write->effect);
    g_free(write);
}

static HaOutcome carry_out(Sim *sim, const HaEffect *effect, const char *self, char **ret_text)
{
    if (is_tool(effect->kind)) {
        clean_up(sim, effect);
        return HA_DONE_OK;
    }
    if (effect->term != sim->term)
        return HA_DONE_REFUSED;
    if (effect->kind == HA_EFFECT_TERM) {
        sim->term++;
        g_free(sim->term_owner);
        sim->term_owner = g_strdup(self);
    } else {
        *ret_text = effect->check_pins ? movers(sim, effect->changes) : NULL;
        if (*ret_text)
            return HA_DONE_WOULD_MOVE;
        if (sim->plant != SIM_PLANT_CLEAR_PIN && meets_migration(sim, effect->changes))
            return HA_DONE_REFUSED;
        if (sim->plant != SIM_PLANT_STANDBY && meets_start(sim, effect->changes))
            return HA_DONE_REFUSED;
        sim_disarm_check(sim, effect->changes);
        sim_guest_check(sim, effect->changes);
        sim_progress_changes(sim, effect->changes);
        for (guint i = 0; i < effect->changes->len; i++)
            apply(sim, effect->changes->pdata[i]);
        sim_check_changes(sim, sim_find_node(sim, self), effect->changes);
    }
    sim_pacemaker_changed(sim);
    return HA_DONE_OK;
}

static void on_answer(Sim *sim, SimEvent *event)
{
    const Write *write = event->data;
    sim_daemon_done(
        sim, event->node, write->generation, write->effect->id, write->lost ? HA_DONE_FAILED : HA_DONE_TIMED_OUT, NULL);
}

/* The writer sees the picture with its change before it hears of its success, as io_cib.h promises. */
static void on_write(Sim *sim, SimEvent *event)
{
    Write *write = event->data;
    SimNode *node = &sim->nodes[event->node];
    g_autofree char *text = NULL;
    HaOutcome outcome = HA_DONE_REFUSED;
    if (!node->powered)
        return;
    if (sim->ring_forming && node->cib) {
        SimEvent *again = sim_at(sim, 200, on_write);
        again->node = event->node;
        again->data = g_steal_pointer(&event->data);
        again->free = write_free;
        event->free = NULL;
        return;
    }
    if (!write->lost && node->cib && sim_group_quorate(sim, event->node))
        outcome = carry_out(sim, write->effect, node->name, &text);
    if (write->faulty || write->lost) {
        SimEvent *late = sim_at(sim, write->effect->timeout_ms, on_answer);
        late->node = event->node;
        late->data = g_steal_pointer(&event->data);
        late->free = write_free;
        event->free = NULL;
        return;
    }
    if (outcome == HA_DONE_OK && !is_tool(write->effect->kind))
        sim_daemon_config(sim, event->node, sim_cib_picture(sim, event->node));
    sim_daemon_done(sim, event->node, write->generation, write->effect->id, outcome, text);
}

static void check_refresh(Sim *sim, const SimVm *vm)
{
    if (vm->pin != SIM_NOBODY && !sim_law_is_adopted(vm->pin_text) && sim_pacemaker_in_flight(vm))
        sim_fail(sim, SIM_RESTARTED, "the history of %s is refreshed while its migration is in flight", vm->name);
}

static gboolean reaches_allowed_host(const Sim *sim, guint from, const SimVm *vm)
{
    for (guint i = 0; i < sim->n_nodes; i++)
        if (sim_named_allows(sim, vm, i) && sim_net_joined(sim, from, i))
            return TRUE;
    return FALSE;
}

void sim_pacemaker_do(Sim *sim, guint node, HaEffect *effect)
{
    if (effect->kind == HA_EFFECT_PROBE) {
        SimVm *vm = &sim->vms[sim_find_vm(sim, effect->vm)];
        vm->probe_had_place = reaches_allowed_host(sim, node, vm);
    }
    if (effect->kind == HA_EFFECT_REFRESH)
        check_refresh(sim, &sim->vms[sim_find_vm(sim, effect->vm)]);
    gboolean tool = is_tool(effect->kind);
    Write *write = g_new0(Write, 1);
    write->effect = effect;
    write->generation = sim_daemon_generation(sim, node);
    write->faulty = sim_chance(sim, sim->write_fault_permille);
    write->lost = sim_chance(sim, sim->write_fault_permille);
    gint64 factor = sim->nodes[node].slow ? sim_draw(sim, 3, 8) : 1;
    SimEvent *event = sim_at(sim, factor * (tool ? sim_draw(sim, 300, 2500) : sim_draw(sim, 10, 250)), on_write);
    event->node = node;
    event->data = write;
    event->free = write_free;
}
