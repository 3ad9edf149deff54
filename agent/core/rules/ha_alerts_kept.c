/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_alerts_kept.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/settings/ha_grading.h"
#include "agent/core/rules/ha_rule.h"

#define NAMED_MAX 4u /* alerts of one host that one write speaks of: the rest is in its list */

typedef struct {
    char *name;
    gint64 since_ms; /* alerts have ended, since; 0 none */
} Ended;
static const HaRecallKind ENDED = {HA_RECALL_CLUSTER, sizeof(Ended), NULL};

/* ---- the change ---- */

static gboolean is_drained(const HaConfigNode *node)
{
    return node->wish.kind == HA_WISH_DRAIN;
}

static HaHealthGrade grade_of(const HaCore *core, const GPtrArray *alerts)
{
    const HaConfig *config = core->view->config;
    g_autoptr(GPtrArray) gradings = ha_gradings_read(config);
    return ha_grading_worst(gradings, alerts, core->view->now_s, ha_evacuate_decay_s(config));
}

/* Does the host keep new work off, with @alerts? */
static gboolean repels(const HaCore *core, const HaConfigNode *node, const GPtrArray *alerts)
{
    return is_drained(node) || grade_of(core, alerts) >= HA_GRADE_DEGRADED;
}

static HaChange *change_of(const HaCore *core, const HaConfigNode *node, GPtrArray *alerts)
{
    ha_alerts_sign(alerts, node->alerts, core->view->self);
    g_autofree char *text = ha_alerts_format(alerts);
    HaChange *change = ha_change_new(HA_CHANGE_ALERTS_SET, NULL, node->node, text);
    change->repels = repels(core, node, alerts);
    return change;
}

static HaNote *note_of(const char *node, char *text)
{
    HaNote *note = ha_note_new(HA_NOTE_ALERT);
    note->node = g_strdup(node);
    note->text = text;
    return note;
}

static char *sentence(const HaAlert *alert, gint64 now_s)
{
    g_autofree char *mute = ha_alert_is_muted(alert, now_s) ? ha_alert_mute_text(alert, now_s) : NULL;
    return g_strdup_printf("%s, %s: %s (%s)%s%s", alert->component, ha_health_severity_name(alert->severity),
        *alert->text ? alert->text : "no details", alert->source,
        mute ? "; hactl ignores the alert, because it is " : "", mute ? mute : "");
}

static void add_unmuted(GPtrArray *notes, const char *node, const GPtrArray *unmuted)
{
    g_autoptr(GPtrArray) faults = ha_alerts_groups(unmuted);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < faults->len; i++)
        g_ptr_array_add(names, ((const HaAlert *)((const GPtrArray *)faults->pdata[i])->pdata[0])->component);
    g_autofree char *list = ha_note_join(names);
    if (names->len)
        g_ptr_array_add(notes, note_of(node, g_strdup_printf("%s: the mute has expired", list)));
}

static void add_news(GPtrArray *notes, const char *node, const GPtrArray *news, gint64 now_s)
{
    for (guint i = 0; i < news->len && i < NAMED_MAX; i++)
        g_ptr_array_add(notes, note_of(node, sentence(news->pdata[i], now_s)));
    if (news->len > NAMED_MAX)
        g_ptr_array_add(notes, note_of(node, g_strdup_printf("and %u more alert%s", news->len - NAMED_MAX,
                                                 news->len - NAMED_MAX == 1 ? "" : "s")));
}

/* ---- what sensors report ---- */

static gboolean same(const GPtrArray *a, const GPtrArray *b)
{
    g_autofree char *text_a = ha_alerts_format(a), *text_b = ha_alerts_format(b);
    return g_strcmp0(text_a, text_b) == 0;
}

static void look_at(HaCore *core, const HaConfigNode *node, GPtrArray *changes, GPtrArray *notes, gboolean *urgent)
{
    g_autoptr(GPtrArray) alerts = ha_alerts_fold(node->alerts, ha_view_report(core->view, node->node),
        core->view->now_s, ha_evacuate_decay_s(core->view->config));
    gboolean repelled = node->health < 0, repel = repels(core, node, alerts);
    if (same(node->alerts, alerts) && (repel == repelled || is_drained(node))) /* a drain brings its own score */
        return;
    g_autoptr(GPtrArray) news = ha_alerts_news(node->alerts, alerts);
    g_autoptr(GPtrArray) unmuted = ha_alerts_unmuted(node->alerts, alerts);
    *urgent |= news->len || unmuted->len || (repel && !repelled && !is_drained(node));
    g_ptr_array_add(changes, change_of(core, node, alerts));
    add_unmuted(notes, node->node, unmuted);
    add_news(notes, node->node, news, core->view->now_s);
}

GPtrArray *ha_alerts_kept_shown(const HaView *view, const HaConfigNode *node, HaHealthGrade *ret_grade)
{
    const HaReport *report = ha_view_report(view, node->node);
    gint64 decay_s = ha_evacuate_decay_s(view->config);
    g_autoptr(GPtrArray) alerts =
        report && report->alerts->len ? ha_alerts_fold(node->alerts, report, view->now_s, decay_s) : NULL;
    g_autoptr(GPtrArray) news = alerts ? ha_alerts_news(node->alerts, alerts) : NULL;
    g_autoptr(GPtrArray) gradings = news && news->len ? ha_gradings_read(view->config) : NULL;
    HaHealthGrade reported = gradings ? ha_grading_worst(gradings, alerts, view->now_s, decay_s) : HA_GRADE_UNKNOWN;
    if (ret_grade)
        *ret_grade = MAX(node->grade, reported);
    return gradings ? g_steal_pointer(&alerts) : g_ptr_array_ref(node->alerts);
}

/* Write what has changed. Starts at most one write; only when no move is in flight. */
static void ha_alerts_kept_reconcile(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    Ended *ended = ha_recall_own(core->recall, &ENDED);
    GPtrArray *changes = ha_change_list_new();
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    gboolean urgent = FALSE;
    for (guint i = 0; i < config->nodes->len; i++)
        look_at(core, config->nodes->pdata[i], changes, notes, &urgent);
    if (!changes->len)
        ended->since_ms = 0;
    else if (!ended->since_ms)
        ended->since_ms = core->view->now_ms;
    if (changes->len && (urgent || core->view->now_ms - ended->since_ms >= HA_ALERTS_KEPT_PAUSE_MS)) {
        ended->since_ms = 0;
        ha_write(core, effects, changes, FALSE, notes, 0, NULL);
        return;
    }
    if (changes->len)
        ha_wake_at(core, ended->since_ms + HA_ALERTS_KEPT_PAUSE_MS);
    g_ptr_array_unref(changes);
    g_ptr_array_unref(notes);
}

/* ---- by hand ---- */

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

static void write_alerts(HaCore *core, const HaRequest *request, const HaConfigNode *node, GPtrArray *alerts,
    HaNote *note, char *answer, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    g_ptr_array_add(changes, change_of(core, node, alerts));
    g_ptr_array_add(notes, note);
    ha_write(core, effects, changes, FALSE, notes, request->id, answer);
}

static GPtrArray *copy_of(const GPtrArray *alerts)
{
    GPtrArray *copy = ha_alerts_new();
    for (guint i = 0; i < alerts->len; i++)
        g_ptr_array_add(copy, ha_alert_copy(alerts->pdata[i]));
    return copy;
}

static void raise_alert(HaCore *core, const HaRequest *request, const HaConfigNode *node, GPtrArray *effects)
{
    g_autoptr(GPtrArray) alerts = copy_of(node->alerts);
    HaAlert *alert = ha_alert_copy(request->alert);
    alert->lasting = TRUE;
    if (!ha_alerts_put(alerts, alert, core->view->now_s)) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s already has the maximum of %u alerts, all at least as severe; run 'hactl alert clear %s' to clear "
            "those that are resolved",
            node->node, HA_ALERTS_MAX, node->node);
        return;
    }
    const char *grade = ha_health_grade_name(grade_of(core, alerts));
    const HaAlert *kept = ha_alerts_find(alerts, request->alert->source, request->alert->component);
    g_autofree char *state =
        ha_alert_is_muted(kept, core->view->now_s)
            ? g_strdup_printf("counts as %s because the alert is muted; see 'hactl alert list %s'", grade, node->node)
            : g_strdup_printf("is %s", grade);
    if (same(node->alerts, alerts)) {
        ha_answer(
            core, effects, request->id, HA_ANSWER_OK, "%s already has this alert; its hardware %s", node->node, state);
        return;
    }
    write_alerts(core, request, node, alerts, note_of(node->node, sentence(kept, core->view->now_s)),
        g_strdup_printf("alert raised; the hardware of %s %s", node->node, state), effects);
}

static gboolean is_meant(const GPtrArray *fault, const char *component)
{
    gsize len = strlen(component);
    for (guint i = 0; i < fault->len; i++) {
        const char *name = ((const HaAlert *)fault->pdata[i])->component;
        if (g_ascii_strncasecmp(name, component, len) == 0 && (!len || name[len] == '\0' || name[len] == ' '))
            return TRUE;
    }
    return FALSE;
}

/* A program that names itself takes back what it has said, and nothing else. */
static gboolean is_of(const HaRequest *request, const HaAlert *alert)
{
    const char *source = request->alert ? request->alert->source : "";
    return !*source || strcmp(source, alert->source) == 0;
}

static gboolean any_of(const HaRequest *request, const GPtrArray *fault)
{
    for (guint i = 0; i < fault->len; i++)
        if (is_of(request, fault->pdata[i]))
            return TRUE;
    return FALSE;
}

/* A sensor that still says it would raise it again at once. */
static const HaAlert *still_told(const HaCore *core, const HaRequest *request, const GPtrArray *fault)
{
    const HaReport *report = ha_view_report(core->view, request->node);
    for (guint i = 0; report && i < fault->len; i++)
        for (guint j = 0; j < report->alerts->len; j++) {
            const HaAlert *alert = fault->pdata[i], *word = report->alerts->pdata[j];
            if (is_of(request, alert) && strcmp(alert->source, word->source) == 0 &&
                strcmp(alert->component, word->component) == 0)
                return alert;
        }
    return NULL;
}

/* The stored text does not follow a sensor's counts. It is renewed, so that only later errors are news. */
static void set_mute(const HaView *view, const HaRequest *request, HaAlert *alert)
{
    const HaReport *report = ha_view_report(view, request->node);
    const HaAlert *word = report ? ha_alerts_find(report->alerts, alert->source, alert->component) : NULL;
    alert->muted = !request->force;
    alert->muted_until_s = alert->muted && request->for_s ? view->now_s + request->for_s : 0;
    alert->repeated_s = 0;
    if (word && word->grade == alert->grade) {
        g_free(alert->text);
        alert->text = g_strdup(word->text);
    }
}

static void change_fault(const HaView *view, GPtrArray *alerts, const GPtrArray *fault, const HaRequest *request)
{
    for (guint i = 0; i < fault->len; i++) {
        HaAlert *alert = fault->pdata[i];
        if (!is_of(request, alert))
            continue;
        if (request->kind == HA_REQUEST_ALERT_CLEAR)
            g_ptr_array_remove(alerts, alert);
        else if (request->kind == HA_REQUEST_ALERT_MUTE)
            set_mute(view, request, alert);
        else
            alert->acked = TRUE;
    }
}

static char *done_text(const HaRequest *request)
{
    if (request->kind != HA_REQUEST_ALERT_MUTE)
        return g_strdup(request->kind == HA_REQUEST_ALERT_CLEAR ? "cleared" : "acknowledged");
    if (request->force || !request->for_s)
        return g_strdup(request->force ? "unmuted" : "muted");
    g_autofree char *span = ha_alert_span_text(request->for_s);
    return g_strdup_printf("muted for %s", span);
}

static gboolean is_unwritten(const HaCore *core, const HaConfigNode *node, const char *component)
{
    g_autoptr(GPtrArray) shown = ha_alerts_kept_shown(core->view, node, NULL);
    g_autoptr(GPtrArray) news = ha_alerts_news(node->alerts, shown);
    return is_meant(news, component);
}

static void change_alerts(HaCore *core, const HaRequest *request, const HaConfigNode *node, GPtrArray *effects)
{
    const char *component = request->alert ? request->alert->component : "";
    g_autoptr(GPtrArray) alerts = copy_of(node->alerts);
    g_autoptr(GPtrArray) faults = ha_alerts_groups(alerts);
    GString *names = g_string_new(NULL);
    g_autofree char *done = done_text(request);
    const HaAlert *told = NULL;
    for (guint i = 0; i < faults->len; i++) {
        const GPtrArray *fault = faults->pdata[i];
        if (!is_meant(fault, component) || !any_of(request, fault))
            continue;
        if (request->kind == HA_REQUEST_ALERT_CLEAR && (told = still_told(core, request, fault)))
            break;
        g_string_append_printf(names, "%s%s", names->len ? ", " : "", ((const HaAlert *)fault->pdata[0])->component);
        change_fault(core->view, alerts, fault, request);
    }
    if (told)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s still reports a fault in %s (%s); repair the component and clear the source's own log, which is read "
            "again within a minute, or run 'hactl alert mute %s' to ignore the alert",
            told->source, told->component, told->text, node->node);
    else if (!names->len && is_unwritten(core, node, component))
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "this alert on %s is new and cannot be recorded while VMs are migrating; run the command again after the "
            "migrations have finished",
            node->node);
    else if (!names->len)
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "%s has no such alert; run 'hactl alert list' to see the alerts", node->node);
    else
        write_alerts(core, request, node, alerts,
            note_of(node->node, g_strdup_printf("%s: %s, by %s", names->str, done, by_of(request))),
            g_strdup_printf("%s: %s", names->str, done), effects);
    g_string_free(names, TRUE);
}

void ha_alerts_kept_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfigNode *node = ha_config_find_node(core->view->config, request->node);
    if (!node)
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no host named %s; run 'hactl node list' to see the hosts", request->node);
    else if (request->kind == HA_REQUEST_ALERT_RAISE)
        raise_alert(core, request, node, effects);
    else
        change_alerts(core, request, node, effects);
}

const HaRule ha_rule_alerts_kept = {.act = ha_alerts_kept_reconcile};
