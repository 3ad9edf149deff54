/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The way back of VMs that a drain shut down (ha_park.h), and what is said of either. */
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

#include "agent/core/rules/ha_restart.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/model/ha_shutdown.h"

/* Its node is drained no longer; or somebody has started it by other means than hactl's, and the mark alone is left. */
static gboolean is_over(const HaView *view, const HaConfigVm *vm)
{
    const HaConfig *config = view->config;
    if (ha_park_restarts(vm))
        return vm->wanted_running || ha_restart_is_off(view, vm);
    const HaConfigNode *node = ha_config_find_node(config, vm->parked);
    if (vm->wanted_running || !node || ha_node_wish(node)->kind != HA_WISH_DRAIN || ha_node_wish(node)->hardware)
        return TRUE;
    const HaGroup *group = ha_config_find_group(config, vm->group); /* a shutdown parks others too (ha_host_leaves.h) */
    return node->state == HA_NODE_OFFLINE && group && group->evacuation != HA_EVACUATE_STOP;
}

/* All hosts are being shut down, or are drained: Pacemaker would start it where it has to stop at once. */
static gboolean any_stays(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (node->state == HA_NODE_ONLINE && !node->standby && !ha_node_wish(node)->leaving)
            return TRUE;
    }
    return FALSE;
}

/* Start those again whose drain is over. Only when no move is in flight and a write is possible. */
static void ha_parked_start(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!any_stays(config))
        return;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (!vm->parked || ha_shutdown_parked(vm) || !is_over(core->view, vm))
            continue;
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_UNPARK, vm->name, NULL, NULL));
        if (!vm->wanted_running)
            g_ptr_array_add(notes, ha_parked_note(HA_NOTE_VM_UNPARKED, vm->name, vm->parked));
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, g_steal_pointer(&notes), 0, NULL);
}

HaNote *ha_parked_note(HaNoteKind kind, const char *vm, const char *node)
{
    gboolean restarted = g_strcmp0(node, HA_PARK_RESTART) == 0;
    HaNote *note = ha_note_new(restarted ? HA_NOTE_VM_STATE : kind);
    note->vm = g_strdup(vm);
    if (restarted) {
        note->text = g_strdup("stopped for its restart, now starting again");
        return note;
    }
    note->node = g_strdup(node);
    return note;
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    const HaConfigNode *with = vm->parked ? ha_config_find_node(core->view->config, vm->parked) : NULL;
    return vm->parked && !ha_shutdown_parked(vm) && (!with || ha_node_wish(with)->kind != HA_WISH_DRAIN);
}

const HaRule ha_rule_parked = {.act = ha_parked_start, .wants = wants};
