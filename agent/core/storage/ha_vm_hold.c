/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_vm_hold.h"

/* A command outlives its host's hactld, but not its host. */
static const HaReport *last_word(const HaView *view, const HaConfigNode *node)
{
    const HaViewReport *last = ha_view_last_report(view, node->node);
    if (last == NULL)
        last = ha_view_parting(view, node->node);
    return last && node->state == HA_NODE_ONLINE ? last->report : NULL;
}

char *ha_vm_hold_text(const HaView *view, const char *vm, const char *except)
{
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const HaReport *fresh = ha_view_report(view, node->node), *report = fresh ? fresh : last_word(view, node);
        const HaFact *fact = report ? ha_facts_find(report->facts, HA_VM_HOLD_FACT, vm) : NULL;
        if (fact && g_strcmp0(node->node, except) != 0)
            return g_strdup_printf("a command on %s %s changing the VM: %s", node->node,
                fresh ? "is" : "(start hactld there) may still be", fact->text ? fact->text : "?");
    }
    return NULL;
}

char *ha_vm_hold_refusal(const HaView *view, const char *vm, const char *except)
{
    g_autofree char *text = ha_vm_hold_text(view, vm, except);
    return text ? g_strdup_printf("%s; try again when that command has finished", text) : NULL;
}

/* Unlike ha_config_vm_acts, this does not count the reload that follows each change of the definition. */
gboolean ha_vm_hold_unsettled(const HaConfigVm *vm)
{
    for (guint i = 0; i < vm->places->len; i++) {
        HaOp pending = ((const HaConfigPlace *)vm->places->pdata[i])->pending;
        if (pending != HA_OP_NONE && pending != HA_OP_MONITOR && pending != HA_OP_OTHER)
            return TRUE;
    }
    return vm->off.since_s != 0;
}
