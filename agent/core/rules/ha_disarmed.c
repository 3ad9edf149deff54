/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_disarmed.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_clock.h"
#include "agent/core/rules/ha_rule.h"

typedef struct {
    char *name;
    gint64 warned_s; /* of the end that was warned of; 0 none */
    gint64 until_s;  /* of the end that is in end_ms */
    gint64 end_ms;
    guint paused;     /* monitors */
    gint64 resume_ms; /* if their number stays the same */
} Seen;
static const HaRecallKind SEEN = {HA_RECALL_CLUSTER, sizeof(Seen), NULL};

const HaConfigNode *ha_disarmed_lost(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        if (node->state == HA_NODE_UNCLEAN)
            return node;
    }
    return NULL;
}

char *ha_disarmed_said(const HaDisarm *disarm)
{
    gint64 minutes = (disarm->until_s - disarm->since_s + 30) / 60;
    return g_strdup_printf("by %s, for %" G_GINT64_FORMAT " min%s%s", disarm->by ? disarm->by : "an admin", minutes,
        disarm->why ? ": " : "", disarm->why ? disarm->why : "");
}

/* Who set it may have had another clock: it lasts no longer than was asked for since it was first seen.
 * Returns: 0 or less: it is over, or never was. */
static gint64 left_ms(HaCore *core)
{
    const HaDisarm *disarm = &core->view->config->disarm;
    Seen *seen = ha_recall_own(core->recall, &SEEN);
    if (!disarm->until_s)
        return 0;
    if (seen->until_s != disarm->until_s)
        seen->end_ms = ha_clock_end_ms(core->view, disarm->since_s, disarm->until_s);
    seen->until_s = disarm->until_s;
    return MIN(seen->end_ms - core->view->now_ms, (disarm->until_s - core->view->now_s) * 1000);
}

/* Each step goes by the clock: the configuration does not change when the time is over. */
static void look_at_clock(HaCore *core, GPtrArray *effects)
{
    HaConfig *config = core->view->config;
    (void)effects;
    if (!config)
        return;
    gint64 rest_ms = left_ms(core);
    config->disarmed = rest_ms > 0;
    if (config->disarmed)
        ha_wake_at(core, core->view->now_ms + rest_ms);
}

/* ---- what the leader tells ---- */

/* Whoever led before may have told it. */
static void tell_lost(HaCore *core, const HaFailover *failover, GPtrArray *effects)
{
    const HaNote *last = ha_memory_last_of_node(core->memory, failover->node, HA_NOTE_ALARM, HA_NOTE_ALARM);
    if (!failover->id || failover->fenced_ms || (last && last->id > failover->id))
        return;
    guint n = failover->vms->len;
    g_autofree char *vms =
        n ? g_strdup_printf(", and its %u VM%s will not be recovered,", n, n == 1 ? "" : "s") : g_strdup("");
    HaNote *note = ha_note_new(HA_NOTE_ALARM);
    note->node = g_strdup(failover->node);
    note->text = g_strdup_printf(
        "%s is lost while the cluster is disarmed: Pacemaker will not fence it%s until you run 'hactl arm'",
        failover->node, vms);
    ha_speak(core, effects, note);
}

static void warn_of_end(HaCore *core, const HaDisarm *disarm, GPtrArray *effects)
{
    Seen *seen = ha_recall_own(core->recall, &SEEN);
    gint64 rest_ms = left_ms(core), early_ms = rest_ms - HA_DISARMED_WARN_S * 1000;
    const HaConfigNode *lost = ha_disarmed_lost(core->view->config);
    if (early_ms > 0)
        ha_wake_at(core, core->view->now_ms + early_ms);
    if (early_ms > 0 || !lost || seen->warned_s == disarm->until_s)
        return;
    seen->warned_s = disarm->until_s;
    HaNote *note = ha_note_new(HA_NOTE_ALARM);
    note->text = g_strdup_printf(
        "the cluster will be armed again in %" G_GINT64_FORMAT
        " s and will then fence %s, which is not responding; run 'hactl disarm --for 30m' if you need more time",
        (rest_ms + 999) / 1000, lost->node);
    ha_speak(core, effects, note);
}

static void tell(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!effects || !config || !config->disarmed)
        return;
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaFailover *failover =
            ha_failovers_open(core->failovers, ((const HaConfigNode *)config->nodes->pdata[i])->node);
        if (failover && failover->confirmed)
            tell_lost(core, failover, effects);
    }
    warn_of_end(core, &config->disarm, effects);
}

/* ---- afterwards ---- */

guint ha_disarmed_resume(const HaConfig *config, GPtrArray *changes)
{
    guint n = 0;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        n += vm->monitor == HA_MONITOR_PAUSED;
        if (vm->monitor != HA_MONITOR_PAUSED || !changes)
            continue;
        HaChange *change = ha_change_new(HA_CHANGE_MONITOR_SET, vm->name, NULL, NULL);
        change->running = TRUE;
        g_ptr_array_add(changes, change);
    }
    return n;
}

/* The command may have lost its terminal between two steps. The hosts' reports come often enough to wake this. */
static void resume_abandoned(HaCore *core, GPtrArray *effects)
{
    Seen *seen = ha_recall_own(core->recall, &SEEN);
    guint paused = ha_disarmed_resume(core->view->config, NULL);
    if (paused != seen->paused)
        seen->resume_ms = core->view->now_ms + HA_DISARM_PAUSE_S * 1000;
    seen->paused = paused;
    if (!paused || core->view->now_ms < seen->resume_ms)
        return;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_ARMED);
    note->text = g_strdup("'hactl disarm' was not completed, so all VMs are monitored again");
    g_ptr_array_add(notes, note);
    ha_disarmed_resume(core->view->config, changes);
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

static void tidy(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!config->disarm.until_s)
        resume_abandoned(core, effects);
    if (!config->disarm.until_s || config->disarmed)
        return;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_ARMED);
    note->text = g_strdup("the disarm period expired");
    g_ptr_array_add(notes, note);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_DISARM_CLEAR, NULL, NULL, NULL));
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

const HaRule ha_rule_disarmed = {.wish = look_at_clock, .observe = tell, .act = tidy, .acts_disarmed = TRUE};
