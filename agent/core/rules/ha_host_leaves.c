/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_host_leaves.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/util/ha_sorted.h"

typedef struct {
    char *node;
    gint64 leaving_since_s, leaving_until_s; /* it is being shut down; 0 not */
} Leaving;
static const HaRecallKind LEAVING = {HA_RECALL_NODES, sizeof(Leaving), NULL};

/* ---- who leaves ---- */

/* hactld ends before Pacemaker does: silence changes nothing while the node is online and its time is not over. */
static void observe(const HaView *view, const HaConfigNode *node, Leaving *mark)
{
    const HaReport *report = ha_view_report(view, node->node);
    if (node->state == HA_NODE_ONLINE && report && report->leaving_s) {
        mark->leaving_until_s = report->leaving_s - ha_view_last_report(view, node->node)->skew_s;
        if (!mark->leaving_since_s)
            mark->leaving_since_s = view->now_s;
    } else if (report || node->state != HA_NODE_ONLINE || view->now_s > mark->leaving_until_s) {
        mark->leaving_since_s = mark->leaving_until_s = 0;
    }
}

/* Moves begin in the first two thirds of the time: what is left then is shut down in the rest of it. */
static gint64 last_move_s(const Leaving *mark)
{
    return mark->leaving_until_s - (mark->leaving_until_s - mark->leaving_since_s) / 3;
}

static HaWish wish_of(const Leaving *mark)
{
    if (!mark->leaving_since_s)
        return (HaWish){0};
    return (HaWish){.kind = HA_WISH_DRAIN,
        .restart = TRUE,
        .since_s = mark->leaving_since_s,
        .deadline_s = last_move_s(mark),
        .by = (char *)HA_HOST_LEAVES_BY,
        .leaving = TRUE};
}

/* Each such host gets the wish to be emptied, in this core's view alone. @effects: nullable, the leader also speaks of
 * it. */
static void ha_leave_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; config && i < config->nodes->len; i++) {
        HaConfigNode *node = config->nodes->pdata[i];
        Leaving *mark = ha_recall_of(core->recall, &LEAVING, node->node);
        gboolean before = mark->leaving_since_s != 0;
        observe(core->view, node, mark);
        node->imposed = wish_of(mark);
        if (!effects || before || !mark->leaving_since_s)
            continue;
        HaNote *note = ha_note_new(HA_NOTE_LEAVING);
        note->node = g_strdup(node->node);
        ha_speak(core, effects, note);
    }
}

/* ---- how far it is ---- */

gboolean ha_host_leaves_may_stop(const HaView *view, const char *vm)
{
    HaBlock block = ha_plan_movable(view, vm, NULL);
    return ha_config_find_vm(view->config, vm) && block != HA_BLOCK_NOT_MANAGED && block != HA_BLOCK_UNMANAGED &&
           block != HA_BLOCK_NODE_MAINTENANCE && block != HA_BLOCK_DISARMED && block != HA_BLOCK_PACEMAKER &&
           block != HA_BLOCK_UNKNOWN;
}

HaDrainState ha_host_leaves_state(const HaCore *core, const HaConfigNode *node)
{
    const HaView *view = core->view;
    HaDrainState state = HA_DRAIN_DONE;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaConfigPlace *place = ha_sorted_find(vm->places, node->node);
        gboolean here = ha_view_is_on(view, vm, node->node);
        if (here && (vm->pin || vm->parked || ha_host_leaves_may_stop(view, vm->name)))
            return HA_DRAIN_MOVING;
        if (g_strcmp0(vm->mark.to, node->node) == 0) /* Pacemaker would not wait for it */
            return HA_DRAIN_MOVING;
        if (here)
            state = HA_DRAIN_PARTIAL;
        else if (state == HA_DRAIN_DONE && place && (place->active || place->pending != HA_OP_NONE))
            state = HA_DRAIN_SETTLING;
    }
    return state;
}

/* ---- when to give up ---- */

HaLeaveVerdict ha_host_leaves_judge(const HaLeaveSight *sight, gint64 *hopeless_since_ms)
{
    if (sight->answers && (sight->leaving || sight->drained) && sight->state == HA_DRAIN_DONE)
        return HA_LEAVE_EMPTY;
    if (sight->left_ms <= 0)
        return HA_LEAVE_OVER;
    if (sight->answers && sight->leads && sight->leaving && sight->state != HA_DRAIN_PARTIAL) {
        *hopeless_since_ms = 0;
        return HA_LEAVE_WAIT;
    }
    if (!*hopeless_since_ms)
        *hopeless_since_ms = sight->now_ms;
    return sight->now_ms - *hopeless_since_ms >= HA_HOST_LEAVES_PATIENCE_MS ? HA_LEAVE_HOPELESS : HA_LEAVE_WAIT;
}

const HaRule ha_rule_host_leaves = {.wish = ha_leave_watch};
