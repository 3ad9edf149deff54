/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long moves will take: what is known of the VM, its host and the way between two hosts, put together. */
#include "agent/core/plan/ha_plan.h"

#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ground/ha_ground_route.h"
#include "agent/core/model/ha_note.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/plan/ha_plan_company.h"
#include "agent/core/settings/ha_policy.h"

#define LEARNED_FROM 5u
#define LATELY_S 3600
#define CLEARED_MIB_PER_S 8192u /* assumed: the target clears huge pages before the first byte is sent */
#define FORCED_OFF_S                                                                                                   \
    1800 /* Pacemaker waits for a migration after the handover too, until systemd ends the shutdown                    \
          */

static guint64 capped(guint64 bandwidth, guint32 mibps)
{
    return mibps ? MIN(bandwidth, (guint64)mibps << 20) : bandwidth;
}

/* What was not empty when the VM moved lately; 0: it has not, or nobody measured it. */
static guint64 moved_bytes(const HaView *view, const HaLimits *limits, const char *vm)
{
    for (guint i = limits->notes ? limits->notes->len : 0; i-- > 0;) {
        const HaNote *note = limits->notes->pdata[i];
        if (note->kind == HA_NOTE_MOVE_LANDED && note->transfer && g_strcmp0(note->vm, vm) == 0)
            return view->now_s - note->time_s < LATELY_S ? note->transfer->used_bytes : 0;
    }
    return 0;
}

/* QEMU's process has what the guest ever touched, and its own memory besides: under emulation as much again. */
guint64 ha_plan_touched_bytes(const HaReportVm *report, guint64 mem_mib, gboolean huge_pages)
{
    guint64 whole = report && report->mem_bytes ? report->mem_bytes : mem_mib << 20;
    return report && report->rss_bytes && !huge_pages ? MIN(report->rss_bytes, whole) : whole;
}

static guint64 pages_mib_of(const HaView *view, const char *vm)
{
    return ha_view_huge_pages_mib(view, ha_config_find_vm(view->config, vm));
}

/* A guest that returns its free pages may have taken them back since its last move. */
static guint64 used_bytes(const HaView *view, const HaLimits *limits, const char *vm, guint64 mem_mib)
{
    const HaConfigVm *known = ha_config_find_vm(view->config, vm);
    const HaNeeds *needs = known && known->definition ? ha_view_needs(view, known->definition) : NULL;
    guint64 pages_mib = pages_mib_of(view, vm);
    guint64 touched = ha_plan_touched_bytes(ha_view_where(view, vm).report, mem_mib + pages_mib, pages_mib > 0);
    guint64 moved = needs && needs->frees_pages ? 0 : moved_bytes(view, limits, vm);
    return moved ? MIN(moved, touched) : touched;
}

static gboolean is_between(const HaNote *note, const char *a, const char *b)
{
    return (g_strcmp0(note->from, a) == 0 && g_strcmp0(note->to, b) == 0) ||
           (g_strcmp0(note->from, b) == 0 && g_strcmp0(note->to, a) == 0);
}

static gboolean is_between_sites(const HaConfig *config, const HaNote *note, const char *a, const char *b)
{
    return (ha_site_same(config, note->from, a) && ha_site_same(config, note->to, b)) ||
           (ha_site_same(config, note->from, b) && ha_site_same(config, note->to, a));
}

/* What the last moves tell of the next. */
typedef struct {
    guint32 prepare_ms; /* beside the transfer */
    guint64 bandwidth;  /* 0: not measured */
    guint n;            /* moves between the two hosts, or between their sites */
    gboolean measured;  /* the bandwidth is that of those moves */
} Learned;

/* Where nobody measured the transfer it is reckoned. */
static guint64 sent_ms(const HaView *view, const HaNote *note, guint64 bandwidth)
{
    const HaTransfer *transfer = note->transfer;
    if (transfer && transfer->took_ms > transfer->setup_ms)
        return transfer->took_ms - transfer->setup_ms;
    return (ha_view_guest_mib(view, note->vm) << 20) * 1000 / MAX(bandwidth, 1);
}

static guint64 rest_ms(const HaView *view, const HaNote *note, guint64 bandwidth)
{
    guint64 sent = sent_ms(view, note, bandwidth);
    return note->value > sent ? note->value - sent : 0;
}

/* The last moves, the quickest first. */
typedef struct {
    guint64 numbers[LEARNED_FROM];
    guint n;
} Few;

static void keep(Few *few, guint64 number)
{
    guint at = few->n;
    if (few->n == LEARNED_FROM)
        return;
    for (; at > 0 && few->numbers[at - 1] > number; at--)
        few->numbers[at] = few->numbers[at - 1];
    few->numbers[at] = number;
    few->n++;
}

/* The quickest may have been luck; of many the others may have waited for their turn, or shared the link. */
static guint64 quick(const Few *few)
{
    return few->n ? few->numbers[few->n / 4] : 0;
}

static gboolean is_landed(const HaNote *note)
{
    return note->kind == HA_NOTE_MOVE_LANDED && note->mode == HA_MOVE_LIVE && note->value && note->vm;
}

/* A way is as fast as the slower of its ends has been with others. The link between two sites says nothing of that. */
static void guess(const HaView *view, const HaLimits *limits, const char *from, const char *to, Learned *learned)
{
    guint64 best_from = 0, best_to = 0;
    Few rests = {0};
    for (guint i = limits->notes ? limits->notes->len : 0; i-- > 0;) {
        const HaNote *note = limits->notes->pdata[i];
        if (!is_landed(note) || !note->transfer || !note->transfer->took_ms ||
            !ha_site_same(view->config, note->from, note->to))
            continue;
        HaPlanAlone alone = ha_plan_company_alone(limits, i);
        guint64 bandwidth = alone.bandwidth_bytes_per_s;
        if (g_strcmp0(note->from, from) == 0 || g_strcmp0(note->to, from) == 0)
            best_from = MAX(best_from, bandwidth);
        if (g_strcmp0(note->from, to) == 0 || g_strcmp0(note->to, to) == 0)
            best_to = MAX(best_to, bandwidth);
        keep(&rests, MIN(rest_ms(view, note, limits->bandwidth_bytes_per_s), alone.rest_max_ms));
    }
    learned->prepare_ms = (guint32)MIN(quick(&rests), G_MAXUINT32);
    learned->bandwidth = best_from && best_to ? MIN(best_from, best_to) : MAX(best_from, best_to);
}

/* @by_site: from the moves between any hosts of the two sites. */
static Learned recall(const HaView *view, const HaLimits *limits, const char *from, const char *to, gboolean by_site)
{
    Learned learned = {0};
    Few rests = {0}, speeds = {0}; /* what is missing to the highest number */
    for (guint i = limits->notes ? limits->notes->len : 0; i-- > 0 && rests.n < LEARNED_FROM;) {
        const HaNote *note = limits->notes->pdata[i];
        if (!is_landed(note) ||
            !(by_site ? is_between_sites(view->config, note, from, to) : is_between(note, from, to)))
            continue;
        HaPlanAlone alone = ha_plan_company_alone(limits, i);
        keep(&rests, MIN(rest_ms(view, note, limits->bandwidth_bytes_per_s), alone.rest_max_ms));
        if (alone.bandwidth_bytes_per_s)
            keep(&speeds, G_MAXUINT64 - alone.bandwidth_bytes_per_s);
    }
    learned.n = rests.n;
    learned.prepare_ms = (guint32)MIN(quick(&rests), G_MAXUINT32);
    learned.bandwidth = speeds.n ? G_MAXUINT64 - quick(&speeds) : 0;
    learned.measured = speeds.n > 0;
    return learned;
}

static Learned learn(const HaView *view, const HaLimits *limits, const char *from, const char *to)
{
    Learned learned = recall(view, limits, from, to, FALSE);
    if (!learned.measured && !ha_site_same(view->config, from, to))
        learned = recall(view, limits, from, to, TRUE);
    if (!learned.n)
        guess(view, limits, from, to, &learned);
    learned.prepare_ms = MAX(learned.prepare_ms, limits->overhead_ms);
    return learned;
}

/* What needs no look at moves before. @policy, @report: nullable. @bandwidth: 0: not measured. */
static HaOutlookFacts facts_of(
    const HaLimits *limits, const HaPolicy *policy, const HaReportVm *report, guint64 bytes, guint64 bandwidth)
{
    guint32 cap_mibps = policy && policy->bandwidth_mibps ? policy->bandwidth_mibps : limits->cap_mibps;
    guint32 pause_ms = policy && policy->downtime_ms ? policy->downtime_ms : limits->pause_ms;
    return (HaOutlookFacts){
        .used_bytes = bytes,
        .bandwidth_bytes_per_s =
            capped(capped(bandwidth ? bandwidth : limits->bandwidth_bytes_per_s, cap_mibps), limits->host_mibps),
        .written_known = report && report->written_known,
        .written_bytes_per_s = report ? report->written_bytes_per_s : 0,
        .pause_ms = pause_ms ? pause_ms : HA_OUTLOOK_PAUSE_MS,
    };
}

HaOutlook ha_plan_outlook(
    const HaView *view, const HaLimits *limits, const char *vm, const char *from, const char *to, guint64 mem_mib)
{
    g_autoptr(HaPolicy) policy = ha_policy_of_vm(view->config, vm, limits->instead);
    Learned learned = learn(view, limits, from, to);
    HaOutlookFacts facts = facts_of(
        limits, policy, ha_view_where(view, vm).report, used_bytes(view, limits, vm, mem_mib), learned.bandwidth);
    facts.prepare_ms = MAX(learned.prepare_ms, (guint32)(pages_mib_of(view, vm) * 1000 / CLEARED_MIB_PER_S));
    facts.disk_bytes = limits->copies ? ha_ground_local_bytes(ha_view_report(view, from), vm) : 0;
    facts.learned = learned.n > 0;
    return ha_outlook_reckon(&facts);
}

guint64 ha_plan_bandwidth(const HaView *view, const HaLimits *limits, const char *node)
{
    Learned learned = {0};
    guess(view, limits, node, node, &learned);
    return learned.bandwidth;
}

double ha_plan_passes(
    const HaLimits *limits, const HaPolicy *policy, const HaReportVm *report, guint64 bytes, guint64 bandwidth)
{
    HaOutlookFacts facts = facts_of(limits, policy, report, bytes, bandwidth);
    return ha_outlook_passes(&facts);
}

static void say_crossing(const HaView *view, const HaLimits *limits, HaPlanMove *move)
{
    Learned learned = learn(view, limits, move->from, move->to);
    g_autofree char *from = ha_site_text(ha_site_of(view->config, move->from));
    g_autofree char *to = ha_site_text(ha_site_of(view->config, move->to)), *detail = move->detail;
    g_autofree char *speed = learned.measured
                                 ? g_strdup_printf("at the measured %.1f MiB/s", (double)learned.bandwidth / HA_MIB)
                                 : g_strdup("at a bandwidth that has not been measured yet");
    move->detail = g_strdup_printf("%s, from %s to %s%s%s", detail, from, to, move->mode == HA_MOVE_LIVE ? " " : "",
        move->mode == HA_MOVE_LIVE ? speed : "");
}

/* ---- deadlines ---- */

/* Returns: (transfer full). */
static char *time_text(guint64 s)
{
    if (s < 120)
        return g_strdup_printf("%u s", (guint)s);
    return s < 7200 ? g_strdup_printf("%u min", (guint)(s / 60)) : g_strdup_printf("%.1f h", (double)s / 3600);
}

static void say_late(const HaView *view, const HaLimits *limits, HaPlanMove *move)
{
    g_autoptr(HaPolicy) policy = ha_policy_of_vm(view->config, move->vm, limits->instead);
    if (!policy || !policy->deadline_s || move->outlook.likely_ms / 1000 <= policy->deadline_s)
        return;
    g_autofree char *detail = move->detail, *deadline = time_text(policy->deadline_s);
    move->detail = g_strdup_printf("%s, but it may miss its deadline of %s", detail, deadline);
}

void ha_plan_foresee(const HaView *view, const HaLimits *limits, HaPlanMove *move)
{
    if (*move->from && !ha_site_same(view->config, move->from, move->to))
        say_crossing(view, limits, move);
    move->huge_pages_mib = pages_mib_of(view, move->vm);
    move->outlook = ha_plan_outlook(view, limits, move->vm, move->from, move->to, move->mem_mib);
    move->estimate_ms = move->outlook.likely_ms;
    if (move->mode == HA_MOVE_LIVE && move->detail)
        say_late(view, limits, move);
}

/* Returns: bytes a second; G_MAXUINT64: no bound is known. */
static guint64 top_speed(
    const HaView *view, const HaLimits *limits, const HaPolicy *policy, const char *from, const char *to)
{
    guint64 speed =
        capped(G_MAXUINT64, policy && policy->bandwidth_mibps ? policy->bandwidth_mibps : limits->cap_mibps);
    speed = capped(speed, ha_ground_route_mibps(view, from, HA_GROUND_SPEED_OUT));
    speed = capped(speed, ha_ground_route_mibps(view, from, HA_GROUND_SPEED_LINK));
    return capped(speed, ha_ground_route_mibps(view, to, HA_GROUND_SPEED_LINK));
}

/* The time that a move has. @ret_why: (transfer full) a clause, "; " and the remedy. */
static guint64 allowed_s(
    const HaView *view, const HaPolicy *policy, const HaReport *source, gboolean disks, char **ret_why)
{
    guint64 set_s =
        policy && policy->deadline_s ? MIN(policy->deadline_s, HA_POLICY_DEADLINE_MAX_S) : HA_POLICY_DEADLINE_MAX_S;
    guint64 off_s =
        source && source->leaving_s ? (guint64)MAX(source->leaving_s - view->now_s, FORCED_OFF_S) : G_MAXUINT64;
    g_autofree char *time = time_text(MIN(set_s, off_s));
    if (off_s < set_s)
        *ret_why = g_strdup_printf("its host is off in %s at the latest; drain the host before you shut it down", time);
    else if (set_s < HA_POLICY_DEADLINE_MAX_S)
        *ret_why =
            g_strdup_printf("the deadline of its migration policy is %s; raise or remove deadline_s in that policy, "
                            "or allow more bandwidth",
                time);
    else
        *ret_why = g_strdup_printf("a migration is limited to %s; allow more bandwidth, or %s", time,
            disks ? "run 'hactl storage move' to move the disks to shared storage" : "use a faster network");
    return MIN(set_s, off_s);
}

char *ha_plan_overrun(
    const HaView *view, const HaLimits *limits, const char *vm, const char *from, const char *to, guint64 mem_mib)
{
    g_autoptr(HaPolicy) policy = ha_policy_of_vm(view->config, vm, limits->instead);
    guint64 speed = top_speed(view, limits, policy, from, to);
    if (speed == G_MAXUINT64)
        return NULL;
    const HaReport *source = ha_view_report(view, from);
    guint64 disk_bytes = limits->copies ? ha_ground_local_bytes(source, vm) : 0;
    /* Nobody knows what compression leaves of the memory. */
    guint64 mem_bytes = policy && policy->transport == HA_TRANSPORT_ZSTD ? 0 : used_bytes(view, limits, vm, mem_mib);
    guint64 least_s = (disk_bytes + mem_bytes) / speed;
    g_autofree char *why = NULL;
    if (least_s <= allowed_s(view, policy, source, disk_bytes > 0, &why))
        return NULL;
    g_autofree char *least = time_text(least_s);
    return g_strdup_printf("sending %.1f GiB of %s at %u MiB/s takes at least %s, but %s",
        (double)(disk_bytes + mem_bytes) / (1024.0 * HA_MIB), disk_bytes ? "disks and memory" : "memory",
        (guint)(speed >> 20), least, why);
}
