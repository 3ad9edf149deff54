/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_mount_trust.h"

#include "agent/mount/io_mount.h"

#include <libvirt/libvirt.h>
#include <string.h>

/* libvirt's own list (util/virfile.c, virFileIsSharedFSType): it refuses to move a VM whose image lies elsewhere. It
 * goes by the filesystem's number, and knows that of SMB 1 alone. */
static const char *const trusted_types[] = {"nfs", "nfs4", "smbfs", "ceph", "gfs2", "ocfs2", "afs", "gpfs", "acfs",
    "glusterfs", "fuse.glusterfs", "fuse.quobyte", NULL};

#define BEEGFS_SINCE 11003000ul /* libvirt's version number; the earliest that was looked at and has it */

gboolean io_mount_type_is_trusted(const char *type, gulong libvirt)
{
    /* libvirt looks when the VM moves: by then automount has mounted what it will judge */
    return g_strv_contains(trusted_types, type) || strcmp(type, "autofs") == 0 ||
           (libvirt >= BEEGFS_SINCE && strcmp(type, "beegfs") == 0);
}

gboolean io_mount_is_listed(const char *qemu_conf, const char *path)
{
    g_autoptr(GRegex) setting =
        g_regex_new("^\\s*shared_filesystems\\s*=\\s*\\[([^\\]]*)\\]", G_REGEX_MULTILINE, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;

    if (!g_regex_match(setting, qemu_conf, 0, &match))
        return FALSE;
    g_autofree char *list = g_match_info_fetch(match, 1);
    g_auto(GStrv) parts = g_strsplit(list, "\"", -1); /* every second one is quoted */
    for (guint i = 0; parts[i] && parts[i + 1]; i += 2) {
        g_autofree char *dir = g_canonicalize_filename(parts[i + 1], "/");
        if (io_mount_is_above(dir, path))
            return TRUE;
    }
    return FALSE;
}

gboolean io_mount_is_trusted(const char *path)
{
    g_autofree char *type = io_mount_shared_type(path), *conf = NULL;
    gulong version = 0;

    if (type == NULL)
        return FALSE;
    if (virGetVersion(&version, NULL, NULL) == 0 && io_mount_type_is_trusted(type, version))
        return TRUE;
    return g_file_get_contents(IO_MOUNT_QEMU_CONF, &conf, NULL, NULL) && io_mount_is_listed(conf, path);
}
