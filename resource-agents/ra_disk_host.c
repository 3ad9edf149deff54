/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/ra_disk_host.h"

#include "agent/core/model/ha_disk_host.h"
#include "agent/core/model/ha_vm_name.h"
#include "agent/definition/io_local_images.h"
#include "resource-agents/ra_cib.h"

#include <glib/gstdio.h>

gboolean ra_disk_host_read(const RaEnv *env, char **ret_record, GError **error)
{
    gboolean late = FALSE;

    *ret_record = ra_cib_meta(env->resource, HA_DISK_HOST_META, ra_env_patience_ms(env), &late);
    if (late)
        g_set_error_literal(
            error, G_FILE_ERROR, G_FILE_ERROR_AGAIN, "timed out asking Pacemaker which host has the VM's disks");
    return !late;
}

char *ra_disk_host_proof(const RaEnv *env, const char *record)
{
    if (record == NULL)
        return NULL;
    g_autofree char *dir = ra_env_path(env, ST_ARRIVED), *id = ha_vm_name_id(env->vm);
    g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, record, -1);
    return g_strdup_printf("%s/%s:%.16s", dir, id, hash);
}

void ra_disk_host_forget(const RaEnv *env)
{
    g_autofree char *dir = ra_env_path(env, ST_ARRIVED), *id = ha_vm_name_id(env->vm),
                    *prefix = g_strconcat(id, ":", NULL);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        if (g_str_has_prefix(name, prefix))
            g_unlink(path);
    }
}

char *ra_disk_host_check(const RaEnv *env, const char *record, const GPtrArray *paths)
{
    g_autofree char *proof = ra_disk_host_proof(env, record);
    gboolean other = FALSE;

    for (guint i = 0; i < paths->len; i++)
        other |= io_local_images_is_other(record, env->node, paths->pdata[i]);
    if (!other || g_file_test(proof, G_FILE_TEST_EXISTS))
        return NULL;
    g_autofree char *node = ha_disk_host_node(record), *typed = ha_vm_name_typed(env->vm);
    return g_strdup_printf(
        "the VM's disk is on %s; to use this host's file instead, run 'hactl storage claim %s' here", node, typed);
}
