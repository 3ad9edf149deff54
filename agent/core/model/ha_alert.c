/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_alert.h"

#include <string.h>

/* ---- as text: "component=... source=... ...", one after " | " ---- */

static void escape(GString *to, const char *text)
{
    for (const char *at = text; *at; at++) {
        if (g_ascii_isalnum(*at) || strchr("._-:/,()+", *at))
            g_string_append_c(to, *at);
        else
            g_string_append_printf(to, "%%%02X", (guchar)*at);
    }
}

static char *unescape(const char *text)
{
    GString *to = g_string_new(NULL);
    for (const char *at = text; *at; at++) {
        gint high = *at == '%' ? g_ascii_xdigit_value(at[1]) : -1;
        gint low = high >= 0 ? g_ascii_xdigit_value(at[2]) : -1;
        if (low >= 0 && high * 16 + low)
            at += 2;
        g_string_append_c(to, low >= 0 && high * 16 + low ? (gchar)(high * 16 + low) : *at);
    }
    return g_string_free(to, FALSE);
}

static void format_number(GString *to, const char *name, gint64 value)
{
    if (value)
        g_string_append_printf(to, " %s=%" G_GINT64_FORMAT, name, value);
}

static void format_one(GString *to, const HaAlert *alert)
{
    g_string_append(to, "component=");
    escape(to, alert->component);
    g_string_append(to, " source=");
    escape(to, alert->source);
    g_string_append_printf(
        to, " severity=%s grade=%s", ha_health_severity_name(alert->severity), ha_health_grade_name(alert->grade));
    format_number(to, "since", alert->since_s);
    format_number(to, "heavier", alert->heavier_s);
    format_number(to, "gone", alert->gone_s);
    format_number(to, "times", alert->times);
    format_number(to, "lasting", alert->lasting);
    format_number(to, "acked", alert->acked);
    /* Older versions do not know muted_until. They see no mute, which is safer than one without an end. */
    format_number(to, "muted", alert->muted && !alert->muted_until_s);
    format_number(to, "muted_until", alert->muted_until_s);
    format_number(to, "repeated", alert->repeated_s);
    if (alert->clock) {
        g_string_append(to, " clock=");
        escape(to, alert->clock);
    }
    g_string_append(to, " text=");
    escape(to, alert->text);
}

char *ha_alerts_format(const GPtrArray *alerts)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < alerts->len; i++) {
        if (i)
            g_string_append(text, " | ");
        format_one(text, alerts->pdata[i]);
    }
    char *whole = g_string_free(text, FALSE);
    if (*whole)
        return whole;
    g_free(whole);
    return NULL;
}

static HaHealthGrade parse_grade(const char *word)
{
    for (HaHealthGrade grade = HA_GRADE_WATCH; grade <= HA_GRADE_FAILING; grade++)
        if (strcmp(ha_health_grade_name(grade), word) == 0)
            return grade;
    return HA_GRADE_WATCH;
}

static HaHealthSeverity parse_severity(const char *word)
{
    for (HaHealthSeverity severity = HA_SEVERITY_INFO; severity <= HA_SEVERITY_CRITICAL; severity++)
        if (strcmp(ha_health_severity_name(severity), word) == 0)
            return severity;
    return HA_SEVERITY_WARNING;
}

static void parse_word(HaAlert *alert, const char *name, const char *value)
{
    gint64 number = MAX(g_ascii_strtoll(value, NULL, 10), 0);
    char **text = strcmp(name, "component") == 0 ? &alert->component
                  : strcmp(name, "source") == 0  ? &alert->source
                  : strcmp(name, "text") == 0    ? &alert->text
                  : strcmp(name, "clock") == 0   ? &alert->clock
                                                 : NULL;
    if (text) {
        g_free(*text);
        *text = unescape(value);
    } else if (strcmp(name, "grade") == 0) {
        alert->grade = parse_grade(value);
    } else if (strcmp(name, "severity") == 0) {
        alert->severity = parse_severity(value);
    } else if (strcmp(name, "since") == 0) {
        alert->since_s = number;
    } else if (strcmp(name, "heavier") == 0) {
        alert->heavier_s = number;
    } else if (strcmp(name, "gone") == 0) {
        alert->gone_s = number;
    } else if (strcmp(name, "times") == 0) {
        alert->times = (guint)CLAMP(number, 1, G_MAXINT32);
    } else if (strcmp(name, "lasting") == 0) {
        alert->lasting = number != 0;
    } else if (strcmp(name, "acked") == 0) {
        alert->acked = number != 0;
    } else if (strcmp(name, "muted") == 0) {
        alert->muted = number != 0;
    } else if (strcmp(name, "muted_until") == 0) {
        alert->muted = number != 0;
        alert->muted_until_s = number;
    } else if (strcmp(name, "repeated") == 0) {
        alert->repeated_s = number;
    }
}

static HaAlert *parse_one(const char *text)
{
    HaAlert *alert = ha_alert_new("", "", HA_SEVERITY_WARNING, HA_GRADE_WATCH, "");
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    for (char **word = words; *word; word++) {
        char *equals = strchr(*word, '=');
        if (!equals)
            continue;
        *equals = '\0';
        parse_word(alert, *word, equals + 1);
    }
    if (*alert->component && *alert->source)
        return alert;
    ha_alert_free(alert);
    return NULL;
}

GPtrArray *ha_alerts_parse(const char *text)
{
    GPtrArray *alerts = ha_alerts_new();
    g_auto(GStrv) parts = g_strsplit(text ? text : "", " | ", -1);
    for (char **part = parts; *part && alerts->len < HA_ALERTS_MAX; part++) {
        HaAlert *alert = parse_one(*part);
        if (alert)
            g_ptr_array_add(alerts, alert);
    }
    return alerts;
}

/* ---- what counts ---- */

HaHealthGrade ha_alert_grade_of(HaHealthSeverity severity)
{
    switch (severity) {
    case HA_SEVERITY_INFO:
        return HA_GRADE_WATCH;
    case HA_SEVERITY_WARNING:
        return HA_GRADE_DEGRADED;
    case HA_SEVERITY_CRITICAL:
        break;
    }
    return HA_GRADE_FAILING;
}

/* Of the two the later one may have the smaller number: other hosts' clocks wrote them. */
gint64 ha_alert_heavy_s(const HaAlert *alert)
{
    return alert->heavier_s ? alert->heavier_s : alert->since_s;
}

gint64 ha_alert_end_s(const HaAlert *alert, gint64 decay_s)
{
    if (!alert->gone_s)
        return G_MAXINT64;
    gint64 longest = MAX(decay_s, HA_ALERT_DECAY_MAX_S);
    for (guint i = 1; i < alert->times && decay_s < longest; i++)
        decay_s *= 2;
    return alert->gone_s + MIN(decay_s, longest);
}

gboolean ha_alert_is_muted(const HaAlert *alert, gint64 now_s)
{
    return alert->muted && (!alert->muted_until_s || now_s < alert->muted_until_s);
}

gboolean ha_alert_counts(const HaAlert *alert, gint64 now_s, gint64 decay_s)
{
    return !ha_alert_is_muted(alert, now_s) && now_s < ha_alert_end_s(alert, decay_s);
}

/* ---- in messages ---- */

char *ha_alert_label(const char *component, const char *text)
{
    return text && *text ? g_strdup_printf("%s: %s", component, text) : g_strdup(component);
}

char *ha_alert_span_text(gint64 span_s)
{
    static const struct {
        gint64 seconds;
        const char *name;
    } units[] = {{86400, "d"}, {3600, "h"}, {60, "min"}, {1, "s"}};
    gsize i = 0;
    while (units[i].seconds > 1 && span_s < 3 * units[i].seconds && (span_s % units[i].seconds || !span_s))
        i++;
    gint64 whole = span_s / units[i].seconds + (2 * (span_s % units[i].seconds) >= units[i].seconds);
    return g_strdup_printf("%" G_GINT64_FORMAT " %s", whole, units[i].name);
}

char *ha_alert_mute_text(const HaAlert *alert, gint64 now_s)
{
    if (!alert->muted_until_s)
        return g_strdup("muted");
    g_autofree char *left = ha_alert_span_text(MAX(alert->muted_until_s - now_s, 0));
    return g_strdup_printf("muted for another %s", left);
}

/* ---- what sensors say ---- */

HaAlert *ha_alerts_find(const GPtrArray *alerts, const char *source, const char *component)
{
    for (guint i = 0; i < alerts->len; i++) {
        HaAlert *alert = alerts->pdata[i];
        if (strcmp(alert->source, source) == 0 && strcmp(alert->component, component) == 0)
            return alert;
    }
    return NULL;
}

static void take_word(HaAlert *alert, const HaAlert *word)
{
    alert->severity = word->severity;
    alert->grade = word->grade;
    alert->lasting |= word->lasting;
    g_free(alert->text);
    alert->text = g_strdup(word->text);
}

static gboolean weighs_more(const HaAlert *alert, const HaAlert *other)
{
    return alert->grade != other->grade ? alert->grade > other->grade : alert->severity > other->severity;
}

/* The text of a fatal fault counts its errors. Without the mute the host would be evacuated already. */
static gboolean repeats_muted(const HaAlert *alert, const HaAlert *word, gint64 now_s)
{
    return alert->muted && word->grade == HA_GRADE_FAILING && strcmp(alert->text, word->text) != 0 &&
           ABS(now_s - alert->repeated_s) >= HA_ALERT_REPEAT_S;
}

static void renew(HaAlert *alert, const HaAlert *word, gint64 now_s)
{
    gboolean back = alert->gone_s != 0, heavier = weighs_more(word, alert);
    gboolean repeats = !back && !heavier && repeats_muted(alert, word, now_s);
    if (repeats)
        alert->repeated_s = now_s;
    if (back) {
        alert->times++;
        alert->since_s = now_s;
        alert->heavier_s = alert->gone_s = 0;
    } else if (heavier) {
        alert->heavier_s = now_s;
    }
    gboolean lighter = word->grade < alert->grade && alert->lasting; /* which proves no repair either */
    if (back || heavier || repeats || (word->grade != alert->grade && !lighter))
        take_word(alert, word); /* a number that moves is no news */
    if (back || heavier)
        alert->acked = FALSE; /* nobody knows of that yet */
}

static guint lightest(const GPtrArray *alerts)
{
    guint found = 0;
    for (guint i = 1; i < alerts->len; i++) {
        const HaAlert *a = alerts->pdata[i], *b = alerts->pdata[found];
        if ((a->gone_s != 0) != (b->gone_s != 0) ? a->gone_s != 0 : a->grade < b->grade)
            found = i;
    }
    return found;
}

gboolean ha_alerts_put(GPtrArray *alerts, HaAlert *alert, gint64 now_s)
{
    HaAlert *same = ha_alerts_find(alerts, alert->source, alert->component);
    if (same) {
        renew(same, alert, now_s);
        take_word(same, alert);
        ha_alert_free(alert);
        return TRUE;
    }
    if (alerts->len >= HA_ALERTS_MAX) {
        guint least = lightest(alerts);
        const HaAlert *other = alerts->pdata[least];
        if (!other->gone_s && other->grade >= alert->grade) {
            ha_alert_free(alert);
            return FALSE;
        }
        g_ptr_array_remove_index(alerts, least);
    }
    alert->since_s = now_s;
    g_ptr_array_add(alerts, alert);
    return TRUE;
}

static gboolean is_forgotten(const HaAlert *alert, gint64 now_s, gint64 decay_s)
{
    return alert->gone_s && now_s >= ha_alert_end_s(alert, decay_s) + HA_ALERT_KEPT_S;
}

GPtrArray *ha_alerts_fold(const GPtrArray *known, const HaReport *report, gint64 now_s, gint64 decay_s)
{
    GPtrArray *alerts = ha_alerts_new();
    for (guint i = 0; i < known->len; i++) {
        const HaAlert *before = known->pdata[i];
        const HaReportSensor *sensor = report ? ha_report_find_sensor(report, before->source) : NULL;
        if (is_forgotten(before, now_s, decay_s))
            continue;
        HaAlert *alert = ha_alert_copy(before);
        if (!ha_alert_is_muted(alert, now_s)) {
            alert->muted = FALSE;
            alert->muted_until_s = alert->repeated_s = 0;
        }
        if (sensor && sensor->ok && !alert->lasting && !alert->gone_s &&
            !ha_alerts_find(report->alerts, alert->source, alert->component))
            alert->gone_s = now_s;
        g_ptr_array_add(alerts, alert);
    }
    for (guint i = 0; report && i < report->alerts->len; i++) {
        const HaAlert *word = report->alerts->pdata[i];
        HaAlert *alert = ha_alerts_find(alerts, word->source, word->component);
        if (alert)
            renew(alert, word, now_s);
        else
            ha_alerts_put(alerts, ha_alert_copy(word), now_s);
    }
    return alerts;
}

void ha_alerts_sign(GPtrArray *alerts, const GPtrArray *before, const char *clock)
{
    for (guint i = 0; i < alerts->len; i++) {
        HaAlert *alert = alerts->pdata[i];
        const HaAlert *was = ha_alerts_find(before, alert->source, alert->component);
        if (was && was->since_s == alert->since_s && was->heavier_s == alert->heavier_s)
            continue;
        g_free(alert->clock);
        alert->clock = g_strdup(clock);
    }
}

GPtrArray *ha_alerts_news(const GPtrArray *before, const GPtrArray *now)
{
    GPtrArray *news = g_ptr_array_new();
    for (guint i = 0; i < now->len; i++) {
        HaAlert *alert = now->pdata[i];
        const HaAlert *was = ha_alerts_find(before, alert->source, alert->component);
        if (!alert->gone_s &&
            (!was || was->gone_s || weighs_more(alert, was) || (alert->muted && alert->repeated_s != was->repeated_s)))
            g_ptr_array_add(news, alert);
    }
    return news;
}

GPtrArray *ha_alerts_unmuted(const GPtrArray *before, const GPtrArray *now)
{
    GPtrArray *unmuted = g_ptr_array_new();
    for (guint i = 0; i < now->len; i++) {
        HaAlert *alert = now->pdata[i];
        const HaAlert *was = ha_alerts_find(before, alert->source, alert->component);
        if (was && was->muted && !alert->muted)
            g_ptr_array_add(unmuted, alert);
    }
    return unmuted;
}

/* ---- one fault, many voices ---- */

static gboolean begins_with(const char *text, const char *words)
{
    gsize len = strlen(words);
    return len && g_ascii_strncasecmp(text, words, len) == 0 && (text[len] == '\0' || text[len] == ' ');
}

static gboolean same_class(const char *a, const char *b)
{
    const char *part = ha_health_part(a), *other = ha_health_part(b);
    return part && other && strcmp(part, other) == 0;
}

/* How many parts of the class of @component does @source tell of? */
static guint parts_of(const GPtrArray *alerts, const char *source, const char *component)
{
    guint n = 0;
    for (guint i = 0; i < alerts->len; i++) {
        const HaAlert *alert = alerts->pdata[i];
        n += strcmp(alert->source, source) == 0 && same_class(alert->component, component);
    }
    return n;
}

static gboolean same_fault(const GPtrArray *alerts, const HaAlert *a, const HaAlert *b)
{
    if (begins_with(a->component, b->component) || begins_with(b->component, a->component))
        return TRUE;
    return strcmp(a->source, b->source) != 0 && same_class(a->component, b->component) &&
           parts_of(alerts, a->source, a->component) == 1 && parts_of(alerts, b->source, b->component) == 1;
}

static gint by_weight(gconstpointer a, gconstpointer b)
{
    const HaAlert *x = *(HaAlert *const *)a, *y = *(HaAlert *const *)b;
    if ((x->gone_s != 0) != (y->gone_s != 0))
        return x->gone_s ? 1 : -1;
    if (x->grade != y->grade)
        return x->grade > y->grade ? -1 : 1;
    return x->since_s == y->since_s ? strcmp(x->source, y->source) : x->since_s < y->since_s ? -1 : 1;
}

static GPtrArray *group_for(const GPtrArray *alerts, const GPtrArray *groups, const HaAlert *alert)
{
    for (guint i = 0; i < groups->len; i++) {
        GPtrArray *group = groups->pdata[i];
        if (same_fault(alerts, group->pdata[0], alert))
            return group;
    }
    return NULL;
}

GPtrArray *ha_alerts_groups(const GPtrArray *alerts)
{
    GPtrArray *groups = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    for (guint i = 0; i < alerts->len; i++) {
        GPtrArray *group = group_for(alerts, groups, alerts->pdata[i]);
        if (!group) {
            group = g_ptr_array_new();
            g_ptr_array_add(groups, group);
        }
        g_ptr_array_add(group, alerts->pdata[i]);
    }
    for (guint i = 0; i < groups->len; i++)
        g_ptr_array_sort(groups->pdata[i], by_weight);
    return groups;
}
