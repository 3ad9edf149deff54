/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_beat.h"

#include <string.h>

#include "agent/core/model/ha_option.h"
#include "agent/core/util/ha_sorted.h"

#define MAGIC "hactl-heartbeat 1"
#define WORDS 6u /* with the two of the magic */

/* ---- a record ---- */

/* FNV-1a: half of a write is to be noticed, and a file that was copied for another host. */
static guint64 sum_of(const char *node, const char *text)
{
    guint64 sum = 0xcbf29ce484222325u;
    for (const char *at = node; *at; at++)
        sum = (sum ^ (guint8)*at) * 0x100000001b3u;
    for (const char *at = text; *at; at++)
        sum = (sum ^ (guint8)*at) * 0x100000001b3u;
    return sum;
}

char *ha_beat_encode(const HaBeat *beat, const char *node)
{
    g_autofree char *text = g_strdup_printf(
        MAGIC " %" G_GUINT64_FORMAT " %" G_GINT64_FORMAT " %u", beat->life, MAX(beat->at_ms, 0), beat->heard);
    return g_strdup_printf("%s %" G_GUINT64_FORMAT "\n", text, sum_of(node, text));
}

gboolean ha_beat_decode(const char *text, const char *node, HaBeat *ret_beat)
{
    const char *end = strchr(text, '\n');
    if (!end)
        return FALSE;
    g_autofree char *line = g_strndup(text, (gsize)(end - text));
    char *last = strrchr(line, ' ');
    guint64 sum;
    if (!last || !g_str_has_prefix(line, MAGIC " ") ||
        !g_ascii_string_to_unsigned(last + 1, 10, 0, G_MAXUINT64, &sum, NULL))
        return FALSE;
    *last = '\0';
    g_auto(GStrv) words = g_strsplit(line, " ", -1);
    guint64 life, at_ms, heard;
    if (sum != sum_of(node, line) || g_strv_length(words) != WORDS - 1 ||
        !g_ascii_string_to_unsigned(words[2], 10, 0, G_MAXUINT64, &life, NULL) ||
        !g_ascii_string_to_unsigned(words[3], 10, 0, G_MAXINT64, &at_ms, NULL) ||
        !g_ascii_string_to_unsigned(words[4], 10, 0, G_MAXUINT32, &heard, NULL))
        return FALSE;
    *ret_beat = (HaBeat){.life = life, .at_ms = (gint64)at_ms, .heard = (guint32)heard};
    return TRUE;
}

/* ---- where ---- */

static void add_place(GPtrArray *places, const char *dir)
{
    g_autofree char *key = g_strconcat("file:", dir, NULL);
    if (places->len < HA_BEAT_PLACES_MAX && !ha_strings_find(places, key)) {
        g_ptr_array_add(places, g_steal_pointer(&key));
        ha_strings_sort(places);
    }
}

static gint by_key(gconstpointer a, gconstpointer b)
{
    return strcmp((*(HaReportStorage *const *)a)->key, (*(HaReportStorage *const *)b)->key);
}

/* Returns: (transfer container) HaReportStorage*, ascending key: what some host has on a filesystem that can be shared.
 */
static GPtrArray *shared_pools(const HaView *view)
{
    GPtrArray *pools = g_ptr_array_new();
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint j = 0; report && j < report->storage->len; j++) {
            HaReportStorage *storage = report->storage->pdata[j];
            if (storage->ok && storage->shared && !storage->read_only && g_str_has_prefix(storage->key, "file:"))
                g_ptr_array_add(pools, storage);
        }
    }
    g_ptr_array_sort(pools, by_key);
    return pools;
}

static void add_pools(const HaView *view, GPtrArray *places)
{
    g_autoptr(GPtrArray) pools = shared_pools(view);
    guint64 sizes[HA_BEAT_PLACES_MAX] = {0}; /* of one size: most likely one filesystem */
    for (guint i = 0; i < pools->len && places->len < HA_BEAT_PLACES_MAX; i++) {
        const HaReportStorage *pool = pools->pdata[i];
        gboolean known = FALSE;
        for (guint j = 0; j < places->len; j++)
            known |= sizes[j] == pool->total_bytes || strcmp(places->pdata[j], pool->key) == 0;
        if (known)
            continue;
        sizes[places->len] = pool->total_bytes;
        g_ptr_array_add(places, g_strdup(pool->key));
    }
}

GPtrArray *ha_beat_places(const HaView *view)
{
    GPtrArray *places = g_ptr_array_new_with_free_func(g_free);
    const char *wish = view->config ? ha_config_find_setting(view->config->properties, HA_BEAT_PROPERTY) : "off";
    if (!wish) {
        add_pools(view, places);
        return places;
    }
    g_autoptr(GPtrArray) dirs = ha_option_places(wish, NULL);
    for (guint i = 0; i < dirs->len; i++)
        add_place(places, dirs->pdata[i]);
    return places;
}

/* ---- what it tells ---- */

const char *ha_beat_word(HaBeatSign sign)
{
    static const char *const words[HA_BEAT_SIGNS] = {
        [HA_BEAT_UNKNOWN] = "unknown",
        [HA_BEAT_DEAD] = "dead",
        [HA_BEAT_ISOLATED] = "isolated",
        [HA_BEAT_PARTITIONED] = "partitioned",
    };
    g_assert(sign < HA_BEAT_SIGNS);
    return words[sign];
}

gboolean ha_beat_lives(HaBeatSign sign)
{
    return sign == HA_BEAT_ISOLATED || sign == HA_BEAT_PARTITIONED;
}

static gboolean is_heard(const HaView *view, const char *node)
{
    const HaConfigNode *known = view->config ? ha_config_find_node(view->config, node) : NULL;
    for (guint i = 0; i < view->members->len; i++)
        if (g_strcmp0(((const HaMember *)view->members->pdata[i])->node, node) == 0)
            return TRUE;
    return known && known->heard;
}

/* Returns: how long it had written nothing when it was read, at @read_ms; -1 when that can't be told: its hactld had
 * not reported for long when the network lost it, or never that it writes there. */
static gint64 silent_since_parting(const HaView *view, const HaReportBeat *read, gint64 read_ms)
{
    const HaViewReport *parting = ha_view_parting(view, read->node);
    if (!parting || read_ms - read->age_ms - parting->at_ms > HA_REPORT_STALE_MS)
        return -1;
    for (guint i = 0; i < parting->report->beats->len; i++) {
        const HaReportBeat *told = parting->report->beats->pdata[i];
        if (strcmp(told->place, read->place) != 0 || strcmp(told->node, read->node) != 0 || told->life != read->life ||
            read->at_ms < told->at_ms)
            continue;
        gint64 silent_ms = read_ms - parting->at_ms + told->age_ms - (read->at_ms - told->at_ms);
        return MAX(silent_ms, read->age_ms);
    }
    return -1;
}

/* Whoever has not reported since has seen neither a change nor none. */
static HaBeatSign sign_of(const HaReportBeat *read, gint64 silent_ms, gint64 since_ms)
{
    if (silent_ms >= HA_BEAT_STALE_MS)
        return HA_BEAT_DEAD;
    if (!read->moves || since_ms >= HA_BEAT_STALE_MS)
        return HA_BEAT_UNKNOWN;
    return read->heard > 1 ? HA_BEAT_PARTITIONED : HA_BEAT_ISOLATED;
}

/* The latest sign of life wins, whoever has seen it. */
static void weigh(const HaView *view, const HaReportBeat *read, gint64 read_ms, HaBeatVerdict *verdict)
{
    gint64 silent_ms = read->moves ? read->age_ms : silent_since_parting(view, read, read_ms);
    gint64 since_ms = silent_ms + view->now_ms - read_ms;
    HaBeatSign sign = sign_of(read, silent_ms, since_ms);
    if (sign != HA_BEAT_UNKNOWN && (!verdict->place || since_ms < verdict->since_ms))
        *verdict = (HaBeatVerdict){sign, read->place, since_ms};
}

HaBeatVerdict ha_beat_judge(const HaView *view, const char *node)
{
    HaBeatVerdict verdict = {.sign = HA_BEAT_UNKNOWN};
    for (guint i = 0; !is_heard(view, node) && i < view->members->len; i++) {
        const char *reader = ((const HaMember *)view->members->pdata[i])->node;
        const HaReport *report = reader ? ha_view_report(view, reader) : NULL;
        for (guint j = 0; report && j < report->beats->len; j++) {
            const HaReportBeat *read = report->beats->pdata[j];
            if (strcmp(read->node, node) == 0)
                weigh(view, read, ha_view_last_report(view, reader)->at_ms, &verdict);
        }
    }
    return verdict;
}

char *ha_beat_sentence(const HaBeatVerdict *verdict)
{
    double since_s = (double)verdict->since_ms / 1000.0;
    switch (verdict->sign) {
    case HA_BEAT_DEAD:
        return g_strdup_printf(
            "the host has written no heartbeat to %s for %.0f s and is most likely down", verdict->place, since_s);
    case HA_BEAT_ISOLATED:
        return g_strdup_printf(
            "the host wrote a heartbeat to %s %.0f s ago, so it is running but cannot reach any other host",
            verdict->place, since_s);
    case HA_BEAT_PARTITIONED:
        return g_strdup_printf(
            "the host wrote a heartbeat to %s %.0f s ago, so it is running, in another network partition",
            verdict->place, since_s);
    case HA_BEAT_UNKNOWN:
    case HA_BEAT_SIGNS:
        break;
    }
    return NULL;
}

char *ha_beat_objection(const char *node, const HaBeatVerdict *verdict)
{
    return g_strdup_printf(
        "%s wrote a heartbeat to %s %.0f s ago: the host is not off, and its VMs may be running; power it off and try "
        "again after %d s, or use --force if you have verified that it is powered off",
        node, verdict->place, (double)verdict->since_ms / 1000.0, HA_BEAT_STALE_MS / 1000);
}

char *ha_beat_record(const HaBeatVerdict *verdict)
{
    const char *word = ha_beat_word(verdict->sign);
    switch (verdict->sign) {
    case HA_BEAT_DEAD:
        return g_strdup_printf("%s: the host had stopped writing its heartbeat to %s", word, verdict->place);
    case HA_BEAT_ISOLATED:
        return g_strdup_printf("%s: the host was still writing its heartbeat to %s, and could not reach any other host",
            word, verdict->place);
    case HA_BEAT_PARTITIONED:
        return g_strdup_printf("%s: the host was still writing its heartbeat to %s, and could reach some other hosts",
            word, verdict->place);
    case HA_BEAT_UNKNOWN:
    case HA_BEAT_SIGNS:
        break;
    }
    return NULL;
}
