/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_pool.h"

#include "agent/core/rules/ha_start_refused.h"
#include "agent/core/model/ha_pool_fault.h"
#include "agent/core/storage/ha_pool_known.h"
#include "agent/local/io_firmware.h"
#include "agent/probe/io_look.h"
#include "agent/local/io_storage_way.h"
#include "agent/probe/io_rados.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_reach.h"

#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>

#define LOOK_MS 10000 /* at most: Pacemaker tries no other host meanwhile */
#define CEPH_MS 45000 /* Ceph takes over 20 s to give up the OSDs of a host that has failed */
#define CONNECT_MS 1000
#define DEVICE_MS 20000 /* hosts watch a disk without a name for HA_DEVICE_STEADY_MS, and then tell each other */
#define TRIES 3         /* a server that is being restarted costs no host its turn */

typedef struct {
    const char *known; /* ha_pool_known.h's text */
    gboolean current;  /* hactld keeps that up to date */
    const char *key;   /* borrowed */
    IoStorageWay way;
    guint timeout_ms;
    guint *pending;
    char *problem;    /* owned, nullable */
    HaDevice *device; /* owned, nullable: the disk that is there */
} Look;

/* ---- paths ---- */

static void log_directory(const char *key, const char *where, const HaReportStorage *seen)
{
    g_printerr("%s on %s: inode %" G_GUINT64_FORMAT ", created at %" G_GINT64_FORMAT ", %" G_GUINT64_FORMAT " bytes\n",
        key, where, seen->inode, seen->born_s, seen->total_bytes);
}

static char *judge(Look *look, const IoLookFound *found)
{
    HaReportStorage here = {0}, right = {0};

    if (found->error)
        return g_strdup(g_strerror(found->error));
    char *wrong = io_storage_way_wrong(&look->way, found->mode);
    if (wrong)
        return wrong;
    if (S_ISBLK(found->mode))
        look->device = io_look_device(found);
    if (!S_ISDIR(found->mode) || !look->known || !ha_pool_known_find(look->known, look->key, &right))
        return NULL;
    io_look_directory(found, look->way.path, &here);
    if (here.shared && !look->current)
        right.total_bytes = 0; /* it may have been enlarged since, and on ZFS it changes with the other datasets */
    if (ha_pool_fault_same(&here, &right))
        return NULL;
    log_directory(look->key, "this host", &here);
    log_directory(look->key, "most hosts", &right);
    return g_strdup("not the same storage as on the other hosts; check that it is mounted");
}

static void on_found(const IoLookFound *found, gpointer data)
{
    Look *look = data;

    look->problem = judge(look, found);
    (*look->pending)--;
}

static void on_overdue(gpointer data)
{
    Look *look = data;

    look->problem = g_strdup_printf("no response within %u s", look->timeout_ms / 1000);
    (*look->pending)--;
}

static void on_returned(gpointer data G_GNUC_UNUSED)
{
}

static void begin_look(Look *look)
{
    static const IoLookHandler handler = {on_found, on_overdue, on_returned};

    /* No process to be had: nobody is refused for it. */
    if (io_look_begin(look->way.path, look->timeout_ms, &handler, look, NULL))
        (*look->pending)++;
}

/* ---- servers ---- */

static void on_ceph_found(const HaReportStorage *said G_GNUC_UNUSED, const char *reason, gpointer data)
{
    Look *look = data;

    look->problem = g_strdup(reason);
    (*look->pending)--;
}

static void begin_ceph(const RaEnv *env, Look *look)
{
    static const IoRadosHandler handler = {on_ceph_found, on_overdue, on_returned};
    g_autoptr(GError) error = NULL;

    look->timeout_ms = MAX(look->timeout_ms, (guint)MIN(CEPH_MS, ra_env_left_ms(env->end_us) / 2));
    if (io_rados_begin(look->key, look->timeout_ms, &handler, look, &error))
        (*look->pending)++;
    else if (g_error_matches(error, G_IO_ERROR, G_IO_ERROR_NOT_INITIALIZED))
        look->problem = g_strdup(error->message);
}

/* One of them is enough. */
static gboolean any_listens(char *const *addresses, gint timeout_ms)
{
    for (guint i = 0; addresses[i]; i++) {
        g_autofree char *uri = g_strdup_printf("tcp://%s", addresses[i]);

        if (ra_reach(uri, timeout_ms) == RA_REACH_OPEN)
            return TRUE;
    }
    return FALSE;
}

static char *connect_to(char *const *list)
{
    if (any_listens(list, CONNECT_MS))
        return NULL;
    for (guint i = 1; i < TRIES; i++) {
        g_usleep(CONNECT_MS * 1000);
        if (any_listens(list, CONNECT_MS << i))
            return NULL;
    }
    return g_strdup("connection refused or timed out");
}

/* ---- which disk ---- */

static HaDeviceMemory recall(const RaEnv *env, const Look *look)
{
    g_autofree char *known = ra_env_text(env, ST_POOLS);
    g_autoptr(HaDevice) right = NULL;

    return ha_device_recall(known, look->key, look->device, &right);
}

/* Of a disk that is new to the cluster hactld has to hear first what lies under this path on the other hosts. Without
 * hactld there is nobody to wait for. */
static char *judge_device(const RaEnv *env, const Look *look, gint64 until_us)
{
    g_autofree char *vouch = ra_env_path(env, ST_PLACES_CURRENT);
    HaDeviceMemory memory = recall(env, look);

    while (memory == HA_DEVICE_NEW && io_firmware_is_vouched(vouch) && ra_env_wait(until_us))
        memory = recall(env, look);
    return memory == HA_DEVICE_FOREIGN
               ? g_strdup("not the same disk as before or on other hosts; use its /dev/disk/by-id path")
               : NULL;
}

/* ---- the check ---- */

char *ra_pool_check(const RaEnv *env, const GPtrArray *storage)
{
    g_autofree char *known = ra_env_text(env, ST_POOLS), *vouch = ra_env_path(env, ST_PLACES_CURRENT);
    g_autofree Look *looks = g_new0(Look, storage->len + 1);
    gint64 now_us = g_get_monotonic_time(), until_us = now_us + MIN(DEVICE_MS * 1000, (env->end_us - now_us) / 4);
    guint look_ms = MIN((guint)ra_env_patience_ms(env), LOOK_MS), pending = 0;
    char *why = NULL;

    for (guint i = 0; i < storage->len; i++) {
        looks[i] = (Look){.known = known, .key = storage->pdata[i], .timeout_ms = look_ms, .pending = &pending};
        looks[i].current = io_firmware_is_vouched(vouch);
        io_storage_way(looks[i].key, &looks[i].way);
        if (looks[i].way.kind == IO_STORAGE_BY_PATH)
            begin_look(&looks[i]);
        if (looks[i].way.kind == IO_STORAGE_BY_CEPH)
            begin_ceph(env, &looks[i]);
    }
    while (pending)
        g_main_context_iteration(NULL, TRUE);
    for (guint i = 0; i < storage->len; i++) {
        if (looks[i].way.kind == IO_STORAGE_BY_SERVER)
            looks[i].problem = connect_to(looks[i].way.addresses);
        if (looks[i].device)
            looks[i].problem = judge_device(env, &looks[i], until_us);
        ha_device_free(looks[i].device);
    }
    for (guint i = 0; i < storage->len; i++) {
        if (looks[i].problem && !why)
            why = g_strdup_printf(HA_ROOM_NO_STORAGE "%s: %s", looks[i].key, looks[i].problem);
        g_free(looks[i].problem);
        io_storage_way_clear(&looks[i].way);
    }
    return why;
}
