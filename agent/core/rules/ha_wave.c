/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_wave.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_guest_off.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_plan_waves.h"
#include "agent/core/rules/ha_return_home.h"

void ha_wave_init(const HaCore *core, HaWave *wave)
{
    HaLimits limits = ha_core_limits(core);
    guint lanes_max = MAX(limits.moves_per_cluster / MAX(limits.moves_per_node, 1), 1);
    *wave = (HaWave){
        .changes = ha_change_list_new(),
        .notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free),
        .park = ha_change_list_new(),
        .park_notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free),
        .lanes_max = lanes_max,
        .moves_max = MIN(lanes_max * limits.moves_per_wave, MAX(limits.moves_per_cluster, limits.moves_per_wave)),
    };
}

static guint moves_at(const HaWave *wave, const char *node)
{
    guint n = 0;
    for (guint i = 0; i < wave->notes->len; i++) {
        const HaNote *begun = wave->notes->pdata[i];
        n += strcmp(begun->from, node) == 0 || strcmp(begun->to, node) == 0;
    }
    return n;
}

/* VMs that follow one of the wave from @node, or to it, and are not in it yet. */
static guint followers_at(const HaCore *core, const HaWave *wave, const char *node)
{
    guint n = 0;
    for (guint i = 0; i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        const char *group = ha_plan_bound(core->view, vm->name);
        gboolean follows = FALSE, there = FALSE;
        for (guint k = 0; group && k < wave->notes->len; k++) {
            const HaNote *begun = wave->notes->pdata[k];
            there |= strcmp(begun->vm, vm->name) == 0;
            follows |= (strcmp(begun->from, node) == 0 || strcmp(begun->to, node) == 0) &&
                       ha_plan_bound(core->view, begun->vm) == group && ha_view_is_on(core->view, vm, begun->from);
        }
        n += follows && !there;
    }
    return n;
}

static guint busy_at(const HaCore *core, const HaWave *wave, const char *node)
{
    return moves_at(wave, node) + followers_at(core, wave, node);
}

/* Two wishes can ask for one VM: a drain of where it runs, a return to its home. The first gets it. */
static gboolean has_vm(const HaWave *wave, const char *vm)
{
    for (guint i = 0; i < wave->notes->len; i++)
        if (strcmp(((const HaNote *)wave->notes->pdata[i])->vm, vm) == 0)
            return TRUE;
    return FALSE;
}

/* A VM of the same hard-together group is in the wave: this one has to go with it.
 * Returns: borrowed, that VM's target; NULL if there is none. */
static const char *companion_target(const HaCore *core, const HaWave *wave, const HaPlanMove *move)
{
    const char *group = move->exempt ? NULL : ha_plan_bound(core->view, move->vm);
    for (guint i = 0; group && i < wave->notes->len; i++) {
        const HaNote *begun = wave->notes->pdata[i];
        if (ha_plan_bound(core->view, begun->vm) == group)
            return begun->to;
    }
    return NULL;
}

/* Each wish was planned by itself: does the move still fit beside those of the others? */
static gboolean suits(const HaCore *core, const HaWave *wave, const HaPlanMove *move)
{
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, core->view);
    if (move->exempt)
        ha_promises_exempt(promises, move->vm);
    for (guint i = 0; i < wave->notes->len; i++) {
        const HaNote *begun = wave->notes->pdata[i];
        ha_promises_add(promises, begun->to, ha_view_vm_mem_mib(core->view, begun->vm));
        ha_promises_move(promises, begun->vm, begun->to);
    }
    return ha_place_check(core->view, move->vm, move->to, promises, NULL, NULL) == HA_BLOCK_NONE;
}

/* How many VMs leave when @move begins: its VM, or all of its hard-together group on that node. */
static guint moves_with(const HaCore *core, const HaPlanMove *move)
{
    const char *group = move->exempt ? NULL : ha_plan_bound(core->view, move->vm);
    guint n = 0;
    for (guint i = 0; group && i < core->view->config->vms->len; i++) {
        const HaConfigVm *vm = core->view->config->vms->pdata[i];
        n += ha_plan_bound(core->view, vm->name) == group && ha_view_is_on(core->view, vm, move->from);
    }
    return MAX(n, 1);
}

/* A group that is larger than the limit goes alone. */
static gboolean fits(guint busy, guint n, guint limit)
{
    return busy == 0 || busy + n <= limit;
}

/* Where Pacemaker has a migration-limit it keeps to it at both ends by itself, and so does the queue. */
static gboolean has_room(const HaCore *core, const HaWave *wave, const HaPlanMove *move)
{
    guint limit = ha_core_limits(core).moves_per_node;
    if (has_vm(wave, move->vm))
        return FALSE;
    const char *companion = companion_target(core, wave, move);
    if (companion) /* another wish may have sent that VM elsewhere */
        return g_str_equal(companion, move->to);
    if (wave->moves >= wave->moves_max || (wave->lanes > 1 && !suits(core, wave, move)))
        return FALSE;
    if (move->mode == HA_MOVE_LIVE && ha_mover_source(core->view, ha_config_find_vm(core->view->config, move->vm)))
        return TRUE;
    if (move->mode == HA_MOVE_LIVE && core->queued) /* Pacemaker does not count the movers */
        return FALSE;
    const HaConfigNode *from = ha_config_find_node(core->view->config, move->from);
    guint n = moves_with(core, move);
    if (!fits(wave->moves, n, wave->moves_max))
        return FALSE;
    return core->view->config->moves_per_node ||
           (fits(busy_at(core, wave, move->from), n, ha_core_moves_from(core, from)) &&
               fits(busy_at(core, wave, move->to), n, limit));
}

gboolean ha_wave_asks(const HaView *view, const HaPlanMove *move)
{
    return move->mode == HA_MOVE_RESTART && move->reason == HA_REASON_DRAIN &&
           ha_guest_off_possible(view, ha_config_find_vm(view->config, move->vm));
}

static HaChange *beginning(const HaCore *core, const HaConfigNode *node, const HaPlanMove *move)
{
    if (ha_wave_asks(core->view, move))
        return ha_guest_off_change(core->view, move->vm, ha_node_wish(node)->by, node->node, move->to);
    HaChange *pin = ha_pin_change(core, move->vm, move->to, move->mode, move->reason, ha_node_wish(node)->by);
    if (move->copies && move->mode == HA_MOVE_LIVE)
        ha_pin_carry(pin);
    if (move->reason == HA_REASON_DRAIN && node->grade == HA_GRADE_FAILING && !ha_node_wish(node)->hardware) {
        g_autofree char *text = pin->value;
        pin->value = g_strconcat(text, " " HA_EVACUATE_URGENT, NULL); /* no hook may veto it */
    }
    return pin;
}

/* VMs with a hard affinity may come from different hosts. None begins while another has to wait. */
static gboolean unit_has_room(const HaCore *core, const HaWave *wave, const GPtrArray *ready, const HaPlanMove *move)
{
    const char *bond = move->exempt ? NULL : ha_plan_bound(core->view, move->vm);
    for (guint i = 0; bond && i < ready->len; i++) {
        const HaPlanMove *other = ready->pdata[i];
        if (!other->exempt && !g_str_equal(other->from, move->from) && ha_plan_bound(core->view, other->vm) == bond &&
            !has_vm(wave, other->vm) && !has_room(core, wave, other))
            return FALSE;
    }
    return has_room(core, wave, move);
}

/* It was recovered onto the node while that was being emptied: nothing draws it there. */
static gboolean is_stranded(const HaCore *core, const HaConfigNode *node, const char *vm)
{
    const GPtrArray *records = ha_failovers_list(core->failovers);
    for (guint i = 0; i < records->len; i++) {
        const HaFailover *failover = records->pdata[i];
        for (guint j = 0; j < failover->vms->len; j++) {
            const HaFailoverVm *entry = failover->vms->pdata[j];
            if (strcmp(entry->vm, vm) == 0 && g_strcmp0(entry->to, node->node) == 0 &&
                entry->recovered_ms / 1000 >= ha_node_wish(node)->since_s)
                return TRUE;
        }
    }
    return FALSE;
}

/* The first host that a VM had to leave stays its home through further moves, unless an admin has let it stay away. */
static gboolean has_home(const HaConfig *config, const HaConfigVm *vm)
{
    const HaConfigNode *home = vm->home ? ha_config_find_node(config, vm->home) : NULL;
    return home && !home->wish.stays;
}

static void add(const HaCore *core, HaWave *wave, const HaConfigNode *node, const HaPlanMove *move)
{
    const HaConfigVm *vm = ha_config_find_vm(core->view->config, move->vm);
    gboolean leaves_home = !has_home(core->view->config, vm) && !is_stranded(core, node, move->vm);
    /* After a reboot nobody is drawn back, unless the VM would have been evacuated anyway. */
    gboolean may_return = !ha_node_wish(node)->leaving || node->grade == HA_GRADE_FAILING;
    /* A return would copy the disks once more: an admin asks for that. */
    if (move->reason == HA_REASON_DRAIN && leaves_home && !move->copies && may_return)
        g_ptr_array_add(wave->changes, ha_change_new(HA_CHANGE_HOME_SET, move->vm, move->from, NULL));
    g_ptr_array_add(wave->changes, beginning(core, node, move));
    HaNote *begun = ha_begun_note(move);
    if (move->reason == HA_REASON_DRAIN && ha_node_wish(node)->hardware)
        begun->alert = ha_hardware_cause(core->view, node->node);
    g_ptr_array_add(wave->notes, begun);
    wave->moves++;
}

void ha_wave_fill(const HaCore *core, HaWave *wave, const HaConfigNode *node, const GPtrArray *ready)
{
    /* A host that has returned but still awaits its fencing reports VMs, which Pacemaker will not migrate. */
    if (!ready->len || wave->lanes == wave->lanes_max || node->state == HA_NODE_UNCLEAN)
        return;
    wave->lanes++;
    guint before = wave->moves;
    for (guint i = 0; i < ready->len; i++)
        if (unit_has_room(core, wave, ready, ready->pdata[i]))
            add(core, wave, node, ready->pdata[i]);
    if (wave->moves > before && node->grade == HA_GRADE_FAILING)
        ha_return_home_renew(core->view, node, wave->changes);
}

void ha_wave_park(const HaCore *core, HaWave *wave, const HaConfigNode *node, const GPtrArray *due)
{
    for (guint i = 0; i < due->len; i++) {
        const char *vm = due->pdata[i];
        gboolean asks = ha_guest_off_possible(core->view, ha_config_find_vm(core->view->config, vm));
        g_ptr_array_add(wave->park, asks ? ha_guest_off_change(core->view, vm, ha_node_wish(node)->by, node->node, NULL)
                                         : ha_change_new(HA_CHANGE_PARK, vm, node->node, NULL));
        g_ptr_array_add(wave->park_notes, ha_parked_note(HA_NOTE_VM_PARKED, vm, node->node));
    }
}

void ha_wave_hand_over(HaCore *core, HaWave *wave, GPtrArray *changes, GPtrArray *notes, GPtrArray *effects)
{
    for (guint i = 0; i < wave->notes->len; i++) {
        const HaNote *begun = wave->notes->pdata[i];
        ha_uncancel(core, effects, begun->vm, begun->from);
    }
    g_ptr_array_extend_and_steal(changes, wave->changes);
    g_ptr_array_extend_and_steal(changes, wave->park);
    g_ptr_array_extend_and_steal(notes, wave->notes);
    g_ptr_array_extend_and_steal(notes, wave->park_notes);
}

void ha_wave_write(HaCore *core, HaWave *wave, GPtrArray *effects)
{
    if ((wave->changes->len || wave->park->len) && ha_write_ready(core)) {
        GPtrArray *changes = ha_change_list_new();
        GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
        ha_wave_hand_over(core, wave, changes, notes, effects);
        ha_write(core, effects, changes, FALSE, notes, 0, NULL);
        return;
    }
    g_ptr_array_unref(wave->park);
    g_ptr_array_unref(wave->park_notes);
    g_ptr_array_unref(wave->changes);
    g_ptr_array_unref(wave->notes);
}
