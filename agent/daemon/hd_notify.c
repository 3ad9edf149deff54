/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The admin's notifiers (io_messenger.h): they get the events that this host raises, and can be tested. */
#include "agent/daemon/hd_pending.h"
#include "agent/io/corosync/io_messenger.h"
#include "agent/local/io_notifier.h"
#include "agent/io/io_note_json.h"

#define ERROR_BYTES_MAX 220 /* of each program: the answers of all are one text */

typedef struct {
    HdDaemon *daemon;
    guint64 request_id;
} Trial;

struct HdNotify {
    IoMessenger *messenger;
};

static void event_raised(HdDaemon *daemon, const HaNote *note)
{
    g_autofree char *sentence = ha_note_sentence(note);
    g_autofree char *json = io_note_json(note);
    io_messenger_tell(daemon->own.notify->messenger, ha_note_weight(note), sentence, json);
}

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
static void take_test(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    const char *by = cast->test.by;
    if (!g_str_equal(cast->test.node, daemon->self))
        return;
    Trial *trial = g_new0(Trial, 1);
    HaNote *note = ha_note_new(HA_NOTE_ALARM);
    *trial = (Trial){daemon, cast->test.request_id};
    note->time_s = hd_agreed_s(daemon, hd_now_s());
    note->node = g_strdup(daemon->self);
    note->text = g_strdup_printf(
        "this is only a test of %s's notifications, requested by %s", daemon->self, by ? by : "an administrator");
    g_autofree char *sentence = ha_note_sentence(note);
    g_autofree char *json = io_note_json(note);
    ha_note_free(note);
    io_messenger_try(daemon->own.notify->messenger, sentence, json, on_tried, trial);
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

static void call_test(HdDaemon *daemon, IoControlClient *client, WireCall *call)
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

static void start(HdDaemon *daemon)
{
    daemon->own.notify->messenger = io_messenger_new(IO_NOTIFIER_DIR, 1);
}

static void stop(HdDaemon *daemon)
{
    io_messenger_free(daemon->own.notify->messenger);
}

const HdPart hd_part_notify = {
    .size = sizeof(struct HdNotify),
    .start = start,
    .stop = stop,
    .event_raised = event_raised,
    .casts = {{WIRE_CAST_NOTIFY_TEST, take_test}},
    .calls = {{HACTL__CALL_KIND__CALL_NOTIFY_TEST, call_test}},
};
