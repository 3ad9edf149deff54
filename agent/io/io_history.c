/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/io_history.h"

#include <string.h>

#include "agent/io/io_history_file.h"
#include "agent/io/io_note_json.h"

#define TOGETHER_US 100000         /* what is added within this time is written at once */
#define AGAIN_US 10000000          /* what could not be written is tried again after this */
#define FAREWELL_US 2000000        /* at the end the disk has so long */
#define READ_BYTES_MAX (12u << 20) /* of lines at once: they are to fit in one answer */
#define STUCK 256                  /* so much waits for the thread only when the disk hangs */

typedef enum { JOB_LOAD, JOB_ADD, JOB_READ, JOB_QUIT } JobKind;

typedef struct {
    JobKind kind;
    char *line;
    const IoHistoryFilter *filter;
    gpointer ask;
    GDestroyNotify ask_free;
    guint max;
    gboolean oldest;
    IoHistoryDone done;
    gpointer done_data;
} Job;

/* Main thread: handler, data, stuck. Worker: file, unsaved, trouble. Both: jobs, and what the lock guards. */
struct IoHistory {
    gatomicrefcount references;
    const IoHistoryHandler *handler; /* NULL once freed */
    gpointer data;
    GAsyncQueue *jobs;
    IoHistoryFile *file;
    GPtrArray *unsaved; /* char*: lines */
    gint64 due_us;      /* when they are written */
    guint dropped;
    char *trouble;  /* nullable: why the last write failed */
    gboolean stuck; /* the main thread's: said that the disk hangs */
    GMutex lock;
    GCond ended;
    gboolean over;
};

static void unref(IoHistory *history)
{
    if (!g_atomic_ref_count_dec(&history->references))
        return;
    g_async_queue_unref(history->jobs);
    io_history_file_free(history->file);
    g_ptr_array_unref(history->unsaved);
    g_free(history->trouble);
    g_mutex_clear(&history->lock);
    g_cond_clear(&history->ended);
    g_free(history);
}

/* ---- back to the main thread ---- */

typedef struct {
    IoHistory *history;
    char *text;       /* told */
    HaHistory *known; /* loaded */
    GPtrArray *notes; /* loaded, done */
    IoHistoryDone done;
    gpointer done_data;
} News;

static gboolean on_news(gpointer data)
{
    News *news = data;
    IoHistory *history = news->history;
    if (history->handler && news->text)
        history->handler->told(news->text, history->data);
    else if (history->handler && news->known)
        history->handler->loaded(g_steal_pointer(&news->known), g_steal_pointer(&news->notes), history->data);
    else if (history->handler && news->done)
        news->done(g_steal_pointer(&news->notes), news->done_data);
    g_free(news->text);
    ha_history_free(news->known);
    g_clear_pointer(&news->notes, g_ptr_array_unref);
    unref(history);
    g_free(news);
    return G_SOURCE_REMOVE;
}

static void post(IoHistory *history, News news)
{
    g_atomic_ref_count_inc(&history->references);
    news.history = history;
    g_idle_add_full(G_PRIORITY_DEFAULT, on_news, g_memdup2(&news, sizeof news), NULL);
}

static void tell_all(IoHistory *history, GPtrArray *told)
{
    for (guint i = 0; i < told->len; i++)
        post(history, (News){.text = g_strdup(told->pdata[i])});
}

/* ---- writing ---- */

static void say_trouble(IoHistory *history, const GError *error)
{
    if (g_strcmp0(history->trouble, error ? error->message : NULL) == 0)
        return;
    char *text = error ? g_strdup_printf("new events are kept in memory only: %s", error->message)
                 : history->dropped
                     ? g_strdup_printf("events are being written to disk again; events lost: %u", history->dropped)
                     : g_strdup("events are being written to disk again, and none were lost");
    post(history, (News){.text = text});
    g_free(history->trouble);
    history->trouble = g_strdup(error ? error->message : NULL);
    history->dropped = error ? history->dropped : 0;
}

static void save(IoHistory *history)
{
    g_autoptr(GString) text = g_string_new(NULL);
    g_autoptr(GError) error = NULL;
    for (guint i = 0; i < history->unsaved->len; i++)
        g_string_append(text, history->unsaved->pdata[i]);
    if (!text->len)
        return;
    if (io_history_file_add(history->file, text->str, text->len, &error))
        g_ptr_array_set_size(history->unsaved, 0);
    else
        history->due_us = g_get_monotonic_time() + AGAIN_US;
    say_trouble(history, error);
}

static void take_line(IoHistory *history, char *line)
{
    if (!history->unsaved->len)
        history->due_us = g_get_monotonic_time() + TOGETHER_US;
    if (history->unsaved->len == IO_HISTORY_UNSAVED_MAX) {
        g_ptr_array_remove_index(history->unsaved, 0);
        history->dropped++;
    }
    g_ptr_array_add(history->unsaved, line);
}

/* ---- reading ---- */

static gint by_time(gconstpointer a, gconstpointer b)
{
    const IoHistoryLine *x = a, *y = b;
    return ha_history_compare(x->time_s, x->id, y->time_s, y->id);
}

static gboolean same(const IoHistoryLine *a, const IoHistoryLine *b)
{
    return a->id == b->id && a->time_s == b->time_s;
}

/* All that there is, sorted, each once. The lines lie in @texts, which gets what is not on the disk yet too. */
static GArray *lines_of(const IoHistory *history, GPtrArray *texts)
{
    GArray *lines = g_array_new(FALSE, FALSE, sizeof(IoHistoryLine));
    for (guint i = 0; i < history->unsaved->len; i++)
        g_ptr_array_add(texts, g_bytes_new(history->unsaved->pdata[i], strlen(history->unsaved->pdata[i])));
    for (guint i = 0; i < texts->len; i++) {
        gsize len = 0;
        const char *text = g_bytes_get_data(texts->pdata[i], &len);
        io_history_file_lines(text, len, lines);
    }
    g_array_sort(lines, by_time);
    guint kept = 0;
    for (guint i = 0; i < lines->len; i++) {
        const IoHistoryLine line = g_array_index(lines, IoHistoryLine, i);
        if (!kept || !same(&g_array_index(lines, IoHistoryLine, kept - 1), &line))
            g_array_index(lines, IoHistoryLine, kept++) = line;
    }
    g_array_set_size(lines, kept);
    return lines;
}

static gint reversed(gconstpointer a, gconstpointer b)
{
    const HaNote *x = *(HaNote *const *)a, *y = *(HaNote *const *)b;
    return ha_history_compare(x->time_s, x->id, y->time_s, y->id);
}

static GPtrArray *notes_of(const GArray *lines, const Job *job)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    gsize bytes = 0;
    for (guint i = 0; i < lines->len && notes->len < job->max && bytes < READ_BYTES_MAX; i++) {
        const IoHistoryLine *line = &g_array_index(lines, IoHistoryLine, job->oldest ? i : lines->len - 1 - i);
        if (job->filter && job->filter->head && !job->filter->head(line->id, line->time_s, job->ask))
            continue;
        HaNote *note = io_note_json_read(line->line, line->len);
        if (note && (!job->filter || !job->filter->note || job->filter->note(note, job->ask)))
            g_ptr_array_add(notes, note), bytes += line->len;
        else
            ha_note_free(note);
    }
    g_ptr_array_sort(notes, reversed);
    return notes;
}

static void read_for(IoHistory *history, const Job *job)
{
    g_autoptr(GPtrArray) texts = io_history_file_read(history->file, NULL);
    g_autoptr(GArray) lines = lines_of(history, texts);
    post(history, (News){.notes = notes_of(lines, job), .done = job->done, .done_data = job->done_data});
    if (job->ask_free)
        job->ask_free(job->ask);
}

static void load(IoHistory *history)
{
    g_autoptr(GPtrArray) told = g_ptr_array_new_with_free_func(g_free);
    io_history_file_mend(history->file, told);
    g_autoptr(GPtrArray) texts = io_history_file_read(history->file, told);
    gboolean cut = io_history_file_cut(history->file);
    g_autoptr(GArray) lines = lines_of(history, texts);
    HaHistory *known = ha_history_new();
    if (lines->len) { /* a clock that is years ahead must not make everything old, nor all that is said from now on */
        gint64 newest_s = g_array_index(lines, IoHistoryLine, lines->len - 1).time_s;
        ha_history_forget(known, MIN(newest_s, g_get_real_time() / G_USEC_PER_SEC) - IO_HISTORY_AGE_S);
    }
    if (cut && lines->len)
        ha_history_forget(known, g_array_index(lines, IoHistoryLine, 0).time_s);
    for (guint i = 0; i < lines->len; i++)
        ha_history_add(known, g_array_index(lines, IoHistoryLine, i).id, g_array_index(lines, IoHistoryLine, i).time_s);
    const Job newest = {.max = HA_EVENTS_KEPT};
    tell_all(history, told);
    post(history, (News){.known = known, .notes = notes_of(lines, &newest)});
}

/* ---- the thread ---- */

static gboolean do_job(IoHistory *history, Job *job)
{
    JobKind kind = job->kind;
    switch (kind) {
    case JOB_LOAD:
        load(history);
        break;
    case JOB_ADD:
        take_line(history, job->line);
        break;
    case JOB_READ:
        read_for(history, job);
        break;
    case JOB_QUIT:
        save(history);
        break;
    }
    g_free(job);
    return kind != JOB_QUIT;
}

static gpointer thread_main(gpointer data)
{
    IoHistory *history = data;
    for (gboolean more = TRUE; more;) {
        gint64 wait_us = history->due_us - g_get_monotonic_time();
        Job *job = NULL;
        if (!history->unsaved->len)
            job = g_async_queue_pop(history->jobs);
        else if (wait_us > 0)
            job = g_async_queue_timeout_pop(history->jobs, (guint64)wait_us);
        else
            save(history);
        if (job)
            more = do_job(history, job);
    }
    g_mutex_lock(&history->lock);
    history->over = TRUE;
    g_cond_signal(&history->ended);
    g_mutex_unlock(&history->lock);
    unref(history);
    return NULL;
}

/* ---- the main thread's side ---- */

static void ask(IoHistory *history, Job job)
{
    g_async_queue_push(history->jobs, g_memdup2(&job, sizeof job));
}

IoHistory *io_history_new(const char *dir, guint64 bytes_max, const IoHistoryHandler *handler, gpointer data)
{
    IoHistory *history = g_new0(IoHistory, 1);
    g_atomic_ref_count_init(&history->references);
    history->handler = handler;
    history->data = data;
    history->jobs = g_async_queue_new();
    history->file = io_history_file_new(dir, bytes_max, IO_HISTORY_AGE_S);
    history->unsaved = g_ptr_array_new_with_free_func(g_free);
    g_mutex_init(&history->lock);
    g_cond_init(&history->ended);
    ask(history, (Job){.kind = JOB_LOAD});
    g_atomic_ref_count_inc(&history->references);
    g_autoptr(GError) error = NULL;
    GThread *thread = g_thread_try_new("history", thread_main, history, &error);
    if (thread) {
        g_thread_unref(thread);
        return history;
    }
    post(history, (News){.text = g_strdup_printf("events will not be saved to disk: %s", error->message)});
    history->over = TRUE;
    unref(history);
    return history;
}

void io_history_free(IoHistory *history)
{
    if (!history)
        return;
    history->handler = NULL;
    ask(history, (Job){.kind = JOB_QUIT});
    gint64 until_us = g_get_monotonic_time() + FAREWELL_US;
    g_mutex_lock(&history->lock);
    while (!history->over && g_cond_wait_until(&history->ended, &history->lock, until_us))
        continue;
    g_mutex_unlock(&history->lock);
    unref(history);
}

static gboolean is_stuck(IoHistory *history)
{
    gboolean stuck = g_async_queue_length(history->jobs) > STUCK;
    if (stuck && !history->stuck)
        post(history,
            (News){.text = g_strdup(
                       "the disk that holds the event history is not responding; new events are queued in memory")});
    history->stuck = stuck;
    return g_async_queue_length(history->jobs) > (gint)IO_HISTORY_UNSAVED_MAX;
}

void io_history_add(IoHistory *history, const HaNote *note)
{
    if (is_stuck(history))
        return;
    g_autofree char *json = io_note_json_short(note);
    ask(history, (Job){.kind = JOB_ADD, .line = g_strconcat(json, "\n", NULL)});
}

void io_history_read(IoHistory *history, const IoHistoryFilter *filter, gpointer asked, GDestroyNotify ask_free,
    guint max, gboolean oldest, IoHistoryDone done, gpointer data)
{
    ask(history, (Job){.kind = JOB_READ,
                     .filter = filter,
                     .ask = asked,
                     .ask_free = ask_free,
                     .max = max,
                     .oldest = oldest,
                     .done = done,
                     .done_data = data});
}
