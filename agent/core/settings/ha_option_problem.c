/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Cluster properties whose name or value hactl cannot use, each with its remedy. */
#include "agent/core/model/ha_option.h"

#include <string.h>

#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/util/ha_remedy.h"
#include "agent/core/settings/ha_grading.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_networks.h"
#include "agent/core/settings/ha_policy.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/core/util/ha_nearest.h"
#include "agent/core/util/ha_typed.h"
#include "agent/core/util/ha_vm_name.h"

static void problem_free(HaOptionProblem *problem)
{
    g_free(problem->name);
    g_free(problem->value);
    g_free(problem->text);
    g_free(problem->fix);
    g_free(problem);
}

/* @text, @fix: (transfer full). */
static void complain(GPtrArray *problems, const HaConfigSetting *setting, char *text, char *fix)
{
    HaOptionProblem *problem = g_new0(HaOptionProblem, 1);
    *problem = (HaOptionProblem){
        .name = g_strdup(setting->name), .value = ha_typed_shown(setting->value), .text = text, .fix = fix};
    g_ptr_array_add(problems, problem);
}

static void look_at_row(GPtrArray *problems, const HaConfigSetting *setting, HaOption option)
{
    char *fault = ha_option_fault(option, setting->value);
    if (!fault)
        return;
    HaOptionHelp help = ha_option_help(option);
    const char *quote = strchr(help.example, ' ') ? "\"" : "";
    complain(problems, setting, fault,
        g_strdup_printf("set a valid value, for example with 'hactl config set %s %s%s%s' (allowed: %s)", setting->name,
            quote, help.example, quote, help.form));
}

/* What hactl keeps there for itself, and what has a module of its own. */
static gboolean is_known(const char *name)
{
    return strcmp(name, "hactl-term") == 0 || strcmp(name, "hactl-disarm") == 0 ||
           strcmp(name, HA_MOVER_PROPERTY) == 0 || strcmp(name, HA_SHUTDOWN_PROPERTY) == 0 ||
           strcmp(name, HA_UPDATE_PROPERTY) == 0 || g_str_has_prefix(name, HA_LVM_PROPERTY) ||
           g_str_has_prefix(name, HA_POLICY_PROPERTY) || g_str_has_prefix(name, HA_GRADING_PROPERTY) ||
           g_str_has_prefix(name, HA_NETWORKS_PROPERTY) || g_str_has_prefix(name, HA_POOL_PROPERTY) ||
           g_str_has_prefix(name, HA_PLACEMENT_PROPERTY);
}

static gboolean is_stranger(const char *name)
{
    return g_ascii_strncasecmp(name, "hactl", strlen("hactl")) == 0 && !is_known(name) &&
           ha_option_find(name) == HA_OPTIONS;
}

static void look_at_stranger(GPtrArray *problems, const HaConfigSetting *setting)
{
    const char *names[HA_OPTIONS + 1];
    g_autofree char *small = g_ascii_strdown(setting->name, -1);
    if (!is_stranger(setting->name))
        return;
    for (HaOption option = 0; option < HA_OPTIONS; option++)
        names[option] = ha_option_name(option);
    names[HA_OPTIONS] = NULL;
    const char *near = ha_nearest(g_strdelimit(small, "_", '-'), names);
    g_autofree char *name = ha_vm_name_typed(setting->name);
    complain(problems, setting, g_strdup("unknown property, which has no effect"),
        near ? g_strdup_printf(
                   "did you mean %s? Delete the misspelled property with 'hactl config unset %s'", near, name)
             : g_strdup_printf("delete the property with 'hactl config unset %s'", name));
}

/* A policy or a grading: words that it does not know. */
static void look_at_pairs(GPtrArray *problems, const HaConfigSetting *setting)
{
    gboolean policy = g_str_has_prefix(setting->name, HA_POLICY_PROPERTY);
    g_autofree char *bad = policy ? ha_policy_unread(setting->value) : NULL;
    if (!policy && g_str_has_prefix(setting->name, HA_GRADING_PROPERTY))
        bad = ha_grading_unread(setting->name + strlen(HA_GRADING_PROPERTY), setting->value);
    if (!policy && g_str_has_prefix(setting->name, HA_NETWORKS_PROPERTY))
        bad = ha_networks_unread(setting->value);
    if (!bad)
        return;
    g_autofree char *shown = ha_typed_shown(bad);
    complain(problems, setting, g_strdup_printf("\"%s\" is not valid, so the default applies", shown),
        g_strdup(
            "set the property with 'hactl apply', which validates it ('hactl export' shows the values in effect)"));
}

static void look_at_pool(GPtrArray *problems, const HaConfigSetting *setting)
{
    g_autofree char *fault = NULL, *what = NULL;
    if (!g_str_has_prefix(setting->name, HA_POOL_PROPERTY))
        return;
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse(setting->name + strlen(HA_POOL_PROPERTY), setting->value, &fault);
    if (pool)
        return;
    g_autofree char *name = ha_vm_name_typed(setting->name);
    ha_remedy_split(fault, HA_SPLIT_LAST, &what);
    complain(problems, setting, g_strdup_printf("%s, so hosts leave this pool as it is", what),
        g_strdup_printf("correct the property, or delete it with 'hactl config unset %s'", name));
}

gboolean ha_option_is_stray(const char *name, const char *value)
{
    if (!g_str_has_prefix(name, HA_POOL_PROPERTY))
        return is_stranger(name);
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse(name + strlen(HA_POOL_PROPERTY), value, NULL);
    return !pool;
}

static gint by_name(gconstpointer a, gconstpointer b)
{
    return strcmp((*(HaOptionProblem *const *)a)->name, (*(HaOptionProblem *const *)b)->name);
}

GPtrArray *ha_option_problems(const HaConfig *config)
{
    GPtrArray *problems = g_ptr_array_new_with_free_func((GDestroyNotify)problem_free);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *setting = config->properties->pdata[i];
        HaOption option = ha_option_find(setting->name);
        if (option < HA_OPTIONS)
            look_at_row(problems, setting, option);
        else
            look_at_stranger(problems, setting);
        look_at_pairs(problems, setting);
        look_at_pool(problems, setting);
    }
    g_ptr_array_sort(problems, by_name);
    return problems;
}
