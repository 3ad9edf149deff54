/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_policy.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"

static const HaField policy_fields[] = {
    {HA_AT(HaPolicy, name), HA_FIELD_NAME},
    {HA_AT(HaPolicy, bandwidth_mibps), HA_FIELD_NUMBER, .max = HA_POLICY_BANDWIDTH_MAX_MIBPS},
    {HA_AT(HaPolicy, downtime_ms), HA_FIELD_NUMBER, .min = HA_POLICY_DOWNTIME_MIN_MS, .max = HA_POLICY_DOWNTIME_MAX_MS},
    {HA_AT(HaPolicy, downtime_max_ms), HA_FIELD_NUMBER, .min = HA_POLICY_DOWNTIME_MIN_MS,
        .max = HA_POLICY_DOWNTIME_MAX_MS},
    {HA_AT(HaPolicy, deadline_s), HA_FIELD_NUMBER, .min = HA_POLICY_DEADLINE_MIN_S, .max = HA_POLICY_DEADLINE_MAX_S},
    {HA_AT(HaPolicy, auto_converge), HA_FIELD_YES_NO},
    {HA_AT(HaPolicy, like), HA_FIELD_WORD, .end = HA_LADDERS, .word = ha_ladder_word},
    {HA_AT(HaPolicy, transport), HA_FIELD_WORD, .end = HA_TRANSPORTS, .word = ha_transport_word},
    {NULL},
};
const HaRecord ha_policy_record = {policy_fields, sizeof(HaPolicy), (GDestroyNotify)ha_policy_free};
const HaField *const ha_policy_fields = policy_fields + 1;

HaPolicy *ha_policy_new(const char *name)
{
    HaPolicy *policy = g_new0(HaPolicy, 1);
    policy->name = g_strdup(name);
    policy->auto_converge = TRUE;
    policy->transport = HA_TRANSPORT_PLAIN;
    return policy;
}

HaPolicy *ha_policy_copy(const HaPolicy *policy)
{
    return ha_record_copy(&ha_policy_record, policy);
}

void ha_policy_free(HaPolicy *policy)
{
    ha_record_free(&ha_policy_record, policy);
}

gboolean ha_policy_equal(const HaPolicy *a, const HaPolicy *b)
{
    return strcmp(a->name, b->name) == 0 && a->bandwidth_mibps == b->bandwidth_mibps &&
           a->downtime_ms == b->downtime_ms && a->downtime_max_ms == b->downtime_max_ms &&
           a->deadline_s == b->deadline_s && a->auto_converge == b->auto_converge && a->like == b->like &&
           a->transport == b->transport;
}

static char *format(const HaPolicy *policy, gboolean whole)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "bandwidth_mibps=%u downtime_ms=%u downtime_max_ms=%u deadline_s=%u auto_converge=%u",
        policy->bandwidth_mibps, policy->downtime_ms, policy->downtime_max_ms, policy->deadline_s,
        policy->auto_converge ? 1 : 0);
    if (whole || policy->like != HA_LADDER_DEFAULT)
        g_string_append_printf(text, " like=%s", ha_ladder_word(policy->like));
    if (whole || policy->transport != HA_TRANSPORT_PLAIN)
        g_string_append_printf(text, " transport=%s", ha_transport_word(policy->transport));
    return g_string_free(text, FALSE);
}

char *ha_policy_format(const HaPolicy *policy)
{
    return format(policy, FALSE);
}

/* Returns: FALSE when @pair means nothing. */
static gboolean take_pair(HaPolicy *policy, const char *pair)
{
    const struct {
        const char *key;
        HaTypedUnit unit;
        guint32 *number;
    } numbers[] = {
        {"bandwidth_mibps=", HA_TYPED_MIBPS, &policy->bandwidth_mibps},
        {"downtime_ms=", HA_TYPED_TIME_MS, &policy->downtime_ms},
        {"downtime_max_ms=", HA_TYPED_TIME_MS, &policy->downtime_max_ms},
        {"deadline_s=", HA_TYPED_TIME_S, &policy->deadline_s},
    };
    guint64 value = 0;
    for (gsize i = 0; i < G_N_ELEMENTS(numbers); i++) {
        if (!g_str_has_prefix(pair, numbers[i].key))
            continue;
        if (!ha_typed_number(pair + strlen(numbers[i].key), numbers[i].unit, &value) || value > G_MAXUINT32)
            return FALSE;
        *numbers[i].number = (guint32)value;
        return TRUE;
    }
    if (g_str_has_prefix(pair, "like="))
        return ha_ladder_parse(pair + strlen("like="), &policy->like);
    if (g_str_has_prefix(pair, "transport="))
        return ha_transport_parse(pair + strlen("transport="), &policy->transport);
    return g_str_has_prefix(pair, "auto_converge=") &&
           ha_typed_yes(pair + strlen("auto_converge="), &policy->auto_converge);
}

HaPolicy *ha_policy_parse(const char *name, const char *text)
{
    HaPolicy *policy = ha_policy_new(name);
    g_auto(GStrv) pairs = ha_typed_pairs(text);
    for (char **pair = pairs; *pair; pair++)
        take_pair(policy, *pair);
    return policy;
}

char *ha_policy_unread(const char *text)
{
    g_autoptr(HaPolicy) policy = ha_policy_new(HA_POLICY_DEFAULT);
    g_auto(GStrv) pairs = ha_typed_pairs(text);
    for (char **pair = pairs; *pair; pair++)
        if (!take_pair(policy, *pair))
            return g_strdup(*pair);
    return NULL;
}

GPtrArray *ha_policies_read(const HaConfig *config)
{
    GPtrArray *policies = g_ptr_array_new_with_free_func((GDestroyNotify)ha_policy_free);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *property = config->properties->pdata[i];
        const char *name = property->name + strlen(HA_POLICY_PROPERTY);
        if (g_str_has_prefix(property->name, HA_POLICY_PROPERTY) && ha_name_check(name))
            g_ptr_array_add(policies, ha_policy_parse(name, property->value));
    }
    ha_sorted_sort(policies);
    return policies;
}

/* ---- built-in ones ---- */

/* What hosts of earlier versions understand comes first: they come as close as they can. */
const char *ha_policy_builtin(const char *name)
{
    static const char *const texts[HA_LADDERS] = {
        [HA_LADDER_GENTLE] = "downtime_max_ms=1000 auto_converge=0 like=gentle transport=auto",
        [HA_LADDER_FAST] = "auto_converge=1 like=fast transport=auto",
        [HA_LADDER_MUST_FINISH] = "auto_converge=1 like=must-finish transport=auto",
        [HA_LADDER_NEVER_THROTTLE] = "auto_converge=0 like=never-throttle transport=auto",
    };
    HaLadderName ladder = HA_LADDER_DEFAULT;
    return ha_ladder_parse(name, &ladder) ? texts[ladder] : NULL;
}

const char *ha_policy_or_default(const char *text)
{
    return text && *text ? text : "transport=auto";
}

/* Returns: (transfer full); NULL when there is none. */
static HaPolicy *find(const HaConfig *config, const char *name)
{
    g_autofree char *property = g_strconcat(HA_POLICY_PROPERTY, name, NULL);
    const char *text = ha_config_find_setting(config->properties, property);
    text = text ? text : ha_policy_builtin(name);
    return text || strcmp(name, HA_POLICY_DEFAULT) == 0 ? ha_policy_parse(name, ha_policy_or_default(text)) : NULL;
}

HaPolicy *ha_policy_of_vm(const HaConfig *config, const char *vm, const char *instead)
{
    const HaConfigVm *known = vm ? ha_config_find_vm(config, vm) : NULL;
    const HaGroup *group = known ? ha_config_group_of(config, known) : NULL;
    const char *name = group && group->migration ? group->migration : HA_POLICY_DEFAULT;
    g_autofree char *property = g_strconcat(HA_POLICY_PROPERTY, name, NULL);
    const char *set = ha_config_find_setting(config->properties, property), *text = set ? set : ha_policy_builtin(name);
    if (!text && !(instead && *instead))
        return NULL;
    g_autofree char *both = g_strdup_printf("%s %s", ha_policy_or_default(text), instead ? instead : "");
    return ha_policy_parse(name, both);
}

HaTransport ha_policy_insists(const char *instead)
{
    HaTransport transport = HA_TRANSPORT_AUTO;
    g_auto(GStrv) pairs = ha_typed_pairs(instead ? instead : "");
    for (char **pair = pairs; *pair; pair++)
        if (g_str_has_prefix(*pair, "transport="))
            ha_transport_parse(*pair + strlen("transport="), &transport);
    return transport;
}

static char *unknown_policy(const HaConfig *config, const char *name)
{
    g_autoptr(GPtrArray) own = ha_policies_read(config);
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "no migration policy named %s; the available policies are", name);
    for (guint i = 0; i < HA_LADDERS; i++)
        g_string_append_printf(text, "%s %s", i ? "," : "", ha_ladder_word((HaLadderName)i));
    for (guint i = 0; i < own->len; i++) {
        const HaPolicy *policy = own->pdata[i];
        if (!ha_policy_builtin(policy->name) && strcmp(policy->name, HA_POLICY_DEFAULT) != 0)
            g_string_append_printf(text, ", %s", policy->name);
    }
    return g_string_free(text, FALSE);
}

char *ha_policy_override(const HaConfig *config, const char *policy, const char *transport, char **ret_why)
{
    HaTransport way = HA_TRANSPORT_PLAIN;
    g_autoptr(HaPolicy) named = policy ? find(config, policy) : NULL;
    if (policy && !named) {
        *ret_why = unknown_policy(config, policy);
        return NULL;
    }
    if (transport && !ha_transport_parse(transport, &way)) {
        *ret_why = g_strdup_printf(
            "no transport named %s; the available transports are auto, plain, xbzrle, parallel, zstd and rdma", transport);
        return NULL;
    }
    g_autofree char *whole = named ? format(named, TRUE) : g_strdup("");
    return transport ? g_strdup_printf("%s%stransport=%s", whole, *whole ? " " : "", transport)
                     : g_steal_pointer(&whole);
}
