/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_local_images - a VM's image files on this host's local file systems, and the identity that distinguishes each from
 * another file of the same name (ha_disk_host.h). */
#ifndef IO_LOCAL_IMAGES_H
#define IO_LOCAL_IMAGES_H

#include <glib.h>

/** io_local_images_identity - its inode number, and its time of birth where the file system has one. Returns: (transfer
 * full); NULL: it is no regular file. */
char *io_local_images_identity(const char *path);

/**
 * io_local_images_list - those of @disks that are local files here, as ha_disk_host_add lists them.
 * @disks: char*, as ha_disk.h spells them. @ret_missing: nullable; borrowed: the first local one that is not there.
 * Returns: (transfer full); NULL: there are none.
 */
char *io_local_images_list(const GPtrArray *disks, const char **ret_missing);

/** io_local_images_record - the record that @node, which is this host, has them. Returns: (transfer full); NULL: there
 * are none, or one is missing. */
char *io_local_images_record(const char *node, const GPtrArray *disks, const char **ret_missing);

/** io_local_images_is_other - does @record (nullable) say that another host than @self has the image @path, and is the
 * file here not that very one? */
gboolean io_local_images_is_other(const char *record, const char *self, const char *path);

#endif
