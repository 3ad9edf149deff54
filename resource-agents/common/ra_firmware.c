/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_firmware.h"

#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_store.h"
#include "agent/local/io_firmware.h"
#include "agent/mount/io_mount.h"
#include "resource-agents/common/ra_local.h"

#include <string.h>

/* Returns: (transfer full) NULL when there is nothing to carry; a definition that can't be read is libvirt's to refuse.
 */
static HaNeeds *needs_of(const char *xml)
{
    g_autoptr(HaNeeds) needs = xml ? io_definition_parse(xml, strlen(xml), io_mount_is_shared, NULL) : NULL;

    return needs && io_firmware_has(needs) ? g_steal_pointer(&needs) : NULL;
}

void ra_firmware_wait(const RaEnv *env, const char *xml, gint64 until_us)
{
    g_autofree char *path = ra_env_path(env, ST_FIRMWARE_CURRENT);
    g_autoptr(HaNeeds) needs = needs_of(xml);

    while (needs && !io_firmware_is_vouched(path) && g_get_monotonic_time() < until_us)
        g_usleep(RA_STEP_MS * 1000);
}

gboolean ra_firmware_restore(const RaEnv *env, const char *xml, GError **error)
{
    g_autoptr(HaNeeds) needs = needs_of(xml);
    g_autoptr(GError) damaged = NULL;
    g_autofree char *hash = NULL;

    if (needs == NULL)
        return TRUE;
    g_autoptr(HaFirmware) known = io_firmware_read(env->firmware_dir, needs->uuid, &damaged);
    if (known == NULL) /* a damaged copy is worth no more than none */
        return TRUE;
    g_autoptr(GBytes) own = io_firmware_pack(needs, &hash, NULL);
    return !ha_firmware_restores(known, env->node, hash) || io_firmware_unpack(needs, known, error);
}

/* Is there something of this host's that the others have not heard of? */
static gboolean is_untold(const RaEnv *env, const HaNeeds *needs)
{
    g_autoptr(HaFirmware) known = io_firmware_read(env->firmware_dir, needs->uuid, NULL);
    g_autofree char *hash = NULL;

    if (known && g_strcmp0(known->node, env->node) != 0)
        return FALSE;
    g_autoptr(GBytes) own = io_firmware_pack(needs, &hash, NULL);
    return own && (known == NULL || g_strcmp0(known->hash, hash) != 0);
}

gboolean ra_firmware_is_settled(const RaEnv *env)
{
    g_autofree char *xml = io_definition_store_read(env->definitions_dir, env->definition, NULL, NULL);
    g_autoptr(HaNeeds) needs = needs_of(xml);

    return needs == NULL || !is_untold(env, needs);
}

void ra_firmware_settle(const RaEnv *env, gint64 until_us)
{
    gint64 end_us = MIN(until_us, g_get_monotonic_time() + RA_FIRMWARE_SETTLE_MS * (gint64)1000);

    while (!ra_firmware_is_settled(env) && g_get_monotonic_time() + RA_STEP_MS * 1000 < end_us)
        g_usleep(RA_STEP_MS * 1000);
}
