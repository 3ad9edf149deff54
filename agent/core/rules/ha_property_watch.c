/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Properties of the cluster that admins type, mostly by Pacemaker's tools: what each was before, and is now. */
#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_rule.h"

#define OWN_S 10

typedef struct {
    char *name;
    gboolean seen;
    char *values[HA_OPTIONS]; /* as last looked at; NULL: not set */
} Known;

static void clear(void *data)
{
    Known *known = data;
    for (guint i = 0; i < HA_OPTIONS; i++)
        g_free(known->values[i]);
}

static const HaRecallKind KNOWN = {HA_RECALL_CLUSTER, sizeof(Known), clear};

static const char *or_none(const char *value)
{
    return value ? value : "not set";
}

/* hactl wrote them itself, and has said so. */
static gboolean is_told(const HaCore *core)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (core->view->now_s - note->time_s > OWN_S)
            return FALSE;
        if (note->kind == HA_NOTE_TUNED && !note->changes)
            return TRUE;
    }
    return FALSE;
}

static gboolean names_change(const HaNote *note, const char *change)
{
    return note->kind == HA_NOTE_TUNED && note->changes &&
           g_ptr_array_find_with_equal_func(note->changes, change, g_str_equal, NULL);
}

/* `hactl config` has its own event, which names the admin. The configuration may show the change before its write has
 * ended, or just after. */
static gboolean is_requested(const HaCore *core, const char *name, const char *text)
{
    g_autofree char *change = g_strdup_printf("%s: %s", name, text);
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = 0; core->write_notes && i < core->write_notes->len; i++)
        if (names_change(core->write_notes->pdata[i], change))
            return TRUE;
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_TUNED)
            return names_change(note, change);
    }
    return FALSE;
}

static void look(HaCore *core, GPtrArray *effects)
{
    Known *known = core->view->config ? ha_recall_own(core->recall, &KNOWN) : NULL;
    HaNote *note = ha_note_new(HA_NOTE_TUNED);
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; known && i < HA_OPTIONS; i++) {
        const char *name = ha_option_name((HaOption)i);
        const char *value = ha_config_find_setting(core->view->config->properties, name);
        if (g_strcmp0(value, known->values[i]) == 0)
            continue;
        g_autofree char *change = g_strdup_printf("%s -> %s", or_none(known->values[i]), or_none(value));
        if (!is_requested(core, name, change)) {
            g_ptr_array_add(parts, g_strdup_printf("%s %s", name, change));
            ha_note_changed(note, name, g_strdup(change));
        }
        g_free(known->values[i]);
        known->values[i] = g_strdup(value);
    }
    gboolean news = parts->len && known->seen && effects && !is_told(core);
    if (known)
        known->seen = TRUE;
    if (!news) {
        ha_note_free(note);
        return;
    }
    note->text = ha_note_join(parts);
    ha_speak(core, effects, note);
}

const HaRule ha_rule_properties = {.observe = look};
