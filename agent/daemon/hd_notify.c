/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_notify.h"

#include "agent/io/io_note_json.h"

#define ERROR_BYTES_MAX 220 /* of each program: the answers of all are one text */

typedef struct {
    HdDaemon *daemon;
    guint64 request_id;
} Trial;

static char *short_line(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    g_strdelimit(valid, "\r\n\t", ' ');
    glong chars = g_utf8_strlen(valid, MIN((gssize)strlen(valid), ERROR_BYTES_MAX));
    return g_utf8_substring(valid, 0, chars);
}

static void on_tried(const GPtrArray *answers, gpointer data)
{
    g_autofree Trial *trial = data;
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < answers->len; i++) {
        const IoMessengerAnswer *answer = answers->pdata[i];
        g_autofree char *name = short_line(answer->program), *error = short_line(answer->error ? answer->error : "");
        g_string_append_printf(text, "%s%s\t%s", i ? "\n" : "", name, error);
    }
    const WireAnswer answer = {.request_id = trial->request_id, .answer = HA_ANSWER_OK, .text = text->str, .epoch = 0};
    hd_cast(trial->daemon, wire_cast_answer(&answer));
}

/* As bad as events get: whoever passes only those on is tried too. */
void hd_notify_test(HdDaemon *daemon, guint64 request_id, const char *by)
{
    Trial *trial = g_new0(Trial, 1);
    HaNote *note = ha_note_new(HA_NOTE_ALARM);
    *trial = (Trial){daemon, request_id};
    note->time_s = hd_agreed_s(daemon, hd_now_s());
    note->node = g_strdup(daemon->self);
    note->text = g_strdup_printf(
        "this is only a test of %s's notifications, requested by %s", daemon->self, by ? by : "an administrator");
    g_autofree char *sentence = ha_note_sentence(note);
    g_autofree char *json = io_note_json(note);
    ha_note_free(note);
    io_messenger_try(daemon->messenger, sentence, json, on_tried, trial);
}

static gboolean can_answer(const HdDaemon *daemon, const char *node, const char **ret_why)
{
    const HaView *view = ha_core_view(daemon->core);
    const HaReport *report = ha_view_report(view, node);
    if (!report)
        *ret_why = "no host of that name is reporting; run 'hactl node list' to see the hosts";
    else if (!report->history) /* came with the same version */
        *ret_why = "hactl on that host is too old for this test; upgrade it";
    return report && report->history;
}

void hd_notify_call(HdDaemon *daemon, IoControlClient *client, const WireCall *call)
{
    const char *node = call->node ? call->node : daemon->self, *why = NULL;
    if (!can_answer(daemon, node, &why)) {
        hd_answer_now(client, HA_ANSWER_UNKNOWN, why);
        return;
    }
    guint64 id = hd_new_id();
    hd_wait(daemon, client, id);
    hd_cast(daemon, wire_cast_notify_test(id, node, call->by));
}
