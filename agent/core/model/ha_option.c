/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_option.h"

#include <string.h>

#include "agent/core/model/ha_alert.h"
#include "agent/core/model/ha_recommended.h"
#include "agent/core/util/ha_typed.h"

#define SCORE_INFINITY 1000000u
#define SPARE_HOSTS_MAX 3u          /* HA_CAPACITY_LOSE_MAX */
#define HEARTBEATS_MAX 2u           /* HA_BEAT_PLACES_MAX */
#define RETURN_MAX_S (30u * 86400u) /* HA_RETURN_HOME_MAX_S */

/* The words of a value, by its number. */
static const char *const booleans[] = {"false", "true", NULL};
static const char *const levels[] = {
    "off", "conservative", "cautious", "moderate", "active", "aggressive", NULL}; /* ha_balance_level() */
static const char *const consolidations[] = {"never", "suggest", NULL};
static const char *const memory_modes[] = {"pressure", "even", NULL};
static const char *const probe_modes[] = {"auto", "all", "limited", NULL};
static const char *const movers[] = {"hactl", "pacemaker", NULL};
static const char *const quorum_policies[] = {"stop", "freeze", "ignore", "demote", "suicide", "fence", NULL};
static const char *const placements[] = {"default", "utilization", "minimal", "balanced", NULL};
static const char *const health_strategies[] = {"none", "migrate-on-red", "only-green", "progressive", "custom", NULL};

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
    if (*text && ha_typed_never(text))
        *value = 0;
    else if (!read_word(text, levels, value)) {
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

static gboolean read_directory(const char *text, guint64 *value)
{
    return *text == '/' || ha_typed_never(text);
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
    return read_word(text, consolidations, value) || read_yes(text, value);
}

static gboolean read_even(const char *text, guint64 *value)
{
    return read_word(text, memory_modes, value);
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
    return read_word(text, probe_modes, value);
}

static gboolean read_mover(const char *text, guint64 *value)
{
    return read_word(text, movers, value);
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
    return read_word(text, quorum_policies, value);
}

static gboolean read_placement(const char *text, guint64 *value)
{
    return read_word(text, placements, value);
}

static gboolean read_health(const char *text, guint64 *value)
{
    return read_word(text, health_strategies, value);
}

/* A score that is not positive counts as 0 here. */
static gboolean read_score(const char *text, guint64 *value)
{
    if (g_ascii_strcasecmp(text + (*text == '+'), "INFINITY") != 0)
        return read_limit(text, value);
    *value = SCORE_INFINITY;
    return TRUE;
}

/* Pacemaker also takes the durations of ISO 8601, which hactl does not evaluate. */
static gboolean read_delay(const char *text, guint64 *value)
{
    return g_str_has_prefix(text, "PT") || read_amount(text, HA_TYPED_TIME_S, 0, G_MAXINT32 / 1000, value);
}

/* ---- as values are stored ---- */

static char *write_number(guint64 value)
{
    return g_strdup_printf("%" G_GUINT64_FORMAT, value);
}

static char *write_text(const char *text, guint64 value)
{
    return g_strdup(ha_typed_never(text) ? "none" : text);
}

static char *write_heartbeat(const char *text, guint64 value)
{
    g_autoptr(GPtrArray) places = ha_option_places(text, NULL);
    g_ptr_array_add(places, NULL);
    return places->len > 1 ? g_strjoinv(" ", (char **)places->pdata) : g_strdup("off");
}

static char *write_return(const char *text, guint64 value)
{
    if (value == HA_OPTION_RETURN_ASK || value == HA_OPTION_RETURN_NEVER)
        return g_strdup(value == HA_OPTION_RETURN_ASK ? "ask" : "never");
    return write_number(value);
}

static char *write_limit(const char *text, guint64 value)
{
    return value ? write_number(value) : g_strdup("-1");
}

static char *write_delay(const char *text, guint64 value)
{
    if (g_str_has_prefix(text, "PT"))
        return NULL;
    return value ? g_strdup_printf("%" G_GUINT64_FORMAT "s", value) : g_strdup("0");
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
    const char *meaning;
    const char *unset; /* the default as one would type it; NULL: no value has that effect */
    /* How a value is stored: as one of these words, by this function, or else as its number. */
    const char *const *words;
    char *(*write)(const char *text, guint64 value);
} Row;

static const Row rows[HA_OPTIONS] = {
    [HA_OPTION_BALANCE_LEVEL] = {"hactl-balance-level", read_level, 3, 0, "automatic load balancing is off", "moderate",
        "off, conservative, cautious, moderate, active, aggressive, or 0 to 5",
        .meaning = "How readily hactl migrates VMs to balance the load", .unset = "moderate", .words = levels},
    [HA_OPTION_BALANCE_QUIET] = {"hactl-balance-quiet", read_quiet, 0, 0,
        "all hours count as quiet hours, and automatic load balancing and failback are off", "22:00-06:30",
        "time ranges in UTC, separated by commas, or none",
        .meaning = "Hours without automatic load balancing and failback", .unset = "none", .write = write_text},
    [HA_OPTION_BALANCE_MEMORY] = {"hactl-balance-memory", read_even, 0, 0, "memory is not evened out automatically",
        "even", "pressure or even", .meaning = "Whether load balancing also evens out the VMs' configured memory",
        .unset = "pressure", .words = memory_modes},
    [HA_OPTION_BALANCE_CONSOLIDATE] = {"hactl-balance-consolidate", read_suggest, 0, 0,
        "hactl does not suggest hosts to power off", "suggest", "suggest or never",
        .meaning = "Whether an event names hosts that could be powered off", .unset = "never", .words = consolidations},
    [HA_OPTION_SPARE_HOSTS] = {"hactl-spare-hosts", read_spare, 1, 1, NULL, "1", "0 to 3",
        .meaning = "How many host failures the cluster should have spare capacity for", .unset = "1"},
    [HA_OPTION_HEARTBEAT] = {"hactl-heartbeat", read_heartbeat, 0, 0,
        "hosts write their heartbeat only to the first two valid directories", "/srv/a",
        "one or two absolute directory paths, separated by spaces, or off",
        .meaning = "Where hosts write their storage heartbeat; if not set, to two shared pools",
        .write = write_heartbeat},
    [HA_OPTION_ALERT_DECAY] = {"hactl-alert-decay", read_decay, HA_ALERT_DECAY_S, HA_ALERT_DECAY_S, NULL, "600",
        "seconds, or a time such as 30min, up to a day",
        .meaning = "How many seconds a hardware fault still counts after it has ended", .unset = "600"},
    [HA_OPTION_ALERT_RETURN] = {"hactl-alert-return", read_return, HA_OPTION_RETURN_ASK, HA_OPTION_RETURN_ASK,
        "hactl asks before it migrates VMs back to their home host", "ask",
        "ask, never, or a time such as 1h, up to 30 days",
        .meaning = "When evacuated VMs return to a host that is healthy again", .unset = "ask", .write = write_return},
    [HA_OPTION_MOVES_PER_CLUSTER] = {"hactl-moves-per-cluster", read_moves, 0, 0, "the limit in hactl.conf applies",
        "4", "1 or more", .meaning = "The most concurrent migrations in the cluster; if not set, hactl.conf applies"},
    [HA_OPTION_ALLOW_UNFENCED] = {"hactl-allow-unfenced", read_yes, 0, 0,
        "hactl does not migrate VMs automatically if a host cannot be fenced", "false", "true or false",
        .meaning = "Whether VMs migrate automatically although a host cannot be fenced", .unset = "false",
        .words = booleans},
    [HA_OPTION_UPDATE_WINDOW] = {"hactl-update-window", read_window, 0, 0,
        "'hactl update --in-window' does not start on any host", "sat,sun 01:00-05:00",
        "days and hours, separated by semicolons and followed by a time zone such as Europe/Berlin if not UTC, or "
        "none",
        .meaning = "The maintenance windows for 'hactl update --in-window'", .unset = "none", .write = write_text},
    [HA_OPTION_UPDATE_FENCING] = {"hactl-update-fencing", read_yes, 0, 0,
        "hosts reboot normally after an update, without being fenced", "true", "true or false",
        .meaning = "Whether 'hactl update' reboots hosts through their fence devices", .unset = "false",
        .words = booleans},
    [HA_OPTION_CHECK_STORAGE] = {"hactl-update-check-storage", read_yes, 1, 1,
        "an update waits until Ceph and DRBD can spare a host", "false", "true or false",
        .meaning = "Whether 'hactl update' waits until Ceph and DRBD can spare a host", .unset = "true",
        .words = booleans},
    [HA_OPTION_ALLOW_OVERSIZE] = {"hactl-allow-oversize", read_yes, 0, 0,
        "the cluster cannot grow beyond the supported numbers of VMs and pools", "false", "true or false",
        .meaning = "Whether the cluster may exceed the supported numbers of VMs and pools", .unset = "false",
        .words = booleans},
    [HA_OPTION_PROBES] = {"hactl-probes", read_probes, HA_OPTION_PROBES_AUTO, HA_OPTION_PROBES_AUTO,
        "hactl limits Pacemaker's probes only in a large cluster", "auto", "auto, all or limited",
        .meaning = "Whether Pacemaker probes each VM on all hosts, or only where it runs", .unset = "auto",
        .words = probe_modes},
    [HA_OPTION_NFS_RELEASE] = {"hactl-nfs-release", read_yes, 1, 0,
        "the VMs of a fenced host wait until its NFS lease has expired", "true", "true or false",
        .meaning = "Whether hactl ends a fenced host's NFS lease, so that its VMs need not wait", .unset = "true",
        .words = booleans},
    [HA_OPTION_MOVES] = {"hactl-moves", read_mover, HA_OPTION_MOVES_HACTL, HA_OPTION_MOVES_HACTL,
        "hactl migrates VMs itself", "hactl", "hactl or pacemaker",
        .meaning = "Whether hactl or Pacemaker runs live migrations", .unset = "hactl", .words = movers},
    [HA_OPTION_BACKUP_DIR] = {"hactl-backup-dir", read_directory, 0, 0, "no backups are made", "/srv/backup",
        "an absolute path, or none", .meaning = "The shared directory for the backups of VMs", .unset = "none",
        .write = write_text},
    [HA_OPTION_BACKUP_WINDOW] = {"hactl-backup-window", read_window, 0, 0, "scheduled backups begin at any time",
        "01:00-05:00",
        "days and hours, separated by semicolons and followed by a time zone such as Europe/Berlin if not UTC, or "
        "none",
        .meaning = "The hours in which scheduled backups begin; none means at any time", .unset = "none",
        .write = write_text},
    [HA_OPTION_MIGRATION_LIMIT] = {"migration-limit", read_limit, 0, 0, "the limit in hactl.conf applies", "2",
        "a number, or none", .meaning = "The most concurrent migrations per host; -1 leaves hactl's to hactl.conf",
        .unset = "-1", .write = write_limit},
    [HA_OPTION_STONITH_ENABLED] = {"stonith-enabled", read_pacemakers_yes, 1, 1, "Pacemaker treats it as true", "true",
        "true or false", .meaning = "Whether a lost host is fenced before its VMs start elsewhere", .unset = "true",
        .words = booleans},
    [HA_OPTION_MAINTENANCE_MODE] = {"maintenance-mode", read_pacemakers_yes, 0, 0, "Pacemaker treats it as false",
        "false", "true or false", .meaning = "Whether Pacemaker suspends all starts, stops and recovery",
        .unset = "false", .words = booleans},
    [HA_OPTION_NO_QUORUM_POLICY] = {"no-quorum-policy", read_policy, 0, 0,
        "Pacemaker treats it as stop, which stops every VM if the cluster network fails", "freeze",
        "freeze, stop, demote, ignore or suicide", .meaning = "What a host without quorum does with its VMs",
        .unset = "stop", .words = quorum_policies},
    [HA_OPTION_PLACEMENT_STRATEGY] = {"placement-strategy", read_placement, 0, 0, "Pacemaker treats it as default",
        "default", "default, utilization, minimal or balanced",
        .meaning = "Whether Pacemaker places VMs by the hosts' utilization attributes", .unset = "default",
        .words = placements},
    [HA_OPTION_HEALTH_STRATEGY] = {"node-health-strategy", read_health, 0, 0,
        "Pacemaker treats it as none, and does not avoid unhealthy hosts when it places VMs", "progressive",
        "progressive, none, custom, migrate-on-red or only-green",
        .meaning = "How Pacemaker treats drained and unhealthy hosts", .unset = "none", .words = health_strategies},
    [HA_OPTION_SHUTDOWN_LOCK] = {"shutdown-lock", read_pacemakers_yes, 0, 0, "Pacemaker treats it as false", "false",
        "true or false", .meaning = "Whether the VMs of a host that shuts down stay off until it returns",
        .unset = "false", .words = booleans},
    [HA_OPTION_SYMMETRIC_CLUSTER] = {"symmetric-cluster", read_pacemakers_yes, 1, 1, "Pacemaker treats it as true",
        "true", "true or false", .meaning = "Whether a VM may run on hosts that no location constraint names",
        .unset = "true", .words = booleans},
    [HA_OPTION_STOP_ALL] = {"stop-all-resources", read_pacemakers_yes, 0, 0, "Pacemaker treats it as false", "false",
        "true or false", .meaning = "Whether Pacemaker stops every VM", .unset = "false", .words = booleans},
    [HA_OPTION_HEALTH_BASE] = {"node-health-base", read_score, 0, 0, "Pacemaker treats it as 0", "10000", "a number",
        .meaning = "A healthy host's score, from which drains and alerts are subtracted", .unset = "0"},
    [HA_OPTION_FENCING_DELAY] = {HA_FENCING_DELAY, read_delay, 0, 0, "Pacemaker treats it as 0", "15s",
        "a time such as 15s, or 0",
        .meaning = "In an even split, the head start of the half with the more important VMs", .unset = "0",
        .write = write_delay},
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

HaOptionHelp ha_option_help(HaOption option)
{
    g_assert(option < HA_OPTIONS);
    const Row *row = &rows[option];
    return (HaOptionHelp){row->meaning, row->form, row->example, row->unset, row->words};
}

char *ha_option_canonical(HaOption option, const char *text)
{
    g_assert(option < HA_OPTIONS);
    const Row *row = &rows[option];
    g_autofree char *bare = ha_typed_clean(text);
    guint64 value = 0;
    gboolean (*read)(const char *, guint64 *) = row->words == booleans ? read_yes : row->read;
    if (option == HA_OPTION_MIGRATION_LIMIT && *bare && ha_typed_never(bare))
        return write_limit(bare, 0);
    if (!*bare || !read(bare, &value) || (option == HA_OPTION_HEALTH_BASE && *bare == '-'))
        return NULL;
    return row->words ? g_strdup(row->words[value]) : row->write ? row->write(bare, value) : write_number(value);
}

char *ha_option_fault(HaOption option, const char *text)
{
    g_assert(option < HA_OPTIONS);
    guint64 value;
    if (understood(option, text, &value))
        return NULL;
    return rows[option].holds ? g_strdup_printf("invalid value, so %s", rows[option].holds)
                              : g_strdup_printf("invalid value, treated as %" G_GUINT64_FORMAT, value);
}

HaOption ha_option_find(const char *name)
{
    HaOption option = 0;
    while (option < HA_OPTIONS && strcmp(rows[option].name, name) != 0)
        option++;
    return option;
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

char *ha_option_backup_dir(const HaConfig *config)
{
    const char *text = ha_config_find_setting(config->properties, rows[HA_OPTION_BACKUP_DIR].name);
    g_autofree char *path = text ? ha_typed_clean(text) : NULL;
    for (gsize len = path ? strlen(path) : 0; len > 1 && path[len - 1] == '/'; len--)
        path[len - 1] = '\0';
    return path && *path == '/' ? g_steal_pointer(&path) : NULL;
}

HaWindow ha_option_backup_window(const HaConfig *config)
{
    HaWindow window = {0};
    ha_window_parse(ha_config_find_setting(config->properties, rows[HA_OPTION_BACKUP_WINDOW].name), &window);
    return window;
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
