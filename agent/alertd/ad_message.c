/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/alertd/ad_message.h"

#include <gio/gio.h>
#include <string.h>

#include "agent/health/hr_alertmanager.h"
#include "agent/health/hr_json.h"
#include "agent/health/hr_read.h"
#include "agent/health/hr_text.h"

void ad_word_free(AdWord *word)
{
    if (!word)
        return;
    g_free(word->host);
    ha_alert_free(word->alert);
    g_free(word);
}

static GPtrArray *words_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ad_word_free);
}

/* @said: judged. What is not worth a word is passed over. */
static void add_word(
    GPtrArray *words, const char *host, const char *source, const HaHealthAlert *said, const char *text, gboolean over)
{
    if (said->grade < HA_GRADE_WATCH)
        return;
    /* hactld takes no control characters */
    g_autofree char *component = hr_text_line(said->component), *plain_source = hr_text_line(source);
    g_autofree char *plain_text = hr_text_line(text);
    AdWord *word = g_new0(AdWord, 1);
    word->host = g_strdup(host);
    word->alert = ha_alert_new(component, plain_source, said->severity, said->grade, plain_text);
    word->over = over;
    g_ptr_array_add(words, word);
}

/* ---- Alertmanager ---- */

/* Which module, disk or fan it is: all that exporters have labels for. Two sensors may share a name, two chips the
 * names of their sensors. Returns: (transfer full) "" when no label says so. */
static char *part_of(JsonObject *labels)
{
    static const char *const names[] = {"dimm_label", "dimm", "enclosure", "slot", "device", "disk", "interface",
        "master", "fan", "psu", "power_supply", "chip", "sensor", "name", "id"};
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++) {
        const char *value = hr_json_text(labels, names[i]);
        if (value && *value && !g_ptr_array_find_with_equal_func(parts, value, g_str_equal, NULL))
            g_ptr_array_add(parts, (gpointer)value);
    }
    g_ptr_array_add(parts, NULL);
    return g_strjoinv(" ", (char **)parts->pdata);
}

static void take_alert(JsonObject *alert, const char *label, GPtrArray *words)
{
    JsonObject *labels = hr_json_object(alert, "labels"), *notes = hr_json_object(alert, "annotations");
    const char *name = hr_json_text(labels, "alertname"), *instance = hr_json_text(labels, label);
    const char *summary = hr_json_text(notes, "summary"), *about = hr_json_text(notes, "description");
    gboolean over = g_strcmp0(hr_json_text(alert, "status"), "resolved") == 0;
    g_autoptr(GPtrArray) readings = ha_health_readings_new();
    if (!instance || !*instance || (name && g_str_has_prefix(name, "Hactl")))
        return;
    g_autofree char *part = part_of(labels);
    ha_health_add(readings, hr_alertmanager_kind(alert), 0, part, g_strdup(name ? name : "alert"));
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    if (!verdict->alerts->len ||
        (over && ha_health_lasts(((const HaHealthAlert *)verdict->alerts->pdata[0])->component)))
        return;
    g_autofree char *host = hr_alertmanager_host(instance);
    g_autofree char *source = g_strjoin(" ", "alertmanager", name, NULL);
    add_word(words, host, source, verdict->alerts->pdata[0],
        summary ? summary
        : about ? about
        : name  ? name
                : "",
        over);
}

GPtrArray *ad_message_alertmanager(const char *body, const char *label, GError **error)
{
    g_autoptr(JsonNode) node = hr_json_parse(body);
    JsonObject *root = node && JSON_NODE_HOLDS_OBJECT(node) ? json_node_get_object(node) : NULL;
    JsonArray *alerts = hr_json_array(root, "alerts");
    const char *version = hr_json_text(root, "version");
    if (!alerts || g_strcmp0(version, "4") != 0) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
            "the request is not an Alertmanager webhook message (version 4); use this URL in an Alertmanager "
            "webhook_config");
        return NULL;
    }
    GPtrArray *words = words_new();
    for (guint i = 0; i < json_array_get_length(alerts); i++) {
        JsonObject *alert = hr_json_item(alerts, i);
        if (alert)
            take_alert(alert, label, words);
    }
    return words;
}

/* ---- Redfish ---- */

GPtrArray *ad_message_redfish(const char *body, const char *host, GError **error)
{
    g_autoptr(GPtrArray) readings = hr_read_text("redfish", body, NULL, NULL);
    if (!readings) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
            "the request is not a Redfish event; create the BMC's subscription with EventFormatType Event");
        return NULL;
    }
    GPtrArray *words = words_new();
    g_autoptr(HaHealthVerdict) verdict = ha_health_judge(readings);
    for (guint i = 0; i < verdict->alerts->len; i++) {
        const HaHealthAlert *said = verdict->alerts->pdata[i];
        add_word(words, host, "redfish", said, said->value, FALSE);
    }
    return words;
}
