/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_override.h"

#include "agent/core/model/ha_update.h"
#include "agent/core/util/ha_vm_name.h"

/* Returns: (transfer full); NULL unless an update is working on @node. */
static HaUpdate *update_of(const HaConfig *config, const char *node)
{
    g_autoptr(HaUpdate) update = ha_update_parse(ha_config_find_setting(config->properties, HA_UPDATE_PROPERTY));

    return update && g_strcmp0(update->node, node) == 0 ? g_steal_pointer(&update) : NULL;
}

HaOverride ha_override_asked(const HaConfig *config, const char *node, const HaPermit *permit)
{
    const HaConfigNode *known = node ? ha_config_find_node(config, node) : NULL;

    if (known == NULL)
        return HA_OVERRIDE_NONE;
    if (ha_node_wish(known)->leaving)
        return HA_OVERRIDE_SHUTDOWN;
    if (ha_node_wish(known)->hardware || known->grade == HA_GRADE_FAILING)
        return HA_OVERRIDE_HARDWARE;
    if (permit && permit->suspends_rules)
        return HA_OVERRIDE_DRAIN;
    g_autoptr(HaUpdate) update = update_of(config, node);
    return update && update->suspends_rules ? HA_OVERRIDE_UPDATE : HA_OVERRIDE_NONE;
}

HaOverride ha_override_of(const HaConfig *config, const char *node)
{
    const HaConfigNode *known = node ? ha_config_find_node(config, node) : NULL;

    if (known == NULL || ha_node_wish(known)->kind != HA_WISH_DRAIN)
        return HA_OVERRIDE_NONE;
    HaPermit permit = ha_wish_permit(ha_node_wish(known));
    return ha_override_asked(config, node, &permit);
}

char *ha_override_cause(HaOverride override, const char *node)
{
    switch (override) {
    case HA_OVERRIDE_SHUTDOWN:
        return g_strdup_printf("%s is shutting down", node);
    case HA_OVERRIDE_HARDWARE:
        return g_strdup_printf("the hardware of %s is failing", node);
    case HA_OVERRIDE_DRAIN:
        return g_strdup_printf("%s is drained with --suspend-rules", node);
    case HA_OVERRIDE_UPDATE:
        return g_strdup_printf("%s is updated with --suspend-rules", node);
    case HA_OVERRIDE_NONE:
        break;
    }
    g_assert_not_reached();
}

/* A repeated drain replaces the options of the one before. */
static void append_options(GString *command, const HaPermit *permit)
{
    if (permit->restart)
        g_string_append(command, " --restart");
    for (guint i = 0; !permit->restart && permit->restarts && i < permit->restarts->len; i++) {
        g_autofree char *typed = ha_vm_name_typed(permit->restarts->pdata[i]);
        g_string_append_printf(command, " --restart=%s", typed);
    }
    if (permit->copies)
        g_string_append(command, " --copy-storage");
}

char *ha_override_remedy(const HaConfig *config, const GPtrArray *nodes, const HaPermit *permit)
{
    g_autoptr(HaUpdate) update = nodes->len == 1 ? update_of(config, nodes->pdata[0]) : NULL;
    g_autoptr(GString) command = g_string_new("hactl drain");

    if (update && update->step == HA_UPDATE_DRAIN && !update->stopping)
        return g_strdup(HA_OVERRIDE_UPDATE_REMEDY);
    for (guint i = 0; i < nodes->len; i++)
        g_string_append_printf(command, " %s", (const char *)nodes->pdata[i]);
    if (permit)
        append_options(command, permit);
    return g_strdup_printf("run '%s --suspend-rules' to suspend the rule during the drain", command->str);
}
