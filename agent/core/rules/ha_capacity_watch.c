/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The standing check: every core looks when something has changed, the leader says what has become of it once it has
 * lasted. */
#include "agent/core/ha_core_private.h"

#include "agent/core/plan/ha_spare.h"
#include "agent/core/rules/ha_rule.h"

#define LOOK_MS 5000
#define PAIRS_PER_MS 20u /* VMs times hosts: a look takes about 1 us a pair, and at most a fiftieth of the time */
#define SHORT_MS 10000   /* it lasts: a host that is just starting, a report that is late, are no news */
#define AGAIN_MS 30000   /* it lasts: the shortage is over */

typedef struct {
    char *name;
    HaCapacity *capacity;     /* nullable */
    guint64 fingerprint;      /* of what it was made from */
    gint64 look_ms, since_ms; /* looked at; short, or not, since */
} Standing;

static void clear(void *thing)
{
    ha_capacity_free(((Standing *)thing)->capacity);
}

static const HaRecallKind STANDING = {HA_RECALL_CLUSTER, sizeof(Standing), clear};

static Standing *standing(const HaCore *core)
{
    return ha_recall_own(core->recall, &STANDING);
}

const HaCapacity *ha_core_capacity(const HaCore *core)
{
    return standing(core)->capacity;
}

static gboolean is_short(const HaCapacity *capacity)
{
    return capacity->n_bad > 0;
}

/* Was the last word that it is short? */
static gboolean said_short(const HaCore *core)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_CAPACITY)
            return note->value > 0;
    }
    return FALSE;
}

/* While a host is being lost its VMs are nowhere, and need no place. */
static gboolean any_unclean(const HaConfig *config)
{
    for (guint i = 0; i < config->nodes->len; i++)
        if (((const HaConfigNode *)config->nodes->pdata[i])->state == HA_NODE_UNCLEAN)
            return TRUE;
    return FALSE;
}

/* Neither do the VMs of a fenced host until they run again, which can take a file server's lease or longer. */
static gboolean awaits_recovery(const HaCore *core)
{
    const GPtrArray *nodes = core->view->config->nodes;
    for (guint i = 0; i < nodes->len; i++) {
        const HaFailover *last = ha_failovers_newest(core->failovers, ((const HaConfigNode *)nodes->pdata[i])->node);
        if (last && ha_failover_has_vms_down(last))
            return TRUE;
    }
    return FALSE;
}

static void look(HaCore *core, guint spare)
{
    guint64 fingerprint = ha_capacity_fingerprint(core->view, spare);
    Standing *last = standing(core);
    gboolean was_short = last->capacity && is_short(last->capacity);
    if (!last->capacity || fingerprint != last->fingerprint) {
        ha_capacity_free(last->capacity);
        last->capacity = ha_capacity_check(core->view, spare);
        last->fingerprint = fingerprint;
    }
    last->look_ms = core->view->now_ms;
    if (is_short(last->capacity) != was_short || any_unclean(core->view->config) ||
        (!was_short && awaits_recovery(core)))
        last->since_ms = core->view->now_ms;
}

static void say(HaCore *core, GPtrArray *effects)
{
    const Standing *last = standing(core);
    gboolean now_short = is_short(last->capacity);
    if (now_short == said_short(core))
        return;
    if (core->view->now_ms < last->since_ms + (now_short ? SHORT_MS : AGAIN_MS))
        return;
    const HaCapacityLoss *worst = ha_capacity_worst(last->capacity);
    HaNote *note = ha_note_new(HA_NOTE_CAPACITY);
    note->text = ha_capacity_sentence(last->capacity);
    note->value = worst ? worst->n_short : 0;
    ha_speak(core, effects, note);
}

/* Look at it now and then; @effects: nullable, the leader also says what became of it. */
static void ha_capacity_watch(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    Standing *last = standing(core);
    guint spare = view->config ? ha_spare_hosts(view->config) : 0;
    if (!spare || !view->quorate || !view->config->quorate) {
        g_clear_pointer(&last->capacity, ha_capacity_free);
        return;
    }
    gint64 pause_ms = LOOK_MS + (gint64)view->config->vms->len * view->config->nodes->len * spare / PAIRS_PER_MS;
    if (last->capacity && view->now_ms - last->look_ms < pause_ms)
        return;
    look(core, spare);
    if (effects)
        say(core, effects);
}

const HaRule ha_rule_capacity_watch = {.observe = ha_capacity_watch};
