/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_usage - the load of all hosts over the last day. Each hactld keeps what it has heard, also over a restart. */
#include "agent/base/io_task.h"
#include "agent/core/history/ha_usage.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/daemon/hd_pending.h"

#define SAMPLE_MS 10000
#define SAVE_MS 900000
#define WRITE_MS 60000U

struct HdUsage {
    HaUsage *usage;
    gint64 sample_ms, save_ms;
    IoTask *task; /* nullable */
};

static gint64 now_s(const HdDaemon *daemon)
{
    return hd_agreed_s(daemon, hd_now_s());
}

/* Returns: (transfer full) why it failed; NULL if it did not. */
static gpointer write_file(gpointer text)
{
    g_autoptr(GError) error = NULL;
    return st_file_write(ST_USAGE, text, &error) ? NULL : g_strdup(error->message);
}

static void report_failure(char *failure)
{
    if (failure)
        g_warning("cannot save the history of the hosts' load: %s", failure);
    g_free(failure);
}

static void on_written(gpointer failure, gpointer data)
{
    ((struct HdUsage *)data)->task = NULL;
    report_failure(failure);
}

static void on_overdue(gpointer data)
{
    report_failure(g_strdup("the disk does not respond"));
}

static void on_returned(gpointer data)
{
    ((struct HdUsage *)data)->task = NULL;
}

static void save(HdDaemon *daemon)
{
    static const IoTaskHandler handler = {on_written, on_overdue, on_returned};
    struct HdUsage *own = daemon->own.usage;
    g_autoptr(GError) error = NULL;
    ha_usage_trim(own->usage, now_s(daemon));
    own->task = io_task_run("usage", write_file, ha_usage_format(own->usage, now_s(daemon)), g_free, g_free, WRITE_MS,
        &handler, own, &error);
    if (!own->task)
        report_failure(g_strdup(error->message));
}

static void start(HdDaemon *daemon)
{
    g_autofree char *text = st_file_read(ST_USAGE);
    daemon->own.usage->usage = ha_usage_new(text);
    hd_is_due(&daemon->own.usage->save_ms, SAVE_MS);
}

static void stop(HdDaemon *daemon)
{
    struct HdUsage *own = daemon->own.usage;
    g_autofree char *text = own->task ? NULL : ha_usage_format(own->usage, hd_now_s());
    if (text && *text)
        report_failure(write_file(text));
    io_task_drop(own->task);
    ha_usage_free(own->usage);
}

static void tick(HdDaemon *daemon)
{
    struct HdUsage *own = daemon->own.usage;
    const HaView *view = ha_core_view(daemon->core);
    if (!view->config || !hd_is_due(&own->sample_ms, SAMPLE_MS))
        return;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report)
            ha_usage_put(own->usage, report, now_s(daemon));
    }
    if (!own->task && hd_is_due(&own->save_ms, SAVE_MS))
        save(daemon);
}

static void call_usage(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    g_autoptr(GArray) samples = ha_usage_get(daemon->own.usage->usage, call->node, now_s(daemon));
    hd_send_last(client, wire_usage_build(samples, now_s(daemon)));
}

const HdPart hd_part_usage = {
    .size = sizeof(struct HdUsage),
    .start = start,
    .stop = stop,
    .tick = tick,
    .calls = {{HACTL__CALL_KIND__CALL_USAGE, call_usage}},
};
