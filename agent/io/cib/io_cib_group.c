/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_group.h"

#include <string.h>

#include "agent/core/model/ha_rules.h"
#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/io/cib/io_cib_build.h"
#include "agent/local/io_cib_xml.h"

#define PREFIX "hactl-group-"
#define NONE "-" /* no group's name begins so; an empty value would read as a missing one */
#define TIER_STEP 10u

char *io_cib_group_id(const char *group)
{
    return g_strconcat(PREFIX, group, NULL);
}

const char *io_cib_group_name(const char *id)
{
    return id && g_str_has_prefix(id, PREFIX) && ha_name_check(id + strlen(PREFIX)) ? id + strlen(PREFIX) : NULL;
}

/* ---- reading ---- */

static const char *meta(const xmlNode *template, const char *name)
{
    return io_xml_value(template, "meta_attributes", name);
}

static char **meta_words(const xmlNode *template, const char *name)
{
    const char *text = meta(template, name);
    return g_strsplit(text ? text : "", " ", -1);
}

static guint32 number(const char *text, guint32 fallback, guint32 max)
{
    guint64 value = 0;
    return text && g_ascii_string_to_unsigned(text, 10, 0, max, &value, NULL) ? (guint32)value : fallback;
}

/* A time as Pacemaker takes it: seconds, or with a unit. */
static guint32 seconds(const char *text, guint32 fallback)
{
    static const struct {
        const char *unit;
        guint32 factor;
    } units[] = {{"", 1}, {"s", 1}, {"sec", 1}, {"m", 60}, {"min", 60}, {"h", 3600}, {"hr", 3600}};
    char *end = NULL;
    guint64 value = text ? g_ascii_strtoull(text, &end, 10) : 0;
    for (gsize i = 0; text && end != text && i < G_N_ELEMENTS(units); i++)
        if (strcmp(end, units[i].unit) == 0)
            return (guint32)MIN(value * units[i].factor, HA_RESTART_WINDOW_MAX_S);
    return fallback;
}

static void read_tier(const xmlNode *template, HaGroup *group)
{
    const char *text = meta(template, "priority");
    gint priority = io_xml_score(text);
    if (text)
        group->tier =
            (guint32)CLAMP((gint)HA_TIER_MAX + 1 - priority / (gint)TIER_STEP, (gint)HA_TIER_MIN, (gint)HA_TIER_MAX);
}

static void read_restarts(const xmlNode *template, HaGroup *group)
{
    guint32 threshold = number(meta(template, "migration-threshold"), group->restarts + 1, HA_RESTARTS_MAX + 1);
    group->restarts = MAX(threshold, 1) - 1;
    group->restart_window_s = seconds(meta(template, "failure-timeout"), group->restart_window_s);
}

/* "soft|hard WORD..." */
static void read_nodes(const xmlNode *template, const char *name, HaRuleStrength *strength, GPtrArray *nodes)
{
    g_auto(GStrv) words = meta_words(template, name);
    if (!ha_rule_strength_parse(words[0], strength))
        return;
    for (char **word = words + 1; *word; word++)
        if (ha_node_name_check(*word) && nodes->len < HA_NODES_MAX)
            g_ptr_array_add(nodes, g_strdup(*word));
}

static void read_affinity(const xmlNode *template, HaGroup *group)
{
    g_auto(GStrv) words = meta_words(template, "hactl-affinity");
    if (words[0] && words[1] && ha_rule_strength_parse(words[0], &group->affinity_strength))
        ha_affinity_parse(words[1], &group->affinity);
}

static void read_sites(const xmlNode *template, HaGroup *group)
{
    g_auto(GStrv) words = meta_words(template, "hactl-prefer-site");
    for (char **word = words; *word; word++)
        if (ha_site_name_valid(*word) && group->prefer_site->len < HA_NODES_MAX)
            g_ptr_array_add(group->prefer_site, g_strdup(*word));
    ha_apart_by_parse(meta(template, "hactl-apart-by"), &group->apart_by);
}

/* After the preferences: an older hactl may have removed them. */
static void read_failback(const xmlNode *template, HaGroup *group)
{
    guint32 delay_s = number(meta(template, "hactl-failback-delay"), group->failback_delay_s, HA_FAILBACK_DELAY_MAX_S);
    group->failback_delay_s = MAX(delay_s, HA_FAILBACK_DELAY_MIN_S);
    if (ha_group_has_preference(group))
        ha_failback_parse(meta(template, "hactl-failback"), &group->failback);
}

static void read_after(const xmlNode *template, HaGroup *group)
{
    g_auto(GStrv) words = meta_words(template, "hactl-after");
    for (char **word = words; *word; word++)
        if (ha_name_check(*word) && group->after->len < HA_GROUP_AFTER_MAX)
            g_ptr_array_add(group->after, g_strdup(*word));
}

static void read_ready(const xmlNode *template, HaGroup *group)
{
    g_auto(GStrv) words = meta_words(template, "hactl-ready");
    if (!ha_ready_parse(words[0], &group->ready))
        return;
    for (char **word = words + 1; *word; word++) {
        if (g_str_has_prefix(*word, "port="))
            group->ready_port = number(*word + strlen("port="), 0, G_MAXUINT16);
        if (g_str_has_prefix(*word, "delay="))
            group->ready_delay_s = number(*word + strlen("delay="), 0, HA_READY_DELAY_MAX_S);
    }
    if (group->ready == HA_READY_TCP && !group->ready_port)
        group->ready = HA_READY_STARTED;
}

/* The wait for a ready guest is part of its start. */
static guint32 ready_s(const HaGroup *group)
{
    return (group->ready == HA_READY_STARTED ? 0 : HA_READY_WAIT_S) + group->ready_delay_s;
}

/* After read_ready(). */
static void read_start(const xmlNode *template, HaGroup *group)
{
    const xmlNode *op = io_xml_find(io_xml_child(template, "operations"), "op", "name", "start");
    guint32 wait_s = ready_s(group), timeout_s = seconds(io_xml_attr(op, "timeout"), group->start_s + wait_s);
    group->start_s = CLAMP(timeout_s, HA_START_MIN_S + wait_s, HA_START_MAX_S + wait_s) - wait_s;
}

/* "PROBE..." and "delay=S every=S misses=N restarts=N window=S dump=yes|no" */
static void read_health(const xmlNode *template, HaGroup *group)
{
    const struct {
        const char *key;
        guint32 *value;
        guint32 min, max;
    } numbers[] = {
        {"delay=", &group->health_delay_s, 0, HA_HEALTH_DELAY_MAX_S},
        {"every=", &group->health_every_s, HA_HEALTH_EVERY_MIN_S, HA_HEALTH_EVERY_MAX_S},
        {"misses=", &group->health_misses, 1, HA_HEALTH_MISSES_MAX},
        {"restarts=", &group->health_restarts, 0, HA_HEALTH_RESTARTS_MAX},
        {"window=", &group->health_window_s, HA_HEALTH_WINDOW_MIN_S, HA_HEALTH_WINDOW_MAX_S},
    };
    g_auto(GStrv) probes = meta_words(template, "hactl-health"), words = meta_words(template, "hactl-health-how");
    for (char **probe = probes; *probe; probe++)
        if (ha_probe_check(*probe) && group->health->len < HA_PROBES_MAX)
            g_ptr_array_add(group->health, g_strdup(*probe));
    for (char **word = words; *word; word++) {
        for (gsize i = 0; i < G_N_ELEMENTS(numbers); i++)
            if (g_str_has_prefix(*word, numbers[i].key))
                *numbers[i].value = MAX(
                    number(*word + strlen(numbers[i].key), *numbers[i].value, numbers[i].max), numbers[i].min);
        if (g_str_has_prefix(*word, "dump="))
            ha_health_dump_parse(*word + strlen("dump="), &group->health_dump);
    }
    ha_on_unhealthy_parse(meta(template, "hactl-on-unhealthy"), &group->on_unhealthy);
}

HaGroup *io_cib_group_read(const xmlNode *template)
{
    HaGroup *group = ha_group_new(io_cib_group_name(io_xml_attr(template, "id")));
    const char *migration = meta(template, "hactl-migration");
    read_tier(template, group);
    read_restarts(template, group);
    read_affinity(template, group);
    read_nodes(template, "hactl-only-on", &group->only_on_strength, group->only_on);
    read_nodes(template, "hactl-prefer", &group->prefer_strength, group->prefer);
    read_sites(template, group);
    read_failback(template, group);
    read_after(template, group);
    read_ready(template, group);
    read_start(template, group);
    read_health(template, group);
    group->backup_every_h = number(meta(template, "hactl-backup-every"), 0, HA_BACKUP_EVERY_MAX_H);
    group->backup_keep = number(meta(template, "hactl-backup-keep"), 0, HA_BACKUP_KEEP_MAX);
    ha_evacuation_parse(meta(template, "hactl-evacuation"), &group->evacuation);
    ha_alert_policy_parse(meta(template, "hactl-alert"), &group->alert);
    ha_balance_parse(meta(template, "hactl-balance"), &group->balance);
    ha_on_shutdown_parse(meta(template, "hactl-on-shutdown"), &group->on_shutdown);
    ha_on_storage_loss_parse(meta(template, "hactl-on-storage-loss"), &group->on_storage_loss);
    group->storage_loss_delay_s =
        MAX(number(meta(template, "hactl-storage-loss-delay"), group->storage_loss_delay_s, HA_STORAGE_DELAY_MAX_S),
            HA_STORAGE_DELAY_MIN_S);
    group->shutdown_s =
        MAX(number(meta(template, "hactl-shutdown"), group->shutdown_s, HA_SHUTDOWN_MAX_S), HA_SHUTDOWN_MIN_S);
    if (migration && ha_name_check(migration)) {
        g_free(group->migration);
        group->migration = g_strdup(migration);
    }
    ha_group_sort(group);
    return group;
}

/* ---- writing ---- */

typedef struct {
    const xmlNode *existing;
    xmlNode *template;
    const char *group;
} Writer;

static void put(const Writer *to, const char *name, const char *value)
{
    g_autofree char *set_id = g_strconcat("hactl-policy-", to->group, NULL);
    g_autofree char *id = g_strdup_printf("hactl-policy.%s.%s", name, to->group);
    io_cib_build_attribute(to->existing, to->template, "meta_attributes", set_id, id, name, value);
}

static void put_number(const Writer *to, const char *name, guint32 value)
{
    g_autofree char *text = g_strdup_printf("%u", value);
    put(to, name, text);
}

static char *join(const char *first, const GPtrArray *words)
{
    GString *text = g_string_new(first);
    for (guint i = 0; i < words->len; i++)
        g_string_append_printf(text, "%s%s", text->len ? " " : "", (const char *)words->pdata[i]);
    return g_string_free(text, FALSE);
}

static void put_words(const Writer *to, const char *name, const char *first, const GPtrArray *words)
{
    g_autofree char *text = join(first, words);
    put(to, name, *text ? text : NONE);
}

static char *ready_text(const HaGroup *group)
{
    GString *text = g_string_new(ha_ready_word(group->ready));
    if (group->ready == HA_READY_TCP)
        g_string_append_printf(text, " port=%u", group->ready_port);
    if (group->ready_delay_s)
        g_string_append_printf(text, " delay=%u", group->ready_delay_s);
    return g_string_free(text, FALSE);
}

/* Pacemaker's own default stops every copy. A VM whose migration has landed counts as active on both hosts until the
 * stop of its source is on record: when the source is lost in that moment, the good copy would be stopped too. */
static void put_activity(const Writer *to)
{
    put(to, "multiple-active", "stop_unexpected");
}

/* A group that nobody looks at has no more attributes than in earlier versions. */
static void put_health(const Writer *to, const HaGroup *group)
{
    g_autoptr(HaGroup) usual = ha_group_new(group->name);
    g_autofree char *how = g_strdup_printf("delay=%u every=%u misses=%u restarts=%u window=%u dump=%s",
        group->health_delay_s, group->health_every_s, group->health_misses, group->health_restarts,
        group->health_window_s, ha_health_dump_word(group->health_dump));
    if (ha_group_health_equal(group, usual) && !meta(to->existing, "hactl-health"))
        return;
    put_words(to, "hactl-health", "", group->health);
    put(to, "hactl-health-how", how);
    put(to, "hactl-on-unhealthy", ha_on_unhealthy_word(group->on_unhealthy));
}

/* Likewise a group that has never had a rule about sites. */
static void put_sites(const Writer *to, const HaGroup *group)
{
    if (!ha_group_names_sites(group) && !meta(to->existing, "hactl-apart-by"))
        return;
    put(to, "hactl-apart-by", ha_apart_by_word(group->apart_by));
    put_words(to, "hactl-prefer-site", "", group->prefer_site);
}

static void put_failback(const Writer *to, const HaGroup *group)
{
    if (!ha_group_names_failback(group) && !meta(to->existing, "hactl-failback"))
        return;
    put(to, "hactl-failback", ha_failback_word(group->failback));
    put_number(to, "hactl-failback-delay", group->failback_delay_s);
}

static void put_policy(const Writer *to, const HaGroup *group)
{
    g_autofree char *affinity =
        g_strjoin(" ", ha_rule_strength_word(group->affinity_strength), ha_affinity_word(group->affinity), NULL);
    g_autofree char *ready = ready_text(group);
    put(to, "allow-migrate", "true");
    put_activity(to);
    put_number(to, "resource-stickiness", ha_rules_group_stickiness(group));
    put_number(to, "priority", (HA_TIER_MAX + 1 - group->tier) * TIER_STEP);
    put_number(to, "migration-threshold", group->restarts + 1);
    put_number(to, "failure-timeout", group->restart_window_s);
    put(to, "hactl-evacuation", ha_evacuation_word(group->evacuation));
    put(to, "hactl-affinity", affinity);
    put_words(to, "hactl-only-on", ha_rule_strength_word(group->only_on_strength), group->only_on);
    put_words(to, "hactl-prefer", ha_rule_strength_word(group->prefer_strength), group->prefer);
    put_words(to, "hactl-after", "", group->after);
    put(to, "hactl-ready", ready);
    put(to, "hactl-migration", group->migration);
    put(to, "hactl-alert", ha_alert_policy_word(group->alert));
    put(to, "hactl-balance", ha_balance_word(group->balance));
    put(to, "hactl-on-shutdown", ha_on_shutdown_word(group->on_shutdown));
    put(to, "hactl-on-storage-loss", ha_on_storage_loss_word(group->on_storage_loss));
    if (group->storage_loss_delay_s != HA_STORAGE_DELAY_DEFAULT_S || meta(to->existing, "hactl-storage-loss-delay"))
        put_number(to, "hactl-storage-loss-delay", group->storage_loss_delay_s);
    put_number(to, "hactl-shutdown", group->shutdown_s);
    put_health(to, group);
    if (group->backup_every_h || group->backup_keep || meta(to->existing, "hactl-backup-every")) {
        put_number(to, "hactl-backup-every", group->backup_every_h);
        put_number(to, "hactl-backup-keep", group->backup_keep);
    }
    put_sites(to, group);
    put_failback(to, group);
}

static xmlNode *put_operation(
    const Writer *to, const char *name, const char *interval, const char *timeout, const char *on_fail)
{
    g_autofree char *new_id = g_strdup_printf("hactl-op-%s.%s", name, to->group);
    const xmlNode *now = io_xml_find(io_xml_child(to->existing, "operations"), "op", "name", name);
    const char *id = io_xml_attr(now, "id");
    xmlNode *op = io_cib_build_child(io_cib_build_child(to->template, "operations", NULL), "op", id ? id : new_id);
    io_cib_build_prop(op, "name", name);
    io_cib_build_prop(op, "interval", interval);
    io_cib_build_prop(op, "timeout", timeout);
    if (on_fail)
        io_cib_build_prop(op, "on-fail", on_fail);
    return op;
}

static void put_start(const Writer *to, const HaGroup *group)
{
    g_autofree char *timeout = g_strdup_printf("%us", group->start_s + ready_s(group));
    g_autofree char *ready = ready_text(group);
    g_autofree char *set_id = g_strconcat("hactl-start-", to->group, NULL);
    g_autofree char *id = g_strdup_printf("hactl-start.ready.%s", to->group);
    xmlNode *op = put_operation(to, "start", "0s", timeout, NULL);
    io_cib_build_nvpair(io_cib_build_child(op, "meta_attributes", set_id), id, "hactl-ready", ready);
}

/* The agent keeps a deadline of its own (mig_policy.h). Those of earlier versions misread more than a day. */
#define MIGRATE_TIMEOUT "86400s"

static gboolean has_old_migrate_timeout(const xmlNode *template)
{
    return io_xml_attr_is(io_xml_find(io_xml_child(template, "operations"), "op", "name", "migrate_to"), "timeout", "1800s");
}

/* Earlier versions let a hard rule outweigh it. */
static gboolean has_old_stickiness(const xmlNode *template)
{
    g_autoptr(HaGroup) group = io_cib_group_read(template);
    return ha_rules_group_stickiness(group) != HA_SCORE_STICKINESS &&
           g_strcmp0(meta(template, "resource-stickiness"), G_STRINGIFY(HA_SCORE_STICKINESS)) == 0;
}

gboolean io_cib_group_complete(const xmlNode *template)
{
    return meta(template, "multiple-active") != NULL && !has_old_migrate_timeout(template) &&
           !has_old_stickiness(template);
}

void io_cib_group_supply(const xmlNode *existing, xmlNode *template)
{
    Writer to = {existing, template, io_cib_group_name(io_xml_attr(existing, "id"))};
    if (!meta(existing, "multiple-active"))
        put_activity(&to);
    if (has_old_stickiness(existing))
        put_number(&to, "resource-stickiness", HA_SCORE_STICKINESS_HARD);
    if (has_old_migrate_timeout(existing))
        put_operation(&to, "migrate_to", "0s", MIGRATE_TIMEOUT, NULL);
}

void io_cib_group_write(const xmlNode *existing, xmlNode *template, const HaGroup *group)
{
    Writer to = {.existing = existing, .template = template, .group = group->name};
    io_cib_build_prop(template, "class", "ocf");
    io_cib_build_prop(template, "provider", "hactl");
    io_cib_build_prop(template, "type", "vm");
    put_policy(&to, group);
    put_start(&to, group);
    g_autofree char *stop = g_strdup_printf("%us", group->shutdown_s + HA_SHUTDOWN_FORCE_S);
    put_operation(&to, "stop", "0s", stop, NULL);
    put_operation(&to, "monitor", "10s", "30s", NULL);
    /* Anything but "block" reboots the guest when a migration fails. */
    put_operation(&to, "migrate_to", "0s", MIGRATE_TIMEOUT, "block");
    put_operation(&to, "migrate_from", "0s", "120s", NULL);
    put_operation(&to, "reload-agent", "0s", "20s", NULL);
}
