/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_disk_host.h"

#include "agent/base/io_xml.h"
#include "agent/core/storage/ha_disk_host.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/image/io_local_images.h"
#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_host.h"
#include "agent/mount/io_mount.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_peers.h"

#include <glib/gstdio.h>
#include <string.h>

#define OPEN_MS 10000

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

/* ---- disks that the record does not name ---- */

typedef enum { TWIN_NONE, TWIN_UNKNOWN, TWIN_OTHER, TWIN_SAME } Twin; /* the later one decides */

/* libvirt shows no inode number, but a copy cannot be given the time of a file's last status change. */
static gboolean is_same_file(const char *volume_xml, const char *path)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(volume_xml, -1, NULL);
    g_autofree char *there = io_xml_copy_content(io_xml_path(io_xml_root(doc), "target", "timestamps", "ctime", NULL));
    GStatBuf file;
    char *end = NULL;

    return there && g_stat(path, &file) == 0 && g_ascii_strtoll(there, &end, 10) == file.st_ctim.tv_sec &&
           g_ascii_strtoll(end + (*end == '.'), NULL, 10) == file.st_ctim.tv_nsec;
}

/* libvirt reports a missing file or directory as a failure. */
static Twin ask_peer(const RaEnv *env, const RaGuardPeer *peer, const char *path)
{
    g_autofree char *uri = peer->member ? ra_env_target_uri(env, peer->node) : NULL;
    g_autoptr(MigHost) host = uri ? mig_host_open(uri, OPEN_MS, NULL) : NULL;
    g_autoptr(GError) error = NULL;
    g_autofree char *xml = host ? mig_host_file_xml(host, path, &error) : NULL;

    if (xml)
        return is_same_file(xml, path) ? TWIN_SAME : TWIN_OTHER;
    return g_error_matches(error, MIG_ERROR, MIG_ERROR_FAILED) ? TWIN_NONE : TWIN_UNKNOWN;
}

static char *check_unrecorded(const RaEnv *env, const char *path)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) peers = ra_peers_read(env, &error);
    g_autofree char *typed = ha_vm_name_typed(env->vm);
    const RaGuardPeer *rival = NULL;
    Twin found = TWIN_NONE;

    if (peers == NULL)
        return g_strdup(error->message);
    for (guint i = 0; i < peers->len && found != TWIN_SAME; i++) {
        Twin twin = ask_peer(env, peers->pdata[i], path);
        rival = twin > found ? peers->pdata[i] : rival;
        found = MAX(found, twin);
    }
    if (rival == NULL || found == TWIN_SAME)
        return NULL;
    return g_strdup_printf("%s %s a disk of the same name; run 'hactl storage claim %s' on the right host", rival->node,
        found == TWIN_OTHER ? "has" : "may have", typed);
}

static gboolean is_recorded(const RaEnv *env, const char *record, const GPtrArray *paths)
{
    g_autofree char *node = ha_disk_host_node(record);

    for (guint i = 0; node && i < paths->len; i++) {
        g_autofree char *path = io_mount_resolve(paths->pdata[i]);
        g_autofree char *identity = ha_disk_host_identity(ha_disk_host_images(record), path);
        if (identity)
            return TRUE;
    }
    return g_strcmp0(node, env->node) == 0;
}

char *ra_disk_host_check(const RaEnv *env, const char *record, const GPtrArray *paths)
{
    g_autofree char *proof = ra_disk_host_proof(env, record);
    gboolean other = FALSE;

    for (guint i = 0; i < paths->len; i++)
        other |= io_local_images_is_other(record, env->node, paths->pdata[i]);
    if (proof && g_file_test(proof, G_FILE_TEST_EXISTS))
        return NULL;
    if (!other)
        return is_recorded(env, record, paths) ? NULL : check_unrecorded(env, paths->pdata[0]);
    g_autofree char *node = ha_disk_host_node(record), *typed = ha_vm_name_typed(env->vm);
    return g_strdup_printf(
        "the VM's disk is on %s; to use this host's file instead, run 'hactl storage claim %s' here", node, typed);
}
