/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_rebooted.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

typedef struct {
    char *vm;
    gint64 told_ms; /* the last one, by that host's clock */
} Reboot;
static const HaRecallKind REBOOTS = {HA_RECALL_VMS, sizeof(Reboot), NULL};

static void take(HaCore *core, GPtrArray *effects, const char *node, const HaFact *fact)
{
    const HaConfigVm *vm = ha_config_find_vm(core->view->config, fact->subject);
    Reboot *reboot = vm ? ha_recall_of(core->recall, &REBOOTS, vm->name) : NULL;
    if (!reboot || reboot->told_ms == fact->value)
        return;
    reboot->told_ms = fact->value;
    if (!effects)
        return;
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(vm->name);
    note->node = g_strdup(node);
    note->at_ms = fact->value;
    note->text = g_strdup_printf(HA_REBOOTED_TEXT "%s after its migration to %s", fact->text ? fact->text : "", node);
    ha_speak(core, effects, note);
}

static void ha_rebooted_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        const HaReport *report = ha_view_report(core->view, node);
        guint first = 0, n = report ? ha_facts_of(report->facts, HA_REBOOTED, &first) : 0;
        for (guint j = 0; j < n; j++)
            take(core, effects, node, report->facts->pdata[first + j]);
    }
}

const HaRule ha_rule_guest_reboots = {.observe = ha_rebooted_watch};
