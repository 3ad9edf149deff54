/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mount - on what kind of filesystem does a path lie? By the mount table, without touching the filesystem itself: a
 * network filesystem that hangs hangs everybody who asks it anything.
 */
#ifndef IO_MOUNT_H
#define IO_MOUNT_H

#include <glib.h>

#define IO_MOUNT_TABLE "/proc/self/mountinfo"

/**
 * io_mount_type - the type of the filesystem that a path lies on.
 * @table: mountinfo's text. @path: absolute, without symbolic links.
 * Returns: (transfer full) e.g. "ext4", "nfs4", "fuse.glusterfs"; NULL when the table has no mount above the path.
 */
char *io_mount_type(const char *table, const char *path);

/** io_mount_options - that filesystem's own options. Returns: (transfer full) with a comma at each end. */
char *io_mount_options(const char *table, const char *path);

/**
 * io_mount_is_unfit_smb - is this an SMB mount on which QEMU cannot work safely? SMB's locks are mandatory, so QEMU's
 * image locks make its own writes fail. @type: nullable. @options: as io_mount_options returns them.
 */
gboolean io_mount_is_unfit_smb(const char *type, const char *options);

/** io_mount_origin - where that filesystem is mounted; of a bind mount, where its source is. Returns: as above. */
char *io_mount_origin(const char *table, const char *path);

/**
 * io_mount_type_towards - the same of @head, a folder on the way to @path.
 * Where automount is at work, what it has mounted on the way counts. "autofs": nothing yet. Somebody's first use would
 * change that, so it is not tried; what people let automount mount for VMs is a network's.
 */
char *io_mount_type_towards(const char *table, const char *head, const char *path);

/** io_mount_shared_points - @table: mountinfo's text. Returns: (transfer full) the mount points of shared filesystems. */
GStrv io_mount_shared_points(const char *table);

/** io_mount_is_above - is the path the mount point, or does it lie below? */
gboolean io_mount_is_above(const char *mount, const char *path);

/** io_mount_type_is_shared - can other hosts have the same filesystem mounted? As libvirt's own list has it,
 * Lustre, and what automount will mount. */
gboolean io_mount_type_is_shared(const char *type);

/**
 * io_mount_is_shared - does the path lie on a filesystem that other hosts can have mounted?
 * Symbolic links are followed as long as they lie on local filesystems. A path that doesn't exist is judged by where it
 * would lie.
 */
gboolean io_mount_is_shared(const char *path);

/** io_mount_shared_type - Returns: (transfer full) the type of that filesystem; NULL: it is none of those. */
char *io_mount_shared_type(const char *path);
/** io_mount_type_is_numbered - do all hosts see the same inode numbers there? Some network filesystems make up their
 * own. @type: nullable: a local one. */
gboolean io_mount_type_is_numbered(const char *type);

/** io_mount_resolve - the path without "..", doubled slashes and those symbolic links that io_mount_is_shared follows.
 * Returns: (transfer full). */
char *io_mount_resolve(const char *path);

#endif
