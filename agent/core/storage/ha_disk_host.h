/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_disk_host - which host has a VM's local disks: the VM's meta attribute hactl-disk-host. Pure.
 *
 *   node2 1790000000 /var/lib/libvirt/images/ci.img=131-1789990000.120034551
 *
 * The host, the time of the record, and each image with its identity on that host (io_local_images.h). Another host
 * starts the VM only if it sees the very same files, as on a shared file system that hactl does not know as such. A
 * path that the record does not name binds nobody.
 */
#ifndef HA_DISK_HOST_H
#define HA_DISK_HOST_H

#include <glib.h>

#define HA_DISK_HOST_META "hactl-disk-host"
#define HA_DISK_HOST_IMAGES_MAX 3500U /* bytes; further images are left out */

/** ha_disk_host_add - append one image to a list of images. */
void ha_disk_host_add(GString *images, const char *path, const char *identity);

/** ha_disk_host_format - Returns: (transfer full) the record. */
char *ha_disk_host_format(const char *node, gint64 now_s, const char *images);

/** ha_disk_host_node - @record: nullable. Returns: (transfer full); NULL without a record. */
char *ha_disk_host_node(const char *record);

/** ha_disk_host_images - @record: nullable. Returns: borrowed: its list of images; "" without one. */
const char *ha_disk_host_images(const char *record);

/** ha_disk_host_identity - Returns: (transfer full) that of @path in @images; NULL: they don't name it. */
char *ha_disk_host_identity(const char *images, const char *path);

#endif
