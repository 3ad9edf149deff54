/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_alert.h"

#include <string.h>

static const HaField alert_fields[] = {
    {HA_AT(HaAlert, component), HA_FIELD_TEXT},
    {HA_AT(HaAlert, source), HA_FIELD_TEXT},
    {HA_AT(HaAlert, severity), HA_FIELD_WORD, .end = HA_SEVERITY_CRITICAL + 1},
    {HA_AT(HaAlert, grade), HA_FIELD_WORD, .end = HA_GRADE_FAILING + 1},
    {HA_AT(HaAlert, text), HA_FIELD_TEXT},
    {HA_AT(HaAlert, lasting), HA_FIELD_YES_NO},
    {HA_AT(HaAlert, clock), HA_FIELD_TEXT, HA_FIELD_CUSTOM},
    {HA_AT(HaAlert, since_s), HA_FIELD_NUMBER},
    {HA_AT(HaAlert, gone_s), HA_FIELD_NUMBER},
    {HA_AT(HaAlert, times), HA_FIELD_NUMBER},
    {HA_AT(HaAlert, acked), HA_FIELD_YES_NO},
    {HA_AT(HaAlert, muted), HA_FIELD_YES_NO},
    {HA_AT(HaAlert, muted_until_s), HA_FIELD_TIME, HA_FIELD_OPTIONAL},
    {NULL},
};
const HaRecord ha_alert_record = {alert_fields, sizeof(HaAlert), (GDestroyNotify)ha_alert_free};

/* At most @max bytes, and no half of a character. */
static char *shorten(const char *text, gsize max)
{
    gsize len = text ? strlen(text) : 0;
    if (len > max)
        for (len = max; len && ((guchar)text[len] & 0xc0) == 0x80;)
            len--;
    return g_strndup(text ? text : "", len);
}

HaAlert *ha_alert_new(
    const char *component, const char *source, HaHealthSeverity severity, HaHealthGrade grade, const char *text)
{
    HaAlert *alert = g_new0(HaAlert, 1);
    alert->component = shorten(component, HA_ALERT_WORD_MAX);
    alert->source = shorten(source, HA_ALERT_WORD_MAX);
    alert->severity = severity;
    alert->grade = grade;
    alert->text = shorten(text, HA_ALERT_TEXT_MAX);
    alert->times = 1;
    return alert;
}

HaAlert *ha_alert_copy(const HaAlert *alert)
{
    return ha_record_copy(&ha_alert_record, alert);
}

void ha_alert_free(HaAlert *alert)
{
    ha_record_free(&ha_alert_record, alert);
}

GPtrArray *ha_alerts_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_alert_free);
}
