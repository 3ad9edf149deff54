/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_update_run.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/rules/ha_recovery_first.h"

HaUpdate *ha_update_run_of(const HaConfig *config)
{
    return ha_update_parse(ha_config_find_setting(config->properties, HA_UPDATE_PROPERTY));
}

HaChange *ha_update_run_save(const HaUpdate *update)
{
    HaChange *change = ha_change_new(update ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, NULL);
    change->name = g_strdup(HA_UPDATE_PROPERTY);
    change->value = update ? ha_update_format(update) : NULL;
    return change;
}

HaNote *ha_update_run_note(HaNoteKind kind, const char *node, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->node = g_strdup(node);
    note->text = g_strdup(text);
    return note;
}

char *ha_update_run_names(const GPtrArray *names)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < names->len; i++)
        g_string_append_printf(text, "%s%s", i ? ", " : "", (const char *)names->pdata[i]);
    return g_string_free(text, FALSE);
}

char *ha_update_run_sentence(const HaUpdate *update)
{
    g_autofree char *left = ha_update_run_names(update->left);
    GString *text = g_string_new(NULL);
    if (update->halted)
        g_string_append_printf(text, "the update is halted%s%s: %s", update->node ? " at " : "",
            update->node ? update->node : "", update->halted);
    else if (update->node)
        g_string_append_printf(text, "%s is being updated: %s", update->node, ha_update_step_text(update->step));
    else
        g_string_append(text, "the next host is being chosen");
    if (*left)
        g_string_append_printf(text, "; %s %s", update->stopping ? "skipped:" : "remaining:", left);
    return g_string_free(text, FALSE);
}

void ha_update_run_left_out(const HaUpdate *update, const char *unfinished, HaNote *note)
{
    if (!unfinished && !update->left->len)
        return;
    note->kept = g_ptr_array_new_with_free_func(g_free);
    if (unfinished)
        g_ptr_array_add(note->kept, g_strdup(unfinished));
    for (guint i = 0; i < update->left->len; i++)
        g_ptr_array_add(note->kept, g_strdup(update->left->pdata[i]));
}

/* ---- the plan ---- */

static HaUpdateSight sight_of(const HaCore *core, const HaLimits *limits, char **ret_unfenced)
{
    ha_fence_permits(core->view->config, ret_unfenced);
    return (HaUpdateSight){.view = core->view,
        .limits = limits,
        .tried = ha_memory_tried(core->memory),
        .leader = ha_core_leader(core),
        .recovering = ha_recovery_first_of(core, NULL),
        .unfenced = *ret_unfenced};
}

/* @window: nullable. */
static GPtrArray *plan_turns(const HaCore *core, const HaUpdate *update, const GPtrArray *nodes, const HaWindow *window)
{
    g_autofree char *unfenced = NULL;
    HaLimits limits = ha_core_limits(core);
    HaUpdateSight sight = sight_of(core, &limits, &unfenced);
    sight.window = window;
    sight.update = update;
    return ha_update_turns(&sight, nodes);
}

GPtrArray *ha_core_plan_update(const HaCore *core, const HaUpdate *update)
{
    return plan_turns(core, update, update->left, NULL);
}

GPtrArray *ha_update_run_plan(const HaCore *core, const HaUpdate *wanted)
{
    const GPtrArray *nodes = core->view->config->nodes;
    HaWindow window = ha_option_window(core->view->config);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < nodes->len; i++) {
        char *node = ((HaConfigNode *)nodes->pdata[i])->node;
        if (!wanted->left->len || g_ptr_array_find_with_equal_func(wanted->left, node, g_str_equal, NULL))
            g_ptr_array_add(names, node);
    }
    return plan_turns(core, wanted, names, wanted->in_window ? &window : NULL);
}
