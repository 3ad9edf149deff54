/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_images - find the backing images of a VM's disks from the image headers, below the definition's last
 * <backingStore>. libvirt reads those headers at each start; this module runs qemu-img.
 */
#ifndef IO_IMAGES_H
#define IO_IMAGES_H

#include "agent/base/io_xml.h"

/** io_images_asks - has the definition a disk whose header may name another image? */
gboolean io_images_asks(const char *xml);

/** io_images_read - blocks, at most some seconds for each image. An image that can't be read now has none to tell.
 * Returns: (transfer full) char*, as ha_disk.h spells them, HA_DISK_READ in front; NULL if the storage did not respond.
 */
GPtrArray *io_images_read(const char *xml);
/** io_images_read_all - the same, with read-only, shareable and transient disks. */
GPtrArray *io_images_read_all(const char *xml);

/** io_images_last_listed - the <disk> @image, or its last <backingStore>. From there libvirt goes by the headers. */
xmlNode *io_images_last_listed(xmlNode *image);

/** io_images_name - @image: as qemu-img writes it: a path, "nbd://...", "rbd:pool/name:...". Returns: (transfer full)
 * its name as in ha_disk.h; NULL: a form that has none. */
char *io_images_name(const char *image);

/** io_images_direct - Returns: (transfer full) the argument of qemu-img's --image-opts that opens @path with O_DIRECT.
 */
char *io_images_direct(const char *path, const char *format);

/** io_images_backing_path - the file that the header of @image means by @name. Returns: (transfer full); NULL unless it
 * is a file: "nbd://..." and "json:{...}" are not. */
char *io_images_backing_path(const char *image, const char *name);

#endif
