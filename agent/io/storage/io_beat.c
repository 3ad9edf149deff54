/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_beat.h"

#include "agent/base/io_every.h"
#include "agent/probe/io_child.h"

#include <errno.h>
#include <string.h>
#include <time.h>

/* What was last read, or written, of one host. */
typedef struct {
    char *node;
    HaBeat beat;
    gint64 since_us; /* it changed, or was first read */
    gint64 read_us;  /* the last time */
    gboolean moves;
} Seen;

typedef struct {
    IoBeats *beats;
    char *key;
    IoChild *child; /* under way, or left behind */
    IoBeatWork *work;
    GPtrArray *seen; /* Seen* */
    char *trouble;   /* nullable: why this host can't write there, as last said */
} Place;

struct IoBeats {
    char *self;
    guint32 self_id;
    guint64 life;
    IoBeatNews news;
    gpointer data;
    GPtrArray *places; /* Place* */
    GPtrArray *lost;   /* HaMember* */
    guint heard;
    guint source;
};

/* ---- what was seen ---- */

static void seen_free(gpointer data)
{
    Seen *seen = data;
    g_free(seen->node);
    g_free(seen);
}

static Seen *seen_of(const Place *place, const char *node)
{
    for (guint i = 0; i < place->seen->len; i++) {
        Seen *seen = place->seen->pdata[i];
        if (strcmp(seen->node, node) == 0)
            return seen;
    }
    return NULL;
}

static void see(Place *place, const char *node, const HaBeat *beat)
{
    const IoBeats *beats = place->beats;
    gboolean own = strcmp(node, beats->self) == 0;
    Seen *seen = seen_of(place, node);
    if (seen)
        seen->read_us = g_get_monotonic_time();
    if (seen && seen->beat.life == beat->life && seen->beat.at_ms == beat->at_ms)
        return;
    gboolean first = !seen, news = !own && (first || !seen->moves);
    if (first) {
        seen = g_new0(Seen, 1);
        seen->node = g_strdup(node);
        g_ptr_array_add(place->seen, seen);
    }
    seen->beat = *beat;
    seen->since_us = seen->read_us = g_get_monotonic_time();
    seen->moves = own || !first;
    if (news)
        beats->news(beats->data);
}

/* ---- a round ---- */

static gboolean is_disk(const Place *place)
{
    return g_str_has_prefix(place->key, IO_BEAT_QUORUM);
}

static void say_trouble(Place *place, const char *why)
{
    if (g_strcmp0(why, place->trouble) == 0)
        return;
    if (why)
        g_message("this host cannot write its storage heartbeat on %s: %s", place->key, why);
    g_free(place->trouble);
    place->trouble = g_strdup(why);
}

static void take_files(Place *place, const IoBeatFiles *files)
{
    HaBeat beat;
    if (files->errors[0] == EACCES || files->errors[0] == EPERM)
        say_trouble(place, "neither root nor QEMU's user may write to " IO_BEAT_DIR
                           " there (root_squash?); make the directory writable for QEMU's user, or name another "
                           "directory in the cluster property hactl-heartbeat");
    else
        say_trouble(place, files->errors[0] ? g_strerror(files->errors[0]) : NULL);
    for (guint i = 0; i < place->work->n; i++) {
        const char *text = i ? files->texts[i] : place->work->own;
        if (!files->errors[i] && ha_beat_decode(text, place->work->names[i], &beat))
            see(place, place->work->names[i], &beat);
    }
}

static void take_slots(Place *place, const IoBeatSlots *slots)
{
    say_trouble(place, slots->errors[0] ? g_strerror(slots->errors[0]) : NULL);
    for (guint i = 0; i < place->work->n; i++) {
        guint8 block[QD_BLOCK_BYTES] = {0};
        QdSlot slot;
        memcpy(block, slots->records[i], QD_RECORD_BYTES);
        if (slots->errors[i] || qd_slot_decode(block, &slot) != QD_BLOCK_OK || slot.node_id != place->work->ids[i])
            continue;
        see(place, place->work->names[i],
            &(HaBeat){slot.incarnation, slot.written_ms, (guint32)__builtin_popcount(slot.members)});
    }
}

static void round_over(Place *place)
{
    place->child = NULL;
    g_clear_pointer(&place->work, g_free);
}

static void on_done(gconstpointer result, gpointer data)
{
    Place *place = data;
    if (result && is_disk(place))
        take_slots(place, result);
    else if (result)
        take_files(place, result);
    else
        say_trouble(place, "the process that writes it was killed");
    round_over(place);
}

static void on_overdue(gpointer data)
{
    Place *place = data;
    g_message("%s is not responding: no storage heartbeat is written there until it responds", place->key);
}

static void on_returned(gpointer data)
{
    round_over(data);
}

static gint64 boot_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_BOOTTIME, &now);
    return (gint64)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void add_host(IoBeatWork *work, const char *node, guint32 id)
{
    if (work->n == IO_BEAT_HOSTS_MAX)
        return;
    g_strlcpy(work->names[work->n], node, IO_BEAT_NAME_MAX);
    work->ids[work->n++] = id;
}

static void begin(Place *place)
{
    static const IoChildHandler handler = {on_done, on_overdue, on_returned};
    const IoBeats *beats = place->beats;
    IoBeatWork *work = place->work = g_new0(IoBeatWork, 1);
    HaBeat beat = {beats->life, boot_ms(), beats->heard};
    g_autofree char *own = ha_beat_encode(&beat, beats->self);
    g_autoptr(GError) error = NULL;
    g_strlcpy(work->path, strchr(place->key, ':') + 1, sizeof work->path);
    g_strlcpy(work->own, own, sizeof work->own);
    add_host(work, beats->self, beats->self_id);
    for (guint i = 0; i < beats->lost->len; i++) {
        const HaMember *lost = beats->lost->pdata[i];
        add_host(work, lost->node, lost->node_id);
    }
    place->child = io_child_begin(is_disk(place) ? IO_CHILD_SLOTS : IO_CHILD_FILES, work, sizeof *work,
        is_disk(place) ? sizeof(IoBeatSlots) : sizeof(IoBeatFiles), IO_BEAT_TIMEOUT_MS, &handler, place, &error);
    if (place->child)
        return;
    say_trouble(place, error->message);
    round_over(place);
}

static gboolean on_period(gpointer data)
{
    IoBeats *beats = data;
    for (guint i = 0; i < beats->places->len; i++) {
        Place *place = beats->places->pdata[i];
        if (!place->child)
            begin(place);
    }
    return G_SOURCE_CONTINUE;
}

/* ---- outside ---- */

static void place_free(gpointer data)
{
    Place *place = data;
    io_child_drop(place->child);
    g_free(place->work);
    g_ptr_array_unref(place->seen);
    g_free(place->trouble);
    g_free(place->key);
    g_free(place);
}

IoBeats *io_beats_new(const char *self, guint32 self_id, guint period_ms, IoBeatNews news, gpointer data)
{
    IoBeats *beats = g_new0(IoBeats, 1);
    beats->self = g_strdup(self);
    beats->self_id = self_id;
    beats->life = (guint64)g_random_int() << 32 | g_random_int();
    beats->news = news;
    beats->data = data;
    beats->places = g_ptr_array_new_with_free_func(place_free);
    beats->lost = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    beats->source = io_every(period_ms, on_period, beats);
    return beats;
}

void io_beats_free(IoBeats *beats)
{
    if (!beats)
        return;
    g_source_remove(beats->source);
    g_ptr_array_unref(beats->places);
    g_ptr_array_unref(beats->lost);
    g_free(beats->self);
    g_free(beats);
}

static Place *take_or_new(IoBeats *beats, GPtrArray *old, const char *key)
{
    for (guint i = 0; i < old->len; i++)
        if (strcmp(((Place *)old->pdata[i])->key, key) == 0)
            return g_ptr_array_steal_index(old, i);
    Place *place = g_new0(Place, 1);
    place->beats = beats;
    place->key = g_strdup(key);
    place->seen = g_ptr_array_new_with_free_func(seen_free);
    return place;
}

void io_beats_set_places(IoBeats *beats, const GPtrArray *places)
{
    g_autoptr(GPtrArray) old = beats->places;
    beats->places = g_ptr_array_new_with_free_func(place_free);
    for (guint i = 0; i < places->len; i++)
        g_ptr_array_add(beats->places, take_or_new(beats, old, places->pdata[i]));
}

static gboolean is_wanted(const IoBeats *beats, const char *node)
{
    for (guint i = 0; i < beats->lost->len; i++)
        if (strcmp(((const HaMember *)beats->lost->pdata[i])->node, node) == 0)
            return TRUE;
    return strcmp(node, beats->self) == 0;
}

void io_beats_set_hosts(IoBeats *beats, const GPtrArray *lost, guint heard)
{
    beats->heard = heard;
    g_ptr_array_set_size(beats->lost, 0);
    for (guint i = 0; i < lost->len; i++) {
        const HaMember *host = lost->pdata[i];
        g_ptr_array_add(beats->lost, ha_member_new(host->node_id, host->node, 0));
    }
    for (guint i = 0; i < beats->places->len; i++) {
        GPtrArray *seen = ((const Place *)beats->places->pdata[i])->seen;
        for (guint j = seen->len; j-- > 0;)
            if (!is_wanted(beats, ((const Seen *)seen->pdata[j])->node))
                g_ptr_array_remove_index(seen, j);
    }
}

void io_beats_fill(const IoBeats *beats, HaReport *report)
{
    gint64 now_us = g_get_monotonic_time();
    for (guint i = 0; i < beats->places->len; i++) {
        const Place *place = beats->places->pdata[i];
        for (guint j = 0; j < place->seen->len; j++) {
            const Seen *seen = place->seen->pdata[j];
            if (now_us - seen->read_us > IO_BEAT_FORGET_MS * 1000)
                continue; /* this host does not reach the storage itself: it knows nothing of the others */
            HaReportBeat *beat = ha_report_beat_new(place->key, seen->node);
            beat->life = seen->beat.life;
            beat->at_ms = seen->beat.at_ms;
            beat->heard = seen->beat.heard;
            beat->age_ms = (guint32)MIN((seen->read_us - seen->since_us) / 1000, G_MAXUINT32);
            beat->moves = seen->moves;
            g_ptr_array_add(report->beats, beat);
        }
    }
}
