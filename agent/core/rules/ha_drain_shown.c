/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What displays show of drains: the words for their states, and where each VM's move stands. */
#include "agent/core/ha_core_private.h"

#include "agent/core/ha_move.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/plan/ha_plan_override.h"
#include "agent/core/rules/ha_drain_work.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/rules/ha_recovery_first.h"
#include "agent/core/settings/ha_hardware.h"

static const char *const words[HA_DRAIN_STATES] = {
    [HA_DRAIN_NONE] = "none",
    [HA_DRAIN_MOVING] = "draining",
    [HA_DRAIN_PARTIAL] = "partial",
    [HA_DRAIN_SETTLING] = "settling",
    [HA_DRAIN_DONE] = "drained",
    [HA_DRAIN_RETURNING] = "returning",
};

const char *ha_drain_state_word(HaDrainState state)
{
    g_assert(state < HA_DRAIN_STATES);
    return words[state];
}

const char *ha_drain_state_text(HaDrainState state)
{
    static const char *const texts[HA_DRAIN_STATES] = {[HA_DRAIN_PARTIAL] = "partially drained",
        [HA_DRAIN_SETTLING] = "entering standby",
        [HA_DRAIN_RETURNING] = "VMs returning"};
    return texts[state] ? texts[state] : ha_drain_state_word(state);
}

static gboolean is_partial(const HaCore *core, const char *node)
{
    const HaNote *note = ha_memory_last_of_node(core->memory, node, HA_NOTE_DRAIN_BEGUN, HA_NOTE_RETURN_DONE);
    return note && note->kind == HA_NOTE_DRAIN_PARTIAL;
}

/* What keeps an unpinned VM of a node that is to be emptied. */
static HaBlock queued_block(const HaCore *core, const char *vm)
{
    if (ha_recovery_first_of(core, NULL))
        return HA_BLOCK_RECOVERY;
    const HaConfigVm *known = ha_config_find_vm(core->view->config, vm);
    const char *here = known ? ha_move_source(core->view, known) : NULL;
    const HaConfigNode *node = here ? ha_config_find_node(core->view->config, here) : NULL;
    HaBlock block = ha_plan_movable_with(core->view, vm, node && ha_node_wish(node)->copies, NULL);
    if (known && ha_park_stops(core->view, known, here))
        return ha_park_due(known, here) && is_partial(core, here) ? HA_BLOCK_LAST : HA_BLOCK_NONE;
    const HaGroup *group = known ? ha_config_find_group(core->view->config, known->group) : NULL;
    HaPermit permit = node ? ha_wish_permit(ha_node_wish(node)) : (HaPermit){0};
    if (block != HA_BLOCK_NONE && !(ha_block_restart_helps(block) && ha_plan_may_restart(core->view, vm, &permit)))
        return block;
    if (group && group->evacuation == HA_EVACUATE_NEVER)
        return HA_BLOCK_EVACUATION;
    g_autofree char *ordered = node ? ha_coupling_holds_standby(core->view, known, node, &permit) : NULL;
    if (ordered)
        return HA_BLOCK_ORDERED;
    return ha_plan_override_block(core->view, vm, here);
}

HaMoveStatus ha_core_move(const HaCore *core, const char *vm)
{
    const HaView *view = core->view;
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    HaMoveStatus status = {0};
    if (!known)
        return status;
    const HaAttempts *attempts = ha_memory_attempts(core->memory, vm);
    status.state = ha_move_state(view, known);
    status.wait = ha_queue_wait(core, known);
    status.from = ha_move_source(view, known);
    status.to = ha_config_vm_to(known);
    status.reason = known->pin_reason;
    status.evacuated = status.state != HA_MOVE_NONE && ha_hardware_evacuates(known);
    status.mode = known->off.to ? HA_MOVE_RESTART : known->pin_mode;
    status.attempts = attempts ? attempts->attempts : 0;
    gboolean fresh = status.state == HA_MOVE_BLOCKED; /* not counted yet: what is remembered is an earlier one's */
    status.last_error = fresh ? ha_move_error(view, known) : attempts ? attempts->last_error : NULL;
    status.retry_in_ms = attempts ? MAX(attempts->retry_at_ms - view->now_ms, 0) : 0;

    const HaConfigNode *node = status.from ? ha_config_find_node(view->config, status.from) : NULL;
    if (status.state == HA_MOVE_NONE && node && ha_node_wish(node)->kind == HA_WISH_DRAIN &&
        ha_node_wish(node)->hold == HA_HOLD_NONE && ha_plan_leaves(view, known, node)) {
        status.state = HA_MOVE_QUEUED;
        status.reason = HA_REASON_DRAIN;
        status.evacuated = ha_node_wish(node)->hardware;
        status.block = queued_block(core, vm);
        gboolean spent = status.attempts >= core->settings.attempts;
        if (spent && (status.block == HA_BLOCK_NONE || status.block == HA_BLOCK_UNKNOWN || attempts->restarted))
            status.block = HA_BLOCK_FAILED;
        if (spent && !ha_drain_work_retries_late(core, node, vm))
            status.retry_in_ms = 0;
    }
    return status;
}

char *ha_core_move_alert(const HaCore *core, const char *vm, const HaMoveStatus *status)
{
    if (!status->evacuated)
        return NULL;
    const HaNote *begun = ha_memory_begun(core->memory, vm);
    return begun && begun->alert ? g_strdup(begun->alert) : ha_hardware_cause(core->view, status->from);
}
