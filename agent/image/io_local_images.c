/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_local_images.h"

#include "agent/core/storage/ha_disk_host.h"
#include "agent/mount/io_mount.h"

#include <fcntl.h>
#include <sys/stat.h>

char *io_local_images_identity(const char *path)
{
    struct statx file;

    if (statx(AT_FDCWD, path, 0, STATX_TYPE | STATX_INO | STATX_BTIME, &file) != 0 || !S_ISREG(file.stx_mode))
        return NULL;
    if (!(file.stx_mask & STATX_BTIME))
        return g_strdup_printf("%llu", (unsigned long long)file.stx_ino);
    return g_strdup_printf(
        "%llu-%lld.%09u", (unsigned long long)file.stx_ino, (long long)file.stx_btime.tv_sec, file.stx_btime.tv_nsec);
}

char *io_local_images_list(const GPtrArray *disks, const char **ret_missing)
{
    GString *images = g_string_new(NULL);
    const char *missing = NULL;

    for (guint i = 0; i < disks->len; i++) {
        const char *path = disks->pdata[i];
        if (!g_path_is_absolute(path) || g_str_has_prefix(path, "/dev/") || io_mount_is_shared(path))
            continue;
        g_autofree char *identity = io_local_images_identity(path);
        if (identity)
            ha_disk_host_add(images, path, identity);
        else if (missing == NULL)
            missing = path;
    }
    if (ret_missing)
        *ret_missing = missing;
    return g_string_free(images, images->len == 0);
}

char *io_local_images_record(const char *node, const GPtrArray *disks, const char **ret_missing)
{
    const char *missing = NULL;
    g_autofree char *images = io_local_images_list(disks, &missing);

    if (ret_missing)
        *ret_missing = missing;
    return images && !missing ? ha_disk_host_format(node, g_get_real_time() / G_USEC_PER_SEC, images) : NULL;
}

gboolean io_local_images_is_other(const char *record, const char *self, const char *path)
{
    g_autofree char *node = ha_disk_host_node(record);

    if (node == NULL || g_strcmp0(node, self) == 0)
        return FALSE;
    g_autofree char *resolved = io_mount_resolve(path);
    g_autofree char *recorded = ha_disk_host_identity(ha_disk_host_images(record), resolved);
    g_autofree char *here = recorded ? io_local_images_identity(resolved) : NULL;
    return recorded && g_strcmp0(recorded, here) != 0;
}
