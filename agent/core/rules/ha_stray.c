/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_stray.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/util/ha_sorted.h"

#define ASTRAY_MS 3000    /* Pacemaker's next action on it may be about to begin */
#define ADOPTION_MS 15000 /* in a large cluster, that of a marked VM takes several passes of the scheduler */
#define ALIVE_MS 500 /* a dead host counts as online for seconds, so only a report this recent shows that it is up */

typedef struct {
    char *name;
    gint64 probe_sent_ms;   /* 0 never */
    gint64 astray_since_ms; /* it runs, and Pacemaker has it nowhere, since; 0 not */
} Stray;
static const HaRecallKind STRAYS = {HA_RECALL_VMS, sizeof(Stray), NULL};

const char *ha_stray_missing(const HaView *view, const HaConfigVm *vm)
{
    const char *node = ha_view_where(view, vm->name).node;
    const HaConfigPlace *place = node ? ha_sorted_find(vm->places, node) : NULL;
    return node && (!place || !place->active) ? node : NULL;
}

static void look(HaCore *core, const HaConfigVm *vm, const char *node, Stray *mark, GPtrArray *effects)
{
    mark->probe_sent_ms = core->view->now_ms;
    ha_tool_run(core, effects, HA_EFFECT_PROBE, vm->name, node);
}

static gboolean looks_already(HaCore *core, const Stray *mark)
{
    if (!mark->probe_sent_ms || core->view->now_ms - mark->probe_sent_ms >= HA_REPEAT_MS)
        return FALSE;
    ha_wake_at(core, mark->probe_sent_ms + HA_REPEAT_MS);
    return TRUE;
}

void ha_stray_look_at(HaCore *core, const HaConfigVm *vm, const char *node, GPtrArray *effects)
{
    Stray *mark = ha_recall_of(core->recall, &STRAYS, vm->name);
    if (!looks_already(core, mark))
        look(core, vm, node, mark, effects);
}

/* It runs, and Pacemaker believes that it runs nowhere, or still on the source of a mover that has died. */
static gboolean is_astray(const HaView *view, const HaConfigVm *vm)
{
    if (ha_mark_has_mover(ha_mover_phase(view, vm, NULL)))
        return FALSE;
    const char *left = vm->mark.id && ha_stray_missing(view, vm) ? vm->mark.from : NULL;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if ((place->active && g_strcmp0(place->node, left) != 0) || place->pending != HA_OP_NONE)
            return FALSE;
    }
    HaWhere where = ha_view_where(view, vm->name);
    const HaConfigNode *node = where.node ? ha_config_find_node(view->config, where.node) : NULL;
    return (left || (vm->managed && vm->wanted_running && where.state == HA_VM_RUNNING)) && where.report &&
           ha_move_settled(view, vm->name) && node && node->state == HA_NODE_ONLINE;
}

static gboolean allowed_host_just_reported(const HaView *view, const HaConfigVm *vm)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        const HaViewReport *last = ha_view_last_report(view, node);
        if (last && view->now_ms - last->at_ms <= ALIVE_MS && !ha_rules_ban(view->config, vm, node))
            return TRUE;
    }
    return FALSE;
}

/* It was migrated to a host that a hard rule excludes. With no other host for it, a probe would get it stopped. */
static gboolean has_no_place(const HaView *view, const HaConfigVm *vm)
{
    if (!ha_rules_ban(view->config, vm, ha_view_where(view, vm->name).node))
        return FALSE;
    if (!allowed_host_just_reported(view, vm))
        return TRUE;
    for (guint i = 0; i < vm->places->len; i++)
        if (((const HaConfigPlace *)vm->places->pdata[i])->start_refusal)
            return FALSE; /* Pacemaker had found a host, and the probe lifts the bar there */
    g_autoptr(HaPromises) promises = ha_promises_new();
    ha_promises_obey(promises, view);
    return ha_place_pick(view, vm->name, promises, NULL, NULL) == NULL;
}

/* VMs that run while Pacemaker believes that they run nowhere. When nothing of them is being done,
 * Pacemaker forgets what it knew of them on every host and looks: failed starts would otherwise bar each host that the
 * VM could go to next, and it would be stopped. */
static void ha_stray_reconcile(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        Stray *mark = ha_recall_of(core->recall, &STRAYS, vm->name);
        if (!is_astray(view, vm)) {
            mark->astray_since_ms = 0;
            continue;
        }
        if (!mark->astray_since_ms)
            mark->astray_since_ms = view->now_ms;
        gint64 due_ms = mark->astray_since_ms + (vm->mark.id ? ADOPTION_MS : ASTRAY_MS);
        if (view->now_ms < due_ms)
            ha_wake_at(core, due_ms);
        else if (!core->tool_effect && !looks_already(core, mark) && !has_no_place(view, vm))
            look(core, vm, NULL, mark, effects);
    }
}

const HaRule ha_rule_stray = {.act = ha_stray_reconcile};
