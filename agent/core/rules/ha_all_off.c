/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_all_off.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

#define LOOKED_FOR_S 600 /* after the first boot */

/* Returns: when the first of the members booted; 0: somebody has not said. @ret_names: all of them. */
static gint64 first_boot(const HaView *view, GPtrArray *names)
{
    gint64 first_s = G_MAXINT64;
    for (guint i = 0; i < view->members->len; i++) {
        const HaMember *member = view->members->pdata[i];
        const HaReport *report = member->node ? ha_view_report(view, member->node) : NULL;
        const HaFact *booted = report ? ha_facts_find(report->facts, HA_BOOTED, "") : NULL;
        if (!booted)
            return 0;
        first_s = MIN(first_s, booted->value);
        g_ptr_array_add(names, member->node);
    }
    return names->len ? first_s : 0;
}

static gboolean is_told(const HaCore *core, gint64 since_s)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_NODE_STATE && !note->node && note->time_s >= since_s)
            return TRUE;
    }
    return FALSE;
}

/* core->recalled_s is the last event that the disks have of before. */
static void look(HaCore *core, GPtrArray *effects)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    const char *leader = ha_core_leader(core);
    if (leader && strcmp(leader, core->view->self) != 0)
        core->recalled_s = 0; /* it was there before this host, or says it itself */
    gint64 up_s = effects && core->recalled_s ? first_boot(core->view, names) : 0;
    if (!up_s)
        return;
    gboolean all_off = up_s > core->recalled_s && core->view->now_s - up_s < LOOKED_FOR_S && !is_told(core, up_s);
    gint64 gap_s = up_s - core->recalled_s;
    core->recalled_s = 0; /* looked at once */
    if (!all_off)
        return;
    g_autofree char *hosts = ha_note_join(names);
    HaNote *note = ha_note_new(HA_NOTE_NODE_STATE);
    note->at_ms = up_s * 1000;
    note->text = g_strdup_printf("all hosts (%s) were down at the same time; the first one booted %" G_GINT64_FORMAT
                                 " s after the last event recorded before the outage",
        hosts, gap_s);
    ha_speak(core, effects, note);
}

const HaRule ha_rule_all_were_off = {.observe = look};
