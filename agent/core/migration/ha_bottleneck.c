/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/migration/ha_bottleneck.h"

#include "agent/core/util/ha_sorted.h"

#define QUEUED_US 20000U   /* less may be a busy hactld, or one seek */
#define SLOW_US 50000U     /* worth an admin's attention */
#define WAITING_US 100000U /* the same for a guest's request, which may be large */
#define QUICKER 4U         /* a path with room has so many times less delay */
#define BUSY_BYTES_PER_S (HA_MIB / 4)

static guint64 traffic_of(const HaReportCard *card)
{
    return MAX(card->in_bytes_per_s, card->out_bytes_per_s);
}

static double fullness(const HaReportCard *card)
{
    return (double)traffic_of(card) / (double)MAX(card->speed_bytes_per_s, 1);
}

static gboolean goes_before(const HaReportCard *card, const HaReportCard *other)
{
    if (card->guests != other->guests)
        return card->guests;
    return card->guests ? fullness(card) > fullness(other) : card->speed_bytes_per_s > other->speed_bytes_per_s;
}

const HaReportCard *ha_bottleneck_uplink(const HaReport *report)
{
    const HaReportCard *uplink = NULL;
    for (guint i = 0; i < report->cards->len; i++) {
        const HaReportCard *card = report->cards->pdata[i];
        if (card->speed_bytes_per_s && (card->guests || card->bridges->len) && (!uplink || goes_before(card, uplink)))
            uplink = card;
    }
    return uplink;
}

static const HaNeeds *needs_of(const HaView *view, const HaReportVm *vm)
{
    const HaConfigVm *known = view->config ? ha_config_find_vm(view->config, vm->name) : NULL;
    return known && known->definition ? ha_view_needs(view, known->definition) : NULL;
}

gboolean ha_bottleneck_on_uplink(const HaView *view, const HaReportVm *vm, const HaReportCard *card)
{
    const HaNeeds *needs = needs_of(view, vm);
    for (guint i = 0; needs && i < card->bridges->len; i++)
        if (ha_strings_find(needs->bridges, card->bridges->pdata[i]))
            return TRUE;
    return !needs || !needs->bridges->len;
}

/* @key: NULL: on any pool. */
static guint64 disk_traffic(const HaView *view, const HaReport *report, const char *key)
{
    guint64 sum = 0;
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        const HaNeeds *needs = key ? needs_of(view, vm) : NULL;
        if (!key || (needs && ha_strings_find(needs->disk_pools, key)))
            sum += vm->disk_bytes_per_s;
    }
    return sum;
}

/* An earlier hactld does not say which pools a card leads to. */
static gboolean leads_to_disks(const HaView *view, const HaReportCard *card, const HaReportVm *vm)
{
    const HaNeeds *needs = needs_of(view, vm);
    for (guint i = 0; needs && i < card->pools->len; i++)
        if (ha_strings_find(needs->disk_pools, card->pools->pdata[i]))
            return TRUE;
    return !card->pools->len;
}

static gboolean is_full_of_disks(const HaView *view, const HaReport *report, const HaReportCard *card)
{
    guint64 sum = 0;
    if (!card->addressed || fullness(card) < HA_BOTTLENECK_FULL)
        return FALSE;
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        sum += leads_to_disks(view, card, vm) ? vm->disk_bytes_per_s : 0;
    }
    return sum > traffic_of(card) / 2;
}

/* Fair queueing lets a probe overtake the guests' requests, so a full card need not show as latency.
 * @vm: nullable; only a card that leads to its disks. */
static gboolean card_is_full(const HaView *view, const HaReport *report, const HaReportVm *vm)
{
    for (guint i = 0; i < report->cards->len; i++)
        if (is_full_of_disks(view, report, report->cards->pdata[i]) &&
            (!vm || leads_to_disks(view, report->cards->pdata[i], vm)))
            return TRUE;
    return FALSE;
}

static const HaReport *report_at(const HaView *view, guint node)
{
    return ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[node])->node);
}

/* @report: nullable. Returns: 0 if unknown. */
static guint32 queued_us(const HaReport *report, const char *key)
{
    const HaReportStorage *storage = report ? ha_report_find_storage(report, key) : NULL;
    return storage && storage->ok ? storage->queued_us : 0;
}

/* Of the guest that waits least, since others may be throttled. Returns: 0 if none uses the pool. */
static guint32 guests_wait_us(const HaView *view, const HaReport *report, const char *key)
{
    guint32 least_us = 0;
    for (guint i = 0; report && i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        const HaNeeds *needs = vm->disk_latency_us ? needs_of(view, vm) : NULL;
        if (needs && ha_strings_find(needs->disk_pools, key) && (!least_us || vm->disk_latency_us < least_us))
            least_us = vm->disk_latency_us;
    }
    return least_us;
}

/* Do all guests of several hosts wait, even where the path is clear? Returns: the least latency; 0 if not. */
static guint32 all_guests_wait_us(const HaView *view, const char *key)
{
    guint32 least_us = G_MAXUINT32;
    gboolean any_clear = FALSE;
    guint n = 0;
    for (guint node = 0; node < view->config->nodes->len; node++) {
        const HaReport *report = report_at(view, node);
        guint32 wait_us = guests_wait_us(view, report, key), probe_us = queued_us(report, key);
        if (!wait_us)
            continue;
        if (wait_us < WAITING_US)
            return 0;
        least_us = MIN(least_us, wait_us);
        any_clear |= probe_us && probe_us < QUEUED_US && !card_is_full(view, report, NULL);
        n++;
    }
    return n > 1 && any_clear ? least_us : 0;
}

/* A server with overloaded disks may still answer an idle host's probe at once, so busy hosts are better witnesses. */
static HaBottleneck judge_pool(const HaView *view, const HaReport *report, const char *key)
{
    guint32 here_us = queued_us(report, key);
    gboolean any_quick = FALSE, busy_and_slow = FALSE;
    if (here_us < QUEUED_US || disk_traffic(view, report, key) < BUSY_BYTES_PER_S)
        return HA_BOTTLENECK_NONE;
    if (all_guests_wait_us(view, key))
        return HA_BOTTLENECK_SERVER;
    for (guint node = 0; node < view->config->nodes->len; node++) {
        const HaReport *other = report_at(view, node);
        guint32 there_us = queued_us(other, key);
        if (other == report || !there_us)
            continue;
        gboolean quick = there_us < MIN(here_us / QUICKER, QUEUED_US);
        gboolean busy = disk_traffic(view, other, key) >= BUSY_BYTES_PER_S;
        if (busy && quick)
            return HA_BOTTLENECK_PATH;
        any_quick |= quick;
        busy_and_slow |= busy;
    }
    return any_quick && !busy_and_slow ? HA_BOTTLENECK_PATH : HA_BOTTLENECK_SERVER;
}

static gboolean is_quick_somewhere(const HaView *view, const char *key)
{
    for (guint node = 0; node < view->config->nodes->len; node++) {
        guint32 there_us = queued_us(report_at(view, node), key);
        if (there_us && there_us < QUEUED_US)
            return TRUE;
    }
    return FALSE;
}

HaBottleneck ha_bottleneck_disk(const HaView *view, const HaReport *report, const HaReportVm *vm)
{
    const HaNeeds *needs = vm ? needs_of(view, vm) : NULL;
    gboolean full = card_is_full(view, report, vm), has_way_out = TRUE;
    HaBottleneck found = HA_BOTTLENECK_NONE;
    for (guint i = 0; view->config && i < report->storage->len; i++) {
        const HaReportStorage *storage = report->storage->pdata[i];
        if (storage->queued_us < QUEUED_US || (vm && !(needs && ha_strings_find(needs->disk_pools, storage->key))))
            continue;
        HaBottleneck verdict = judge_pool(view, report, storage->key);
        found = MAX(found, verdict);
        has_way_out &= verdict != HA_BOTTLENECK_SERVER || is_quick_somewhere(view, storage->key);
    }
    return full && has_way_out ? HA_BOTTLENECK_PATH : found;
}

static guint32 all_probes_wait_us(const HaView *view, const char *key, guint32 slow_us)
{
    guint32 least_us = G_MAXUINT32;
    guint64 traffic = 0;
    guint n = 0;
    for (guint node = 0; node < view->config->nodes->len; node++) {
        const HaReport *report = report_at(view, node);
        guint32 there_us = queued_us(report, key);
        if (!there_us)
            continue;
        if (there_us < slow_us)
            return 0;
        least_us = MIN(least_us, there_us);
        traffic += disk_traffic(view, report, key);
        n++;
    }
    return n > 1 && traffic >= BUSY_BYTES_PER_S ? least_us : 0;
}

/* Does any guest wait for the pool? Quick when none waits at all. */
static gboolean waits_for(const HaView *view, const char *key)
{
    for (guint node = 0; node < view->config->nodes->len; node++) {
        const HaReport *report = report_at(view, node);
        for (guint i = 0; report && i < report->vms->len; i++) {
            const HaReportVm *vm = report->vms->pdata[i];
            const HaNeeds *needs = vm->disk_latency_us >= WAITING_US ? needs_of(view, vm) : NULL;
            if (needs && ha_strings_find(needs->disk_pools, key))
                return TRUE;
        }
    }
    return FALSE;
}

guint ha_bottleneck_slow_for_all(const HaView *view, const char *key)
{
    gboolean noticed = waits_for(view, key);
    guint32 wait_us = noticed ? all_guests_wait_us(view, key) : 0;
    return (wait_us ? wait_us : all_probes_wait_us(view, key, noticed ? QUEUED_US : SLOW_US)) / 1000;
}
