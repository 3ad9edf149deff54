/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_setting.h"

#include <string.h>

#include "agent/core/settings/ha_grading.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/core/util/ha_nearest.h"
#include "agent/core/util/ha_typed.h"

#define PREFIX "hactl-"
#define VALUE_MAX 1024U        /* bytes that a request can carry */
#define HEALTH_BASE_MIN 10000U /* as `hactl init` sets it */

gboolean ha_setting_is_covered(const HaConfigSetting *property)
{
    return ha_option_find(property->name) < HA_OPTIONS || g_str_has_prefix(property->name, HA_NETWORKS_PROPERTY) ||
           ha_option_is_stray(property->name, property->value);
}

/* ---- names ---- */

static const char *without_prefix(const char *name)
{
    return name + (g_str_has_prefix(name, PREFIX) ? strlen(PREFIX) : 0);
}

/* Returns: (transfer full) in lower case, with hyphens, and without the prefix. */
static char *plain_name(const char *typed)
{
    g_autofree char *lower = g_strdelimit(g_ascii_strdown(typed, -1), "_", '-');
    return g_strdup(without_prefix(lower));
}

HaOption ha_setting_option(const char *typed)
{
    g_autofree char *plain = plain_name(typed);
    if (g_str_equal(plain, "fencing-enabled")) /* its name since Pacemaker 3.0.2 */
        return HA_OPTION_STONITH_ENABLED;
    HaOption option = 0;
    while (option < HA_OPTIONS && !g_str_equal(plain, without_prefix(ha_option_name(option))))
        option++;
    return option;
}

/* The name with a typing error corrected, or the first one that contains @plain. Returns: HA_OPTIONS if there is none.
 */
static HaOption meant_by(const char *plain)
{
    const char *names[HA_OPTIONS + 1] = {0};
    for (HaOption option = 0; option < HA_OPTIONS; option++)
        names[option] = without_prefix(ha_option_name(option));
    const char *near = ha_nearest(plain, names);
    for (guint i = 0; !near && strlen(plain) > 3 && names[i]; i++)
        if (strstr(names[i], plain))
            near = names[i];
    return near ? ha_setting_option(near) : HA_OPTIONS;
}

static char *unknown_name(const char *typed, const char *plain)
{
    g_autofree char *shown = ha_typed_shown(typed);
    HaOption meant = meant_by(plain);
    if (meant < HA_OPTIONS)
        return g_strdup_printf("no setting named \"%s\"; did you mean %s?", shown, ha_option_name(meant));
    if (g_str_has_prefix(plain, without_prefix(HA_POOL_PROPERTY)))
        return g_strdup_printf("\"%s\" is not a setting; use 'hactl pool add' and 'hactl pool remove'", shown);
    if (g_str_has_prefix(plain, without_prefix(HA_PLACEMENT_PROPERTY)))
        return g_strdup_printf("\"%s\" is not a setting; use 'hactl rule set' and 'hactl rule remove'", shown);
    if (g_str_has_prefix(plain, without_prefix(HA_POLICY_PROPERTY)) ||
        g_str_has_prefix(plain, without_prefix(HA_GRADING_PROPERTY)))
        return g_strdup_printf(
            "\"%s\" is not a setting; change migration policies and health rules with 'hactl apply -f FILE'", shown);
    return g_strdup_printf("no setting named \"%s\"; run 'hactl config list' to see the settings", shown);
}

char *ha_setting_name(const char *typed, const HaConfig *strays, char **ret_why)
{
    const char *stored = strays ? ha_config_find_setting(strays->properties, typed) : NULL;
    if (stored && ha_option_is_stray(typed, stored))
        return g_strdup(typed);
    HaOption option = ha_setting_option(typed);
    if (option < HA_OPTIONS)
        return g_strdup(ha_option_name(option));
    g_autofree char *plain = plain_name(typed);
    const char *networks = without_prefix(HA_NETWORKS_PROPERTY);
    /* A host's name keeps its letter case and its underscores. */
    const char *node =
        g_str_has_prefix(plain, networks) ? typed + strlen(typed) - strlen(plain) + strlen(networks) : "";
    if (ha_node_name_check(node))
        return g_strconcat(HA_NETWORKS_PROPERTY, node, NULL);
    *ret_why = unknown_name(typed, plain);
    return NULL;
}

HaOptionHelp ha_setting_help(const char *name)
{
    HaOption option = ha_option_find(name);
    if (option < HA_OPTIONS)
        return ha_option_help(option);
    if (!g_str_has_prefix(name, HA_NETWORKS_PROPERTY))
        return (HaOptionHelp){.meaning = "A property that has no effect", .form = "none"};
    return (HaOptionHelp){.meaning = "Bridges and libvirt networks that have another name on this host",
        .form = "NAME=NAME_ON_THE_HOST pairs, separated by spaces",
        .example = "br-guest=br-lan"};
}

/* ---- values ---- */

static gboolean is_printable(const char *text)
{
    if (!g_utf8_validate(text, -1, NULL) || strlen(text) > VALUE_MAX)
        return FALSE;
    for (; *text; text = g_utf8_next_char(text))
        if (g_unichar_iscntrl(g_utf8_get_char(text)))
            return FALSE;
    return TRUE;
}

static char *canonical_networks(const char *text)
{
    g_autofree char *bad = ha_networks_unread(text);
    g_autoptr(HaNetworks) networks = ha_networks_parse("", text);
    return bad || !networks->names->len ? NULL : ha_networks_format(networks);
}

char *ha_setting_value(const char *name, const char *typed, char **ret_why)
{
    HaOption option = ha_option_find(name);
    g_autofree char *bare = ha_typed_clean(typed), *value = NULL;
    if (is_printable(bare))
        value = option < HA_OPTIONS ? ha_option_canonical(option, bare) : canonical_networks(bare);
    if (value)
        return g_steal_pointer(&value);
    HaOptionHelp help = ha_setting_help(name);
    g_autofree char *shown = ha_typed_shown(bare), *lower = g_ascii_strdown(shown, -1);
    const char *near = help.words && strlen(lower) > 3 ? ha_nearest(lower, help.words) : NULL;
    if (!*bare || g_str_equal(lower, "default"))
        *ret_why = g_strdup_printf(
            "invalid value \"%s\" for %s; run 'hactl config unset %s' to restore the default", shown, name, name);
    else
        *ret_why = g_strdup_printf("invalid value \"%s\" for %s; %s%s%s %s", shown, name, near ? "did you mean " : "",
            near ? near : "", near ? "? Use" : "use", help.form);
    return NULL;
}

/* ---- risks ---- */

static const struct {
    HaOption option;
    const char *value, *risk;
} risks[] = {
    {HA_OPTION_STONITH_ENABLED, "false",
        "without fencing, the VMs of a host that is only cut off run twice, which destroys their disks"},
    {HA_OPTION_NO_QUORUM_POLICY, "ignore", "if the cluster splits, both halves would start every VM"},
    {HA_OPTION_NO_QUORUM_POLICY, "suicide", "a host that loses quorum even briefly would be reset with all its VMs"},
    {HA_OPTION_NO_QUORUM_POLICY, "fence", "a host that loses quorum even briefly would be reset with all its VMs"},
    {HA_OPTION_HEALTH_STRATEGY, "migrate-on-red", "Pacemaker would stop every VM if all hosts are unhealthy"},
    {HA_OPTION_HEALTH_STRATEGY, "only-green", "Pacemaker would stop every VM if all hosts are unhealthy"},
    {HA_OPTION_SYMMETRIC_CLUSTER, "false", "Pacemaker would stop every VM that has no location constraint"},
    {HA_OPTION_STOP_ALL, "true", "Pacemaker would stop every VM"},
};

static gboolean health_can_stop_vms(const HaConfig *config, HaOption option, const char *value)
{
    const char *strategy = ha_config_find_setting(config->properties, ha_option_name(HA_OPTION_HEALTH_STRATEGY));
    guint64 base = ha_option_of(config, HA_OPTION_HEALTH_BASE);
    if (option == HA_OPTION_HEALTH_STRATEGY)
        strategy = value;
    else if (option == HA_OPTION_HEALTH_BASE)
        base = ha_option_read(option, value);
    else
        return FALSE;
    return strategy && g_ascii_strcasecmp(strategy, "progressive") == 0 && base < HEALTH_BASE_MIN;
}

const char *ha_setting_risk(const HaConfig *config, const char *name, const char *value)
{
    HaOption option = ha_option_find(name);
    for (guint i = 0; i < G_N_ELEMENTS(risks); i++)
        if (risks[i].option == option && g_strcmp0(risks[i].value, value) == 0)
            return risks[i].risk;
    if (option == HA_OPTION_PLACEMENT_STRATEGY && ha_option_read(option, value) != 0)
        return "Pacemaker would stop running VMs for which the hosts' utilization attributes leave no room";
    if (health_can_stop_vms(config, option, value))
        return "with node-health-strategy=progressive and a node-health-base below 10000, Pacemaker can stop the VMs "
               "of a drained or unhealthy host";
    return NULL;
}
