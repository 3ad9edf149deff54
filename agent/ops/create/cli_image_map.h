/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_image_map - find where an image's data ends according to its allocation tables, to detect truncation. `qemu-img
 * check` accepts an incomplete last cluster. */
#ifndef CLI_IMAGE_MAP_H
#define CLI_IMAGE_MAP_H

#include <glib.h>

/** cli_image_map_length - the least length of a complete file. Compressed data does not count: reading a part of it
 * fails. @address: for qemu-img, of an image that consists of one file. */
gboolean cli_image_map_length(const char *address, const char *format, guint64 *ret_bytes, GError **error);

/** cli_image_map_parts - the same for a VMDK of several files. Returns: (transfer full) a line "BYTES PATH" for each
 * file that holds data; none if some of the data is compressed. */
GStrv cli_image_map_parts(const char *descriptor, GError **error);

#endif
