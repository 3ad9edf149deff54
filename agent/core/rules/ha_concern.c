/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_concern.h"

#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_stale.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_rule.h"

typedef struct {
    char *node;
    const char *concern; /* the row of its first error, static; NULL none */
    gint64 concern_since_ms;
    gboolean concern_told;
} Told;
static const HaRecallKind TOLD = {HA_RECALL_NODES, sizeof(Told), NULL};

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
} Look;
static const HaRecallKind LOOK = {HA_RECALL_CLUSTER, sizeof(Look), NULL};

typedef struct {
    char *vm;
    gboolean raised;
} Alarm;
static const HaRecallKind ALARM = {HA_RECALL_VMS, sizeof(Alarm), NULL};

static const HaFinding *first_error(const GPtrArray *concerns, const char *node)
{
    for (guint i = 0; i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        if (concern->severity == HA_FINDING_ERROR && strcmp(concern->subject, node) == 0)
            return concern;
    }
    return NULL;
}

/* An earlier leader may have told it. */
static gboolean is_told(const HaCore *core, const char *node, const HaFinding *concern)
{
    const HaNote *last = ha_memory_last_of_node(core->memory, node, HA_NOTE_NODE_STATE, HA_NOTE_NODE_STATE);
    return last && g_strcmp0(last->problem, concern->id) == 0;
}

static void look_at(HaCore *core, GPtrArray *effects, const char *node, const HaFinding *concern)
{
    Told *mark = ha_recall_of(core->recall, &TOLD, node);
    if (!concern || g_strcmp0(mark->concern, concern->id) != 0) {
        mark->concern = concern ? concern->id : NULL;
        mark->concern_since_ms = core->view->now_ms;
        mark->concern_told = FALSE;
    }
    if (!effects || !concern || mark->concern_told ||
        core->view->now_ms - mark->concern_since_ms < HA_CONCERN_LASTING_MS)
        return;
    mark->concern_told = TRUE;
    if (is_told(core, node, concern))
        return;
    HaNote *note = ha_note_new(HA_NOTE_NODE_STATE);
    note->node = g_strdup(node);
    note->text = g_strdup_printf("%s: %s", concern->title, concern->text);
    note->problem = g_strdup(concern->id);
    ha_speak(core, effects, note);
}

/* An earlier leader may have raised it, since the VM's definition last changed. */
static gboolean is_raised(const HaCore *core, const char *vm, const char *text)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (g_strcmp0(note->vm, vm) != 0)
            continue;
        if (note->kind == HA_NOTE_VM_DEFINED)
            return FALSE;
        if (note->kind == HA_NOTE_ALARM && g_strcmp0(note->text, text) == 0)
            return TRUE;
    }
    return FALSE;
}

static void raise_alarm(HaCore *core, GPtrArray *effects, const HaFinding *concern)
{
    Alarm *alarm = ha_recall_of(core->recall, &ALARM, concern->subject);
    g_autofree char *text = g_strdup_printf("VM %s: %s", concern->subject, concern->text);
    gboolean known = alarm->raised || is_raised(core, concern->subject, text);
    alarm->raised = TRUE;
    if (known)
        return;
    HaNote *note = ha_note_new(HA_NOTE_ALARM);
    note->vm = g_strdup(concern->subject);
    note->node = g_strdup(ha_view_where(core->view, concern->subject).node);
    note->text = g_steal_pointer(&text);
    ha_speak(core, effects, note);
}

/* Without delay: once the VM has ended, this event is the only record of the images that it wrote to. */
static void look_at_definitions(HaCore *core, GPtrArray *effects, const GPtrArray *concerns)
{
    const GPtrArray *alarms = ha_recall_all(core->recall, &ALARM);
    for (guint i = 0; i < alarms->len; i++) {
        Alarm *alarm = alarms->pdata[i];
        alarm->raised = alarm->raised && ha_ground_stale_fact(core->view, alarm->vm);
    }
    for (guint i = 0; effects && i < concerns->len; i++) {
        const HaFinding *concern = concerns->pdata[i];
        if (strcmp(concern->id, HA_GROUND_STALE) == 0)
            raise_alarm(core, effects, concern);
    }
}

/* The leader tells the first error of each host, once. @effects: NULL on others. */
static void ha_concern_watch(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    Look *look = ha_recall_own(core->recall, &LOOK);
    if (!view->config || view->now_ms < look->next_ms)
        return;
    look->next_ms = view->now_ms + HA_CONCERN_LOOK_MS;
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        look_at(core, effects, node, first_error(concerns, node));
    }
    look_at_definitions(core, effects, concerns);
}

const HaRule ha_rule_concern = {.observe = ha_concern_watch};
