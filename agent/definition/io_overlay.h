/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_overlay - the overlay files of hactl's snapshots, as they lie on the storage. */
#ifndef IO_OVERLAY_H
#define IO_OVERLAY_H

#include <glib.h>

/** io_overlay_name - the file name of a new overlay for @image. Pure. Returns: (transfer full). */
char *io_overlay_name(const char *image, guint32 id);
/** io_overlay_is - does @path have such a name? Pure. */
gboolean io_overlay_is(const char *path);

/**
 * io_overlay_unknown - is this definition older than a snapshot of one of its disks, as after a restore?
 *
 * A start would then hide the writes since the snapshot, and ruin the overlay that holds them. Files that cannot be
 * read do not count, nor does an overlay that is nearly empty, such as one that a failed command has left. Returns:
 * (transfer full) an overlay that @xml does not mention, and that is based on a disk of it; NULL if there is none.
 */
char *io_overlay_unknown(const char *xml);

#endif
