/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_progress.h"

#include "agent/core/util/ha_types.h"
#include "agent/state/st_file.h"

#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define TOOK_MAX 1200U

void ra_progress_open(RaProgress *progress, const char *run_dir, const char *vm)
{
    *progress = (RaProgress){
        .fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0),
        .path = st_file_below(run_dir, ST_PROGRESS_SOCKET),
        .vm = vm,
    };
}

void ra_progress_close(RaProgress *progress)
{
    if (progress->fd >= 0)
        close(progress->fd);
    g_free(progress->path);
    g_free(progress->failure);
}

static void keep_failure(RaProgress *progress, const char *reason)
{
    g_free(progress->failure);
    progress->failure = g_strdup(reason);
}

/* What the engine does so that it ends (mig_policy.h); nothing but passes over the memory says itself. */
static char *step_of(const MigSample *sample)
{
    if (sample->step == MIG_STEP_MEMORY)
        return g_strdup("");
    if (sample->step != MIG_STEP_PAUSE && sample->step != MIG_STEP_LONGEST)
        return g_strdup_printf(" step=\"%s\"", mig_step_word(sample->step));
    return g_strdup_printf(" step=\"%s, %u ms\"", mig_step_word(sample->step), sample->permitted_ms);
}

char *ra_progress_line(const char *vm, const char *phase, const MigSample *sample, const char *reason)
{
    g_autofree char *escaped = reason ? g_strescape(reason, NULL) : NULL;
    g_autofree char *name = g_strescape(vm, NULL);
    g_autofree char *step = step_of(sample);
    const char *quote = ha_name_check(vm) ? "" : "\"";

    return g_strdup_printf("vm=%s%s%s phase=%s total=%" G_GUINT64_FORMAT " remaining=%" G_GUINT64_FORMAT
                           " processed=%" G_GUINT64_FORMAT " dirty_bps=%" G_GUINT64_FORMAT
                           " bandwidth_bps=%" G_GUINT64_FORMAT " downtime_ms=%" G_GUINT64_FORMAT
                           " iteration=%u elapsed_ms=%" G_GUINT64_FORMAT "%s%s%s%s\n",
        quote, name, quote, phase, sample->total_bytes, sample->remaining_bytes, sample->processed_bytes, sample->dirty_bytes_per_s,
        sample->bandwidth_bytes_per_s, sample->downtime_ms, sample->iteration, sample->elapsed_ms,
        step, escaped ? " reason=\"" : "", escaped ? escaped : "", escaped ? "\"" : "");
}

static void add_number(GString *line, const char *key, guint64 number)
{
    if (number)
        g_string_append_printf(line, " %s=%" G_GUINT64_FORMAT, key, number);
}

static void add_text(GString *line, const char *key, const char *text)
{
    g_autofree char *escaped = text ? g_strescape(text, NULL) : NULL;

    if (escaped)
        g_string_append_printf(line, " %s=\"%s\"", key, escaped);
}

char *ra_progress_took(const HaTransfer *transfer)
{
    GString *line = g_string_new(NULL);

    add_text(line, "to", transfer->to);
    add_number(line, "pause_ms", transfer->pause_ms);
    add_number(line, "took_ms", transfer->took_ms);
    add_number(line, "setup_ms", transfer->setup_ms);
    add_number(line, "passes", transfer->passes);
    add_number(line, "sent", transfer->sent_bytes);
    add_number(line, "memory", transfer->memory_bytes);
    add_number(line, "used", transfer->used_bytes);
    add_number(line, "rate_bps", transfer->bandwidth_bytes_per_s);
    add_number(line, "forecast_low_ms", transfer->forecast_low_ms);
    add_number(line, "forecast_high_ms", transfer->forecast_high_ms);
    add_number(line, "seen", transfer->seen);
    add_text(line, "path", transfer->path);
    add_text(line, "transport", transfer->transport);
    add_text(line, "amiss", transfer->amiss);
    gsize before = line->len;
    add_text(line, "old_images", transfer->old_images);
    if (line->len > TOOK_MAX) { /* hactld would drop the whole line; Pacemaker's log has the names */
        g_string_truncate(line, before);
        add_text(line, "old_images", transfer->old_images ? "NAME.moved-DATE" : NULL);
    }
    return g_string_free(line, FALSE);
}

/* Connected anew each time: hactld may be restarted, or start, while the migration runs. */
static void send_line(RaProgress *progress, const char *line)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};

    if (progress->fd < 0 ||
        g_strlcpy(address.sun_path, progress->path, sizeof address.sun_path) >= sizeof address.sun_path)
        return;
    (void)!sendto(progress->fd, line, strlen(line), MSG_NOSIGNAL, (struct sockaddr *)&address, sizeof address);
}

void ra_progress_send(RaProgress *progress, const char *phase, const MigSample *sample, const char *reason)
{
    g_autofree char *line = ra_progress_line(progress->vm, phase, sample, reason);

    keep_failure(progress, reason);
    send_line(progress, line);
}

void ra_progress_end(RaProgress *progress, const MigSample *sample, const HaTransfer *transfer, const char *reason)
{
    g_autofree char *line = ra_progress_line(progress->vm, reason ? "failed" : "done", sample, reason);
    g_autofree char *took = transfer ? ra_progress_took(transfer) : g_strdup("");
    g_autofree char *whole = g_strdup_printf("%.*s%s\n", (int)strlen(line) - 1, line, took); /* without its line end */

    keep_failure(progress, reason);
    send_line(progress, whole);
}

void ra_progress_sample(RaProgress *progress, const MigSample *sample, gint64 now_us)
{
    gboolean stepped = sample->step != progress->step;

    if (sample->processed_bytes && !progress->prepared_ms)
        progress->prepared_ms = (guint32)((now_us - progress->begun_us) / 1000);
    if (stepped && sample->step >= MIG_STEP_PAUSE) /* what is done to a guest is in Pacemaker's log, too */
        g_printerr("%s: migration pass %u: %s, %u ms of downtime allowed\n", progress->vm, sample->iteration, mig_step_word(sample->step),
            sample->permitted_ms);
    if (!stepped && progress->told_us && now_us - progress->told_us < G_USEC_PER_SEC / 2)
        return;
    progress->step = sample->step;
    progress->told_us = now_us;
    ra_progress_send(progress, "running", sample, NULL);
}
