/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_start_again.h"

#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

typedef struct {
    char *name;
    gboolean again; /* an admin wants it tried again */
} Wish;
static const HaRecallKind WISHES = {HA_RECALL_VMS, sizeof(Wish), NULL};

/* A stop that failed blocks it too, where nobody is fenced for that. */
static gboolean has_failed(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failed || place->failed_migrate_to || place->failures)
            return TRUE;
    }
    return ha_start_failed_anywhere(vm);
}

gboolean ha_start_again_helps(const HaView *view, const HaConfigVm *vm)
{
    return has_failed(vm) && ha_start_failed_is_down(view, vm);
}

static void clean_up(HaCore *core, Wish *mark, GPtrArray *effects)
{
    mark->again = FALSE;
    ha_tool_run(core, effects, HA_EFFECT_CLEANUP, mark->name, NULL);
}

void ha_start_again_ask(HaCore *core, const HaConfigVm *vm, GPtrArray *effects)
{
    Wish *mark = ha_recall_of(core->recall, &WISHES, vm->name);
    mark->again = TRUE;
    if (!core->tool_effect)
        clean_up(core, mark, effects);
}

/* It is down after a failure, but Pacemaker is still trying other hosts. */
static gboolean is_undecided(const HaView *view, const HaConfigVm *vm)
{
    return vm->managed && has_failed(vm) && !ha_start_failed_is_down(view, vm) &&
           ha_view_where(view, vm->name).state == HA_VM_ABSENT;
}

void ha_start_again_afterwards(HaCore *core, const HaConfigVm *vm)
{
    if (is_undecided(core->view, vm))
        ((Wish *)ha_recall_of(core->recall, &WISHES, vm->name))->again = TRUE;
}

/* The next of those that wait. */
static void ha_start_again_reconcile(HaCore *core, GPtrArray *effects)
{
    const GPtrArray *marks = ha_recall_all(core->recall, &WISHES);
    for (guint i = 0; i < marks->len && !core->tool_effect; i++) {
        Wish *mark = marks->pdata[i];
        const HaConfigVm *vm = mark->again ? ha_config_find_vm(core->view->config, mark->name) : NULL;
        if (vm && ha_start_again_helps(core->view, vm))
            clean_up(core, mark, effects);
        mark->again = mark->again && vm && is_undecided(core->view, vm);
    }
}

const HaRule ha_rule_start_again = {.act = ha_start_again_reconcile};
