/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/model/qemu_model.h"

#include "agent/migrate/mig_options.h"

#include <math.h>

#define STEP_MS 50.0 /* QEMU sends for so long before it looks at the rest again */
#define TIMER_MS 5000.0
#define PERIOD_MS 1000.0 /* the least over which it compares writing with sending */
#define THROTTLE_MAX 99.0
#define PAGE_BYTES 4096.0
#define HEADER_BYTES 8.0
#define EMPTY_PAGE_BYTES 9.0
#define EMPTY_BYTES_PER_MS 4e6 /* one core finds pages empty */

typedef struct {
    const QemuModelCase *setting;
    gboolean throttles;
    double now_ms, limit_ms;
    double marked[QEMU_MODEL_PARTS], marked_bytes, empty_bytes; /* to be sent */
    guint cursor;
    double sent_bytes, written_bytes; /* the latter since the last sync */
    guint syncs, syncs_at_tick, busy_periods;
    double tick_ms;
    double period_ms, period_sent_bytes, period_marked_bytes;
    double throttle_percent;
    gboolean over;
    double downtime_ms;
} Model;

static double pages_per_ms(const Model *model) /* in bytes */
{
    return model->setting->link_bytes_per_s / 1000 * PAGE_BYTES / (PAGE_BYTES + HEADER_BYTES);
}

static double left_bytes(const Model *model)
{
    return model->marked_bytes + model->empty_bytes;
}

static void end_period(Model *model)
{
    gboolean busy = model->period_marked_bytes > (model->sent_bytes - model->period_sent_bytes) / 2;

    if (model->throttles && busy && ++model->busy_periods == 2) {
        double next =
            model->throttle_percent > 0 ? model->throttle_percent + MIG_THROTTLE_MORE_PERCENT : MIG_THROTTLE_PERCENT;

        model->throttle_percent = fmin(next, THROTTLE_MAX);
        model->busy_periods = 0;
    }
    model->period_ms = model->now_ms;
    model->period_sent_bytes = model->sent_bytes;
    model->period_marked_bytes = 0;
}

static void sync_marks(Model *model)
{
    double hot = model->setting->hot_bytes / QEMU_MODEL_PARTS;
    double touched = -expm1(-model->written_bytes / model->setting->hot_bytes);

    model->marked_bytes = 0;
    for (guint i = 0; i < QEMU_MODEL_PARTS; i++) {
        double anew = model->marked[i] < hot ? (hot - model->marked[i]) * touched : 0;

        model->marked[i] += anew;
        model->marked_bytes += model->marked[i];
        model->period_marked_bytes += anew;
    }
    model->written_bytes = 0;
    model->syncs++;
    if (model->now_ms > model->period_ms + PERIOD_MS)
        end_period(model);
}

/* Returns: the time that was used, at most @ms. */
static double send_marked(Model *model, double ms)
{
    double speed = pages_per_ms(model), room = ms * speed;

    for (guint looked = 0; room > 0 && looked < QEMU_MODEL_PARTS; looked++) {
        double part = fmin(room, model->marked[model->cursor]);

        model->marked[model->cursor] -= part;
        room -= part;
        if (room > 0)
            model->cursor = (model->cursor + 1) % QEMU_MODEL_PARTS;
    }
    double used_ms = ms - room / speed;

    model->marked_bytes = room > 0 ? 0 : fmax(model->marked_bytes - ms * speed, 0);
    model->sent_bytes += used_ms * model->setting->link_bytes_per_s / 1000;
    return used_ms;
}

static double send_empty(Model *model, double ms)
{
    double speed = fmin(EMPTY_BYTES_PER_MS, model->setting->link_bytes_per_s / 1000 * PAGE_BYTES / EMPTY_PAGE_BYTES);
    double part = fmin(model->empty_bytes, ms * speed);

    model->empty_bytes -= part;
    model->sent_bytes += part / PAGE_BYTES * EMPTY_PAGE_BYTES;
    return part / speed;
}

/* The empty pages lie below the others. */
static void send_for(Model *model, double ms)
{
    double used_ms = model->empty_bytes > 0 ? send_empty(model, ms) : 0;

    if (used_ms < ms)
        used_ms += send_marked(model, ms - used_ms);
    used_ms = fmax(used_ms, 1);
    model->now_ms += used_ms;
    model->written_bytes += model->setting->written_bytes_per_s / 1000 * used_ms * (1 - model->throttle_percent / 100);
}

static void send_rest(Model *model)
{
    double before_ms = model->now_ms;

    model->now_ms += send_empty(model, G_MAXINT);
    model->now_ms += send_marked(model, G_MAXINT);
    model->downtime_ms = model->now_ms - before_ms;
    model->over = TRUE;
}

static void tick(Model *model)
{
    if (model->syncs > 1 && model->syncs == model->syncs_at_tick)
        sync_marks(model);
    model->syncs_at_tick = model->syncs;
    model->tick_ms += TIMER_MS;
}

static void step(Model *model, double until_ms)
{
    double fits_bytes = model->limit_ms * model->setting->link_bytes_per_s / 1000;
    double far_ms = (model->marked_bytes - fits_bytes) / pages_per_ms(model);

    /* Far from the end of a pass nothing happens between two steps. */
    send_for(model, fmax(STEP_MS, fmin(floor(far_ms / STEP_MS) * STEP_MS, until_ms - model->now_ms)));
    if (model->throttles && model->setting->has_timer && model->now_ms >= model->tick_ms)
        tick(model);
    if (left_bytes(model) >= fits_bytes)
        return;
    sync_marks(model);
    if (left_bytes(model) >= fits_bytes)
        return;
    sync_marks(model); /* once more, when the guest has stopped */
    send_rest(model);
}

/* ---- QemuOps ---- */

static void begin(gpointer data, gboolean throttles)
{
    Model *model = data;

    model->throttles = throttles;
}

static gboolean sample(gpointer data, guint64 at_ms, MigSample *ret_sample)
{
    Model *model = data;

    while (!model->over && model->now_ms < (double)at_ms)
        step(model, (double)at_ms);
    *ret_sample = (MigSample){
        .total_bytes = (guint64)model->setting->total_bytes,
        .remaining_bytes = (guint64)left_bytes(model),
        .processed_bytes = (guint64)model->sent_bytes,
        .bandwidth_bytes_per_s = (guint64)model->setting->link_bytes_per_s,
        .downtime_ms = (guint64)model->downtime_ms,
        .elapsed_ms = (guint64)model->now_ms,
        .iteration = model->syncs,
    };
    return !model->over;
}

static void permit(gpointer data, guint downtime_ms)
{
    Model *model = data;

    model->limit_ms = downtime_ms;
}

static gboolean start_postcopy(gpointer data)
{
    Model *model = data;

    if (!model->setting->has_postcopy)
        return FALSE;
    sync_marks(model);
    send_rest(model);
    model->downtime_ms = 0;
    return TRUE;
}

QemuOutcome qemu_model_run(const QemuModelCase *setting, const char *policy)
{
    static const QemuOps ops = {begin, sample, permit, start_postcopy};
    Model model = {
        .setting = setting,
        .marked_bytes = setting->used_bytes,
        .empty_bytes = setting->total_bytes - setting->used_bytes,
        .syncs = 1,
        .tick_ms = TIMER_MS,
    };

    g_assert(setting->hot_bytes > 0 && setting->hot_bytes <= setting->used_bytes);
    for (guint i = 0; i < QEMU_MODEL_PARTS; i++)
        model.marked[i] = setting->used_bytes / QEMU_MODEL_PARTS;
    return qemu_trial_run(&ops, &model, policy);
}
