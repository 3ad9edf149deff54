/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_checkpoints.h"

#include "agent/local/io_checkpoints.h"
#include "agent/local/io_firmware.h"
#include "agent/migrate/mig_error.h"
#include "resource-agents/common/ra_firmware.h"
#include "resource-agents/common/ra_local.h"

#include <string.h>

#define SHARE 3 /* of the action's time that is left, a third */

/* A damaged copy is worth no more than none. */
static HaFirmware *copy_of(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env), *key = uuid ? io_checkpoints_key(uuid) : NULL;

    return key ? io_firmware_read(env->firmware_dir, key, NULL) : NULL;
}

static gboolean hactld_is_current(const RaEnv *env)
{
    g_autofree char *path = ra_env_path(env, ST_FIRMWARE_CURRENT);

    return io_firmware_is_vouched(path);
}

/* Returns: whether it is worth another try. @error: set. */
static gboolean complain(const RaEnv *env, const char *name, const GError *error)
{
    g_printerr("%s: cannot restore checkpoint %s: %s\n", env->vm, name, error->message);
    return g_error_matches(error, MIG_ERROR, MIG_ERROR_TIMEOUT);
}

/* All are defined before any is deleted, since each needs its parent. Returns: FALSE when the time was too short. */
static gboolean define_all(const RaEnv *env, MigHost *host, const GPtrArray *list, guint *ret_lost)
{
    gint64 until_us = g_get_monotonic_time() + (gint64)ra_env_left_ms(env->end_us) * 1000 / SHARE;
    g_autoptr(GPtrArray) broken = g_ptr_array_new();

    for (guint i = 0; i < list->len; i++) {
        const IoCheckpoint *one = list->pdata[i];
        g_autoptr(GError) error = NULL;
        gboolean is_broken = FALSE;
        if (!mig_host_checkpoint_define(host, env->vm, one->xml, &is_broken, ra_env_left_ms(until_us), &error) &&
            complain(env, one->name, error))
            return FALSE;
        if (is_broken)
            g_ptr_array_add(broken, one->name);
        *ret_lost += error || is_broken;
    }
    for (guint i = broken->len; i-- > 0;) {
        g_autoptr(GError) error = NULL;
        if (!mig_host_checkpoint_delete(host, env->vm, broken->pdata[i], ra_env_left_ms(until_us), &error) &&
            complain(env, broken->pdata[i], error))
            return FALSE;
    }
    return TRUE;
}

void ra_checkpoints_restore(const RaEnv *env, MigHost *host)
{
    const IoCheckpoints at = io_checkpoints_of(env->vm, env->run_dir);
    g_autoptr(GError) error = NULL;
    guint lost = 0;

    if (io_checkpoints_are_restored(&at))
        return;
    gboolean current = hactld_is_current(env); /* before the copy is read */
    g_autoptr(HaFirmware) copy = copy_of(env);
    g_autoptr(GPtrArray) list = copy ? io_checkpoints_unpack(copy, NULL) : NULL;
    if (list)
        io_checkpoints_drop_superseded(&at, list);
    /* If the copy may be outdated, a later monitor restores it again, and reports the losses. */
    if ((list && !define_all(env, host, list, &lost)) || !current)
        return;
    if ((lost && !io_checkpoints_put_lost(&at, lost, &error)) || !io_checkpoints_set_restored(&at, &error))
        g_printerr("%s: %s\n", env->vm, error->message);
    g_autoptr(HaFirmware) latest = copy_of(env);
    if (latest && g_strcmp0(latest->node, env->node) != 0 && ha_firmware_is_newer(latest, copy))
        io_checkpoints_unset_restored(&at);
}

static gboolean is_told(const RaEnv *env, const IoCheckpoints *at)
{
    g_autofree char *stamp = io_checkpoints_stamp(at), *hash = NULL;
    g_autoptr(HaFirmware) copy = copy_of(env);
    g_autoptr(GBytes) own = copy || *stamp ? io_checkpoints_pack(at, &hash, NULL) : NULL;

    return own == NULL || (copy && strcmp(copy->hash, hash) == 0);
}

void ra_checkpoints_settle(const RaEnv *env)
{
    const IoCheckpoints at = io_checkpoints_of(env->vm, env->run_dir);
    gint64 wait_ms = MIN(RA_FIRMWARE_SETTLE_MS, ra_env_left_ms(env->end_us) / SHARE / SHARE);
    gint64 until_us = g_get_monotonic_time() + wait_ms * 1000;

    while (!is_told(env, &at) && hactld_is_current(env) && g_get_monotonic_time() < until_us)
        g_usleep((gulong)RA_STEP_MS * 1000);
}
