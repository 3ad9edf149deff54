/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_group.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_probe.h"

static const HaField group_fields[] = {
    {HA_AT(HaGroup, name), HA_FIELD_NAME, .doc = "the group's name"},
    {HA_AT(HaGroup, tier), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_TIER_MIN, .max = HA_TIER_MAX,
        .doc = "1 to 5; 1 is recovered first"},
    {HA_AT(HaGroup, restarts), HA_FIELD_NUMBER, .max = HA_RESTARTS_MAX,
        .doc = "restarts on one host before another is tried"},
    {HA_AT(HaGroup, restart_window_s), HA_FIELD_NUMBER, .max = HA_RESTART_WINDOW_MAX_S,
        .doc = "older failures are forgotten; 0: never"},
    {HA_AT(HaGroup, evacuation), HA_FIELD_WORD, .end = HA_EVACUATIONS, .word = ha_evacuation_word,
        .doc = "what a drain may do with the VMs"},
    {HA_AT(HaGroup, affinity), HA_FIELD_WORD, .end = HA_AFFINITIES, .word = ha_affinity_word,
        .doc = "affinity or anti-affinity among the VMs"},
    {HA_AT(HaGroup, affinity_strength), HA_FIELD_WORD, .end = HA_RULE_STRENGTHS, .word = ha_rule_strength_word,
        .doc = "how strictly affinity applies"},
    {HA_AT(HaGroup, apart_by), HA_FIELD_WORD, .end = HA_APART_BYS, .word = ha_apart_by_word,
        .doc = "whether anti-affinity means different hosts or different sites"},
    {HA_AT(HaGroup, only_on), HA_FIELD_NODE, HA_FIELD_EXACT, .list = HA_NODES_MAX, .doc = "allowed hosts"},
    {HA_AT(HaGroup, only_on_strength), HA_FIELD_WORD, .end = HA_RULE_STRENGTHS, .word = ha_rule_strength_word,
        .doc = "how strictly only_on applies"},
    {HA_AT(HaGroup, prefer), HA_FIELD_NODE, HA_FIELD_EXACT, .list = HA_NODES_MAX, .doc = "preferred hosts"},
    {HA_AT(HaGroup, prefer_site), HA_FIELD_SITE, HA_FIELD_EXACT, .list = HA_NODES_MAX, .doc = "preferred sites"},
    {HA_AT(HaGroup, prefer_strength), HA_FIELD_WORD, .end = HA_RULE_STRENGTHS, .word = ha_rule_strength_word,
        .doc = "how strictly prefer and prefer_site apply"},
    {HA_AT(HaGroup, failback), HA_FIELD_WORD, .end = HA_FAILBACKS, .word = ha_failback_word,
        .doc = "whether the VMs migrate back to their preferred hosts"},
    {HA_AT(HaGroup, failback_delay_s), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_FAILBACK_DELAY_MIN_S,
        .max = HA_FAILBACK_DELAY_MAX_S, .doc = "how long a preferred host has to be healthy before a failback"},
    {HA_AT(HaGroup, after), HA_FIELD_NAME, HA_FIELD_EXACT, .list = HA_GROUP_AFTER_MAX,
        .doc = "groups that start first"},
    {HA_AT(HaGroup, ready), HA_FIELD_WORD, .end = HA_READIES, .word = ha_ready_word,
        .doc = "when a VM counts as ready"},
    {HA_AT(HaGroup, ready_port), HA_FIELD_NUMBER, .max = G_MAXUINT16, .doc = "0: none"},
    {HA_AT(HaGroup, ready_delay_s), HA_FIELD_NUMBER, .max = HA_READY_DELAY_MAX_S, .doc = "extra wait once ready"},
    {HA_AT(HaGroup, migration), HA_FIELD_NAME, .doc = "the migration policy"},
    {HA_AT(HaGroup, alert), HA_FIELD_WORD, .end = HA_ALERTS, .word = ha_alert_policy_word,
        .doc = "the response to failing hardware"},
    {HA_AT(HaGroup, balance), HA_FIELD_WORD, .end = HA_BALANCES, .word = ha_balance_word,
        .doc = "whether load balancing migrates the VMs"},
    {HA_AT(HaGroup, on_shutdown), HA_FIELD_WORD, .end = HA_ON_SHUTDOWNS, .word = ha_on_shutdown_word,
        .doc = "the response to a shutdown from inside the guest"},
    {HA_AT(HaGroup, on_storage_loss), HA_FIELD_WORD, .end = HA_ON_STORAGE_LOSSES, .word = ha_on_storage_loss_word,
        .doc = "the response when a host loses a VM's storage"},
    {HA_AT(HaGroup, storage_loss_delay_s), HA_FIELD_NUMBER, .min = HA_STORAGE_DELAY_MIN_S,
        .max = HA_STORAGE_DELAY_MAX_S, .doc = "how long a pool has to be lost before on_storage_loss acts"},
    {HA_AT(HaGroup, start_s), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_START_MIN_S, .max = HA_START_MAX_S,
        .doc = "how long a host may take to start a VM before the start fails"},
    {HA_AT(HaGroup, shutdown_s), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_SHUTDOWN_MIN_S, .max = HA_SHUTDOWN_MAX_S,
        .doc = "how long a guest may take to shut down before it is powered off"},
    {HA_AT(HaGroup, health), HA_FIELD_PROBE, HA_FIELD_EXACT, .list = HA_PROBES_MAX, .doc = "guest health probes"},
    {HA_AT(HaGroup, health_delay_s), HA_FIELD_NUMBER, .max = HA_HEALTH_DELAY_MAX_S, .doc = "grace period at start"},
    {HA_AT(HaGroup, health_every_s), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_HEALTH_EVERY_MIN_S,
        .max = HA_HEALTH_EVERY_MAX_S, .doc = "the interval between probes"},
    {HA_AT(HaGroup, health_misses), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = 1, .max = HA_HEALTH_MISSES_MAX,
        .doc = "consecutive failures that make a guest unhealthy"},
    {HA_AT(HaGroup, on_unhealthy), HA_FIELD_WORD, .end = HA_ON_UNHEALTHIES, .word = ha_on_unhealthy_word,
        .doc = "the response to an unhealthy guest"},
    {HA_AT(HaGroup, health_restarts), HA_FIELD_NUMBER, .max = HA_HEALTH_RESTARTS_MAX,
        .doc = "the most restarts within health_window_s"},
    {HA_AT(HaGroup, health_window_s), HA_FIELD_NUMBER, HA_FIELD_POSITIVE, .min = HA_HEALTH_WINDOW_MIN_S,
        .max = HA_HEALTH_WINDOW_MAX_S, .doc = "the period for health_restarts"},
    {HA_AT(HaGroup, health_dump), HA_FIELD_WORD, .end = HA_HEALTH_DUMPS, .word = ha_health_dump_word,
        .doc = "whether the guest's memory is dumped before a restart"},
    {HA_AT(HaGroup, backup_every_h), HA_FIELD_NUMBER, .max = HA_BACKUP_EVERY_MAX_H,
        .doc = "hours between a VM's scheduled backups; 0: none"},
    {HA_AT(HaGroup, backup_keep), HA_FIELD_NUMBER, .max = HA_BACKUP_KEEP_MAX,
        .doc = "how many full backups are kept, with their incremental ones; 0: all"},
    {NULL},
};
const HaRecord ha_group_record = {group_fields, sizeof(HaGroup), (GDestroyNotify)ha_group_free};
const HaField *const ha_group_fields = group_fields + 1;

HaGroup *ha_group_new(const char *name)
{
    HaGroup *group = ha_record_new(&ha_group_record);
    group->name = g_strdup(name);
    group->tier = HA_TIER_DEFAULT;
    group->restarts = 2;
    group->restart_window_s = 600;
    group->failback_delay_s = HA_FAILBACK_DELAY_DEFAULT_S;
    group->storage_loss_delay_s = HA_STORAGE_DELAY_DEFAULT_S;
    group->start_s = HA_START_DEFAULT_S;
    group->shutdown_s = HA_SHUTDOWN_DEFAULT_S;
    group->migration = g_strdup("default");
    group->health_delay_s = 120;
    group->health_every_s = 10;
    group->health_misses = 3;
    group->health_restarts = 3;
    group->health_window_s = 86400;
    return group;
}

HaGroup *ha_group_copy(const HaGroup *group)
{
    return ha_record_copy(&ha_group_record, group);
}

void ha_group_free(HaGroup *group)
{
    ha_record_free(&ha_group_record, group);
}

void ha_group_sort(HaGroup *group)
{
    ha_strings_unique(group->only_on);
    ha_strings_unique(group->prefer);
    ha_strings_unique(group->prefer_site);
    ha_strings_unique(group->after);
    ha_strings_unique(group->health);
}

static gboolean strings_equal(const GPtrArray *a, const GPtrArray *b)
{
    if (a->len != b->len)
        return FALSE;
    for (guint i = 0; i < a->len; i++)
        if (strcmp(a->pdata[i], b->pdata[i]) != 0)
            return FALSE;
    return TRUE;
}

gboolean ha_group_health_equal(const HaGroup *a, const HaGroup *b)
{
    return strings_equal(a->health, b->health) && a->health_delay_s == b->health_delay_s &&
           a->health_every_s == b->health_every_s && a->health_misses == b->health_misses &&
           a->on_unhealthy == b->on_unhealthy && a->health_restarts == b->health_restarts &&
           a->health_window_s == b->health_window_s && a->health_dump == b->health_dump;
}

gboolean ha_group_equal(const HaGroup *a, const HaGroup *b)
{
    return ha_record_equal(&ha_group_record, a, b);
}

gboolean ha_group_apart_by_site(const HaGroup *group)
{
    return group && group->affinity == HA_AFFINITY_APART && group->apart_by == HA_APART_BY_SITE;
}

gboolean ha_group_has_preference(const HaGroup *group)
{
    return group->prefer->len || group->prefer_site->len;
}

gboolean ha_group_names_failback(const HaGroup *group)
{
    return group->failback != HA_FAILBACK_NO || group->failback_delay_s != HA_FAILBACK_DELAY_DEFAULT_S;
}

gboolean ha_group_names_sites(const HaGroup *group)
{
    return group->apart_by == HA_APART_BY_SITE || group->prefer_site->len > 0;
}

/* ---- words ---- */

static gboolean parse_word(const char *const *words, guint n, const char *word, guint *ret_index)
{
    for (guint i = 0; word && i < n; i++) {
        if (strcmp(words[i], word) != 0)
            continue;
        *ret_index = i;
        return TRUE;
    }
    return FALSE;
}

#define WORDS(Type, stem, count, ...)                                                                                  \
    static const char *const stem##_words[count] = {__VA_ARGS__};                                                      \
    const char *ha_##stem##_word(Type value)                                                                           \
    {                                                                                                                  \
        g_assert((guint)value < (count));                                                                              \
        return stem##_words[value];                                                                                    \
    }                                                                                                                  \
    gboolean ha_##stem##_parse(const char *word, Type *ret_value)                                                      \
    {                                                                                                                  \
        guint index;                                                                                                   \
        if (!parse_word(stem##_words, count, word, &index))                                                            \
            return FALSE;                                                                                              \
        *ret_value = (Type)index;                                                                                      \
        return TRUE;                                                                                                   \
    }

WORDS(HaRuleStrength, rule_strength, HA_RULE_STRENGTHS, "soft", "hard")
WORDS(HaEvacuation, evacuation, HA_EVACUATIONS, "live", "live-or-restart", "never", "stop")
WORDS(HaAffinity, affinity, HA_AFFINITIES, "none", "together", "apart")
WORDS(HaApartBy, apart_by, HA_APART_BYS, "host", "site")
WORDS(HaBalance, balance, HA_BALANCES, "auto", "suggest", "never")
WORDS(HaFailback, failback, HA_FAILBACKS, "no", "yes")
WORDS(HaAlertPolicy, alert_policy, HA_ALERTS, "evacuate", "report")
WORDS(HaOnShutdown, on_shutdown, HA_ON_SHUTDOWNS, "restart", "stay-off")
WORDS(HaOnStorageLoss, on_storage_loss, HA_ON_STORAGE_LOSSES, "restart", "wait", "fence")
WORDS(HaOnUnhealthy, on_unhealthy, HA_ON_UNHEALTHIES, "report", "restart")
WORDS(HaHealthDump, health_dump, HA_HEALTH_DUMPS, "no", "yes")
WORDS(HaReady, ready, HA_READIES, "started", "agent", "tcp")
