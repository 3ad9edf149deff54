/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_overlay - the overlay files of hactl's snapshots, and their marker files (ha_lineage.h), on the storage.
 *
 * The marker of NAME is the file .NAME.hactl-current, -merging or -outdated beside it. Its name holds the state, so
 * that a start has no file to open, and a change is a rename that works in a full pool. Its content describes the
 * snapshot.
 */
#ifndef IO_OVERLAY_H
#define IO_OVERLAY_H

#include "agent/core/storage/ha_lineage.h"

/** io_overlay_name - the file name of a new overlay for @image. Pure. Returns: (transfer full). */
char *io_overlay_name(const char *image, guint32 id);
/** io_overlay_is - does @path have such a name? Pure. */
gboolean io_overlay_is(const char *path);
/** io_overlay_is_for - is @name one that io_overlay_name gives for @image? Pure. */
gboolean io_overlay_is_for(const char *name, const char *image);

/** io_overlay_mark_of - @ret_marked_ns: nullable; set if there is a mark: when it was last written. */
HaOverlayMark io_overlay_mark_of(const char *overlay, gint64 *ret_marked_ns);
/** io_overlay_mark - set or remove the mark, durably. @content: nullable: it stays as it is. */
gboolean io_overlay_mark(const char *overlay, HaOverlayMark mark, const char *content, GError **error);
/** io_overlay_content - Returns: (transfer full) that of the mark; "" if there is none, NULL with @error. */
char *io_overlay_content(const char *overlay, GError **error);

#endif
