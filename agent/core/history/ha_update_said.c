/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/history/ha_update_said.h"

#include <string.h>

#define ABLE "" /* subject of the fact that an hactld has which takes orders; value: the order */
#define STATE "state"
#define REBOOT "reboot"
#define LOOKED "looked"

HaUpdateSaid *ha_update_said_new(void)
{
    HaUpdateSaid *said = g_new0(HaUpdateSaid, 1);
    said->changes = g_ptr_array_new_with_free_func(g_free);
    said->kept = g_ptr_array_new_with_free_func(g_free);
    return said;
}

void ha_update_said_free(HaUpdateSaid *said)
{
    if (!said)
        return;
    g_ptr_array_unref(said->changes);
    g_ptr_array_unref(said->kept);
    g_free(said->why);
    g_free(said->reboot);
    g_free(said);
}

static void add(HaReport *report, const char *id, const char *subject, const char *text, gint64 value)
{
    g_ptr_array_add(report->facts, ha_fact_new(id, subject, text, value));
}

static void add_packages(HaReport *report, const char *id, const GPtrArray *packages)
{
    for (guint i = 0; i < MIN(packages->len, HA_UPDATE_CHANGES_TOLD); i++) {
        const char *change = packages->pdata[i], *colon = strstr(change, ": ");
        g_autofree char *package = colon ? g_strndup(change, (gsize)(colon - change)) : g_strdup(change);
        add(report, id, package, colon ? colon + 2 : NULL, packages->len);
    }
}

void ha_update_said_fill(const HaUpdateSaid *said, HaReport *report)
{
    add(report, HA_UPDATE_FACT, ABLE, NULL, said ? said->order : 0);
    if (!said || said->state == HA_UPDATE_SAID_NOTHING)
        return;
    add(report, HA_UPDATE_FACT, STATE, said->why, said->state);
    if (said->reboot)
        add(report, HA_UPDATE_FACT, REBOOT, said->reboot, 0);
    add_packages(report, HA_UPDATE_CHANGE, said->changes);
    add_packages(report, HA_UPDATE_KEPT, said->kept);
}

void ha_update_said_looked_fill(HaReport *report)
{
    add(report, HA_UPDATE_FACT, LOOKED, NULL, 1);
}

gboolean ha_update_said_looked(const HaReport *report)
{
    return ha_facts_find(report->facts, HA_UPDATE_FACT, LOOKED) != NULL;
}

/* Returns: how many there are, also those that were not told. */
static guint take_packages(const HaReport *report, const char *id, GPtrArray *packages)
{
    guint first, n = ha_facts_of(report->facts, id, &first), all = 0;
    for (guint i = first; i < first + n; i++) {
        const HaFact *fact = report->facts->pdata[i];
        g_ptr_array_add(
            packages, fact->text ? g_strdup_printf("%s: %s", fact->subject, fact->text) : g_strdup(fact->subject));
        all = (guint)fact->value;
    }
    return all;
}

HaUpdateSaid *ha_update_said_of(const HaReport *report)
{
    const HaFact *able = ha_facts_find(report->facts, HA_UPDATE_FACT, ABLE);
    const HaFact *state = ha_facts_find(report->facts, HA_UPDATE_FACT, STATE);
    const HaFact *reboot = ha_facts_find(report->facts, HA_UPDATE_FACT, REBOOT);
    if (!able)
        return NULL;
    HaUpdateSaid *said = ha_update_said_new();
    said->order = able->value;
    if (state && state->value > HA_UPDATE_SAID_NOTHING && state->value <= HA_UPDATE_SAID_FAILED) {
        said->state = (HaUpdateSaidState)state->value;
        said->why = g_strdup(state->text);
    }
    said->reboot = reboot ? g_strdup(reboot->text) : NULL;
    said->n_changes = take_packages(report, HA_UPDATE_CHANGE, said->changes);
    said->n_kept = take_packages(report, HA_UPDATE_KEPT, said->kept);
    return said;
}
