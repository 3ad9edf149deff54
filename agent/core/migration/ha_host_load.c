/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_host_load.h"

#include "agent/core/migration/ha_bottleneck.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

#define LASTING_MS 120000
#define GRACE_MS 30000  /* the longest break after which a resource still counts as exhausted */
#define SAMPLE_MS 20000 /* rates and resident sizes are this old at most */
#define REMEMBER_MS (6 * G_GINT64_CONSTANT(3600000))
#define LEVEL_MS 30000
#define SLOW_KEPT_MS 60000
#define MARGIN_PARTS 16.0
#define MARGIN_MIB 2048.0
#define STALL_PERMILLE 50U
#define TIGHT_PARTS 10U /* with more than a tenth available, stalls come from a control group's own limit */

const HaHostLoad *ha_host_load_get(const HaView *view, const char *node)
{
    return ha_sorted_find(view->host_loads, node);
}

gboolean ha_host_load_exhausted(const HaHostLoad *host, HaResource resource)
{
    return host->full_ms[resource] >= LASTING_MS;
}

double ha_host_load_margin_mib(const HaReport *report)
{
    return MIN((double)report->mem_total_bytes / HA_MIB / MARGIN_PARTS, MARGIN_MIB);
}

gboolean ha_host_load_settled(const HaHostLoad *host)
{
    return host->reported_ms - host->changed_ms >= LASTING_MS;
}

gboolean ha_host_load_waits_for_server(const HaHostLoad *host)
{
    return host->server_slow_ms >= LASTING_MS;
}

/* An overloaded server would leave it far less. */
gboolean ha_host_load_fills_path(const HaHostLoad *host)
{
    return host->disk_limit.value > 0 && host->disk.recent >= host->disk_limit.value / 2;
}

static void count_full(gint64 *full_ms, gboolean full, gint64 passed_ms)
{
    *full_ms += full ? MIN(passed_ms, SAMPLE_MS) : -passed_ms;
    *full_ms = CLAMP(*full_ms, 0, LASTING_MS + GRACE_MS);
}

/* @card: nullable; only the VMs on it. */
static double sum_of(const HaView *view, const HaReport *report, HaResource resource, const HaReportCard *card)
{
    double sum = 0;
    for (guint i = 0; i < report->vms->len; i++)
        if (!card || ha_bottleneck_on_uplink(view, report->vms->pdata[i], card))
            sum += ha_load_reported(report->vms->pdata[i], resource);
    return sum;
}

/* An average would show only a part of a sudden shortage at first, and too small a VM would be moved for it. */
static void put_level(HaLevel *level, double value, gint64 now_ms)
{
    if (!level->since_ms || now_ms - level->since_ms >= LEVEL_MS)
        *level = (HaLevel){level->since_ms ? level->recent : value, value, now_ms};
    level->recent = MIN(level->recent, value);
    level->lasting = MIN(level->lasting, value);
}

/* On a host that swaps, libvirt often does not respond in time. Its VMs then count as they were last reported. */
static void learn_memory(const HaView *view, HaHostLoad *host, const HaReport *report, gint64 passed_ms)
{
    double used = ((double)report->mem_total_bytes - (double)report->mem_available_bytes) / HA_MIB;
    gboolean tight = report->mem_available_bytes < report->mem_total_bytes / TIGHT_PARTS;
    if (report->libvirt == HA_LIBVIRT_OK)
        host->vms_mib = sum_of(view, report, HA_RESOURCE_MEMORY, NULL);
    put_level(&host->other_mib, used - host->vms_mib, view->now_ms);
    ha_trend_put(&host->stall, report->psi_memory_permille / 1000.0, (double)passed_ms / 1000);
    count_full(&host->full_ms[HA_RESOURCE_MEMORY], tight && report->psi_memory_permille >= STALL_PERMILLE, passed_ms);
}

static void learn_uplink(const HaView *view, HaHostLoad *host, const HaReport *report, gint64 passed_ms)
{
    const HaReportCard *card = ha_bottleneck_uplink(report);
    for (HaResource way = HA_RESOURCE_NET_IN; card && way <= HA_RESOURCE_NET_OUT; way++) {
        double bytes = (double)(way == HA_RESOURCE_NET_IN ? card->in_bytes_per_s : card->out_bytes_per_s);
        ha_trend_put(&host->other[way], bytes / HA_MIB - sum_of(view, report, way, card), (double)passed_ms / 1000);
        count_full(&host->full_ms[way], bytes >= HA_BOTTLENECK_FULL * (double)card->speed_bytes_per_s, passed_ms);
    }
}

static void learn_disk(const HaView *view, HaHostLoad *host, const HaReport *report, gint64 passed_ms)
{
    HaBottleneck bottleneck = ha_bottleneck_disk(view, report, NULL);
    ha_trend_put(&host->disk, sum_of(view, report, HA_RESOURCE_DISK, NULL), (double)passed_ms / 1000);
    count_full(&host->full_ms[HA_RESOURCE_DISK], bottleneck == HA_BOTTLENECK_PATH, passed_ms);
    host->server_slow = bottleneck == HA_BOTTLENECK_SERVER;
    count_full(&host->server_slow_ms, host->server_slow, passed_ms);
    HaSeenRate now = {host->disk.recent, view->now_ms};
    if (now.value >= host->disk_peak.value || now.seen_ms - host->disk_peak.seen_ms > REMEMBER_MS)
        host->disk_peak = now;
    if (!ha_host_load_settled(host))
        return;
    if (bottleneck == HA_BOTTLENECK_PATH && ha_host_load_exhausted(host, HA_RESOURCE_DISK))
        host->disk_limit = now;
    else if (host->server_slow && ha_host_load_fills_path(host))
        host->disk_limit.seen_ms = now.seen_ms;
    else if (now.seen_ms - host->disk_limit.seen_ms > REMEMBER_MS ||
             (bottleneck == HA_BOTTLENECK_NONE && now.value > host->disk_limit.value))
        host->disk_limit.value = 0;
}

static void learn_slow_pool(const HaView *view, HaHostLoad *host, const char *key)
{
    const HaSlowPool now = {g_str_hash(key), ha_bottleneck_slow_for_all(view, key), view->now_ms};
    HaSlowPool *slot = host->slow_pools;
    for (guint i = 0; i < G_N_ELEMENTS(host->slow_pools) && slot->key_hash != now.key_hash; i++)
        if (host->slow_pools[i].key_hash == now.key_hash || host->slow_pools[i].seen_ms < slot->seen_ms)
            slot = &host->slow_pools[i];
    if (now.delay_ms)
        *slot = now;
}

guint ha_host_load_slow_for_all(const HaView *view, const char *key)
{
    const HaHostLoad *host = ha_host_load_get(view, view->self);
    for (guint i = 0; host && i < G_N_ELEMENTS(host->slow_pools); i++)
        if (host->slow_pools[i].key_hash == g_str_hash(key) &&
            view->now_ms - host->slow_pools[i].seen_ms < SLOW_KEPT_MS)
            return host->slow_pools[i].delay_ms;
    return ha_bottleneck_slow_for_all(view, key);
}

static gboolean any_migrates(const HaReport *report)
{
    for (guint i = 0; i < report->vms->len; i++) {
        HaVmState state = ((const HaReportVm *)report->vms->pdata[i])->state;
        if (state == HA_VM_MIGRATING || state == HA_VM_INCOMING)
            return TRUE;
    }
    return FALSE;
}

void ha_host_load_put_report(HaView *view, HaReport *report)
{
    ha_view_put_report(view, report);
    HaHostLoad *host = ha_sorted_find(view->host_loads, report->node);
    if (!host) {
        gsize name_bytes = strlen(report->node) + 1;
        host = g_malloc0(sizeof *host + name_bytes); /* one block, which the view can free without knowing it */
        host->node = memcpy(host + 1, report->node, name_bytes);
        host->reported_ms = host->changed_ms = view->now_ms;
        ha_sorted_put(view->host_loads, host);
    }
    gint64 passed_ms = view->now_ms - host->reported_ms;
    host->reported_ms = view->now_ms;
    guint n_vms = report->libvirt == HA_LIBVIRT_OK ? report->vms->len : host->n_vms;
    if (n_vms != host->n_vms || any_migrates(report))
        host->changed_ms = view->now_ms;
    host->n_vms = n_vms;
    for (guint i = 0; view->config && g_str_equal(report->node, view->self) && i < report->storage->len; i++)
        learn_slow_pool(view, host, ((const HaReportStorage *)report->storage->pdata[i])->key);
    if (view->now_ms - host->changed_ms < SAMPLE_MS)
        return;
    learn_memory(view, host, report, passed_ms);
    if (report->libvirt != HA_LIBVIRT_OK)
        return;
    learn_uplink(view, host, report, passed_ms);
    learn_disk(view, host, report, passed_ms);
}
