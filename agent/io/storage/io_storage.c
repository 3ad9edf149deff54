/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_storage.h"

#include "agent/core/model/ha_needs.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/storage/ha_pool_known.h"
#include "agent/core/storage/ha_pool_trend.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/storage/io_backend.h"
#include "agent/io/storage/io_storage_probe.h"
#include "agent/local/io_storage_way.h"

#include <string.h>
#include <sys/stat.h>

#define STEP_MS 500
#define FRESH_MAX 3u         /* probes at once that are younger than FRESH_MS: quick storage needs few processes */
#define FRESH_MS 25          /* a slower probe makes room for the next */
#define ACTIVE_MAX 64u       /* probes at once, not counting those that were left behind */
#define RETRIES_MAX 8u       /* of these, for pools that hung last time */
#define BACKEND_MAX 8u       /* of these, on one backend */
#define STRIKES 3u           /* further probes that have to hang before all pools of a backend count as hanging */
#define SLOW_FACTOR 3u       /* a backend's timeout over the duration of its last probe */
#define SLOW_MAX_MS 15000u   /* and its upper limit */
#define LATE_MS 30000u       /* after its timeout, a probe may still succeed for so long */
#define LATE_MAX 4u          /* such probes on one backend: dead pools must leave room for the others */
#define KEYS_AT_PERIOD 1000u /* with more keys the period grows */
#define MARKED_MS 2000       /* between two looks at a disk that is told by its content: see HA_DEVICE_STEADY_MS */
#define MARKED_EACH_MS 15    /* such a look takes a dozen reads: with many of these disks, so much for each */

typedef struct {
    char *name; /* first: sorted by it */
    guint n_targets;
    guint n_active, n_hung; /* probes under way, and left behind */
    gint64 suspect_us;      /* a probe has hung then, and none was answered since; 0: not so */
    guint strikes;          /* probes that began after that, and hung too */
    gint64 retry_us;        /* while it is down: no probe before */
    gint64 good_ms;         /* monotonic: the last probe that succeeded */
    guint took_ms;          /* its duration */
} Backend;

typedef struct {
    char *key; /* first: sorted by it */
    IoStorage *storage;
    IoStorageWay way;
    Backend *backend; /* NULL unless it is probed by its path, or is an RBD pool */
    IoProbe *probe;   /* under way; also one that hangs and was left behind */
    gboolean hangs;   /* that probe was left behind */
    gboolean hung;    /* the verdict is a hang, its own or its backend's */
    gboolean retries; /* that probe began while it was */
    guint timeout_ms; /* of that probe */
    guint waited_ms;  /* the timeout of the probe that hung; 0: the hang is its backend's */
    gint64 due_us, begun_us;
    gboolean has_verdict;
    gboolean ok;
    gint64 good_ms; /* monotonic: the last verdict that was ok, or else the first one */
    char *reason;
    HaPoolTrend trend;
    HaReportStorage said; /* by the last look that was answered; without key and reason */
    HaDeviceWatch watch;
    gint64 watched_us, watch_ms; /* the last look at the device, and its time on the watch's clock */
} Target;

struct IoStorage {
    guint period_ms;
    IoStorageHandler handler;
    gpointer data;
    GPtrArray *targets;  /* Target*, ascending key */
    GPtrArray *backends; /* Backend*, ascending name */
    GPtrArray *ready;    /* Target*, borrowed: due, the longest waiting first */
    GPtrArray *active;   /* Target*, borrowed: its probe is under way and does not hang */
    guint n_marked;      /* disks that are told by their content, as of the last step */
    guint n_left_out;
    guint step_source, fresh_source;
};

static void begin_ready(IoStorage *storage);

/* ---- backends ---- */

static void backend_free(gpointer data)
{
    Backend *backend = data;

    g_free(backend->name);
    g_free(backend);
}

static gboolean is_down(const Backend *backend)
{
    return backend && (backend->strikes >= STRIKES || backend->n_hung >= IO_STORAGE_HUNG_MAX);
}

static void leave_backend(Target *target)
{
    Backend *backend = g_steal_pointer(&target->backend);

    if (backend && --backend->n_targets == 0)
        g_ptr_array_remove(target->storage->backends, backend);
}

/* @target: has no probe. */
static void find_backend(Target *target, gboolean answered)
{
    gboolean ceph = target->way.kind == IO_STORAGE_BY_CEPH;

    if (!ceph && target->way.kind != IO_STORAGE_BY_PATH)
        return;
    g_autofree char *name =
        ceph ? g_strdup(target->key) : io_backend_of(target->way.path, target->way.type == S_IFBLK, answered);
    if (target->backend && strcmp(target->backend->name, name) == 0)
        return;
    leave_backend(target);
    target->backend = ha_sorted_find(target->storage->backends, name);
    if (!target->backend) {
        target->backend = g_new0(Backend, 1);
        target->backend->name = g_steal_pointer(&name);
        ha_sorted_put(target->storage->backends, target->backend);
    }
    target->backend->n_targets++;
}

/* Those that were probed least recently stay first. */
static void hurry(const IoStorage *storage, const Backend *backend)
{
    for (guint i = 0; i < storage->targets->len; i++) {
        Target *target = g_ptr_array_index(storage->targets, i);

        if (target->backend == backend)
            target->due_us = MIN(target->due_us, target->begun_us);
    }
}

/* ---- one pool ---- */

static void end_probe(Target *target)
{
    if (target->backend && target->hangs)
        target->backend->n_hung--;
    else if (target->backend)
        target->backend->n_active--;
    g_ptr_array_remove_fast(target->storage->active, target);
    target->probe = NULL;
    target->hangs = FALSE;
}

static void target_free(gpointer data)
{
    Target *target = data;

    if (target == NULL) /* taken over by io_storage_set_keys */
        return;
    io_probe_drop(target->probe);
    if (target->probe)
        end_probe(target);
    leave_backend(target);
    io_storage_way_clear(&target->way);
    g_free(target->key);
    g_free(target->reason);
    ha_device_free(target->said.device);
    g_free(target);
}

static gboolean is_marked(const Target *target)
{
    return target->said.device && !ha_device_is_sure(target->said.device->name);
}

static gint64 period_ms_of(const Target *target)
{
    const IoStorage *storage = target->storage;
    gint64 period_ms = (gint64)storage->period_ms * MAX(storage->targets->len, KEYS_AT_PERIOD) / KEYS_AT_PERIOD;

    if (!is_marked(target))
        return period_ms;
    return MAX(MIN(period_ms, MARKED_MS), (gint64)storage->n_marked * MARKED_EACH_MS);
}

/* Keys that were set together are looked at together once: then each has a time of its own, and drifts. A big cluster's
 * probes don't come in one blow, and few processes do for all of them. */
static gint64 next_due_us(const Target *target)
{
    gint32 permille = target->has_verdict ? g_random_int_range(900, 1101) : g_random_int_range(0, 1001);

    return g_get_monotonic_time() + period_ms_of(target) * permille;
}

static void set_verdict(Target *target, gboolean ok, const char *reason)
{
    IoStorage *storage = target->storage;
    gboolean changed = !target->has_verdict || target->ok != ok;

    if (ok || !target->has_verdict)
        target->good_ms = g_get_monotonic_time() / 1000;
    target->has_verdict = TRUE;
    target->ok = ok;
    g_free(target->reason);
    target->reason = g_strdup(reason);
    if (changed)
        storage->handler.changed(target->key, ok, storage->data);
}

/* HA_DEVICE_STEADY_MS allows for MARKED_MS between two looks. With a longer period a mark has to be steady for that
 * much longer, so the watch's clock runs slower. */
static void watch_device(Target *target)
{
    gint64 now_us = g_get_monotonic_time();
    gint64 steady_ms = HA_DEVICE_STEADY_MS + (is_marked(target) ? MAX(period_ms_of(target) - MARKED_MS, 0) : 0);

    target->watch_ms += (now_us - target->watched_us) / 1000 * HA_DEVICE_STEADY_MS / steady_ms;
    target->watched_us = now_us;
    ha_device_watch(&target->watch, target->watch_ms, target->said.device);
}

static void take(Target *target, const HaReportStorage *said)
{
    gboolean same_disk = said->device && target->said.device && said->device->instance == target->said.device->instance;

    if (said->ok && !same_disk)
        find_backend(target, TRUE);
    ha_device_free(target->said.device);
    target->said = *said;
    target->said.key = target->said.reason = NULL;
    target->said.device = ha_device_copy(said->device);
    if (target->said.device)
        watch_device(target);
}

static void backend_answers(const Target *target, const HaReportStorage *said)
{
    Backend *backend = target->backend;

    if (!backend)
        return;
    if (backend->strikes >= STRIKES)
        hurry(target->storage, backend);
    backend->suspect_us = backend->retry_us = 0;
    backend->strikes = 0;
    if (said->ok) {
        backend->good_ms = g_get_monotonic_time() / 1000;
        backend->took_ms = said->latency_us / 1000;
    }
}

static void on_return(gpointer data)
{
    Target *target = data;

    end_probe(target);
    find_backend(target, FALSE); /* it may have returned because its file system was unmounted */
    target->due_us = g_get_monotonic_time();
    if (target->backend)
        target->backend->retry_us = 0;
}

/* A late answer may be the end of an outage: the next probe follows at once, so that the timeout shrinks again. A late
 * error may only say that the old connection has ended. */
static void on_verdict(const HaReportStorage *said, gpointer data)
{
    Target *target = data;
    g_autofree char *reason = g_strdup(said->reason);
    gboolean late = target->hangs;

    if (late && !said->ok) {
        on_return(target);
        return;
    }
    end_probe(target);
    backend_answers(target, said);
    take(target, said);
    target->hung = FALSE;
    target->due_us = late ? g_get_monotonic_time() : next_due_us(target);
    if (said->ok)
        ha_pool_trend_look(&target->trend, g_get_monotonic_time() / 1000, &target->said);
    if (ha_needs_is_hosts(target->key)) { /* huge pages are there to be used up */
        target->said.filling = FALSE;
        target->said.full_in_s = 0;
    }
    set_verdict(target, said->ok, reason);
    begin_ready(target->storage);
}

static void set_hung(Target *target, guint waited_ms, const char *reason)
{
    target->hung = TRUE;
    target->waited_ms = waited_ms;
    set_verdict(target, FALSE, reason);
}

static void share_hang(Target *target)
{
    if (target->hung || !is_down(target->backend))
        return;
    g_autofree char *reason = g_strdup_printf("no response from %s: " HA_HANG_REASON, target->backend->name);
    set_hung(target, 0, reason);
}

/* On a slow backend it takes minutes until hundreds of pools have had their turn. So the backend answers for a pool
 * that has not been given as long as that answer took. */
static gint64 good_ms_of(const Target *target)
{
    const Backend *backend = target->backend;
    gboolean untried = target->hung && backend && target->waited_ms <= backend->took_ms;

    return untried ? MAX(target->good_ms, backend->good_ms) : target->good_ms;
}

/* A pool that hangs again says nothing new about the others. */
static void backend_hangs(const Target *target)
{
    Backend *backend = target->backend;

    backend->n_active--;
    backend->n_hung++;
    if (!target->retries && !backend->suspect_us) {
        backend->suspect_us = g_get_monotonic_time();
        hurry(target->storage, backend);
    } else if (!target->retries && target->begun_us >= backend->suspect_us) {
        backend->strikes++;
    }
    backend->retry_us = g_get_monotonic_time() + (gint64)target->storage->period_ms * 1000;
}

static void on_hang(const char *reason, gpointer data)
{
    Target *target = data;

    target->hangs = TRUE;
    g_ptr_array_remove_fast(target->storage->active, target);
    if (target->backend)
        backend_hangs(target);
    set_hung(target, target->timeout_ms, reason);
}

/* ---- whose turn it is ---- */

static void begin(Target *target)
{
    static const IoProbeHandler handler = {on_verdict, on_hang, on_return};
    Backend *backend = target->backend;

    g_ptr_array_add(target->storage->active, target);
    if (backend)
        backend->n_active++;
    target->begun_us = g_get_monotonic_time();
    target->retries = target->hung;
    target->timeout_ms = CLAMP(backend ? SLOW_FACTOR * backend->took_ms : 0, IO_STORAGE_PROBE_MS, SLOW_MAX_MS);
    target->probe = io_probe_begin(target->key, target->timeout_ms, &handler, target);
    if (backend && backend->n_active + backend->n_hung <= LATE_MAX)
        io_probe_allow_late(target->probe, LATE_MS);
}

static gboolean backend_has_room(const Backend *backend, gint64 now_us)
{
    if (!backend)
        return TRUE;
    if (backend->n_active + backend->n_hung >= IO_STORAGE_HUNG_MAX)
        return FALSE;
    if (is_down(backend))
        return backend->n_active == 0 && now_us >= backend->retry_us;
    return backend->n_active < (backend->suspect_us ? STRIKES : BACKEND_MAX);
}

static gboolean on_fresh_over(gpointer data)
{
    IoStorage *storage = data;

    storage->fresh_source = 0;
    begin_ready(storage);
    return G_SOURCE_REMOVE;
}

static void begin_ready(IoStorage *storage)
{
    gint64 now_us = g_get_monotonic_time();
    guint fresh = 0, retries = 0;

    for (guint i = 0; i < storage->active->len; i++) {
        const Target *target = g_ptr_array_index(storage->active, i);

        fresh += now_us - target->begun_us < FRESH_MS * 1000;
        retries += target->retries;
    }
    for (guint i = 0; i < storage->ready->len && fresh < FRESH_MAX && storage->active->len < ACTIVE_MAX;) {
        Target *target = g_ptr_array_index(storage->ready, i);

        if (!backend_has_room(target->backend, now_us) || (target->hung && retries >= RETRIES_MAX)) {
            i++;
            continue;
        }
        begin(g_ptr_array_remove_index(storage->ready, i));
        fresh++;
        retries += target->retries;
    }
    if (fresh >= FRESH_MAX && !storage->fresh_source)
        storage->fresh_source = g_timeout_add(FRESH_MS, on_fresh_over, storage);
}

/* Pools that are believed to work come before those that hung: they decide whether a backend is down. */
static int compare_turns(gconstpointer a, gconstpointer b)
{
    const Target *x = *(const Target *const *)a, *y = *(const Target *const *)b;

    if (x->hung != y->hung)
        return x->hung ? 1 : -1;
    return (x->due_us > y->due_us) - (x->due_us < y->due_us);
}

static gboolean on_step(gpointer data)
{
    IoStorage *storage = data;
    gint64 now_us = g_get_monotonic_time();

    g_ptr_array_set_size(storage->ready, 0);
    storage->n_marked = 0;
    for (guint i = 0; i < storage->targets->len; i++) {
        Target *target = g_ptr_array_index(storage->targets, i);

        share_hang(target);
        storage->n_marked += is_marked(target);
        if (target->probe == NULL && target->due_us <= now_us)
            g_ptr_array_add(storage->ready, target);
    }
    g_ptr_array_sort(storage->ready, compare_turns);
    begin_ready(storage);
    return G_SOURCE_CONTINUE;
}

/* ---- outside ---- */

IoStorage *io_storage_new(guint period_ms, const IoStorageHandler *handler, gpointer data)
{
    IoStorage *storage = g_new0(IoStorage, 1);

    storage->period_ms = period_ms;
    storage->handler = *handler;
    storage->data = data;
    storage->targets = g_ptr_array_new_with_free_func(target_free);
    storage->backends = g_ptr_array_new_with_free_func(backend_free);
    storage->ready = g_ptr_array_new();
    storage->active = g_ptr_array_new();
    return storage;
}

void io_storage_free(IoStorage *storage)
{
    if (storage == NULL)
        return;
    g_clear_handle_id(&storage->step_source, g_source_remove);
    g_clear_handle_id(&storage->fresh_source, g_source_remove);
    g_ptr_array_unref(storage->targets);
    g_ptr_array_unref(storage->backends);
    g_ptr_array_unref(storage->ready);
    g_ptr_array_unref(storage->active);
    g_free(storage);
}

static int compare_texts(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static Target *target_new(IoStorage *storage, const char *key)
{
    Target *target = g_new0(Target, 1);

    target->storage = storage;
    target->key = g_strdup(key);
    io_storage_way(target->key, &target->way);
    find_backend(target, FALSE);
    return target;
}

/* Returns: (transfer container) ascending, without doubles. Servers and machine types, which many VMs share, are the
 * last to be left out. */
static GPtrArray *choose_keys(const GPtrArray *keys, guint *ret_left_out)
{
    g_autoptr(GPtrArray) all = g_ptr_array_copy((GPtrArray *)keys, NULL, NULL);
    GPtrArray *chosen = g_ptr_array_sized_new(keys->len);

    g_ptr_array_set_free_func(all, NULL);
    g_ptr_array_sort(all, compare_texts);
    for (guint i = 0; i < all->len; i++)
        if (i == 0 || strcmp(all->pdata[i], all->pdata[i - 1]) != 0)
            g_ptr_array_add(chosen, all->pdata[i]);
    *ret_left_out = chosen->len - MIN(chosen->len, IO_STORAGE_KEYS_MAX);
    for (guint i = chosen->len; chosen->len > IO_STORAGE_KEYS_MAX && i-- > 0;)
        if (ha_pool_is_path(chosen->pdata[i]))
            g_ptr_array_remove_index(chosen, i);
    g_ptr_array_set_size(chosen, (gint)MIN(chosen->len, IO_STORAGE_KEYS_MAX));
    return chosen;
}

void io_storage_set_keys(IoStorage *storage, const GPtrArray *keys)
{
    g_autoptr(GPtrArray) chosen = choose_keys(keys, &storage->n_left_out);
    g_autoptr(GPtrArray) old = storage->targets;
    guint next = 0, kept = 0;

    storage->targets = g_ptr_array_new_full(chosen->len, target_free);
    for (guint i = 0; i < chosen->len; i++) {
        const char *key = chosen->pdata[i];

        while (next < old->len && strcmp(((Target *)old->pdata[next])->key, key) < 0)
            next++;
        gboolean stays = next < old->len && strcmp(((Target *)old->pdata[next])->key, key) == 0;
        g_ptr_array_add(storage->targets, stays ? g_steal_pointer(&old->pdata[next]) : target_new(storage, key));
        next += stays;
        kept += stays;
    }
    if (kept < old->len)
        g_ptr_array_set_size(storage->ready, 0);
    if (storage->targets->len == 0)
        g_clear_handle_id(&storage->step_source, g_source_remove);
    else if (storage->step_source == 0)
        storage->step_source = g_timeout_add(MIN(STEP_MS, storage->period_ms), on_step, storage);
}

guint io_storage_left_out(const IoStorage *storage)
{
    return storage->n_left_out;
}

static HaReportStorage *say(const Target *target)
{
    HaReportStorage *said = ha_report_storage_new(target->key, target->ok, target->ok ? NULL : target->reason);
    said->hangs = !target->ok && target->hung;
    HaReportStorage text = *said;

    if (!target->ok)
        return said;
    *said = target->said;
    said->key = text.key;
    said->reason = text.reason;
    said->device = ha_device_copy(target->said.device);
    return said;
}

void io_storage_fill(const IoStorage *storage, HaReport *report)
{
    for (guint i = 0; i < storage->targets->len; i++) {
        const Target *target = g_ptr_array_index(storage->targets, i);

        if (!target->has_verdict)
            continue;
        HaReportStorage *said = say(target);
        said->good_age_ms = (guint32)CLAMP(g_get_monotonic_time() / 1000 - good_ms_of(target), 1, G_MAXUINT32);
        g_ptr_array_add(report->storage, said);
    }
}

gboolean io_storage_any_lost(const IoStorage *storage)
{
    for (guint i = 0; i < storage->targets->len; i++) {
        const Target *target = g_ptr_array_index(storage->targets, i);

        if (target->has_verdict && !target->ok)
            return TRUE;
    }
    return FALSE;
}

gboolean io_storage_lost(const IoStorage *storage, const char *key, IoStorageLoss *ret_loss)
{
    const Target *target = ha_sorted_find(storage->targets, key);

    if (target == NULL || !target->has_verdict || target->ok)
        return FALSE;
    *ret_loss = (IoStorageLoss){good_ms_of(target), target->hung};
    return TRUE;
}

void io_storage_probe_soon(IoStorage *storage, const char *key)
{
    Target *target = key ? ha_sorted_find(storage->targets, key) : NULL;

    if (target && target->ok)
        target->due_us = MIN(target->due_us, (target->good_ms + IO_STORAGE_PROBE_MS) * 1000);
}

gboolean io_storage_looked(const IoStorage *storage)
{
    for (guint i = 0; i < storage->targets->len; i++)
        if (!((const Target *)g_ptr_array_index(storage->targets, i))->has_verdict)
            return FALSE;
    return TRUE;
}

GPtrArray *io_storage_keys(const IoStorage *storage)
{
    GPtrArray *keys = g_ptr_array_new();

    for (guint i = 0; i < storage->targets->len; i++)
        g_ptr_array_add(keys, ((const Target *)g_ptr_array_index(storage->targets, i))->key);
    return keys;
}

const HaDevice *io_storage_device(const IoStorage *storage, const char *key)
{
    const Target *target = ha_sorted_find(storage->targets, key);

    return target ? target->said.device : NULL;
}
