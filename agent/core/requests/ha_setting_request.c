/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_setting_request.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_fence.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/requests/ha_shutdown_request.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/settings/ha_setting.h"

static void add_change(GPtrArray *changes, const char *name, const char *value)
{
    HaChange *change = ha_change_new(value ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, value);
    change->name = g_strdup(name);
    g_ptr_array_add(changes, change);
}

/* Returns: borrowed; NULL unless @name holds a host's network names. */
static const char *host_of(const char *name)
{
    return g_str_has_prefix(name, HA_NETWORKS_PROPERTY) ? name + strlen(HA_NETWORKS_PROPERTY) : NULL;
}

static HaNote *changed_note(const HaRequest *request, const char *name, const char *before, const char *after)
{
    HaNote *note = ha_note_new(HA_NOTE_TUNED);
    char *change = g_strdup_printf("%s -> %s", before ? before : "not set", after ? after : "not set");
    note->text = g_strdup_printf("%s %s, by %s", name, change, request->by ? request->by : "admin");
    /* Under the manifest's name, `hactl apply` notices that an older export would revert the change. */
    g_autofree char *subject = host_of(name) ? g_strconcat("networks.", host_of(name), NULL) : g_strdup(name);
    ha_note_changed(note, subject, change);
    return note;
}

static void write_setting(
    HaCore *core, const HaRequest *request, const char *name, const char *value, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    GPtrArray *changes = ha_change_list_new(), *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    /* Where Pacemaker's new name for the property is set, it outranks the old one. */
    gboolean renamed = config->fencing_renamed && ha_option_find(name) == HA_OPTION_STONITH_ENABLED;
    if (renamed)
        add_change(changes, ha_fence_switch(TRUE), value);
    if (!renamed || !value)
        add_change(changes, name, value);
    g_ptr_array_add(notes, changed_note(request, name, ha_config_find_setting(config->properties, name), value));
    ha_write(core, effects, changes, FALSE, notes, request->id, g_strdup_printf("%s was changed", name));
}

void ha_setting_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    gboolean sets = request->kind == HA_REQUEST_CONFIG_SET;
    g_autofree char *why = NULL;
    g_autofree char *name = ha_setting_name(request->setting, sets ? NULL : config, &why);
    g_autofree char *value = name && sets ? ha_setting_value(name, request->value, &why) : NULL;
    if (why) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
        return;
    }
    HaOption option = ha_option_find(name);
    const char *risk = request->force ? NULL : ha_setting_risk(config, name, value);
    if (sets && host_of(name) && !ha_config_find_node(config, host_of(name)))
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no host named %s; run 'hactl node list' to see the hosts", host_of(name));
    else if (ha_shutdown_holds(config) && (option == HA_OPTION_MAINTENANCE_MODE || option == HA_OPTION_STONITH_ENABLED))
        ha_shutdown_request_refuse(core, request, effects); /* the shutdown changes and restores these two */
    else if (g_strcmp0(value, ha_config_find_setting(config->properties, name)) == 0)
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "nothing to change");
    else if (risk)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s; add --force to accept that", risk);
    else
        write_setting(core, request, name, value, effects);
}
