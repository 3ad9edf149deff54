/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_return_home.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/ha_move.h"

typedef struct {
    char *node;
    gint64 well_since_ms; /* well, with VMs away from home, since; 0 not */
    gboolean was_ill;     /* its hardware was degraded or failing, and nobody was asked yet */
} Home;
static const HaRecallKind HOMES = {HA_RECALL_NODES, sizeof(Home), NULL};

typedef enum { HOMING_ASK, HOMING_NEVER, HOMING_AFTER } Homing;

static Homing homing_of(const HaConfig *config, gint64 *ret_after_ms)
{
    guint64 value = ha_option_of(config, HA_OPTION_ALERT_RETURN);
    if (value == HA_OPTION_RETURN_ASK || value == HA_OPTION_RETURN_NEVER)
        return value == HA_OPTION_RETURN_ASK ? HOMING_ASK : HOMING_NEVER;
    *ret_after_ms = (gint64)value * 1000;
    return HOMING_AFTER;
}

/* How many of its VMs run elsewhere? A shutdown leaves no homes, and after an admin's undrain they stay where they are.
 */
static guint away_from(const HaView *view, const char *node)
{
    guint n = 0;
    if (ha_node_wish(ha_config_find_node(view->config, node))->stays)
        return 0;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *where = vm->home && strcmp(vm->home, node) == 0 ? ha_view_where(view, vm->name).node : NULL;
        n += where && strcmp(where, node) != 0;
    }
    return n;
}

/* A mute repairs nothing. */
gboolean ha_return_home_is_ill(const HaView *view, const HaConfigNode *node)
{
    if (node->grade >= HA_GRADE_DEGRADED || !node->alerts->len)
        return node->grade >= HA_GRADE_DEGRADED;
    g_autoptr(GPtrArray) muted = ha_hardware_muted(view, node);
    return muted->len > 0;
}

static gboolean is_being_left(const HaConfig *config, const char *node)
{
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->pin && ha_hardware_evacuates(vm) && g_strcmp0(vm->home, node) == 0)
            return TRUE;
    }
    return FALSE;
}

static void ask(HaCore *core, const char *node, guint away, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_ALERT);
    note->node = g_strdup(node);
    note->text = g_strdup_printf("healthy again; run 'hactl undrain %s --return' to bring back %s", node,
        away == 1 ? "the evacuated VM" : "the evacuated VMs");
    ha_speak(core, effects, note);
}

/* Since when each host is well, with VMs away from it. @effects: nullable, the leader also speaks. */
static void ha_return_home_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    gint64 after_ms = 0;
    Homing homing = config ? homing_of(config, &after_ms) : HOMING_NEVER;
    for (guint i = 0; config && i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        Home *mark = ha_recall_of(core->recall, &HOMES, node->node);
        gboolean in_service =
            node->state == HA_NODE_ONLINE && !node->standby && ha_node_wish(node)->kind == HA_WISH_NONE;
        gboolean ill = ha_return_home_is_ill(core->view, node);
        guint away = in_service && !ill ? away_from(core->view, node->node) : 0;
        if (away && mark->was_ill && homing == HOMING_ASK && effects)
            ask(core, node->node, away, effects);
        if (!away)
            mark->well_since_ms = 0;
        else if (!mark->well_since_ms)
            mark->well_since_ms = core->view->now_ms;
        mark->was_ill = ill || (mark->was_ill && in_service && !away && is_being_left(config, node->node));
        if (away && homing == HOMING_AFTER && mark->well_since_ms + after_ms > core->view->now_ms)
            ha_wake_at(core, mark->well_since_ms + after_ms);
    }
}

static void bring_home(HaCore *core, const char *node, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaWish wish = {.kind = HA_WISH_RETURN, .since_s = core->view->now_s, .by = (char *)HA_EVACUATE_BY};
    g_autofree char *text = ha_wish_format(&wish);
    HaNote *note = ha_note_new(HA_NOTE_RETURN_BEGUN);
    note->node = g_strdup(node);
    note->text = g_strdup(HA_EVACUATE_BY);
    g_ptr_array_add(notes, note);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, node, text));
    ha_write(core, effects, changes, FALSE, notes, 0, NULL);
}

static gboolean is_home(const HaConfig *config, const char *node)
{
    for (guint i = 0; i < config->vms->len; i++)
        if (g_strcmp0(((const HaConfigVm *)config->vms->pdata[i])->home, node) == 0)
            return TRUE;
    return FALSE;
}

void ha_return_home_forget(const HaConfig *config, GPtrArray *changes)
{
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        /* The change takes the node's health along, which hardware that warns needs. */
        if (ha_node_wish(node)->stays && node->grade < HA_GRADE_DEGRADED && !is_home(config, node->node))
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_CLEAR, NULL, node->node, NULL));
    }
}

static gboolean has_change(const GPtrArray *changes, HaChangeKind kind, const char *vm)
{
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind == kind && g_strcmp0(change->vm, vm) == 0)
            return TRUE;
    }
    return FALSE;
}

void ha_return_home_renew(const HaView *view, const HaConfigNode *node, GPtrArray *changes)
{
    if (!node->wish.stays)
        return;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (g_strcmp0(vm->home, node->node) == 0 && !has_change(changes, HA_CHANGE_HOME_SET, vm->name))
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_CLEAR, vm->name, NULL, NULL));
    }
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_CLEAR, NULL, node->node, NULL));
    g_autofree char *alerts = ha_alerts_format(node->alerts);
    HaChange *health = ha_change_new(HA_CHANGE_ALERTS_SET, NULL, node->node, alerts); /* WISH_CLEAR drops the score */
    health->repels = TRUE;
    g_ptr_array_add(changes, health);
}

/* Since its last move for another reason, has a drain taken @vm away from @node? */
static gboolean was_drained_from(const GPtrArray *notes, const char *vm, const char *node)
{
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind != HA_NOTE_MOVE_LANDED || g_strcmp0(note->vm, vm) != 0)
            continue;
        if (note->reason != HA_REASON_DRAIN || g_strcmp0(note->from, node) == 0)
            return note->reason == HA_REASON_DRAIN;
    }
    return FALSE;
}

/* Returns: borrowed; where @vm runs, if it has left @node with a drain and has another home; otherwise NULL. */
static const char *left_out_on(const HaCore *core, const HaConfigVm *vm, const char *node)
{
    const char *where = g_strcmp0(vm->home, node) != 0 ? ha_view_where(core->view, vm->name).node : NULL;
    return where && !g_str_equal(where, node) && was_drained_from(ha_memory_notes(core->memory), vm->name, node) ? where
                                                                                                                 : NULL;
}

guint ha_return_home_count_others(const HaCore *core, const char *node)
{
    guint n = 0;
    for (guint i = 0; i < core->view->config->vms->len; i++)
        n += left_out_on(core, core->view->config->vms->pdata[i], node) != NULL;
    return n;
}

char *ha_return_home_others(const HaCore *core, const char *node)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) settled = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *where = left_out_on(core, vm, node);
        if (!where)
            continue;
        if (vm->home)
            g_ptr_array_add(names, g_strdup_printf("%s (home %s)", vm->name, vm->home));
        else
            g_ptr_array_add(settled, g_strdup_printf("%s (on %s)", vm->name, where));
    }
    g_autofree char *list = ha_note_join(names), *staying = ha_note_join(settled);
    g_autoptr(GString) text = g_string_new(NULL);
    if (names->len)
        g_string_append_printf(text,
            "These VMs also left %s, but do not return to it, because they were first moved off another "
            "host, which is their home: %s. They return with 'hactl undrain HOME --return'.",
            node, list);
    if (settled->len)
        g_string_append_printf(text, "%sThese VMs also left %s, but their new host is now their home: %s.",
            text->len ? " " : "", node, staying);
    return text->len ? g_strdup(text->str) : NULL;
}

/* A VM that never left, or that came back in another way, must not be drawn there after a later move. */
static void forget_reached(const HaView *view, GPtrArray *changes)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaConfigNode *home = vm->home ? ha_config_find_node(view->config, vm->home) : NULL;
        if (home && ha_node_wish(home)->kind == HA_WISH_NONE && !home->standby && !vm->off.since_s &&
            ha_move_state(view, vm) == HA_MOVE_NONE && g_strcmp0(ha_view_where(view, vm->name).node, vm->home) == 0)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_HOME_CLEAR, vm->name, NULL, NULL));
    }
}

static void forget(HaCore *core, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    forget_reached(core->view, changes);
    ha_return_home_forget(core->view->config, changes);
    if (changes->len)
        ha_write(core, effects, changes, FALSE, NULL, 0, NULL);
    else
        g_ptr_array_unref(changes);
}

/* Begin the return that is due, else forget what nobody needs. Starts at most one write; only when no move is in
 * flight. */
static void ha_return_home_reconcile(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    gint64 after_ms = 0;
    if (homing_of(config, &after_ms) != HOMING_AFTER) {
        forget(core, effects);
        return;
    }
    for (guint i = 0; i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        const Home *mark = ha_recall_of(core->recall, &HOMES, node);
        if (!mark->well_since_ms || core->view->now_ms < mark->well_since_ms + after_ms)
            continue;
        bring_home(core, node, effects);
        return;
    }
    forget(core, effects);
}

const HaRule ha_rule_return_home = {.wish = ha_return_home_watch, .act = ha_return_home_reconcile};
