/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_grading.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"

/* ---- parts ---- */

/* "power supply" is "power_supply" in a manifest and in a property's name. */
static char *name_of(const char *part)
{
    return g_strdelimit(g_ascii_strdown(part, -1), " ", '_');
}

char **ha_grading_parts(void)
{
    guint n;
    const HaHealthRule *rules = ha_health_policy(&n);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < n; i++) {
        char *name = rules[i].grade > HA_GRADE_UNKNOWN && *rules[i].component ? name_of(rules[i].component) : NULL;
        if (!name || strcmp(name, "message") == 0 || ha_strings_find(names, name)) {
            g_free(name);
            continue;
        }
        g_ptr_array_add(names, name);
        ha_strings_sort(names);
    }
    g_ptr_array_add(names, NULL);
    return (char **)g_ptr_array_free(g_steal_pointer(&names), FALSE);
}

static const HaField grading_fields[] = {
    {HA_AT(HaGrading, name), HA_FIELD_NAME},
    {HA_AT(HaGrading, info), HA_FIELD_WORD, .end = HA_GRADE_FAILING + 1, .word = ha_grading_word},
    {HA_AT(HaGrading, warning), HA_FIELD_WORD, .end = HA_GRADE_FAILING + 1, .word = ha_grading_word},
    {HA_AT(HaGrading, critical), HA_FIELD_WORD, .end = HA_GRADE_FAILING + 1, .word = ha_grading_word},
    {HA_AT(HaGrading, failing_after_s), HA_FIELD_NUMBER, .max = HA_GRADING_AFTER_MAX_S},
    {NULL},
};
const HaRecord ha_grading_record = {grading_fields, sizeof(HaGrading), (GDestroyNotify)ha_grading_free};
const HaField *const ha_grading_fields = grading_fields + 1;

HaGrading *ha_grading_new(const char *name)
{
    HaGrading *grading = g_new0(HaGrading, 1);
    grading->name = g_strdup(name);
    grading->failing_after_s = strcmp(name, "temperature") == 0 ? HA_GRADING_HOT_S : 0;
    return grading;
}

void ha_grading_free(HaGrading *grading)
{
    ha_record_free(&ha_grading_record, grading);
}

gboolean ha_grading_equal(const HaGrading *a, const HaGrading *b)
{
    return strcmp(a->name, b->name) == 0 && a->info == b->info && a->warning == b->warning &&
           a->critical == b->critical && a->failing_after_s == b->failing_after_s;
}

/* Is @name one of ha_grading_parts? */
static gboolean is_part(const char *name)
{
    g_auto(GStrv) parts = ha_grading_parts();
    return g_strv_contains((const char *const *)parts, name);
}

/* ---- text ---- */

const char *ha_grading_word(HaHealthGrade grade)
{
    return grade == HA_GRADE_UNKNOWN ? "default" : ha_health_grade_name(grade);
}

gboolean ha_grading_parse(const char *word, HaHealthGrade *ret_grade)
{
    for (HaHealthGrade grade = HA_GRADE_UNKNOWN; grade <= HA_GRADE_FAILING; grade++)
        if (strcmp(ha_grading_word(grade), word) == 0) {
            *ret_grade = grade;
            return TRUE;
        }
    return FALSE;
}

char *ha_grading_format(const HaGrading *grading)
{
    return g_strdup_printf("info=%s warning=%s critical=%s failing_after_s=%u", ha_grading_word(grading->info),
        ha_grading_word(grading->warning), ha_grading_word(grading->critical), grading->failing_after_s);
}

/* Unknown keys and words are passed over: a later release may have more. Returns: FALSE for those. */
static gboolean take_pair(HaGrading *grading, const char *pair)
{
    const struct {
        const char *key;
        HaHealthGrade *grade;
    } grades[] = {{"info=", &grading->info}, {"warning=", &grading->warning}, {"critical=", &grading->critical}};
    guint64 after_s;
    for (gsize i = 0; i < G_N_ELEMENTS(grades); i++) {
        if (!g_str_has_prefix(pair, grades[i].key))
            continue;
        g_autofree char *clean = ha_typed_clean(pair + strlen(grades[i].key));
        g_autofree char *word = g_ascii_strdown(clean, -1);
        return ha_grading_parse(word, grades[i].grade);
    }
    if (!g_str_has_prefix(pair, "failing_after_s=") ||
        !ha_typed_number(pair + strlen("failing_after_s="), HA_TYPED_TIME_S, &after_s) ||
        after_s > HA_GRADING_AFTER_MAX_S)
        return FALSE;
    grading->failing_after_s = (guint32)after_s;
    return TRUE;
}

char *ha_grading_unread(const char *part, const char *text)
{
    if (!is_part(part))
        return g_strdup(part);
    g_autoptr(HaGrading) grading = ha_grading_new(part);
    g_auto(GStrv) pairs = ha_typed_pairs(text);
    for (char **pair = pairs; *pair; pair++)
        if (!take_pair(grading, *pair))
            return g_strdup(*pair);
    return NULL;
}

GPtrArray *ha_gradings_read(const HaConfig *config)
{
    GPtrArray *gradings = g_ptr_array_new_with_free_func((GDestroyNotify)ha_grading_free);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *property = config->properties->pdata[i];
        if (!g_str_has_prefix(property->name, HA_GRADING_PROPERTY) ||
            !is_part(property->name + strlen(HA_GRADING_PROPERTY)))
            continue;
        HaGrading *grading = ha_grading_new(property->name + strlen(HA_GRADING_PROPERTY));
        g_auto(GStrv) pairs = ha_typed_pairs(property->value);
        for (char **pair = pairs; *pair; pair++)
            take_pair(grading, *pair);
        g_ptr_array_add(gradings, grading);
    }
    ha_sorted_sort(gradings);
    return gradings;
}

/* ---- what follows for an alert ---- */

/* What its severity makes of the host, whatever the time; and @ret_after_s of the part. */
static HaHealthGrade said(const GPtrArray *gradings, const HaAlert *alert, guint32 *ret_after_s)
{
    const char *part = ha_health_part(alert->component);
    g_autofree char *name = name_of(part ? part : "hardware");
    const HaGrading *known = gradings ? ha_sorted_find(gradings, name) : NULL;
    g_autoptr(HaGrading) fresh = known ? NULL : ha_grading_new(name);
    const HaGrading *grading = known ? known : fresh;
    HaHealthGrade grade = alert->severity == HA_SEVERITY_CRITICAL  ? grading->critical
                          : alert->severity == HA_SEVERITY_WARNING ? grading->warning
                                                                   : grading->info;
    *ret_after_s = grading->failing_after_s;
    return grade == HA_GRADE_UNKNOWN ? alert->grade : grade;
}

gint64 ha_grading_failing_s(const GPtrArray *gradings, const HaAlert *alert)
{
    guint32 after_s = 0;
    gint64 since_s = ha_alert_heavy_s(alert);
    HaHealthGrade grade = said(gradings, alert, &after_s);
    if (grade == HA_GRADE_FAILING)
        return since_s;
    if (grade != HA_GRADE_DEGRADED || alert->severity != HA_SEVERITY_CRITICAL || !after_s ||
        (alert->gone_s && alert->gone_s < since_s + after_s))
        return G_MAXINT64;
    return since_s + after_s;
}

HaHealthGrade ha_grading_of(const GPtrArray *gradings, const HaAlert *alert, gint64 now_s)
{
    guint32 after_s = 0;
    HaHealthGrade grade = said(gradings, alert, &after_s);
    return grade == HA_GRADE_DEGRADED && ha_grading_failing_s(gradings, alert) <= now_s ? HA_GRADE_FAILING : grade;
}

HaHealthGrade ha_grading_worst(const GPtrArray *gradings, const GPtrArray *alerts, gint64 now_s, gint64 decay_s)
{
    HaHealthGrade worst = HA_GRADE_HEALTHY;
    for (guint i = 0; i < alerts->len; i++)
        if (ha_alert_counts(alerts->pdata[i], now_s, decay_s))
            worst = MAX(worst, ha_grading_of(gradings, alerts->pdata[i], now_s));
    return worst;
}
