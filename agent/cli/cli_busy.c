/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/cli_busy.h"

#include <stdio.h>

struct CliBusy {
    char *title;
    gint64 until_us; /* 0: not known */
    GThread *thread;
    GMutex mutex; /* guards what follows */
    GCond changed;
    char *what, *told; /* nullable */
    gint64 say_us;     /* not before */
    gint64 mute_us;    /* since it is waited for */
    gboolean over;
};

char *cli_busy_line(const char *title, const char *what, gint64 left_s)
{
    if (left_s <= 0)
        return g_strdup_printf("%s: waiting for %s", title, what);
    return g_strdup_printf("%s: waiting for %s, for up to %" G_GINT64_FORMAT " s", title, what, left_s);
}

gboolean cli_busy_is_news(const char *line)
{
    static GMutex mutex;
    static char *last;
    g_autoptr(GMutexLocker) locker G_GNUC_UNUSED = g_mutex_locker_new(&mutex);

    if (g_strcmp0(last, line) == 0)
        return FALSE;
    g_free(last);
    last = g_strdup(line);
    return TRUE;
}

static void say(CliBusy *busy)
{
    gint64 left_us = busy->until_us ? busy->until_us - g_get_monotonic_time() : 0;
    g_autofree char *line = cli_busy_line(busy->title, busy->what, (left_us + G_USEC_PER_SEC / 2) / G_USEC_PER_SEC);
    fflush(stdout); /* what was done so far comes first */
    if (cli_busy_is_news(line))
        fprintf(stderr, "%s\n", line);
    g_free(busy->told);
    busy->told = g_strdup(busy->what);
    busy->say_us = g_get_monotonic_time() + CLI_BUSY_MUTE_MS * 1000;
}

static gpointer speak(gpointer data)
{
    CliBusy *busy = data;
    g_mutex_lock(&busy->mutex);
    while (!busy->over) {
        gboolean news = busy->what && g_strcmp0(busy->what, busy->told) != 0;
        if (!news)
            g_cond_wait(&busy->changed, &busy->mutex);
        else if (!g_cond_wait_until(&busy->changed, &busy->mutex, busy->say_us) && !busy->over && busy->what)
            say(busy);
    }
    g_mutex_unlock(&busy->mutex);
    return NULL;
}

CliBusy *cli_busy_new(const char *title, gint64 at_most_s)
{
    CliBusy *busy = g_new0(CliBusy, 1);
    busy->title = g_strdup(title);
    busy->mute_us = CLI_BUSY_MUTE_MS * 1000;
    busy->until_us = at_most_s > 0 ? g_get_monotonic_time() + at_most_s * G_USEC_PER_SEC : 0;
    g_mutex_init(&busy->mutex);
    g_cond_init(&busy->changed);
    busy->thread = g_thread_new("busy", speak, busy);
    return busy;
}

void cli_busy_free(CliBusy *busy)
{
    if (!busy)
        return;
    g_mutex_lock(&busy->mutex);
    busy->over = TRUE;
    g_cond_signal(&busy->changed);
    g_mutex_unlock(&busy->mutex);
    g_thread_join(busy->thread);
    g_mutex_clear(&busy->mutex);
    g_cond_clear(&busy->changed);
    g_free(busy->title);
    g_free(busy->what);
    g_free(busy->told);
    g_free(busy);
}

void cli_busy_with(CliBusy *busy, const char *what)
{
    g_mutex_lock(&busy->mutex);
    if (g_strcmp0(busy->what, what) != 0) {
        if (!busy->what || !what || !busy->told)
            busy->say_us = MAX(busy->say_us, g_get_monotonic_time() + busy->mute_us);
        g_free(busy->what);
        busy->what = g_strdup(what);
        g_cond_signal(&busy->changed);
    }
    g_mutex_unlock(&busy->mutex);
}

void cli_busy_soon(CliBusy *busy)
{
    g_mutex_lock(&busy->mutex);
    busy->mute_us = busy->say_us = 0;
    g_cond_signal(&busy->changed);
    g_mutex_unlock(&busy->mutex);
}
