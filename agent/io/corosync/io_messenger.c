/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/corosync/io_messenger.h"

#include <string.h>

#include "agent/local/io_notifier.h"
#include "agent/base/io_tool.h"

#define SUBJECT_CHARS_MAX 200

/* An event that tries the programs. */
typedef struct {
    IoMessenger *messenger;
    GPtrArray *answers; /* IoMessengerAnswer* */
    guint awaited;
    IoMessengerTried tried;
    gpointer data;
} Trial;

typedef struct {
    IoMessenger *messenger;
    IoTool *tool;
    char *program;
    Trial *trial;              /* nullable */
    IoMessengerAnswer *answer; /* the trial's */
} Run;

struct IoMessenger {
    char *dir;
    guint quicker;
    GQueue lines;  /* char* */
    char *subject; /* nullable: of the worst that waits */
    guint weight;  /* of that */
    guint dropped;
    GPtrArray *runs;   /* Run*: under way */
    GPtrArray *trials; /* Trial* */
    guint source;
};

static void run_free(gpointer data)
{
    Run *run = data;
    if (run->tool)
        io_tool_cancel(run->tool);
    g_free(run->program);
    g_free(run);
}

static void answer_free(gpointer data)
{
    IoMessengerAnswer *answer = data;
    g_free(answer->program);
    g_free(answer->error);
    g_free(answer);
}

static void trial_free(gpointer data)
{
    Trial *trial = data;
    g_ptr_array_unref(trial->answers);
    g_free(trial);
}

static void end_if_all_answered(Trial *trial)
{
    if (trial->awaited)
        return;
    trial->tried(trial->answers, trial->data);
    g_ptr_array_remove(trial->messenger->trials, trial);
}

/* What it said itself tells more than how it ended. (It is run by env.) */
static char *error_of(const char *program, const IoToolResult *result)
{
    g_autofree char *said = g_strstrip(g_strdup(result->err ? result->err : ""));
    if (!result->error)
        return NULL;
    if (*said)
        return g_steal_pointer(&said);
    return g_strconcat("the notifier", result->error + strlen(program), NULL);
}

static void on_done(const IoToolResult *result, gpointer data)
{
    Run *run = data;
    Trial *trial = run->trial;
    IoMessenger *messenger = run->messenger;
    run->tool = NULL;
    if (trial)
        run->answer->error = error_of(run->program, result), trial->awaited--;
    else if (result->error)
        g_message("cannot pass events to the notifier %s: %s", run->program, result->error);
    g_ptr_array_remove(messenger->runs, run);
    if (trial)
        end_if_all_answered(trial);
}

/* The text of an alert may have lines, and a program that writes mails puts the subject among their headers. */
static char *one_line(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *line = g_string_new(NULL);
    guint n = 0;
    for (const char *at = valid; *at && n < SUBJECT_CHARS_MAX; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        gboolean breaks = g_unichar_iscntrl(c) || c == 0x2028 || c == 0x2029;
        gboolean doubled = breaks && line->len && line->str[line->len - 1] == ' ';
        if (!doubled)
            g_string_append_unichar(line, breaks ? ' ' : c), n++;
    }
    return g_string_free(line, FALSE);
}

static Run *start(IoMessenger *messenger, const char *program, const char *subject, guint n_events, GBytes *input)
{
    g_autofree char *line = one_line(subject);
    g_autofree char *subject_is = g_strdup_printf("HACTL_SUBJECT=%s", line);
    g_autofree char *events = g_strdup_printf("HACTL_EVENTS=%u", n_events);
    g_autofree char *dropped = g_strdup_printf("HACTL_DROPPED=%u", messenger->dropped);
    const char *argv[] = {subject_is, events, dropped, program, NULL};
    Run *run = g_new0(Run, 1);
    run->messenger = messenger;
    run->program = g_strdup(program);
    g_ptr_array_add(messenger->runs, run);
    run->tool = io_tool_run(argv, input, IO_MESSENGER_PATIENCE_MS / messenger->quicker, on_done, run);
    return run;
}

void io_messenger_try(
    IoMessenger *messenger, const char *subject, const char *json, IoMessengerTried tried, gpointer data)
{
    g_autoptr(GPtrArray) programs = io_notifier_list(messenger->dir);
    g_autofree char *line = g_strconcat(json, "\n", NULL);
    g_autoptr(GBytes) input = g_bytes_new(line, strlen(line));
    Trial *trial = g_new0(Trial, 1);
    *trial = (Trial){.messenger = messenger, .awaited = programs->len, .tried = tried, .data = data};
    trial->answers = g_ptr_array_new_with_free_func(answer_free);
    g_ptr_array_add(messenger->trials, trial);
    for (guint i = 0; i < programs->len; i++) {
        Run *run = start(messenger, programs->pdata[i], subject, 1, input);
        run->trial = trial;
        run->answer = g_new0(IoMessengerAnswer, 1);
        run->answer->program = g_path_get_basename(programs->pdata[i]);
        g_ptr_array_add(trial->answers, run->answer);
    }
    end_if_all_answered(trial);
}

static void tell_all(IoMessenger *messenger)
{
    g_autoptr(GPtrArray) programs = io_notifier_list(messenger->dir);
    GString *text = g_string_new(NULL);
    for (const GList *at = messenger->lines.head; at; at = at->next)
        g_string_append_printf(text, "%s\n", (const char *)at->data);
    g_autoptr(GBytes) input = g_string_free_to_bytes(text);
    for (guint i = 0; i < programs->len; i++)
        start(messenger, programs->pdata[i], messenger->subject, messenger->lines.length, input);
    g_queue_clear_full(&messenger->lines, g_free);
    g_clear_pointer(&messenger->subject, g_free);
    messenger->dropped = 0;
}

/* The next are told when the pause is over and every program has ended. */
static gboolean on_pause_over(gpointer data)
{
    IoMessenger *messenger = data;
    if (messenger->runs->len)
        return G_SOURCE_CONTINUE;
    if (messenger->lines.length) {
        tell_all(messenger);
        return G_SOURCE_CONTINUE;
    }
    messenger->source = 0;
    return G_SOURCE_REMOVE;
}

void io_messenger_tell(IoMessenger *messenger, guint weight, const char *subject, const char *json)
{
    if (!g_file_test(messenger->dir, G_FILE_TEST_IS_DIR))
        return;
    if (!messenger->subject || weight > messenger->weight) {
        g_free(messenger->subject);
        messenger->subject = g_strdup(subject);
        messenger->weight = weight;
    }
    g_queue_push_tail(&messenger->lines, g_strdup(json));
    if (messenger->lines.length > IO_MESSENGER_LINES_MAX) {
        g_free(g_queue_pop_head(&messenger->lines));
        messenger->dropped++;
    }
    if (messenger->source)
        return;
    messenger->source = g_timeout_add(IO_MESSENGER_PAUSE_MS / messenger->quicker, on_pause_over, messenger);
    tell_all(messenger);
}

IoMessenger *io_messenger_new(const char *dir, guint quicker)
{
    IoMessenger *messenger = g_new0(IoMessenger, 1);
    messenger->dir = g_strdup(dir);
    messenger->quicker = quicker;
    messenger->runs = g_ptr_array_new_with_free_func(run_free);
    messenger->trials = g_ptr_array_new_with_free_func(trial_free);
    return messenger;
}

void io_messenger_free(IoMessenger *messenger)
{
    if (!messenger)
        return;
    g_clear_handle_id(&messenger->source, g_source_remove);
    g_ptr_array_unref(messenger->runs);
    g_ptr_array_unref(messenger->trials);
    g_queue_clear_full(&messenger->lines, g_free);
    g_free(messenger->subject);
    g_free(messenger->dir);
    g_free(messenger);
}
