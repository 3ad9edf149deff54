/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_update_next.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_option.h"

static gboolean is_admins(const HaConfigNode *node)
{
    return node->standby || (node->wish.kind == HA_WISH_DRAIN && g_strcmp0(node->wish.why, HA_UPDATE_WHY) != 0);
}

static void drain(const HaUpdatePass *pass, const char *name, GPtrArray *changes)
{
    HaWish wish = {.kind = HA_WISH_DRAIN,
        .since_s = pass->core->view->now_s,
        .by = pass->update->by ? pass->update->by : (char *)"hactl",
        .why = (char *)HA_UPDATE_WHY};
    g_autofree char *text = ha_wish_format(&wish);
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_WISH_SET, NULL, name, text));
}

static void begin_host(const HaUpdatePass *pass, const HaUpdateTurn *turn)
{
    const HaView *view = pass->core->view;
    HaUpdate *update = pass->update;
    const HaConfigNode *node = ha_config_find_node(view->config, turn->node);
    g_autoptr(GPtrArray) faults = ha_update_faults(view, turn->node);
    guint index;
    if (g_ptr_array_find_with_equal_func(update->left, turn->node, g_str_equal, &index))
        g_ptr_array_remove_index(update->left, index);
    ha_update_clear_node(update);
    update->node = g_strdup(turn->node);
    update->host_s = view->now_s;
    update->drained = is_admins(node);
    update->before = ha_update_keys(faults);
    ha_update_pass_enter(pass, HA_UPDATE_DRAIN);
    GPtrArray *changes = ha_change_list_new();
    gboolean drained = node->wish.kind == HA_WISH_DRAIN;
    if (!drained)
        drain(pass, turn->node, changes);
    ha_update_pass_save(pass, changes,
        ha_update_run_note(HA_NOTE_UPDATE_STEP, turn->node,
            update->drained ? "starting; the host was already drained and will stay drained"
                            : "starting; draining the host"),
        drained ? NULL : ha_update_run_note(HA_NOTE_DRAIN_BEGUN, turn->node, HA_UPDATE_WHY));
}

/* Returns: TRUE when there is time for it in the window, or none is to be kept. */
static gboolean fits_window(const HaUpdatePass *pass, const HaUpdateTurn *turn)
{
    const HaView *view = pass->core->view;
    HaWindow window = ha_option_window(view->config);
    gint64 takes_s = MAX(turn->took_s, pass->update->took_s);
    if (!pass->update->in_window || ha_window_left_s(&window, view->now_s) >= takes_s)
        return TRUE;
    gint64 next_s = ha_window_next_s(&window, view->now_s, takes_s);
    g_autofree char *when = next_s ? ha_window_text(&window, next_s) : NULL;
    char *lacks = ha_window_lacks_zone(&window);
    ha_update_pass_wait(pass, lacks  ? lacks
                              : when ? g_strdup_printf("waiting for the update window until %s", when)
                                     : g_strdup_printf("updating a host takes about %" G_GINT64_FORMAT
                                                       " min, and no window in %s is that long",
                                           takes_s / 60, ha_option_name(HA_OPTION_UPDATE_WINDOW)));
    return FALSE;
}

/* Hosts that were removed meanwhile. */
static void drop_unknown(const HaConfig *config, GPtrArray *left)
{
    for (guint i = left->len; i-- > 0;)
        if (!ha_config_find_node(config, left->pdata[i]))
            g_ptr_array_remove_index(left, i);
}

void ha_update_next(HaUpdatePass *pass)
{
    HaCore *core = pass->core;
    HaUpdate *update = pass->update;
    drop_unknown(core->view->config, update->left);
    if (update->stopping || !update->left->len) {
        ha_update_pass_go_on(pass, NULL);
        return;
    }
    if (pass->mark->looked_ms && core->view->now_ms - pass->mark->looked_ms < HA_UPDATE_LOOK_MS) {
        ha_wake_at(core, pass->mark->looked_ms + HA_UPDATE_LOOK_MS);
        return;
    }
    pass->mark->looked_ms = core->view->now_ms;
    ha_wake_at(core, core->view->now_ms + HA_UPDATE_LOOK_MS);
    g_autoptr(GPtrArray) turns = ha_core_plan_update(core, update);
    for (guint i = 0; i < turns->len; i++) {
        const HaUpdateTurn *turn = turns->pdata[i];
        if (turn->why)
            continue;
        pass->mark->blocked_since_ms = pass->mark->storage_since_ms = 0;
        if (fits_window(pass, turn))
            begin_host(pass, turn);
        return;
    }
    for (guint i = 0; i < turns->len; i++) {
        const HaUpdateTurn *turn = turns->pdata[i];
        if (!turn->waits)
            continue;
        ha_update_pass_await_storage(pass, g_strdup_printf("%s is waiting, because %s", turn->node, turn->why));
        return;
    }
    const HaUpdateTurn *first = turns->pdata[0];
    ha_update_pass_blocked(pass, g_strdup_printf("%s cannot be updated now: %s", first->node, first->why));
}
