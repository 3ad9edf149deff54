/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_option.h"

#include <string.h>

#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_grading.h"
#include "agent/core/model/ha_lvm.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/model/ha_nearest.h"
#include "agent/core/model/ha_networks.h"
#include "agent/core/model/ha_policy.h"
#include "agent/core/model/ha_pool_spec.h"
#include "agent/core/model/ha_remedy.h"
#include "agent/core/model/ha_typed.h"
#include "agent/core/model/ha_update.h"
#include "agent/core/model/ha_vm_name.h"
#include "agent/core/model/ha_shutdown.h"

#define SPARE_HOSTS_MAX 3u          /* HA_CAPACITY_LOSE_MAX */
#define HEARTBEATS_MAX 2u           /* HA_BEAT_PLACES_MAX */
#define RETURN_MAX_S (30u * 86400u) /* HA_RETURN_HOME_MAX_S */

/* ---- each kind of value ----
 * A reader sets @value, which is the cautious one before, and says whether it understood: what is out of range sets it
 * to what comes next, and is named all the same. */

static gboolean read_amount(const char *text, HaTypedUnit unit, guint64 min, guint64 max, guint64 *value)
{
    guint64 number;
    if (!ha_typed_number(text, unit, &number) || number < min)
        return FALSE;
    *value = MIN(number, max);
    return number <= max;
}

static gboolean read_word(const char *text, const char *const *words, guint64 *value)
{
    for (guint i = 0; words[i]; i++)
        if (g_ascii_strcasecmp(text, words[i]) == 0) {
            *value = i;
            return TRUE;
        }
    return FALSE;
}

static gboolean read_level(const char *text, guint64 *value)
{
    static const char *const words[] = {
        "off", "conservative", "cautious", "moderate", "active", "aggressive", NULL}; /* ha_balance_level() */
    if (*text && ha_typed_never(text))
        *value = 0;
    else if (!read_word(text, words, value)) {
        guint64 level;
        if (!ha_typed_number(text, HA_TYPED_COUNT, &level) || level > 5)
            return FALSE;
        *value = level;
    }
    return TRUE;
}

static gboolean read_quiet(const char *text, guint64 *value)
{
    HaQuiet quiet;
    (void)value;
    return ha_quiet_parse(text, &quiet);
}

static gboolean read_window(const char *text, guint64 *value)
{
    HaWindow window;
    (void)value;
    return ha_window_parse(text, &window);
}

static gboolean read_yes(const char *text, guint64 *value)
{
    gboolean yes;
    if (!ha_typed_yes(text, &yes))
        return FALSE;
    *value = yes ? 1 : 0;
    return TRUE;
}

static gboolean read_suggest(const char *text, guint64 *value)
{
    static const char *const words[] = {"never", "suggest", NULL};
    return read_word(text, words, value) || read_yes(text, value);
}

static gboolean read_even(const char *text, guint64 *value)
{
    static const char *const words[] = {"pressure", "even", NULL};
    return read_word(text, words, value);
}

static gboolean read_spare(const char *text, guint64 *value)
{
    if (*text && ha_typed_never(text)) {
        *value = 0;
        return TRUE;
    }
    return read_amount(text, HA_TYPED_COUNT, 0, SPARE_HOSTS_MAX, value);
}

static gboolean read_heartbeat(const char *text, guint64 *value)
{
    g_autofree char *bad = NULL;
    g_autoptr(GPtrArray) places = ha_option_places(text, &bad);
    (void)value;
    return !bad && places->len <= HEARTBEATS_MAX;
}

static gboolean read_decay(const char *text, guint64 *value)
{
    return read_amount(text, HA_TYPED_TIME_S, 1, HA_ALERT_DECAY_MAX_S, value);
}

static gboolean read_return(const char *text, guint64 *value)
{
    if (g_ascii_strcasecmp(text, "ask") == 0)
        *value = HA_OPTION_RETURN_ASK;
    else if (strcmp(text, "0") != 0 && *text && ha_typed_never(text)) /* 0: at once */
        *value = HA_OPTION_RETURN_NEVER;
    else
        return read_amount(text, HA_TYPED_TIME_S, 0, RETURN_MAX_S, value);
    return TRUE;
}

static gboolean read_moves(const char *text, guint64 *value)
{
    return read_amount(text, HA_TYPED_COUNT, 1, G_MAXUINT32, value);
}

static gboolean read_probes(const char *text, guint64 *value)
{
    static const char *const words[] = {"auto", "all", "limited", NULL};
    return read_word(text, words, value);
}

static gboolean read_mover(const char *text, guint64 *value)
{
    static const char *const words[] = {"hactl", "pacemaker", NULL};
    return read_word(text, words, value);
}

/* ---- as Pacemaker does ---- */

static gboolean read_limit(const char *text, guint64 *value)
{
    gint64 limit;
    if (!g_ascii_string_to_signed(text, 10, G_MININT32, G_MAXINT32, &limit, NULL))
        return FALSE;
    *value = limit > 0 ? (guint64)limit : 0;
    return TRUE;
}

static gboolean read_pacemakers_yes(const char *text, guint64 *value)
{
    static const char *const yes[] = {"true", "on", "yes", "y", "1", NULL};
    static const char *const no[] = {"false", "off", "no", "n", "0", NULL};
    gboolean is_yes = read_word(text, yes, value);
    if (!is_yes && !read_word(text, no, value))
        return FALSE;
    *value = is_yes ? 1 : 0;
    return TRUE;
}

static gboolean read_policy(const char *text, guint64 *value)
{
    static const char *const words[] = {"stop", "freeze", "ignore", "demote", "suicide", "fence", NULL};
    return read_word(text, words, value);
}

static gboolean read_placement(const char *text, guint64 *value)
{
    static const char *const words[] = {"default", "utilization", "minimal", "balanced", NULL};
    return read_word(text, words, value);
}

static gboolean read_health(const char *text, guint64 *value)
{
    static const char *const words[] = {"none", "migrate-on-red", "only-green", "progressive", "custom", NULL};
    return read_word(text, words, value);
}

/* ---- the table ---- */

typedef struct {
    const char *name;
    gboolean (*read)(const char *text, guint64 *value); /* of a clean text */
    guint64 usual;                                      /* where it is not set */
    guint64 cautious;                                   /* where it can't be read */
    const char *holds;                                  /* the same in words; NULL: its number */
    const char *example;
    const char *form; /* what it may be */
} Row;

static const Row rows[HA_OPTIONS] = {
    [HA_OPTION_BALANCE_LEVEL] = {"hactl-balance-level", read_level, 3, 0, "automatic load balancing is off", "moderate",
        "off, conservative, cautious, moderate, active, aggressive, or 0 to 5"},
    [HA_OPTION_BALANCE_QUIET] = {"hactl-balance-quiet", read_quiet, 0, 0,
        "all hours count as quiet hours, and automatic load balancing is off", "22:00-06:30",
        "time ranges in UTC, separated by commas, or none"},
    [HA_OPTION_BALANCE_MEMORY] = {"hactl-balance-memory", read_even, 0, 0, "memory is not evened out automatically",
        "even", "pressure or even"},
    [HA_OPTION_BALANCE_CONSOLIDATE] = {"hactl-balance-consolidate", read_suggest, 0, 0,
        "hactl does not suggest hosts to power off", "suggest", "suggest or never"},
    [HA_OPTION_SPARE_HOSTS] = {"hactl-spare-hosts", read_spare, 1, 1, NULL, "1", "0 to 3"},
    [HA_OPTION_HEARTBEAT] = {"hactl-heartbeat", read_heartbeat, 0, 0,
        "hosts write their heartbeat only to the first two valid directories", "/srv/a",
        "one or two absolute directory paths, separated by spaces, or off"},
    [HA_OPTION_ALERT_DECAY] = {"hactl-alert-decay", read_decay, HA_ALERT_DECAY_S, HA_ALERT_DECAY_S, NULL, "600",
        "seconds, or a time such as 30min, up to a day"},
    [HA_OPTION_ALERT_RETURN] = {"hactl-alert-return", read_return, HA_OPTION_RETURN_ASK, HA_OPTION_RETURN_ASK,
        "hactl asks before it migrates VMs back to their home host", "ask",
        "ask, never, or a time such as 1h, up to 30 days"},
    [HA_OPTION_MOVES_PER_CLUSTER] = {"hactl-moves-per-cluster", read_moves, 0, 0, "the limit in hactl.conf applies",
        "4", "1 or more"},
    [HA_OPTION_ALLOW_UNFENCED] = {"hactl-allow-unfenced", read_yes, 0, 0,
        "hactl does not migrate VMs automatically if a host cannot be fenced", "false", "true or false"},
    [HA_OPTION_UPDATE_WINDOW] = {"hactl-update-window", read_window, 0, 0,
        "'hactl update --in-window' does not start on any host", "sat,sun 01:00-05:00",
        "days and hours, separated by semicolons and followed by a time zone such as Europe/Berlin if not UTC, or "
        "none"},
    [HA_OPTION_UPDATE_FENCING] = {"hactl-update-fencing", read_yes, 0, 0,
        "hosts reboot normally after an update, without being fenced", "true", "true or false"},
    [HA_OPTION_CHECK_STORAGE] = {"hactl-update-check-storage", read_yes, 1, 1,
        "an update waits until Ceph and DRBD can spare a host", "false", "true or false"},
    [HA_OPTION_ALLOW_OVERSIZE] = {"hactl-allow-oversize", read_yes, 0, 0,
        "the cluster cannot grow beyond the supported numbers of VMs and pools", "false", "true or false"},
    [HA_OPTION_PROBES] = {"hactl-probes", read_probes, HA_OPTION_PROBES_AUTO, HA_OPTION_PROBES_AUTO,
        "hactl limits Pacemaker's probes only in a large cluster", "auto", "auto, all or limited"},
    [HA_OPTION_NFS_RELEASE] = {"hactl-nfs-release", read_yes, 1, 0,
        "the VMs of a fenced host wait until its NFS lease has expired", "true", "true or false"},
    [HA_OPTION_MOVES] = {"hactl-moves", read_mover, HA_OPTION_MOVES_HACTL, HA_OPTION_MOVES_HACTL,
        "hactl migrates VMs itself", "hactl", "hactl or pacemaker"},
    [HA_OPTION_MIGRATION_LIMIT] = {"migration-limit", read_limit, 0, 0, "the limit in hactl.conf applies", "2",
        "a number, or -1 for no limit"},
    [HA_OPTION_STONITH_ENABLED] = {"stonith-enabled", read_pacemakers_yes, 1, 1, "Pacemaker treats it as true", "true",
        "true or false"},
    [HA_OPTION_MAINTENANCE_MODE] = {"maintenance-mode", read_pacemakers_yes, 0, 0, "Pacemaker treats it as false",
        "false", "true or false"},
    [HA_OPTION_NO_QUORUM_POLICY] = {"no-quorum-policy", read_policy, 0, 0,
        "Pacemaker treats it as stop, which stops every VM if the cluster network fails", "freeze",
        "freeze, stop, demote, ignore or suicide"},
    [HA_OPTION_PLACEMENT_STRATEGY] = {"placement-strategy", read_placement, 0, 0, "Pacemaker treats it as default",
        "default", "default, utilization, minimal or balanced"},
    [HA_OPTION_HEALTH_STRATEGY] = {"node-health-strategy", read_health, 0, 0,
        "Pacemaker treats it as none, and does not avoid unhealthy hosts when it places VMs", "progressive",
        "progressive, none, custom, migrate-on-red or only-green"},
    [HA_OPTION_SHUTDOWN_LOCK] = {"shutdown-lock", read_pacemakers_yes, 0, 0, "Pacemaker treats it as false", "false",
        "true or false"},
    [HA_OPTION_SYMMETRIC_CLUSTER] = {"symmetric-cluster", read_pacemakers_yes, 1, 1, "Pacemaker treats it as true",
        "true", "true or false"},
};

const char *ha_option_name(HaOption option)
{
    g_assert(option < HA_OPTIONS);
    return rows[option].name;
}

/* Pacemaker takes its own values as they stand. */
static char *clean(HaOption option, const char *text)
{
    return option < HA_OPTION_MIGRATION_LIMIT ? ha_typed_clean(text) : g_strdup(text);
}

/* @ret_value: what holds. */
static gboolean understood(HaOption option, const char *text, guint64 *ret_value)
{
    g_autofree char *bare = clean(option, text);
    *ret_value = rows[option].cautious;
    return rows[option].read(bare, ret_value);
}

guint64 ha_option_read(HaOption option, const char *text)
{
    g_assert(option < HA_OPTIONS);
    guint64 value = rows[option].usual;
    if (text)
        understood(option, text, &value);
    return value;
}

guint64 ha_option_of(const HaConfig *config, HaOption option)
{
    return ha_option_read(option, ha_config_find_setting(config->properties, ha_option_name(option)));
}

HaQuiet ha_option_quiet(const HaConfig *config)
{
    const char *text = ha_config_find_setting(config->properties, rows[HA_OPTION_BALANCE_QUIET].name);
    HaQuiet quiet = {0};
    if (text && !ha_quiet_parse(text, &quiet))
        quiet = ha_quiet_always();
    return quiet;
}

HaWindow ha_option_window(const HaConfig *config)
{
    HaWindow window = {0};
    ha_window_parse(ha_config_find_setting(config->properties, rows[HA_OPTION_UPDATE_WINDOW].name), &window);
    if (config->zone.n && strcmp(config->zone.name, window.zone_name) == 0)
        window.zone = &config->zone;
    return window;
}

GPtrArray *ha_option_places(const char *text, char **ret_bad)
{
    GPtrArray *places = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *bare = ha_typed_clean(text), *bad = NULL;
    g_auto(GStrv) words = g_strsplit(g_strdelimit(bare, "\t,;", ' '), " ", -1);
    for (guint i = 0; words[i] && !ha_typed_never(bare); i++) {
        const char *path = words[i] + (g_str_has_prefix(words[i], "file:/") ? strlen("file:") : 0);
        if (*path == '/')
            g_ptr_array_add(places, g_strdup(path));
        else if (*path && !bad)
            bad = g_strdup(path);
    }
    if (ret_bad)
        *ret_bad = g_steal_pointer(&bad);
    return places;
}

/* ---- problems ---- */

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
    const Row *row = &rows[option];
    guint64 value;
    if (understood(option, setting->value, &value))
        return;
    char *text = row->holds ? g_strdup_printf("invalid value, so %s", row->holds)
                            : g_strdup_printf("invalid value, treated as %" G_GUINT64_FORMAT, value);
    const char *quote = strchr(row->example, ' ') ? "\"" : "";
    complain(problems, setting, text,
        g_strdup_printf("set a valid value, for example with 'crm_attribute --name %s --update %s%s%s' (allowed: %s)",
            row->name, quote, row->example, quote, row->form));
}

/* What hactl keeps there for itself, and what has a module of its own. */
static gboolean is_known(const char *name)
{
    return strcmp(name, "hactl-term") == 0 || strcmp(name, "hactl-disarm") == 0 ||
           strcmp(name, HA_MOVER_PROPERTY) == 0 || strcmp(name, HA_SHUTDOWN_PROPERTY) == 0 ||
           strcmp(name, HA_UPDATE_PROPERTY) == 0 || g_str_has_prefix(name, HA_LVM_PROPERTY) ||
           g_str_has_prefix(name, HA_POLICY_PROPERTY) || g_str_has_prefix(name, HA_GRADING_PROPERTY) ||
           g_str_has_prefix(name, HA_NETWORKS_PROPERTY) || g_str_has_prefix(name, HA_POOL_PROPERTY);
}

static void look_at_stranger(GPtrArray *problems, const HaConfigSetting *setting)
{
    const char *names[HA_OPTIONS + 1];
    g_autofree char *small = g_ascii_strdown(setting->name, -1);
    if (!g_str_has_prefix(small, "hactl") || is_known(setting->name))
        return;
    for (HaOption option = 0; option < HA_OPTIONS; option++)
        names[option] = rows[option].name;
    names[HA_OPTIONS] = NULL;
    const char *near = ha_nearest(g_strdelimit(small, "_", '-'), names);
    g_autofree char *name = ha_vm_name_typed(setting->name);
    complain(problems, setting, g_strdup("unknown property, which has no effect"),
        near
            ? g_strdup_printf(
                  "did you mean %s? Delete the misspelled property with 'crm_attribute --name %s --delete'", near, name)
            : g_strdup_printf("delete the property with 'crm_attribute --name %s --delete'", name));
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
        g_strdup_printf("correct the property, or delete it with 'crm_attribute --name %s --delete'", name));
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
        HaOption option = 0;
        while (option < HA_OPTIONS && strcmp(rows[option].name, setting->name) != 0)
            option++;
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
