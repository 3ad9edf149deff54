/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_setting - the names and values that `hactl config` accepts. Pure.
 *
 * A setting is a cluster property: one of ha_option.h, or a host's network names (ha_networks.h). Its name may be typed
 * in any letter case, with underscores, and without the prefix "hactl-". The command checks what was typed, and the
 * leader checks it again with the same functions.
 */
#ifndef HA_SETTING_H
#define HA_SETTING_H

#include "agent/core/model/ha_option.h"

/** ha_setting_is_covered - can `hactl config` show or unset this property? hactl's own records are not covered. */
gboolean ha_setting_is_covered(const HaConfigSetting *property);

/** ha_setting_option - the option that @typed names. Returns: HA_OPTIONS if there is none. */
HaOption ha_setting_option(const char *typed);

/**
 * ha_setting_name - the property that @typed names.
 * @strays: nullable; a property of this configuration that has no effect (ha_option_is_stray) counts by its exact name,
 * so that it can be shown and unset.
 * @ret_why: (transfer full) set only on failure: "WHY; REMEDY".
 *
 * Returns: (transfer full), or NULL.
 */
char *ha_setting_name(const char *typed, const HaConfig *strays, char **ret_why);

/** ha_setting_value - what is stored for @typed. @name: from ha_setting_name(), not a stray one. @ret_why: as above.
 * Returns: (transfer full), or NULL. */
char *ha_setting_value(const char *name, const char *typed, char **ret_why);

/** ha_setting_help - @name: from ha_setting_name(). */
HaOptionHelp ha_setting_help(const char *name);

/** ha_setting_risk - how the change could stop VMs or run them twice. @value: canonical; NULL unsets. Returns: a static
 * clause; NULL if it is harmless. */
const char *ha_setting_risk(const HaConfig *config, const char *name, const char *value);

#endif
