/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_load.h"

#include "agent/core/util/ha_sorted.h"

typedef struct {
    gint64 number; /* time / HA_LOAD_BUCKET_S */
    guint64 sum;
    guint32 n;
} Bucket;

typedef struct {
    char *vm;
    gint64 first_s;
    Bucket buckets[HA_LOAD_BUCKETS]; /* at number % HA_LOAD_BUCKETS */
    gint64 learnt_s;                 /* the forecast knows what was until then */
    HaForecast forecast;
    gint64 reported_ms;
    HaTrend trends[HA_RESOURCES];
} Entry;

struct HaLoad {
    GPtrArray *entries; /* Entry*, ascending vm */
};

static void entry_free(Entry *entry)
{
    g_free(entry->vm);
    g_free(entry);
}

HaLoad *ha_load_new(void)
{
    HaLoad *load = g_new0(HaLoad, 1);
    load->entries = g_ptr_array_new_with_free_func((GDestroyNotify)entry_free);
    return load;
}

void ha_load_free(HaLoad *load)
{
    if (!load)
        return;
    g_ptr_array_unref(load->entries);
    g_free(load);
}

static gboolean is_recent(const Bucket *bucket, gint64 now_ms)
{
    return bucket->n && bucket->number > now_ms / 1000 / HA_LOAD_BUCKET_S - (gint64)HA_LOAD_BUCKETS;
}

static gboolean any_recent(const Entry *entry, gint64 now_ms)
{
    for (guint i = 0; i < HA_LOAD_BUCKETS; i++)
        if (is_recent(&entry->buckets[i], now_ms))
            return TRUE;
    return FALSE;
}

void ha_load_put(HaLoad *load, const char *vm, gint64 now_ms, guint32 cpu_permille)
{
    Entry *entry = ha_sorted_find(load->entries, vm);
    gint64 now_s = now_ms / 1000, number = now_s / HA_LOAD_BUCKET_S;
    if (!entry) {
        entry = g_new0(Entry, 1);
        entry->vm = g_strdup(vm);
        entry->first_s = entry->learnt_s = now_s;
        entry->reported_ms = now_ms;
        ha_sorted_put(load->entries, entry);
    }
    if (!any_recent(entry, now_ms)) /* it was away: what lies between is not known */
        entry->learnt_s = now_s;
    Bucket *bucket = &entry->buckets[number % HA_LOAD_BUCKETS];
    if (bucket->number != number)
        *bucket = (Bucket){.number = number};
    bucket->sum += cpu_permille;
    bucket->n++;
    if (now_s - entry->learnt_s >= HA_FORECAST_STEP_S) {
        ha_forecast_put(&entry->forecast, ha_load_get(load, vm, now_ms).mean_permille / 1000.0);
        entry->learnt_s = now_s;
    }
}

double ha_load_reported(const HaReportVm *vm, HaResource resource)
{
    const guint64 bytes[HA_RESOURCES] = {
        [HA_RESOURCE_MEMORY] = vm->rss_bytes,
        [HA_RESOURCE_DISK] = vm->disk_bytes_per_s,
        [HA_RESOURCE_NET_IN] = vm->net_in_bytes_per_s,
        [HA_RESOURCE_NET_OUT] = vm->net_out_bytes_per_s,
    };
    return (double)bytes[resource] / HA_MIB;
}

void ha_load_put_report(HaLoad *load, const HaReportVm *vm, gint64 now_ms)
{
    ha_load_put(load, vm->name, now_ms, vm->cpu_permille);
    Entry *entry = ha_sorted_find(load->entries, vm->name);
    double seconds = (double)(now_ms - entry->reported_ms) / 1000;
    entry->reported_ms = now_ms;
    for (HaResource resource = HA_RESOURCE_MEMORY; resource < HA_RESOURCES; resource++)
        if (ha_load_reported(vm, resource) > 0)
            ha_trend_put(&entry->trends[resource], ha_load_reported(vm, resource), seconds);
}

const HaTrend *ha_load_trends(const HaLoad *load, const char *vm)
{
    static const HaTrend unknown[HA_RESOURCES];
    const Entry *entry = ha_sorted_find(load->entries, vm);
    return entry ? entry->trends : unknown;
}

/* The half minute under way is judged by a sample or two: it counts only while there is none that is whole. */
static gboolean counts(const Bucket *bucket, gint64 now_ms, gboolean whole)
{
    return is_recent(bucket, now_ms) && (!whole || bucket->number < now_ms / 1000 / HA_LOAD_BUCKET_S);
}

static gboolean has_whole(const Entry *entry, gint64 now_ms)
{
    for (guint i = 0; i < HA_LOAD_BUCKETS; i++)
        if (counts(&entry->buckets[i], now_ms, TRUE))
            return TRUE;
    return FALSE;
}

HaLoadFigure ha_load_get(const HaLoad *load, const char *vm, gint64 now_ms)
{
    const Entry *entry = ha_sorted_find(load->entries, vm);
    HaLoadFigure figure = {0};
    guint64 sum = 0;
    guint n = 0;
    gboolean whole = entry && has_whole(entry, now_ms);
    for (guint i = 0; entry && i < HA_LOAD_BUCKETS; i++) {
        const Bucket *bucket = &entry->buckets[i];
        if (!counts(bucket, now_ms, whole))
            continue;
        guint32 mean = (guint32)(bucket->sum / bucket->n);
        sum += mean;
        n++;
        figure.peak_permille = MAX(figure.peak_permille, mean);
    }
    if (!n)
        return (HaLoadFigure){0};
    figure.mean_permille = (guint32)(sum / n);
    figure.seconds = (guint32)CLAMP(now_ms / 1000 - entry->first_s, 1, HA_LOAD_WINDOW_S);
    return figure;
}

guint32 ha_load_counted(HaLoadFigure figure)
{
    return (guint32)((3ull * figure.mean_permille + figure.peak_permille) / 4);
}

const HaForecast *ha_load_forecast(const HaLoad *load, const char *vm)
{
    const Entry *entry = ha_sorted_find(load->entries, vm);
    return entry && entry->forecast.steps ? &entry->forecast : NULL;
}

void ha_load_trim(HaLoad *load, gint64 now_ms)
{
    for (guint i = load->entries->len; i-- > 0;) {
        if (!any_recent(load->entries->pdata[i], now_ms))
            g_ptr_array_remove_index(load->entries, i);
    }
}
